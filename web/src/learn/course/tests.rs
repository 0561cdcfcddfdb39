//! Tests that the course is complete, and that lessons are completed at the right time.

use raft_core::{ServerId, Time};
use raft_library::catalogue::questions;
use raft_sim_scenario::{Action, Who, parse};

use super::*;
use crate::state::playback::{Playback, Says, right_answers};
use crate::state::quiz::Halt;

#[test]
fn the_first_course_has_eleven_lessons_each_with_a_goal_and_a_sentence_to_remember() {
    let course = Course::read(FIRST).expect("the first course");
    assert_eq!(course.lessons.len(), 11);
    for lesson in &course.lessons {
        assert!(!lesson.goal.is_empty() && !lesson.remember.is_empty(), "{}", lesson.title);
        let scenario = shipped(&lesson.scenario);
        assert!(questions(&scenario) > 0 || !scenario.goals.is_empty(), "{} is done by nothing", lesson.title);
    }
}

#[test]
fn an_error_in_a_course_names_its_line() {
    let wrong = |text| Course::read(text).expect_err("wrong");
    assert!(wrong("title A\n").starts_with("line 1"));
    assert!(wrong("course 1\ngoal To know\n").starts_with("line 2"));
    assert!(wrong("course 1\nlesson A\nscenario\n").starts_with("line 3"));
    assert!(wrong("course 1\nlesson A\nscenario no-such\n").contains("`A`"));
    assert!(wrong("course 1\n# nothing\n").contains("lessons"));
}

#[test]
fn a_link_names_a_lesson_also_with_other_text_after_it() {
    for (link, lesson) in [
        ("#lesson=split-vote", Some(3)),
        ("https://example.org/raft/#lesson=first-election).", Some(1)),
        // The numbers of the first order.
        ("#lesson=3", Some(6)),
        ("https://example.org/raft/#lesson=10).", Some(10)),
        ("#lesson=11", Some(11)),
        ("#lesson=", None),
        ("#lesson=x", None),
        ("#demo=terms", None),
        ("#lesson=99999999999999999999999999", None),
    ] {
        assert_eq!(in_link(link), lesson, "{link}");
    }
}

#[test]
fn stored_progress_is_read_again_without_unknown_names() {
    let mut done = Done::read(" terms  no-such figure-8 <b>");
    assert_eq!(done.write(), "figure-8 terms");
    let course = Course::first();
    assert_eq!((course.lessons_done(&done), course.next(&done)), (2, Some(0)));
    assert!(done.add("first-election") && !done.add("first-election"));
    assert_eq!(course.next(&done), Some(2));
}

fn shipped(name: &str) -> Scenario {
    parse(scenarios::find(name).expect("on the shelf").text).expect("a scenario").scenario
}

/// Plays a lesson with right answers and *Continue* alone, in frames of this length. Returns each text with its time, and
/// the real time in which the run moved.
fn played(name: &str, frame: u64) -> (Vec<(Time, Halt)>, u64) {
    let mut playback = Playback::new(shipped(name));
    playback.teach("The goal.");
    playback.guide(true);
    let (mut seen, mut real) = (Vec::new(), 0);
    while seen.len() < 100 && real < 600_000_000 {
        match playback.waits.clone() {
            Some(Halt::Asked(asked)) if !asked.given => {
                right_answers(&asked).into_iter().for_each(|place| playback.answer(place));
                playback.give();
            }
            Some(halt) => {
                assert!(!playback.playing, "a text stands until the reader continues");
                seen.push((playback.now(), halt.clone()));
                if halt == Halt::Ended {
                    return (seen, real);
                }
                playback.play();
            }
            None => {
                playback.tick(frame, || true);
                real += frame;
            }
        }
    }
    panic!("{name} does not end: {seen:#?}");
}

#[test]
fn each_lesson_shows_all_its_texts_one_by_one_and_ends_after_its_last_step() {
    for lesson in Course::first().lessons {
        let scenario = shipped(&lesson.scenario);
        if !scenario.goals.is_empty() {
            continue;
        }
        let (seen, real) = played(&lesson.scenario, 16_667);
        let is_text = |action: &&Action| matches!(action, Action::Note(_) | Action::Stop(_) | Action::Ask(_));
        let texts = scenario.steps.iter().flat_map(|step| &step.actions).filter(|action| action.reason().is_none());
        let texts = texts.filter(is_text).count();
        // The goal and the end are not in the scenario.
        assert_eq!(seen.len(), texts + 2, "{}: {seen:#?}", lesson.title);
        for (at, halt) in &seen {
            let Halt::Asked(asked) = halt else { continue };
            assert!(asked.verdict().is_some_and(|verdict| verdict.starts_with("Right.")), "{at}: {asked:?}");
        }
        assert!(real < 60_000_000, "{} takes {real} µs", lesson.title);
    }
}

#[test]
fn a_lesson_waits_at_the_same_moments_at_every_frame_rate() {
    for name in ["first-election", "write-and-commit"] {
        let (seen, _) = played(name, 16_667);
        for frame in [4_000, 33_333, 100_000] {
            assert_eq!(played(name, frame).0, seen, "frames of {frame} µs");
        }
    }
}

#[test]
fn after_an_action_of_the_reader_the_way_back_leads_to_the_same_text() {
    let mut playback = Playback::new(shipped("leader-crash"));
    playback.teach("The goal.");
    playback.guide(true);
    playback.play();
    while playback.waits.is_none() {
        playback.tick(20_000, || true);
    }
    let (at, waits, says) = (playback.now(), playback.waits.clone(), playback.says());
    assert!(matches!(says, Says::Text(_)), "{says:?}");
    playback.act(Action::Crash(Who::Leader)).expect("an action");
    assert_eq!(playback.says(), Says::Changed);
    playback.play();
    (0..500).for_each(|_| _ = playback.tick(20_000, || true));
    assert!(playback.playing && playback.now() > at, "the reader can watch the effect");
    let (end, from) = playback.back_to_lesson().expect("a way back");
    playback.seek(end);
    playback.seek(from);
    assert_eq!((playback.now(), &playback.waits, playback.says()), (at, &waits, says));
}

#[test]
fn a_scenario_is_done_when_its_end_is_reached_without_an_action_of_the_reader() {
    let mut watch = Watch::of(shipped("figure-8"));
    let mut playback = Playback::new(shipped("figure-8"));
    assert!(!watch.looks(playback.run()));
    playback.seek(Time::seconds(2));
    assert!(watch.looks(playback.run()));
    playback.seek(Time::millis(1));
    playback.act(Action::Crash(Who::Server(ServerId(1)))).expect("an action");
    assert!(playback.run().is_over() && !watch.looks(playback.run()), "the rest of the scenario never came");
}

#[test]
fn an_exercise_is_done_when_its_goal_is_reached_within_what_it_allows() {
    let play = |crash: bool| {
        let mut watch = Watch::of(shipped("one-term-two-leaders"));
        let mut playback = Playback::new(shipped("one-term-two-leaders"));
        playback.seek(Time::millis(2));
        assert!(!watch.looks(playback.run()));
        if crash {
            playback.act(Action::Crash(Who::Server(ServerId(3)))).expect("an action");
            playback.act(Action::Restart(Who::Server(ServerId(3)))).expect("an action");
        }
        for id in [1, 2] {
            playback.act(Action::Timeout(Who::Server(ServerId(id)))).expect("an action");
        }
        playback.seek(Time::millis(100));
        watch.looks(playback.run())
    };
    assert!(play(false));
    assert!(!play(true), "no crash is allowed there");
}

/// A step is one event, so its later actions would happen before the reader continues.
#[test]
fn a_text_of_a_lesson_comes_before_the_next_events() {
    for lesson in Course::first().lessons {
        let text = scenarios::find(&lesson.scenario).expect("a scenario").text;
        let scenario = scenario::parse(text).expect("shipped").scenario;
        for actions in scenario.steps.iter().map(|step| &step.actions) {
            let says = |action: &Action| matches!(action, Action::Note(_) | Action::Ask(_) | Action::Stop(_));
            let is_quiet = |action: &Action| says(action) || matches!(action, Action::Expect { .. } | Action::Mark(_));
            let later = actions.iter().skip_while(|action| !says(action)).find(|action| !is_quiet(action));
            assert_eq!(later, None, "{}: write \"after 0ms\" after the text", lesson.scenario);
        }
    }
}

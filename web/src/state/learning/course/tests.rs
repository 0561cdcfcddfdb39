//! Tests that the course keeps its standards, and that lessons and scenarios are completed at the right time.

mod part_two;

use std::collections::BTreeSet;

use raft_core::{ServerId, Time};
use raft_sim_classroom::lesson::{Button, LessonStop};
use raft_sim_engine::share_link::route::Place;
use raft_sim_engine::world::client::Verdict;
use raft_sim_engine::world::run::Run;
use raft_sim_picture::moment::{RaftPart, ShownParts};
use raft_sim_picture::{Arrangement, View, picture};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Predicate, Scenario, Trigger, Who, parse};

use super::*;
use crate::state::learning::lesson_files;
use crate::state::learning::open_lesson::OpenLesson;
use crate::state::playback::Playback;
use crate::state::scenarios;

/// The chapter that introduces each part of the picture. The names of the messages come with part two.
const INTRODUCED: [(RaftPart, usize); RaftPart::ALL.len()] = [
    (RaftPart::Disks, 1),
    (RaftPart::Copies, 2),
    (RaftPart::Roles, 3),
    (RaftPart::Logs, 4),
    (RaftPart::Timers, 5),
    (RaftPart::Counts, 6),
    (RaftPart::Majorities, 6),
    (RaftPart::Terms, 7),
    (RaftPart::EntryTerms, 9),
    (RaftPart::Commits, 12),
    (RaftPart::Names, 13),
];

fn script(lesson: &Chapter) -> LessonScript {
    lesson
        .script(&|name| lesson_files::text(name).map(String::from))
        .unwrap_or_else(|error| panic!("{}: {error}", lesson.title))
}

fn scripts_of_part(index: usize) -> Vec<LessonScript> {
    let course = Course::first();
    course.chapters[course.parts[index].chapters.clone()].iter().map(script).collect()
}

fn at(stop: &LessonStop) -> Playback {
    let mut playback = Playback::new(stop.run.scenario().clone());
    playback.jump_to_stop(stop);
    playback
}

/// Returns all texts of a stop.
fn texts(stop: &LessonStop) -> Vec<&str> {
    let mut texts = vec![&*stop.text, &*stop.reason];
    if let Some(Button::Deed(words) | Button::Switch(words)) = &stop.button {
        texts.push(words);
    }
    texts.extend(stop.options.iter().map(|detour| &*detour.words));
    if let Some(quiz) = &stop.question {
        texts.push(&quiz.question);
        texts.extend(quiz.answers.listed().iter().map(|answer| &*answer.text));
    }
    texts
}

/// Returns the stops of a lesson, and then those of each detour.
fn paths(script: &LessonScript) -> Vec<&[LessonStop]> {
    [script.stops()].into_iter().chain(script.detours().map(|(_, detour)| detour.stops())).collect()
}

/// Returns the first of the words that a text has at the start of one of its own.
fn used<'w>(words: &[&'w str], text: &str) -> Option<&'w str> {
    let text = format!(" {}", text.to_lowercase().replace(|it: char| !it.is_alphanumeric() && it != '-', " "));
    words.iter().copied().find(|word| text.contains(&format!(" {}", word.to_lowercase())))
}

/// Returns the standards of the course that the script of a lesson, from 1, does not keep.
fn flaws(course: &Course, number: usize, script: &LessonScript) -> Vec<String> {
    let later: Vec<&str> = course.chapters[number..].iter().flat_map(|it| &it.words).map(String::as_str).collect();
    let mut flaws: Vec<String> =
        script.false_claims().iter().map(|(_, claim)| format!("false claim in line {claim}")).collect();
    let mut idle = 0;
    for stop in paths(script).into_iter().flatten() {
        let mut flaw = |what: String| flaws.push(format!("{what} at the stop in line {}", stop.line));
        if stop.claims == 0 {
            flaw("no claim".into());
        }
        idle = if stop.button.is_some() || stop.question.is_some() { 0 } else { idle + 1 };
        if idle > 3 {
            flaw("nothing to do".into());
        }
        let playback = at(stop);
        let parts = stop.run.parts();
        let mut moment = playback.moment();
        moment.show_other_messages();
        // A lost message ends before its receiver, and a held one waits near it.
        let mut flying = moment.messages.iter().filter(|it| !it.is_lost && !it.is_held && !it.has_ended);
        let is_off = flying.any(|message| !(0.4..=0.6).contains(&message.share));
        if is_off && !part_two::is_exempt_from_halfway(stop, playback.now()) {
            flaw(format!("a message that is not halfway after {}", playback.now()));
        }
        let early = INTRODUCED.iter().find(|(part, chapter)| parts.has(*part) && *chapter > number);
        early.into_iter().for_each(|(part, _)| flaw(format!("the part {part:?} too early")));
        let pictures = [(1_000.0, 540.0), (374.0, 470.0)]
            .map(|(wide, high)| picture(&moment, &View::new(wide, high, Arrangement::Rows)));
        let drawn = pictures.iter().flat_map(|picture| picture.labels()).map(|(label, _)| &*label.words);
        let lesson = &course.chapters[number - 1];
        let captions = stop.run.captions(playback.records());
        let captions = captions.iter().map(|caption| &**caption);
        for text in texts(stop).into_iter().chain(drawn).chain(captions).chain([&*lesson.title, &*lesson.rule]) {
            used(&later, text).into_iter().for_each(|word| flaw(format!("the word \"{word}\" too early")));
        }
    }
    flaws
}

#[test]
fn each_lesson_keeps_the_standards_of_the_course() {
    let course = Course::read(FIRST).expect("the first course");
    assert_eq!((course.chapter_count(), course.chapters.len()), (21, 25));
    // Released links count these stops.
    let counts: Vec<usize> = course.chapters.iter().map(|lesson| script(lesson).stops().len()).collect();
    assert_eq!(counts, [8, 8, 9, 10, 8, 11, 12, 10, 10, 7, 13, 13, 9, 9, 8, 7, 10, 9, 9, 10, 9, 6, 5, 6, 8]);
    let found = course.chapters.iter().zip(1..).map(|(it, number)| (&it.title, flaws(&course, number, &script(it))));
    let found: Vec<_> = found.filter(|(_, flaws)| !flaws.is_empty()).collect();
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn the_check_of_the_standards_finds_each_kind_of_flaw() {
    let (course, text) = (Course::first(), lesson_files::text("copies").expect("a lesson"));
    for (from, to, flaw) in [
        ("  expect C1 got ok and S1 log = 1\n", "", "no claim"),
        ("expect C2 got 1 and", "expect C2 got 2 and", "false claim"),
        ("S2 has its own copy", "The follower has a copy", "the word \"follow\" too early"),
        ("show disks copies", "show disks copies timers", "the part Timers too early"),
        ("show disks copies", "show copies roles", "the word \"lead\" too early"),
        ("only 2 at 115ms", "only 2 at 111ms", "a message that is not halfway"),
        ("  press ", "  # ", "nothing to do"),
    ] {
        let found = flaws(&course, 2, &LessonScript::read(&text.replace(from, to)).expect(to));
        assert!(found.iter().any(|it| it.starts_with(flaw)), "{flaw}: {found:?}");
    }
}

#[test]
fn each_chapter_has_a_deed_a_prediction_and_a_rule_and_each_part_at_most_3500_words() {
    let course = Course::first();
    course.parts.iter().for_each(|part| check_chapters(&course.chapters[part.chapters.clone()]));
    // Only part one hides what the user has not invented yet.
    for script in scripts_of_part(0) {
        assert!(script.stops().iter().any(|stop| stop.run.parts() != ShownParts::default()));
    }
}

fn check_chapters(chapters: &[Chapter]) {
    let mut words = 0;
    for lesson in chapters {
        let script = script(lesson);
        let has = |is: fn(&LessonStop) -> bool| script.stops().iter().any(is);
        assert!(has(|stop| matches!(stop.button, Some(Button::Deed(_)))), "{}", lesson.title);
        assert!(has(|stop| matches!(stop.button, Some(Button::Switch(_)))), "{}", lesson.title);
        assert!(has(|stop| stop.question.is_some()) && !lesson.rule.is_empty() && !lesson.paper.is_empty());
        let all = script.stops().iter().flat_map(texts).chain([&*lesson.title, &*lesson.rule]);
        words += all.map(|text| text.split_whitespace().count()).sum::<usize>();
    }
    println!("{words} words");
    assert!(words <= 3_500, "{words} words");
}

#[test]
fn a_lesson_waits_exactly_at_its_stops_at_every_frame_rate() {
    for lesson in Course::first().chapters {
        let script = script(&lesson);
        let pairs = paths(&script).into_iter().flat_map(|stops| stops.windows(2));
        for (pair, frame) in pairs.zip([4_000, 16_667, 100_000].into_iter().cycle()) {
            let (mut playback, mut real) = (at(&pair[0]), 0);
            if !playback.is_run_of(&pair[1]) {
                continue;
            }
            playback.play_to_stop(&pair[1]);
            while playback.tick(frame, || true) {
                real += frame;
                assert!(real < 20_000_000, "{}: the way to line {} is long", lesson.title, pair[1].line);
            }
            let there = at(&pair[1]);
            assert_eq!(
                (playback.now(), playback.world().digest(), playback.halt().cloned()),
                (there.now(), there.world().digest(), None)
            );
        }
    }
}

/// Returns the faults and requests of a run, each with its time.
fn events(scenario: &Scenario) -> Vec<(&Trigger, &Action)> {
    let all = scenario.steps.iter().flat_map(|step| step.actions.iter().map(|action| (&step.trigger, action)));
    all.filter(|(_, action)| !action.is_remark()).collect()
}

/// Returns true if a run keeps the promise, and has served the client of its last request.
fn survives(scenario: &Scenario) -> bool {
    let (run, is_over) = Run::played(scenario.clone(), 50_000);
    let calls = run.world().clients().iter().filter_map(|client| client.last_call());
    let last = calls.max_by_key(|call| call.invoked).and_then(|call| call.result.as_ref());
    assert!(is_over && run.failures().is_empty(), "{}", scenario.title);
    run.world().holds(&Predicate::Linearizable) && matches!(last, Some((_, Verdict::Ok(_))))
}

#[test]
fn each_wrong_rule_survives_one_fault_and_fails_on_another_that_the_right_rule_survives() {
    let mut count = 0;
    for script in scripts_of_part(0) {
        let right = script.stops().last().expect("a stop").run.scenario();
        for (_, detour) in script.detours() {
            let stops = detour.script.stops();
            let [first, second] = [&stops[0], &stops[stops.len() - 1]].map(|stop| stop.run.scenario());
            let control = detour.control.as_ref().expect("a run with the right rule");
            assert_eq!([first, second, control].map(survives), [true, false, true], "{}", detour.name);
            assert_eq!((&first.bugs, &first.rules), (&second.bugs, &second.rules), "{}", detour.name);
            let rules = |run: &Scenario| run.rules.iter().map(ToString::to_string).collect::<BTreeSet<_>>();
            assert_eq!((&control.bugs, rules(control)), (&right.bugs, rules(right)), "{}", detour.name);
            assert!(events(control).starts_with(&events(second)), "{}", detour.name);
            assert_eq!(control.servers, second.servers, "{}", detour.name);
            count += 1;
        }
    }
    assert_eq!(count, 16);
}

#[test]
fn neither_the_place_nor_the_length_of_a_rule_shows_that_it_is_right() {
    let (mut places, mut longest, mut shortest, mut chapters) = ([0; 3], 0, 0, Vec::new());
    for (script, number) in scripts_of_part(0).into_iter().zip(1..) {
        for choices in script.stops().iter().map(LessonStop::choices).filter(|choices| !choices.is_empty()) {
            let place = choices.iter().position(|(_, detour)| detour.is_none()).expect("a right rule");
            places[place] += 1;
            longest += usize::from(choices.iter().all(|(words, _)| words.len() <= choices[place].0.len()));
            shortest += usize::from(choices.iter().all(|(words, _)| words.len() >= choices[place].0.len()));
            chapters.push(number);
        }
    }
    assert_eq!(chapters, [1, 2, 4, 5, 6, 7, 8, 9, 10, 11, 12]);
    assert!(
        places.iter().chain([&longest, &shortest]).all(|count| (2..=5).contains(count)),
        "{places:?} {longest} {shortest}"
    );
}

#[test]
fn the_words_of_a_chapter_unlock_with_the_right_rule_and_in_a_control_run() {
    let script = script(&Course::first().chapters[4]).into();
    let choice = OpenLesson { number: Some(5), script, stop_index: 2, ..OpenLesson::default() };
    let chosen = choice.at(3, None);
    assert!(!chosen.is_at_end());
    let trying = choice.trying("deputy").expect("a detour");
    let [failure, control] = [3, 4].map(|index| trying.at(index, None));
    assert_eq!([choice, failure, control, chosen].map(|lesson| lesson.passed_chapters()), [4, 4, 5, 5].map(Some));
}

#[test]
fn a_detour_has_its_own_address_and_leads_back_to_its_choice() {
    let script = script(&Course::first().chapters[4]).into();
    let source = Place::Lesson("silent-leader".into());
    let choice = OpenLesson { number: Some(5), source, script, stop_index: 2, ..OpenLesson::default() };
    let trying = choice.trying("deputy").expect("a detour");
    assert_eq!(trying.at(1, None).route().to_string(), "#lesson=silent-leader&try=deputy&stop=2");
    assert!(trying.at_choice() == Some(choice.clone()) && choice.trying("no-such").is_none());
    let [failure, control, last] = [3, 4, 5].map(|index| trying.at(index, None));
    assert!(failure.offers_control_run() && !control.ends_detour() && !last.offers_control_run());
    assert_eq!(control.rule_in_detour(), Some("Take over after a random wait"));
    for end in [failure, last] {
        assert!(end.ends_detour() && !end.is_at_end() && !end.has_rule());
        assert_eq!(end.at_choice().map(|back| (back.stop_index, back.tried)), Some((2, vec!["deputy".into()])));
    }
}

#[test]
fn each_control_run_is_shown_to_its_end() {
    for script in Course::first().chapters.iter().map(script) {
        for (_, detour) in script.detours() {
            let [_, last] = detour.control_stops() else { panic!("{} needs two stops", detour.name) };
            assert!(at(last).run().is_over(), "{}", detour.name);
        }
    }
}

#[test]
fn each_fault_that_a_button_names_has_a_place_in_the_picture() {
    let mut count = 0;
    for script in Course::first().chapters.iter().map(script) {
        for stop in paths(&script).into_iter().flatten() {
            let Some(Button::Deed(words)) = &stop.button else { continue };
            if used(&["crash", "destroy", "cut", "lose", "heal", "join", "timer", "take over"], words).is_some() {
                assert!(!stop.faults(at(stop).world()).is_empty(), "{words}");
                count += 1;
            }
        }
    }
    assert!(count > 70, "{count}");
}

#[test]
fn the_captions_on_the_way_to_a_stop_are_its_events_in_the_words_of_its_chapter() {
    for (lesson, stop, expected) in [
        (0, 3, "S1 restarts. C2 asks S1 for x. C2 hears no x."),
        (6, 3, "S2 takes over. S3 takes over."),
        (6, 8, "S1 votes for S2. S1 does not vote for S3."),
    ] {
        let script = script(&Course::first().chapters[lesson]);
        let (left, next) = (&script.stops()[stop - 1], &script.stops()[stop]);
        let records: Vec<_> = at(next).records().iter().filter(|record| record.event > left.event).cloned().collect();
        assert_eq!(Text::sentences(next.run.captions(&records)), expected);
    }
}

#[test]
fn the_essay_has_an_aside_for_each_wrong_rule_and_uses_no_word_before_its_chapter() {
    let course = Course::first();
    for (place, lesson) in course.chapters.iter().enumerate() {
        let files = [&lesson.scenario].into_iter().chain(&lesson.further).filter_map(|name| lesson_files::text(name));
        let essay: Vec<&str> = files.flat_map(str::lines).filter_map(|line| line.strip_prefix("#> ")).collect();
        assert!(essay[0].starts_with("from 1"), "{}", lesson.title);
        let asides = essay.iter().filter_map(|line| Some(line.strip_prefix("aside ")?.split_once(':')?.0));
        let script = script(lesson);
        let detours: BTreeSet<&str> = script.detours().map(|(_, detour)| &*detour.name).collect();
        assert_eq!(asides.collect::<BTreeSet<_>>(), detours);
        let later: Vec<&str> =
            course.chapters[place + 1..].iter().flat_map(|it| &it.words).map(String::as_str).collect();
        assert_eq!(essay.iter().find_map(|line| used(&later, line)), None, "{}", lesson.title);
    }
}

#[test]
fn an_error_in_a_course_names_its_line() {
    let wrong = |text| Course::read(text).expect_err("wrong");
    assert!(wrong("title A\n").starts_with("line 1"));
    assert!(wrong("course 1\nrule To know\n").starts_with("line 2"));
    assert!(wrong("course 1\nlesson A\nscenario\n").starts_with("line 3"));
    assert!(wrong("course 1\nlesson A\nscenario no-such\n").starts_with("line 3"));
    assert!(wrong("course 1\nextra A\nscenario copies\nlesson B\n").starts_with("line 4"));
    assert!(wrong("course 1\nlesson A\nlevel no-such\n").starts_with("line 3"));
    assert!(wrong("course 1\nlesson A\nproof no-such\n").starts_with("line 3"));
    assert!(wrong("course 1\nlesson A\n").contains("`A`"));
    assert!(wrong("course 1\npart B\n").starts_with("line 2"));
    assert!(wrong("course 1\nlesson A\ncompare all\n").starts_with("line 3"));
    assert!(wrong("course 1\nlesson A\nscenario copies\npart B\n").contains("lessons"));
    assert!(wrong("course 1\n# nothing\n").contains("lessons"));
}

#[test]
fn a_lesson_that_was_done_stays_done() {
    let mut done = Done::read(" terms  no-such figure-8 <b> split-vote one-server");
    assert_eq!(done.write(), "figure-8 one-server split-vote terms");
    let course = Course::first();
    let numbers: Vec<_> = (1..=25).filter(|number| course.chapters[number - 1].is_done(&done)).collect();
    assert_eq!((numbers, course.chapters_done(&done), course.next(&done)), (vec![1, 8, 12, 23], 3, Some(1)));
    assert!(done.join(&Done::read("copies")) && !done.join(&Done::read("copies")));
    assert_eq!(course.next(&done), Some(2));
}

fn shipped(name: &str) -> Scenario {
    parse(scenarios::find(name).expect("on the shelf").text).expect("a scenario").scenario
}

#[test]
fn a_scenario_is_done_when_its_end_is_reached_without_an_action_of_the_reader() {
    let watch = Watch::of(shipped("figure-8"));
    let mut playback = Playback::new(shipped("figure-8"));
    assert!(!watch.is_played(playback.run()));
    playback.seek(Time::seconds(2));
    assert!(watch.is_played(playback.run()));
    playback.seek(Time::millis(1));
    playback.act(Action::Crash(Who::Server(ServerId(1)))).expect("an action");
    assert!(playback.run().is_over() && !watch.is_played(playback.run()), "the rest of the scenario never came");
}

#[test]
fn an_exercise_is_done_when_its_goal_is_reached_within_what_it_allows() {
    let play = |crash: bool| {
        let mut watch = Watch::of(shipped("one-term-two-leaders"));
        let mut playback = Playback::new(shipped("one-term-two-leaders"));
        playback.seek(Time::millis(2));
        assert!(!watch.is_solved(playback.run()));
        if crash {
            playback.act(Action::Crash(Who::Server(ServerId(3)))).expect("an action");
            playback.act(Action::Restart(Who::Server(ServerId(3)))).expect("an action");
        }
        for id in [1, 2] {
            playback.act(Action::Timeout(Who::Server(ServerId(id)))).expect("an action");
        }
        playback.seek(Time::millis(100));
        watch.is_solved(playback.run())
    };
    assert!(play(false));
    assert!(!play(true), "no crash is allowed there");
}

#[test]
fn an_exercise_is_done_in_a_link_that_opens_after_its_goals() {
    let text = scenarios::find("observed-crash").expect("on the shelf").text;
    let solution = format!("{text}after 1ms write x=1\nwhen C1 got ok crash leader\n");
    let mut playback = Playback::new(parse(&solution).expect("a solution").scenario);
    let mut watch = Watch::of(shipped("observed-crash"));
    assert!(!watch.is_solved(playback.run()));
    while !playback.seek(Time::seconds(3)) {}
    assert!(watch.is_solved(playback.run()));
}

#[test]
fn a_question_that_raft_would_answer_differently_names_the_rules_so_far() {
    for name in
        ["the-log", "one-vote", "old-leader", "leftover-entry", "old-answer", "who-may-lead", "longer-and-older"]
    {
        let text = lesson_files::text(name).expect("a lesson");
        assert!(text.contains("ask \"With your rules so far, "), "{name}");
    }
}

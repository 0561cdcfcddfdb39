//! Tests that read stories as the viewer's buttons do.

use raft_core::{Note, Time};
use raft_library::scenarios::{BROKEN, FIXES, SHIPPED, find};
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_explain::storyboard::Ending;
use raft_sim_scenario::{Action, MessageKind, Scenario, parse};
use std::sync::Arc;

use super::*;
use crate::state::place::activity::END;
use crate::state::playback::Edit;
use crate::state::playback::changes::state_digest;
use crate::state::playback::reader::Bookmark;
use crate::state::selection::paused_message;
use crate::state::selection::reveal::Checks;

const FRAME: u64 = 50_000;

fn told(text: &str) -> Playback {
    let mut playback = Playback::new(parse(text).expect("a scenario").scenario);
    playback.open_in_viewer(0, true);
    playback
}

fn reader(playback: &Playback) -> &Reader {
    playback.reader().expect("a story")
}

fn bookmark(playback: &Playback) -> Bookmark {
    reader(playback).bookmark()
}

/// Lets frames pass until the story needs none, and returns their real time.
fn rest(playback: &mut Playback) -> u64 {
    let mut real = 0;
    while playback.is_playing() || playback.is_preparing() {
        playback.tick_story(FRAME, &mut || true);
        real += FRAME;
        assert!(real < 600_000_000, "it does not come to rest");
    }
    real
}

#[test]
fn an_inline_story_starts_at_its_first_stop_and_asks_nothing() {
    let mut playback = told(find("minority-leader-and-heal").expect("a story").text);
    playback.is_inline = true;
    playback.open_in_viewer(0, true);
    assert_eq!(bookmark(&playback).position, 1);
    assert!(playback.halt().is_none() && !reader(&playback).has_open_question());
    assert!(!playback.turn(StoryCommand::Back));

    playback.turn(StoryCommand::Next);
    assert_eq!(bookmark(&playback).position, 2);
}

#[test]
fn the_way_to_any_stop_begins_at_the_stop_before_it() {
    let mut playback = told(find("leader-crash").expect("a story").text);
    rest(&mut playback);
    let events: Vec<u64> = reader(&playback).positions().map(|walk| walk.world().events()).collect();

    for (command, stop) in [(StoryCommand::PlayTo(4), 4), (StoryCommand::PlayTo(3), 3), (StoryCommand::Replay, 3)] {
        playback.turn(command);
        assert_eq!(playback.world().events(), events[stop - 1]);
        rest(&mut playback);
        assert_eq!(playback.world().events(), events[stop]);
    }

    playback.turn(StoryCommand::PlayTo(END));
    assert_eq!(playback.world().events(), events[events.len() - 2]);

    playback.turn(StoryCommand::PlayTo(1));
    assert_eq!(playback.world().events(), events[1], "nothing leads to the first stop");
}

#[test]
fn a_second_request_for_a_stop_finishes_the_way_there() {
    let mut playback = told(find("leader-crash").expect("a story").text);
    rest(&mut playback);

    for (position, stop) in [(4, 4), (END, 6)] {
        playback.turn(StoryCommand::PlayTo(3));
        playback.turn(StoryCommand::PlayTo(position));
        assert!(!bookmark(&playback).has_arrived, "the way to another stop is not skipped");

        playback.turn(StoryCommand::PlayTo(position));
        assert_eq!((bookmark(&playback).stop, bookmark(&playback).has_arrived), (stop, true));
    }
}

#[test]
fn each_stop_of_the_library_has_the_viewers_world_and_text_under_other_controls() {
    for shipped in [SHIPPED, BROKEN, FIXES].into_iter().flatten() {
        let mut viewer = told(shipped.text);
        rest(&mut viewer);
        let story = viewer.scenario().clone();
        let mut other = Playback::new(story.clone());

        for (number, in_viewer) in reader(&viewer).positions().enumerate() {
            let Some(stop) = in_viewer.present_stop() else { continue };
            let place = format!("{}, stop {number}", shipped.name);
            other.show_position(in_viewer);
            assert_eq!(other.world().digest(), in_viewer.world().digest(), "{place}");

            let shown = match other.halt() {
                Some(Halt::Said(text)) => text.clone(),
                Some(Halt::Asked(asked)) => asked.quiz.question.clone(),
                _ if stop.texts.is_empty() => continue,
                _ if other.timeline().open_step().is_some() => other.caption().text.to_string(),
                _ => continue,
            };
            let question = stop.question.iter().map(|quiz| &quiz.question);
            assert!(stop.texts.iter().chain(question).any(|text| shown.contains(text)), "{place}: {shown}");
        }
    }
}

#[test]
fn at_a_stop_inside_a_step_only_a_possible_action_replaces_the_rest() {
    let story = Arc::new(parse("raft 1\nat 1s note S1 will crash.\ncrash S1").expect("a scenario").scenario);
    let action = |words: &str| parse(&format!("raft 1\nat 0ms {words}")).expect("an action").scenario.steps.remove(0);
    let are_up = |playback: &Playback| [0, 1].map(|index| playback.world().servers()[index].is_up());
    let at_stop = || {
        let mut playback = Playback::new(story.clone());
        playback.show_position(&Walk::at_stop(&story, 1));
        playback
    };

    let mut playback = at_stop();
    assert!(playback.apply(Edit::Act(action("deliver S1->S2 #99").actions)).is_err());
    assert_eq!((are_up(&playback), playback.stop_inside_step().map(|(number, _)| number)), ([true, true], Some(1)));
    playback.next_change();
    assert_eq!((are_up(&playback), playback.now()), ([false, true], Time::seconds(1)));

    let mut playback = at_stop();
    playback.apply(Edit::Act(action("crash S2").actions)).expect("a possible action");
    assert_eq!(are_up(&playback), [true, false]);
}

#[test]
fn the_later_stops_of_an_open_step_are_not_passed() {
    let text = "raft 1\nat 1s note S1 will crash.\ncrash S1\nnote It is down.";
    let story = Arc::new(parse(text).expect("a scenario").scenario);
    for stop in [1, 2] {
        let mut playback = Playback::new(story.clone());
        playback.show_position(&Walk::at_stop(&story, stop));
        assert_eq!(playback.stops_passed(), stop);
    }
}

#[test]
fn the_vote_that_has_decided_an_election_has_its_checks_unless_they_are_hidden() {
    let mut playback = told(find("first-election").expect("a story").text);
    playback.turn(StoryCommand::To(3));
    rest(&mut playback);

    let leads = |record: &&Record| matches!(record.what, What::Decided(_, Note::Leads { .. }));
    let event = playback.records().iter().rfind(leads).expect("an election").event;
    let mut of_event = playback.records().iter().filter(|record| record.event == event);
    let (vote, _) = of_event.find_map(|record| record.what.ended_trip()).expect("the deciding vote");

    let card = |checks| paused_message::by_id(&playback, vote.id, checks).expect("a card");
    assert!(card(Checks::Shown).checks.len() >= 3 && card(Checks::Shown).verdict.contains("leader"));
    assert!(card(Checks::Hidden).checks.is_empty());
}

fn texts_of(scenario: &Scenario) -> Vec<String> {
    let text = |action: &Action| match action {
        Action::Ask(quiz) => Some(quiz.question.clone()),
        _ => action.caption().map(String::from),
    };
    scenario.actions().filter_map(text).collect()
}

/// Plays a story, and shows each frame in motion to a function.
fn watch(name: &str, mut look: impl FnMut(&Playback)) {
    let mut playback = told(find(name).expect("a story").text);
    rest(&mut playback);
    while playback.turn(StoryCommand::Next) {
        while playback.is_playing() {
            playback.tick_story(FRAME, &mut || true);
            look(&playback);
        }
    }
}

#[test]
fn each_request_that_arrives_flies_long_enough_to_be_followed() {
    for name in ["figure-8", "split-vote", "figure-7", "streaming-stuck"] {
        let mut flown = std::collections::BTreeMap::<u64, u64>::new();
        let mut at_end = Vec::new();
        watch(name, |playback| {
            at_end.clear();
            for flight in crate::state::playback::auto_pace::news(playback.world()) {
                if matches!(flight.kind(), MessageKind::Vote | MessageKind::Append | MessageKind::Stream) {
                    *flown.entry(flight.id).or_default() += FRAME;
                    at_end.push(flight.id);
                }
            }
        });
        flown.retain(|id, _| !at_end.contains(id));
        assert!(flown.values().min().is_some_and(|real| *real >= 700_000), "{name}: {flown:?}");
    }
}

#[test]
fn messages_wait_while_the_rows_slide_to_a_partition() {
    let mut times = Vec::new();
    watch("figure-8", |playback| {
        if !playback.world().network().cuts.is_empty() {
            times.push(playback.world().now());
        }
    });
    assert_eq!(times[0], times[(700_000 / FRAME) as usize]);
}

#[test]
fn every_shipped_story_is_read_to_its_end_and_back() {
    let mut stories = 0;
    for shipped in [SHIPPED, BROKEN, FIXES].into_iter().flatten() {
        let (name, mut playback) = (shipped.name, told(shipped.text));
        if !is_story(playback.scenario()) {
            continue;
        }
        stories += 1;
        let mut sandbox = Playback::new(playback.scenario().clone());
        let (mut texts, mut digests) = (Vec::new(), Vec::new());
        let mut predictions: Vec<Option<bool>> = Vec::new();
        loop {
            assert!(rest(&mut playback) <= 17_500_000, "{name}: a stretch is too long to watch");
            let walk = reader(&playback).walk();
            if let Some(asked) = reader(&playback).outcome() {
                assert_eq!(asked.prediction.map(|it| it.yes), predictions.pop().flatten(), "{name}");
            }
            if let Some(stop) = reader(&playback).stop() {
                texts.extend(stop.texts.iter().chain(stop.question.iter().map(|quiz| &quiz.question)).cloned());
                predictions.extend(stop.condition().map(|condition| walk.comes_true(condition)));
            }
            sandbox.seek_event(walk.world().events());
            assert_eq!(walk.run_after_step().world().digest(), sandbox.world().digest(), "{name}");
            digests.push(playback.world().digest());
            if playback.reveals_answer() {
                playback.turn(StoryCommand::Next);
            }
            if !playback.turn(StoryCommand::Next) {
                break;
            }
        }
        assert_eq!(texts, texts_of(playback.scenario()), "{name}");
        assert_eq!((bookmark(&playback).ending, predictions), (Some(Ending::Complete), Vec::new()), "{name}");
        while let Some(digest) = digests.pop() {
            assert_eq!((playback.world().digest(), playback.is_playing()), (digest, false), "{name}");
            assert_eq!(playback.turn(StoryCommand::Back), !digests.is_empty(), "{name}");
        }
    }
    assert!(stories > 100, "{stories}");
}

const BY_HAND: &str =
    "raft 1\nservers 3\nset network manual\nat 0ms timeout S1\nsettle\nnote S1 leads.\ncrash S1\nnote Gone.\n";

#[test]
fn each_scripted_delivery_travels_its_whole_way_in_order() {
    let mut playback = told(BY_HAND);
    playback.turn(StoryCommand::Next);
    // For each message: its shares, and the last frame that has it.
    let mut ways = std::collections::BTreeMap::<u64, (Vec<f64>, usize)>::new();
    for frame in 0..1_000 {
        playback.tick_story(16_000, &mut || true);
        for message in playback.moment().messages.into_iter().filter(|message| !message.has_ended) {
            let (shares, last) = ways.entry(message.id).or_default();
            shares.push(message.share);
            *last = frame;
        }
    }
    assert!(ways.len() >= 8 && ways.values().map(|(_, last)| last).is_sorted(), "{ways:?}");
    for (shares, _) in ways.values() {
        let mut steps = [0.0].iter().chain(shares).zip(shares.iter().chain(&[1.0]));
        assert!(steps.all(|(from, to)| (-1e-9..0.1).contains(&(to - from))), "{shares:?}");
    }
}

#[test]
fn a_second_press_skips_the_motion_and_reduced_motion_has_none() {
    let mut playback = told(BY_HAND);
    playback.turn(StoryCommand::Next);
    assert!(playback.is_playing() && playback.world().leader().is_none());
    playback.turn(StoryCommand::Next);
    assert!(!playback.is_playing() && playback.world().leader().is_some());
    playback.set_animates(false);
    playback.turn(StoryCommand::Next);
    assert_eq!((playback.is_playing(), bookmark(&playback).position), (false, 2));
    assert!(reader(&playback).is_at_end());
}

#[test]
fn an_experiment_starts_in_the_world_of_its_stop() {
    for text in [BY_HAND, find("figure-8").expect("a story").text, find("double-vote").expect("a story").text] {
        for position in 0..=reader(&told(text)).walk().stops().len() + 1 {
            let mut playback = told(text);
            playback.turn(StoryCommand::To(position));
            rest(&mut playback);
            let shown = |it: &Playback| (state_digest(it.world()), it.now(), it.world().flights().len());
            let before = shown(&playback);
            playback.leave_viewer(OpenStep::Cut);
            assert!(playback.reader().is_none());
            assert_eq!(shown(&playback), before, "position {position} of {text}");
        }
    }
}

#[test]
fn play_all_waits_only_for_an_answer_and_later_headings_wait_too() {
    let mut playback = told("raft 1\nat 1ms note A.\nat 2ms ask \"Who?\" (S1) S2\nat 3ms stop B.\nat 4ms note C.\n");
    playback.autoplay(Autoplay::All);
    assert!(rest(&mut playback) > MIN_READING_MICROS);
    assert_eq!((bookmark(&playback).position, bookmark(&playback).revealed), (2, 2));
    playback.answer(1);
    assert_eq!(bookmark(&playback).revealed, 4);
    rest(&mut playback);
    assert!(reader(&playback).is_at_end() && playback.world().leader().is_some());
}

#[test]
fn the_run_answers_a_guess_even_after_its_last_step() {
    let mut playback = told("raft 1\nat 0ms ask \"A leader?\" = leader\n");
    playback.turn(StoryCommand::To(1));
    playback.answer(1);
    rest(&mut playback);
    let verdict = reader(&playback).outcome().and_then(|asked| asked.verdict()).expect("a verdict");
    assert!(verdict.starts_with("Wrong. It happened at"), "{verdict}");
}

#[test]
fn a_question_is_still_answered_after_a_step_back() {
    for (question, verdict) in [("\"Who?\" (S1) S2", "Wrong."), ("\"A leader?\" = leader", "Wrong. It happened at")] {
        let mut playback = told(&format!("raft 1\nat 5ms ask {question}\nat 900ms note So.\n"));
        playback.turn(StoryCommand::To(1));
        playback.answer(1);
        playback.turn(StoryCommand::To(2));
        playback.turn(StoryCommand::Back);

        let Some(Halt::Asked(asked)) = playback.halt() else { panic!("the question") };
        assert_eq!(asked.picked, [1]);
        assert!(asked.verdict().is_some_and(|said| said.starts_with(verdict)), "{asked:?}");
    }
}

#[test]
fn a_written_answer_stays_in_the_story() {
    let mut playback = told("raft 1\nat 5ms ask text \"Why?\"\nat 9ms note So.\n");
    playback.turn(StoryCommand::To(1));
    playback.edit(Edit::Answer { text: "Terms.".into(), is_final: true });
    playback.turn(StoryCommand::To(2));
    playback.turn(StoryCommand::Back);
    assert!(matches!(playback.halt(), Some(Halt::Asked(asked)) if asked.written() == Some("Terms.")));
}

#[test]
fn a_story_that_cannot_reach_a_stop_ends_before_it_and_in_slices() {
    for (line, ending) in [("when S1 is down within 30s", Ending::Halted), ("at 3600s", Ending::TooLong)] {
        let mut playback = told(&format!("raft 1\nat 1ms note First.\n{line} note Never.\n"));
        playback.turn(StoryCommand::To(2));
        playback.tick_story(FRAME, &mut || false);
        assert!(!bookmark(&playback).has_arrived, "one frame does not simulate it all");
        rest(&mut playback);
        let Bookmark { position, stop, ending: found, .. } = bookmark(&playback);
        assert_eq!((position, stop, found), (END, 1, Some(ending)));
    }
}

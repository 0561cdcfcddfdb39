//! The storyboard tells the run that the engine plays: its stops, the moves between them, its beginning and its end.

use std::sync::Arc;

use raft_core::{Index, ServerId, Time};
use raft_library::scenarios::{BROKEN, EXERCISES, FIXES, RULES, SHIPPED, find};
use raft_sim::explain::storyboard::{Ending, Move, Reached, Storyboard, Walk, stops_in};
use raft_sim::formats::export::{Until, report};
use raft_sim::scenario::document::Document;
use raft_sim::scenario::prediction::predict;
use raft_sim::scenario::{Action, Scenario};
use raft_sim::timeline::Timeline;
use raft_sim::world::event_log::{Record, Trace, What};
use raft_sim::world::run::Run;

use crate::chaos;

fn read(text: &str) -> Arc<Scenario> {
    Arc::new(Document::parse(text).expect("a scenario").first_run().scenario.clone())
}

fn story(lines: &str) -> Arc<Scenario> {
    read(&format!("raft 1\nservers 3\n{lines}\n"))
}

fn shipped() -> impl Iterator<Item = (&'static str, Arc<Scenario>)> {
    [SHIPPED, BROKEN, EXERCISES, FIXES, RULES].into_iter().flatten().map(|shipped| (shipped.name, read(shipped.text)))
}

fn arrivals(step: &Move) -> Vec<u64> {
    step.records
        .iter()
        .filter_map(|record| Some(record.what.ended_trip().filter(|(_, is_lost)| !is_lost)?.0.id))
        .collect()
}

#[test]
fn a_timeline_shows_each_stop_of_the_library_as_if_the_scenario_ended_there() {
    let mut stops_inside_steps = 0;
    for (name, story) in shipped() {
        let mut timeline = Timeline::new(Scenario::clone(&story));
        let mut walk = Walk::new(&story);
        while let Reached::Stop(index) = walk.advance(usize::MAX, &mut Vec::new()) {
            let stop = format!("{name}, stop {}", index + 1);
            walk.show_in(&mut timeline);
            assert_eq!(timeline.world().digest(), walk.world().digest(), "{stop}");
            if timeline.open_step().is_none() {
                continue;
            }
            stops_inside_steps += 1;

            // The engine alone runs the text up to the stop's last line.
            let mut shortened = Timeline::new(walk.scenario_until_here());
            shortened.seek_event(timeline.events());
            assert_eq!(timeline.world().digest(), shortened.world().digest(), "{stop}");
            assert_eq!(timeline.place(), shortened.place(), "{stop}");
            assert_eq!(timeline.records().last(), shortened.records().last(), "{stop}");

            let mut cut = timeline.clone();
            cut.cut_script();
            assert_eq!(cut.run().world().digest(), shortened.world().digest(), "{stop}");

            assert!(timeline.step());
            assert_eq!(timeline.world().digest(), walk.run_after_step().world().digest(), "{stop}");
        }
    }
    assert!(stops_inside_steps > 50, "{stops_inside_steps}");
}

#[test]
fn a_stop_is_found_by_its_number() {
    let story = read(find("figure-8").unwrap().text);
    let is_up = |number| Walk::at_stop(&story, number).world().server(ServerId(5)).unwrap().is_up();
    assert_eq!([0, 2, 3].map(is_up), [true, true, false]);

    let end = Walk::at_stop(&story, 99);
    assert_eq!((end.stops_reached(), end.ending()), (7, Some(Ending::Complete)));
}

#[test]
#[ignore = "long: each event of each story"]
fn the_moves_of_an_event_have_its_records_and_lead_to_its_world() {
    let random = (0..6).map(|seed| ("chaos", Arc::new(chaos::scenario(seed))));
    for (name, story) in shipped().chain(random) {
        let mut trace = Trace::new();
        let mut run = Run::new(story.clone(), &mut trace);
        let mut walk = Walk::new(&story).with_max_events(2_000);
        let mut records: Vec<Record> = Vec::new();
        while let Some(step) = walk.next() {
            assert!(arrivals(&step).len() <= 1, "{name}: {step:?}");
            records.extend(step.records);
            if walk.event().is_some() {
                run.step(&mut trace);
                assert_eq!(std::mem::take(&mut records), trace.drain().collect::<Vec<_>>(), "{name}");
            }
        }
        assert!(walk.run_after_step() == run, "{name}");
    }
}

#[test]
fn each_text_of_a_shipped_story_is_at_one_stop_whose_world_is_that_of_its_line() {
    for (name, story) in shipped() {
        let board = Storyboard::of(&story);
        assert_eq!(board.ending, Ending::Complete, "{name}");
        let actions = story.actions();
        let written = actions.filter_map(|action| match action {
            Action::Note(text) | Action::Stop { caption: text, .. } => Some(text),
            Action::Ask(quiz) => Some(&quiz.question),
            _ => None,
        });
        let texts = board.stops.iter().map(|stop| &stop.text);
        let told = texts.flat_map(|text| text.texts.iter().chain(text.question.iter().map(|quiz| &quiz.question)));
        assert_eq!(told.collect::<Vec<_>>(), written.collect::<Vec<_>>(), "{name}");
        for (stop, condition) in board.stops.iter().filter_map(|stop| Some((stop, stop.text.condition()?))) {
            let in_sandbox = predict(&stop.at.run_after_step(), condition, usize::MAX).map(|prediction| prediction.yes);
            assert_eq!(stop.at.comes_true(condition), in_sandbox, "{name}: {:?}", stop.text);
        }
        for stop in board.stops.iter().filter(|stop| stop.at.event().is_none()) {
            let mut trace = Trace::silent();
            let mut cut = Run::new(stop.at.scenario_until_here().into(), &mut trace);
            while cut.steps_done() < cut.scenario().steps.len() && cut.step(&mut trace) {}
            assert_eq!(cut.world().digest(), stop.at.world().digest(), "{name}: {:?}", stop.text);
        }
    }
}

#[test]
fn a_stop_inside_a_step_comes_before_the_later_actions() {
    let board = Storyboard::of(&read(find("match-kept-across-terms").expect("a scenario").text));
    let stop = board.stops.iter().find(|stop| stop.text.caption().starts_with("S1 believes")).expect("the stop");
    assert_eq!((stop.at.world().leader(), stop.at.event()), (Some(ServerId(1)), None));
    assert!(!stop.at.run_after_step().world().servers()[0].is_up());
}

#[test]
fn texts_with_no_action_and_no_time_between_them_are_one_stop() {
    for (lines, captions) in [
        ("at 0ms note A.\nmark m\nexpect safe\nstop B.", &["A. B."][..]),
        ("at 5ms note A.\nat 5ms note B.\nafter 0ms note C.", &["A. B. C."]),
        ("at 0ms note A.\ncrash S1\nnote B.", &["A.", "B."]),
        ("at 0ms note A.\nat 1ms note B.\nafter 1ms note C.\nwhen leader\nnote D.", &["A.", "B.", "C.", "D."]),
        ("at 0ms note A.\nask \"Who?\" (S1) S2\nbecause So.\nnote S1.", &["A.", "S1."]),
        ("at 0ms ask \"Who?\" (S1) S2\nask \"And then?\" S1 (S2)", &["", ""]),
        ("set network manual\nat 0ms stop A.\nat 0ms stop B.", &["A.", "B."]),
        ("at 0ms mark m", &[]),
    ] {
        let found: Vec<String> = stops_in(&story(lines)).iter().map(|stop| stop.caption().into()).collect();
        assert_eq!(found, captions, "{lines}");
        assert_eq!(Storyboard::of(&story(lines)).stops.len(), captions.len(), "{lines}");
    }
}

#[test]
fn a_drawn_story_begins_after_its_set_up_and_delivers_one_message_at_a_time() {
    let board = Storyboard::of(&story(
        "set network manual\nat 0ms timeout S1\nsettle\nwrite _=_ to S1\nsettle\ndrop all\nat 0ms stop Start.\n\
         at 0ms heartbeat S1\nat 0ms deliver S1->S2\nat 0ms stop One.\nat 0ms settle\nat 0ms stop All.",
    ));
    let [start, one, all] = &board.stops[..] else { panic!("three stops") };
    assert_eq!(board.beginning.world().leader(), Some(ServerId(1)));
    assert!(start.moves.iter().flat_map(|step| &step.records).all(|record| matches!(record.what, What::Stops(_))));
    assert_eq!([start, one, all].map(|stop| stop.at.card().is_some()), [false, true, false]);
    let moves = || one.moves.iter().chain(&all.moves).filter(|step| !step.is_remark);
    assert_eq!(moves().map(|step| arrivals(step).len()).collect::<Vec<_>>(), [0, 1, 1, 1, 1]);
    assert!(moves().flat_map(arrivals).eq(moves().flat_map(|step| step.sent.clone())));
    assert_eq!((board.opening().event(), board.end.event()), (start.at.event(), all.at.event()));
}

#[test]
fn an_automatic_network_plays_on_only_for_work_that_gets_a_result() {
    let end = |lines: &str| Storyboard::of(&story(lines)).end;
    let written = end("at 500ms write x=1\nnote The leader copies x=1.");
    assert!(written.world().servers().iter().all(|server| server.commit() == Index(2)));
    assert!(written.world().now() < Time::millis(700) && written.world().clients()[0].waits_for().is_none());
    assert!(end("at 500ms crash leader").world().leader().is_some());
    assert_eq!(end("at 0ms timeout S1\nat 500ms transfer to S2").world().leader(), Some(ServerId(2)));
    let added = end("at 500ms add S4");
    assert!(added.world().cluster().votes(ServerId(4)));
    for lines in [
        "at 500ms note Nothing is pending.",
        "at 0ms crash S1\ncrash S2\nat 500ms note S3 never wins.",
        "at 0ms isolate S3\ntimeout S1\nat 500ms note S3 never catches up.",
        "set network manual\nat 500ms timeout S1",
    ] {
        assert_eq!(end(lines).world().now(), Time::millis(500), "{lines}");
    }
}

#[test]
fn a_story_ends_at_a_step_that_cannot_happen() {
    for (step, reason) in [("when S1 is leader within 1s", "waited 1s"), ("crash S1", "S1 is down")] {
        let board = Storyboard::of(&story(&format!("at 0ms crash S1\nnote Down.\n{step}\nnote Never.")));
        assert_eq!((board.ending, board.stops.len(), board.end.stops().len()), (Ending::Halted, 1, 2));
        assert!(board.end.failures()[0].what.contains(reason), "{:?}", board.end.failures());
    }
}

#[test]
fn a_walk_keeps_to_its_budget_and_its_limit() {
    let mut walk = Walk::new(&story("at 1s note Soon.\nat 3600s note Late.")).with_max_events(1_000);
    let mut pauses = Vec::new();
    while !matches!(pauses.last(), Some(Reached::End(_))) {
        let mut moves = Vec::new();
        pauses.push(walk.advance(10, &mut moves));
        assert!(moves.len() <= 10);
    }
    pauses.dedup();
    assert_eq!(pauses, [Reached::Budget, Reached::Stop(0), Reached::Budget, Reached::End(Ending::TooLong)]);
    assert_eq!(walk.event(), Some(1_000));
}

#[test]
fn the_last_question_gets_its_answer_before_the_end() {
    for (condition, answer) in [("S3 term = 3", true), ("S3 is leader", false)] {
        let board =
            Storyboard::of(&story(&format!("at 0ms timeout S1\nat 100ms isolate S3\nask \"Will it?\" = {condition}")));
        let condition = board.stops[0].text.condition().expect("a condition");
        assert_eq!(
            (board.stops[0].at.comes_true(condition), board.end.world().holds(condition)),
            (Some(answer), answer)
        );
    }
}

#[test]
fn the_report_of_a_drawn_story_has_each_stop_with_the_names_the_broken_rule_and_the_violation() {
    let drawn = story(
        "drawn\nname S1 <Ann>\nset network manual\nset no-op off\nbug double-vote\n\
         at 0ms timeout S1\nat 0ms timeout S3\n\
         at 0ms stop Two ask.\nat 0ms settle S1 S2\nat 0ms settle S2 S3\nat 0ms stop Both win.",
    );
    let html = report(&drawn, Until::End, 1_000, "en", String::from);
    let [head, first, second] = html.split("<h2>").collect::<Vec<_>>()[..] else { panic!("two stops: {html}") };
    assert!(head.contains("Bug: A server votes for every candidate that asks.</strong> Correct rule: A server votes"));
    assert!(first.contains("&lt;Ann&gt;") && !html.contains("<Ann>"));
    assert_eq!([first, second].map(|stop| stop.matches(">leader<").count()), [0, 2]);
    assert!(second.contains("<p>Both win.</p>\n<p><strong>Election Safety is violated: "));
    assert!(report(&drawn, Until::End, 2, "en", String::from).contains("too long"));
}

#[test]
fn every_violation_of_a_shipped_story_is_among_its_events() {
    for shipped in [SHIPPED, BROKEN].into_iter().flatten().filter(|it| it.text.contains("expect violated")) {
        let mut walk = Walk::new(&read(shipped.text));
        let told =
            walk.by_ref().flat_map(|step| step.records).filter(|it| matches!(it.what, What::Violates(_))).count();
        assert_eq!(told, walk.world().checker().violations().len(), "{}", shipped.name);
    }
}

//! Labels and pointers are a part of a scenario, and change nothing but its words and its picture.

use std::sync::Arc;

use raft_core::{ServerId, Time};
use raft_library::recognition::{Likeness, recognise};
use raft_library::scenarios;
use raft_sim::formats::export::{self, Excerpt, Until};
use raft_sim::formats::share_link::{Source, View, decode, encode};
use raft_sim::programs::recording;
use raft_sim::scenario::exercise::Exercise;
use raft_sim::scenario::{Action, Scenario, Who, format, parse, read};
use raft_sim::timeline::Timeline;

const BARE: &str = "raft 1\nservers 3\nat 0ms timeout S1\nat 100ms stop Look.\nat 200ms crash S1\n";
const LABELLED: &str = "raft 1\nservers 3\nends-at-stop\nname S1 Ann\nfirst-index 2\n\
    at 0ms timeout S1\nat 100ms\n  stop Look.\n  point S3\nat 200ms crash S1\n";

fn scenario(text: &str) -> Scenario {
    parse(text).expect(text).scenario
}

/// Returns a text with a name, and with a pointer at its first `stop`.
fn renamed(text: &str) -> String {
    let stop = text.lines().find(|line| line.split(' ').any(|word| word == "stop")).expect("a stop");
    format!("name S1 Ann\n{}", text.replacen(stop, &format!("{stop}\npoint S2"), 1))
}

#[test]
fn each_reader_and_writer_handles_labels() {
    let labelled = scenario(LABELLED);
    assert_eq!(format(&labelled), LABELLED);
    assert_eq!(format(&labelled.without_labels()), BARE);
    assert_eq!(read(&LABELLED.replace("name S1", "Name s1")).unwrap().scenario, labelled);

    let Source::Scenario(linked, _) = decode(&encode(&labelled, &View::default())).unwrap().source else { panic!() };
    assert_eq!(*linked, labelled);
}

#[test]
fn a_label_is_valid_on_any_line_and_a_pointer_anywhere_in_its_step() {
    let text = "name S1 Ann\nraft 1\nservers 3\nat 0ms timeout S1\nfirst-index 2\n\
        at 100ms\npoint S3\nstop Look.\nat 200ms crash S1\nends-at-stop\n";
    assert_eq!(scenario(text), scenario(LABELLED));
}

#[test]
fn a_link_with_fewer_servers_opens_without_the_pointer_at_a_missing_one() {
    let smaller = View { servers: Some(2), ..View::default() }.apply(scenario(LABELLED)).unwrap();
    assert_eq!(smaller.labels.name(ServerId(1)), "Ann");
    assert_eq!(smaller.steps[1].pointer(), None);
}

#[test]
fn a_solution_with_names_and_pointers_gets_the_same_mark() {
    let task = "raft 1\nservers 3\ngoal S2 is leader\nallow 1 crash\nat 0ms timeout S1\nat 100ms stop Let S2 lead.\n";
    let solutions = ["after 0ms timeout S2\n", "after 0ms crash S2\n", "after 0ms isolate S1\n"];
    let marks = |task: &str, rename: fn(&str) -> String| {
        let exercise = Exercise::new(scenario(task)).unwrap();
        let verdict = |moves| exercise.grade_text(&rename(&format!("{task}{moves}"))).verdict;
        solutions.map(|moves| std::mem::discriminant(&verdict(moves)))
    };

    let expected = marks(task, str::to_owned);
    assert!(expected[0] != expected[1] && expected[1] != expected[2] && expected[0] != expected[2]);
    assert_eq!(marks(task, renamed), expected);
    // The student has removed the teacher's labels.
    assert_eq!(marks(&renamed(task), |text| format(&scenario(text).without_labels())), expected);
}

#[test]
fn a_renamed_story_is_still_recognised() {
    let story = scenarios::find("figure-8").unwrap();
    let copy = scenario(&format!("name S1 Ann\nfirst-index 2\n{}", story.text));
    assert_eq!(recognise(&copy).map(|found| found.likeness), Some(Likeness::Identical));
    assert_eq!(scenarios::of(&copy).map(|found| found.name), Some(story.name));
}

#[test]
fn renaming_keeps_the_moment_and_all_branches_share_the_names() {
    let mut timeline = Timeline::new(scenario(BARE));
    timeline.seek(Time::millis(300));
    timeline.seek(Time::millis(150));
    timeline.act(Action::Crash(Who::Server(ServerId(2)))).unwrap();
    timeline.take_divergence();

    let moment = (timeline.now(), timeline.events());
    timeline.adopt(Scenario::clone(timeline.scenario()).with_labels_of(&scenario(LABELLED)));
    assert_eq!((timeline.now(), timeline.events()), moment);
    assert_eq!(timeline.take_divergence(), None);

    assert!(timeline.take_branch(0));
    assert_eq!(format(timeline.scenario()), LABELLED);
}

#[test]
fn a_recording_and_the_json_of_a_run_have_no_labels() {
    assert_eq!(recording::first_line(&scenario(LABELLED)), recording::first_line(&scenario(BARE)));

    let json =
        |text| export::json(&Excerpt::for_programs(&scenario(text), Time::ZERO, Until::LastStep, 1_000).unwrap());
    assert_eq!(json(LABELLED), json(BARE));

    let for_people = Excerpt::of(Arc::new(scenario(LABELLED)), Time::ZERO, None, 1_000).unwrap();
    assert!(export::transcript(&for_people, false).contains("Ann crashes"));
}

#[test]
fn an_old_story_without_the_line_drawn_keeps_its_look_after_a_move() {
    let old = "raft 1\nset network manual\nat 0ms timeout S1\nat 0ms stop Look.\n";
    let moved = scenario(&format!("{old}at 50ms\n"));
    assert!(scenario(old).is_drawn() && !moved.is_drawn());
    assert!(moved.with_look_of(&scenario(old)).is_drawn());
    assert_eq!(format(&scenario(old).with_look_of(&scenario(old))), old, "an unchanged look adds no line");
}

//! The parts of a story that a change of its text must not move, because links, embeds and stored answers rely on it.

use std::collections::BTreeMap;
use std::sync::Arc;

use raft_library::scenarios::{self, BROKEN, FIXES, SHIPPED};
use raft_sim::explain::storyboard::{Stop, Storyboard, stops_in};
use raft_sim::scenario::{Scenario, parse};
use raft_sim_picture::stop::Surface;

fn story(text: &str) -> Arc<Scenario> {
    Arc::new(parse(text).unwrap().scenario)
}

fn rows(table: &str) -> impl Iterator<Item = &str> {
    table.lines().filter(|line| !line.starts_with('#'))
}

/// Returns the time of a stop in microseconds, and half of its world's digest, which tells simultaneous stops apart.
fn moment(stop: &Stop) -> String {
    let world = stop.at.world();
    format!("{}:{:08x}", world.now().0, world.digest() >> 32)
}

/// Returns the row of a story in `stops.txt`, without its name.
fn row_of_stops(story: &Arc<Scenario>) -> String {
    let arrangements = [Surface::Viewer, Surface::Embed].map(|surface| surface.arrangement(story, true));
    let moments: Vec<String> = Storyboard::of(story).stops.iter().map(moment).collect();
    format!("{:?} {:?} {}", arrangements[0], arrangements[1], moments.join(" "))
}

#[test]
fn each_story_keeps_its_arrangement_and_the_number_and_moment_of_each_stop() {
    let mut pinned: BTreeMap<&str, &str> =
        rows(include_str!("../stops.txt")).map(|row| row.split_once(' ').unwrap()).collect();

    let mut errors = Vec::new();
    for shipped in SHIPPED.iter().chain(BROKEN).chain(FIXES) {
        let name = shipped.name;
        let row = row_of_stops(&story(shipped.text));
        match pinned.remove(name) {
            None => errors.push(format!("add this row: {name} {row}")),
            Some(released) if row == released => {}
            Some(released) if row.starts_with(released) => errors.push(format!("extend the row: {name} {row}")),
            Some(released) => errors.push(format!("#demo={name} has changed\n  from {released}\n  to   {row}")),
        }
    }
    errors.extend(pinned.keys().map(|name| format!("#demo={name} is gone")));
    assert!(errors.is_empty(), "tests/it/stops.txt:\n{}", errors.join("\n"));
}

/// Returns the row of a story in `practice.txt`: the stop of its first question, and the options in their order.
fn row_of_options(name: &str) -> String {
    let stops = stops_in(&story(scenarios::find(name).unwrap().text));
    let index = stops.iter().position(|stop| stop.question.is_some()).unwrap();
    let quiz = stops[index].question.as_ref().unwrap();

    let mut row = format!("{name} {} {}", index + 1, quiz.question);
    for option in quiz.answers.listed() {
        row += &if option.right { format!(" | ({})", option.text) } else { format!(" | {}", option.text) };
    }
    row
}

#[test]
fn each_question_of_test_yourself_keeps_its_stop_and_its_options() {
    let pinned: Vec<&str> = rows(include_str!("../practice.txt")).collect();
    assert_eq!(pinned.len(), 15);

    let present = pinned.iter().map(|row| row_of_options(row.split(' ').next().unwrap()));
    let changed: Vec<String> = present.filter(|row| !pinned.contains(&row.as_str())).collect();
    assert!(changed.is_empty(), "these rows differ from tests/it/practice.txt:\n{}", changed.join("\n"));
}

//! Each format that lists or draws messages has those that changed something, and marks each text that it cuts.

use std::collections::BTreeMap;

use raft_core::Time;
use raft_sim::explain::export::{self, Excerpt};
use raft_sim::explain::narration::kind;
use raft_sim::scenario::MessageKind;
use raft_sim::world::event_log::Trip;

use super::stories::{MAX_EVENTS, Story};
use super::{Faults, between, texts};

/// A function that counts the messages of an export that look like one.
type Count<'c> = &'c dyn Fn(&Trip) -> usize;

pub fn check(story: &Story, faults: &mut Faults) {
    let excerpt = Excerpt::of(story.scenario.clone(), Time::ZERO, None, MAX_EVENTS).unwrap();
    let mut fault = |kind: String, example: String| faults.add(kind, story.example(&example));

    let (mermaid, plantuml) = (export::mermaid(&excerpt, false), export::plantuml(&excerpt, false));
    let (json, shiviz) = (export::json(&excerpt), export::shiviz(&excerpt));
    let transcript = export::transcript(&excerpt, true);
    let diagram = export::space_time(&excerpt);
    let drawn = arrows_of(&diagram);

    // A load is the only reason for which such a short story can lack a message that matters.
    let names_load = |text: &str| text.contains("nder a load");
    let count_lines = |text: &str, start: String, trip: &Trip| {
        let is_meant = |line: &&str| line.trim().starts_with(&start) && line.contains(name(trip));
        text.lines().filter(is_meant).count()
    };
    let count_arrivals = |text: &str, trip: &Trip| {
        text.matches(&format!("{}'s {} to {} arrives", trip.from, kind(trip.kind), trip.to)).count()
    };
    let count_in_json = |trip: &Trip| {
        let fields = format!("\"from\":\"{}\",\"to\":\"{}\",\"kind\":\"{}\"", trip.from, trip.to, trip.kind);
        json.lines().filter(|line| line.contains(&fields) && line.contains("\"arrived\"")).count()
    };
    let link = |trip: &Trip| (trip.from.to_string(), trip.to.to_string());

    let formats: [(&str, bool, Count<'_>); 6] = [
        ("mermaid", names_load(&mermaid), &|it| count_lines(&mermaid, format!("{}->>{}:", it.from, it.to), it)),
        ("plantuml", names_load(&plantuml), &|it| count_lines(&plantuml, format!("{} -> {} :", it.from, it.to), it)),
        ("json", !json.contains("\"leftOut\":0,"), &count_in_json),
        ("shiviz", names_load(&shiviz), &|it| count_arrivals(&shiviz, it)),
        ("transcript", names_load(&transcript), &|it| count_arrivals(&transcript, it)),
        ("spacetime", names_load(&diagram), &|it| drawn.iter().filter(|arrow| **arrow == link(it)).count()),
    ];
    let cause = if story.has_load { "with a load" } else { "without a load" };
    for (format, admits_gaps, count) in formats {
        if admits_gaps && !story.has_load {
            fault(format!("{format} reports a gap that it does not have"), String::new());
        }

        // An arrow of the space-time diagram does not tell its kind.
        let are_alike = |one: &Trip, other: &Trip| {
            (one.from, one.to) == (other.from, other.to) && (one.kind == other.kind || format == "spacetime")
        };
        let is_missing = |trip: &&Trip| count(trip) < story.decisive.iter().filter(|it| are_alike(it, trip)).count();
        if !admits_gaps && let Some(trip) = story.decisive.iter().find(is_missing) {
            fault(format!("{format} lacks a message {cause}"), format!("{trip:?}"));
        }
    }

    for trip in story.undelivered.iter().filter(|trip| trip.kind == MessageKind::Vote) {
        for (format, count) in [
            ("mermaid", count_lines(&mermaid, format!("{}--){}:", trip.from, trip.to), trip)),
            ("plantuml", count_lines(&plantuml, format!("{} -->> {} :", trip.from, trip.to), trip)),
            (
                "shiviz",
                shiviz.matches(&format!("sends vote request, term {} to {}", trip.gist.term(), trip.to)).count(),
            ),
            ("spacetime", usize::from(diagram.contains("not delivered") || diagram.contains("l8 8m0"))),
        ] {
            if count == 0 {
                fault(format!("{format} lacks a waiting message"), format!("{trip:?}"));
            }
        }
    }

    // An animation takes long to draw, and leaves out only what the diagram does.
    if names_load(&diagram) && story.seed.is_multiple_of(8) && !names_load(&export::moving(&excerpt, 20)) {
        fault("moving does not name its gap".into(), String::new());
    }

    if let Some(words) = unmarked_cut(&excerpt) {
        fault("history cuts a text without a mark".into(), words);
    }
}

fn name(trip: &Trip) -> &'static str {
    // The arrow of a client's request has its operation instead.
    if trip.kind == MessageKind::Request { "" } else { kind(trip.kind) }
}

/// Returns the sender and the receiver of each line that joins two lanes of a space-time diagram.
fn arrows_of(diagram: &str) -> Vec<(String, String)> {
    let number = |element: &str, name: &str| between(element, &format!(" {name}=\""), "\"")?.parse::<i64>().ok();
    let names = texts(diagram).filter(|(attributes, _)| number(attributes, "x") == Some(12));
    // A name's baseline is 5 px below its lane.
    let lanes: BTreeMap<i64, String> =
        names.map(|(attributes, name)| (number(attributes, "y").unwrap() - 5, name)).collect();

    let lane = |line: &str, end: &str| lanes.get(&number(line, end)?).cloned();
    let lines = diagram.lines().filter(|line| line.starts_with("<line"));
    lines.filter_map(|line| lane(line, "y1").zip(lane(line, "y2"))).collect()
}

/// Returns an operation that `history` shows neither whole, nor as its start with `…`.
fn unmarked_cut(excerpt: &Excerpt) -> Option<String> {
    let shown: Vec<String> = texts(&export::history(excerpt)).map(|(_, words)| words).collect();
    let is_shown = |whole: &String| {
        shown.iter().any(|words| words == whole || words.strip_suffix('…').is_some_and(|it| whole.starts_with(it)))
    };
    let calls = excerpt.world().clients().iter().flat_map(|client| client.latest(usize::MAX));
    calls.map(|call| format!("#{} {}", call.serial, call.operation)).find(|whole| !is_shown(whole))
}

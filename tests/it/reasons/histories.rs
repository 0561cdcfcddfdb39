//! Each line of a history, compared with the worlds before and after its event.

use std::collections::BTreeSet;

use raft_core::{Note, Position, ServerId};
use raft_sim::explain::inspect::{HistoryLine, Subject, explain, holders};
use raft_sim::explain::narration::{line, line_at};
use raft_sim::timeline::Timeline;
use raft_sim::world::World;
use raft_sim::world::client::Verdict;
use raft_sim::world::event_log::What;
use raft_sim::world::kv_store::Request;
use raft_sim_picture::mentions::{Mention, mentions};

use super::runs;

#[test]
fn each_history_agrees_with_the_worlds_around_its_events() {
    let mut kinds = BTreeSet::new();
    for seed in 0..effort::runs(100).max(30) {
        let mut moments = seed..;
        runs::play(seed, |timeline| {
            if moments.next().unwrap().is_multiple_of(12) {
                runs::subjects(timeline.run().world()).into_iter().for_each(|it| check(it, timeline, &mut kinds));
            }
        });
    }
    let expected =
        ["append", "commit", "copy", "crash", "event", "failure", "knowledge", "leader", "removal", "retry", "rival"];
    assert_eq!(Vec::from_iter(kinds), expected);
}

fn check(subject: Subject, timeline: &Timeline, kinds: &mut BTreeSet<&'static str>) {
    let explanation = explain(subject, timeline);
    assert!(explanation.history.is_sorted_by_key(|line| line.event));
    for line in &explanation.history {
        let [before, after] = [line.event - 1, line.event].map(|event| timeline.run_at(event));
        let (before, after) = (before.world(), after.world());
        let of_entry = if let Subject::Entry(entry) = subject { of_entry(line, entry, before, after) } else { None };
        let (kind, holds) = of_entry.unwrap_or_else(|| of_any_subject(line, timeline, before, after));
        let is_in_flight = |id, world: &World| world.flights().iter().any(|flight| flight.id == id);
        let has_arrived = line.message.is_none_or(|message| {
            // A line about several copies can open an earlier one than its last.
            let event = if kind == "copy" { message.since + 1 } else { line.event };
            let flies = [event - 1, event].map(|event| is_in_flight(message.id, timeline.run_at(event).world()));
            flies == [true, false] && event <= line.event
        });
        assert!(holds && has_arrived && after.now() == line.at, "{subject:?}: {line:?} {}", runs::replay(timeline));
        assert!(!line.text.contains('@'), "{line:?}");
        kinds.insert(kind);
    }
    if let (Subject::Entry(entry), None) = (subject, explanation.gap) {
        let named = Vec::from_iter(explanation.history.iter().flat_map(servers_in));
        let unnamed = holders(timeline.run().world(), entry).into_iter().find(|holder| !named.contains(holder));
        assert_eq!(unnamed, None, "{entry} {}", runs::replay(timeline));
    }
}

fn servers_in(line: &HistoryLine) -> Vec<ServerId> {
    mentions(&line.text)
        .into_iter()
        .filter_map(|(_, it)| if let Mention::Server(id) = it { Some(id) } else { None })
        .collect()
}

/// Returns the kind of a line, and whether it is true of this very entry, and not of another one at its index.
fn of_entry(line: &HistoryLine, entry: Position, before: &World, after: &World) -> Option<(&'static str, bool)> {
    let servers = servers_in(line);
    let (first, last) = (*servers.first()?, *servers.last()?);
    let has = |id| [before, after].map(|world| world.server(id).unwrap().log().term(entry.index) == Some(entry.term));
    let knows = |id| [before, after].map(|world| world.server(id).unwrap().commit() >= entry.index);
    Some(match line.text.as_str() {
        text if text.contains("appends") => ("append", has(first) == [false, true]),
        text if text.contains("is copied") => ("copy", has(last) == [false, true]),
        text if text.contains("removes") => ("removal", has(first) == [true, false]),
        text if text.contains("becomes known") => ("knowledge", knows(last) == [false, true]),
        text if text.contains("instead") => {
            ("rival", !has(first)[1] && after.checker().committed() > before.checker().committed())
        }
        text if text.contains("commits") => {
            ("commit", has(first)[1] && knows(first)[1] && before.checker().committed() < entry.index)
        }
        _ => return None,
    })
}

fn of_any_subject(told: &HistoryLine, timeline: &Timeline, before: &World, after: &World) -> (&'static str, bool) {
    let records = timeline.records();
    let server = || [before, after].map(|world| world.server(servers_in(told)[0]).unwrap());
    if let Some(rest) = told.text.strip_prefix("Nobody won term ") {
        let is_win = |what: &What| matches!(what, What::Decided(_, Note::Leads { term, .. }) if rest.starts_with(&format!("{term}:")));
        ("failure", !records.iter().any(|record| is_win(&record.what)))
    } else if told.text.contains("becomes the leader") {
        ("leader", server().map(|it| it.leads()) == [false, true])
    } else if told.text.contains(", and asks") {
        let Mention::Client(client) = mentions(&told.text)[0].1 else { panic!("{told:?}") };
        let attempts = [before, after].map(|world| world.client(client).unwrap().waits_for().unwrap());
        let is_redirect = told.text.contains("redirected");
        (
            "retry",
            servers_in(told) == attempts.map(|it| it.asked)
                && attempts[0].open
                && is_redirect == told.message.is_some(),
        )
    } else if let (true, [entry]) =
        (told.text.contains("appends") && !told.text.contains(" of term "), &told.entries[..])
    {
        let request = server()[1].log().entry(entry.index).and_then(Request::of_entry).unwrap();
        (
            "append",
            server().map(|it| it.log().holds(*entry)) == [false, true]
                && told.text.contains(&request.operation.to_string()),
        )
    } else if told.text.contains("stops waiting") {
        let Mention::Client(client) = mentions(&told.text)[0].1 else { panic!("{told:?}") };
        ("event", after.client(client).unwrap().history().any(|call| call.result == Some((told.at, Verdict::Unknown))))
    } else if told.text.contains("crashes") {
        ("crash", server().map(|it| it.is_up()) == [true, false])
    } else {
        // `judge.rs` compares the lines of the event list with the worlds.
        let places = (0..records.len()).filter(|place| records[*place].event == told.event);
        let mut lines = places.flat_map(|place| [Some(line(&records[place])), line_at(records, place)]).flatten();
        ("event", lines.any(|line| told.text.starts_with(&line.text.replace('@', " of term "))))
    }
}

//! The answers against an exhaustive search of a small model, and their runs in the real core.

mod facts;
mod printed;
mod questions;
mod roles;
mod round_trip;

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::{String, ToString};
use alloc::sync::Arc;
use alloc::vec;
use alloc::vec::Vec;

use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::parse;

use super::{Committed, Logs, Outlook};

/// The terms of a log's entries.
type Log = Vec<u8>;

/// The logs of a cluster in ascending order, and the committed entries.
type State = (Vec<Log>, Log);

/// A model of Raft that shares no code with the answer: in each term, a leader with a majority appends entries, and each
/// other server keeps its log or takes a part of the leader's.
struct Model {
    /// The maximum number of entries in a log.
    length: usize,
    no_op: bool,
}

/// Returns the logs after a leader has sent any part of its log `own` to each server that acts.
fn replicated(logs: &[Log], leader: usize, own: &Log, acts: &dyn Fn(usize) -> bool) -> Vec<Vec<Log>> {
    let mut states = vec![Vec::new()];
    for (server, log) in logs.iter().enumerate() {
        let mut after = vec![if server == leader { own.clone() } else { log.clone() }];
        if server != leader && acts(server) {
            let same = log.iter().zip(own).take_while(|(a, b)| a == b).count();
            after.extend((same + 1..=own.len()).map(|end| own[..end].to_vec()));
        }
        let with = |state: &Vec<Log>, log: &Log| [state.as_slice(), core::slice::from_ref(log)].concat();
        states = states.iter().flat_map(|state| after.iter().map(move |log| with(state, log))).collect();
    }
    states
}

impl Model {
    /// Returns all states after some terms.
    fn states(&self, start: State, terms: core::ops::RangeInclusive<u8>) -> BTreeSet<State> {
        let mut all = BTreeSet::from([start]);
        for term in terms {
            let mut new = BTreeSet::new();
            for (logs, committed) in &all {
                for (place, log) in logs.iter().enumerate() {
                    let votes = logs.iter().filter(|other| newness(other) <= newness(log)).count();
                    if 2 * votes > logs.len() && (place == 0 || logs[place - 1] != *log) {
                        self.lead(logs, committed, place, term, &mut |_, state| _ = new.insert(state));
                    }
                }
            }
            all.extend(new);
        }
        all
    }

    /// Calls `new` with the leader's log and the state, for each end of its term.
    fn lead(&self, logs: &[Log], committed: &Log, leader: usize, term: u8, new: &mut dyn FnMut(&Log, State)) {
        let mut own = logs[leader].clone();
        if self.no_op {
            own.push(term);
        }
        while own.len() <= self.length {
            for mut state in replicated(logs, leader, &own, &|_| true) {
                let stored =
                    |end: &usize| 2 * state.iter().filter(|log| log.starts_with(&own[..*end])).count() > logs.len();
                let commits = (1..=own.len()).rev().find(|end| own[end - 1] == term && stored(end));
                let committed = commits.map_or_else(|| committed.clone(), |end| own[..end].to_vec());
                state.sort();
                new(&own, (state, committed));
            }
            own.push(term);
        }
    }

    /// Returns the committed entries for each combination of logs.
    fn combinations(&self, servers: usize, terms: u8) -> BTreeMap<Vec<Log>, BTreeSet<Log>> {
        let mut all: BTreeMap<Vec<Log>, BTreeSet<Log>> = BTreeMap::new();
        for (logs, committed) in self.states((vec![Vec::new(); servers], Vec::new()), 1..=terms) {
            all.entry(logs).or_default().insert(committed);
        }
        all
    }
}

/// The order of logs in an election: the last term, then the length.
fn newness(log: &Log) -> (u8, usize) {
    (log.last().copied().unwrap_or(0), log.len())
}

/// Returns all logs with at most so many entries whose terms do not decrease.
fn all_logs(terms: u8, length: usize) -> Vec<Log> {
    let mut logs: Vec<Log> = vec![Vec::new()];
    let mut place = 0;
    while let Some(log) = logs.get(place).cloned() {
        if log.len() < length {
            let last = log.last().copied().unwrap_or(1);
            logs.extend((last..=terms).map(|term| [log.as_slice(), &[term]].concat()));
        }
        place += 1;
    }
    logs.sort();
    logs
}

/// Returns all combinations of logs, each in ascending order.
fn combinations(logs: &[Log], servers: usize) -> Vec<Vec<Log>> {
    let mut all: Vec<Vec<Log>> = vec![Vec::new()];
    for _ in 0..servers {
        let longer = |some: &Vec<Log>| {
            let first = some.last().map_or(0, |last| logs.partition_point(|log| log < last));
            let some = some.clone();
            logs[first..].iter().map(move |log| [some.as_slice(), core::slice::from_ref(log)].concat())
        };
        all = all.iter().flat_map(longer).collect();
    }
    all
}

fn logs(terms: &[Log], no_op: bool) -> Logs {
    let words = |log: &Log| log.iter().map(u8::to_string).collect::<Vec<_>>().join(" ");
    let texts: Vec<String> = terms.iter().map(words).collect();
    Logs::read(texts.iter().map(String::as_str)).expect("logs").with_no_op(no_op)
}

/// Plays a run in the real core. Its last steps check the logs.
#[track_caller]
fn check_run(scenario: &str) {
    let parsed = parse(scenario).unwrap_or_else(|error| panic!("{error}\n{scenario}"));
    let mut run = Run::new(Arc::new(parsed.scenario), &mut Trace::silent());
    let done = run.finish(100_000, &mut Trace::silent());
    assert!(done && run.is_over() && run.failures().is_empty(), "{:?}\n{scenario}", run.failures());
}

#[test]
#[ignore = "long: an exhaustive search"]
fn all_combinations_of_three_short_logs_agree_with_an_exhaustive_search() {
    for no_op in [false, true] {
        let known = Model { length: 3, no_op }.combinations(3, 4);
        let (mut possible, mut impossible) = (0, 0);
        for terms in combinations(&all_logs(3, 3), 3) {
            let logs = logs(&terms, no_op);
            match (known.get(&terms), logs.run()) {
                (Some(committed), Ok(run)) => {
                    possible += 1;
                    check_committed(&logs, &logs.outlook(), committed);
                    if possible % 8 == 0 {
                        check_run(&run.scenario);
                    }
                }
                (None, Err(_)) => impossible += 1,
                (known, found) => panic!("{terms:?}, empty entries: {no_op}, {known:?}, {found:?}"),
            }
        }
        assert_eq!((possible, impossible), if no_op { (436, 1104) } else { (589, 951) });
    }
}

#[track_caller]
fn check_committed(logs: &Logs, outlook: &Outlook, committed: &BTreeSet<Log>) {
    for fate in &outlook.entries {
        let row = logs.servers.iter().find(|row| row.server == fate.servers[0]).expect("a server");
        let entry: Log = row.log[..fate.at.index.0 as usize].iter().map(|term| term.0 as u8).collect();
        let with = committed.iter().filter(|committed| committed.starts_with(&entry)).count();
        let expected = match with {
            0 => Committed::No,
            with if with == committed.len() => Committed::Yes,
            _ => Committed::Maybe,
        };
        assert_eq!(fate.committed, expected, "{entry:?} in {logs:?}");
    }
}

#[test]
#[ignore = "long: plays 11,000 runs"]
fn every_possible_combination_is_a_run_of_the_real_core() {
    let five = || combinations(&all_logs(3, 3), 5);
    for terms in combinations(&all_logs(3, 3), 3).into_iter().chain(five()) {
        for no_op in [false, true] {
            if let Ok(run) = logs(&terms, no_op).run() {
                check_run(&run.scenario);
            }
        }
    }
}

#[test]
#[ignore = "long: 42,504 combinations of five logs"]
fn all_combinations_of_five_short_logs_agree_with_an_exhaustive_search() {
    for no_op in [false, true] {
        let known = Model { length: 3, no_op }.combinations(5, 5);
        for terms in combinations(&all_logs(3, 3), 5) {
            let found = logs(&terms, no_op).run();
            assert_eq!(known.contains_key(&terms), found.is_ok(), "{terms:?}, empty entries: {no_op}, {found:?}");
        }
    }
}

#[test]
fn an_entry_can_be_lost_if_a_server_without_it_can_win() {
    let model = Model { length: 3, no_op: false };
    for terms in model.combinations(3, 3).into_keys() {
        let later = model.states((terms.clone(), Vec::new()), 4..=5);
        for fate in logs(&terms, false).outlook().entries {
            let has = |log: &Log| log.get(fate.at.index.0 as usize - 1) == Some(&(fate.at.term.0 as u8));
            let is_lost = later.iter().any(|(logs, _)| !logs.iter().any(has));
            assert_eq!(fate.lost_if_wins.is_some(), is_lost, "{:?} in {terms:?}", fate.at);
        }
    }
}

#[test]
fn an_entry_that_all_next_leaders_have_can_be_lost_in_a_later_election() {
    let logs = Logs::read(["1 2 4", "1 2 2 5", "1 2 2 5", "1 3", "1"]).expect("logs");
    check_run(&logs.run().expect("possible logs").scenario);
    let outlook = logs.outlook();
    let losses: Vec<_> = outlook.entries[..3].iter().map(|fate| outlook.loss(fate)).collect();
    assert_eq!(losses, ["no", "yes, if S4 wins a later election", "yes, if S1 wins"]);
    let steps = "set batch 1\nat 0ms partition S1 S2 S3\ntimeout S2\nwhen S1 log = 1 2 2\npartition S1 S4 S5\n\
                 timeout S4\ntimeout S4\nwhen S4 is leader\nheal\nheartbeat S4\n\
                 expect S1 log = 1 3 and S2 log = 1 3 and S3 log = 1 3 within 1s\nexpect safe\n";
    check_run(&(logs.start() + super::run::CALM + steps));
}

#[test]
fn known_facts_are_true_in_the_run() {
    for (texts, confirmed, is_possible) in [
        // S3 has seen no term after the first one.
        (&["1 1 2 term 4", "1 2 term 2", "1 term 1"][..], "", false),
        (&["1 1 2 term 4", "1 1 2 term 2", "1 term 1"], "", true),
        (&["1 term 9", "none term 5", "none"], "", true),
        (&["1 1 term 3 vote S2", "1 1 2", "1 term 2 vote S2"], "", true),
        (&["1 1 term 3 vote S3", "1 1 2", "1 term 3 vote S3"], "", false),
        (&["1 2 term 2 vote S1", "1 term 4 vote S1", "none term 1 vote S2"], "", false),
        (&["1 2 term 2 vote S1", "1 term 4", "none term 1 vote S2"], "", true),
        (&["none term 3 vote S2", "none term 3 vote S2", "none term 3 vote S3"], "", true),
        (&["1 2 commit 2", "1 2 commit 1", "1"], "", true),
        (&["1 2 commit 1", "1 3", "none"], "", true),
        (&["1 2 commit 2", "1 3", "none"], "", false),
        (&["1 1 2 commit 2", "1 1 2 commit 3", "1 commit 1", "1 1 commit 2", "2"], "", false),
        (&["1 1 2 commit 2", "1 1 2 commit 3", "1 commit 1", "1 1 2", "none"], "", true),
        (&["1 1 1 2", "1 1 1 2", "1"], "2@1", true),
        (&["1 1", "1", "2"], "1@1", false),
        (&["1 1", "1", "1 2"], "2@1", false),
    ] {
        let mut logs = Logs::read(texts.iter().copied()).expect("logs");
        logs.confirmed.extend((!confirmed.is_empty()).then(|| logs.read_entry(confirmed).expect("an entry")));
        let found = logs.run();
        assert_eq!(found.is_ok(), is_possible, "{texts:?} {confirmed}: {found:?}");
        if let Ok(run) = found {
            check_run(&run.scenario);
        }
    }
}

#[test]
fn a_contradiction_names_two_entries() {
    for (texts, reason, cells) in [
        (&["1 2 1"][..], "In S1, entry 3 has term 1, but the entry before it has the higher term 2.", ["S1 2", "S1 3"]),
        (&["1 1 2", "1", "2 2 2"], "S1 and S3 both have entry 3 of term 2, and differ before it.", ["S1 3", "S3 3"]),
        (
            &["1 2", "1 1 2", "1"],
            "Term 2 has one leader, which appends all its entries to one log: they cannot start at entry 2 in S1 and at \
             entry 3 in S2.",
            ["S1 2", "S2 3"],
        ),
        (
            &["1", "2", "3"],
            "Nobody could win term 3 with an empty log: too many servers already had newer entries, such as entry 1 of \
             term 2 in S2.",
            ["S3 1", "S2 1"],
        ),
        (&["1 2 term 1"], "S1 has an entry of term 2, so its current term cannot be 1.", ["S1 2", "S1 0"]),
        (
            &["1 commit 1", "none", "none"],
            "Entry 1 of term 1 cannot be committed: a committed entry stays on a majority, and too many servers lack it, \
             such as S2.",
            ["S1 1", "S2 0"],
        ),
    ] {
        let found = Logs::read(texts.iter().copied()).expect("logs").run().expect_err("a contradiction");
        assert_eq!(found.text, reason);
        assert_eq!(found.cells.map(|cell| [cell.server.to_string(), cell.index.to_string()].join(" ")), cells);
    }
}

#[test]
fn start_lines_are_logs() {
    let text = "raft 1\nservers 3\nstart S1 log 1\nstart S2 log 2\nstart S3 log 3\n";
    let logs = Logs::of_start(&parse(text).expect("a scenario").scenario).expect("logs");
    assert!(logs.run().is_err());
    assert!(Logs::of_start(&parse("raft 1\nstart S1 term 3\n").expect("a scenario").scenario).is_none());
}

#[test]
fn a_link_has_the_terms_of_all_logs() {
    let logs = Logs::read(["1 1 2", "none", "1 12"]).expect("logs").with_no_op(true);
    assert_eq!(logs.link(), "#logs=1.1.2_0_1.12&no-op");
    assert_eq!(Logs::from_link("https://example.org/raft/#logs=1.1.2_0_1.12&no-op"), Some(logs));
    for other in ["#logs=", "#logs=x", "#logs=1.1_1&at=2", "#demo=figure-8", "#logs=1_1_1_1_1_1_1_1"] {
        assert_eq!(Logs::from_link(other).filter(|logs| logs.link() == other), None, "{other}");
    }
}

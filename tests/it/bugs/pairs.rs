//! Two bugs in one scenario: the order of their lines does not matter, and each of them acts.

use std::sync::Arc;

use raft_sim::explore::Chance;
use raft_sim::scenario::bugs::Change;
use raft_sim::scenario::rule::EditedRule;
use raft_sim::scenario::{Scenario, parse};
use raft_sim::world::broken_rules::Bug;
use raft_sim::world::event_log::{Record, Trace};
use raft_sim::world::run::Run;

use super::shipped;

/// The first bug of each pair makes every mistake of the second, as their descriptions say.
const INCLUSIONS: [[&str; 2]; 4] = [
    ["no-dedup", "snapshot-without-sessions"],
    ["term-not-persisted", "vote-not-persisted"],
    ["no-uptodate-check", "uptodate-by-length"],
    ["paxos-shared-terms", "paxos-terms-by-size"],
];

/// Enough for the step at which each story meets its bug.
const MAX_EVENTS: usize = 3_000;

fn events(story: &Scenario, bugs: &[Bug]) -> Vec<Record> {
    let mut trace = Trace::new();
    let mut run = Run::new(Arc::new(Scenario { bugs: bugs.to_vec(), ..story.clone() }), &mut trace);
    run.finish(MAX_EVENTS, &mut trace);
    trace.drain().collect()
}

/// Returns true if two bugs are both mistakes of the host, or replace the same rule. The quick test has all of these.
fn are_close(first: Bug, second: Bug) -> bool {
    match (first.row().change, second.row().change) {
        (Change::Host(_), Change::Host(_)) => true,
        (Change::Rule(first), Change::Rule(second)) => first.split(' ').next() == second.split(' ').next(),
        _ => false,
    }
}

#[test]
fn each_of_two_bugs_of_raft_acts_in_both_orders() {
    let mut chance = Chance::new(0);
    let mut silent = Vec::new();
    for bug in Bug::all() {
        let story = shipped(bug);
        for other in Bug::all().filter(|other| *other != bug) {
            if !are_close(bug, other) && chance.below(100) >= effort::runs(100) {
                continue;
            }

            let pair = [other.name(), bug.name()];
            let both = events(&story, &[bug, other]);
            assert!(both == events(&story, &[other, bug]), "the order of {pair:?} matters");

            // The story of a bug shows what it does, so the run must differ without it. But a distant bug can keep
            // the story from reaching a rule. The run must then be that of the rule's line, which no bug displaces.
            let acts = match bug.row().as_rule() {
                Some(line) if !are_close(bug, other) => {
                    let rules = vec![EditedRule::parse(line).unwrap()];
                    both == events(&Scenario { rules, ..story.clone() }, &[other])
                }
                _ => both != events(&story, &[other]),
            };
            if acts == INCLUSIONS.contains(&pair) {
                silent.push(pair);
            }
        }
    }
    assert!(silent.is_empty(), "the second bug does not act beside the first, or acts although included: {silent:?}");
}

#[test]
fn the_order_of_two_bugs_of_paxos_does_not_matter() {
    let text = "raft 1\nprotocol multi-paxos\nservers 3\nset fsync 5ms\nset reads index\nat 0ms timeout S1\n\
                at 100ms isolate S3\nwrite x=1\nat 160ms crash S1\nheal\ntimeout S3\nread x\n\
                at 250ms restart S1\ncrash S2\nrestart S2\ntimeout S2\nat 400ms expect safe";
    let story = parse(text).unwrap().scenario;
    let bugs = Vec::from_iter(Bug::of_both_protocols().filter(|bug| bug.is_of_paxos()));

    for (index, first) in bugs.iter().copied().enumerate() {
        for second in bugs[index + 1..].iter().copied() {
            let pair = [first.name(), second.name()];
            let both = events(&story, &[first, second]);
            assert!(both == events(&story, &[second, first]), "the order of {pair:?} matters");
            if INCLUSIONS.contains(&pair) {
                assert!(both == events(&story, &[first]) && both != events(&story, &[second]), "{pair:?}");
            }
        }
    }
}

/// Two bugs of Multi-Paxos act side by side if they replace different functions.
#[test]
fn two_bugs_of_paxos_replace_the_same_rule_only_if_one_includes_the_other() {
    use raft_sim::raft_paxos::Rules;

    let replaced = |bug: Bug| {
        let (Change::Paxos(change), mut rules) = (bug.row().change, Rules::PAPER) else { return None };
        let before = format!("{rules:#?}");
        change(&mut rules);
        let position = before.lines().zip(format!("{rules:#?}").lines()).position(|(old, new)| old != new);
        Some((bug.name(), position.expect("a bug replaces a rule")))
    };
    let rules = Vec::from_iter(Bug::of_both_protocols().filter_map(replaced));

    for (index, (first, rule)) in rules.iter().enumerate() {
        for (second, other) in &rules[index + 1..] {
            assert_eq!(rule == other, INCLUSIONS.contains(&[first, second]), "{first}, {second}");
        }
    }
}

//! Two clusters that differ in one setting, as the page compares them.

use std::fs;
use std::path::Path;
use std::sync::Arc;

use raft_core::Time;
use raft_sim::metrics::seeds::{Plan, Samples};
use raft_sim::scenario::{Action, Scenario, parse};
use raft_sim::timeline::compare::{Contrast, Knob, Measure, Pair};
use raft_sim::world::built_in::BuiltIn;
use raft_sim::world::run::Run;

/// Both, until a time.
fn played(scenario: &Scenario, contrast: &str, until: Time) -> Pair {
    let contrast = Contrast::parse(contrast).expect("a contrast");
    let both = contrast.scenarios(scenario).unwrap_or_else(|error| panic!("{error}"));
    let mut pair = Pair::new(both.map(Arc::new));
    while !pair.approach(until, 10_000) {}
    assert_eq!(pair.runs().map(|run| run.world().now()), [until, until], "one clock");
    pair
}

fn measured(pair: &Pair, measure: Measure) -> [u64; 2] {
    pair.runs().map(|run| measure.of(run.world()).unwrap_or_else(|| panic!("{measure:?}: nothing")))
}

fn shipped(name: &str) -> Scenario {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("../core/library/scenarios/{name}.raft"));
    let text = fs::read_to_string(path).expect("a scenario that comes with the page");
    parse(&text).unwrap_or_else(|error| panic!("{error}")).scenario
}

#[test]
fn on_a_stream_no_heartbeat_waits_behind_entries() {
    let text = "raft 1\nservers 3\nseed 7\nset latency 20ms\nset bandwidth 1MB/s\nset entry-size 16KiB\n\
                set load 50/s\nset batch 1\nat 0ms timeout S1\n";
    let scenario = parse(text).expect("a scenario").scenario;
    let pair = played(&scenario, "replication.pipelined.streaming", Time::seconds(4));
    let [pipelined, streaming] = measured(&pair, Measure::HeartbeatMost);
    assert!(streaming < 21_000, "{streaming}");
    assert!(pipelined > streaming, "{pipelined} > {streaming}");
    let [pipelined, streaming] = measured(&pair, Measure::Committed);
    assert!(pipelined.abs_diff(streaming) * 10 < pipelined, "{pipelined} and {streaming}: the link bounds both");
    assert!(pair.divergence().is_some());
}

#[test]
fn with_pre_vote_who_was_cut_off_raises_no_term() {
    let text = "raft 1\nset load 20/s\nat 1s isolate S5\nat 3s heal\n";
    let scenario = parse(text).expect("a scenario").scenario;
    let pair = played(&scenario, "pre-vote.off.on", Time::seconds(5));
    let [without, with] = measured(&pair, Measure::Campaigns);
    assert!(without > with, "{without} > {with}");
    let [without, with] = measured(&pair, Measure::Leaderless);
    assert!(without > with, "{without} > {with}");
}

#[test]
fn more_servers_send_more_and_commit_the_same_load() {
    let scenario = parse("raft 1\nservers 3\n").expect("a scenario").scenario;
    let pair = played(&scenario, "servers.3.5.20", Time::seconds(4));
    let [three, five] = measured(&pair, Measure::Messages);
    assert!(five * 2 > three * 3, "{three} and {five}");
    let [three, five] = measured(&pair, Measure::Committed);
    assert!(three.abs_diff(five) <= 10, "{three} and {five}");
}

#[test]
fn a_later_step_overrides_neither_the_compared_setting_nor_the_chosen_load() {
    let text = "raft 1\nservers 3\nset latency 10ms\nset replication pipelined\nset load 10/s\nat 0ms timeout S1\n\
                at 50ms set replication stop-and-wait\nat 60ms set load 3000/s\nset batch 8\n";
    let scenario = parse(text).expect("a scenario").scenario;
    let pair = played(&scenario, "replication.pipelined.stop-and-wait", Time::millis(500));
    let [pipelined, stop_and_wait] = measured(&pair, Measure::Committed);
    assert!(pipelined > 2 * stop_and_wait, "{pipelined} and {stop_and_wait}");

    let pair = played(&scenario, "replication.pipelined.stop-and-wait.20", Time::millis(500));
    let settings = pair.runs().map(|run| run.world().settings().all());
    assert_eq!(settings.map(|all| (all.load, all.batch)), [(20, 8); 2]);
}

fn is_set_later(knob: Knob, scenario: &Scenario) -> bool {
    let mut actions = scenario.actions();
    actions.any(|action| matches!(action, Action::Set(set) if set.change.name() == knob.word()))
}

#[test]
fn every_knob_is_an_honest_comparison_of_every_scenario_that_it_fits() {
    for name in ["first-election", "leader-crash", "pipelining", "slow-follower", "streaming-heartbeats"] {
        let scenario = shipped(name);
        for knob in Knob::all() {
            let contrast = Contrast::default_for(knob, &scenario);
            let Ok([first, second]) = contrast.scenarios(&scenario) else { continue };
            assert_eq!(first.seed, second.seed);
            assert_eq!(first.steps, second.steps, "{name}: the same deeds");
            // A comparison of the protocols has no streams, and the compared setting keeps its first value.
            let is_changed = knob == Knob::PROTOCOL && name == "streaming-heartbeats" || is_set_later(knob, &scenario);
            if !is_changed && contrast.load.is_none() && knob.of(&scenario).is_some() {
                let mut pair = Pair::new([scenario.clone(), first].map(Arc::new));
                while !pair.approach(Time::seconds(2), 10_000) {}
                assert_eq!(pair.divergence(), None, "{name}: the first is the run itself");
            }
            // The same twice never parts.
            let same = Contrast { sides: [contrast.sides[0]; 2], ..contrast };
            let pair = played(&scenario, &same.to_string(), Time::seconds(2));
            assert_eq!((pair.divergence(), pair.differences()), (None, vec![]), "{name}");
        }
    }
}

#[test]
fn the_figures_of_the_paper_run_to_their_end_with_both_protocols() {
    for name in ["figure-6", "figure-7", "figure-8"] {
        let scenario = shipped(name);
        let contrast = Contrast { load: None, ..Contrast::default_for(Knob::PROTOCOL, &scenario) };
        let both = contrast.adapted(&scenario).expect("both make sense");
        let [raft, paxos] = both.each_ref().map(|(_, impossible)| impossible);
        assert!(raft.is_empty() && paxos.iter().any(|words| words.starts_with("when S")), "{name}: {raft:?} {paxos:?}");
        for (side, _) in both {
            let (run, has_ended) = Run::played(side, 200_000);
            assert!(has_ended && !run.is_halted(), "{name}: {:?}", run.failures());
        }
    }
}

#[test]
fn one_run_and_many_seeds_have_the_same_time_until_the_next_commit() {
    let text = "raft 1\nset latency 10ms\nat 10ms timeout S1\nat 100ms crash S1\nat 140ms timeout S2\nat 200ms";
    let parsed = parse(text).expect("a scenario");
    // The wait that is not over counts, too. It ends one round trip after the election.
    for (until, expected) in [(170, 70), (200, 80)].map(|(until, wait)| (Time::millis(until), Time::millis(wait))) {
        let pair = played(&parsed.scenario, "protocol.raft.multi-paxos", until);
        assert_eq!(pair.runs().map(|run| run.world().metrics().longest_until_commit(until)), [expected; 2]);
        let mut samples =
            Samples::new(Plan::new(BuiltIn::of(parsed.scenario.clone()).unwrap(), Time::ZERO, Some(until)), 0..2);
        while !samples.go(7) {}
        assert_eq!(samples.found().iter().map(|run| run.longest_until_commit).max(), Some(expected.0));
    }
}

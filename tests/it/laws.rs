//! Laws that hold wherever features meet, on random runs that combine all settings.

mod schedule;
mod settings;
mod snapshots;

use std::collections::BTreeMap;
use std::sync::Arc;

use raft_sim::checks::linearizability::Verdict;
use raft_sim::checks::safety::SafetyProperty;
use raft_sim::explore::{Budget, Chance, Explorer, PHASE, Start};
use raft_sim::formats::share_link::{View, encode};
use raft_sim::scenario::{Protocol, Scenario, format, parse};
use raft_sim::world::World;
use raft_sim::world::built_in::BuiltIn;
use raft_sim::world::event_log::{Trace, What};
use raft_sim::world::run::Run;

use self::schedule::Schedule;

/// Returns a scenario as a link and as text, for the message of a failure.
fn replay(scenario: &Scenario) -> String {
    format!("{}\n{}", encode(scenario, &View::default()), format(scenario))
}

/// Returns what makes a run red, if anything does.
fn fault(world: &World, has_lacked_sessions: bool) -> Option<String> {
    let mut violations = world.checker().violations().iter();
    let is_promised = |property| property != SafetyProperty::ExactlyOnce || !has_lacked_sessions;
    if let Some(violation) = violations.clone().find(|violation| is_promised(violation.property())) {
        return Some(format!("{violation:?}"));
    }
    if let Some(lemma) = world.checker().broken_lemmas().first() {
        return Some(format!("{lemma:?}"));
    }

    // Once a request has taken effect twice, nothing is promised of the answers.
    let order = world.linearize();
    (violations.next().is_none() && matches!(order, Verdict::Broken(_))).then(|| order.to_string())
}

#[test]
fn correct_raft_is_safe_under_every_setting() {
    let mut events = 0;
    let mut answers = 0;
    let runs = effort::runs(10_000);
    for seed in 0..runs {
        let mut schedule = Schedule::new(seed, Protocol::Raft);
        while schedule.advance() {}

        let world = schedule.world();
        if let Some(fault) = fault(world, schedule.has_lacked_sessions()) {
            panic!("seed {seed}: {fault}\n{}", replay(schedule.scenario()));
        }
        events += world.events();
        answers += world.history().iter().filter(|asked| asked.told.is_some()).count() as u64;
    }

    println!("{runs} runs, {events} events, {answers} answers");
    assert!(answers > 5 * runs, "a cluster that answers nothing is safe too: {answers} answers");
}

#[test]
fn the_scenario_of_a_schedule_replays_it() {
    for seed in 0..10 {
        let mut schedule = Schedule::new(seed, Protocol::Raft);
        while schedule.advance() {}

        let (run, _) = Run::played(parse(&format(schedule.scenario())).expect("a scenario").scenario, usize::MAX);
        assert_eq!(run.failures(), [], "seed {seed}");
        assert_eq!(run.world().history(), schedule.world().history(), "seed {seed}");
    }
}

/// Plays some lines with leases, and returns whether they are safe.
fn is_safe_with_leases(lines: &str) -> bool {
    let header = "raft 1\nservers 3\nclients 2\nset reads lease\nset check-quorum on\nset client-timeout 5s";
    let scenario = parse(&format!("{header}\n{lines}\nafter 3s mark end\n")).expect(lines).scenario;
    let (run, _) = Run::played(scenario, usize::MAX);
    assert_eq!(run.failures(), []);
    fault(run.world(), false).is_none()
}

#[test]
fn an_expired_lease_ends_before_any_other_input() {
    let deposed = |stall: &str, read: &str| {
        format!(
            "at 0ms timeout S1\nat 500ms set fsync 2s on S1\nat 1s {stall}\nat 1050ms isolate S1\nat 2s write x=2 to leader by C2\nat 2500ms {read}"
        )
    };
    let blocked = deposed("write y=1 to S1", "read x from S1 by C2");
    assert!(is_safe_with_leases(&format!("set disk-blocks on\n{blocked}")));
    assert!(is_safe_with_leases(&deposed("pause S1", "read x from S1 by C2\nresume S1\ndeliver C2->S1")));
}

#[test]
fn an_ordered_link_keeps_its_order_behind_disk_writes_and_pauses() {
    let mut waits = 0;
    for seed in 0..effort::runs(1_000) {
        // Round times make messages arrive at the very end of a write or a pause.
        let mut chance = Chance::new(seed);
        let mut text = String::from(
            "raft 1\nservers 3\nclients 8\nset latency 10ms\nset replication pipelined\nset ordered-links on\n\
             set disk-blocks on\nat 0ms timeout S1\nat 100ms\n",
        );
        for _ in 0..40 {
            let server = 1 + chance.below(3);
            let wait = 5 * chance.below(5);
            text += &match chance.below(8) {
                0 | 1 => format!("after {wait}ms set fsync {}ms on S{server}\n", 10 * chance.below(4)),
                2 => format!("after 0ms pause S{server}\nafter {wait}ms resume S{server}\n"),
                _ => format!("after {wait}ms write x=1 by C{}\n", 1 + chance.below(8)),
            };
        }

        let mut trace = Trace::new();
        let mut run = Run::new(Arc::new(parse(&text).expect("a scenario").scenario), &mut trace);
        assert!(run.finish(100_000, &mut trace) && run.failures().is_empty(), "{text}");

        let mut latest = BTreeMap::new();
        for record in trace.drain() {
            waits += u64::from(matches!(record.what, What::WaitsForDisk(_)));
            if let What::Arrived(trip) = record.what {
                let previous = latest.insert((trip.from, trip.to), trip.id);
                assert!(previous < Some(trip.id), "{trip:?} arrives after {previous:?} at {}\n{text}", record.at);
            }
        }
    }
    assert!(waits > 0);
}

/// Returns a cluster with leases in which a link is cut or a server is paused.
fn start_with_leases(seed: u64) -> Scenario {
    let mut chance = Chance::new(seed);
    let servers = *chance.pick(&[3, 3, 5]);
    let mut lines = vec![
        format!("raft 1\nservers {servers}\nclients 4\nseed {seed}\nset reads lease\nset check-quorum on"),
        format!("set latency {}", chance.pick(&["1ms..2ms", "1ms..2ms", "5ms", "1ms..30ms"])),
        format!("set pre-vote {}", chance.pick(&["on", "off", "off"])),
        format!("set disk-blocks {}", chance.pick(&["on", "off"])),
        format!("set clock-drift {}", chance.pick(&["0%", "0%", "75%"])),
        "at 0ms timeout S1".into(),
    ];

    let cut = 2 + chance.below(servers - 1);
    let paused = 1 + chance.below(servers);
    lines.push(format!("after {}ms cut S1-S{cut}", chance.pick(&[0, 0, 20, 200])));
    if chance.once_in(2) {
        lines.push(format!("after {}ms pause S{paused}", chance.below(200)));
    }
    parse(&lines.join("\n")).expect("a scenario").scenario
}

#[test]
fn the_explorer_finds_nothing_in_correct_raft_with_leases() {
    for seed in 0..effort::runs(50) {
        let start =
            Start::end_of(BuiltIn::of(start_with_leases(seed)).unwrap(), 100_000).expect("its steps are possible");
        let mut explorer = Explorer::new(start, Budget::default(), seed);
        explorer.run(4 * PHASE);

        if let Some(mut minimiser) = explorer.minimiser() {
            minimiser.run(u64::MAX / 2);
            panic!("seed {seed}:\n{}", replay(&minimiser.scenario()));
        }
    }
}

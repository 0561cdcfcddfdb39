//! Multi-Paxos: its bugs are found, it refuses what it does not have, and its comparison with Raft is fair.

use std::sync::Arc;

use raft_core::{Index, ServerId, Term, Time};
use raft_sim::explain::narration::why::fact;
use raft_sim::explain::why::{Answer, Question};
use raft_sim::explore::{Budget, Explorer, PHASE, Start};
use raft_sim::metrics::seeds::{Measure, OF_PROTOCOLS, Plan, Spread, Unit};
use raft_sim::scenario::{Action, Protocol, Scenario, Who, format, parse};
use raft_sim::timeline::Timeline;
use raft_sim::world::broken_rules::Bug;
use raft_sim::world::built_in::BuiltIn;
use raft_sim::world::event_log::Trace;
use raft_sim::world::run::Run;

use crate::tidy::text;

fn shipped(name: &str) -> Scenario {
    parse(&text(&format!("core/library/scenarios/{name}.raft"))).unwrap().scenario
}

fn played(scenario: Scenario, millis: u64) -> (Run, Trace) {
    let mut trace = Trace::new();
    let mut run = Run::new(Arc::new(scenario), &mut trace);
    assert!(run.advance(Time::millis(millis), 1_000_000, &mut trace));
    (run, trace)
}

fn bugs() -> impl Iterator<Item = Bug> {
    Bug::of_both_protocols().filter(|bug| bug.is_of_paxos())
}

#[test]
#[ignore = "long: a search for each bug"]
fn the_explorer_finds_each_bug_and_its_run_is_safe_without_the_bug() {
    for bug in bugs() {
        let loses = bug.name() == "paxos-returns-without-disk";
        let budget = if loses { Budget::parse("2 crashes, 1 loss, 4 requests").unwrap() } else { Budget::default() };
        let found = (0..20_000_000 / PHASE).find_map(|seed| {
            let mut explorer = Explorer::new(Start::Anywhere(vec![bug]), budget, seed);
            explorer.run(PHASE);
            explorer.minimiser()
        });
        let mut minimiser = found.unwrap_or_else(|| panic!("{} is not found", bug.name()));
        assert!(minimiser.run(20_000_000));
        let scenario = parse(&format(&minimiser.scenario())).unwrap().scenario;
        let is_safe = |scenario| played(scenario, 20_000).0.world().checker().violations().is_empty();
        assert!(!is_safe(scenario.clone()), "{}", bug.name());
        assert!(is_safe(Scenario { bugs: Vec::new(), ..scenario }), "{}", bug.name());
    }
}

#[test]
#[ignore = "long: searches with the explorer"]
fn the_explorer_finds_nothing_without_a_bug() {
    let explorer = Explorer::new(Start::Anywhere(Vec::new()), Budget::default(), 1);
    assert!(!explorer.with_protocol(Protocol::MultiPaxos).run(2_000_000).found);
}

#[test]
fn the_docs_list_each_bug() {
    let row = |bug: Bug| format!("| `{}` | {} | {} |\n", bug.name(), bug.row().rule, bug.row().instead);
    let rows: String = bugs().map(row).collect();
    assert!(text("docs/paxos.md").contains(&rows), "docs/paxos.md needs these rows:\n{rows}");
}

#[test]
fn a_statement_that_only_raft_has_is_refused_at_its_place() {
    for (line, column, found, reason) in [
        ("set pre-vote on", 1, "set pre-vote on", "no PreVote"),
        ("set reads lease # quick", 1, "set reads lease", "reads index"),
        ("preset etcd-3.6", 1, "preset etcd-3.6", "Multi-Paxos"),
        ("spares S6", 1, "spares S6", "membership"),
        ("servers S1 S16", 1, "servers S1 S16", "S1 to S15"),
        ("rule majority = 1", 1, "rule majority = 1", "rules of Raft"),
        ("bug double-vote", 5, "double-vote", "bug of Raft"),
        ("at 1s remove S2", 7, "remove S2", "membership"),
        ("at 1s wipe S2", 7, "wipe S2", "never return"),
        ("at 1s transfer to S2", 7, "transfer to S2", "timeout"),
        ("at 1s set replication streaming", 7, "set replication streaming", "pipelined"),
    ] {
        assert!(parse(&format!("raft 1\nprotocol raft\n{line}")).is_ok(), "{line}");
        let error = parse(&format!("raft 1\nprotocol multi-paxos\n{line}")).unwrap_err();
        assert_eq!((error.line, error.column, error.found.as_str()), (3, column, found));
        assert!(error.text().contains(reason), "{error}");
    }
    assert_eq!(parse("raft 1\nset pre-vote on\nprotocol multi-paxos").unwrap_err().line, 2);
    for line in ["bug paxos-truncates", "protocol paxos", "protocol"] {
        assert!(parse(&format!("raft 1\n{line}")).unwrap_err().text().contains("multi-paxos"), "{line}");
    }
    let mut world = played(shipped("paxos-old-log"), 100).0.world().clone();
    assert!(world.act(&Action::Wipe(Who::Leader), &mut Trace::silent()).is_err(), "also for a click on the page");
}

#[test]
fn the_three_scenes_have_another_outcome_with_raft() {
    let with_raft = |name, millis| {
        let (run, _) = played(shipped(name).with_protocol(Protocol::Raft), millis);
        assert!(!run.is_halted(), "{name}");
        run.world().clone()
    };
    assert_eq!(with_raft("paxos-old-log", 400).leader(), None, "the old log is refused");
    assert_eq!(with_raft("paxos-duel", 65).leader(), None, "the votes split");
    let waits = with_raft("paxos-figure-8", 460);
    assert_eq!((waits.leader(), waits.checker().committed()), (Some(ServerId(1)), Index(0)));
    let replaced = with_raft("paxos-figure-8", 700);
    assert_eq!(replaced.servers()[2].log().last(), replaced.servers()[4].log().last());
    assert_ne!(replaced.servers()[2].log().last(), waits.servers()[2].log().last());
}

/// Returns the metrics of the comparison without the last, the time until the next commit, which has its own table.
fn six_numbers() -> [&'static Measure; 6] {
    std::array::from_fn(|index| &OF_PROTOCOLS[index])
}

#[test]
fn the_six_numbers_differ_only_after_a_change_of_the_leader() {
    let numbers = |steps: &str| {
        let parsed = parse(&format!("raft 1\nset latency 10ms\nset pre-vote on\nat 0ms timeout S1\n{steps}")).unwrap();
        let plan = Plan::new(BuiltIn::of(parsed.scenario).unwrap(), Time::ZERO, Some(Time::seconds(1)));
        Protocol::ALL.map(|protocol| {
            let run = plan.with_protocol(protocol).unwrap().sample(1);
            six_numbers().map(|measure| (measure.of)(&run).unwrap())
        })
    };
    assert_eq!(numbers("at 100ms write x=1"), [[20_000, 8, 0, 0, 20_000, 0]; 2]);
    let [raft, paxos] = numbers("at 100ms isolate S5\nwrite x=1\nat 160ms crash S1\nheal\ntimeout S5");
    // Three voters send the entry to S5, and get it back.
    assert_eq!(paxos, [40_000, 15, 3, 3, 20_000, 0]);
    assert!(raft[0] > 100_000 && raft[2] == 0 && raft[5] > 0, "{raft:?}");
}

/// The moment at which the leader crashes. S5 lacks a committed entry, and has the shortest election timeout.
const CRASH: &str = "raft 1\nset election-timeout 100ms..150ms on S5\nstart S5 log 1 commit 1\n\
    start S1 log 1 1 commit 2\nstart S2 log 1 1 commit 2\nstart S3 log 1 1 commit 2\nstart S4 log 1 1 commit 2\n";

#[test]
#[ignore = "long: logs with 10,000 entries"]
fn the_docs_have_the_six_numbers_for_a_crash_of_the_leader() {
    let mut rows = String::new();
    for (uncommitted, batch, seeds) in
        [(0, 10_000, 1_000), (100, 10_000, 1_000), (10_000, 10_000, 100), (10_000, 64, 10)]
    {
        let steps = format!("at 0ms crash S1\nwhen S5 commit > {} set load 10/s\nafter 1s", uncommitted + 2);
        let mut parsed = parse(&format!("{CRASH}set batch {batch}\n{steps}")).unwrap();
        parsed.scenario.starts[1..].iter_mut().for_each(|start| start.log.extend(vec![(Term(1), None); uncommitted]));
        for protocol in Protocol::ALL {
            parsed.scenario.protocol = protocol;
            let plan = Plan::new(BuiltIn::of(parsed.scenario.clone()).unwrap(), Time::ZERO, None);
            let samples = Vec::from_iter((0..seeds).map(|seed| plan.sample(seed)));
            assert!(plan.summary(&samples).is_well());
            let cells = six_numbers().map(|measure| {
                let spread = Spread::of(measure, &samples).unwrap();
                let unit = if measure.unit == Unit::Time { 1_000 } else { 1 };
                format!("{} ({})", spread.p50.value / unit, spread.p99.value / unit)
            });
            rows += &format!("| {uncommitted} | {batch} | {seeds} | {} | {} |\n", protocol.title(), cells.join(" | "));
        }
    }
    assert!(text("tests/it/paxos.md").contains(&rows), "tests/it/paxos.md needs these rows:\n{rows}");
}

#[test]
#[ignore = "long: logs with 2,000 entries"]
fn the_docs_have_the_time_until_the_next_commit() {
    let mut rows = String::new();
    for (fault, entries, batch, seeds) in
        [("crash of the leader", 2, 64, 1_000), ("power cut", 2_000, 64, 100), ("power cut", 2_000, 10_000, 100)]
    {
        let (commit, step) = if fault == "power cut" { (0, "") } else { (entries, "at 0ms crash S1") };
        let starts = String::from_iter((1..=5).map(|n| format!("start S{n} log 1 1 commit {commit}\n")));
        let mut scenario = parse(&format!("raft 1\nset batch {batch}\n{starts}{step}")).unwrap().scenario;
        scenario.starts.iter_mut().for_each(|start| start.log.resize(entries, (Term(1), None)));
        for protocol in Protocol::ALL {
            let times = |seed| {
                let trace = &mut Trace::silent();
                let mut run = Run::new(Arc::new(Scenario { seed, protocol, ..scenario.clone() }), trace);
                [0, entries as u64 + 1].map(|commit| {
                    while run.world().leading().is_none_or(|leader| leader.commit() < Index(commit)) {
                        assert!(run.step(trace) && run.world().now() < Time::seconds(60));
                    }
                    run.world().now().0 / 1_000
                })
            };
            let all = Vec::from_iter((0..seeds).map(times));
            let [leader, commit] = [0, 1].map(|column| {
                let mut times = Vec::from_iter(all.iter().map(|both| both[column]));
                times.sort_unstable();
                format!("{} ({})", times[times.len() / 2 - 1], times[times.len() * 99 / 100 - 1])
            });
            rows +=
                &format!("| {fault} | {entries} | {batch} | {seeds} | {} | {leader} | {commit} |\n", protocol.title());
        }
    }
    assert!(text("tests/it/paxos.md").contains(&rows), "tests/it/paxos.md needs these rows:\n{rows}");
}

#[test]
fn why_names_the_entries_of_votes_and_compares_no_logs() {
    let why = |millis| {
        let (run, mut trace) = played(shipped("paxos-old-log"), millis);
        let answer = Answer::to(Question::NotLeader(ServerId(5)), run.world(), &Vec::from_iter(trace.drain()));
        answer.reasons.iter().map(|reason| fact(&reason.fact).0.to_string()).collect::<String>()
    };
    assert!(why(340).contains("timer") && !why(340).contains("reject"), "{}", why(340));
    assert!(why(400).contains("sends entries 2 to 3") && why(400).contains("its own term (5)"), "{}", why(400));
}

#[test]
fn a_jump_back_gives_the_state_of_a_new_run() {
    let mut timeline = Timeline::new(crate::chaos::paxos(3));
    for millis in [9_000, 2_500, 7_001, 300] {
        while !timeline.approach(Time::millis(millis), 100_000) {}
        assert_eq!(timeline.run().world().digest(), played(crate::chaos::paxos(3), millis).0.world().digest());
    }
}

#[test]
fn it_goes_on_safely_where_raft_does() {
    for steps in [
        // A long message is lost, and its receiver restarts.
        "servers 3\nset entry-size 2KiB\nset latency 10ms\nset election-timeout 1s..2s\n\
         set client-timeout 60s\nat 20ms timeout S1\nat 200ms isolate S3\nwrite x=1 to S1\n\
         at 400ms write x=2 to S1\nat 425ms crash S1\nheal\nhold S2->S3 append\n\
         timeout S2\nat 530ms crash S3\nrestart S3\ndrop S2->S3 append all\n\
         release S2->S3 append\nat 2s expect S2 commit >= 4",
        // A restarted leader needs a long vote on a slow link.
        "servers 3\nset bandwidth 1MB/s\nset entry-size 8KiB\nset load 20/s\n\
         at 20ms timeout S1\nat 5s set load off\nat 6s crash S1\nrestart S1\n\
         timeout S1\nat 12s expect S1 commit > 90",
        // The next leader commits the entry for which a client waits.
        "servers 3\nset latency 10ms\nset sessions off\nat 20ms timeout S1\n\
         at 200ms append x a to S1\nat 221ms cut S2->S1\ncut S3->S1\nat 235ms heal\n\
         timeout S2\nat 450ms expect C1 got ok\nat 2s expect S2 x = a\nexpect linearizable",
        // The logs at the start are those of Figure 8.
        "servers 3\nstart S1 term 4 log 1 2:x=2 4 commit 3\nstart S2 term 4 log 1 2:x=2 4\nstart S3 term 3 log 1 3:x=3\n\
         at 0ms isolate S1\ntimeout S3\nat 2s expect safe",
    ] {
        let raft = parse(&format!("raft 1\n{steps}")).unwrap().scenario;
        for protocol in Protocol::ALL {
            assert_eq!(played(raft.with_protocol(protocol), 12_000).0.failures(), [], "{protocol:?}\n{steps}");
        }
    }
}

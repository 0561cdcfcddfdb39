//! Rules that a scenario redefines: no rule stops the simulator, and links carry them.

pub mod random;

use std::ops::Range;
use std::sync::Arc;

use raft_core::Time;
use raft_sim::explore::{Chance, stalled_run};
use raft_sim::formats::share_link::{Source, View, decode, encode};
use raft_sim::scenario;
use raft_sim::scenario::rule::EditedRule;
use raft_sim::scenario::{Scenario, parse};
use raft_sim::world::event_log::{Trace, What};
use raft_sim::world::run::Run;

use crate::hang;

/// The number of random rules of a quick run, and of all.
const RULES: [u64; 2] = [200, 1_000];

/// The settings of the small scenarios.
const SETTINGS: [&str; 4] = [
    "set snapshot-every 2",
    "set replication pipelined\nset window 4\nset pre-vote on\nset check-quorum on\nset reads lease\n\
     set eager-commit on\nset snapshot-every 1\nset snapshot-piece 20B",
    "set replication streaming\nset reads index\nset backtrack term\nset snapshot-every 3\nset fsync 2ms",
    "set replication streaming\nset latency 0ms\nset duplicate 20%\nset load 50/s",
];

/// The steps of the small scenarios. After an impossible step, a run continues without the others.
const STEPS: [&str; 5] = [
    "at 400ms write x=1 by C1\nat 500ms crash S3\nat 600ms write x=2 by C2\nat 900ms restart S3\nat 1s crash S1\n\
     at 1200ms restart S1\nat 1300ms read x by C1",
    "at 400ms write x=1 by C1\nat 500ms partition S1 | S2 S3\nat 600ms write x=2 by C2\nat 1s heal\n\
     at 1100ms partition S2 | S1 S3\nat 1200ms read x by C1\nat 1500ms heal",
    "at 400ms add S4 via S1\nat 400ms add S4 via S2\nat 400ms add S4 via S3\nat 700ms write x=1 by C1\n\
     at 900ms reconfigure S2 S4 S5 via S1\nat 900ms reconfigure S2 S4 S5 via S2\nat 900ms reconfigure S2 S4 S5 via S3",
    "at 400ms write x=1 by C1\nat 420ms read x by C2\nat 500ms pause S2\nat 700ms resume S2\nat 800ms timeout S3\n\
     at 900ms read x from S1 by C1\nat 950ms crash S2\nat 1s restart S2\nwhen leader within 1s\n  transfer to S2",
    "at 400ms write x=1 by C1\nat 500ms set network manual\nat 600ms timeout S1\nat 600ms settle\n\
     at 700ms write x=2 by C2\nat 800ms settle S1 S2\nat 900ms set network auto\nat 900ms deliver all",
];

/// Checks that small runs with random rules end, with a limited number of events and entries.
fn end(rules: Range<u64>) {
    hang::each(rules, (), |(), number| {
        let rule = random::rule(&mut Chance::new(number));
        for (place, (settings, steps)) in SETTINGS.iter().flat_map(|set| STEPS.map(|steps| (set, steps))).enumerate() {
            let text = format!("raft 1\nservers 3\nspares S4 S5\nclients 2\n{settings}\nrule {rule}\n{steps}\n");
            let scenario = parse(&text).unwrap_or_else(|error| panic!("{error}\n{text}")).scenario;
            let played = std::panic::catch_unwind(|| {
                let mut trace = Trace::silent();
                let mut run = Run::new(Arc::new(scenario), &mut trace);
                let is_over = run.advance(Time::seconds(2), 100_000, &mut trace);
                let entries: usize = run.world().servers().iter().map(|server| server.log().iter().count()).sum();
                assert!(is_over, "at {} after {} events", run.world().now(), run.world().events());
                assert!(entries < 10_000, "{entries} entries");
                run.world().digest()
            });
            assert!(played.is_ok(), "rule {number} fails in scenario {place}:\n{text}");
        }
    });
}

#[test]
fn no_rule_stops_the_simulator() {
    end(0..effort::runs(RULES[0]));
}

#[test]
#[ignore = "long: 800 more rules"]
fn no_other_rule_stops_the_simulator() {
    end(RULES[0]..RULES[1]);
}

#[test]
fn a_link_carries_the_rules() {
    let text =
        "raft 1\nrule majority = voters / 2\nrule up-to-date = candidate.index >= voter.index\nat 0ms timeout S1\n";
    let scenario = parse(text).expect("a scenario").scenario;
    let link = decode(&encode(&scenario, &View::default())).expect("a link that opens");
    let Source::Scenario(again, _) = link.source else { panic!("the link has no scenario") };
    assert_eq!(*again, scenario);
    let start = |scenario: Scenario| Run::new(Arc::new(scenario), &mut Trace::silent()).world().digest();
    assert_ne!(start(*again), start(Scenario { rules: Vec::new(), ..scenario }), "the digest knows the rules");
}

/// Each of these runs had no end once, or filled the memory.
#[test]
fn a_flood_of_messages_ends_with_a_message_in_the_story() {
    #[track_caller]
    fn check(text: &str, floods: bool) {
        let scenario = parse(&format!("raft 1\nservers 3\n{text}")).expect("a scenario").scenario;
        let mut trace = Trace::new();
        let mut run = Run::new(Arc::new(scenario), &mut trace);
        let (mut events, mut reports) = (0, 0);
        while !run.advance(Time::seconds(10), 1_000, &mut trace) {
            events += 1_000;
            reports += trace.drain().filter(|record| record.what == What::DropsSurplus).count();
            assert!(events < 200_000 && run.world().flights().len() <= 20_000, "{text}");
        }
        assert_eq!((reports, run.world().full_since().is_some()), (usize::from(floods), floods), "{text}");
    }
    let snapshots = "set snapshot-every 1\nat 0ms crash S3\nat 1s restart S3\nat 2s partition S1 | S2 S3\n";
    check(&format!("rule snapshot-base = (last.index - 1)@last.term\n{snapshots}"), false);
    check(&format!("rule snapshot-base = 1000000000000@1\n{snapshots}"), false);
    // If no entry matches, each stream breaks and opens the next, as fast as the links allow.
    let streams = "set replication streaming\nrule previous-matches = false\nat 0ms timeout S1\nat 1s write x=1\n";
    check(streams, false);
    check(&format!("set latency 10us\n{streams}"), true);
    check(&format!("set latency 0ms\n{streams}"), true);
}

/// Runs without progress, for rules that are too strict.
#[test]
fn a_stricter_rule_stops_the_cluster() {
    #[track_caller]
    fn check(rule: &str, stalls: bool) {
        let rules: Vec<EditedRule> = rule.lines().map(|rule| EditedRule::parse(rule).expect("a rule")).collect();
        let run = stalled_run(&rules);
        assert_eq!(run.is_some(), stalls, "{rule}: {:?}", run.as_ref().map(scenario::format));
        // The run is a scenario that people can open.
        let text = run.as_ref().map(scenario::format);
        assert_eq!(text.map(|text| parse(&text).expect("a scenario").scenario), run);
    }
    check("", false);
    check("majority = voters", true);
    check("accepts-leader = leader-term > term", true);
    check("answers-vote-request = false", true);
    check("up-to-date = candidate > voter", true);
    check("previous-matches = false", true);
    check("counts-for-commit = false", true);
    check("follower-commit = 0", true);
    check("up-to-date = candidate.term = voter.term and candidate.index >= voter.index", true);
    check("up-to-date = candidate.term >= voter.term and candidate.index >= voter.index", true);
    check("pre-vote-term = term + 1", true);
    check("answers-old-leader = false", true);
    check("installs-snapshot = snapshot-index > commit + 1", true);
    check("may-read = false", true);
    // The cluster continues, but it does not complete a transfer or a membership change.
    check("may-transfer = false", true);
    check("ignores-candidates = hears-leader and check-quorum", true);
    check("may-change-again = latest < commit", true);
    check("leaves-joint = false", true);
    check("leads-after-removal = true", true);
    // Joint consensus for each change is slower, and nothing fails.
    check("needs-joint = true", false);
}

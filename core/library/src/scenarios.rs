//! The scenarios of the page, compiled in. A release of the page also has each one as a file, for readers without the
//! tools.
//!
//! A new scenario needs a row here and in `catalogue.rs`, `stories.txt`, `symptoms.txt`, `wordings.txt`,
//! `tests/it/moments.txt` and `tests/it/stops.txt`. An exercise also needs a solution in `tests/exercises`.
//! CONTRIBUTING.md says what a change of a story's text must not move.

use raft_sim_scenario::Scenario;

use crate::recognition::recognise;

/// A scenario of the page.
#[derive(Clone, Copy, Debug)]
pub struct Shipped {
    /// Its name in `#demo=NAME`.
    pub name: &'static str,
    /// Its text.
    pub text: &'static str,
}

/// The scenarios with all rules of Raft, in the order of the library.
pub const SHIPPED: &[Shipped] = &[
    shipped("terms", include_str!("../scenarios/terms.raft")),
    shipped("first-election", include_str!("../scenarios/first-election.raft")),
    shipped("three-roles", include_str!("../scenarios/three-roles.raft")),
    shipped("leader-crash", include_str!("../scenarios/leader-crash.raft")),
    shipped("split-vote", include_str!("../scenarios/split-vote.raft")),
    shipped("repeated-split", include_str!("../scenarios/repeated-split.raft")),
    shipped("timer-reset", include_str!("../scenarios/timer-reset.raft")),
    shipped("three-of-five-dead", include_str!("../scenarios/three-of-five-dead.raft")),
    shipped("write-and-commit", include_str!("../scenarios/write-and-commit.raft")),
    shipped("committed-and-nobody-knows", include_str!("../scenarios/committed-and-nobody-knows.raft")),
    shipped("minority-leader-and-heal", include_str!("../scenarios/minority-leader-and-heal.raft")),
    shipped("longer-log", include_str!("../scenarios/longer-log.raft")),
    shipped("figure-6", include_str!("../scenarios/figure-6.raft")),
    shipped("figure-7", include_str!("../scenarios/figure-7.raft")),
    shipped("figure-8", include_str!("../scenarios/figure-8.raft")),
    shipped("committed-survives", include_str!("../scenarios/committed-survives.raft")),
    shipped("deposed-leader-commits", include_str!("../scenarios/deposed-leader-commits.raft")),
    shipped("delayed-append", include_str!("../scenarios/delayed-append.raft")),
    shipped("heartbeat-checks-the-log", include_str!("../scenarios/heartbeat-checks-the-log.raft")),
    shipped("first-entry", include_str!("../scenarios/first-entry.raft")),
    shipped("disruptive-server", include_str!("../scenarios/disruptive-server.raft")),
    shipped("removed-server", include_str!("../scenarios/removed-server.raft")),
    shipped("pre-vote", include_str!("../scenarios/pre-vote.raft")),
    shipped("pre-vote-alone", include_str!("../scenarios/pre-vote-alone.raft")),
    shipped("check-quorum", include_str!("../scenarios/check-quorum.raft")),
    shipped("one-way-link", include_str!("../scenarios/one-way-link.raft")),
    shipped("quorum-loss", include_str!("../scenarios/quorum-loss.raft")),
    shipped("constrained-election", include_str!("../scenarios/constrained-election.raft")),
    shipped("chained", include_str!("../scenarios/chained.raft")),
    shipped("two-servers", include_str!("../scenarios/two-servers.raft")),
    shipped("cluster-of-one", include_str!("../scenarios/cluster-of-one.raft")),
    shipped("even-sizes", include_str!("../scenarios/even-sizes.raft")),
    shipped("three-by-three", include_str!("../scenarios/three-by-three.raft")),
    shipped("transfer", include_str!("../scenarios/transfer.raft")),
    shipped("transfer-lagging", include_str!("../scenarios/transfer-lagging.raft")),
    shipped("pipelining", include_str!("../scenarios/pipelining.raft")),
    shipped("slow-follower", include_str!("../scenarios/slow-follower.raft")),
    shipped("streaming-heartbeats", include_str!("../scenarios/streaming-heartbeats.raft")),
    shipped("streaming-stuck", include_str!("../scenarios/streaming-stuck.raft")),
    shipped("snapshot-laggard", include_str!("../scenarios/snapshot-laggard.raft")),
    shipped("snapshot-race", include_str!("../scenarios/snapshot-race.raft")),
    shipped("snapshot-chunks", include_str!("../scenarios/snapshot-chunks.raft")),
    shipped("joint-consensus", include_str!("../scenarios/joint-consensus.raft")),
    shipped("joint-crash", include_str!("../scenarios/joint-crash.raft")),
    shipped("two-changes-at-once", include_str!("../scenarios/two-changes-at-once.raft")),
    shipped("leader-leaves", include_str!("../scenarios/leader-leaves.raft")),
    shipped("learner-promotion", include_str!("../scenarios/learner-promotion.raft")),
    shipped("single-server-2015-fixed", include_str!("../scenarios/single-server-2015-fixed.raft")),
    shipped("slow-disk", include_str!("../scenarios/slow-disk.raft")),
    shipped("power-cut", include_str!("../scenarios/power-cut.raft")),
    shipped("lost-vote", include_str!("../scenarios/lost-vote.raft")),
    shipped("lost-suffix", include_str!("../scenarios/lost-suffix.raft")),
    shipped("wiped-disk", include_str!("../scenarios/wiped-disk.raft")),
    shipped("stale-read", include_str!("../scenarios/stale-read.raft")),
    shipped("read-index", include_str!("../scenarios/read-index.raft")),
    shipped("find-the-leader", include_str!("../scenarios/find-the-leader.raft")),
    shipped("duplicate-request", include_str!("../scenarios/duplicate-request.raft")),
    shipped("unknown-outcome", include_str!("../scenarios/unknown-outcome.raft")),
    shipped("lease-clock-skew", include_str!("../scenarios/lease-clock-skew.raft")),
    shipped("transfer-lease", include_str!("../scenarios/transfer-lease.raft")),
    shipped("slow-disk-leader", include_str!("../scenarios/slow-disk-leader.raft")),
    shipped("round-trip-time", include_str!("../scenarios/round-trip-time.raft")),
    shipped("add-before-remove", include_str!("../scenarios/add-before-remove.raft")),
    shipped("preferred-leader", include_str!("../scenarios/preferred-leader.raft")),
    shipped("rolling-restart", include_str!("../scenarios/rolling-restart.raft")),
    shipped("rolling-upgrade", include_str!("../scenarios/rolling-upgrade.raft")),
    shipped("snapshot-cycle", include_str!("../scenarios/snapshot-cycle.raft")),
    shipped("fsync-off", include_str!("../scenarios/fsync-off.raft")),
    shipped("lock-holder-stalls", include_str!("../scenarios/lock-holder-stalls.raft")),
    shipped("leader-key-not-renewed", include_str!("../scenarios/leader-key-not-renewed.raft")),
    shipped("raft-or-paxos", include_str!("../scenarios/raft-or-paxos.raft")),
    shipped("paxos-old-log", include_str!("../scenarios/paxos-old-log.raft")),
    shipped("paxos-figure-8", include_str!("../scenarios/paxos-figure-8.raft")),
    shipped("paxos-duel", include_str!("../scenarios/paxos-duel.raft")),
    shipped("two-data-centres", include_str!("../scenarios/two-data-centres.raft")),
    shipped("witness", include_str!("../scenarios/witness.raft")),
    shipped("new-cluster", include_str!("../scenarios/new-cluster.raft")),
    shipped("local-read", include_str!("../scenarios/local-read.raft")),
];

/// The scenarios without one rule of Raft, in the order of the paper. They have their own list, so that a first visit
/// does not load their texts.
pub const BROKEN: &[Shipped] = &[
    shipped("double-vote", include_str!("../scenarios/bugs/double-vote.raft")),
    shipped("vote-reset-same-term", include_str!("../scenarios/bugs/vote-reset-same-term.raft")),
    shipped("votes-counted-by-message", include_str!("../scenarios/bugs/votes-counted-by-message.raft")),
    shipped("vote-not-persisted", include_str!("../scenarios/bugs/vote-not-persisted.raft")),
    shipped("term-not-persisted", include_str!("../scenarios/bugs/term-not-persisted.raft")),
    shipped("send-before-fsync", include_str!("../scenarios/bugs/send-before-fsync.raft")),
    shipped("ack-before-fsync", include_str!("../scenarios/bugs/ack-before-fsync.raft")),
    shipped("self-ack-before-fsync", include_str!("../scenarios/bugs/self-ack-before-fsync.raft")),
    shipped("no-prev-check", include_str!("../scenarios/bugs/no-prev-check.raft")),
    shipped("truncate-always", include_str!("../scenarios/bugs/truncate-always.raft")),
    shipped("commit-clamped-to-own-last", include_str!("../scenarios/bugs/commit-clamped-to-own-last.raft")),
    shipped("nack-sets-match", include_str!("../scenarios/bugs/nack-sets-match.raft")),
    shipped("match-kept-across-terms", include_str!("../scenarios/bugs/match-kept-across-terms.raft")),
    shipped("crash-truncates-to-commit", include_str!("../scenarios/bugs/crash-truncates-to-commit.raft")),
    shipped("no-uptodate-check", include_str!("../scenarios/bugs/no-uptodate-check.raft")),
    shipped("last-term-is-current-on-restart", include_str!("../scenarios/bugs/last-term-is-current-on-restart.raft")),
    shipped("uptodate-by-length", include_str!("../scenarios/bugs/uptodate-by-length.raft")),
    shipped("commit-old-term", include_str!("../scenarios/bugs/commit-old-term.raft")),
    shipped("direct-config-jump", include_str!("../scenarios/bugs/direct-config-jump.raft")),
    shipped("joint-new-majority-only", include_str!("../scenarios/bugs/joint-new-majority-only.raft")),
    shipped("conf-before-current-term-commit", include_str!("../scenarios/bugs/conf-before-current-term-commit.raft")),
    shipped("concurrent-conf-changes", include_str!("../scenarios/bugs/concurrent-conf-changes.raft")),
    shipped("campaign-with-unapplied-conf", include_str!("../scenarios/bugs/campaign-with-unapplied-conf.raft")),
    shipped("set-peers-everywhere", include_str!("../scenarios/bugs/set-peers-everywhere.raft")),
    shipped("old-snapshot-installed", include_str!("../scenarios/bugs/old-snapshot-installed.raft")),
    shipped("snapshot-without-sessions", include_str!("../scenarios/bugs/snapshot-without-sessions.raft")),
    shipped("no-dedup", include_str!("../scenarios/bugs/no-dedup.raft")),
    shipped("read-before-current-term-commit", include_str!("../scenarios/bugs/read-before-current-term-commit.raft")),
    shipped("read-without-quorum", include_str!("../scenarios/bugs/read-without-quorum.raft")),
    shipped("lease-not-checked", include_str!("../scenarios/bugs/lease-not-checked.raft")),
    shipped("vote-ignores-lease", include_str!("../scenarios/bugs/vote-ignores-lease.raft")),
    shipped("stream-ack-unverified", include_str!("../scenarios/bugs/stream-ack-unverified.raft")),
    shipped("stream-no-handshake-check", include_str!("../scenarios/bugs/stream-no-handshake-check.raft")),
    shipped("heartbeat-commit-unclamped", include_str!("../scenarios/bugs/heartbeat-commit-unclamped.raft")),
    shipped("no-noop", include_str!("../scenarios/bugs/no-noop.raft")),
    shipped("no-check-quorum", include_str!("../scenarios/bugs/no-check-quorum.raft")),
    shipped("timer-reset-without-vote", include_str!("../scenarios/bugs/timer-reset-without-vote.raft")),
    shipped("stale-leader-ignored", include_str!("../scenarios/bugs/stale-leader-ignored.raft")),
    shipped("prevote-bumps-term", include_str!("../scenarios/bugs/prevote-bumps-term.raft")),
    shipped("prevote-ignores-lease", include_str!("../scenarios/bugs/prevote-ignores-lease.raft")),
    shipped("prevote-reject-term-ignored", include_str!("../scenarios/bugs/prevote-reject-term-ignored.raft")),
    shipped("transfer-to-lagging", include_str!("../scenarios/bugs/transfer-to-lagging.raft")),
    shipped("removed-leader-stays", include_str!("../scenarios/bugs/removed-leader-stays.raft")),
    shipped("learner-never-votes", include_str!("../scenarios/bugs/learner-never-votes.raft")),
    shipped("auto-leave-by-proposer-only", include_str!("../scenarios/bugs/auto-leave-by-proposer-only.raft")),
    shipped("snapshot-keeps-conflict", include_str!("../scenarios/bugs/snapshot-keeps-conflict.raft")),
];

/// The exercises. They have their own list for the same reason.
pub const EXERCISES: &[Shipped] = &[
    shipped("two-leaders", include_str!("../scenarios/exercises/two-leaders.raft")),
    shipped("even-votes", include_str!("../scenarios/exercises/even-votes.raft")),
    shipped("overwritten-entry", include_str!("../scenarios/exercises/overwritten-entry.raft")),
    shipped("done-unknown", include_str!("../scenarios/exercises/done-unknown.raft")),
    shipped("one-term-two-leaders", include_str!("../scenarios/exercises/one-term-two-leaders.raft")),
    shipped("lost-write", include_str!("../scenarios/exercises/lost-write.raft")),
    shipped("counted-too-early", include_str!("../scenarios/exercises/counted-too-early.raft")),
    shipped("observed-crash", include_str!("../scenarios/exercises/observed-crash.raft")),
    shipped("figure-7-a", include_str!("../scenarios/exercises/figure-7-a.raft")),
    shipped("figure-7-b", include_str!("../scenarios/exercises/figure-7-b.raft")),
    shipped("figure-7-c", include_str!("../scenarios/exercises/figure-7-c.raft")),
    shipped("figure-7-d", include_str!("../scenarios/exercises/figure-7-d.raft")),
    shipped("figure-7-e", include_str!("../scenarios/exercises/figure-7-e.raft")),
    shipped("figure-7-f", include_str!("../scenarios/exercises/figure-7-f.raft")),
];

/// The exercises of the course "Write Raft". Each has the name of its rule, and a run in which its wrong rule violates
/// a safety property.
pub const RULES: &[Shipped] = &[
    shipped("majority", include_str!("../scenarios/write/majority.raft")),
    shipped("may-vote-for", include_str!("../scenarios/write/may-vote-for.raft")),
    shipped("counts-vote", include_str!("../scenarios/write/counts-vote.raft")),
    shipped("up-to-date", include_str!("../scenarios/write/up-to-date.raft")),
    shipped("accepts-leader", include_str!("../scenarios/write/accepts-leader.raft")),
    shipped("previous-matches", include_str!("../scenarios/write/previous-matches.raft")),
    shipped("conflicts", include_str!("../scenarios/write/conflicts.raft")),
    shipped("follower-commit", include_str!("../scenarios/write/follower-commit.raft")),
    shipped("counts-for-commit", include_str!("../scenarios/write/counts-for-commit.raft")),
    shipped("may-read", include_str!("../scenarios/write/may-read.raft")),
    shipped("may-change-again", include_str!("../scenarios/write/may-change-again.raft")),
    shipped("may-change-in-term", include_str!("../scenarios/write/may-change-in-term.raft")),
];

/// The same runs as some scenarios, with the fault repaired or avoided. Each has its scenario's name and `-fixed`.
pub const FIXES: &[Shipped] = &[
    shipped("slow-disk-leader-fixed", include_str!("../scenarios/fixes/slow-disk-leader-fixed.raft")),
    shipped("two-data-centres-fixed", include_str!("../scenarios/fixes/two-data-centres-fixed.raft")),
    shipped("witness-fixed", include_str!("../scenarios/fixes/witness-fixed.raft")),
    shipped("new-cluster-fixed", include_str!("../scenarios/fixes/new-cluster-fixed.raft")),
    shipped("local-read-fixed", include_str!("../scenarios/fixes/local-read-fixed.raft")),
    shipped("round-trip-time-fixed", include_str!("../scenarios/fixes/round-trip-time-fixed.raft")),
    shipped("add-before-remove-fixed", include_str!("../scenarios/fixes/add-before-remove-fixed.raft")),
    shipped("preferred-leader-fixed", include_str!("../scenarios/fixes/preferred-leader-fixed.raft")),
    shipped("rolling-restart-fixed", include_str!("../scenarios/fixes/rolling-restart-fixed.raft")),
    shipped("rolling-upgrade-fixed", include_str!("../scenarios/fixes/rolling-upgrade-fixed.raft")),
    shipped("snapshot-cycle-fixed", include_str!("../scenarios/fixes/snapshot-cycle-fixed.raft")),
    shipped("fsync-off-fixed", include_str!("../scenarios/fixes/fsync-off-fixed.raft")),
    shipped("lock-holder-stalls-fixed", include_str!("../scenarios/fixes/lock-holder-stalls-fixed.raft")),
    shipped("leader-key-not-renewed-fixed", include_str!("../scenarios/fixes/leader-key-not-renewed-fixed.raft")),
];

const fn shipped(name: &'static str, text: &'static str) -> Shipped {
    Shipped { name, text }
}

/// Returns the scenario with this name.
pub fn find(name: &str) -> Option<&'static Shipped> {
    SHIPPED.iter().chain(BROKEN).chain(EXERCISES).chain(FIXES).chain(RULES).find(|shipped| shipped.name == name)
}

/// The names of all scenarios, in the order of [`find`]. Unlike the lists, this table points to no text.
static NAMES: [&str; SHIPPED.len() + BROKEN.len() + EXERCISES.len() + FIXES.len() + RULES.len()] =
    names(&[SHIPPED, BROKEN, EXERCISES, FIXES, RULES]);

/// Builds [`NAMES`] at compile time, where `for` loops are not available.
const fn names<const COUNT: usize>(mut lists: &[&[Shipped]]) -> [&'static str; COUNT] {
    let mut names = [""; COUNT];
    let mut index = 0;
    while let [list, other_lists @ ..] = lists {
        let mut list = *list;
        while let [shipped, others @ ..] = list {
            names[index] = shipped.name;
            index += 1;
            list = others;
        }
        lists = other_lists;
    }
    names
}

/// Returns this name if a scenario has it. Unlike [`find`], it adds no text to a program.
pub fn name(name: &str) -> Option<&'static str> {
    NAMES.iter().copied().find(|known| *known == name)
}

/// Returns the name of [`fix_of`] a scenario. It adds no text to a program.
pub fn fix_name(name: &str) -> Option<&'static str> {
    NAMES.iter().copied().find(|known| known.strip_suffix("-fixed") == Some(name))
}

/// Returns the run that shows how to repair or avoid the fault of a scenario.
pub fn fix_of(name: &str) -> Option<&'static Shipped> {
    FIXES.iter().find(|fix| fix.name.strip_suffix("-fixed") == Some(name))
}

/// Returns the story of the page that is equal to this scenario, apart from its labels and `point` lines.
pub fn of(scenario: &Scenario) -> Option<&'static Shipped> {
    let story = recognise(scenario)?;
    if without_choices(story.original.without_labels()) != without_choices(scenario.without_labels()) {
        return None;
    }
    find(story.name)
}

/// Removes the lines `point messages`, which the copies from earlier releases lack.
fn without_choices(mut scenario: Scenario) -> Scenario {
    for step in &mut scenario.steps {
        step.actions.retain(|action| !action.chooses_messages());
    }
    scenario
}

/// The scenario of a first visit: five servers that have just started, shortly before the first election. It needs no
/// parser.
pub fn first() -> Scenario {
    Scenario { title: "Sandbox".to_owned(), seed: 3, ..Scenario::default() }
}

/// Returns true for the title that every new sandbox has. Runs that were saved up to 0.1.5 have "Free play".
pub fn is_default_title(title: &str) -> bool {
    [first().title.as_str(), "Free play"].contains(&title)
}

#[cfg(test)]
mod tests {
    use raft_sim_scenario::{Action, parse};

    use super::*;

    #[test]
    fn every_shipped_scenario_reads_and_has_a_name_and_a_title_of_its_own() {
        let all = || SHIPPED.iter().chain(BROKEN).chain(EXERCISES).chain(FIXES).chain(RULES);
        for shipped in all() {
            let scenario = parse(shipped.text).unwrap_or_else(|error| panic!("{}: {error}", shipped.name)).scenario;
            assert!(!scenario.title.is_empty(), "{} has no title", shipped.name);
            assert_eq!(all().filter(|other| other.name == shipped.name).count(), 1);
            assert_eq!(name(shipped.name), Some(shipped.name));
            assert_eq!(fix_name(shipped.name), fix_of(shipped.name).map(|fix| fix.name));
        }
        let first = raft_sim_scenario::format(&first());
        assert_eq!(first, "raft 1\ntitle Sandbox\nseed 3\n");
    }

    #[test]
    fn a_sandbox_of_an_earlier_release_still_has_a_default_title() {
        assert!(is_default_title("Sandbox"));
        assert!(is_default_title("Free play"));
        assert!(!is_default_title("Leader crash"));
    }

    #[test]
    fn every_question_has_its_reason_and_comes_before_the_next_events() {
        for shipped in SHIPPED.iter().chain(BROKEN).chain(EXERCISES).chain(FIXES).chain(RULES) {
            let scenario = parse(shipped.text).expect("shipped").scenario;
            for actions in scenario.steps.iter().map(|step| &step.actions) {
                for (place, action) in actions.iter().enumerate() {
                    let Action::Ask(quiz) = action else { continue };
                    assert!(scenario.reason(quiz).is_some(), "{}: {}", shipped.name, quiz.question);
                    // A step is one event, so its later actions would happen before the reader answers.
                    let is_check = |action: &Action| {
                        matches!(action, Action::Expect { .. } | Action::Mark(_) | Action::PointMessages(_))
                    };
                    let later = actions[place + 2..].iter().find(|action| !is_check(action));
                    assert_eq!(later, None, "{}: write \"after 0ms\" after the question", shipped.name);
                }
            }
        }
    }

    #[test]
    fn every_fix_belongs_to_a_scenario() {
        for fix in FIXES {
            let fixed = SHIPPED.iter().find(|shipped| fix_of(shipped.name).is_some_and(|found| found.name == fix.name));
            assert!(fixed.is_some(), "{}", fix.name);
        }
    }
}

//! The rules on which a reason may rest. A reason passes its cause on, so that a client waits for what its entry waits
//! for, and a topic therefore includes the rules of those below it.

/// The names of rules in scenarios.
type Rules = &'static [&'static str];

const QUORUMS: Rules = &["majority", "joint-majority"];
const TERMS: Rules = &["adopts-term", "accepts-leader", "answers-old-leader"];
const VOTES: Rules = &[
    "may-vote-for",
    "forgets-vote",
    "answers-vote-request",
    "counts-vote",
    "election-config",
    "resets-timer",
    "candidate-last",
    "up-to-date",
    "ignores-candidates",
    "grants-pre-vote",
    "pre-vote-term",
    "may-transfer",
];
const LOGS: Rules = &[
    "previous-matches",
    "conflicts",
    "counts-for-commit",
    "follower-commit",
    "heartbeat-commit",
    "match-after-rejection",
    "match-after-election",
    "match-after-heartbeat",
    "stream-begins",
    "stream-follows",
];
const SNAPSHOTS: Rules = &["installs-snapshot", "snapshot-base"];
const MEMBERS: Rules =
    &["changes-by-log", "needs-joint", "may-change-again", "may-change-in-term", "leaves-joint", "leads-after-removal"];
const READS: Rules = &["may-read", "read-needs-round", "lease-ends"];

/// Returns the rules behind a reason that the paper explains in this section.
pub(super) fn rules_behind(section: &str) -> &'static [Rules] {
    match section {
        "§5.1" => &[TERMS],
        "§5.3" | "§5.4" | "§5.4.2" => &[QUORUMS, TERMS, LOGS],
        "§6" | "thesis §4.2.1" => &[QUORUMS, TERMS, VOTES, MEMBERS],
        "§7" => &[LOGS, SNAPSHOTS],
        "§8" | "thesis §6.3" | "thesis §6.4" | "thesis §6.4.1" => &[QUORUMS, TERMS, VOTES, LOGS, READS],
        // All other sections are about elections.
        _ => &[QUORUMS, TERMS, VOTES],
    }
}

#[cfg(test)]
mod tests {
    use alloc::vec::Vec;

    use raft_sim_scenario::rule::Rule;

    use super::*;

    #[test]
    fn each_rule_has_exactly_one_topic() {
        let mut listed = [QUORUMS, TERMS, VOTES, LOGS, SNAPSHOTS, MEMBERS, READS].concat();
        let mut all = Vec::from_iter(Rule::all().map(Rule::name));
        listed.sort_unstable();
        all.sort_unstable();
        assert_eq!(listed, all);
    }
}

//! Rules of Multi-Paxos that a scenario can switch off, one by one.

use raft_core::Term;

use super::{Change, HostMistake, Row};
use crate::property::SafetyProperty::{self, ElectionSafety, LeaderCompleteness, ReadFreshness, StateMachineSafety};

/// The bug that allows `wipe` and `lose`.
pub(crate) const RETURNS_WITHOUT_DISK: &str = "paxos-returns-without-disk";
/// The bug that allows `remove`.
pub(crate) const EDITS_MEMBERS: &str = "paxos-edits-members";

/// All bugs, in the order of an election and of the replication after it.
pub(super) const TABLE: &[Row] = &[
    row(
        "paxos-shared-terms",
        ["Each term belongs to one server.", "A candidate takes the next term, as in Raft."],
        ElectionSafety,
        Change::Paxos(|rules| rules.owners = |_| 1),
    ),
    row(
        "paxos-terms-by-size",
        [
            "The terms of a server are 15 apart, whatever the size of the cluster is.",
            "The size of the cluster is the distance: among S1, S2 and S4, two servers own the same terms.",
        ],
        ElectionSafety,
        Change::Paxos(|rules| rules.owners = |voters| voters.max(1) as u64),
    ),
    row(
        "paxos-asks-before-fsync",
        [
            "A candidate asks for votes only after its term is on disk.",
            "A candidate asks for votes before its term is on disk, and can use a term twice.",
        ],
        LeaderCompleteness,
        Change::Paxos(|rules| rules.may_ask = |_| true),
    ),
    row(
        "paxos-vote-not-persisted",
        [
            "A vote is on disk: the voter never accepts entries of a lower term.",
            "A restart erases the term and the vote.",
        ],
        LeaderCompleteness,
        Change::Host(HostMistake::ForgetsTerm),
    ),
    row(
        RETURNS_WITHOUT_DISK,
        [
            "A server that has lost its disk never returns under its old number.",
            "A server can return under its old number after \"wipe\".",
        ],
        LeaderCompleteness,
        Change::Statement,
    ),
    row(
        "paxos-vote-without-snapshot",
        [
            "A voter sends its snapshot if the candidate needs entries of it.",
            "A voter sends only the entries of its log, and never its snapshot.",
        ],
        LeaderCompleteness,
        Change::Paxos(|rules| rules.sends_snapshot = |_, _| false),
    ),
    row(
        "paxos-counts-partial-vote",
        [
            "A vote counts when all its entries have arrived.",
            "A vote counts with its first message, before all its entries have arrived.",
        ],
        LeaderCompleteness,
        Change::Paxos(|rules| rules.counts_vote = |_| true),
    ),
    row(
        "paxos-minority-elects",
        ["A candidate needs the votes of a majority.", "A candidate wins with one vote less than a majority."],
        LeaderCompleteness,
        Change::Paxos(|rules| rules.votes_needed = |voters| voters / 2),
    ),
    row(
        "paxos-keeps-lower-term",
        [
            "For each index, a new leader takes the entry with the highest term.",
            "For each index, a new leader takes the entry with the lowest term.",
        ],
        LeaderCompleteness,
        Change::Paxos(|rules| rules.prefers = |new, seen| new < seen),
    ),
    row(
        "paxos-skips-holes",
        [
            "A new leader fills each hole with an empty entry of its term.",
            "A new leader leaves a hole in its log, and commits past it.",
        ],
        LeaderCompleteness,
        Change::Paxos(|rules| rules.new_term = |entry, leader| if entry == Term(0) { entry } else { leader }),
    ),
    row(
        "paxos-truncates",
        [
            "A follower replaces entries index by index.",
            "A follower deletes all entries after those that it replaces, as in Raft.",
        ],
        LeaderCompleteness,
        Change::Paxos(|rules| rules.keeps_until = |accepted, _| accepted),
    ),
    row(
        "paxos-trusts-previous-term",
        [
            "A follower compares logs by index: it must have received each entry that it has not committed.",
            "An equal term at one index counts as proof for all earlier entries, as in Raft.",
        ],
        StateMachineSafety,
        Change::Paxos(|rules| {
            rules.continues = |previous, own, matched| previous.index <= matched || own == Some(previous.term);
        }),
    ),
    row(
        "paxos-reads-early",
        [
            "A new leader answers reads after it has committed the entries that it took over.",
            "A new leader answers reads before it commits the entries that it took over.",
        ],
        ReadFreshness,
        Change::Paxos(|rules| rules.may_read = |_, _| true),
    ),
    row(
        EDITS_MEMBERS,
        ["The members of the cluster never change.", "With \"remove\", one server restarts with fewer members."],
        LeaderCompleteness,
        Change::Statement,
    ),
];

const fn row(name: &'static str, [rule, instead]: [&'static str; 2], breaks: SafetyProperty, change: Change) -> Row {
    Row { name, rule, instead, breaks: Some(breaks), section: "", seen: "", change }
}

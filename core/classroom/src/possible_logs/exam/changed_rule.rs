//! "A rule is changed: what can break?" Each question is a bug, and its key is the run of this bug.
//!
//! One violation can cause others, so the question asks for the first one of a list. The proof of each property in this
//! list needs only those before it (§5.4.3). Bugs whose run violates a later property than is possible are left out:
//! with a wrong membership change, for example, a term can also have two leaders.

use alloc::format;
use alloc::vec::Vec;

use raft_sim_engine::world::rng::Chance;
use raft_sim_scenario::bugs::Bug;
use raft_sim_scenario::property::SafetyProperty::{self, *};

use super::super::LogTable;
use super::{AnswerField, Level, Proof, QuestionKind, SheetQuestion, draw};

/// The number of rules.
pub const COUNT: usize = RULES.len() * RULES[0].len();

/// The answers, each with the property that it violates.
const OUTCOMES: [(Option<SafetyProperty>, &str); 7] = [
    (Some(ElectionSafety), "Election Safety: a term has two leaders"),
    (Some(LogMatching), "Log Matching: two logs have the same entry, and differ before it"),
    (Some(LeaderCompleteness), "Leader Completeness: a leader lacks an entry that an earlier leader committed"),
    (Some(StateMachineSafety), "State Machine Safety: two servers apply different entries at one index"),
    (Some(ExactlyOnce), "A client's request takes effect twice"),
    (Some(ReadFreshness), "A read returns an outdated value"),
    (None, "None of these: at worst, clients wait"),
];

/// The bugs whose questions need membership changes.
const WITH_CHANGES: [&str; 3] = ["campaign-with-unapplied-conf", "removed-leader-stays", "learner-never-votes"];

/// The bugs of each level, each with the reason for its answer. Their number and order determine the exam of a seed.
#[rustfmt::skip]
const RULES: [[(&str, &str); 12]; 3] = [
    [
        ("double-vote", "Two majorities share a server. If it votes for both candidates, both win."),
        ("vote-not-persisted", "A server votes, restarts, and votes for another candidate of the same term."),
        ("term-not-persisted", "A server votes, restarts in term 0, and votes for another candidate of the same term."),
        ("votes-counted-by-message", "With a duplicated vote, a candidate wins without a majority, and a majority elects another one."),
        ("no-prev-check", "A term still has one leader. But a follower appends the leader's entry after an entry that the leader does not have."),
        ("no-uptodate-check", "A term still has one leader, and followers still check the previous entry. But a server without a committed entry can win."),
        ("uptodate-by-length", "A term still has one leader, and followers still check the previous entry. But a long log of old entries beats a short log with a committed entry."),
        ("crash-truncates-to-commit", "A follower learns of a commit after the leader. If it restarts before that, the entry is no longer on a majority, and a server without it can win."),
        ("no-dedup", "The logs stay correct. But a client that gets no answer repeats its request, so the log has the command twice."),
        ("read-without-quorum", "Reads change no log. But a partitioned leader answers from its old state, while a new leader commits writes."),
        ("timer-reset-without-vote", "Safety does not depend on timers. But a server that cannot win can keep the others from starting an election."),
        ("no-noop", "The rule for commits stays. But entries of earlier terms wait for their commit until a client writes."),
    ],
    [
        ("vote-reset-same-term", "A candidate follows the winner of its term and forgets its vote. Then it can vote for a second candidate of this term."),
        ("send-before-fsync", "A server sends its vote and crashes before the write ends. After its restart, it votes again in the same term."),
        ("ack-before-fsync", "The leader counts a copy that a crash then removes. The committed entry is no longer on a majority, so a server without it can win."),
        ("truncate-always", "A late copy of an old request removes entries that the follower has acknowledged. Then a server without a committed entry can win."),
        ("commit-old-term", "This is Figure 8: an old entry is on a majority, but a server whose last entry has a newer term can win without it."),
        ("last-term-is-current-on-restart", "Lost elections raise the term of a server, so its old log looks up to date, and it wins without a committed entry."),
        ("commit-clamped-to-own-last", "Elections, logs and the leader's commits stay correct. But a follower applies an old entry that the leader has not replaced yet."),
        ("snapshot-without-sessions", "The logs stay correct. But a server that starts from a snapshot does not recognise a repeated request."),
        ("lease-not-checked", "Reads change no log. But a partitioned leader answers from its old state after the others have elected a new one."),
        ("no-check-quorum", "A leader without a majority commits nothing and confirms no read. But its clients wait, and do not look for the new leader."),
        ("stale-leader-ignored", "The network can lose each reply, so safety needs none. But the old leader does not learn of the newer term in this way."),
        ("transfer-to-lagging", "The target still needs the votes of a majority. If its log is too old, it loses, and the cluster has no leader for a while."),
    ],
    [
        ("campaign-with-unapplied-conf", "The applied configuration can be two changes old. Then its majority need not overlap with one of the latest configuration."),
        ("self-ack-before-fsync", "The leader commits with its own copy, and crashes before the write ends. The entry is no longer on a majority, so a server without it can win."),
        ("nack-sets-match", "The leader counts a copy that does not exist, and commits an entry of a minority. A server without it can win."),
        ("match-kept-across-terms", "Another leader has replaced the entries that matched. The leader counts copies that no longer exist, and commits an entry of a minority."),
        ("old-snapshot-installed", "A late snapshot removes entries that the follower has acknowledged. Then a server without a committed entry can win."),
        ("heartbeat-commit-unclamped", "Elections, logs and the leader's commits stay correct. But a follower applies its own old entry at an index that the leader has committed."),
        ("read-before-current-term-commit", "A new leader has all committed entries, but its commit index can be behind. So it misses a write that a client already knows."),
        ("vote-ignores-lease", "Raft's logs are safe without leases. But a new leader can commit a write while the old one still answers reads with its lease."),
        ("prevote-bumps-term", "Raft is safe without PreVote. But a server that was partitioned returns with a high term, and a healthy leader steps down."),
        ("prevote-ignores-lease", "Raft is safe without PreVote. But a server that has missed a few heartbeats replaces a healthy leader."),
        ("removed-leader-stays", "Each commit still needs a majority of the voters. But a server that should be gone keeps leading them."),
        ("learner-never-votes", "A missing vote is like a lost message. But if a candidate needs this vote, no leader can tell the server that it is a voter."),
    ],
];

/// Returns all questions: those of this level first, and then those of the other levels from the easiest.
pub fn in_random_order(chance: &mut Chance, level: Level) -> impl Iterator<Item = SheetQuestion> + use<> {
    let mut levels = RULES;
    levels[..=level as usize].rotate_right(1);
    for rules in &mut levels {
        draw::shuffle(chance, rules);
    }
    levels.into_iter().flatten().map(|(name, reason)| question(name, reason))
}

fn question(name: &'static str, reason: &str) -> SheetQuestion {
    let row = Bug::find(name).expect("the table has names of bugs").row();
    let members = if WITH_CHANGES.contains(&name) { "" } else { ", and so do the members of the cluster" };
    SheetQuestion {
        kind: QuestionKind::Rule,
        table: LogTable::default(),
        text: format!(
            "The rule: “{}” An implementation does this instead: “{}” All other rules stay the same{members}. What can \
             break? If several things can, choose the first.",
            row.rule, row.instead
        ),
        field: AnswerField::OneOf(OUTCOMES.iter().map(|(_, words)| (*words).into()).collect()),
        right: OUTCOMES.iter().position(|(violated, _)| *violated == row.breaks).expect("each bug has an outcome"),
        wrong: Vec::new(),
        reason: format!("{reason} See {}.", row.section),
        proof: Proof::Bug(name),
    }
}

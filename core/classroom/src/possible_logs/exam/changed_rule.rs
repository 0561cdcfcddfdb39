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
use super::{AnswerField, Level, Proof, Question, QuestionKind, draw};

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
        ("timer-reset-without-vote", "A later election is always safe. But a server that cannot win can keep the others from starting an election."),
        ("no-noop", "The rule for commits stays. But entries of earlier terms wait for their commit until a client writes."),
    ],
    [
        ("vote-reset-same-term", "A server votes for the winner of a term, hears from it, and forgets this vote. Then it can vote for a second candidate of this term."),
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
        ("nack-sets-match", "A follower misses an entry of the leader's term, and rejects the next one. The leader counts a copy that does not exist, and commits an entry of a minority. A server without it can win."),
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

/// The premises of the keys that neither Figure 2 nor the words of the bug state. Without its premise, a question would
/// have a second right answer: in Figure 2, for example, a rejected prevLogIndex is never of the leader's own term.
#[rustfmt::skip]
const PREMISES: [(&str, &str); 27] = [
    ("votes-counted-by-message", "The network can duplicate messages."),
    ("crash-truncates-to-commit", "Its term and its vote still survive."),
    ("no-dedup", "A client retries a request that gets no answer."),
    ("read-without-quorum", "A leader answers reads from its state machine, without a log entry."),
    ("no-noop", "A leader still answers reads only after it has committed an entry of its own term."),
    ("vote-reset-same-term", "This includes a server that is already a follower: it forgets its vote whenever it accepts AppendEntries."),
    ("send-before-fsync", "A crash loses all that is not on disk yet."),
    ("ack-before-fsync", "A crash loses all that is not on disk yet."),
    ("self-ack-before-fsync", "A crash loses all that is not on disk yet."),
    ("truncate-always", "Messages can overtake each other."),
    ("commit-old-term", "A leader can send its entries one by one."),
    ("commit-clamped-to-own-last", "The follower still commits no further than leaderCommit, and a message can end before that index."),
    ("snapshot-without-sessions", "A client retries a request that gets no answer."),
    ("lease-not-checked", "A leader with a lease answers reads without asking the other servers. It can notice a partition later than they do."),
    ("no-check-quorum", "Reads use no lease."),
    ("stale-leader-ignored", "Its entries are still rejected."),
    ("transfer-to-lagging", "The election itself still needs the usual votes. Reads use no lease."),
    ("campaign-with-unapplied-conf", "The cluster adds or removes one server at a time, and a server can learn late that a change is committed."),
    ("nack-sets-match", "This index is the prevLogIndex of the rejected request. A leader sends further entries before the earlier ones are acknowledged."),
    ("match-kept-across-terms", "It keeps each matchIndex, even if another leader has replaced entries since then."),
    ("old-snapshot-installed", "A snapshot can arrive after the server has compacted its log beyond it. The server then discards its whole log (Figure 13)."),
    ("heartbeat-commit-unclamped", "Here a heartbeat has leaderCommit but no prevLogIndex. The follower commits up to leaderCommit or the end of its log, whichever comes first."),
    ("read-before-current-term-commit", "A leader answers reads from its state machine, without a log entry."),
    ("vote-ignores-lease", "A leader with a lease answers reads without asking the other servers."),
    ("prevote-bumps-term", "The election itself still needs the usual votes."),
    ("prevote-ignores-lease", "The election itself still needs the usual votes."),
    ("removed-leader-stays", "It does not count itself in any majority."),
];

/// Returns all questions: those of this level first, and then those of the other levels from the easiest.
pub fn in_random_order(chance: &mut Chance, level: Level) -> impl Iterator<Item = Question> + use<> {
    let mut levels = RULES;
    levels[..=level as usize].rotate_right(1);
    for rules in &mut levels {
        draw::shuffle(chance, rules);
    }
    levels.into_iter().flatten().map(|(name, reason)| question(name, reason))
}

fn question(name: &'static str, reason: &str) -> Question {
    let row = Bug::find(name).expect("the table has names of bugs").row();
    let premise = PREMISES.iter().find(|(bug, _)| *bug == name).map(|(_, premise)| format!(" {premise}"));
    let members = if WITH_CHANGES.contains(&name) { "" } else { " The members of the cluster do not change." };
    Question {
        kind: QuestionKind::Rule,
        table: LogTable::default(),
        // Figure 2 alone protects neither retries nor reads, so two of the answers would always be right.
        text: format!(
            "The rule: “{}” An implementation does this instead: “{}”{} All other rules stay the same, including those \
             for retries and reads (§8).{members} What can break? If several things can, choose the first.",
            row.rule,
            row.instead,
            premise.unwrap_or_default()
        ),
        field: AnswerField::OneOf(OUTCOMES.iter().map(|(_, words)| (*words).into()).collect()),
        right: OUTCOMES.iter().position(|(violated, _)| *violated == row.breaks).expect("each bug has an outcome"),
        wrong: Vec::new(),
        reason: format!("{reason} See {}.", row.section),
        proof: Proof::Bug(name),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_premise_is_printed_in_its_question() {
        let questions: Vec<Question> = in_random_order(&mut Chance::new(1), Level::Easy).collect();
        let text = |bug| &questions.iter().find(|question| question.proof == Proof::Bug(bug)).expect(bug).text;
        for (bug, premise) in PREMISES {
            assert!(text(bug).contains(premise), "{bug}");
        }

        // Without these words, Figure 2 gives another answer than the key.
        for (bug, words) in [
            ("vote-reset-same-term", "already a follower"),
            ("no-noop", "answers reads only after"),
            ("nack-sets-match", "before the earlier ones are acknowledged"),
            ("heartbeat-commit-unclamped", "no prevLogIndex"),
            ("commit-clamped-to-own-last", "no further than leaderCommit"),
            ("timer-reset-without-vote", "retries and reads"),
        ] {
            assert!(text(bug).contains(words), "{bug}");
        }
    }
}

//! Describes a problem to a student whose Raft is a Go lab. The texts use the lab's names, such as `applyCh` and the
//! Persister, because the student never sees the simulator's effects and reports.

use alloc::format;
use alloc::string::{String, ToString};

use raft_core::{Index, ServerId, Term};

use super::checks::Problem;

/// Describes a problem. `leader_of` returns the server that has led a term so far.
pub fn in_lab_words(problem: &Problem, leader_of: impl Fn(Term) -> Option<ServerId>) -> String {
    match *problem {
        Problem::TermDecreased { server, from, to } => format!(
            "The term of {server} decreased from {from} to {to}. A server never lowers currentTerm, and saves it with persist() before it sends anything (§5.1)."
        ),
        Problem::VoteChanged { server, term, from, to: Some(to) } if leader_of(term) == Some(to) => format!(
            "{server} voted for {from} in term {term}, and later also for {to}, which had already won this term. This late vote elects no second leader, but it shows that votedFor can change within a term (Figure 2)."
        ),
        Problem::VoteChanged { server, term, from, to: Some(to) } => format!(
            "{server} voted for both {from} and {to} in term {term}, so this term can get two leaders. A server keeps votedFor for the whole term, and saves it with persist() before it replies (§5.2)."
        ),
        Problem::AppliedAgain { server, index, applied } if index > Index(0) => format!(
            "{server} sent index {index} on applyCh after index {applied}. A server sends each entry once, in the order of the log, and none that its snapshot covers (§5.3)."
        ),
        Problem::Skipped { server, index, skipped } => format!(
            "{server} sent index {index} on applyCh and skipped index {skipped}. A server sends all entries in the order of the log, or first a snapshot that covers them (§5.3, §7)."
        ),
        Problem::NotRestored { server, snapshot } => format!(
            "{server} restarted without its snapshot at index {snapshot}. Snapshot and InstallSnapshot save the snapshot in the Persister, and each later save keeps it (§7)."
        ),
        Problem::RestoredOld { server, index, applied } => format!(
            "{server} sent the snapshot at index {index} on applyCh after index {applied}. A server ignores a snapshot that is older than what it has applied (§7)."
        ),
        // `lacks_first` is cleared, because its text is advice about a report, which the student never sees.
        Problem::RemovedApplied { server, last, applied, .. } => {
            Problem::RemovedApplied { server, last, applied, lacks_first: false }.to_string()
        }
        _ => problem.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_second_vote_is_harmless_only_if_it_goes_to_the_elected_leader() {
        let problem =
            Problem::VoteChanged { server: ServerId(2), term: Term(4), from: ServerId(1), to: Some(ServerId(3)) };
        for (leader, expected) in [(None, "two leaders"), (Some(1), "two leaders"), (Some(3), "no second leader")] {
            assert!(in_lab_words(&problem, |_| leader.map(ServerId)).contains(expected), "{leader:?}");
        }
    }
}

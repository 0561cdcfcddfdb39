//! The ways in which a run with programs fails, and the message for each.

use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::fmt;

use raft_core::{Index, Position, ServerId, Term, Time};
use raft_sim_scenario::programs::contract::Fault;

use crate::checks::linearizability::Asked;
use crate::programs::storm::Storm;

/// The reason why a run failed.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Problem {
    /// A program cannot go on.
    Program {
        /// Its server.
        server: ServerId,
        /// The reason.
        fault: Fault,
    },
    /// Two servers lead one term (§5.2).
    TwoLeaders {
        /// The term.
        term: Term,
        /// The first leader.
        first: ServerId,
        /// The second leader.
        second: ServerId,
    },
    /// The term of a server became smaller (§5.1).
    TermDecreased {
        /// The server.
        server: ServerId,
        /// The term before.
        from: Term,
        /// The term now.
        to: Term,
    },
    /// The vote of a server changed within a term (§5.2).
    VoteChanged {
        /// The server.
        server: ServerId,
        /// The term.
        term: Term,
        /// The vote before.
        from: ServerId,
        /// The vote now.
        to: Option<ServerId>,
    },
    /// A server has the vote of an earlier term in a new one (§5.1).
    VoteKept {
        /// The server.
        server: ServerId,
        /// The new term.
        term: Term,
        /// The vote.
        vote: ServerId,
        /// The term of the vote.
        of: Term,
    },
    /// A server started its election timer again after it refused a vote (§5.2).
    TimerReset {
        /// The server.
        server: ServerId,
        /// The term.
        term: Term,
        /// The candidate that did not get the vote.
        candidate: ServerId,
        /// The vote in this term.
        vote: ServerId,
    },
    /// Two logs have the same entry and differ before it (§5.3).
    LogsDiffer {
        /// The server with the second log.
        server: ServerId,
        /// The index of the common entry.
        index: Index,
        /// The term of the common entry.
        term: Term,
        /// The term of the entry before it in this log, and in the other one.
        before: (Term, Term),
        /// The leader that this server follows, and its term; `None` for a log that comes from the disk.
        leader: Option<(ServerId, Term)>,
    },
    /// A server voted for a candidate whose log is older than its own (§5.4.1).
    VoteForOldLog {
        /// The server.
        server: ServerId,
        /// The term.
        term: Term,
        /// The candidate.
        candidate: ServerId,
        /// The end of the server's log.
        ours: Position,
        /// The end of the candidate's log.
        theirs: Position,
    },
    /// A server leads without the votes of a majority (§5.2).
    NotElected {
        /// The server.
        server: ServerId,
        /// The term.
        term: Term,
        /// The number of votes.
        votes: usize,
        /// The necessary number.
        need: usize,
    },
    /// A server applied an entry that is not committed (§5.3, §5.4.2).
    NotCommitted {
        /// The server.
        server: ServerId,
        /// The index of the entry.
        index: Index,
        /// The term of the entry.
        term: Term,
        /// The number of servers that stored it.
        copies: usize,
        /// The necessary number.
        need: usize,
        /// The message that made the server apply it, if it shows the mistake.
        cause: Option<Unchecked>,
    },
    /// Two servers applied different commands (§5.4.3).
    AppliedDifferently {
        /// The server that applied the second one.
        server: ServerId,
        /// The index and the command that another server applied as the next one.
        expected: (Index, Arc<str>),
        /// The index and the command of this server.
        found: (Index, Arc<str>),
    },
    /// A server applied a command at an index that is not after the previous one.
    AppliedAgain {
        /// The server.
        server: ServerId,
        /// The index.
        index: Index,
        /// The index up to which it had applied the log.
        applied: Index,
    },
    /// A server removed entries from its log that it had applied (§5.4.3).
    RemovedApplied {
        /// The server.
        server: ServerId,
        /// The last index of its log.
        last: Index,
        /// The index up to which it had applied the log.
        applied: Index,
        /// True if the report may lack the start of the log: it has no `log_first`, and there was a snapshot.
        lacks_first: bool,
    },
    /// A server skipped a command that other servers applied (§5.3).
    Skipped {
        /// The server.
        server: ServerId,
        /// The index of the command that it applied.
        index: Index,
        /// The index of the command that it skipped.
        skipped: Index,
    },
    /// A server went on after a restart without its snapshot (§7).
    NotRestored {
        /// The server.
        server: ServerId,
        /// The index of the snapshot.
        snapshot: Index,
    },
    /// A server restored a snapshot that is older than its state machine (§7).
    RestoredOld {
        /// The server.
        server: ServerId,
        /// The index of the snapshot.
        index: Index,
        /// The index up to which it had applied the log.
        applied: Index,
    },
    /// A server applied a command that no client sent.
    UnknownCommand {
        /// The server.
        server: ServerId,
        /// The command.
        command: Arc<str>,
    },
    /// A server restored data that is no snapshot.
    UnknownSnapshot {
        /// The server.
        server: ServerId,
        /// The index of the snapshot.
        index: Index,
    },
    /// No order of the requests explains the answers (§8).
    NotLinearizable(Vec<Asked>),
    /// A server repeats an action again and again.
    Storm(Storm),
    /// The servers need too many inputs.
    Endless {
        /// The limit.
        inputs: usize,
        /// The server that got the last one.
        server: ServerId,
        /// The input before it.
        last: String,
    },
    /// A condition of the scenario does not hold in time.
    Expected {
        /// The condition.
        condition: String,
        /// The state instead.
        found: String,
        /// The typical mistake that the steps of the run show.
        cause: Option<PossibleCause>,
    },
    /// The scenario needs a certain leader, and the servers elected another one. Every Raft may do so.
    OtherLeader {
        /// The server that the scenario needs.
        server: ServerId,
        /// The leader.
        leader: ServerId,
    },
    /// An action of the scenario is not possible.
    Impossible {
        /// The action.
        action: String,
        /// The reason.
        reason: String,
    },
}

/// A message after which a server applied an entry that is not committed.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Unchecked {
    /// The leader has another entry at this index, or none.
    OfLeader {
        /// The leader.
        leader: ServerId,
        /// The type of the message.
        message: String,
        /// The term of the leader's entry.
        theirs: Option<Term>,
    },
    /// The sender has not stored the entry.
    OfFollower {
        /// The sender.
        from: ServerId,
        /// The type of the message.
        message: String,
    },
}

impl fmt::Display for Unchecked {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Unchecked::OfLeader { leader, message, theirs } => {
                write!(f, "It did so after the message {message} from {leader}, whose log has ")?;
                match theirs {
                    Some(term) => write!(f, "an entry of term {term} there.")?,
                    None => f.write_str("no entry there.")?,
                }
                f.write_str(" A server first checks that its log has the previous entry of the message, also of a heartbeat, and commits only entries up to the last one of the message.")
            }
            Unchecked::OfFollower { from, message } => write!(
                f,
                "It did so after the message {message} from {from}, whose log does not have the entry. Either the leader counts more than {from} confirmed: matchIndex is the last index of the message that {from} answered, and not the end of the leader's log. Or {from} confirms entries that it lacks: a follower checks the previous entry of each message, also of a heartbeat."
            ),
        }
    }
}

impl Problem {
    /// Returns true if the run says nothing about the program: the scenario needs a course of events that a correct
    /// Raft does not have to take.
    pub fn is_of_scenario(&self) -> bool {
        matches!(self, Problem::OtherLeader { .. } | Problem::Impossible { .. })
    }

    /// Returns the kind of the problem. A shorter scenario that fails with the same kind shows the same mistake.
    pub fn kind(&self) -> &'static str {
        match self {
            Problem::Program { fault, .. } => fault.kind,
            Problem::TwoLeaders { .. } => "two leaders in one term",
            Problem::TermDecreased { .. } => "a term decreased",
            Problem::VoteChanged { .. } => "a vote changed",
            Problem::VoteKept { .. } => "vote kept in a new term",
            Problem::TimerReset { .. } => "timer reset by a refused vote",
            Problem::LogsDiffer { .. } => "logs differ",
            Problem::VoteForOldLog { .. } => "vote for an older log",
            Problem::NotElected { .. } => "leader without a majority",
            Problem::NotCommitted { .. } => "applied before it was committed",
            Problem::AppliedDifferently { .. } => "different commands applied",
            Problem::AppliedAgain { .. } => "applied out of order",
            Problem::RemovedApplied { .. } => "applied entries removed",
            Problem::Skipped { .. } => "command skipped",
            Problem::NotRestored { .. } => "snapshot not restored",
            Problem::RestoredOld { .. } => "old snapshot restored",
            Problem::UnknownCommand { .. } => "unknown command",
            Problem::UnknownSnapshot { .. } => "unknown snapshot",
            Problem::NotLinearizable(_) => "not linearizable",
            Problem::Storm(_) => "no rest",
            Problem::Endless { .. } => "too many inputs",
            Problem::Expected { .. } => "no progress",
            Problem::OtherLeader { .. } => "other leader",
            Problem::Impossible { .. } => "impossible action",
        }
    }
}

/// A typical mistake that the steps of a failed run show.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct PossibleCause {
    /// The time of the step that shows it.
    pub at: Time,
    /// The mistake, as a clause.
    pub clause: String,
}

/// Returns the sentence about a possible cause, with the space before it. It is empty without a cause.
pub fn cause_sentence(cause: Option<&PossibleCause>) -> String {
    cause.map(|cause| alloc::format!(" A possible cause: {}.", cause.clause)).unwrap_or_default()
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Problem::Program { server, fault } if fault.text.starts_with(&alloc::format!("{server} ")) => {
                f.write_str(&fault.text)
            }
            Problem::Program { server, fault } => write!(f, "{server}: {}", fault.text),
            Problem::TwoLeaders { term, first, second } => {
                write!(f, "Two leaders in one term: {first} and {second} are both leaders of term {term} (§5.2).")
            }
            Problem::TermDecreased { server, from, to } => write!(
                f,
                "The term of {server} decreased from {from} to {to}. A server never lowers its term, and stores it on disk before it sends a message (§5.1)."
            ),
            Problem::VoteChanged { server, term, from, to: Some(to) } => {
                write!(f, "{server} voted for both {from} and {to} in term {term} (§5.2).")
            }
            Problem::VoteChanged { server, term, from, to: None } => write!(
                f,
                "{server} voted for {from} in term {term} and forgot this vote. A server keeps its vote for the whole term, and stores it on disk before it answers (§5.2)."
            ),
            Problem::VoteForOldLog { server, term, candidate, ours, theirs } => write!(
                f,
                "{server} voted for {candidate} in term {term}, although {candidate}'s log is older: it ends at {theirs}, and {server}'s log at {ours}. A candidate names its last entry, and a voter compares it with its own (§5.4.1)."
            ),
            Problem::NotElected { server, term, votes, need } => {
                write!(f, "{server} leads term {term} with {votes} of {need} necessary votes (§5.2).")
            }
            Problem::VoteKept { server, term, vote, of } => write!(
                f,
                "{server} is in term {term} and still has its vote of term {of}, for {vote}. A server begins each term without a vote (§5.1, Figure 2)."
            ),
            Problem::TimerReset { server, term, candidate, vote } => write!(
                f,
                "{server} refused its vote to {candidate} in term {term}, because it had voted for {vote}, and started its election timer again. A server starts this timer only when it grants a vote, gets a message from the leader of its term, or starts an election (§5.2, Figure 2)."
            ),
            Problem::NotCommitted { server, index, term, copies, need, cause } if copies < need => {
                write!(
                    f,
                    "{server} applied index {index} (term {term}) before it was committed: {copies} of {need} necessary servers had stored it (§5.3)."
                )?;
                match cause {
                    Some(cause) => write!(f, " {cause}"),
                    None => Ok(()),
                }
            }
            Problem::NotCommitted { server, index, term, .. } => write!(
                f,
                "{server} applied index {index} (term {term}) before it was committed. Copies of an entry from an earlier term do not count (§5.4.2, Figure 8)."
            ),
            Problem::LogsDiffer { server, index, term, before: (before, _), leader: None } if before > term => write!(
                f,
                "The log of {server} has an entry of term {term} at index {index}, after an entry of term {before}. A server that replaces a conflicting entry removes all entries after it, also from its disk (§5.3)."
            ),
            Problem::LogsDiffer { server, index, term, .. } => write!(
                f,
                "The log of {server} has the same entry as another log at index {index} (term {term}), and another entry before it (§5.3)."
            ),
            Problem::AppliedDifferently { server, expected: (at, wanted), found: (index, command) }
                if wanted == command =>
            {
                write!(
                    f,
                    "{server} applied \"{command}\" at index {index}, and another server applied it at index {at}. At each index, all servers apply the same command (§5.4.3)."
                )
            }
            Problem::AppliedDifferently { server, expected: (at, wanted), found: (index, command) } => write!(
                f,
                "{server} applied \"{command}\" at index {index}, but the next command must be \"{wanted}\", which was applied at index {at} earlier in this run. All servers apply the same commands in the same order (§5.4.3)."
            ),
            Problem::AppliedAgain { server, index: Index(0), .. } => {
                write!(f, "{server} applied index 0. The first entry of the log has index 1.")
            }
            Problem::AppliedAgain { server, index, applied } => write!(
                f,
                "{server} applied index {index} after index {applied}. A server applies each entry once, in the order of the log (§5.3)."
            ),
            Problem::RemovedApplied { server, last, applied, lacks_first: true } => write!(
                f,
                "The reported log of {server} ends at index {last}, and {server} had applied index {applied}. After a snapshot, the report needs the index of the first entry in \"log\": \"log_first\"."
            ),
            Problem::RemovedApplied { server, last, applied, lacks_first: false } => write!(
                f,
                "The log of {server} ends at index {last}, and {server} had applied index {applied}. A server removes only entries that conflict with the leader's log (§5.3)."
            ),
            Problem::Skipped { server, index, skipped } => write!(
                f,
                "{server} applied index {index} and skipped the command at index {skipped}. A server applies all commands in the order of the log (§5.3). If the server got a snapshot of them, it first needs the effect \"restore\" (§7)."
            ),
            Problem::NotRestored { server, snapshot } => write!(
                f,
                "{server} restarted and did not restore its snapshot at index {snapshot}. After a restart, the state machine is empty. The answer to \"start\" needs the effect \"restore\" with the snapshot from the disk (§7)."
            ),
            Problem::RestoredOld { server, index, applied } => write!(
                f,
                "{server} restored the snapshot at index {index} after it had applied index {applied}. A server ignores an old snapshot (§7)."
            ),
            Problem::UnknownCommand { server, command } => {
                write!(f, "{server} applied \"{command}\". No client sent this command.")
            }
            Problem::UnknownSnapshot { server, index } => write!(
                f,
                "{server} restored data at index {index} that is not the data of a snapshot at this index (§7)."
            ),
            Problem::NotLinearizable(asked) => {
                write!(
                    f,
                    "The answers to the clients are not linearizable (§8). No order of these requests explains all answers:"
                )?;
                asked.iter().try_for_each(|asked| write!(f, "\n    {asked}"))
            }
            Problem::Storm(storm) => storm.fmt(f),
            Problem::Endless { inputs, server, last } => {
                write!(
                    f,
                    "The run is not at its end after {inputs} inputs. The last one went to {server}, after {last}."
                )
            }
            Problem::Expected { condition, found, cause } => {
                write!(f, "The scenario expects \"{condition}\", but {found}.{}", cause_sentence(cause.as_ref()))
            }
            Problem::OtherLeader { server, leader } => {
                write!(f, "This scenario needs {server} as the leader, and the servers elected {leader}.")
            }
            Problem::Impossible { action, reason } => write!(f, "The action \"{action}\" is not possible: {reason}."),
        }
    }
}

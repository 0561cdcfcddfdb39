//! The short sentence of an event, for lessons, the game and the whiteboard.
//!
//! Like a line of the event list, it says only what its record shows, so it holds with each broken rule.
//!
//! A lesson reveals the picture in *parts*, such as `Terms` or `Logs`, and a sentence mentions only those that are
//! shown. With `Names`, messages have the paper's names, and sentences also give reasons.

use raft_core::{AppendRefusal, Cause, Index, Note, ServerId, StepDown, VoteRefusal};
use raft_sim_engine::world::client::Verdict;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::kv_store::{ClientId, Operation, Outcome};
use raft_sim_engine::world::network::Loss;
use raft_sim_picture::moment::RaftPart::{Commits, Copies, Logs, Names, Terms, Timers};
use raft_sim_picture::moment::ShownParts;
use raft_sim_picture::text::value as key_value;
use raft_sim_scenario::Protocol;
use raft_sim_scenario::text::Text;

use super::{decisions, line, vote_refusal};

/// Returns the short sentence of an event; `None` for a detail, or if these parts have no words for the event.
pub fn brief(record: &Record, parts: ShownParts, protocol: Protocol) -> Option<Text> {
    let for_beginners = |plain: Text| if parts.has(Names) { line(record).text } else { plain };

    Some(match &record.what {
        what if is_filler(what) => return None,
        What::Decided(server, note) => return decision(*server, note, parts),

        What::Crashed(..) => line(record).text,
        What::Wiped(server) => text!("{server} loses its disk.", server),
        What::Restarted(server) => text!("{server} restarts.", server),
        What::ClockRuns(server, _) => for_beginners(text!("The clock of {server} changes its speed.", server)),

        What::Cut(links) if !links.is_empty() => for_beginners(text!("The network is cut.")),
        What::Partitioned(groups) if groups.len() > 1 => for_beginners(text!("The network is cut.")),
        What::Healed(links) if links.is_empty() => text!("The network is healed."),
        What::Healed(_) => for_beginners(text!("A link is healed.")),
        What::Lost(trip, Loss::Dropped | Loss::Chance) => {
            for_beginners(text!("A message from {from} to {to} is lost.", from = trip.from, to = trip.to))
        }

        // In Multi-Paxos, a candidate has this timer too, and may send nothing.
        What::Heartbeats(leader) if parts.has(Timers) && protocol == Protocol::Raft => {
            text!("{leader} sends heartbeats.", leader)
        }

        What::Asks { client, server, operation: Operation::Set { key, value }, .. } => {
            text!("{client} sends {write} to {server}.", client, write = key_value(key, Some(value)), server)
        }
        What::Asks { client, server, operation: Operation::Get { key }, .. } => {
            text!("{client} asks {server} for {key}.", client, server, key = Text::literal(key))
        }
        What::Ended { client, operation, verdict } => return answer(*client, operation, verdict),
        _ => return None,
    })
}

/// Returns true for the requests with which the whiteboard writes entries that its author has only drawn.
pub(super) fn is_filler(what: &What) -> bool {
    matches!(what, What::Asks { operation, .. } | What::Ended { operation, .. } if *operation == Operation::filler())
}

fn answer(client: ClientId, operation: &Operation, verdict: &Verdict) -> Option<Text> {
    Some(match verdict {
        Verdict::Ok(Outcome::Done) => text!("{client} hears “saved”.", client),
        Verdict::Ok(Outcome::Value(value)) => {
            text!("{client} hears {value}.", client, value = key_value(operation.key(), value.as_deref()))
        }
        // A read also fails without any refusal.
        Verdict::Failed if !operation.is_read() => text!("The request of {client} is refused.", client),
        Verdict::Failed | Verdict::Unknown => text!("{client} gets no result.", client),
        _ => return None,
    })
}

/// Returns the sentence of a decision. Of the arms for one note, the first whose part is shown wins.
fn decision(server: ServerId, note: &Note, parts: ShownParts) -> Option<Text> {
    let has = |part| parts.has(part);
    let as_in_the_story = || decisions::decision(server, note).text;

    Some(match *note {
        Note::Campaigns { term, .. } if has(Terms) => {
            text!("{server} starts an election for term {term}, and asks for votes.", server, term)
        }
        Note::Campaigns { cause: Cause::Timeout, .. } if has(Timers) => {
            text!("The timer of {server} runs out.", server)
        }
        Note::GrantsVote { .. } if has(Terms) => as_in_the_story(),
        Note::RefusesVote { to: candidate, reason } if has(Names) => {
            let reason = plain_vote_refusal(server, reason);
            text!("{voter} does not vote for {candidate}: {reason}.", voter = server, candidate, reason)
        }
        Note::RefusesVote { to: candidate, .. } if has(Terms) => {
            text!("{voter} does not vote for {candidate}.", voter = server, candidate)
        }

        Note::Leads { term, ref votes } if has(Terms) => match repeated_voter(votes) {
            Some(voter) => text!(
                "{server} counts the vote of {voter} again, and becomes the leader of term {term}.",
                server,
                voter,
                term
            ),
            None => text!("{server} becomes the leader of term {term}.", server, term),
        },
        Note::Leads { .. } if has(Timers) => text!("{server} takes over.", server),
        Note::StepsDown { led: true, reason: StepDown::LostQuorum { .. } } if has(Terms) => {
            text!("{server} hears no majority, and steps down.", server)
        }
        Note::StepsDown { led: true, .. } if has(Names) => as_in_the_story(),
        Note::StepsDown { led: true, .. } if has(Terms) => text!("{server} steps down.", server),

        Note::Stores { .. } | Note::Truncates { .. } if has(Logs) => as_in_the_story(),
        Note::Stores { .. } if has(Copies) => text!("{server} gets a copy.", server),
        Note::RefusesAppend { from, reason } if has(Names) => {
            plain_append_refusal(server, from, reason).unwrap_or_else(as_in_the_story)
        }
        Note::RefusesAppend { from, .. } if has(Logs) => text!("{server} rejects a message of {from}.", server, from),
        Note::Commits { index, .. } if has(Commits) => text!("{server} commits entry {index}.", server, index),
        _ => return None,
    })
}

fn repeated_voter(votes: &[ServerId]) -> Option<ServerId> {
    votes.iter().enumerate().find(|(position, voter)| votes[..*position].contains(voter)).map(|(_, voter)| *voter)
}

/// Returns the reason for a rejected vote without the notation `4@2`.
fn plain_vote_refusal(voter: ServerId, reason: VoteRefusal) -> Text {
    match reason {
        VoteRefusal::LogBehind { theirs, ours } if theirs.index > Index(0) && theirs.term < ours.term => {
            text!("the last entry of {voter} has a newer term", voter)
        }
        VoteRefusal::LogBehind { theirs, ours } if theirs < ours => {
            text!("the log of {voter} is more up to date", voter)
        }
        _ => vote_refusal(voter, &reason).0,
    }
}

/// Returns a failed consistency check without the notation `4@2`; `None` for any other reason, such as an edited rule.
fn plain_append_refusal(server: ServerId, leader: ServerId, reason: AppendRefusal) -> Option<Text> {
    Some(match reason {
        AppendRefusal::Missing { previous, last } if last < previous.index => text!(
            "{server} rejects the AppendEntries of {leader}: {server} lacks entry {index}.",
            server,
            leader,
            index = previous.index
        ),
        AppendRefusal::Conflict { previous, ours } if ours != previous.term => text!(
            "{server} rejects the AppendEntries of {leader}: entry {index} of {server} has another term.",
            server,
            leader,
            index = previous.index
        ),
        _ => return None,
    })
}

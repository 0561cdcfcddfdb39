//! The most important of several events, such as those of a move or those between two stops.

use alloc::vec::Vec;

use raft_core::{NotYet, Note};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_picture::moment::ShownParts;
use raft_sim_scenario::Protocol;
use raft_sim_scenario::text::Text;

use super::brief::{brief, is_filler};
use super::line;

/// The importance of an event, from low to high.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Arrival,
    Detail,
    Knowledge,
    Count,
    Progress,
    Change,
    Setback,
    Upheaval,
    Answer,
    Violation,
}

/// Returns at most `count` of the most important records, in the order in which they happened.
pub fn headlines<'r>(records: impl IntoIterator<Item = &'r Record>, count: usize) -> Vec<&'r Record> {
    let records: Vec<&Record> = records.into_iter().collect();
    let mut chosen: Vec<usize> = Vec::new();
    for _ in 0..count {
        let candidates = (0..records.len()).filter(|&index| is_news(&records, index, &chosen));
        // Of equally important events this takes the last, whose result the picture still shows.
        let Some(best) = candidates.max_by_key(|&index| rank(&records[index].what)) else { break };
        chosen.insert(chosen.partition_point(|&earlier| earlier < best), best);
    }

    chosen.into_iter().map(|index| records[index]).collect()
}

/// Returns true if a record is worth telling beside those that are already chosen.
fn is_news(records: &[&Record], index: usize, chosen: &[usize]) -> bool {
    let what = &records[index].what;

    // A bare arrival is told only if nothing else has happened.
    let min_rank = if chosen.is_empty() { Rank::Arrival } else { Rank::Detail };
    if rank(what).is_none_or(|rank| rank < min_rank) {
        return false;
    }

    let is_repeat = chosen.iter().any(|&other| records[other].what == *what);
    !is_repeat && !is_reversed(what, &records[index..])
}

/// Returns the sentence of any event, for a reader who knows all parts of Raft.
pub fn headline(record: &Record, protocol: Protocol) -> Text {
    brief(record, ShownParts::default(), protocol).or_else(|| delay(&record.what)).unwrap_or_else(|| line(record).text)
}

/// Returns the [`headline`] with what only the worlds around its move show: the losses of a crash, or a second vote.
pub fn headline_between(record: &Record, before: &World, after: &World) -> Text {
    harm(&record.what, before, after).unwrap_or_else(|| headline(record, after.protocol()))
}

fn harm(what: &What, before: &World, after: &World) -> Option<Text> {
    let server = what.subject()?.server()?;
    let before = before.server(server)?;
    let after = after.server(server)?;

    Some(match (what, before.voted_for()) {
        (What::Crashed(..), _) if after.log().last_index() < before.log().last_index() => {
            text!("{server} crashes, and loses entries.", server)
        }
        (What::Crashed(..), Some(candidate)) if after.voted_for().is_none() => {
            text!("{server} crashes, and forgets its vote for {candidate}.", server, candidate)
        }
        (What::Decided(_, Note::GrantsVote { to, .. }), Some(other))
            if other != *to && before.term() == after.term() =>
        {
            text!("{server} votes for {to}, although it has voted for {other} in this term.", server, to, other)
        }
        _ => return None,
    })
}

/// Returns the reason why a leader does not commit or answer yet.
fn delay(what: &What) -> Option<Text> {
    let What::Decided(server, note) = what else { return None };
    Some(match *note {
        Note::NotCommitted { at, why: NotYet::TooFewCopies { have, need } } => text!(
            "{server} counts {have} of {need} required copies of entry {index}.",
            server,
            have,
            need,
            index = at.index
        ),
        Note::NotCommitted { at, why: NotYet::OldTerm { entry, current } } if entry < current => text!(
            "{server} does not commit entry {index} by its copies: the entry is from an older term.",
            server,
            index = at.index
        ),
        Note::HoldsRead { .. } => {
            text!("{server} does not answer yet: it first asks a majority if it is still the leader.", server)
        }
        _ => return None,
    })
}

/// Returns true if a server rejects a candidate for which it votes later.
fn is_reversed(what: &What, later: &[&Record]) -> bool {
    let What::Decided(voter, Note::RefusesVote { to: candidate, .. }) = *what else { return false };
    later.iter().any(|record| match record.what {
        What::Decided(id, Note::GrantsVote { to, .. }) => id == voter && to == candidate,
        _ => false,
    })
}

/// Returns `None` for an event that is never a headline.
fn rank(what: &What) -> Option<Rank> {
    Some(match what {
        _ if is_filler(what) => return None,
        What::Violates(_) => Rank::Violation,
        What::Ended { .. } => Rank::Answer,
        What::Crashed(..) | What::Restarted(_) | What::Paused(_) | What::Resumed(_) => Rank::Upheaval,
        What::Wiped(_) | What::LostEntries { .. } | What::ForgotVote { .. } | What::IsOnlyMember(_) => Rank::Upheaval,
        What::Cut(_) | What::Partitioned(_) | What::Healed(_) => Rank::Setback,
        What::Asks { .. } => Rank::Change,
        What::Decided(_, note) => return rank_of_decision(note),
        What::Paxos(..) => Rank::Progress,
        What::Lost(..) | What::Duplicated(_) | What::Heartbeats(_) => Rank::Detail,
        What::Arrived(trip) if trip.from.server().is_some() && trip.to.server().is_some() => Rank::Arrival,
        _ => return None,
    })
}

fn rank_of_decision(note: &Note) -> Option<Rank> {
    Some(match note {
        // These go without saying after the start of an election, or after a client's request.
        Note::CountsVote { have: 1, .. }
        | Note::AppendsCommand { .. }
        | Note::NotCommitted { why: NotYet::TooFewCopies { have: 1, .. }, .. } => return None,
        Note::Leads { .. } => Rank::Upheaval,
        Note::RefusesVote { .. } | Note::Truncates { .. } | Note::StepsDown { led: true, .. } => Rank::Setback,
        Note::Campaigns { .. } | Note::AsksFirst { .. } | Note::GrantsVote { .. } | Note::HandsOver { .. } => {
            Rank::Change
        }
        Note::Stores { .. }
        | Note::ChangesMembers { .. }
        | Note::TakesSnapshot { .. }
        | Note::InstallsSnapshot { .. } => Rank::Change,
        Note::Commits { .. } | Note::RefusesAppend { .. } | Note::HoldsRead { .. } => Rank::Progress,
        Note::NotCommitted { .. } | Note::CountsVote { .. } => Rank::Count,
        Note::StepsDown { .. } | Note::Follows { .. } | Note::LearnsCommit { .. } => Rank::Knowledge,
        _ => Rank::Detail,
    })
}

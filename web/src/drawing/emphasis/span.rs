//! The entries that a record is about.
//!
//! Most records name only indexes, but an entry is an index and a term. The missing terms come from the present logs.

use raft_core::compact::SortedMap;
use raft_core::{Index, Note, Position, ServerId, Term};
use raft_paxos::Note::{Promises, Replaces, TakesOver};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, Trip, What};

/// A range of indexes in one server's log.
#[derive(Clone, Copy)]
pub struct Span {
    server: ServerId,
    first: Index,
    last: Index,
    /// The term of the last entry, if the record or its message has it.
    last_term: Option<Term>,
}

/// The commit index of each server, according to the records so far.
type CommitIndexes = SortedMap<ServerId, Index>;

impl Span {
    /// Returns the entries of a record. `cause` is the message behind its event. Call it for the records in order,
    /// because a commit covers all entries since the previous one.
    pub fn of(record: &Record, cause: Option<Trip>, commits: &mut CommitIndexes) -> Option<Span> {
        match &record.what {
            What::Decided(server, note) => Span::of_note(*server, note, cause, commits),
            What::Paxos(
                server,
                Promises { first, last, .. } | TakesOver { first, last, .. } | Replaces { first, last, .. },
            )
            | What::Applied { server, first, last }
            | What::LostEntries { server, first, last } => {
                Some(Span { server: *server, first: *first, last: *last, last_term: None })
            }
            What::Restarted(server) => {
                commits.insert(*server, Index(0));
                None
            }
            _ => None,
        }
    }

    fn of_note(server: ServerId, note: &Note, cause: Option<Trip>, commits: &mut CommitIndexes) -> Option<Span> {
        let entry = |at: &Position| Span { server, first: at.index, last: at.index, last_term: Some(at.term) };
        let range = |first, last| Span { server, first, last, last_term: None };

        Some(match note {
            Note::AppendsCommand { at }
            | Note::AppendsNoop { at }
            | Note::ChangesMembers { at, .. }
            | Note::NotCommitted { at, .. } => entry(at),
            Note::Stores { first, last } => {
                let last_sent = cause.map(|trip| trip.gist.last()).filter(|sent| sent.index == *last);
                Span { last_term: last_sent.map(|sent| sent.term), ..range(*first, *last) }
            }
            Note::Truncates { from, last, .. } if from.index == *last => entry(from),
            Note::Truncates { from, last, .. } => range(from.index, *last),
            Note::Commits { index, .. } | Note::LearnsCommit { index } => {
                let previous_commit = commits.insert(server, *index).unwrap_or(index.previous());
                range(previous_commit.next(), *index)
            }
            Note::Matches { matched, .. } => range(*matched, *matched),
            _ => return None,
        })
    }

    pub fn contains(self, world: &World, at: Position) -> bool {
        if at.index < self.first || at.index > self.last {
            return false;
        }
        match self.last_term {
            Some(term) => shares_log(world, Position { term, index: self.last }, at),
            // An entry that is no longer in the log can have had any term.
            None => self.present_term(world, at.index).is_none_or(|term| term == at.term),
        }
    }

    /// Returns its entries, without those whose term is unknown.
    pub fn entries(self, world: &World) -> impl Iterator<Item = Position> {
        let known_last = self.last_term.map(|term| Position { term, index: self.last });
        let needs_log = move |index: &Index| known_last.is_none() || *index != self.last;
        let from_log = move |index| Some(Position { term: self.present_term(world, index)?, index });
        Index::all(self.first..=self.last).filter(needs_log).filter_map(from_log).chain(known_last)
    }

    fn present_term(self, world: &World, index: Index) -> Option<Term> {
        world.server(self.server)?.log().term(index)
    }
}

/// Returns true if a log with the entry `last` also contains `earlier`, or if no present log rules that out. By Log
/// Matching, every log with `last` gives the same answer (§5.3).
pub fn shares_log(world: &World, last: Position, earlier: Position) -> bool {
    if earlier.index == last.index {
        return earlier.term == last.term;
    }

    let log = world.servers().iter().map(|server| server.log()).find(|log| log.holds(last));
    earlier.term <= last.term && log.and_then(|log| log.term(earlier.index)).is_none_or(|term| term == earlier.term)
}

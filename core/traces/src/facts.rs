//! The statements that the readers of all formats make about servers.

use raft_core::{Index, Payload, Position, ServerId, Term};

use super::Moment;

/// An event of a server, according to a line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Event {
    /// The server is in this term.
    Term(Term),
    /// The server voted in a term.
    Vote(Term, ServerId),
    /// The server is the leader of a term; `None` means its current term.
    Leads(Option<Term>),
    /// The server stored an entry. This removes an entry of another term at the index, and all entries after it. The
    /// value may be missing.
    Append(Position, Option<Payload>),
    /// The entries from this index on were removed.
    Truncate(Index),
    /// The server's commit index.
    Commit(Index),
    /// The server applied an entry.
    Apply(Index, Option<Term>),
    /// A snapshot replaced the log up to this position.
    Snapshot(Position),
    /// The log has only a snapshot up to this position, although the server had a newer one.
    OlderSnapshot(Position),
    /// The server stopped. Its next lines describe the content of its disk.
    Crash,
    /// The server restarted. Its next lines describe the content of its disk.
    Restart,
    /// A restart that cannot be the start of a new server with the same name: see [`crate::clusters`].
    Comeback,
    /// From here on the log does not contain every entry.
    EntriesHidden,
    /// All lines are from one cluster, even if its servers return to earlier states.
    OneCluster,
    /// A line of the server contains this term.
    Mentions(Term),
    /// The server asks for votes or pre-votes in a term.
    Campaigns(Term),
    /// The server is no longer the leader.
    Follows,
    /// Consul names the server as the new leader. The line has no term, and another name than the lines of Raft.
    Announced,
    /// The server knows no leader.
    NoLeader,
    /// The server was the leader of the line's writer, which is in the term `until` now.
    Led { term: Option<Term>, until: Term },
}

/// The reliability of a line.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Basis {
    /// A change of state, in the order of the changes.
    Stated,
    /// A line of debug output, which may be late.
    Printed,
    /// A change that may not be on disk yet.
    Unsynced,
    /// A message to another server, which may be late.
    Sent,
    /// A line with a number without a name, which may be the term.
    Guessed,
    /// A line of debug output without the name of its server. The prefix or the file has the name.
    Unnamed,
    /// A conclusion from the line that is valid if the program follows the paper.
    Implied,
}

impl Basis {
    /// Returns true if lines of this kind are nearly in the order of the events.
    pub(crate) fn is_in_order(self) -> bool {
        !matches!(self, Basis::Sent | Basis::Implied)
    }

    /// Returns true if the writer of such a line is the server itself. Any program can state changes or log messages.
    pub(crate) fn is_own_output(self) -> bool {
        self.is_in_order() && self != Basis::Stated
    }
}

/// The Raft group of the lines that name none.
pub(crate) const NO_GROUP: u32 = 0;

/// A statement of a line about a server.
#[derive(Clone, Debug)]
pub(crate) struct Fact {
    pub line: u64,
    pub server: ServerId,
    pub event: Event,
    pub basis: Basis,
    /// The Raft group, or [`NO_GROUP`] if the line names none.
    pub group: u32,
    /// The number of earlier lines that mark the start of another run.
    pub run: u32,
    /// The time of the line, or [`Moment::UNKNOWN`].
    pub at: Moment,
    /// The true time is up to so many microseconds later, because a time stamp has few digits.
    pub slack: i64,
    /// An index into [`crate::LogReader::parts`].
    pub part: usize,
    /// The program that wrote the line, as an index into [`crate::LogReader::writers`].
    pub writer: usize,
}

impl Fact {
    /// Returns the server's term, if the line contains it; otherwise 0.
    pub(crate) fn term(&self) -> Term {
        match &self.event {
            Event::Term(term) | Event::Vote(term, _) | Event::Leads(Some(term)) => *term,
            _ => Term(0),
        }
    }

    /// Returns that term, or the one for which the server asks.
    pub(crate) fn named_term(&self) -> Term {
        if let Event::Campaigns(term) = self.event { term } else { self.term() }
    }

    /// Returns true if the server votes for itself.
    pub(crate) fn is_own_vote(&self) -> bool {
        matches!(self.event, Event::Vote(_, to) if to == self.server)
    }

    /// Returns true if the server starts an election or a pre-vote.
    pub(crate) fn is_candidacy(&self) -> bool {
        self.is_own_vote() || matches!(self.event, Event::Campaigns(_))
    }

    /// Returns true if the line says that the server leads.
    pub(crate) fn names_leader(&self) -> bool {
        matches!(self.event, Event::Leads(_) | Event::Announced)
    }

    /// Returns true if the server has stopped, which a restart also shows.
    pub(crate) fn is_stop(&self) -> bool {
        matches!(self.event, Event::Crash | Event::Restart | Event::Comeback)
    }

    /// Returns true if there is something to check: a term, a vote, a leader or an entry.
    pub(crate) fn is_substantial(&self) -> bool {
        match self.event {
            Event::Term(_) | Event::Vote(..) | Event::Leads(_) => true,
            Event::Append(..) | Event::Truncate(_) | Event::Commit(_) | Event::Apply(..) | Event::Snapshot(_) => true,
            Event::Crash | Event::Restart | Event::EntriesHidden | Event::OneCluster | Event::OlderSnapshot(_) => false,
            Event::Mentions(_) | Event::Campaigns(_) | Event::Follows | Event::NoLeader => false,
            Event::Announced | Event::Led { .. } | Event::Comeback => false,
        }
    }
}

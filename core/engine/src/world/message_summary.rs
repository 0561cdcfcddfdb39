//! The state of a message's sender in a few bytes. The records store it for every message, so that the knowledge of a
//! server can be reconstructed later.

use raft_core::{Index, Message, Position, Term};

use super::network::Parcel;

/// The term and log of a message's sender. Terms and indexes beyond 32 bits read as the highest 32-bit value: no run
/// gets there.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct MessageSummary {
    /// The term, or the serial number of a client's request, which has no term.
    term_or_serial: u32,
    sort: Sort,
    last_term: u32,
    last_index: u32,
    entries: u16,
    pub(super) is_redundant: bool,
}

/// The things that exclude each other in a summary, in one byte.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
enum Sort {
    #[default]
    Other,
    ClientRequest,
    Yes,
    No,
}

impl MessageSummary {
    /// Returns the summary of a message.
    pub fn of(parcel: &Parcel) -> MessageSummary {
        if let Parcel::Request { serial, .. } = parcel {
            return MessageSummary {
                term_or_serial: saturating_u32(*serial),
                sort: Sort::ClientRequest,
                ..Self::default()
            };
        }

        let sort = parcel.agrees().map_or(Sort::Other, |agrees| if agrees { Sort::Yes } else { Sort::No });
        let Parcel::Raft(envelope) = parcel else { return MessageSummary { sort, ..Self::default() } };
        let (last, entries) = match &envelope.message {
            Message::RequestPreVote { last, .. }
            | Message::RequestVote { last, .. }
            | Message::InstallSnapshot { last, .. }
            | Message::StreamOpen { last, .. } => (*last, 0),
            Message::AppendEntries { previous, entries, .. } | Message::StreamEntries { previous, entries, .. } => {
                let index = Index(previous.index.0 + entries.len() as u64);
                let term = entries.last().map_or(previous.term, |entry| entry.term);
                (Position { term, index }, entries.len())
            }
            // The receiver's log matches up to this index, so the receiver knows the term.
            Message::AppendAccepted { matched, .. } | Message::StreamAck { matched, .. } => (without_term(*matched), 0),
            Message::HeartbeatReply { verified, .. } => (without_term(*verified), 0),
            _ => (Position::default(), 0),
        };
        MessageSummary::new(sort, envelope.term, last, entries)
    }

    /// Returns the summary of a vote of Multi-Paxos.
    pub(super) fn of_vote(vote: &raft_paxos::Vote) -> MessageSummary {
        let last = vote.entries.last().map(|entry| Position { term: entry.term, index: vote.last() });
        MessageSummary::new(Sort::Yes, vote.term, last.unwrap_or_default(), vote.entries.len())
    }

    fn new(sort: Sort, term: Term, last: Position, entries: usize) -> MessageSummary {
        MessageSummary {
            term_or_serial: saturating_u32(term.0),
            sort,
            last_term: saturating_u32(last.term.0),
            last_index: saturating_u32(last.index.0),
            entries: entries.try_into().unwrap_or(u16::MAX),
            is_redundant: false,
        }
    }

    /// Returns the sender's term; 0 for messages to or from a client.
    pub fn term(self) -> Term {
        if self.sort == Sort::ClientRequest { Term(0) } else { Term(self.term_or_serial.into()) }
    }

    /// Returns the serial number of a client's request.
    pub fn serial(self) -> Option<u64> {
        (self.sort == Sort::ClientRequest).then_some(self.term_or_serial.into())
    }

    /// Returns true for a reply that says yes, and false for one that says no.
    pub fn agrees(self) -> Option<bool> {
        matches!(self.sort, Sort::Yes | Sort::No).then_some(self.sort == Sort::Yes)
    }

    /// Returns the position in the sender's log that the message mentions: the end of the log, the last sent entry, or
    /// the last entry that matches the receiver's log. In the last case the term is 0, because the receiver knows it.
    pub fn last(self) -> Position {
        Position { term: Term(self.last_term.into()), index: Index(self.last_index.into()) }
    }

    /// Returns the index of the first entry in the message.
    pub fn first(self) -> Option<Index> {
        let before = u64::from(self.last_index).checked_sub(self.entries.into())?;
        (self.entries > 0).then_some(Index(before + 1))
    }

    /// Returns true if the message was delivered by hand to a server that already had its entries.
    pub fn is_redundant(self) -> bool {
        self.is_redundant
    }

    /// Returns true if the message contains the entry at an index.
    pub fn carries(self, index: Index) -> bool {
        self.first().is_some_and(|first| first <= index && index <= self.last().index)
    }
}

fn without_term(index: Index) -> Position {
    Position { term: Term(0), index }
}

fn saturating_u32(number: u64) -> u32 {
    number.try_into().unwrap_or(u32::MAX)
}

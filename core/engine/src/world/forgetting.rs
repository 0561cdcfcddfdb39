//! The entries that the safety checker can forget, so that a long run with snapshots needs bounded memory.
//!
//! An entry that is in no log and in no message can never be stored or applied again. This holds for the entries that
//! every server has compacted, and for the *gap* between the log of a server that is far behind and the other logs.

use alloc::vec::Vec;
use core::ops::Range;

use raft_core::{Envelope, Index, Message};

use super::event_queue::Event;
use super::network::{Flight, Parcel};
use super::node_host::Host;
use crate::world::World;

/// The number of indexes that stay after the end of each log and message. A server that continues an old log with other
/// entries conflicts with these, long before it reaches a gap.
const MARGIN: u64 = 8_192;

impl World {
    /// Lets the checker forget the entries that exist nowhere any more.
    pub(super) fn forget_compacted_entries(&mut self) {
        // The base of a log is the last entry that it has compacted.
        let bases = || self.servers.iter().map(|server| server.disk().log.base().index);
        let lowest = bases().min().unwrap_or_default();
        let highest = bases().max().unwrap_or_default();
        self.checker.forget(lowest);

        self.load.entries_in_gaps = 0;
        if highest.0 - lowest.0 > MARGIN {
            self.forget_gaps(lowest.0..highest.0);
        }
    }

    /// Walks through `indexes`, skips each range of existing entries, and forgets the gaps between these ranges.
    fn forget_gaps(&mut self, indexes: Range<u64>) {
        let existing = self.existing_entries();
        let mut next = indexes.start;
        while next < indexes.end {
            if let Some(range) = existing.iter().find(|range| range.contains(&next)) {
                next = range.end;
                continue;
            }

            let later_starts = existing.iter().map(|range| range.start).filter(|start| *start > next);
            let gap_end = later_starts.min().unwrap_or(indexes.end);
            self.checker.forget_gap(Index(next)..Index(gap_end));
            self.load.entries_in_gaps += gap_end - next;
            next = gap_end;
        }
    }

    /// Returns the indexes of each log and each undelivered message, with the margin.
    fn existing_entries(&self) -> Vec<Range<u64>> {
        let mut ranges: Vec<Range<u64>> = self.flights().into_iter().filter_map(entries_in).collect();
        for server in &self.servers {
            let on_disk = &server.disk().log;
            let last = on_disk.last_index().max(server.log().last_index());
            ranges.push(on_disk.base().index.0..last.0 + MARGIN);

            let Host::Paused(_, inbox) = &server.host else { continue };
            for event in inbox {
                if let Event::Arrival(flight) = event {
                    ranges.extend(entries_in(flight));
                }
            }
        }
        ranges
    }
}

/// Returns the indexes that a message can still bring to a server, with the margin.
fn entries_in(flight: &Flight) -> Option<Range<u64>> {
    // A vote of Multi-Paxos is rare and soon delivered, so it just postpones the forgetting.
    if flight.vote.as_ref().is_some_and(|vote| !vote.entries.is_empty()) {
        return Some(0..u64::MAX);
    }

    let Parcel::Raft(Envelope { message, .. }) = &flight.parcel else { return None };
    match message {
        Message::AppendEntries { previous, entries, .. } | Message::StreamEntries { previous, entries, .. }
            if !entries.is_empty() =>
        {
            Some(previous.index.0..previous.index.0 + entries.len() as u64 + MARGIN)
        }
        Message::InstallSnapshot { last, .. } => Some(last.index.0..last.index.0 + MARGIN),
        _ => None,
    }
}

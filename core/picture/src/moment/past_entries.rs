//! The past of a log: the entries that a server has removed or compacted, and the configuration that an entry has
//! replaced.

use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{Entry, Index, Log, Membership, Payload, Term};

use super::{Moment, ServerState};

/// The number of latest entries among which a configuration is looked for.
const SEARCHED_ENTRIES: u64 = 256;

impl ServerState<'_> {
    /// Returns the last index of its log, or of the entries that it has just removed if that is higher.
    pub(crate) fn last_with_removed(&self) -> u64 {
        let last_removed = self.replaced.map_or(0, |replaced| replaced.at.index.previous().0 + replaced.count);
        self.last().index.0.max(last_removed)
    }
}

impl Moment<'_> {
    /// Returns the term of a server's entry, also if its snapshot has replaced it; `None` if it has none at this index,
    /// or if that is not known.
    pub(crate) fn term_at(&self, server: &ServerState<'_>, index: Index) -> Option<Term> {
        let log = server.log?;
        if index >= log.base().index {
            return log.term(index);
        }
        let world = self.world?;
        world.term_of_entry(world.server(server.id)?, index)
    }

    /// Returns the entries that a server has removed a moment ago, in order; none unless all of them are known.
    pub(crate) fn removed_entries(&self, server: &ServerState<'_>) -> Vec<(Index, Entry)> {
        let Some((replaced, world)) = server.replaced.zip(self.world) else { return Vec::new() };

        // The history lists the old log backwards, from its last entry.
        let mut removed = Vec::new();
        for (at, payload) in world.checker().overwritten_log(server.id) {
            if at.index < replaced.at.index {
                break;
            }
            // A crash can have shortened the log before the leader did.
            if at.index.0 < replaced.at.index.0 + replaced.count {
                removed.push((at.index, Entry { term: at.term, payload: payload.clone() }));
            }
            if at == replaced.at && removed.len() as u64 == replaced.count {
                removed.reverse();
                return removed;
            }
        }
        Vec::new()
    }

    /// Returns the configuration before the one of an entry, if a log still shows it.
    pub(crate) fn members_before(&self, members: &Arc<Membership>) -> Option<&Membership> {
        self.servers.iter().find_map(|server| self.members_before_in(server.log?, members))
    }

    fn members_before_in<'m>(&'m self, log: &'m Log, members: &Arc<Membership>) -> Option<&'m Membership> {
        let last = log.last_index().0;
        let first = last.saturating_sub(SEARCHED_ENTRIES) + 1;

        let mut has_passed_entry = false;
        for index in (first..=last).rev() {
            let Payload::Membership(other) = &log.entry(Index(index))?.payload else { continue };
            if has_passed_entry {
                return Some(other);
            }
            // A log can have equal configurations, but only the copies of one entry share their allocation.
            has_passed_entry = Arc::ptr_eq(other, members);
        }

        // No earlier configuration was found, which proves something only if the search has covered the whole log.
        if has_passed_entry && first == 1 { self.members_at_start } else { None }
    }
}

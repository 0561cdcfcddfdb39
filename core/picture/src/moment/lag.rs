//! The one number that sums up a log under heavy load.

use raft_core::Index;
use raft_sim_scenario::Protocol;
use raft_sim_scenario::text::Text;

use super::{Moment, ServerState};
use crate::basic_text::grouped;
use crate::wording::Wording;

/// The work that a server has left.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Lag {
    /// The entries that the leader has not committed yet.
    Waiting(u64),
    /// The entries of the leader that another server lacks. Without a leader, the most up-to-date log counts.
    Behind(u64),
}

impl Lag {
    pub fn wording(self) -> Wording {
        let (Lag::Waiting(count) | Lag::Behind(count)) = self;
        let n = &Text::verbatim(grouped(count));
        match self {
            Lag::Waiting(1) => Wording { long: text!("1 entry waiting"), short: text!("{n} waiting", n) },
            Lag::Waiting(_) => Wording { long: text!("{n} entries waiting", n), short: text!("{n} waiting", n) },
            Lag::Behind(1) => Wording { long: text!("1 entry behind"), short: text!("{n} behind", n) },
            Lag::Behind(_) => Wording { long: text!("{n} entries behind", n), short: text!("{n} behind", n) },
        }
    }
}

impl Moment<'_> {
    /// Returns true if the logs are bars. Violations and pointers need single entries.
    pub(crate) fn has_log_bars(&self) -> bool {
        let needs_entries =
            self.mechanisms.violation.is_some() || self.pointed.is_some_and(|pointed| pointed.entry().is_some());
        let has_all_logs = self.servers.iter().all(|server| server.log.is_some());
        self.is_heavy_load && has_all_logs && !needs_entries && !self.has_lost_entry()
    }

    pub(crate) fn lag(&self, server: &ServerState<'_>) -> Lag {
        let most_up_to_date = self.servers.iter().max_by_key(|other| other.last());
        let Some(reference) = self.leader().or(most_up_to_date) else { return Lag::Behind(0) };

        let last = reference.last().index.0;
        if reference.id == server.id && server.leads() {
            Lag::Waiting(last.saturating_sub(server.commit.0))
        } else {
            Lag::Behind(last - self.last_shared(server, reference))
        }
    }

    /// Returns the index up to which two logs agree. An old leader has entries after it that count for nothing.
    fn last_shared(&self, one: &ServerState<'_>, other: &ServerState<'_>) -> u64 {
        let mut high = one.last().index.0.min(other.last().index.0);
        // In Multi-Paxos, the copies of an entry can have different terms.
        if self.protocol != Protocol::Raft {
            return high;
        }

        let term = |server: &ServerState<'_>, index| {
            let in_snapshot = || Some(self.history?.committed_entry(index)?.term);
            server.log?.term(index).or_else(in_snapshot)
        };

        // A binary search, in which an unknown term counts as agreement.
        let mut low = 0;
        while low < high {
            let middle = high - (high - low) / 2;
            let terms = term(one, Index(middle)).zip(term(other, Index(middle)));
            if terms.is_some_and(|(own, theirs)| own != theirs) {
                high = middle - 1;
            } else {
                low = middle;
            }
        }
        low
    }
}

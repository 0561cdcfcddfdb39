//! The one number that sums up a log under heavy load.

use raft_core::Index;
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
        let shorter_end = one.last().index.min(other.last().index);
        self.conflict_between(one, other).map_or(shorter_end, Index::previous).0
    }
}

//! The room for mechanisms. It depends on the run and not on the moment, so nothing moves when one appears. Only the
//! voters of a sandbox borrow their room from the logs, while they change.
//!
//! A row has, from the left: the server's words, the *rails* that count quorums, a *tray* with the term and the vote on
//! the disk, the log, and a *remark*.

use super::Seating;
use crate::mechanisms::Mechanism;
use crate::moment::{Moment, RaftPart};
use crate::named::SHORT_LOG;
use crate::view::{Arrangement, View};

/// The width of a rail with the space around it.
pub const RAIL: f64 = 33.0;

/// The distance between two bars of leases.
pub const LEASE_ROW: f64 = 17.0;

/// The width of a tray that has only the sign of a disk before its entries.
pub const BARE_TRAY: f64 = 20.0;

/// The width of a column that shows a short value.
const VALUE: f64 = 41.0;

/// The width that the logs keep in any case.
const NARROWEST_LOGS: f64 = 80.0;

/// The width from which the logs can spare margins and long remarks.
const ROOMY_LOGS: f64 = 300.0;

/// The width for the long words of a remark.
const LONG_REMARK: f64 = 140.0;

/// The height of the leases without their bars.
const AROUND_LEASES: f64 = 44.0;

/// The height from which five rows stay readable above five bars.
const HEIGHT_FOR_FIVE_LEASES: f64 = 480.0;

/// The widths beside the logs; 0 for a mechanism that is left out.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Reserved {
    /// The rails, after the words of the servers.
    pub rails: f64,
    /// The term and the vote on the disks, between the rails and the logs.
    pub trays: f64,
    /// The remarks after the logs. Long logs take this room.
    pub remarks: f64,
}

impl Reserved {
    /// The width for the short words of a remark.
    pub const SHORT_REMARK: f64 = 96.0;

    /// Divides the room right of the servers. The rails come first.
    pub fn of(moment: &Moment<'_>, view: &View<'_>, room: f64) -> Reserved {
        let set = moment.mechanisms.set;
        let is_plain_drawing = view.is_whiteboard && (!moment.has_chosen_parts || view.is_board);
        if set.is_empty() || is_plain_drawing || !moment.parts.has(RaftPart::Logs) {
            return Reserved::default();
        }

        let is_roomy = room >= ROOMY_LOGS;
        let margin = margin(room);
        let wanted_rails = if set.has(Mechanism::Voters) {
            2.0 * RAIL + margin
        } else if set.has(Mechanism::Reads) || set.has(Mechanism::CheckQuorum) {
            RAIL + margin
        } else {
            0.0
        };

        // The rails get their whole width or nothing.
        let rails = if wanted_rails <= room - NARROWEST_LOGS { wanted_rails } else { 0.0 };
        let trays = if set.has(Mechanism::Durability) { tray_width(moment, view, room - rails, margin) } else { 0.0 };
        Reserved { rails, trays, remarks: if is_roomy { LONG_REMARK } else { Reserved::SHORT_REMARK } }
    }

    /// Returns the width between the words of the servers and the logs.
    pub fn before_logs(self) -> f64 {
        self.rails + self.trays
    }

    /// Returns true if it leaves out none of the mechanisms and words that another one has.
    pub fn has_all_of(self, other: Reserved) -> bool {
        (self.rails > 0.0) == (other.rails > 0.0) && (self.trays > BARE_TRAY) == (other.trays > BARE_TRAY)
    }
}

/// Returns the width of the trays. They give up their words before the logs give up a value of a story.
fn tray_width(moment: &Moment<'_>, view: &View<'_>, room: f64, margin: f64) -> f64 {
    let with_words = view.smallest() * 5.5 + margin / 2.0;
    let values = if view.extent.clients > 0 { view.final_index.min(SHORT_LOG) as f64 * VALUE } else { 0.0 };
    let has_words = moment.parts.has(RaftPart::Terms) && with_words <= room - values.max(NARROWEST_LOGS);
    if has_words { with_words } else { BARE_TRAY }
}

/// Returns the space around the rails. It must stay below `RAIL`: `parts/rails.rs` recovers it as `rails % RAIL`.
fn margin(room: f64) -> f64 {
    if room >= ROOMY_LOGS { 10.0 } else { 0.0 }
}

impl Seating {
    /// Takes the room for two rails from the logs, so that no server or client moves for them.
    pub(super) fn insert_rails(&mut self) {
        let rails = 2.0 * RAIL + margin(self.logs.1 - self.logs.0);
        let logs_start = self.logs.0 - self.reserved.rails + rails;
        if self.logs.1 - logs_start >= NARROWEST_LOGS {
            self.logs.0 = logs_start;
            self.reserved.rails = rails;
        } else {
            self.reserved.rails = 0.0;
        }
    }
}

/// Returns true if the counts under the rails matter in a run. ReadIndex and CheckQuorum must be its subject for that,
/// because many runs have them only from a preset.
pub fn counts_on_rails(moment: &Moment<'_>) -> bool {
    let set = moment.mechanisms.set;
    set.has(Mechanism::Voters) || set.is_about(Mechanism::Reads) || set.is_about(Mechanism::CheckQuorum)
}

/// Returns the number of bars for leases: one for each server, or only the two that decide.
pub fn lease_rows(moment: &Moment<'_>, view: &View<'_>) -> usize {
    let servers = moment.servers.len();
    let max_rows = if view.height >= HEIGHT_FOR_FIVE_LEASES { 5 } else { 3 };
    if servers <= max_rows { servers } else { 2 }
}

/// Returns the height for the leases, under the rows or the ring.
pub fn lease_height(moment: &Moment<'_>, view: &View<'_>) -> f64 {
    let has_leases = moment.mechanisms.set.has(Mechanism::Leases) && view.arrangement != Arrangement::Logs;
    if has_leases { AROUND_LEASES + lease_rows(moment, view) as f64 * LEASE_ROW } else { 0.0 }
}

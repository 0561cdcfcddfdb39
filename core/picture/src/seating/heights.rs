//! The division of the height. From the top: the clients, the heading, the rows of each island with a foot for the
//! facts of the cluster, the leases and the key.
//!
//! Everything but the rows is the [`Frame`]. It starts as low as possible, and gets its optional lines one by one while
//! the rows stay readable. The rows share the rest, and their height decides the size of the servers.
//!
//! An *island* is one side of a partition, the *key* is the legend, and the *pitch* is the distance between two rows.
//! A server is a round *disc*, or a flat *pill* in a low row. `seating.rs` lists the order of the layout's steps.

use alloc::vec::Vec;

use raft_core::ServerId;

use super::story_clients::OuterRows;
use super::{Island, NO_FOOT, Seat, Seating, TIGHT, UNDER_WALL, WALL, WIDE, board, reserved, round, seat_count};
use crate::moment::{Moment, RaftPart, sides};
use crate::view::{Arrangement, View};

/// The height of the line above the rows, which has the heading and the indexes.
const HEAD: f64 = 30.0;

/// The further height that puts the heading above the indexes, so that it can use the whole width.
const OWN_HEADING: f64 = 22.0;

/// The height of the terms above the indexes.
pub(super) const TERM_LINE: f64 = 18.0;

/// The height of the key, and the distance of its text from the bottom of the picture.
const KEY: f64 = 24.0;
const KEY_FROM_BOTTOM: f64 = 15.0;

/// The heights of the foot under logs.
const ONE_LINE_FOOT: f64 = 26.0;
const TWO_LINE_FOOT: f64 = 48.0;

/// The radius below which a disc has no room for two lines of text.
pub(super) const SMALLEST_DISC: f64 = 23.0;

/// The radius of a disc that has no words beside it.
const COMPACT_DISC: f64 = 17.0;

/// The height of a row with a disc of a comfortable size.
const DISC_ROW: f64 = 56.0;

/// The radius of the largest disc in a ring, as a share of a row's height. Neighbours are on different sides of the
/// ring, so a disc can be higher than its row.
const RING_DISC: f64 = 0.7;

/// The height that a row keeps before the key, the terms or a second line of facts get room.
const READABLE_ROW: f64 = 40.0;

/// The height of a row from which an entry has its term under its content.
const TWO_LINE_ENTRY_ROW: f64 = 39.0;

/// The height of a row from which a server has its term under its role.
const TWO_LINE_WORDS_ROW: f64 = 33.0;

/// The width that two servers need side by side, with their words.
pub(super) const TWO_ABREAST: f64 = 340.0;

/// The most servers that overlap in height. More would touch near the poles of the ring.
const MAX_STAGGERED: f64 = 9.0;

/// The width from which the clients above a ring share the line of the heading.
const CARDS_BESIDE_HEADING: f64 = 560.0;

/// The width from which a ring beside logs has long enough lines between large discs.
const LARGE_DISCS_BESIDE_LOGS: f64 = 760.0;

/// The width from which the key fits left of the facts under the logs.
const KEY_BESIDE_FACTS: f64 = 1_100.0;

/// The heights of everything but the rows.
#[derive(Clone, Copy)]
pub(super) struct Frame {
    /// The height above the first row.
    pub head: f64,
    has_own_heading: bool,
    /// The height under the rows of an island.
    pub foot: f64,
    leases: f64,
    key: f64,
    /// The greatest number of islands in the run.
    pub islands: usize,
    /// True if only the largest of many islands gets a foot, because more would squeeze the rows of a whole story.
    saves_feet: bool,
    has_term_line: bool,
}

impl Frame {
    fn has_one_foot(self, islands: usize) -> bool {
        self.saves_feet && islands > 2
    }

    /// Returns the height from the last row of an island to the first row of the next.
    pub fn divider(self) -> f64 {
        self.foot + WALL + UNDER_WALL
    }

    pub fn height_with(self, islands: usize) -> f64 {
        let other_foot = if self.has_one_foot(islands) { NO_FOOT } else { self.foot };
        let dividers = (islands - 1) as f64 * (WALL + UNDER_WALL + other_foot);
        self.head + dividers + self.foot + self.leases + self.key
    }

    /// Returns the greatest height in the run. Two islands with feet can need more than three without.
    fn height(self) -> f64 {
        self.height_with(self.islands).max(self.height_with(self.islands.min(2)))
    }

    fn row_height(self, view: &View<'_>, rows: f64) -> f64 {
        (view.height - self.height()) / rows
    }

    fn with_own_heading(self) -> Frame {
        Frame { head: self.head + OWN_HEADING, has_own_heading: true, ..self }
    }
}

/// The results of dividing the height that later steps of the layout need.
pub(super) struct Rows {
    /// The servers of each island, from the top.
    pub groups: Vec<Vec<ServerId>>,
    pub frame: Frame,
    /// The greatest number of rows in the run, or of levels in a ring without logs.
    pub count: f64,
    /// The height that the rows share.
    pub room: f64,
    /// The height by which a disc sticks out of its row at each end.
    pub overhang: f64,
}

impl Seating {
    /// Sets the `height` of the picture and the `pitch` of its rows, and decides which optional lines it has.
    pub(super) fn divide_height(&mut self, moment: &Moment<'_>, view: &View<'_>) -> Rows {
        let groups = groups(moment);
        let frame = self.frame(moment, view, groups.len());
        let rows = row_count(moment, view, frame.islands);
        self.has_own_heading = frame.has_own_heading;
        self.has_term_line = frame.has_term_line;

        // Rows without room make the picture higher than the view.
        self.under = board::under_rows(view, view.height - frame.height(), rows);
        self.height = view.height.max(frame.height() + rows * (self.min_row_height(moment, view) + self.under));
        if view.has_key && (frame.key > 0.0 || self.has_key_in_foot(frame)) {
            self.legend_y = Some(self.height - KEY_FROM_BOTTOM);
        }

        let room = self.height - frame.height() - rows * self.under;
        self.pitch = (room / rows).min(self.max_row_height(moment, view));
        Rows { groups, frame, count: rows, room, overhang: 0.0 }
    }

    /// Returns the smallest frame, with as many extras as leave the rows readable.
    fn frame(&self, moment: &Moment<'_>, view: &View<'_>, islands: usize) -> Frame {
        let mut frame = self.smallest_frame(moment, view, islands);
        let rows = row_count(moment, view, frame.islands);

        // The clients above a ring without logs share the line of the heading if they can.
        let strip = self.strip_height(moment, view);
        let can_share_line = !self.cards_fill_their_line(moment, view);
        let is_wide_ring = self.arrangement == Arrangement::Ring && self.width >= CARDS_BESIDE_HEADING;
        if is_wide_ring && strip > 0.0 && can_share_line {
            frame.head = strip + 14.0;
            frame.has_own_heading = false;
        } else {
            frame.head += strip;
        }

        let readable_row = self.readable_row(moment, view, frame, frame.row_height(view, rows));

        let may_be_compact = self.is_compact || (view.is_figure(moment) && self.width < TIGHT);
        // The heading must not be in the way of the clients' lines, and has no room left of compact logs.
        if self.shows_messages_in_rows(view) && (!can_share_line || may_be_compact) {
            frame = frame.with_own_heading();
        }

        self.add_extras(moment, view, frame, rows, readable_row)
    }

    /// Returns a frame without clients and extras.
    fn smallest_frame(&self, moment: &Moment<'_>, view: &View<'_>, islands: usize) -> Frame {
        let has_rows = self.arrangement != Arrangement::Ring;
        let islands = islands.max(view.extent.islands).max(1);
        let (low_foot, _) = self.foot_heights(view, islands);
        Frame {
            head: HEAD,
            has_own_heading: !has_rows,
            foot: low_foot,
            leases: reserved::lease_height(moment, view),
            key: 0.0,
            islands,
            saves_feet: view.extent.islands > 2 && has_rows,
            has_term_line: false,
        }
    }

    /// Returns the height of a low foot and of a high one.
    fn foot_heights(&self, view: &View<'_>, islands: usize) -> (f64, f64) {
        // A drawn story shows facts only when an entry is lost, but keeps their room at each stop.
        if view.is_whiteboard && view.extent.is_known() {
            return (ONE_LINE_FOOT, ONE_LINE_FOOT);
        }
        if view.is_whiteboard && !view.has_facts {
            return (20.0, 20.0);
        }

        match self.arrangement {
            Arrangement::Ring if islands > 1 => (20.0, 24.0),
            Arrangement::Ring => (10.0, 10.0),
            Arrangement::Rows | Arrangement::Logs => (ONE_LINE_FOOT, TWO_LINE_FOOT),
        }
    }

    /// Returns the height that the extras must leave to a row, which has `row_height` without them.
    fn readable_row(&self, moment: &Moment<'_>, view: &View<'_>, frame: Frame, row_height: f64) -> f64 {
        // In two cases, the extras must not turn discs into pills. On a phone, the wider pills would squeeze the lane.
        // In a story, a few moments with many walls would force pills on all other moments.
        let keeps_words = !self.is_compact || view.is_figure(moment);
        let has_narrow_lane = self.width < TIGHT && self.shows_messages_in_rows(view) && keeps_words;
        let keeps_discs = (has_narrow_lane || frame.saves_feet) && row_height >= DISC_ROW;
        if keeps_discs { DISC_ROW } else { READABLE_ROW }
    }

    /// Adds each extra that fits, in this order: the terms, a high foot, the key, and a line for the heading.
    fn add_extras(
        &self,
        moment: &Moment<'_>,
        view: &View<'_>,
        mut frame: Frame,
        rows: f64,
        readable_row: f64,
    ) -> Frame {
        let row_height = |frame: Frame| frame.row_height(view, rows);

        // An entry that is too low for two lines gains the most from a line of terms, so its row may shrink further.
        let with_terms = Frame { head: frame.head + TERM_LINE, has_term_line: true, ..frame };
        let has_flat_entries = row_height(frame) < TWO_LINE_ENTRY_ROW && self.width >= TIGHT;
        let min_row_with_terms = if has_flat_entries { TWO_LINE_WORDS_ROW } else { readable_row };
        if view.shares_terms(moment) && row_height(with_terms) >= min_row_with_terms {
            frame = with_terms;
        }

        let (_, high_foot) = self.foot_heights(view, frame.islands);
        let with_high_foot = Frame { foot: high_foot, ..frame };
        if let Some(min_row) = self.min_row_with_high_foot(moment, view, frame.islands, readable_row)
            && row_height(with_high_foot) >= min_row
        {
            frame = with_high_foot;
        }

        let with_key = Frame { key: KEY, ..frame };
        if view.has_key && !self.has_key_in_foot(frame) && row_height(with_key) >= readable_row {
            frame = with_key;
        }

        let with_own_heading = frame.with_own_heading();
        if self.shows_messages_in_rows(view) && !frame.has_own_heading && row_height(with_own_heading) >= DISC_ROW {
            frame = with_own_heading;
        }
        frame
    }

    /// Returns the height that a high foot must leave to a row; `None` if the foot stays low in any case.
    fn min_row_with_high_foot(
        &self,
        moment: &Moment<'_>,
        view: &View<'_>,
        islands: usize,
        readable_row: f64,
    ) -> Option<f64> {
        // Under rows, only the counts of rails need a second line. The other facts get one where the rows can spare it.
        if self.arrangement == Arrangement::Ring || reserved::counts_on_rails(moment) {
            return Some(readable_row);
        }
        if islands == 1 {
            return Some(DISC_ROW + 8.0);
        }

        // The chapters before terms teach the word "majority", so each side of a partition gets a line for its size.
        let teaches_sides = !moment.parts.has(RaftPart::Terms) && !view.is_board;
        teaches_sides.then_some(DISC_ROW)
    }

    /// Returns true if the key stands in the last foot, left of the logs.
    fn has_key_in_foot(&self, frame: Frame) -> bool {
        frame.leases == 0.0 && self.width >= KEY_BESIDE_FACTS && self.arrangement == Arrangement::Rows
    }

    /// Returns true if a lesson hides the logs of wide rows, which leaves room for larger servers and disks.
    fn is_wide_without_logs(&self, moment: &Moment<'_>) -> bool {
        self.width >= WIDE && self.arrangement != Arrangement::Ring && !moment.parts.has(RaftPart::Logs)
    }

    fn min_row_height(&self, moment: &Moment<'_>, view: &View<'_>) -> f64 {
        // A row of 24 px has its role and term side by side. Where the width does not allow that, they need two lines.
        match self.arrangement {
            Arrangement::Ring if round::per_level(moment, view) == 2 => 36.0,
            Arrangement::Rows | Arrangement::Logs if self.width < TIGHT => 34.0,
            _ => 24.0,
        }
    }

    fn max_row_height(&self, moment: &Moment<'_>, view: &View<'_>) -> f64 {
        if self.arrangement == Arrangement::Logs {
            70.0
        } else if view.is_whiteboard {
            104.0
        } else if view.is_board || self.is_wide_without_logs(moment) {
            160.0
        } else {
            124.0
        }
    }

    fn largest_radius(&self, moment: &Moment<'_>, view: &View<'_>) -> f64 {
        if self.width < TIGHT {
            if view.is_whiteboard || self.shows_messages_in_rows(view) { 25.0 } else { 29.0 }
        } else if self.is_wide_without_logs(moment) {
            if self.is_on_ring { 46.0 } else { 64.0 }
        } else if self.is_on_ring {
            // Smaller discs leave longer lines for the messages.
            if self.width_without_clients() < LARGE_DISCS_BESIDE_LOGS { 26.0 } else { 33.0 }
        } else if view.is_whiteboard {
            33.0
        } else {
            39.0
        }
    }

    /// Chooses between discs and pills by the `pitch`, and sets `half.y`.
    pub(super) fn set_server_height(&mut self, moment: &Moment<'_>, view: &View<'_>, rows: &Rows) {
        if self.is_compact {
            self.has_discs = true;
            self.half.y = COMPACT_DISC;
            return;
        }

        let Rows { frame, count: rows, room, .. } = *rows;
        let islands = frame.islands as f64;
        let gap = if self.is_wide_without_logs(moment) { self.pitch / 12.0 } else { 3.0 };
        let mut radius = self.pitch / 2.0 - gap;
        if self.is_on_ring && rows > islands && self.can_stagger(rows) {
            // The room holds a step between each two rows of an island, and one radius at both ends of the island.
            let room_in_radii = (rows - islands) / RING_DISC + 2.0 * islands;
            // An overhang takes height from the logs, so a disc grows this way only up to the smallest size.
            let with_overhang = (room / room_in_radii).min(SMALLEST_DISC);
            let max_for_width = self.width / (rows + 7.0);
            radius = radius.max(with_overhang).min(max_for_width);
        }

        self.has_discs = radius >= smallest_disc(view);
        self.half.y =
            if self.has_discs { radius.min(self.largest_radius(moment, view)) } else { pill_half_height(self.pitch) };
    }

    /// Reduces the `pitch` if the discs are higher than their rows, so that they have room at both ends of each island.
    /// Returns their overhang.
    pub(super) fn make_room_for_overhang(&mut self, rows: &Rows) -> f64 {
        if self.is_compact || 2.0 * self.half.y <= self.pitch {
            return 0.0;
        }

        let islands = rows.frame.islands as f64;
        self.pitch = (rows.room - 2.0 * islands * self.half.y) / (rows.count - islands);
        self.half.y - self.pitch / 2.0
    }

    /// Returns true if servers that take turns on the two sides of a ring are far enough apart to overlap in height.
    pub(super) fn can_stagger(&self, seats: f64) -> bool {
        seats <= MAX_STAGGERED && self.width >= TWO_ABREAST
    }

    /// Creates the seats and the islands, from the top. The seats have no x yet.
    pub(super) fn stack_rows(&mut self, moment: &Moment<'_>, rows: Rows) {
        let Rows { groups, frame, count: rows, overhang, .. } = rows;
        let islands = groups.len().max(1);
        let height_of_rows = |islands: usize| rows * (self.pitch + self.under) + 2.0 * islands as f64 * overhang;
        let used = frame.height_with(islands) + height_of_rows(islands);

        let margin = (self.height - frame.height() - height_of_rows(frame.islands)) / 2.0;
        let below = frame.foot + frame.leases + frame.key;
        self.outer_rows = OuterRows {
            top: frame.head + margin + overhang,
            bottom: self.height - margin - below - overhang,
            divider: frame.divider() + 2.0 * overhang,
            overhang,
        };

        self.servers = moment.servers.iter().map(|server| Seat::of(server.id)).collect();
        let count = groups.len();
        let largest = (0..count).max_by_key(|island| groups[*island].len());
        // The rows are centred in the spare height.
        let mut y = frame.head + (self.height - used) / 2.0;
        let mut row = 0;

        for (island, servers) in groups.into_iter().enumerate() {
            let rows_top = y;
            y += overhang;
            for id in &servers {
                if let Some(seat) = self.servers.iter_mut().find(|seat| seat.id == *id) {
                    seat.at.y = y + self.pitch / 2.0;
                    seat.row = row;
                    seat.island = island;
                }
                y += self.pitch + self.under;
                row += 1;
            }

            let rows_bottom = y + overhang;
            let has_foot = !frame.has_one_foot(count) || largest == Some(island);
            let foot = if has_foot { frame.foot } else { NO_FOOT };
            self.add_island(Island::around(servers, rows_top, rows_bottom, foot), island + 1 == count);
            y = rows_bottom + foot + WALL + UNDER_WALL;
        }
    }
}

/// Returns the radius below which a server is a pill.
pub(super) fn smallest_disc(view: &View<'_>) -> f64 {
    // A disc leaves more width to the logs than a pill, and on a whiteboard it seldom needs room for a value.
    if view.is_whiteboard { COMPACT_DISC } else { SMALLEST_DISC }
}

pub(super) fn pill_half_height(row_height: f64) -> f64 {
    (row_height / 2.0 - 1.5).min(16.0)
}

fn row_count(moment: &Moment<'_>, view: &View<'_>, islands: usize) -> f64 {
    let is_ring = view.arrangement == Arrangement::Ring;
    (if is_ring { round::level_count(moment, view, islands) } else { seat_count(moment, view) }) as f64
}

/// Returns the groups of a partition. In each, the servers of a site stand together.
pub(crate) fn groups(moment: &Moment<'_>) -> Vec<Vec<ServerId>> {
    let in_sites = moment.sites.iter().flat_map(|site| &site.servers).copied();
    let mut order = Vec::new();
    for id in in_sites.chain(moment.servers.iter().map(|server| server.id)) {
        if !order.contains(&id) && moment.server(id).is_some() {
            order.push(id);
        }
    }
    sides(&moment.cuts, &order)
}

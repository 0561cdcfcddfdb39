//! The division of the height. From the top: the clients, the heading, the rows of each island with a foot for the
//! facts of the cluster, the leases and the key.

use alloc::vec::Vec;

use raft_core::ServerId;

use super::{Island, NO_FOOT, Seat, Seating, TIGHT, UNDER_WALL, WALL, WIDE, board, reserved, round, seat_count};
use crate::moment::{Moment, RaftPart, sides};
use crate::view::{Arrangement, View};

/// The height of the line above the rows, which has the heading and the indexes.
const HEAD: f64 = 30.0;

/// The further height that puts the heading above the indexes, so that it can use the whole width.
const OWN_HEADING: f64 = 22.0;

/// The height of the terms above the indexes.
pub(super) const TERM_LINE: f64 = 18.0;

/// The height of the key.
const KEY: f64 = 24.0;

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
    pub head: f64,
    has_own_heading: bool,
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
}

/// The part of the division that is the same with and without a ring.
pub(super) struct Rows {
    pub groups: Vec<Vec<ServerId>>,
    pub frame: Frame,
    /// The greatest number of rows in the run, or of levels in a ring without logs.
    pub count: f64,
    /// The height that the rows share.
    pub room: f64,
}

impl Seating {
    /// Sets the height of the picture and of its rows.
    pub(super) fn divide_height(&mut self, moment: &Moment<'_>, view: &View<'_>) -> Rows {
        let groups = groups(moment);
        let frame = self.frame(moment, view, groups.len());
        let rows = row_count(moment, view, frame.islands);
        self.has_own_heading = frame.has_own_heading;
        // A low row has its words in one line, for which a tight picture has no room.
        let has_two_lines = match self.arrangement {
            Arrangement::Ring => round::per_level(moment, view) == 2,
            _ => self.width < TIGHT,
        };
        let lowest_row = match self.arrangement {
            _ if !has_two_lines => 24.0,
            Arrangement::Ring => 36.0,
            _ => 34.0,
        };
        self.has_term_line = frame.has_term_line;
        self.under = board::under_rows(view, view.height - frame.height(), rows);
        self.height = view.height.max(frame.height() + rows * (lowest_row + self.under));
        if view.has_key && (frame.key > 0.0 || self.has_key_in_foot(frame)) {
            self.key = Some(self.height - 15.0);
        }
        let room = self.height - frame.height() - rows * self.under;
        self.pitch = (room / rows).min(self.highest_row(moment, view));
        Rows { groups, frame, count: rows, room }
    }

    /// Returns the smallest frame, with as many extras as leave the rows readable.
    fn frame(&self, moment: &Moment<'_>, view: &View<'_>, islands: usize) -> Frame {
        let has_rows = self.arrangement != Arrangement::Ring;
        let islands = islands.max(view.extent.islands).max(1);
        let (low_foot, high_foot) = match (has_rows, view.is_whiteboard) {
            // The facts of a drawn story appear only when an entry is lost.
            (_, true) if view.extent.is_known() => (26.0, 26.0),
            (_, true) if !view.has_facts => (20.0, 20.0),
            (true, _) => (26.0, 48.0),
            (false, _) if islands > 1 => (20.0, 24.0),
            (false, _) => (10.0, 10.0),
        };
        let strip = self.strip_height(moment, view);
        let mut frame = Frame {
            head: strip + HEAD,
            has_own_heading: !has_rows,
            foot: low_foot,
            leases: reserved::lease_height(moment, view),
            key: 0.0,
            islands,
            saves_feet: view.extent.islands > 2 && has_rows,
            has_term_line: false,
        };
        let can_share_line = !self.cards_fill_their_line(moment, view);
        if !has_rows && strip > 0.0 && can_share_line && self.width >= CARDS_BESIDE_HEADING {
            frame.head = strip + 14.0;
            frame.has_own_heading = false;
        }
        let row_height = |frame: Frame| (view.height - frame.height()) / row_count(moment, view, islands);
        // A pill is wider than a disc, and would take its room from the messages of a phone. A few moments with many
        // walls must not cost a story its discs either.
        let has_narrow_lane = self.width < TIGHT && self.shows_messages_in_rows(view) && !self.is_compact;
        let keeps_discs = (has_narrow_lane || frame.saves_feet) && row_height(frame) >= DISC_ROW;
        let lowest_row = if keeps_discs { DISC_ROW } else { READABLE_ROW };
        // The heading must not be in the way of the clients' lines, and has no room left of compact logs.
        if self.shows_messages_in_rows(view) && (!can_share_line || self.is_compact) {
            frame.head += OWN_HEADING;
            frame.has_own_heading = true;
        }
        // Rows that are too low for two lines anyway gain the most if their entries need no term.
        let with_terms = Frame { head: frame.head + TERM_LINE, has_term_line: true, ..frame };
        let has_flat_entries = row_height(frame) < TWO_LINE_ENTRY_ROW && self.width >= TIGHT;
        let lowest_with_terms = if has_flat_entries { TWO_LINE_WORDS_ROW } else { lowest_row };
        if view.shares_terms(moment) && row_height(with_terms) >= lowest_with_terms {
            frame = with_terms;
        }
        // Only the counts of rails need a second line. The other facts get one where the rows can spare it.
        let high_row = row_height(Frame { foot: high_foot, ..frame });
        let needs_high_foot = !has_rows || reserved::counts_on_rails(moment);
        // The chapters before terms teach the word "majority", so a side has its size under its count.
        let teaches_sides = islands > 1 && !moment.parts.has(RaftPart::Terms) && !view.is_board;
        let can_spare = (teaches_sides && high_row >= DISC_ROW) || (islands == 1 && high_row >= DISC_ROW + 8.0);
        if (needs_high_foot && high_row >= lowest_row) || can_spare {
            frame.foot = high_foot;
        }
        if view.has_key && !self.has_key_in_foot(frame) && row_height(Frame { key: KEY, ..frame }) >= lowest_row {
            frame.key = KEY;
        }
        let with_own_heading = Frame { head: frame.head + OWN_HEADING, has_own_heading: true, ..frame };
        if self.shows_messages_in_rows(view) && !frame.has_own_heading && row_height(with_own_heading) >= DISC_ROW {
            return with_own_heading;
        }
        frame
    }

    /// Returns true if the key stands in the last foot, left of the logs.
    fn has_key_in_foot(&self, frame: Frame) -> bool {
        frame.leases == 0.0 && self.width >= KEY_BESIDE_FACTS && self.arrangement == Arrangement::Rows
    }

    /// Returns true for wide rows without logs, which have room for larger servers and disks.
    fn is_bare(&self, moment: &Moment<'_>) -> bool {
        self.width >= WIDE && self.arrangement != Arrangement::Ring && !moment.parts.has(RaftPart::Logs)
    }

    fn highest_row(&self, moment: &Moment<'_>, view: &View<'_>) -> f64 {
        if self.arrangement == Arrangement::Logs {
            70.0
        } else if view.is_whiteboard {
            104.0
        } else if view.is_board || self.is_bare(moment) {
            160.0
        } else {
            124.0
        }
    }

    fn largest_radius(&self, moment: &Moment<'_>, view: &View<'_>) -> f64 {
        if self.width < TIGHT {
            if view.is_whiteboard || self.shows_messages_in_rows(view) { 25.0 } else { 29.0 }
        } else if self.is_bare(moment) {
            if self.is_spread { 46.0 } else { 64.0 }
        } else if self.is_spread {
            // Smaller discs leave longer lines for the messages.
            if self.width_without_clients() < LARGE_DISCS_BESIDE_LOGS { 26.0 } else { 33.0 }
        } else if view.is_whiteboard {
            33.0
        } else {
            39.0
        }
    }

    /// Sets the shape and the height of a server, and returns the part of it that is above its row.
    pub(super) fn size_discs(&mut self, moment: &Moment<'_>, view: &View<'_>, rows: &Rows) -> f64 {
        if self.is_compact {
            self.is_round = true;
            self.half.y = COMPACT_DISC;
            return 0.0;
        }
        let Rows { frame, count: rows, room, .. } = *rows;
        let islands = frame.islands as f64;
        let gap = if self.is_bare(moment) { self.pitch / 12.0 } else { 3.0 };
        let mut radius = self.pitch / 2.0 - gap;
        if self.is_spread && rows > islands && self.can_stagger(rows) {
            // The overhang takes height from the logs.
            let overhanging = (room / ((rows - islands) / RING_DISC + 2.0 * islands)).min(SMALLEST_DISC);
            radius = radius.max(overhanging).min(self.width / (rows + 7.0));
        }
        // A disc leaves more room for the logs than a pill, and a whiteboard seldom has values in it.
        self.is_round = radius >= smallest_disc(view);
        self.half.y = if self.is_round {
            radius.min(self.largest_radius(moment, view))
        } else {
            (self.pitch / 2.0 - 1.5).min(16.0)
        };
        if 2.0 * self.half.y <= self.pitch {
            return 0.0;
        }
        self.pitch = (room - 2.0 * islands * self.half.y) / (rows - islands);
        self.half.y - self.pitch / 2.0
    }

    /// Returns true if servers that take turns on the two sides of a ring are far enough apart to overlap in height.
    pub(super) fn can_stagger(&self, seats: f64) -> bool {
        seats <= MAX_STAGGERED && self.width >= TWO_ABREAST
    }

    /// Gives each server its row, from the top.
    pub(super) fn stack(&mut self, moment: &Moment<'_>, rows: Rows, overhang: f64) {
        let Rows { groups, frame, count: rows, .. } = rows;
        let islands = groups.len().max(1);
        let used = frame.height_with(islands) + rows * (self.pitch + self.under) + 2.0 * islands as f64 * overhang;
        self.servers = moment.servers.iter().map(|server| Seat::of(server.id)).collect();
        let count = groups.len();
        let largest = (0..count).max_by_key(|island| groups[*island].len());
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
    if view.is_whiteboard { COMPACT_DISC } else { SMALLEST_DISC }
}

fn row_count(moment: &Moment<'_>, view: &View<'_>, islands: usize) -> f64 {
    let is_ring = view.arrangement == Arrangement::Ring;
    (if is_ring { round::level_count(moment, view, islands) } else { seat_count(moment, view) }) as f64
}

/// Returns the groups of a partition. In each, the servers of a site stand together.
fn groups(moment: &Moment<'_>) -> Vec<Vec<ServerId>> {
    let in_sites = moment.sites.iter().flat_map(|site| &site.servers).copied();
    let mut order = Vec::new();
    for id in in_sites.chain(moment.servers.iter().map(|server| server.id)) {
        if !order.contains(&id) && moment.server(id).is_some() {
            order.push(id);
        }
    }
    sides(&moment.cuts, &order)
}

//! The division of the width. From the left: the clients, the ring or the lane of messages, the words of the servers,
//! and the logs. It depends on the run and not on the moment, so a growing log moves no server.

use raft_core::{RoleName, Term};
use raft_sim_engine::world::node_host::Condition;

use super::reserved::Reserved;
use super::{Seating, TERM_COLUMN, TIGHT, clients, seat_count};
use crate::geometry::{Rect, bounded, mix, point};
use crate::lettering::Font;
use crate::moment::{Moment, RaftPart};
use crate::text;
use crate::view::{Arrangement, View};

/// The further width for the words of mechanisms beside a server, such as "nextIndex 10".
const LONGER_WORDS: f64 = 18.0;

/// The width of a column whose entries show their content.
const READABLE_ENTRY: f64 = 48.0;

/// The width in which a phone shows three entries, or the terms of all twelve in Figure 7.
const PHONE_LOGS: f64 = 152.0;

/// Half the width of a usual token.
const HALF_TOKEN: f64 = 36.0;

/// The place of a ring beside the logs.
#[derive(Clone, Copy)]
pub(super) struct RingRoom {
    /// The middle of its leftmost server.
    leftmost: f64,
    /// The distance from there to its rightmost server.
    span: f64,
    /// The left edge of the rows.
    head: f64,
}

impl Seating {
    /// Sets the width of a server and the room for its words, which fits every role.
    pub(super) fn size_servers(&mut self, moment: &Moment<'_>, view: &View<'_>) {
        let has_rows = self.arrangement != Arrangement::Ring;
        self.half.x = if self.is_round {
            self.half.y
        } else if self.width < TIGHT || self.has_ring_beside_logs() {
            40.0
        } else if !has_rows && self.width < 600.0 {
            48.0
        } else {
            52.0
        };
        let width_for_large_words = match (has_rows, view.is_whiteboard) {
            (false, _) => 600.0,
            (true, true) => 700.0,
            (true, false) => 800.0,
        };
        let has_high_rows = !has_rows || 2.0 * self.half.y + 6.0 <= self.pitch;
        let is_large = self.is_round && has_high_rows && self.width - self.client_column() >= width_for_large_words;
        self.word_size = if is_large { 15.0 } else { view.smallest() };
        self.words.y =
            if has_rows { self.pitch - 1.0 } else { bounded(2.0 * self.pitch - 4.0, 33.0, 2.0 * self.half.y + 14.0) };

        let role = |role| Font::bold(self.word_size).width(&view.say(text::role(role, Condition::Up)));
        let notes = view.server_notes.iter().map(|(_, note)| Font::regular(self.word_size).width(note).min(110.0));
        // A sign stands before "leader" and "paused". The least width is that of a high term, or of five pips.
        let roles = role(RoleName::Candidate).max(role(RoleName::Leader) + 17.0).max(self.word_size * 5.5);
        self.words.x = notes.fold(roles, f64::max);
        if self.has_one_line() {
            self.words.x += TERM_COLUMN;
        }
        if has_rows && self.width >= 600.0 && !moment.mechanisms.set.is_empty() && !view.is_whiteboard {
            self.words.x += LONGER_WORDS;
        }
        self.name_width = self.width_for_names(moment, view);
    }

    /// A row starts with its server's name only if the server is too small for the name.
    fn width_for_names(&self, moment: &Moment<'_>, view: &View<'_>) -> f64 {
        let names = moment.servers.iter().map(|it| view.name_of(it));
        let longest = names.map(|name| Font::bold(self.word_size).width(&name)).fold(0.0, f64::max);
        let is_cut = longest > if self.is_round { 1.5 * self.half.x } else { 0.8 * self.half.x };
        let has_room = self.arrangement != Arrangement::Ring && self.width >= if view.is_board { 760.0 } else { 560.0 };
        if is_cut && (has_room || self.has_ring_beside_logs()) { longest.min(self.width / 7.0) + 8.0 } else { 0.0 }
    }

    /// Returns the width from the name of a row to its rails or its log.
    fn head_width(&self) -> f64 {
        self.name_width + self.words.x + if self.width < TIGHT { 2.0 } else { 10.0 }
    }

    fn right_edge(&self) -> f64 {
        let margin = match self.width {
            ..TIGHT => 6.0,
            ..760.0 if self.buttons == 0.0 => 10.0,
            _ => 20.0,
        };
        self.width - self.buttons - margin
    }

    /// Returns the width in which the logs of the run are easy to read, with their remarks.
    fn wanted_for_logs(&self, moment: &Moment<'_>, view: &View<'_>) -> f64 {
        if !moment.parts.has(RaftPart::Logs) {
            return self.width * 0.28;
        }
        let entries = if view.extent.is_known() { view.final_index } else { longest_given_log(moment).max(6) };
        if self.width < TIGHT {
            return match entries {
                ..=2 => 100.0,
                4 => 165.0,
                // The signs at the end of a log must not fold Figure 7.
                12 if view.has_progress => 165.0,
                _ => PHONE_LOGS,
            };
        }
        entries.clamp(3, 12) as f64 * 56.0 + self.reserved.remarks
    }

    /// Returns the width below which the logs give no room to a ring.
    fn needed_for_logs(&self, moment: &Moment<'_>, view: &View<'_>) -> f64 {
        // Four entries need as much as two with a remark.
        let readable = 4.0 * READABLE_ENTRY;
        if moment.given_term == Term(0) {
            return readable;
        }
        // Logs that an author has put on the disks are the subject, so they must not fold.
        let last = if view.extent.is_known() { view.final_index } else { longest_given_log(moment) };
        let entries = (last + 1).saturating_sub(view.labels.first_index());
        readable.max(entries as f64 * 41.0 + self.reserved.remarks.min(Reserved::SHORT_REMARK))
    }

    /// Makes room for a ring left of the rows; `None` if the ring and the logs do not both fit.
    pub(super) fn reserve_ring(&mut self, moment: &Moment<'_>, view: &View<'_>) -> Option<RingRoom> {
        let seats = seat_count(moment, view);
        let leftmost = clients::room_for_lines(self) + self.half.x;
        // Two of three servers are at the ring's right edge, with their line and the tokens on it.
        let beside_line = if seats == 3 { HALF_TOKEN + self.width / 50.0 } else { 0.0 };
        let to_head = (self.half.x + self.word_gap() + 4.0).max(beside_line);
        let (narrowest, widest) = match seats {
            ..=3 => (125.0, 240.0),
            4 | 5 => (195.0, 360.0),
            _ => (250.0, 400.0),
        };
        // Larger servers need a larger ring for the same lines.
        let narrowest = narrowest + 2.0 * (self.half.x - 26.0).max(0.0);
        let shared = self.right_edge() - leftmost - to_head - self.head_width();
        self.reserved = Reserved::of(moment, view, shared - narrowest);
        let has_all_mechanisms = self.reserved.has_all_of(Reserved::of(moment, view, f64::MAX));
        let shared = shared - self.reserved.before_logs();
        if !has_all_mechanisms || shared < narrowest + self.needed_for_logs(moment, view) {
            return None;
        }
        // The ring takes a third of the spare width even from long logs, which can fold.
        let fair = narrowest + (shared - narrowest - self.needed_for_logs(moment, view)) / 3.0;
        let span = (shared - self.wanted_for_logs(moment, view)).max(fair).min(widest);
        Some(RingRoom { leftmost, span, head: leftmost + span + to_head })
    }

    /// Puts the servers on a ring left of their rows.
    pub(super) fn spread_beside_logs(&mut self, RingRoom { leftmost, span, head }: RingRoom, seats: usize) {
        // Two parabolas bulge more than an ellipse, so a line along one side passes the server between its ends.
        let across = |row| (1.0 - 0.8 * squared(height_in_ring(row, seats))) * side_of(row);
        let (left, right) = extremes((0..seats).map(across));
        for seat in &mut self.servers {
            seat.at.x = leftmost + span * (across(seat.row) - left) / (right - left);
            seat.to_words = head + self.name_width - seat.at.x;
        }
        self.logs = (head + self.head_width() + self.reserved.before_logs(), self.right_edge());
        self.oval = Rect::new(leftmost, self.rows_top(), leftmost + span, self.rows_bottom());
        self.lane = head - self.client_column();
    }

    /// Puts the servers above each other, between the lane of messages and the logs.
    pub(super) fn line_up(&mut self, moment: &Moment<'_>, view: &View<'_>) {
        let has_messages = self.shows_messages_in_rows(view);
        let left = if has_messages { self.client_column() } else { self.client_column().max(8.0) };
        self.buttons = self.buttons_width(view);
        self.lane = match (has_messages, self.width < TIGHT) {
            _ if view.is_board => self.inbox_width(view, self.client_column()),
            (true, true) => 62.0,
            (true, false) => 108.0,
            (false, true) => 0.0,
            (false, false) => 6.0,
        };
        let server_width = 2.0 * self.half.x + self.word_gap() + self.head_width();
        let shared = self.right_edge() - left - server_width;
        self.reserved = Reserved::of(moment, view, shared - self.lane);
        if has_messages {
            let spare = shared - self.reserved.before_logs() - self.wanted_for_logs(moment, view);
            self.lane = bounded(spare, self.lane, if view.has_wide_lane { 260.0 } else { 200.0 });
        }
        let x = left + self.lane + self.half.x;
        let to_words = self.half.x + self.word_gap() + self.name_width;
        for seat in &mut self.servers {
            seat.at.x = x;
            seat.to_words = to_words;
        }
        self.logs = (left + self.lane + server_width + self.reserved.before_logs(), self.right_edge());
        self.oval = Rect::new(x, self.rows_top(), x, self.height);
    }

    /// Pushes the rows right and left in turn, onto an ellipse that has the whole picture.
    pub(super) fn spread_ring(&mut self) {
        let count = self.servers.len();
        // The first and the last server are a quarter of a step from the poles. This is the cosine of that angle.
        let angle = core::f64::consts::FRAC_PI_2 / count as f64;
        let squeeze = 1.0 - squared(angle) / 2.0 + squared(squared(angle)) / 24.0;
        let half_height = (count as f64 - 1.0) * self.pitch / 2.0 / squeeze;
        let across = |row| match count {
            1 => 0.0,
            _ => libm::sqrt(1.0 - squared(height_in_ring(row, count) * squeeze)) * side_of(row),
        };
        let (left, right) = extremes((0..count).map(across));
        let to_words = self.half.x + self.word_gap();
        let room = self.width - self.client_column() - 2.0 * (to_words + self.words.x + 4.0);
        let half_width = bounded(room / (right - left).max(1.0), 0.0, (half_height * 1.3).max(190.0));
        let middle = (self.width + self.client_column()) / 2.0 - half_width * (left + right) / 2.0;
        for seat in &mut self.servers {
            seat.at.x = if count == 1 { middle - 30.0 } else { middle + half_width * across(seat.row) };
            seat.side = side_of(seat.row);
            seat.to_words = to_words;
        }
        let centre = point(middle, mix(self.rows_top(), self.rows_bottom(), 0.5));
        self.oval = Rect::around(centre, 2.0 * half_width, 2.0 * half_height);
        self.lane = self.width - self.client_column();
    }
}

/// Returns the greatest number of entries that a log has from the author of the run.
fn longest_given_log(moment: &Moment<'_>) -> u64 {
    let logs = moment.servers.iter().filter_map(|server| server.log);
    // No picture has room for more columns, so the count can stop there.
    let counts = logs.map(|log| log.iter().take(64).take_while(|entry| entry.term <= moment.given_term).count());
    counts.max().unwrap_or(0) as u64
}

/// Returns -1 for the first of several rows, and 1 for the last.
fn height_in_ring(row: usize, rows: usize) -> f64 {
    2.0 * row as f64 / (rows - 1) as f64 - 1.0
}

/// Returns 1 for a row on the right side of the ring, and -1 on the left.
fn side_of(row: usize) -> f64 {
    if row.is_multiple_of(2) { 1.0 } else { -1.0 }
}

fn squared(number: f64) -> f64 {
    number * number
}

/// Returns the least and the greatest of some distances from the middle.
fn extremes(distances: impl Iterator<Item = f64>) -> (f64, f64) {
    distances.fold((0.0, 0.0), |(least, greatest), distance| (distance.min(least), distance.max(greatest)))
}

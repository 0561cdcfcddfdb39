//! The division of the width. From the left: the clients, the ring or the lane of messages, the words of the servers,
//! and the logs. It depends on the run and not on the moment, so a growing log moves no server.

use raft_core::{RoleName, Term};
use raft_sim_engine::world::node_host::Condition;

use super::clients::{ClientPlace, ROOM_FOR_TOKEN};
use super::reserved::Reserved;
use super::{LARGE_WORDS, Seating, TERM_COLUMN, TIGHT, seat_count};
use crate::geometry::{Rect, bounded};
use crate::lettering::Font;
use crate::moment::{Moment, RaftPart};
use crate::text;
use crate::view::{Arrangement, View};

/// The further width for the words of mechanisms beside a server, such as "nextIndex 10".
const LONGER_WORDS: f64 = 18.0;

/// The width of a column whose entries show their content.
const READABLE_ENTRY: f64 = 48.0;

/// The width in which a phone shows three entries, or the terms of six.
const PHONE_LOGS: f64 = 152.0;

/// The width of a column whose entries show only their term.
const BARE_ENTRY: f64 = 23.0;

/// The width of a fold and of the latest entry.
const FOLDED_LOGS: f64 = 96.0;

/// Half the width of a usual token.
const HALF_TOKEN: f64 = 36.0;

/// The width from which the logs can spare a column for long names.
const NAMES_BESIDE_LOGS: f64 = 560.0;

/// The width from which the servers and their words get more than their least room.
const MEDIUM: f64 = 600.0;

/// The width from which the logs can spare a full margin, and those of a board a column for names.
const ROOMY: f64 = 760.0;

/// The radius from which a disc is as high as three lines of large words.
const LARGE_DISC: f64 = 32.0;

/// The least that a ring leaves to the logs beside it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum LogRoom {
    /// All entries of the run.
    Whole,
    /// Four entries, or all that the author has put on the disks.
    Readable,
    /// The latest entry. Mechanisms without room are left out.
    Folded,
}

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
        } else if !has_rows && self.width < MEDIUM {
            48.0
        } else {
            52.0
        };
        let width_for_large_words = match (has_rows, view.is_whiteboard) {
            (false, _) => MEDIUM,
            (true, true) => 700.0,
            (true, false) => 800.0,
        };
        let has_high_rows = if has_rows { 2.0 * self.half.y + 6.0 <= self.pitch } else { self.half.y >= LARGE_DISC };
        let is_large = self.is_round && has_high_rows && self.width_without_clients() >= width_for_large_words;
        self.word_size = if is_large { LARGE_WORDS } else { view.smallest() };
        self.words.y =
            if has_rows { self.pitch - 1.0 } else { bounded(2.0 * self.pitch - 4.0, 33.0, 2.0 * self.half.y + 14.0) };

        if self.is_compact {
            return;
        }
        let role = |role| Font::bold(self.word_size).width(&view.say(text::role(role, Condition::Up)));
        let notes = view.server_notes.iter().map(|(_, note)| Font::regular(self.word_size).width(note).min(110.0));
        // A sign stands before "leader" and "paused". The least width is that of a high term, or of five pips.
        let roles = role(RoleName::Candidate).max(role(RoleName::Leader) + 17.0).max(self.word_size * 5.5);
        self.words.x = notes.fold(roles, f64::max);
        if self.has_one_line() {
            self.words.x += TERM_COLUMN;
        }
        if has_rows && self.width >= MEDIUM && !moment.mechanisms.set.is_empty() && !view.is_whiteboard {
            self.words.x += LONGER_WORDS;
        }
        self.name_width = self.width_for_names(moment, view);
    }

    /// A row starts with its server's name only if the server is too small for the name.
    fn width_for_names(&self, moment: &Moment<'_>, view: &View<'_>) -> f64 {
        let names = moment.servers.iter().map(|it| view.name_of(it));
        let longest = names.map(|name| Font::bold(self.word_size).width(&name)).fold(0.0, f64::max);
        let is_cut = longest > if self.is_round { 1.5 * self.half.x } else { 0.8 * self.half.x };
        let least_width = if view.is_board { ROOMY } else { NAMES_BESIDE_LOGS };
        let has_room = self.arrangement != Arrangement::Ring && self.width >= least_width;
        if is_cut && (has_room || self.has_ring_beside_logs()) { longest.min(self.width / 7.0) + 8.0 } else { 0.0 }
    }

    /// Returns the width from the name of a row to its rails or its log.
    fn head_width(&self) -> f64 {
        self.name_width + self.words.x + if self.width < TIGHT { 2.0 } else { 10.0 }
    }

    fn right_edge(&self) -> f64 {
        let margin = match self.width {
            ..TIGHT => 6.0,
            ..ROOMY if self.buttons == 0.0 => 10.0,
            _ => 20.0,
        };
        self.width - self.buttons - margin
    }

    /// Returns the width in which the logs of the run are easy to read, with their remarks.
    fn wanted_for_logs(&self, moment: &Moment<'_>, view: &View<'_>) -> f64 {
        if !moment.parts.has(RaftPart::Logs) {
            return self.width * 0.28;
        }
        let entries = expected_entries(moment, view);
        if self.is_compact {
            // The last nextIndex has its flag after the longest log.
            return entries as f64 * BARE_ENTRY + 6.0;
        }
        if self.width < TIGHT {
            return match entries {
                ..=2 => 100.0,
                4 => 165.0,
                _ => PHONE_LOGS,
            };
        }
        entries.clamp(3, 12) as f64 * 56.0 + self.reserved.remarks
    }

    /// Returns true if the logs of straight rows can spare the width of the clients' column.
    pub(super) fn has_room_for_logs(&self, moment: &Moment<'_>, view: &View<'_>) -> bool {
        let needed = self.needed_for_logs(moment, view, LogRoom::Whole);
        self.reserved.has_all_of(Reserved::of(moment, view, f64::MAX)) && self.logs.1 - self.logs.0 >= needed
    }

    /// Returns the least width for the content of all entries and a short remark. Long logs fold in any case.
    fn width_of_whole_logs(&self, moment: &Moment<'_>, view: &View<'_>) -> f64 {
        let entries = if moment.parts.has(RaftPart::Logs) { expected_entries(moment, view).clamp(2, 8) } else { 4 };
        let given = self.width_of_given_logs(moment, view);
        (entries as f64 * READABLE_ENTRY + self.reserved.remarks.min(70.0)).max(given)
    }

    /// Returns the width below which the logs give no room to a ring or to the clients.
    fn needed_for_logs(&self, moment: &Moment<'_>, view: &View<'_>, room: LogRoom) -> f64 {
        // Four entries need as much as two with a remark.
        let readable = (4.0 * READABLE_ENTRY).max(self.width_of_given_logs(moment, view));
        match room {
            LogRoom::Whole => readable.max(self.width_of_whole_logs(moment, view)),
            LogRoom::Readable => readable,
            LogRoom::Folded => FOLDED_LOGS,
        }
    }

    /// Returns the width of the logs that an author has put on the disks. They are the subject, so they must not fold.
    fn width_of_given_logs(&self, moment: &Moment<'_>, view: &View<'_>) -> f64 {
        if moment.given_term == Term(0) {
            return 0.0;
        }
        let last = if view.extent.is_known() { view.final_index } else { longest_given_log(moment) };
        let entries = (last + 1).saturating_sub(view.labels.first_index());
        entries as f64 * 41.0 + self.reserved.remarks.min(Reserved::SHORT_REMARK)
    }

    /// Makes room for a ring left of the rows; `None` if the ring and the logs do not both fit.
    pub(super) fn reserve_ring(&mut self, moment: &Moment<'_>, view: &View<'_>, logs: LogRoom) -> Option<RingRoom> {
        let seats = seat_count(moment, view);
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
        let narrowest = if logs == LogRoom::Folded { narrowest * 0.8 } else { narrowest };
        let clear_of_cards = self.right_of_cards + ROOM_FOR_TOKEN + self.half.x;
        let leftmost = match self.client_place {
            ClientPlace::Column => clear_of_cards + 4.0,
            ClientPlace::Corners => {
                // The second row can reach under a card if it is high enough.
                let is_under_card = self.pitch >= self.half.y + 26.0;
                let least = self.half.x + if is_under_card { 68.0 } else { self.right_of_cards + 4.0 };
                (clear_of_cards - narrowest * across_ring(seats - 1, seats)).max(least)
            }
            ClientPlace::Above => self.half.x + 12.0,
        };
        let shared = self.right_edge() - leftmost - to_head - self.head_width();
        self.reserved = Reserved::of(moment, view, shared - narrowest);
        let has_all_mechanisms = self.reserved.has_all_of(Reserved::of(moment, view, f64::MAX));
        let shared = shared - self.reserved.before_logs();
        let needed = self.needed_for_logs(moment, view, logs);
        if !has_all_mechanisms && logs != LogRoom::Folded || shared < narrowest + needed {
            return None;
        }
        // The ring takes a third of the spare width even from long logs, which can fold. Clients beside it have
        // taken enough.
        let is_above = self.client_place == ClientPlace::Above;
        let for_logs = if is_above { needed } else { self.width_of_whole_logs(moment, view) };
        let spare = (shared - narrowest - for_logs).max(0.0);
        let for_lines = if is_above { 0.0 } else { (spare * 0.7).min(40.0) };
        let fair = narrowest + (spare - for_lines) / 3.0;
        let span = (shared - for_lines - self.wanted_for_logs(moment, view)).max(fair).min(widest);
        let leftmost = leftmost + for_lines;
        Some(RingRoom { leftmost, span, head: leftmost + span + to_head })
    }

    /// Puts the servers on a ring left of their rows.
    pub(super) fn spread_beside_logs(&mut self, RingRoom { leftmost, span, head }: RingRoom, seats: usize) {
        for seat in &mut self.servers {
            seat.at.x = leftmost + span * across_ring(seat.row, seats);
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
            (true, true) if self.is_compact => 50.0,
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
}

/// Returns true if a phone has no room for words beside the logs that an author has given. A run with clients keeps its
/// servers large, because they show values.
pub(super) fn has_long_logs_on_phone(moment: &Moment<'_>, view: &View<'_>) -> bool {
    let is_edited = view.is_board || view.is_whiteboard && !view.extent.is_known();
    let has_clients = !moment.clients.is_empty() || view.extent.clients > 0;
    if view.width >= TIGHT || moment.given_term == Term(0) || is_edited || has_clients || !view.server_notes.is_empty()
    {
        return false;
    }
    let entries = (expected_entries(moment, view) + 1).saturating_sub(view.labels.first_index());
    moment.parts.has(RaftPart::Logs) && entries as f64 * BARE_ENTRY > PHONE_LOGS
}

/// Returns the length that the logs of a story reach, or a guess for another run.
fn expected_entries(moment: &Moment<'_>, view: &View<'_>) -> u64 {
    if view.extent.is_known() { view.final_index } else { longest_given_log(moment).max(6) }
}

/// Returns the greatest number of entries that a log has from the author of the run.
fn longest_given_log(moment: &Moment<'_>) -> u64 {
    let logs = moment.servers.iter().filter_map(|server| server.log);
    // No picture has room for more columns, so the count can stop there.
    let counts = logs.map(|log| log.iter().take(64).take_while(|entry| entry.term <= moment.given_term).count());
    counts.max().unwrap_or(0) as u64
}

/// Returns the place of a row's server in a ring beside logs, from 0 at its left edge to 1 at its right one.
fn across_ring(row: usize, rows: usize) -> f64 {
    // The rows go right and left in turn. Two parabolas bulge more than an ellipse, so a line along one side passes
    // the server between its ends.
    let from_middle = |row: usize| {
        let height = 2.0 * row as f64 / (rows - 1) as f64 - 1.0;
        (1.0 - 0.8 * height * height) * if row.is_multiple_of(2) { 1.0 } else { -1.0 }
    };
    let (left, right) = (0..rows).map(from_middle).fold((0.0, 0.0), |(left, right), x| (x.min(left), x.max(right)));
    (from_middle(row) - left) / (right - left)
}

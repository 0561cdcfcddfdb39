//! The division of the width. From the left: the clients, the ring or the lane of messages, the words of the servers,
//! and the logs. It depends on the run and not on the moment, so a growing log moves no server.
//!
//! Each part first gets its minimum. The ring or the lane then grows into the width that the logs do not *want*, and a
//! ring takes a share even from logs that want it all. Logs without room *fold*, which hides some columns. The
//! entries that the stops of a story name come first: `named.rs` defines their *demands*.
//!
//! The *head* of a row has the server's name and words. The *span* of a ring is the distance from its leftmost server
//! to its rightmost one. *Given* entries are those that the scenario puts on the disks before the run.

use alloc::vec::Vec;

use raft_core::{RoleName, Term};
use raft_sim_engine::world::node_host::Condition;

use super::clients::{ClientPlace, ROOM_FOR_TOKEN};
use super::reserved::Reserved;
use super::{LARGE_WORDS, Seating, TERM_COLUMN, TIGHT, seat_count};
use crate::geometry::{Rect, bounded};
use crate::lettering::Font;
use crate::moment::{Moment, RaftPart};
use crate::named::SHORT_LOG;
use crate::text;
use crate::view::{Arrangement, View};

/// The further width for the words of mechanisms beside a server, such as "nextIndex 10".
const LONGER_WORDS: f64 = 18.0;

/// The width of the sign before "leader".
const ROLE_SIGN: f64 = 17.0;

/// The width of a crown, or of `t12` under it.
const BRIEF_WORDS: f64 = 22.0;

/// The widest lane beside servers that have given up words for named entries. It holds a reply such as "entry 3".
const LANE_BESIDE_NAMED: f64 = 90.0;

/// The most width that an author's note claims beside a server.
const MAX_NOTE_WIDTH: f64 = 110.0;

/// The width of a column where there is enough room.
const COMFORTABLE_ENTRY: f64 = 56.0;

/// The least width of a column whose entries the author has put on the disks.
const GIVEN_ENTRY: f64 = 41.0;

/// The width of a column whose entries show their content.
pub(super) const READABLE_ENTRY: f64 = 48.0;

/// The least width of a column with a value such as `x=1`.
const NARROWEST_VALUE: f64 = 36.0;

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

/// The part of the spare width that makes the lines from the clients to a ring longer, and its limit.
const CLIENT_LINES_SHARE: f64 = 0.7;
const MAX_FOR_CLIENT_LINES: f64 = 40.0;

/// The part of the picture's width that stays right of the rows while a lesson hides the logs.
const HIDDEN_LOGS_SHARE: f64 = 0.28;

/// The expected length of the logs outside a story.
const GUESSED_ENTRIES: u64 = 6;

/// The least that a ring leaves to the logs beside it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum LogRoom {
    /// All entries of the run.
    Whole,
    /// Four entries, or all that the author has put on the disks or that a stop names.
    Readable,
    /// The latest entry. Mechanisms without room are left out.
    Folded,
}

/// The position of a ring beside the logs.
#[derive(Clone, Copy)]
pub(super) struct RingRoom {
    /// The middle of its leftmost server.
    leftmost: f64,
    /// The distance from there to its rightmost server.
    span: f64,
    /// The left edge of the rows.
    head: f64,
}

/// The width that a ring may take beside the logs.
struct RingShare {
    span: f64,
    /// The further distance between the clients and the ring.
    for_client_lines: f64,
}

impl Seating {
    /// Sets the width of a server and the room for its words, which fits every role. The heights of a row and of a
    /// server must be set already.
    pub(super) fn set_server_width_and_words(&mut self, moment: &Moment<'_>, view: &View<'_>) {
        self.half.x = self.server_half_width();
        self.word_size = if self.has_large_words(view) { LARGE_WORDS } else { view.smallest() };
        self.words.y = match self.arrangement {
            Arrangement::Ring => bounded(2.0 * self.pitch - 4.0, 33.0, 2.0 * self.half.y + 14.0),
            Arrangement::Rows | Arrangement::Logs => self.pitch - 1.0,
        };

        if self.has_brief_words {
            self.words.x = BRIEF_WORDS;
        } else if !self.is_compact {
            self.words.x = self.width_for_words(moment, view);
            self.name_width = self.width_for_names(moment, view);
        }
    }

    fn server_half_width(&self) -> f64 {
        if self.has_discs {
            self.half.y
        } else if self.width < TIGHT || self.has_ring_beside_logs() || self.is_narrow {
            40.0
        } else if self.arrangement == Arrangement::Ring && self.width < MEDIUM {
            48.0
        } else {
            52.0
        }
    }

    fn has_large_words(&self, view: &View<'_>) -> bool {
        if self.arrangement == Arrangement::Ring {
            return self.has_discs && self.half.y >= LARGE_DISC && self.width_without_clients() >= MEDIUM;
        }

        let is_high_enough = 2.0 * self.half.y + 6.0 <= self.pitch;
        let min_width = if view.is_whiteboard { 700.0 } else { 800.0 };
        self.has_discs && is_high_enough && self.width_without_clients() >= min_width
    }

    fn width_for_words(&self, moment: &Moment<'_>, view: &View<'_>) -> f64 {
        let role_width = |role| Font::bold(self.word_size).width(&view.say(text::role(role, Condition::Up)));
        // The least width is that of a high term, or of the dots that count five votes.
        let min_width = self.word_size * 5.5;
        let mut width = role_width(RoleName::Candidate).max(role_width(RoleName::Leader) + ROLE_SIGN).max(min_width);
        for (_, note) in view.server_notes {
            width = width.max(Font::regular(self.word_size).width(note).min(MAX_NOTE_WIDTH));
        }

        if self.has_one_line() {
            width += TERM_COLUMN;
        }
        let has_mechanisms = !moment.mechanisms.set.is_empty() && !view.is_whiteboard;
        if has_mechanisms && self.arrangement != Arrangement::Ring && self.width >= MEDIUM {
            width += LONGER_WORDS;
        }
        width
    }

    /// Returns the width of the column of names. It is 0 if each name fits into its server, or there is no room.
    fn width_for_names(&self, moment: &Moment<'_>, view: &View<'_>) -> f64 {
        let names = moment.servers.iter().map(|server| view.name_of(server));
        let longest = names.map(|name| Font::bold(self.word_size).width(&name)).fold(0.0, f64::max);
        let room_in_server = if self.has_discs { 1.5 * self.half.x } else { 0.8 * self.half.x };
        let is_cut = longest > room_in_server;

        let least_width = if view.is_board { ROOMY } else { NAMES_BESIDE_LOGS };
        let has_room = self.arrangement != Arrangement::Ring && self.width >= least_width && !self.is_narrow;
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

    /// Returns the widths in which the named entries of the story's stops can be read.
    fn demanded_widths(&self, moment: &Moment<'_>, view: &View<'_>) -> Vec<f64> {
        if !moment.parts.has(RaftPart::Logs) {
            return Vec::new();
        }
        let named = view.extent.demands.at(self.pitch).map(|demand| demand.width(moment, view, self.pitch));

        // The values in a figure are its subject, whether or not a caption names them.
        let has_values = view.is_figure(moment) && view.extent.clients > 0 && view.final_index <= SHORT_LOG;
        named.chain(has_values.then_some(view.final_index as f64 * NARROWEST_VALUE)).collect()
    }

    /// Returns the number of demands for which the logs are too narrow. Rails that the author names outweigh them all.
    pub(super) fn unmet_demands(&self, moment: &Moment<'_>, view: &View<'_>) -> usize {
        let widths = self.demanded_widths(moment, view);
        let lacks_rails = self.reserved.rails == 0.0 && Reserved::of(moment, view, f64::MAX).rails > 0.0;
        let for_rails = if moment.has_chosen_parts && lacks_rails { widths.len() + 1 } else { 0 };
        for_rails + widths.into_iter().filter(|width| *width > self.logs.1 - self.logs.0).count()
    }

    /// Returns the width that meets all demands up to a `limit`, in whole pixels.
    fn width_of_named(&self, moment: &Moment<'_>, view: &View<'_>, limit: f64) -> f64 {
        let possible = self.demanded_widths(moment, view).into_iter().filter(|width| *width <= limit);
        libm::ceil(possible.fold(0.0, f64::max))
    }

    /// Returns the width in which the logs of the run are easy to read, with their remarks.
    fn wanted_for_logs(&self, moment: &Moment<'_>, view: &View<'_>) -> f64 {
        if !moment.parts.has(RaftPart::Logs) {
            return self.width * HIDDEN_LOGS_SHARE;
        }

        let entries = expected_entries(moment, view);
        if self.is_compact {
            // The extra width is for the flag of a nextIndex that points past the end of the longest log.
            return entries as f64 * BARE_ENTRY + 6.0;
        }
        if self.width < TIGHT {
            return match entries {
                _ if view.is_figure(moment) => entries as f64 * READABLE_ENTRY,
                ..=2 => 100.0,
                4 => 165.0,
                // A fold for the first no-op, and four entries with their contents.
                SHORT_LOG => 170.0,
                _ => PHONE_LOGS,
            };
        }
        entries.clamp(3, 12) as f64 * COMFORTABLE_ENTRY + self.reserved.remarks
    }

    /// Returns true if the logs of straight rows can spare the width of the clients' column.
    pub(super) fn has_room_for_logs(&self, moment: &Moment<'_>, view: &View<'_>) -> bool {
        let needed = self.needed_for_logs(moment, view, LogRoom::Whole);
        self.has_all_mechanisms(moment, view) && self.logs.1 - self.logs.0 >= needed
    }

    /// Returns true if no mechanism is left out for lack of width.
    fn has_all_mechanisms(&self, moment: &Moment<'_>, view: &View<'_>) -> bool {
        self.reserved.has_all_of(Reserved::of(moment, view, f64::MAX))
    }

    /// Returns the least width for the content of all entries and a short remark. Long logs fold in any case.
    fn width_of_whole_logs(&self, moment: &Moment<'_>, view: &View<'_>) -> f64 {
        let entries = if moment.parts.has(RaftPart::Logs) { expected_entries(moment, view).clamp(2, 8) } else { 4 };
        let given = self.width_of_given_logs(moment, view);
        (entries as f64 * READABLE_ENTRY + self.reserved.remarks.min(70.0))
            .max(given)
            .max(self.width_of_named(moment, view, self.width))
    }

    /// Returns the width below which the logs give no room to a ring or to the clients.
    fn needed_for_logs(&self, moment: &Moment<'_>, view: &View<'_>, room: LogRoom) -> f64 {
        // The width of four entries also holds two entries and a short remark.
        let readable = (4.0 * READABLE_ENTRY).max(self.width_of_given_logs(moment, view));
        match room {
            LogRoom::Whole => readable.max(self.width_of_whole_logs(moment, view)),
            LogRoom::Readable => readable.max(self.width_of_named(moment, view, self.width)),
            LogRoom::Folded => FOLDED_LOGS,
        }
    }

    /// Returns the width of the logs that an author has put on the disks. They are the subject, so they must not fold.
    fn width_of_given_logs(&self, moment: &Moment<'_>, view: &View<'_>) -> f64 {
        if !has_given_logs(moment) {
            return 0.0;
        }

        let last = if view.extent.is_known() { view.final_index } else { longest_given_log(moment) };
        let entries = (last + 1).saturating_sub(view.labels.first_index());
        entries as f64 * GIVEN_ENTRY + self.reserved.remarks.min(Reserved::SHORT_REMARK)
    }

    /// Makes room for a ring left of the rows; `None` if the ring and the logs do not both fit.
    ///
    /// Sets `self.reserved`, the room for mechanisms, even on `None`: the caller must then discard this seating.
    pub(super) fn reserve_ring(&mut self, moment: &Moment<'_>, view: &View<'_>, logs: LogRoom) -> Option<RingRoom> {
        let seats = seat_count(moment, view);
        let (min_span, max_span) = self.span_limits(seats, logs);
        let leftmost = self.leftmost_in_ring(seats, min_span);

        // In a ring of three, one line runs down the right edge, and its tokens need room before the words.
        let beside_line = if seats == 3 { HALF_TOKEN + self.width / 50.0 } else { 0.0 };
        let to_head = (self.half.x + self.word_gap() + 4.0).max(beside_line);

        let available = self.right_edge() - leftmost - to_head - self.head_width();
        // `has_all_mechanisms` and the widths of the logs below read `self.reserved`.
        self.reserved = Reserved::of(moment, view, available - min_span);
        if logs != LogRoom::Folded && !self.has_all_mechanisms(moment, view) {
            return None;
        }

        let for_ring_and_logs = available - self.reserved.before_logs();
        let needed = self.needed_for_logs(moment, view, logs);
        if for_ring_and_logs < min_span + needed {
            return None;
        }

        let RingShare { span, for_client_lines } = self.ring_share(moment, view, for_ring_and_logs, min_span, needed);
        let span = span.min(max_span);
        let leftmost = leftmost + for_client_lines;
        Some(RingRoom { leftmost, span, head: leftmost + span + to_head })
    }

    /// Divides a `width` that holds at least a ring of `min_span` and the width that is `needed` for the logs.
    fn ring_share(&self, moment: &Moment<'_>, view: &View<'_>, width: f64, min_span: f64, needed: f64) -> RingShare {
        // Clients beside the ring have taken width from the logs already, so these then keep room for all entries.
        let has_clients_beside = self.client_place != ClientPlace::Above;
        let kept_for_logs = if has_clients_beside { self.width_of_whole_logs(moment, view) } else { needed };
        let spare = (width - min_span - kept_for_logs).max(0.0);
        let for_client_lines =
            if has_clients_beside { (spare * CLIENT_LINES_SHARE).min(MAX_FOR_CLIENT_LINES) } else { 0.0 };

        // The ring takes what the logs do not want, but at least a third of the spare width, since logs can fold.
        let fair_span = min_span + (spare - for_client_lines) / 3.0;
        let wanted = self.wanted_for_logs(moment, view).max(self.width_of_named(moment, view, width - min_span));
        let left_by_logs = width - for_client_lines - wanted;
        RingShare { span: left_by_logs.max(fair_span), for_client_lines }
    }

    /// Returns the least and the greatest span of a ring.
    fn span_limits(&self, seats: usize, logs: LogRoom) -> (f64, f64) {
        let (mut min_span, max_span) = match seats {
            ..=3 => (125.0, 240.0),
            4 | 5 => (195.0, 360.0),
            _ => (250.0, 400.0),
        };

        // The table is for a radius of 26. Larger servers need a larger ring for the same lines.
        min_span += 2.0 * (self.half.x - 26.0).max(0.0);
        if logs == LogRoom::Folded {
            min_span *= 0.8;
        }
        (min_span, max_span)
    }

    /// Returns the least x of the leftmost server that leaves room for the clients.
    fn leftmost_in_ring(&self, seats: usize, span: f64) -> f64 {
        let clear_of_cards = self.right_of_cards + ROOM_FOR_TOKEN + self.half.x;
        match self.client_place {
            ClientPlace::Column => clear_of_cards + 4.0,
            ClientPlace::Corners => {
                // The second row can reach under a card if it is high enough.
                let is_under_card = self.pitch >= self.half.y + 26.0;
                let for_second_row = self.half.x + if is_under_card { 68.0 } else { self.right_of_cards + 4.0 };
                let for_last_row = clear_of_cards - span * across_ring(seats - 1, seats);
                for_last_row.max(for_second_row)
            }
            ClientPlace::Above => self.half.x + 12.0,
        }
    }

    /// Puts the servers on a ring left of their rows, which `stack_rows` must have created.
    pub(super) fn spread_beside_logs(&mut self, RingRoom { leftmost, span, head }: RingRoom, seats: usize) {
        for seat in &mut self.servers {
            seat.at.x = leftmost + span * across_ring(seat.row, seats);
            seat.to_words = head + self.name_width - seat.at.x;
        }

        self.logs = (head + self.head_width() + self.reserved.before_logs(), self.right_edge());
        self.oval = Rect::new(leftmost, self.rows_top(), leftmost + span, self.rows_bottom());
        self.lane = head - self.client_column();
    }

    /// Divides the width of straight rows, which `stack_rows` must have created. All servers get the same x, between
    /// the lane of messages and the logs.
    pub(super) fn line_up(&mut self, moment: &Moment<'_>, view: &View<'_>) {
        let has_messages = self.shows_messages_in_rows(view);
        let left = if has_messages { self.client_column() } else { self.client_column().max(8.0) };
        self.buttons = self.buttons_width(view);
        self.lane = self.min_lane_width(moment, view);

        let server_width = 2.0 * self.half.x + self.word_gap() + self.head_width();
        let available = self.right_edge() - left - server_width;
        self.reserved = Reserved::of(moment, view, available - self.lane);
        if has_messages {
            // The messages give up no room for entries that would not fit anyway.
            let for_lane_and_logs = available - self.reserved.before_logs();
            let for_named = self.width_of_named(moment, view, for_lane_and_logs - self.lane);
            let spare = for_lane_and_logs - self.wanted_for_logs(moment, view).max(for_named);

            let has_lost_words = self.has_brief_words || (self.is_compact && view.extent.demands.has_content());
            let max_lane = if has_lost_words {
                LANE_BESIDE_NAMED
            } else if view.is_whiteboard {
                // Most stops of a drawn story have no message.
                160.0
            } else if view.is_figure(moment) {
                // A figure has its subject in the logs.
                if self.width < TIGHT { 62.0 } else { 160.0 }
            } else if view.has_wide_lane {
                260.0
            } else {
                200.0
            };
            self.lane = bounded(spare, self.lane, max_lane);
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

    fn min_lane_width(&self, moment: &Moment<'_>, view: &View<'_>) -> f64 {
        if view.is_board {
            return self.inbox_width(view);
        }

        let is_tight = self.width < TIGHT;
        match (self.shows_messages_in_rows(view), is_tight) {
            (true, true) if view.is_figure(moment) && !moment.parts.has_messages_of_servers() => 30.0,
            (true, true) if self.is_compact || view.is_figure(moment) => 50.0,
            (true, true) => 62.0,
            (true, false) => 108.0,
            (false, true) => 0.0,
            (false, false) => 6.0,
        }
    }
}

/// Returns true if the servers may give up their words: on a phone, unless the user edits them or they have notes.
pub(super) fn can_give_up_words(view: &View<'_>) -> bool {
    let is_edited = view.is_board || view.is_whiteboard && !view.extent.is_known();
    view.width < TIGHT && !is_edited && view.server_notes.is_empty()
}

/// Returns true if a phone has no room for words beside the logs that an author has given. A run with clients keeps its
/// servers large, because they show values.
pub(super) fn has_long_logs(moment: &Moment<'_>, view: &View<'_>) -> bool {
    let has_clients = !moment.clients.is_empty() || view.extent.clients > 0;
    if !has_given_logs(moment) || has_clients {
        return false;
    }

    let entries = (expected_entries(moment, view) + 1).saturating_sub(view.labels.first_index());
    moment.parts.has(RaftPart::Logs) && entries as f64 * BARE_ENTRY > PHONE_LOGS
}

/// Returns the length that the logs of a story reach, or a guess for another run.
fn expected_entries(moment: &Moment<'_>, view: &View<'_>) -> u64 {
    if view.extent.is_known() { view.final_index } else { longest_given_log(moment).max(GUESSED_ENTRIES) }
}

fn has_given_logs(moment: &Moment<'_>) -> bool {
    moment.given_term != Term(0)
}

/// Returns the greatest number of entries that a log has from the author of the run.
fn longest_given_log(moment: &Moment<'_>) -> u64 {
    let logs = moment.servers.iter().filter_map(|server| server.log);
    // No picture has room for more columns, so the count can stop there.
    let counts = logs.map(|log| log.iter().take(64).take_while(|entry| entry.term <= moment.given_term).count());
    counts.max().unwrap_or(0) as u64
}

/// Returns the x of a row's server in a ring beside logs, from 0 at its left edge to 1 at its right one.
fn across_ring(row: usize, rows: usize) -> f64 {
    // The rows go right and left in turn. Two parabolas bulge more than an ellipse, so a line along one side passes
    // the server between its ends.
    let from_middle = |row: usize| {
        // From -1 in the first row to 1 in the last.
        let y = 2.0 * row as f64 / (rows - 1) as f64 - 1.0;
        let side = if row.is_multiple_of(2) { 1.0 } else { -1.0 };
        (1.0 - 0.8 * y * y) * side
    };

    let (left, right) = (0..rows).map(from_middle).fold((0.0, 0.0), |(left, right), x| (x.min(left), x.max(right)));
    (from_middle(row) - left) / (right - left)
}

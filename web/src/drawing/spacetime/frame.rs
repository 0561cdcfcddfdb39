//! The coordinates of the space-time diagram: a window of time from left to right, and a line for each server and
//! client from top to bottom.

use core::ops::Range;

use raft_core::{ServerId, Time};
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_engine::world::network::Place;
use raft_sim_picture::geometry::bounded;

use crate::drawing::geometry::scrub::MARGIN;

/// The smallest distance at which lines and their texts are readable.
const MIN_LINE_DISTANCE: f64 = 17.0;

/// The number of clients that always have a line.
pub const MIN_CLIENT_LINES: usize = 2;

/// The time span and the layout of the space-time diagram.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Frame {
    /// The window of time.
    pub window: Range<Time>,
    /// The horizontal position of the window, from left to right.
    pub across: Range<f64>,
    /// The lines with their vertical positions: servers, then clients.
    pub lines: Vec<(Place, f64)>,
}

impl Frame {
    /// Creates the lines for a box of this size: all servers, and as many clients as fit.
    pub fn new(window: Range<Time>, servers: &[ServerId], clients: &[ClientId], width: f64, height: f64) -> Frame {
        // `choose_lines` in `spacetime/view.rs` repeats this limit to count the clients without a line.
        let client_count = lines_that_fit(height).saturating_sub(servers.len()).max(MIN_CLIENT_LINES);
        let servers = servers.iter().copied().map(Place::Server);
        let clients = clients.iter().copied().map(Place::Client);
        let endpoints: Vec<Place> = servers.chain(clients.take(client_count)).collect();

        // Each line is in the middle of its row.
        let row_height = height / endpoints.len().max(1) as f64;
        let lines =
            endpoints.into_iter().enumerate().map(|(row, endpoint)| (endpoint, (row as f64 + 0.5) * row_height));

        Frame { window, across: MARGIN..(width - MARGIN).max(MARGIN + 1.0), lines: lines.collect() }
    }

    /// Returns the horizontal position of a time.
    pub fn x(&self, at: Time) -> f64 {
        let span = self.window.end.since(self.window.start).0.max(1) as f64;
        let share = (at.0 as f64 - self.window.start.0 as f64) / span;
        self.across.start + share * (self.across.end - self.across.start)
    }

    /// Returns the time at a horizontal position.
    pub fn time(&self, x: f64) -> Time {
        let share = (x - self.across.start) / (self.across.end - self.across.start).max(1.0);
        let span = self.window.end.since(self.window.start).0 as f64;
        self.window.start + Time((bounded(share, 0.0, 1.0) * span) as u64)
    }

    /// Returns the vertical position of the line of a server or client, if it has one.
    pub fn place(&self, endpoint: Place) -> Option<f64> {
        self.lines.iter().find(|(other, _)| *other == endpoint).map(|(_, y)| *y)
    }

    /// Returns the left and the right end of the visible part of an interval.
    pub fn cut(&self, from: Time, to: Time) -> Option<(f64, f64)> {
        let (from, to) = (from.max(self.window.start), to.min(self.window.end));
        (from < to).then(|| (self.x(from), self.x(to)))
    }
}

/// Returns a window of the length `width` in a run of the length `span`. Its last quarter is free for events after
/// `now`.
pub fn window(now: Time, span: Time, width: Time) -> Range<Time> {
    if span <= width {
        return Time::ZERO..span;
    }
    let from = Time(now.0.saturating_sub(width.0 * 3 / 4)).min(span.since(width));
    from..from + width
}

/// Returns the number of readable lines in a box of this height.
pub fn lines_that_fit(height: f64) -> usize {
    (height / MIN_LINE_DISTANCE) as usize
}

/// Returns the index of the first client with a line. The clients scroll from `previous` only as far as the selected
/// one needs.
pub fn first_client(previous: usize, selected: Option<usize>, client_count: usize, line_count: usize) -> usize {
    let first = match selected {
        Some(selected) => previous.clamp((selected + 1).saturating_sub(line_count), selected),
        None => previous,
    };
    first.min(client_count.saturating_sub(line_count))
}

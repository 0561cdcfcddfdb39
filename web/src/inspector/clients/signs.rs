//! The signs on a client's line in the space-time diagram, as SVG paths. A *bar* spans one request:
//!
//! ```text
//! |━━━━━━◆━━━━━━| ✓     a tick at each end, the time of its effect, and its result
//!     ▲                 a retry
//! ```

use raft_core::Time;
use raft_sim_engine::world::client::Client;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_engine::world::network::Place;
use raft_sim_explain::intervals::End;

use super::end;
use crate::drawing::geometry::draw;
use crate::drawing::spacetime::Frame;

/// The maximum number of a client's bars with signs, and of all diamonds.
const MAX_BARS: usize = 200;

/// The maximum number of records that are searched for retries.
const MAX_RECORDS: usize = 20_000;

/// A bar of fewer pixels is tiny.
const TINY_BAR_WIDTH: f64 = 1.0;
const MIN_TINY_BAR_DISTANCE: f64 = 6.0;

/// A relative SVG path that starts at an offset from a point on the client's line.
struct Shape {
    dx: f64,
    dy: f64,
    path: &'static str,
}

const TICK: Shape = Shape { dx: 0.0, dy: -4.5, path: "v9" };
const CHECK_MARK: Shape = Shape { dx: 4.0, dy: 0.0, path: "l3 3 5 -7" };
const CROSS: Shape = Shape { dx: 4.0, dy: -3.5, path: "l7 7m0 -7l-7 7" };
const QUESTION_MARK: Shape = Shape { dx: 4.5, dy: -2.0, path: "c0 -3.5 5.5 -3.5 5.5 0c0 2 -2.8 2 -2.8 4m0 2.6v.6" };
const TRIANGLE: Shape = Shape { dx: -3.5, dy: 10.0, path: "h7l-3.5 -6z" };
const DIAMOND: Shape = Shape { dx: 0.0, dy: -5.0, path: "l4.5 5 -4.5 5 -4.5 -5z" };

impl Shape {
    fn draw(&self, out: &mut String, x: f64, y: f64) {
        draw(out, &[("M", x + self.dx), (" ", y + self.dy)], self.path);
    }
}

/// The signs on the bars of clients.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Signs {
    /// The starts of all bars, and the ends of completed ones.
    pub ends: String,
    /// ✓ for applied operations.
    pub ok: String,
    /// ✕ for operations that were not applied.
    pub failed: String,
    /// ? for unknown outcomes.
    pub unknown: String,
    /// The times of retries.
    pub retries: String,
}

/// Returns the signs on the visible bars up to the current moment. `records` are the records until then.
pub fn signs(frame: &Frame, clients: &[Client], records: &[Record], now: Time) -> Signs {
    let mut signs = Signs::default();
    for (line, y) in &frame.lines {
        let Place::Client(id) = line else { continue };
        let Some(client) = clients.iter().find(|client| client.id == *id) else { continue };
        draw_bar_ends(&mut signs, frame, client, *y, now);
    }

    draw_retries(&mut signs.retries, frame, records);
    signs
}

fn draw_bar_ends(signs: &mut Signs, frame: &Frame, client: &Client, y: f64, now: Time) {
    let visible = frame.window.start..=frame.window.end.min(now);
    let mut last_tiny_x = f64::MIN;

    for call in client.latest(MAX_BARS) {
        let start_x = frame.x(call.invoked);
        let end_x = match call.result {
            Some((at, _)) if visible.contains(&at) => Some(frame.x(at)),
            _ => None,
        };

        // In a long window, the signs of short requests that succeeded would cover each other.
        let is_tiny = end_x.is_some_and(|end_x| end_x < start_x + TINY_BAR_WIDTH);
        if is_tiny && end(call) == End::Ok {
            if (start_x - last_tiny_x).abs() < MIN_TINY_BAR_DISTANCE {
                continue;
            }
            last_tiny_x = start_x;
        }

        if visible.contains(&call.invoked) {
            TICK.draw(&mut signs.ends, start_x, y);
        }

        let Some(end_x) = end_x else { continue };
        TICK.draw(&mut signs.ends, end_x, y);
        match end(call) {
            End::Ok => CHECK_MARK.draw(&mut signs.ok, end_x, y),
            End::Failed => CROSS.draw(&mut signs.failed, end_x, y),
            End::Unknown | End::Waits => QUESTION_MARK.draw(&mut signs.unknown, end_x, y),
        }
    }
}

fn draw_retries(path: &mut String, frame: &Frame, records: &[Record]) {
    let recent = records.iter().rev().take_while(|record| record.at >= frame.window.start).take(MAX_RECORDS);
    for record in recent.filter(|record| record.at <= frame.window.end) {
        let What::Asks { client, tries: 2.., .. } = &record.what else { continue };
        if let Some(y) = frame.place(Place::Client(*client)) {
            TRIANGLE.draw(path, frame.x(record.at), y);
        }
    }
}

/// Returns the marks for the times at which operations take effect.
pub fn diamonds(frame: &Frame, effect_times: &[(ClientId, Time)]) -> String {
    let visible = effect_times.iter().filter(|(_, at)| frame.window.start <= *at && *at <= frame.window.end);

    let mut path = String::new();
    for (client, at) in visible.rev().take(MAX_BARS) {
        if let Some(y) = frame.place(Place::Client(*client)) {
            DIAMOND.draw(&mut path, frame.x(*at), y);
        }
    }
    path
}

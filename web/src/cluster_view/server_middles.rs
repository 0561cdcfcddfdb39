//! Keeps the middle of each server's control free of the controls of paused messages.
//!
//! Assistive software clicks the middle of a control. A server's control reaches from its disc to its words, so its
//! middle can be inside the ring, where messages pass.

use raft_sim_picture::Seating;
use raft_sim_picture::geometry::path;

use crate::dom::{browser, js};

/// The id of the path that clips the controls of the messages.
pub const CLIP_SHAPE: &str = "message-targets-shape";

/// Returns a path that covers the whole picture, with a small hole at each middle. It forces a layout of the page.
pub fn clip_shape(seating: &Seating) -> String {
    let mut shape = path(&[("M0 0H", seating.width), ("V", seating.height)], "H0z");
    for seat in &seating.servers {
        let Some(control) = browser::find(&format!("#server-{}", seat.id.0)) else { continue };
        // Only the browser knows the exact width of the words.
        let bounds = js::call(&control, "getBBox", &[]);
        let x = seat.at.x + js::number(&bounds, "x") + js::number(&bounds, "width") / 2.0;
        let y = seat.at.y + js::number(&bounds, "y") + js::number(&bounds, "height") / 2.0;
        shape += &path(&[("M", x), (" ", y)], "m-2-2h4v4h-4z");
    }
    shape
}

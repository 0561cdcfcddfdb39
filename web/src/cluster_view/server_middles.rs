//! Keeps the middle of each server's control free of the controls of paused messages.
//!
//! Assistive software clicks the middle of a control. A server's control reaches from its disc to its words, so its
//! middle can be inside the ring, where messages pass.

use std::cell::Cell;

use raft_sim_picture::Seating;
use raft_sim_picture::geometry::path;

use crate::dom::{browser, js};
use crate::host::scheduler;
use crate::state::page::Page;

/// The id of the path that clips the controls of the messages.
pub const CLIP_SHAPE: &str = "message-targets-shape";

/// The path before the first measurement, which covers any picture.
pub const WITHOUT_HOLES: &str = "M0 0H9999V9999H0z";

/// The milliseconds between a drawing and its measurement. By then the browser has laid out the page.
const DELAY_MILLIS: u64 = 100;

/// The state of the next measurement.
#[derive(Default)]
struct Measurement {
    is_scheduled: Cell<bool>,
}

/// Moves the holes to the servers a little later. Measuring them at once would force a layout in each seek.
pub fn follow(page: Page) {
    let Measurement { is_scheduled } = page.state();
    if is_scheduled.replace(true) {
        return;
    }

    scheduler::later(DELAY_MILLIS, move || {
        is_scheduled.set(false);
        page.try_update(|model| {
            let shape = clip_shape(&model.cluster_screen.picture.seating);
            model.painter.write(CLIP_SHAPE, "d", shape);
        });
    });
}

/// Returns a path that covers the whole picture, with a small hole at each middle.
fn clip_shape(seating: &Seating) -> String {
    let mut shape = path(&[("M0 0H", seating.width), ("V", seating.height)], "H0z");
    for seat in &seating.servers {
        let Some(control) = browser::find(&format!("#server-{}", seat.id.0)) else { continue };

        // Only the browser knows the exact width of the words.
        let bounds = js::call(&control, "getBBox", &[]);
        let x = seat.at.x + js::number(&bounds, "x") + js::number(&bounds, "width") / 2.0;
        let y = seat.at.y + js::number(&bounds, "y") + js::number(&bounds, "height") / 2.0;
        // A square of 4 by 4 units, which the element's `clip-rule="evenodd"` turns into a hole.
        shape += &path(&[("M", x), (" ", y)], "m-2-2h4v4h-4z");
    }
    shape
}

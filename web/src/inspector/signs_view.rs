//! Draws on top of the clients' requests in the space-time diagram: their signs, and the emphasis of a request.
//!
//! `#st` selects the diagram. Each layer above it is one element with an id, and keeps its content until it is drawn
//! again, so empty paths and labels are drawn too.

use raft_sim_engine::world::network::Place;
use raft_sim_scenario::text::Text;

use super::proof_view::EffectTimes;
use super::{clients, text as texts};
use crate::dom::browser;
use crate::drawing::emphasis::{Emphasis, Fact};
use crate::drawing::geometry::{draw, tenths};
use crate::drawing::painter::{Painter, overlay};
use crate::drawing::spacetime::Frame;
use crate::state::page::Page;
use crate::state::playback::Playback;

// The border around an emphasized bar and its label, in pixels.
const BORDER_PADDING: f64 = 2.0;
const BORDER_HALF_HEIGHT: f64 = 6.0;
const LABEL_RISE: f64 = 9.0;

/// The description of an emphasized request, with the left end of its border on the client's line.
#[derive(Default)]
struct Label {
    x: f64,
    y: f64,
    text: Text,
}

/// Draws the signs on the bars, and the moments of a linearization.
pub fn paint(page: Page, painter: &mut Painter, playback: &Playback, frame: &Frame) {
    // Even without requests, the signs of a previous run must be removed.
    if playback.history.lanes.calls.is_empty() && browser::document().get_element_by_id("call-ends").is_none() {
        return;
    }

    let world = playback.world();
    let signs = clients::signs(frame, world.clients(), playback.records(), world.now());
    painter.draw_above("#st", "call-ends", signs.ends);
    painter.draw_above("#st", "call-ok", signs.ok);
    painter.draw_above("#st", "call-failed", signs.failed);
    painter.draw_above("#st", "call-unknown", signs.unknown);
    painter.draw_above("#st", "call-retries", signs.retries);
    painter.draw_above("#st", "call-moments", clients::diamonds(frame, &page.state::<EffectTimes>().0.borrow()));
}

/// Draws a border around emphasized bars, and shows the request and its answer.
pub fn light(painter: &mut Painter, playback: &Playback, frame: &Frame, emphasis: &Emphasis) {
    let mut borders = String::new();
    let mut label = Label::default();

    for (id, serial) in &emphasis.calls {
        let Some(y) = frame.place(Place::Client(*id)) else { continue };
        let Some(client) = clients::find(playback.world(), *id) else { continue };
        let (top, bottom) = (y - BORDER_HALF_HEIGHT, y + BORDER_HALF_HEIGHT);

        for request in client.calls(*serial).map(clients::request) {
            let Some((left, right)) = frame.cut(request.from, request.to.unwrap_or(playback.now())) else { continue };
            let (left, right) = (left - BORDER_PADDING, right + BORDER_PADDING);
            draw(&mut borders, &[("M", left), (" ", top), ("H", right), ("V", bottom), ("H", left)], "z");

            if matches!(emphasis.fact, Some(Fact::Call(..))) {
                label = Label { x: left, y, text: texts::line(*id, &request) };
            }
        }
    }

    painter.draw_above("#st", "lit-calls", borders);
    draw_label(painter, frame, label);
}

/// Draws a label above its bar. In the right half, it ends at the right edge, so that it stays inside the diagram.
fn draw_label(painter: &mut Painter, frame: &Frame, label: Label) {
    const ID: &str = "lit-told";
    overlay("text", "#st", ID);

    let middle = (frame.across.start + frame.across.end) / 2.0;
    let (x, anchor) =
        if label.x > middle { (frame.across.end, "end") } else { (label.x.max(frame.across.start), "start") };

    painter.write(ID, "x", tenths(x));
    painter.write(ID, "y", tenths(label.y - LABEL_RISE));
    painter.write(ID, "text-anchor", anchor);
    painter.say(ID, label.text);
}

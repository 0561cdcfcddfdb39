//! Cuts links by a line across them. A mouse or a pen can start the line at any free place. A finger needs the button
//! for it first, because it otherwise scrolls the page.

use std::cell::{Cell, RefCell};

use leptos::prelude::*;
use leptos::web_sys::{Element, PointerEvent};
use raft_core::ServerId;
use raft_sim_picture::Arrangement;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Who};

use super::text as texts;
use crate::dom::browser;
use crate::dom::signal::SetIfNew as _;
use crate::drawing::geometry::{Point, draw, tenths};
use crate::drawing::links::{Cutting, cutting, levelled, places};
use crate::drawing::painter::{Painter, Place, overlay};
use crate::drawing::partition;
use crate::state::app_state::Page;

/// The state of the gesture.
#[derive(Default)]
struct WallGesture {
    /// The current line.
    line: RefCell<Option<DrawnLine>>,
    /// True if the last press was a line and not a click.
    is_drawn: Cell<bool>,
}

/// A line, its pointer, and the position of the picture at its start.
struct DrawnLine {
    pointer: i32,
    picture: Place,
    points: Vec<Point>,
}

/// The minimum length of a line. Shorter movements are clicks of an unsteady hand.
const STILL: f64 = 8.0;

/// The maximum number of points of a line.
const LONGEST: usize = 1_000;

/// Sets the mode in which the next finger draws a line.
pub fn ask(page: Page, asked: bool) {
    page.is_drawing.set_if_new(asked);
    browser::mark_app("data-draw", asked.then_some(""));
}

/// Returns true if the last press was a line.
pub fn drawn(page: Page) -> bool {
    page.state::<WallGesture>().is_drawn.get()
}

/// Returns true if the last press was a line, and resets this state.
pub fn take_drawn(page: Page) -> bool {
    page.state::<WallGesture>().is_drawn.take()
}

/// Starts a line at a free place.
pub fn begin(page: Page, picture: &Element, event: &PointerEvent) {
    let WallGesture { line, is_drawn } = page.state();
    is_drawn.set(false);
    let finger = event.pointer_type() == "touch";
    if event.button() != 0 || page.is_embed || (finger && !page.is_drawing.get_untracked()) {
        return;
    }
    let place = Place::of(picture);
    let at = place.point(event.client_x(), event.client_y());
    if !finger && page.with(|model| model.cluster_screen.picture.message_at(at, 0.0).is_some()) {
        return;
    }
    line.replace(Some(DrawnLine { pointer: event.pointer_id(), picture: place, points: vec![at] }));
}

/// Continues the line. Returns false if there is none.
pub fn advance(page: Page, event: &PointerEvent) -> bool {
    let WallGesture { line, is_drawn } = page.state();
    let mut line = line.borrow_mut();
    let ours = line.as_mut().filter(|line| line.pointer == event.pointer_id());
    let Some(DrawnLine { pointer, picture, points }) = ours else { return false };
    let at = picture.point(event.client_x(), event.client_y());
    // The button was released outside the window.
    if event.buttons() == 0 {
        *line = None;
        return false;
    }
    let far = points.first().is_some_and(|first| first.distance(at) > STILL);
    if far
        && !is_drawn.replace(true)
        && let Some(picture) = browser::find(".picture")
    {
        let _ = picture.set_pointer_capture(*pointer);
    }
    if points.last().is_none_or(|last| last.distance(at) > 2.0) && points.len() < LONGEST {
        points.push(at);
    }
    drop(line);
    paint(page);
    true
}

/// Ends the line and cuts the links.
pub fn end(page: Page, event: &PointerEvent) {
    let WallGesture { line, is_drawn } = page.state();
    let Some(DrawnLine { points, .. }) = line.take().filter(|line| line.pointer == event.pointer_id()) else { return };
    if event.type_() == "pointerup" && is_drawn.get() {
        ask(page, false);
        cut(page, &effect(page, &points));
    }
    paint(page);
}

/// Cancels the line. Returns false if there is none.
pub fn forget(page: Page) -> bool {
    let was = page.state::<WallGesture>().line.take().is_some() | page.is_drawing.get_untracked();
    if was {
        ask(page, false);
        paint(page);
    }
    was
}

/// Returns the links that a line cuts in the present picture.
fn effect(page: Page, line: &[Point]) -> Cutting {
    page.with(|model| {
        let seating = &model.cluster_screen.picture.seating;
        let line = if seating.arrangement == Arrangement::Ring { line.to_vec() } else { levelled(line, seating.width) };
        cutting(&places(seating), &line)
    })
}

fn cut(page: Page, cutting: &Cutting) {
    let whole = page.cluster.with_untracked(|cluster| cluster.cuts.is_empty());
    match cutting {
        Cutting::Nothing => {}
        // A partition also heals the links inside its groups.
        Cutting::Groups(groups) if whole => {
            let group = |group: &Vec<ServerId>| group.iter().copied().map(Who::Server).collect();
            page.act(Action::Partition(groups.iter().map(group).collect()));
        }
        Cutting::Groups(groups) => {
            for (n, group) in groups.iter().enumerate() {
                let others = groups[n + 1..].iter().flatten();
                others.for_each(|b| group.iter().for_each(|a| cut_link(page, *a, *b)));
            }
        }
        Cutting::Links(links) => links.iter().for_each(|(a, b)| cut_link(page, *a, *b)),
    }
}

fn cut_link(page: Page, a: ServerId, b: ServerId) {
    let is_cut = page.world(|world| world.is_cut(a, b) && world.is_cut(b, a));
    if !is_cut {
        page.act(Action::Cut { from: Who::Server(a), to: Who::Server(b), both: true });
    }
}

/// Draws the line, and shows the links that it would cut.
fn paint(page: Page) {
    let WallGesture { line, is_drawn } = page.state();
    let points = line.borrow().as_ref().filter(|_| is_drawn.get()).map(|line| line.points.clone());
    let points = points.unwrap_or_default();
    let mut d = String::new();
    for (n, point) in points.iter().enumerate() {
        draw(&mut d, &[(if n == 0 { "M" } else { "L" }, point.x), (" ", point.y)], "");
    }
    let said = match effect(page, &points) {
        Cutting::Nothing => String::new(),
        Cutting::Groups(groups) => partition::names(&groups),
        Cutting::Links(links) => texts::links(&links),
    };
    page.update(|model| {
        model.painter.draw_above(".picture", "stroke", d);
        draw_hint(&mut model.painter, model.cluster_screen.picture.seating.width, said, points.last().copied());
    });
}

fn draw_hint(painter: &mut Painter, width: f64, said: String, at: Option<Point>) {
    const ID: &str = "stroke-words";
    if !said.is_empty() {
        overlay("text", ".picture", ID);
    }
    let at = at.unwrap_or_default();
    painter.write(ID, "x", tenths(at.x.clamp(80.0, (width - 80.0).max(80.0))));
    painter.write(ID, "y", tenths((at.y - 14.0).max(16.0)));
    painter.say(ID, Text::verbatim(said));
}

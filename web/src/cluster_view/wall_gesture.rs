//! Cuts links by a line across them. A mouse or a pen can start the line at any free place. A finger needs the button
//! for it first, because it otherwise scrolls the page.

use std::cell::{Cell, RefCell};

use leptos::prelude::*;
use leptos::web_sys::{Element, PointerEvent};
use raft_core::ServerId;
use raft_sim_picture::Arrangement;
use raft_sim_picture::geometry::bounded;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Who};

use super::text as texts;
use crate::dom::browser;
use crate::drawing::geometry::{Point, draw, tenths};
use crate::drawing::links::{Cutting, cutting, levelled, server_centres};
use crate::drawing::painter::{Painter, Placement, overlay};
use crate::drawing::partition;
use crate::signal::SetIfNew as _;
use crate::state::page::Page;

#[derive(Default)]
struct WallGesture {
    /// The points of the current press, from [`begin`] until [`end`] or [`forget`], even if it is only a click.
    line: RefCell<Option<DrawnLine>>,
    /// True if the last press was a line and not a click. [`advance`] sets it. It outlasts `line`, because the browser
    /// also reports the end of a drag as a click. That click ([`take_drawn`]) or the next press clears it.
    is_drawn: Cell<bool>,
}

/// A line, its pointer, and the position of the picture at its start.
struct DrawnLine {
    pointer: i32,
    picture: Placement,
    points: Vec<Point>,
}

/// The minimum length of a line. Shorter movements are clicks of an unsteady hand.
const MIN_LENGTH: f64 = 8.0;

/// The maximum number of points of a line.
const MAX_POINTS: usize = 1_000;

/// The minimum distance between two points of a line.
const MIN_POINT_DISTANCE: f64 = 2.0;

/// Sets the mode in which the next finger draws a line.
pub fn ask(page: Page, is_drawing: bool) {
    page.is_drawing.set_if_new(is_drawing);
    browser::mark_app("data-draw", is_drawing.then_some(""));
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
    // A second finger must not disturb the line of the first.
    if !event.is_primary() {
        return;
    }

    let WallGesture { line, is_drawn } = page.state();
    is_drawn.set(false);

    let is_finger = event.pointer_type() == "touch";
    let allows_walls = !page.is_embed && !page.has_lesson() && !page.has_level();
    if event.button() != 0 || !allows_walls || (is_finger && !page.is_drawing.get_untracked()) {
        return;
    }

    let placement = Placement::of(picture);
    let at = placement.point(event.client_x(), event.client_y());
    if !is_finger && page.with(|model| model.cluster_screen.picture.message_at(at, 0.0).is_some()) {
        return;
    }

    line.replace(Some(DrawnLine { pointer: event.pointer_id(), picture: placement, points: vec![at] }));
}

/// Continues the line. Returns false if there is none.
pub fn advance(page: Page, event: &PointerEvent) -> bool {
    let WallGesture { line, is_drawn } = page.state();
    let mut line = line.borrow_mut();
    let Some(DrawnLine { pointer, picture, points }) = line.as_mut() else { return false };
    if *pointer != event.pointer_id() {
        return false;
    }

    // The button was released outside the window.
    if event.buttons() == 0 {
        *line = None;
        return false;
    }

    // A press becomes a line once it has moved far enough. From then on, the picture gets all events of its pointer.
    let at = picture.point(event.client_x(), event.client_y());
    let is_long_enough = points.first().is_some_and(|first| first.distance(at) > MIN_LENGTH);
    if is_long_enough && !is_drawn.get() {
        is_drawn.set(true);
        if let Some(svg) = browser::find(".picture") {
            let _ = svg.set_pointer_capture(*pointer);
        }
    }

    let has_moved = points.last().is_none_or(|last| last.distance(at) > MIN_POINT_DISTANCE);
    if has_moved && points.len() < MAX_POINTS {
        points.push(at);
    }

    drop(line);
    paint(page);
    true
}

/// Ends the line and cuts the links.
pub fn end(page: Page, event: &PointerEvent) {
    let WallGesture { line, is_drawn } = page.state();
    let own_line = line.borrow_mut().take_if(|line| line.pointer == event.pointer_id());
    let Some(DrawnLine { points, .. }) = own_line else { return };
    if event.type_() == "pointerup" && is_drawn.get() {
        ask(page, false);
        cut(page, &cutting_by(page, &points));
    }
    paint(page);
}

/// Cancels the line, and the mode that waits for one. Returns false if there is neither.
pub fn forget(page: Page) -> bool {
    let had_line = page.state::<WallGesture>().line.take().is_some();
    let was_active = had_line || page.is_drawing.get_untracked();
    if was_active {
        ask(page, false);
        paint(page);
    }
    was_active
}

/// Returns the links that a line cuts in the present picture.
fn cutting_by(page: Page, line: &[Point]) -> Cutting {
    page.with(|model| {
        let seating = &model.cluster_screen.picture.seating;
        let line = if seating.arrangement == Arrangement::Ring { line.to_vec() } else { levelled(line, seating.width) };
        cutting(&server_centres(seating), &line)
    })
}

fn cut(page: Page, cutting: &Cutting) {
    let has_no_cuts = page.cluster.with_untracked(|cluster| cluster.cuts.is_empty());
    match cutting {
        Cutting::Nothing => {}
        // A partition also heals the links inside its groups. So after earlier cuts, the next arm cuts link by link.
        Cutting::Groups(groups) if has_no_cuts => {
            let group = |group: &Vec<ServerId>| group.iter().copied().map(Who::Server).collect();
            page.act(Action::Partition(groups.iter().map(group).collect()));
        }
        Cutting::Groups(groups) => {
            for (n, group) in groups.iter().enumerate() {
                for outsider in groups[n + 1..].iter().flatten() {
                    for member in group {
                        cut_link(page, *member, *outsider);
                    }
                }
            }
        }
        Cutting::Links(links) => {
            for (a, b) in links {
                cut_link(page, *a, *b);
            }
        }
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
    let points = match &*line.borrow() {
        Some(line) if is_drawn.get() => line.points.clone(),
        _ => Vec::new(),
    };
    let mut path = String::new();
    for (n, point) in points.iter().enumerate() {
        draw(&mut path, &[(if n == 0 { "M" } else { "L" }, point.x), (" ", point.y)], "");
    }

    let hint = match cutting_by(page, &points) {
        Cutting::Nothing => String::new(),
        Cutting::Groups(groups) => partition::names(&groups),
        Cutting::Links(links) => texts::links(&links),
    };

    page.update(|model| {
        model.painter.draw_above(".picture", "stroke", path);
        draw_hint(&mut model.painter, model.cluster_screen.picture.seating.width, hint, points.last().copied());
    });
}

/// Writes a hint above the end of the line, inside a picture of this width.
fn draw_hint(painter: &mut Painter, width: f64, hint: String, line_end: Option<Point>) {
    const ID: &str = "stroke-words";
    const SIDE_MARGIN: f64 = 80.0;
    const TOP_MARGIN: f64 = 16.0;
    const ABOVE_LINE: f64 = 14.0;

    if !hint.is_empty() {
        overlay("text", ".picture", ID);
    }
    let Point { x, y } = line_end.unwrap_or_default();
    painter.write(ID, "x", tenths(bounded(x, SIDE_MARGIN, width - SIDE_MARGIN)));
    painter.write(ID, "y", tenths((y - ABOVE_LINE).max(TOP_MARGIN)));
    painter.say(ID, Text::verbatim(hint));
}

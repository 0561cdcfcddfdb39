//! The targets in the picture on which the reader clicks to cause the fault that the button of a stop names.
//!
//! The target of a server or a message surrounds it. That of a link is a horizontal band between two rows. A *wall* is
//! the line that the picture draws between the sides of a partition.

use leptos::prelude::*;
use raft_core::{ServerId, compact};
use raft_sim_classroom::lesson::PictureFault;
use raft_sim_engine::world::network::Place;
use raft_sim_picture::geometry::Rect;

use super::navigation::advance;
use crate::components::board::pixels;
use crate::dom::flow::Each;
use crate::state::learning::lesson_text as texts;
use crate::state::page::{Page, use_page};
use crate::text::language::t;

/// The height of a band, which a finger can hit.
const BAND_HEIGHT: f64 = 28.0;
/// The width of the band that cuts a single link: a short stroke across it, and the label.
const LINK_BAND_WIDTH: f64 = 136.0;
/// The distance by which the band of a single link reaches beyond the link or its servers.
const OVERHANG: f64 = 28.0;
/// The distance before the servers at which a band between them starts. It keeps clear of the clients.
const LEAD: f64 = 80.0;
/// The width of a band's label, and the distance between the places that it tries.
const LABEL_WIDTH: f64 = 88.0;
const LABEL_STEP: f64 = 12.0;
const SERVER_MARGIN: f64 = 5.0;
const MESSAGE_MARGIN: f64 = 14.0;

/// A server with its area in the picture.
#[derive(Clone, Copy)]
struct Row {
    server: ServerId,
    body: Rect,
}

/// A fault with its place, in pixels.
#[derive(Clone, PartialEq)]
struct Target {
    fault: PictureFault,
    area: Rect,
    /// The right end of its label, if it is a band.
    label_end: f64,
}

/// The targets over the picture. The keyboard and screen readers have the button, which does the same.
#[component]
pub fn FaultTargets() -> impl IntoView {
    let page = use_page();
    let target = move |Target { fault, area, label_end }| {
        let kind = match fault {
            PictureFault::Cut(..) => "cut",
            PictureFault::Heal(..) => "heal",
            _ => "thing",
        };
        view! {
            <div
                class="fault-target"
                data-kind=kind
                aria-hidden="true"
                style:left=pixels(area.left)
                style:top=pixels(area.top)
                style:width=pixels(area.width())
                style:height=pixels(area.height())
                on:click=move |_| advance(page, None)
            >
                <span style:right=pixels(area.right - label_end)>{t(texts::fault(fault))}</span>
            </div>
        }
    };

    view! { <Each items=move || targets(page) children=target /> }
}

/// Returns the faults of the stop at which the run waits, each with its area.
fn targets(page: Page) -> Vec<Target> {
    let Some(lesson) = page.lesson.get() else { return Vec::new() };
    if page.is_between_stops.get() {
        return Vec::new();
    }

    let rows = rows_from_top(page);
    let messages = page.targets.get();
    let faults = page.watch(|playback| lesson.stop().faults(playback.world()));

    let area = |fault: PictureFault| match fault {
        PictureFault::Crash(id) | PictureFault::Destroy(id) | PictureFault::Timeout(id) => {
            Some(rows.iter().find(|row| row.server == id)?.body.grown(SERVER_MARGIN))
        }
        PictureFault::Lose(id) => Some(messages.iter().find(|message| message.id == id)?.area.grown(MESSAGE_MARGIN)),
        PictureFault::Cut(a, b) => {
            // A cut has a target only if `a` is directly above `b`.
            let (upper, lower) = neighbours(&rows, a, b)?;
            // A band across the whole picture looks like a partition, so any other cut gets a short one.
            if !makes_wall_above(page, b, &rows, &faults) {
                return band_across_link(page, a, b);
            }
            Some(band_on_wall_above(page, b).unwrap_or(band_between(upper, lower, picture_width(page))))
        }
        PictureFault::Heal(a, b) => {
            let (upper, lower) = neighbours(&rows, a, b)?;
            // Without a wall, the band is short, so that its label stays near the cut link.
            Some(band_on_wall_above(page, b).unwrap_or(band_between(upper, lower, upper.right + OVERHANG)))
        }
    };

    // A picture that has shrunk to fit has more units than pixels.
    let scale = page.with(|model| model.cluster_screen.scale());
    let in_pixels =
        |area: Rect| Rect::new(area.left / scale, area.top / scale, area.right / scale, area.bottom / scale);
    let target =
        |fault| area(fault).map(in_pixels).map(|area| Target { fault, area, label_end: label_end(page, area) });
    faults.iter().copied().filter_map(target).collect()
}

/// Returns the right end of a band's label, in pixels: the rightmost one at which it covers no server and no log.
fn label_end(page: Page, band: Rect) -> f64 {
    page.with(|model| {
        let (seating, scale) = (&model.cluster_screen.picture.seating, model.cluster_screen.scale());
        let is_free = |end: &f64| {
            let label = Rect::new((end - LABEL_WIDTH) * scale, band.top * scale, end * scale, band.bottom * scale);
            !seating.servers.iter().any(|seat| seating.with_words_and_log(seat).overlaps(label.grown(-3.0 * scale)))
        };
        let ends = (1..).map(|step| band.right - LABEL_STEP * f64::from(step));
        ends.take_while(|end| *end > LABEL_WIDTH).find(is_free).unwrap_or(LABEL_WIDTH)
    })
}

fn rows_from_top(page: Page) -> Vec<Row> {
    let seats = page.roster.get().servers.into_iter().zip(page.seats.get());
    let mut rows: Vec<Row> = seats.map(|(server, body)| Row { server, body }).collect();
    compact::sort_by_key(&mut rows, |row| row.body.top as i32);
    rows
}

/// Returns the areas of two servers if `upper` is directly above `lower`. Only their link gets a target, because a wall
/// between them also crosses the other links of the partition.
fn neighbours(rows: &[Row], upper: ServerId, lower: ServerId) -> Option<(Rect, Rect)> {
    let pair = rows.windows(2).find(|pair| pair[0].server == upper && pair[1].server == lower)?;
    Some((pair[0].body, pair[1].body))
}

/// Returns true if the faults leave no link between the rows above a server and the other rows.
fn makes_wall_above(page: Page, server: ServerId, rows: &[Row], faults: &[PictureFault]) -> bool {
    let will_be_cut = |a, b| faults.contains(&PictureFault::Cut(a, b)) || page.world(|world| world.is_cut(a, b));
    let (above, below) = rows.split_at(rows.iter().take_while(|row| row.server != server).count());
    above.iter().all(|upper| below.iter().all(|lower| will_be_cut(upper.server, lower.server)))
}

fn band_across_link(page: Page, a: ServerId, b: ServerId) -> Option<Rect> {
    let is_reply = false;
    let link =
        page.with(|model| model.cluster_screen.picture.seating.route(Place::Server(a), Place::Server(b), is_reply))?;
    let middle = link.at(0.5);
    let left = (middle.x - OVERHANG).max(0.0);
    Some(band(left, left + LINK_BAND_WIDTH, middle.y))
}

fn band_on_wall_above(page: Page, server: ServerId) -> Option<Rect> {
    let wall_y = page.with(|model| model.cluster_screen.picture.seating.wall_above(server))?;
    Some(band(0.0, picture_width(page), wall_y))
}

fn band_between(upper: Rect, lower: Rect, right: f64) -> Rect {
    band((upper.left - LEAD).max(0.0), right, (upper.bottom + lower.top) / 2.0)
}

fn band(left: f64, right: f64, middle_y: f64) -> Rect {
    Rect::new(left, middle_y - BAND_HEIGHT / 2.0, right, middle_y + BAND_HEIGHT / 2.0)
}

fn picture_width(page: Page) -> f64 {
    page.with(|model| model.cluster_screen.picture.seating.width)
}

//! The places in the picture at which the reader causes the fault that the button of a stop names.

use leptos::prelude::*;
use raft_core::{ServerId, compact};
use raft_sim_classroom::lesson::PictureFault;
use raft_sim_engine::world::network::Place;
use raft_sim_picture::geometry::Rect;

use super::navigation::advance;
use crate::components::board::pixels;
use crate::dom::flow::Each;
use crate::state::app_state::{Page, use_page};
use crate::state::lesson_text as texts;
use crate::text::language::t;

/// The height of the target for a wall, which a finger can hit.
const WALL: f64 = 28.0;
/// The width of the target for a single link: a short stroke across it, and the label.
const ONE_LINK: f64 = 136.0;
/// The distance before the servers at which the line for a cut starts.
const LEAD: f64 = 80.0;

/// The targets over the picture. The keyboard and screen readers have the button, which does the same.
#[component]
pub fn FaultTargets() -> impl IntoView {
    let page = use_page();
    let target = move |(fault, area): (PictureFault, Rect)| {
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
                <span>{t(texts::fault(fault))}</span>
            </div>
        }
    };
    view! { <Each items=move || targets(page) children=target /> }
}

/// Returns the faults of the stop at which the run waits, each with its area.
fn targets(page: Page) -> Vec<(PictureFault, Rect)> {
    let Some(lesson) = page.lesson.get().filter(|_| !page.is_between_stops.get()) else { return Vec::new() };
    let mut rows: Vec<(ServerId, Rect)> = page.roster.get().servers.into_iter().zip(page.seats.get()).collect();
    compact::sort_by_key(&mut rows, |(_, body)| body.top as i32);
    let (messages, width) = (page.targets.get(), page.with(|model| model.cluster_screen.picture.seating.width));
    let faults = page.watch(|playback| lesson.stop().faults(playback.world()));
    let will_be_cut = |a, b| faults.contains(&PictureFault::Cut(a, b)) || page.world(|world| world.is_cut(a, b));
    let makes_wall_above = |server: ServerId| {
        let (above, below) = rows.split_at(rows.iter().take_while(|(id, _)| *id != server).count());
        above.iter().all(|(a, _)| below.iter().all(|(b, _)| will_be_cut(*a, *b)))
    };
    let area = |fault: PictureFault| match fault {
        PictureFault::Crash(id) | PictureFault::Destroy(id) | PictureFault::Timeout(id) => {
            rows.iter().find(|(server, _)| *server == id).map(|(_, body)| body.grown(5.0))
        }
        PictureFault::Lose(id) => messages.iter().find(|message| message.id == id).map(|it| it.area.grown(14.0)),
        // A wall runs between two neighbouring rows, and crosses the other links with theirs.
        PictureFault::Cut(a, b) | PictureFault::Heal(a, b) => {
            let pair = rows.windows(2).find(|pair| (pair[0].0, pair[1].0) == (a, b))?;
            // A line through the whole picture would promise a partition.
            if matches!(fault, PictureFault::Cut(..)) && !makes_wall_above(b) {
                let link = page.with(|model| {
                    model.cluster_screen.picture.seating.route(Place::Server(a), Place::Server(b), false)
                })?;
                let middle = link.at(0.5);
                let left = (middle.x - WALL).max(0.0);
                return Some(Rect::new(left, middle.y - WALL / 2.0, left + ONE_LINK, middle.y + WALL / 2.0));
            }
            let wall = page.with(|model| model.cluster_screen.picture.seating.wall_above(b));
            let middle = wall.unwrap_or((pair[0].1.bottom + pair[1].1.top) / 2.0);
            // A line keeps clear of the clients, and the label of one cut link stays near it.
            let (body, is_one_link) = (pair[0].1, wall.is_none() && matches!(fault, PictureFault::Heal(..)));
            let left = if wall.is_some() { 0.0 } else { (body.left - LEAD).max(0.0) };
            let right = if is_one_link { body.right + WALL } else { width };
            Some(Rect::new(left, middle - WALL / 2.0, right, middle + WALL / 2.0))
        }
        _ => None,
    };
    faults.iter().copied().filter_map(|fault| Some((fault, area(fault)?))).collect()
}

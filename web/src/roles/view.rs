//! The element of the diagram of the roles, and its painting in each frame.

use std::cell::{Cell, RefCell};

use leptos::prelude::*;
use leptos::web_sys::MouseEvent;
use leptos::{html, svg};
use raft_sim_picture::geometry::path;
use raft_sim_picture::marks::Mark;
use raft_sim_picture::roles::{ExtraBoxes, Layout, Roles, Slides, Transitions};
use raft_sim_picture::{Arrangement, View};
use raft_sim_scenario::Protocol;
use raft_sim_scenario::text::Text;

use crate::dom::browser;
use crate::dom::resize::watch_size;
use crate::drawing::canvas::{Access, Canvas};
use crate::drawing::emphasis::Fact;
use crate::drawing::painter::fact_of;
use crate::drawing::{diagram_size, translated};
use crate::host::scheduler;
use crate::signal::react;
use crate::state::page::{Model, Page, use_page};
use crate::state::playback::Playback;
use crate::state::selection::Selection;
use crate::state::selection::reveal::{Reasons, Reveal};
use crate::state::story::chronicle::transitions_in;
use crate::state::workspace::DiagramKind;
use crate::text::language::t;

/// The width below which the words have the size of a phone's.
const PHONE_WIDTH: f64 = 480.0;

#[derive(Default)]
struct RolesState {
    size: Cell<(f64, f64)>,
    surface: RefCell<Option<Surface>>,
}

/// The elements of the diagram, and the last frame in them.
struct Surface {
    canvas: Canvas,
    marks: Vec<Mark>,
    slides: Slides,
}

/// The diagram, which fills its box. With `is_alone`, its tokens are the servers' controls for the keyboard. Otherwise
/// the picture of the cluster has those.
#[component]
pub fn RolesDiagram(is_alone: bool) -> impl IntoView {
    let page = use_page();
    let frame = NodeRef::<html::Div>::new();
    let group = NodeRef::<svg::G>::new();
    let RolesState { size, surface } = page.state();

    react(move || {
        let (Some(frame), Some(group)) = (frame.get(), group.get()) else { return };
        let canvas = Canvas::new(group.into(), if is_alone { Access::Everything } else { Access::Logs });
        surface.replace(Some(Surface { canvas, marks: Vec::new(), slides: Slides::default() }));

        size.set((0.0, 0.0));
        watch_size(&frame, move |width, height| {
            size.set((width, height));
            scheduler::soon(move || page.repaint());
        });
    });

    let press = move |event: MouseEvent| {
        let token = browser::target(&event).and_then(|target| browser::closest(&target, "[data-fact]"));
        if let Some(Fact::Server(id)) = token.as_ref().and_then(fact_of) {
            event.stop_propagation();
            page.activate(Selection::Server(id));
        } else {
            page.clear_selection();
        }
    };

    view! {
        <div class="picture-frame roles" node_ref=frame>
            <svg
                id="roles"
                role=if is_alone { "group" } else { "img" }
                aria-label=t("Diagram of the roles")
                aria-describedby="roles-summary"
                on:click=press
            >
                <g node_ref=group />
            </svg>
        </div>
        <RolesSummary />
    }
}

/// The roles and the latest transition, for screen readers.
#[component]
pub fn RolesSummary() -> impl IntoView {
    view! { <p class="unseen" id="roles-summary" /> }
}

/// Draws the present moment, and writes its summary.
pub fn paint(model: &mut Model, page: Page, real_micros: u64) {
    // A sequence diagram has the summary too, but must not get the remark that Paxos has no diagram.
    let is_sequence = untrack(|| page.story_diagram()) == Some(DiagramKind::SpaceTime);
    let is_raft = model.playback.world().protocol() == Protocol::Raft;
    if browser::by_id("roles-summary").is_none() || (is_sequence && !is_raft) {
        return;
    }

    let Model { playback, painter, is_stale, reduced_motion, .. } = model;
    let moment = page.shown_moment(playback);
    let (transitions, extra_boxes) = read_records(page, playback);
    let mut roles = Roles::of(&moment, playback.pictured_world(), &transitions, extra_boxes);
    roles.names_causes = Reveal::of(playback, None, page.embed_options.exam).reasons != Reasons::Never;
    painter.say("roles-summary", Text::sentences(roles.in_words()));

    let RolesState { size, surface } = page.state();
    let (width, height) = diagram_size(size.get());
    let mut surface = surface.borrow_mut();
    let Some(surface) = surface.as_mut().filter(|it| width > 0.0 && it.canvas.element().is_connected()) else { return };

    let mut view = View::new(width, height, Arrangement::Ring);
    view.is_phone = width < PHONE_WIDTH;
    view.labels = playback.labels();
    view.translate = translated;

    let marks = surface.slides.draw(&Layout::new(&roles, &view), real_micros, !*reduced_motion);
    surface.canvas.paint(&marks, &surface.marks);
    surface.marks = marks;
    painter.write("roles", "viewBox", path(&[("0 0 ", width), (" ", height)], ""));

    if surface.slides.is_moving(real_micros) {
        *is_stale = true;
        scheduler::wake();
    }
}

/// Returns the transitions up to the present moment, and the boxes that the known part of the run needs.
fn read_records(page: Page, playback: &Playback) -> (Transitions, ExtraBoxes) {
    // The history cannot tell apart two stops inside one step, and lacks the rest of the story.
    if let Some((chronicle, moves)) = page.chronicle(playback) {
        return transitions_in(&chronicle, moves);
    }

    let history = &playback.history;
    let extra_boxes = ExtraBoxes::for_records(&mut history.listed.iter().map(|item| &item.record));
    (history.transitions(playback.record_count()), extra_boxes)
}

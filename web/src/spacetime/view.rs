//! The space-time diagram above the scrub bar: its elements, its buttons, and its state.
//!
//! The components create empty paths and texts with ids, and [`paint`] fills them in each frame. A [`Frame`] holds the
//! diagram's coordinates: its window of time, and the position of each line.

use std::ops::Range;

use leptos::html;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{Element, MouseEvent};
use raft_core::{ServerId, Time};
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_engine::world::network::Place;
use raft_sim_picture::lettering::Font;
use raft_sim_scenario::text::Text;

use super::window::{self, DiagramState};
use super::zoom_view;
use crate::dom::flow::Anew;
use crate::dom::resize::watch_box;
use crate::drawing::emphasis::Fact;
use crate::drawing::geometry::scrub;
use crate::drawing::painter::point_in;
use crate::drawing::spacetime::{self, Drawing, ENDS, Frame, MAX_CAPTIONS, MIN_CLIENT_LINES};
use crate::host::scheduler;
use crate::state::page::{Page, Roster, use_page};
use crate::state::playback::Playback;
use crate::state::selection::Selection;
use crate::state::workspace::DiagramKind;
use crate::text::common;
use crate::text::language::t;

pub use super::paint::paint;

/// The number of elements for the times below the lines.
pub(super) const MAX_TICKS: usize = 14;

/// The height of these times.
const TICKS_HEIGHT: f64 = 16.0;

/// The share of the window by which a button scrolls.
const SCROLL_THOUSANDTHS: i64 = 250;

/// The diagram with its buttons.
#[component]
pub fn SpaceTimeDiagram() -> impl IntoView {
    let page = use_page();
    let container = NodeRef::<html::Div>::new();
    let DiagramState { size, max_lines, .. } = page.state();

    on_cleanup(move || page.state::<DiagramState>().size.set((0.0, 0.0)));
    container.on_load(move |container| {
        // On a narrow page the element can be invisible. It then has no size and is not painted.
        watch_box(&container, move |width, height| {
            size.set((width, height));
            max_lines.set(spacetime::lines_that_fit(height - TICKS_HEIGHT));
            scheduler::soon(move || page.repaint());
        });
    });

    view! {
        <div class="space-time" node_ref=container>
            <DiagramDrawing />
            <ZoomButtons />
        </div>
    }
}

/// The buttons that scroll, zoom and hide the diagram.
#[component]
fn ZoomButtons() -> impl IntoView {
    let page = use_page();
    let button = |name: &'static str, sign: &'static str, act: fn(Page)| {
        view! {
            <button class="quiet" aria-label=t(name) on:click=move |_| act(page)>
                {sign}
            </button>
        }
    };

    view! {
        <div class="zoom">
            {button("Show earlier times", "‹", |page| window::turn(page, -SCROLL_THOUSANDTHS))}
            {button("Show later times", "›", |page| window::turn(page, SCROLL_THOUSANDTHS))}
            {button("Show less time", "+", |page| window::zoom(page, -1, None))}
            {button("Show more time", "−", |page| window::zoom(page, 1, None))}
            {button("Hide the space-time diagram", "×", |page| page.toggle_diagram(DiagramKind::SpaceTime))}
        </div>
    }
}

/// The empty paths and texts that [`paint`] fills, and the names of the lines.
#[component]
fn DiagramDrawing() -> impl IntoView {
    let page = use_page();

    let names = move || {
        let max_lines = page.state::<DiagramState>().max_lines.get();
        let Roster { servers, clients } = page.roster.get();
        // This must come first, because `LineNames` builds its frame from the new `first_client`.
        let left_out = choose_lines(page, &servers, &clients, max_lines);
        view! { <LineNames servers clients left_out /> }
    };

    view! {
        <svg
            role="img"
            id="st"
            aria-label=t("Space-time diagram")
            on:pointerdown=move |event| zoom_view::handle_event(page, &event)
            on:pointermove=move |event| zoom_view::handle_event(page, &event)
            on:pointerup=move |event| zoom_view::handle_event(page, &event)
            on:pointercancel=move |event| zoom_view::handle_event(page, &event)
            on:wheel=move |event| zoom_view::handle_event(page, &event)
            on:click=move |event| go_to_click(page, &event)
        >
            <DrawingElements />
            {texts("tick", "st-tick", MAX_TICKS)}
            <path class="hand" id="st-hand" />
            <Anew view=names />
        </svg>
    }
}

/// The empty paths and texts for a [`Drawing`].
#[component]
fn DrawingElements() -> impl IntoView {
    let path = |class: String, id: String| view! { <path class=class id=id /> };

    // An empty drawing has the same paths as any other.
    let empty = Drawing::default();
    let tinted = empty.tinted().enumerate();
    let tinted = tinted.map(|(n, (class, tint, _))| path(format!("{class} hue{tint}"), format!("st-path-{n}")));

    view! {
        <path class="empty-time" id="st-empty" />
        <path class="parted-time" id="st-parted" />
        <path class="line" id="st-lines" />
        <path class="silent" id="st-silent" />
        <path class="lost-heartbeats" id="st-lost-heartbeats" />
        <path class="stands-line" id="st-stands" />
        {ENDS.map(|end| path(format!("call {end}"), format!("st-call-{end}"))).collect_view()}
        {tinted.collect_view()}
        <path class="lost" id="st-lost" />
        <path class="crashed" id="st-crashes" />
        {texts("gap-words", "st-gap", MAX_CAPTIONS)}
        {texts("gap-words", "st-apart", MAX_CAPTIONS)}
        {texts("band-words", "st-band", MAX_CAPTIONS)}
        {texts("asked", "st-asked", MAX_CAPTIONS)}
    }
    .into_any()
}

/// Returns empty texts, whose ids end in their numbers.
fn texts(class: &'static str, id: &str, count: usize) -> AnyView {
    (0..count).map(|n| view! { <text class=class id=format!("{id}-{n}") /> }).collect_view().into_any()
}

/// Goes to the time under the pointer.
fn go_to_click(page: Page, event: &MouseEvent) {
    if zoom_view::dragged(page) {
        return;
    }

    let svg: Element = event.current_target().map(JsCast::unchecked_into).expect("a listener has a target");
    let at = point_in(&svg, event.client_x(), event.client_y());
    let frame = page.read(|playback| current_frame(page, playback));
    // This part of the diagram contains names and no times.
    if at.x < frame.across.start {
        return;
    }

    page.pause();
    let to = frame.time(at.x);
    page.seek(to.min(page.read(Playback::end)));
}

/// The names of the lines. A text below them gives the number of the clients that are left out.
#[component]
fn LineNames(servers: Vec<ServerId>, clients: Vec<ClientId>, left_out: usize) -> impl IntoView {
    let page = use_page();
    // Only the lines of this frame matter, so any window will do.
    let frame = page.state::<DiagramState>().frame(Time::ZERO..Time(1), &servers, &clients);

    let name = |(n, (line, _)): (usize, (Place, f64))| {
        let fact = Fact::of_endpoint(line);
        // The margin has room only for a short name of the author's.
        let name = Some(t(Text::from(line))).filter(|name| Font::bold(12.0).width(name) <= scrub::MARGIN);
        let select = move |_| {
            if let Place::Server(id) = line {
                page.select(Selection::Server(id));
            }
        };
        view! {
            <text class="line-name" data-fact=fact.to_string() id=format!("st-name-{n}") x="16" on:click=select>
                {name.unwrap_or_else(|| line.to_string())}
            </text>
        }
    };
    let omitted_count = || {
        view! {
            <text class="more-lines" x="16" y="100%" dy="-3">
                <title>{t(common::clients_left_out(left_out))}</title>
                {format!("+{left_out}")}
            </text>
        }
    };

    view! { <g>{frame.lines.into_iter().enumerate().map(name).collect_view()} {(left_out > 0).then(omitted_count)}</g> }
}

/// Sets `first_client` so that the selected client has a line, and returns the number of clients without one. It
/// subscribes to the selection if there can be too many clients.
fn choose_lines(page: Page, servers: &[ServerId], clients: &[ClientId], max_lines: usize) -> usize {
    let DiagramState { first_client, .. } = page.state();
    if clients.len() <= MIN_CLIENT_LINES {
        first_client.set(0);
        return 0;
    }

    let selection = page.selection.get();
    let selected = clients.iter().position(|id| selection == Some(Selection::Client(*id)));
    // `Frame::new` decides the real number of lines with the same formula, so change both together.
    let client_lines = max_lines.saturating_sub(servers.len()).max(MIN_CLIENT_LINES);
    first_client.set(spacetime::first_client(first_client.get(), selected, clients.len(), client_lines));
    clients.len().saturating_sub(client_lines)
}

/// Returns the frame around the current moment.
pub fn current_frame(page: Page, playback: &Playback) -> Frame {
    let state = page.state::<DiagramState>();
    let world = playback.world();
    let servers: Vec<_> = world.ids().collect();
    let clients: Vec<_> = world.clients().iter().map(|client| client.id).collect();
    let window = state.zoom(playback).window(playback.now(), scrub::span(playback.end()));
    state.frame(window, &servers, &clients)
}

/// Returns the frame around the current moment if the diagram is visible.
pub fn shown_frame(page: Page, playback: &Playback) -> Option<Frame> {
    let (width, _) = page.state::<DiagramState>().size.get();
    (width > 0.0).then(|| current_frame(page, playback))
}

impl DiagramState {
    fn frame(&self, window: Range<Time>, servers: &[ServerId], clients: &[ClientId]) -> Frame {
        let (width, height) = self.size.get();
        let clients = clients.get(self.first_client.get()..).unwrap_or_default();
        Frame::new(window, servers, clients, width, (height - TICKS_HEIGHT).max(1.0))
    }
}

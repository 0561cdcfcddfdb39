//! The space-time diagram above the scrub bar. Its lines depend on the scenario, and its content is painted with every
//! frame.

use raft_sim_engine::world::network::Place;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;
use std::cell::Cell;

use leptos::html;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{Element, MouseEvent};
use raft_core::{ServerId, Time};
use raft_sim_engine::world::kv_store::ClientId;

use super::event_marks;
use super::event_marks::Kind;
use super::zoom::Zoom;
use super::zoom_view;
use crate::dom::flow::Anew;
use crate::dom::resize::watch_box;
use crate::dom::scheduler;
use crate::drawing::emphasis::Fact;
use crate::drawing::geometry::{Point, draw, scrub, tenths};
use crate::drawing::painter::{Painter, point_in};
use crate::drawing::spacetime;
use crate::drawing::spacetime::{Caption, Drawing, ENDS, Frame, WORDS};
use crate::state::app_state::{Page, Roster, Selection, use_page};
use crate::state::playback::Playback;
use crate::text::common;
use crate::text::language::t;

/// The state of the diagram.
#[derive(Default)]
pub(super) struct DiagramState {
    size: Cell<(f64, f64)>,
    /// The number of lines that fit. Its readers also hear of each other change of the size.
    room: RwSignal<usize>,
    /// The first client with a line.
    first: Cell<usize>,
    /// A bit for each path with the colour of a term that is not empty.
    drawn: Cell<u64>,
    /// The moment of the last drawing.
    drawn_at: Cell<Time>,
    /// The visible part of the run, once the reader has zoomed or scrolled.
    pub chosen_zoom: Cell<Option<Zoom>>,
}

impl DiagramState {
    /// Returns the visible part of the run.
    pub fn zoom(&self, playback: &Playback) -> Zoom {
        self.chosen_zoom.get().unwrap_or_else(|| Zoom::initial(playback.world(), self.size.get().0))
    }
}

/// The number of time labels below the window.
const TICKS: usize = 14;

/// The diagram with its buttons.
#[component]
pub fn SpaceTimeDiagram() -> impl IntoView {
    let (page, around) = (use_page(), NodeRef::<html::Div>::new());
    let DiagramState { size, room, .. } = page.state();
    around.on_load(move |around| {
        // On a narrow page the element can be invisible. It then has no size and is not painted.
        watch_box(&around, move |width, height| {
            size.set((width, height));
            room.set(spacetime::room(height - BELOW));
            scheduler::soon(move || page.repaint());
        });
    });
    view! {
        <div class="space-time" node_ref=around>
            <DiagramDrawing />
            <ZoomButtons />
        </div>
    }
}

/// The button that shows and hides the diagram.
#[component]
pub fn DiagramButton() -> impl IntoView {
    let page = use_page();
    view! {
        <button
            class="show-diagram"
            aria-label=t("Show the space-time diagram")
            aria-expanded=move || page.workspace.get().shows_diagram().to_string()
            on:click=move |_| page.toggle_diagram()
        >
            {t("Diagram")}
        </button>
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
            {button("Show earlier times", "‹", |page| zoom_view::turn(page, -250))}
            {button("Show later times", "›", |page| zoom_view::turn(page, 250))}
            {button("Show less time", "+", |page| zoom_view::zoom(page, -1, None))}
            {button("Show more time", "−", |page| zoom_view::zoom(page, 1, None))}
            {button("Hide the space-time diagram", "×", |page| page.toggle_diagram())}
        </div>
    }
}

/// The empty paths and texts that [`paint`] fills, and the names of the lines.
#[component]
fn DiagramDrawing() -> impl IntoView {
    let page = use_page();
    let path = |class: String, id: String| view! { <path class=class id=id /> };
    let texts = |class: &'static str, id: &str, count: usize| {
        (0..count).map(|n| view! { <text class=class id=format!("{id}-{n}") /> }).collect_view()
    };
    let empty = Drawing::default();
    let tinted = empty.tinted().enumerate();
    let tinted = tinted.map(|(n, (class, tint, _))| path(format!("{class} hue{tint}"), format!("st-path-{n}")));
    let names = move || {
        let room = page.state::<DiagramState>().room.get();
        let Roster { servers, clients } = page.roster.get();
        let left_out = choose_lines(page, &servers, &clients, room);
        view! { <LineNames servers clients left_out /> }
    };
    view! {
        <svg
            role="img"
            id="st"
            aria-label=t("Space-time diagram")
            on:pointerdown=move |event| zoom_view::hear(page, &event)
            on:pointermove=move |event| zoom_view::hear(page, &event)
            on:pointerup=move |event| zoom_view::hear(page, &event)
            on:pointercancel=move |event| zoom_view::hear(page, &event)
            on:wheel=move |event| zoom_view::hear(page, &event)
            on:click=move |event| go_to_click(page, &event)
        >
            <path class="empty-time" id="st-empty" />
            <path class="parted-time" id="st-parted" />
            <path class="line" id="st-lines" />
            <path class="silent" id="st-silent" />
            <path class="stands-line" id="st-stands" />
            {ENDS.map(|end| path(format!("call {end}"), format!("st-call-{end}"))).collect_view()}
            {tinted.collect_view()}
            <path class="lost" id="st-lost" />
            <path class="crashed" id="st-crashes" />
            {texts("gap-words", "st-gap", WORDS)}
            {texts("gap-words", "st-apart", WORDS)}
            {texts("asked", "st-asked", WORDS)}
            {texts("tick", "st-tick", TICKS)}
            <path class="hand" id="st-hand" />
            <Anew view=names />
        </svg>
    }
}

/// Goes to the time under the pointer.
fn go_to_click(page: Page, event: &MouseEvent) {
    if zoom_view::dragged(page) {
        return;
    }
    let svg: Element = event.current_target().map(JsCast::unchecked_into).expect("a listener has a target");
    let at = point_in(&svg, event.client_x(), event.client_y());
    let frame = page.read(|playback| now_in(page, playback));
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
    let DiagramState { size, first, .. } = page.state();
    let (width, height) = size.get();
    let clients = clients.get(first.get()..).unwrap_or_default();
    let frame = Frame::new(Time::ZERO..Time(1), &servers, clients, width, (height - BELOW).max(1.0));
    let name = |(n, (line, _)): (usize, (Place, f64))| {
        let fact = match line {
            Place::Server(id) => Fact::Server(id),
            Place::Client(id) => Fact::Client(id),
        };
        let choose = move |_| {
            if let Place::Server(id) = line {
                page.select(Selection::Server(id));
            }
        };
        view! {
            <text class="line-name" data-fact=fact.to_string() id=format!("st-name-{n}") x="16" on:click=choose>
                {line.to_string()}
            </text>
        }
    };
    let more = || {
        view! {
            <text class="more-lines" x="16" y="100%" dy="-3">
                <title>{t(common::clients_left_out(left_out))}</title>
                {format!("+{left_out}")}
            </text>
        }
    };
    view! { <g>{frame.lines.into_iter().enumerate().map(name).collect_view()} {(left_out > 0).then(more)}</g> }
}

/// Chooses the clients with a line, and returns the number of the others. The selected client always has one, so this
/// subscribes to the selection if there are too many.
fn choose_lines(page: Page, servers: &[ServerId], clients: &[ClientId], room: usize) -> usize {
    let DiagramState { first, .. } = page.state();
    if clients.len() <= spacetime::CLIENTS {
        first.set(0);
        return 0;
    }
    let chosen = page.selection.get();
    let wanted = clients.iter().position(|id| chosen == Some(Selection::Client(*id)));
    let room = room.saturating_sub(servers.len()).max(spacetime::CLIENTS);
    first.set(spacetime::first(first.get(), wanted, clients.len(), room));
    clients.len().saturating_sub(room)
}

/// The height of the times below the lines.
const BELOW: f64 = 16.0;

/// Returns the frame around the current moment.
pub fn now_in(page: Page, playback: &Playback) -> Frame {
    let state @ DiagramState { size, first, .. } = page.state();
    let world = playback.world();
    let (width, height) = size.get();
    let servers: Vec<_> = world.ids().collect();
    let clients: Vec<_> = world.clients().iter().map(|client| client.id).collect();
    let shown = state.zoom(playback).window(playback.now(), scrub::span(playback.end()));
    let clients = clients.get(first.get()..).unwrap_or_default();
    Frame::new(shown, &servers, clients, width, (height - BELOW).max(1.0))
}

/// Returns the frame around the current moment if the diagram is visible.
pub fn shown_frame(page: Page, playback: &Playback) -> Option<Frame> {
    is_shown(page).then(|| now_in(page, playback))
}

/// Returns true if the diagram is visible.
pub fn is_shown(page: Page) -> bool {
    page.state::<DiagramState>().size.get().0 > 0.0
}

/// Draws the current moment if it has moved by a pixel. `aloud` draws in any case, and also updates the description for
/// screen readers.
pub fn paint(page: Page, painter: &mut Painter, playback: &Playback, aloud: bool) {
    let Some(frame) = shown_frame(page, playback) else { return };
    let DiagramState { size, drawn, drawn_at, .. } = page.state();
    // All arrows of a colour are one path, so the browser paints them all again if one grows by a part of a pixel.
    let has_moved = (frame.x(playback.now()) - frame.x(drawn_at.get())).abs() >= 1.0;
    if !has_moved && !aloud {
        return;
    }
    drawn_at.set(playback.now());
    let seen = playback.records();
    let history = &playback.history;
    let all = Drawing::of(&frame, playback.world(), seen, &history.lanes, &history.leaders);
    // Most colours do not occur in a window.
    let before = drawn.take();
    for (n, (.., d)) in all.tinted().enumerate().filter(|(n, (.., d))| !d.is_empty() || before >> n & 1 == 1) {
        drawn.set(drawn.get() | u64::from(!d.is_empty()) << n);
        painter.write(&format!("st-path-{n}"), "d", d.to_owned());
    }
    let paths = [
        ("st-lines", all.lines),
        ("st-stands", all.candidates),
        ("st-silent", all.silent),
        ("st-crashes", all.crashes),
        ("st-parted", all.parted),
        ("st-empty", all.empty),
        ("st-lost", all.lost),
    ];
    paths.into_iter().for_each(|(id, d)| painter.write(id, "d", d));
    for (end, d) in ENDS.into_iter().zip(all.calls) {
        painter.write(&format!("st-call-{end}"), "d", d);
    }
    captions(painter, "st-gap", &all.gaps);
    captions(painter, "st-apart", &all.groups);
    mark_events(painter, playback, &frame);
    captions(painter, "st-asked", &all.asked);
    for (n, (_, y)) in frame.lines.iter().enumerate() {
        painter.write(&format!("st-name-{n}"), "y", tenths(y + 4.0));
    }
    let whole = Frame { window: Time::ZERO..scrub::span(playback.end()), ..frame.clone() };
    let zoomed = frame.window != whole.window;
    painter.draw_above("#scrub svg", "scrub-window", if zoomed { outline(&frame, &whole) } else { String::new() });
    let now = frame.x(playback.now());
    painter.write("st-hand", "d", format!("M{} 0V{}", tenths(now), tenths(size.get().1)));
    ticks(painter, &frame, size.get(), zoomed);
    if aloud {
        painter.write("st", "aria-label", said(playback, &frame));
    }
}

/// Returns the outline in the scrub bar around the time that the diagram shows.
fn outline(shown: &Frame, whole: &Frame) -> String {
    let (left, right) = (whole.x(shown.window.start), whole.x(shown.window.end));
    let (top, high) = scrub::TRACK;
    let mut d = String::new();
    draw(&mut d, &[("M", left), (" ", top - 2.0), ("H", right), ("V", top + high + 2.0), ("H", left)], "z");
    d
}

/// Draws the marks on the lines.
fn mark_events(painter: &mut Painter, playback: &Playback, frame: &Frame) {
    let marks = event_marks::marks(frame, &playback.history.listed, playback.now());
    for (kind, d) in Kind::ALL.into_iter().zip(marks) {
        painter.draw_above("#st", kind.class(), d);
    }
}

fn captions(painter: &mut Painter, id: &str, all: &[Caption]) {
    for n in 0..WORDS {
        caption(painter, &format!("{id}-{n}"), all.get(n));
    }
}

/// Shows a text at its position, or hides it.
fn caption(painter: &mut Painter, id: &str, caption: Option<&Caption>) {
    let Some(Caption { at, words }) = caption else { return painter.say(id, "") };
    painter.place(id, *at);
    painter.say(id, words);
}

/// Draws the times of a zoomed window. Otherwise the scrub bar has the same times.
fn ticks(painter: &mut Painter, frame: &Frame, (width, height): (f64, f64), zoomed: bool) {
    let (start, end) = (frame.window.start.0, frame.window.end.0);
    let step = scrub::tick(end - start, width);
    let all = (start.div_ceil(step)..).map(|n| Time(n * step)).take_while(|at| at.0 <= end && zoomed);
    let all = all.filter(|at| (40.0..width - 40.0).contains(&frame.x(*at)));
    let mut times = [None; TICKS];
    for at in all.take(TICKS) {
        // A time keeps its element while it moves through the window.
        times[(at.0 / step) as usize % TICKS] = Some(at);
    }
    for (n, at) in times.into_iter().enumerate() {
        let tick = |at| Caption { at: Point { x: frame.x(at), y: height - 3.0 }, words: common::tick(at, step).into() };
        caption(painter, &format!("st-tick-{n}"), at.map(tick).as_ref());
    }
}

/// Returns the description for screen readers. The event list contains everything in words.
fn said(playback: &Playback, frame: &Frame) -> Text {
    let last = playback.history.leaders.iter().rfind(|interval| interval.from <= playback.now());
    let leads = match last.filter(|interval| interval.to.is_none_or(|to| to > playback.now())) {
        Some(interval) => {
            text!(
                "{leader} is the leader since {moment}",
                leader = interval.leader,
                moment = common::moment(interval.from)
            )
        }
        None => "no leader".into(),
    };
    let (from, to) = (common::moment(frame.window.start), common::moment(frame.window.end));
    text!(
        "Space-time diagram from {from} to {to}: one line per server, one arrow per message; {leader}",
        from,
        to,
        leader = leads
    )
}

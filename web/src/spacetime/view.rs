//! The space-time diagram above the scrub bar. Its lines depend on the scenario, and its content is painted with every
//! frame.

use raft_sim_engine::world::network::Place;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;
use std::cell::Cell;

use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{Element, Event, MouseEvent};
use raft_core::{ServerId, Time};
use raft_sim_engine::world::kv_store::ClientId;

use super::event_marks;
use super::event_marks::Kind;
use super::zoom::Zoom;
use super::zoom_view;
use crate::dom::element::{El, html, svg};
use crate::dom::resize::watch_box;
use crate::dom::signal::RwSignal;
use crate::dom::widgets::text_button;
use crate::dom::{browser, scheduler};
use crate::scene::geometry::{Point, draw, scrub, tenths};
use crate::scene::highlight::Fact;
use crate::scene::painter::{Painter, point_in};
use crate::scene::spacetime;
use crate::scene::spacetime::{Caption, Drawing, ENDS, Frame, WORDS};
use crate::state::app_state::{Chosen, Page, Tab};
use crate::state::playback::Playback;
use crate::text::common;

thread_local! {
    static SIZE: Cell<(f64, f64)> = const { Cell::new((0.0, 0.0)) };
    /// The first client with a line.
    static FIRST: Cell<usize> = const { Cell::new(0) };
    /// A bit for each path with the colour of a term that is not empty.
    static DRAWN: Cell<u64> = const { Cell::new(0) };
    /// The visible part of the run.
    pub(crate) static ZOOM: Cell<Zoom> = const { Cell::new(Zoom::WHOLE) };
}

/// The number of time labels below the window.
const TICKS: usize = 14;

/// Returns the diagram if it is open. A low window hides it, and so does the tab of a narrow page.
pub fn space_time(page: Page, hidden: RwSignal<bool>) -> El {
    let room = RwSignal::new(0);
    let box_of_it = html("div").class("space-time").child(drawing(page, room)).child(buttons(page));
    let itself: Element = box_of_it.as_node();
    // This is different if the whole section is hidden.
    let is_hidden = move || itself.parent_element().is_some_and(|section| section.client_height() > 0);
    // On a narrow page the element can be invisible. It then has no size and is not painted.
    watch_box(&box_of_it.as_node(), move |width, height| {
        SIZE.set((width, height));
        hidden.set(width == 0.0 && is_hidden());
        room.set(spacetime::room(height - BELOW));
        scheduler::soon(move || page.repaint());
    });
    box_of_it
}

/// Shows or hides the diagram. It can also be shown in a low window, which hides it by default.
pub fn toggle(page: Page) {
    let shows = page.diagram.get_untracked() && is_shown();
    if !shows {
        browser::set(&browser::root(), "data-diagram", "asked");
        page.tab.set(Tab::Time);
    }
    page.show_diagram(!shows);
}

/// The button that replaces the hidden diagram.
pub fn opener(page: Page) -> El {
    text_button("Show the space-time diagram", move || toggle(page)).class("small show-diagram")
}

fn buttons(page: Page) -> El {
    let button = |name: &str, sign: &str| html("button").class("quiet").attr("aria-label", name).text(sign);
    html("div")
        .class("zoom")
        .child(button("Show earlier times", "‹").click(move || zoom_view::turn(page, -250)))
        .child(button("Show later times", "›").click(move || zoom_view::turn(page, 250)))
        .child(button("Show less time", "+").click(move || zoom_view::zoom(page, -1, None)))
        .child(button("Show more time", "−").click(move || zoom_view::zoom(page, 1, None)))
        .child(button("Hide the space-time diagram", "×").click(move || page.show_diagram(false)))
}

fn drawing(page: Page, room: RwSignal<usize>) -> El {
    let path = |class: &str, id: &str| svg("path").class(class).attr("id", id);
    let caption = |class: &'static str, id: &'static str| {
        (0..WORDS).map(move |n| svg("text").class(class).attr("id", format!("{id}-{n}")))
    };
    let empty = Drawing::default();
    let tinted = empty.tinted().enumerate();
    let tinted = tinted.map(|(n, (class, tint, _))| path(&format!("{class} hue{tint}"), &format!("st-path-{n}")));
    let go = move |event: Event| {
        if zoom_view::dragged() {
            return;
        }
        let svg: Element = event.current_target().map(JsCast::unchecked_into).expect("a listener has a target");
        let mouse: &MouseEvent = event.unchecked_ref();
        let at = point_in(&svg, mouse.client_x(), mouse.client_y());
        let frame = page.read(now_in);
        // This part of the diagram contains names and no times.
        if at.x < frame.across.start {
            return;
        }
        page.pause();
        let to = frame.time(at.x);
        page.seek(to.min(page.read(Playback::end)));
    };
    let drawing = svg("svg");
    zoom_view::listen(page, drawing)
        .attr("role", "img")
        .attr("id", "st")
        .attr("aria-label", "Space-time diagram")
        .on("click", go)
        .child(path("empty-time", "st-empty"))
        .child(path("parted-time", "st-parted"))
        .child(path("line", "st-lines"))
        .child(path("silent", "st-silent"))
        .child(path("stands-line", "st-stands"))
        .children(ENDS.map(|end| path(&format!("call {end}"), &format!("st-call-{end}"))))
        .children(tinted)
        .child(path("lost", "st-lost"))
        .child(path("crashed", "st-crashes"))
        .children(caption("gap-words", "st-gap"))
        .children(caption("gap-words", "st-apart"))
        .children(caption("asked", "st-asked"))
        .children((0..TICKS).map(|n| svg("text").class("tick").attr("id", format!("st-tick-{n}"))))
        .child(path("hand", "st-hand"))
        .slot(move || Some(names(page, room.get())))
}

/// Returns the names of the lines.
fn names(page: Page, room: usize) -> El {
    let (servers, clients) = page.roster.get();
    let (width, height) = SIZE.get();
    if clients.len() <= spacetime::CLIENTS {
        FIRST.set(0);
    }
    let more = (clients.len() > spacetime::CLIENTS).then(|| choose_lines(page, &servers, &clients, room)).flatten();
    let clients = clients.get(FIRST.get()..).unwrap_or_default();
    let frame = Frame::new(Time::ZERO..Time(1), &servers, clients, width, (height - BELOW).max(1.0));
    let all = svg("g").children(frame.lines.into_iter().enumerate().map(|(n, (line, _))| {
        let fact = match line {
            Place::Server(id) => Fact::Server(id),
            Place::Client(id) => Fact::Client(id),
        };
        let text = svg("text")
            .class("line-name")
            .attr("data-fact", fact.to_string())
            .attr("id", format!("st-name-{n}"))
            .attr("x", "16")
            .text(line.to_string());
        match line {
            Place::Server(id) => text.click(move || page.choose(Chosen::Server(id), false)),
            Place::Client(_) => text,
        }
    }));
    all.maybe(more)
}

/// Chooses the clients with a line if there are too many. The selected client always has one. A text below the names
/// gives the number of the others.
fn choose_lines(page: Page, servers: &[ServerId], clients: &[ClientId], room: usize) -> Option<El> {
    let chosen = page.chosen.get();
    let wanted = clients.iter().position(|id| chosen == Some(Chosen::Client(*id)));
    let room = room.saturating_sub(servers.len()).max(spacetime::CLIENTS);
    FIRST.set(spacetime::first(FIRST.get(), wanted, clients.len(), room));
    let left_out = clients.len().saturating_sub(room);
    if left_out == 0 {
        return None;
    }
    let count = svg("text").class("more-lines").attr("x", "16").attr("y", "100%").attr("dy", "-3");
    let title = svg("title").text(common::clients_left_out(left_out));
    Some(count.child(title).text(format!("+{left_out}")))
}

/// The height of the times below the lines.
const BELOW: f64 = 16.0;

/// Returns the frame around the current moment.
pub fn now_in(playback: &Playback) -> Frame {
    let world = playback.world();
    let (width, height) = SIZE.get();
    let servers: Vec<_> = world.ids().collect();
    let clients: Vec<_> = world.clients().iter().map(|client| client.id).collect();
    let shown = ZOOM.get().window(playback.now(), scrub::span(playback.end()));
    let clients = clients.get(FIRST.get()..).unwrap_or_default();
    Frame::new(shown, &servers, clients, width, (height - BELOW).max(1.0))
}

/// Returns the frame around the current moment if the diagram is visible.
pub fn shown_frame(playback: &Playback) -> Option<Frame> {
    is_shown().then(|| now_in(playback))
}

/// Returns true if the diagram is visible.
pub fn is_shown() -> bool {
    SIZE.get().0 > 0.0
}

/// Draws the current moment; `aloud` also updates the description for screen readers.
pub fn paint(painter: &mut Painter, playback: &Playback, aloud: bool) {
    if !is_shown() {
        return;
    }
    let frame = now_in(playback);
    let seen = playback.records();
    let history = &playback.history;
    let all = Drawing::of(&frame, playback.world(), seen, &history.lanes, &history.leaders);
    // Most colours do not occur in a window.
    let before = DRAWN.take();
    for (n, (.., d)) in all.tinted().enumerate().filter(|(n, (.., d))| !d.is_empty() || before >> n & 1 == 1) {
        DRAWN.set(DRAWN.get() | u64::from(!d.is_empty()) << n);
        painter.write(&format!("st-path-{n}"), "d", d);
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
    // This code is loaded with the rest of the page.
    if browser::whole() {
        mark_events(painter, playback, &frame);
    }
    captions(painter, "st-asked", &all.asked);
    for (n, (_, y)) in frame.lines.iter().enumerate() {
        painter.write(&format!("st-name-{n}"), "y", tenths(y + 4.0));
    }
    let whole = Frame { window: Time::ZERO..scrub::span(playback.end()), ..frame.clone() };
    let zoomed = frame.window != whole.window;
    painter.draw_above("#scrub svg", "scrub-window", if zoomed { outline(&frame, &whole) } else { String::new() });
    let now = frame.x(playback.now());
    painter.write("st-hand", "d", format!("M{} 0V{}", tenths(now), tenths(SIZE.get().1)));
    ticks(painter, &frame, zoomed);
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
    let marks = event_marks::marks(frame, &playback.history.story, playback.now());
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
    let Some(Caption { at, words }) = caption else { return painter.say(id, String::new()) };
    painter.place(id, *at);
    painter.say(id, words);
}

/// Draws the times of a zoomed window. Otherwise the scrub bar has the same times.
fn ticks(painter: &mut Painter, frame: &Frame, zoomed: bool) {
    let (width, height) = SIZE.get();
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

/// Returns the description for screen readers. The story contains everything in words.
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

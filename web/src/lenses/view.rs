//! The lenses: a panel under the ring, and marks in the pictures.

use raft_sim_scenario::text::Text;
use std::cell::RefCell;

use leptos::web_sys::Element;
use raft_core::{RoleName, ServerId, Time};
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::network::Place;

use super::text as words;
use super::{Known, Quorum, safety};
use crate::dom::browser;
use crate::dom::element::{El, html, svg};
use crate::dom::signal::Memo;
use crate::dom::widgets::{close_button, text_button};
use crate::scene::geometry::logs::GAP;
use crate::scene::geometry::{Point, Ring, draw, tenths};
use crate::scene::highlight::Fact;
use crate::scene::painter::fact_of;
use crate::scene::spacetime::Frame;
use crate::scene::{ClusterState, Logs, Shape};
use crate::state::app_state::{Chosen, Model, Page, Roster};
use crate::state::keymap;
use crate::state::keymap::Command;
use crate::state::lens::Lens;

const ALL: [(Lens, Command); 3] = [
    (Lens::Quorum(Vec::new()), Command::Quorum),
    (Lens::Knowledge(ServerId(0)), Command::Knowledge),
    (Lens::Commit, Command::Commit),
];

/// The maximum number of lines in the text of a lens.
const LINES: usize = 8;

/// Returns the panel of the current lens.
pub fn panel(page: Page) -> El {
    let is = move |lens: &Lens| page.lens.with_some(|now| words::name(now) == words::name(lens));
    let choice = move |(lens, command): (Lens, Command)| {
        let name = words::name(&lens);
        text_button(name, move || _ = page.command(command))
            .class("small")
            .truth("aria-pressed", move || is(&lens))
            .child(html("kbd").text(keymap::shown(command)))
    };
    let close = close_button(words::CLOSE, move || look(page, None));
    let head = html("div").class("lens-head").children(ALL.map(choice)).child(html("span").class("space"));
    let lines = Memo::new(move || {
        page.moment.track();
        page.focus.track();
        page.cluster.track();
        page.lens.with_some(|lens| lines(page, lens))
    });
    let line = move |n: usize| html("li").say(move || lines.with(|lines| lines.get(n).cloned().unwrap_or_default()));
    let list = html("ul").repeat(move || lines.with(Vec::len), line);
    html("section").class("lens").attr("aria-label", words::LENSES).child(head.child(close)).child(list)
}

/// Opens a lens, or closes it for `None`.
pub fn look(page: Page, lens: Option<Lens>) {
    page.menu.set(false);
    page.lens.set(lens);
    say(page);
    page.refresh(true);
}

/// Opens the lens of a key. The same key closes it.
pub fn command(page: Page, command: Command) {
    let on = page.lens.get_untracked();
    let chosen = page.chosen.get_untracked().and_then(Chosen::server);
    let lens = match (command, on) {
        (Command::Quorum, Some(Lens::Quorum(_)))
        | (Command::Knowledge, Some(Lens::Knowledge(_)))
        | (Command::Commit, Some(Lens::Commit)) => None,
        (Command::Lens, Some(_)) => None,
        (Command::Quorum, _) => Some(Lens::Quorum(Vec::new())),
        (Command::Knowledge, _) => {
            let leader = || page.cluster.with_untracked(|cluster| cluster.leader);
            let first = || page.roster.with_untracked(|(servers, _)| servers.first().copied());
            chosen.or_else(leader).or_else(first).map(Lens::Knowledge)
        }
        _ => Some(Lens::Commit),
    };
    look(page, lens);
}

/// Announces the text of the lens to screen readers.
pub fn say(page: Page) {
    let first = page.lens.with_untracked(|lens| lens.as_ref().and_then(|lens| lines(page, lens).into_iter().next()));
    page.live.set(first.unwrap_or_else(|| words::CLOSE.into()));
}

/// Returns the text of a lens.
fn lines(page: Page, lens: &Lens) -> Vec<Text> {
    let entry = page.focus.get_untracked().entry();
    page.read(|playback| {
        let world = playback.world();
        match lens {
            Lens::Quorum(chosen) => words::quorum(&Quorum::of(world, chosen, entry)),
            Lens::Knowledge(id) => {
                let leads = world.server(*id).and_then(|server| server.view());
                let leads = leads.is_some_and(|view| view.role == RoleName::Leader);
                let known = Known::of(world, *id, playback.records());
                known.map(|known| words::knowledge(&known, playback.now(), leads)).unwrap_or_default()
            }
            Lens::Commit => {
                let shown = page.logs.with_untracked(|logs| (logs.first, logs.columns as u64));
                let mut all = safety(world, shown.0, shown.0 + shown.1);
                // The highlighted entry, otherwise the latest one.
                if let Some(at) = entry {
                    all.retain(|one| one.at == at);
                }
                if all.is_empty() {
                    return vec![words::NO_ENTRY.into()];
                }
                all.iter().rev().take(LINES).map(words::safety).collect()
            }
        }
    })
}

// ---- Marks -----------------------------------------------------------------------------------------

thread_local! {
    /// The current shading. New elements read it.
    static SHADE: RefCell<Shade> = const { RefCell::new(Shade::None) };
}

/// The shading of the elements with a fact.
enum Shade {
    None,
    Quorum(Vec<ServerId>),
    Unknown { whose: ServerId, cells: Vec<(ServerId, raft_core::Position)>, events: Vec<u64> },
}

/// Marks the pictures that were painted just now. `anew` is true if more than positions can have changed. `diagram`
/// is the frame of the space-time diagram, if it is visible.
pub fn paint(
    model: &mut Model,
    page: Page,
    (picture, logs): (&ClusterState, &Logs),
    diagram: Option<&Frame>,
    anew: bool,
) {
    let lens = page.lens.get_untracked();
    let leads = matches!(&lens, Some(Lens::Knowledge(id)) if picture.leader == Some(*id));
    let name = lens.as_ref().map_or("", |lens| if leads { "Knowledge leads" } else { words::name(lens) });
    browser::mark_app("data-lens", Some(name));
    let (ring, roster) = (page.ring.get_untracked(), page.roster.get_untracked());
    let mut marks = Marks::default();
    if anew || lens.is_none() {
        SHADE.set(Shade::None);
    }
    match &lens {
        None => {}
        Some(Lens::Quorum(chosen)) => quorum(model, page, chosen, &ring, &roster, &mut marks),
        Some(Lens::Knowledge(id)) => {
            let known = Known::of(model.playback.world(), *id, model.playback.records());
            if let Some(known) = known {
                knowledge(&known, (&ring, &roster), &mut marks);
                if let Some(frame) = diagram {
                    fog(&mut marks.fog, frame, &known, model.playback.now());
                }
                if anew {
                    SHADE.set(unknown(model, *id, &known, logs));
                }
            }
        }
        Some(Lens::Commit) => commit(model, logs, &mut marks),
    }
    if anew || lens.is_none() {
        shade();
    }
    marks.paint(model);
}

/// The marks above the pictures.
#[derive(Default)]
struct Marks {
    /// Triangles and squares at servers.
    signs: String,
    /// The labels of servers.
    words: Vec<(Point, String)>,
    /// The labels above the columns of the logs.
    columns: Vec<(Point, String)>,
    /// The unknown part of the space-time diagram.
    fog: String,
}

impl Marks {
    fn paint(self, model: &mut Model) {
        model.painter.draw_above("svg.ring", "lens-signs", self.signs);
        model.painter.draw_above("#st", "lens-fog", self.fog);
        texts(model, "svg.ring", "lens-words", self.words);
        texts(model, ".matrix svg", "lens-columns", self.columns);
    }
}

/// Draws texts above a picture. The elements are reused.
fn texts(model: &mut Model, into: &str, id: &'static str, all: Vec<(Point, String)>) {
    let document = browser::document();
    let mut n = 0;
    for (at, words) in all {
        let name = format!("{id}-{n}");
        if document.get_element_by_id(&name).is_none() {
            let Some(picture) = browser::find(into) else { return };
            let text = svg("text").class(id).attr("id", &name).attr("aria-hidden", "true");
            let _ = picture.append_child(text.node());
        }
        model.painter.write(&name, "x", tenths(at.x));
        model.painter.write(&name, "y", tenths(at.y));
        model.painter.say(&name, words);
        n += 1;
    }
    while document.get_element_by_id(&format!("{id}-{n}")).is_some() {
        model.painter.say(&format!("{id}-{n}"), String::new());
        n += 1;
    }
}

fn quorum(model: &Model, page: Page, chosen: &[ServerId], ring: &Ring, roster: &Roster, marks: &mut Marks) {
    let entry = page.focus.get_untracked().entry();
    let all = Quorum::of(model.playback.world(), chosen, entry);
    let voters = all.ballot.map(|(_, _, voters)| voters).unwrap_or_default();
    let holders = all.entry.map(|(_, holders)| holders).unwrap_or_default();
    for (id, at) in roster.0.iter().zip(&ring.servers) {
        let corner = |side: f64| at.plus(side * (ring.server * 0.78 + 3.0), ring.server * 0.78 + 3.0);
        if voters.contains(id) {
            Shape::Vote.outline(corner(-1.0), 6.0, &mut marks.signs);
        }
        if holders.contains(id) {
            Shape::Append.outline(corner(1.0), 5.6, &mut marks.signs);
        }
    }
    SHADE.set(Shade::Quorum(chosen.to_vec()));
}

/// Writes the server's knowledge beside each other server.
fn knowledge(known: &Known<'_>, (ring, roster): (&Ring, &Roster), marks: &mut Marks) {
    for belief in &known.beliefs {
        let place = roster.0.iter().position(|other| *other == belief.heard.server);
        if let Some(at) = place.and_then(|n| ring.servers.get(n)) {
            marks.words.push((at.plus(0.0, ring.server + 17.0), words::believed_short(belief)));
        }
    }
}

/// Hides the entries and events that the server cannot know.
fn unknown(model: &Model, id: ServerId, known: &Known<'_>, logs: &Logs) -> Shade {
    let cells = logs.rows.iter().flat_map(|row| row.cells.iter().map(move |cell| (row.id, cell.position())));
    let cells = cells.filter(|(server, at)| !known.knows_entry(*server, *at)).collect();
    let story = &model.playback.history.story;
    let dark = |record: &Record| match record.what.subject() {
        Some(Place::Server(server)) => !known.covers(server, record.at),
        Some(Place::Client(_)) => true,
        // A server without messages cannot distinguish a cut link from silence.
        None => matches!(record.what, What::Cut(_) | What::Partitioned(_) | What::Healed(_) | What::Changed(_)),
    };
    let near = story.len().saturating_sub(2_000);
    let mut events: Vec<u64> =
        story[near..].iter().filter(|item| dark(&item.record)).map(|item| item.record.event).collect();
    events.dedup();
    Shade::Unknown { whose: id, cells, events }
}

/// Covers the events of each other server that this server cannot know.
fn fog(d: &mut String, frame: &Frame, known: &Known<'_>, now: Time) {
    let high = frame.lines.get(1).map_or(20.0, |second| second.1 - frame.lines[0].1) / 2.0;
    for belief in &known.beliefs {
        let Some(y) = frame.place(Place::Server(belief.heard.server)) else { continue };
        let from = belief.heard.until.unwrap_or(Time::ZERO).max(frame.window.start);
        let to = now.min(frame.window.end);
        if from < to {
            let (left, right) = (frame.x(from), frame.x(to));
            draw(d, &[("M", left), (" ", y - high), ("H", right), ("V", y + high), ("H", left)], "z");
        }
    }
}

fn commit(model: &Model, logs: &Logs, marks: &mut Marks) {
    let all = safety(model.playback.world(), logs.first, logs.first + logs.columns as u64);
    // If there are several entries at one index, the label is that of the most durable one.
    for index in logs.first..logs.first + logs.columns as u64 {
        let here = all.iter().filter(|one| one.at.index.0 == index);
        if let Some(one) = here.max_by_key(|one| (one.standing, one.halves[0].have)) {
            let x = logs.grid().x(index + 1) - GAP;
            marks.columns.push((Point { x, y: 11.0 }, words::safety_short(one)));
        }
    }
}

/// Marks each element with a fact according to the lens.
pub fn shade() {
    SHADE.with_borrow(|shade| {
        for element in browser::all("[data-fact]") {
            let mark = fact_of(&element).and_then(|fact| marked(shade, fact, &element)).unwrap_or("");
            if element.get_attribute("data-mark").unwrap_or_default() != mark {
                browser::set(&element, "data-mark", mark);
            }
        }
    });
}

fn marked(shade: &Shade, fact: Fact, element: &Element) -> Option<&'static str> {
    match (shade, fact) {
        (Shade::Quorum(chosen), Fact::Server(id)) => chosen.contains(&id).then_some("picked"),
        (Shade::Unknown { whose, .. }, Fact::Server(id)) => Some(if id == *whose { "picked" } else { "unknown" }),
        (Shade::Unknown { .. }, Fact::Client(_)) => Some("unknown"),
        (Shade::Unknown { cells, .. }, Fact::Entry(at)) => {
            let Fact::Server(id) = fact_of(&browser::closest(element, ".row")?)? else { return None };
            cells.contains(&(id, at)).then_some("unknown")
        }
        (Shade::Unknown { events, .. }, Fact::Event(event)) => {
            events.binary_search(&event).is_ok().then_some("unknown")
        }
        _ => None,
    }
}

//! Draws the open highlight into the pictures, in three ways:
//!
//! - *notes* are words beside the servers and above the columns of the logs,
//! - the *shade* is the attribute `data-mark` of each element with a fact, which the stylesheet shows,
//! - *fog* covers the parts of the space-time diagram that a server cannot know.

use std::cell::RefCell;

use leptos::prelude::*;
use leptos::web_sys::Element;
use raft_core::{Index, Position, ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::network::Place;
use raft_sim_picture::marks::Columns;

use super::commands::{indexes_in, safety_in};
use super::{Known, Quorum, text as texts};
use crate::dom::browser;
use crate::drawing::emphasis::Fact;
use crate::drawing::geometry::draw;
use crate::drawing::history::ListedRecord;
use crate::drawing::painter::fact_of;
use crate::drawing::spacetime::Frame;
use crate::state::page::{Model, Page};
use crate::state::selection::highlight::{Highlight, HighlightNotes};

/// The number of lines at the end of the event list that can be shaded.
const MAX_SHADED_LINES: usize = 2_000;

/// The height of a row of fog if the diagram has only one line.
const DEFAULT_ROW_HEIGHT: f64 = 20.0;

/// The shade that [`draw_highlight`] prepares and [`shade`] applies. Only a frame with `recomputes` builds `Unknown`.
#[derive(Default)]
struct HighlightShade(RefCell<Shade>);

/// The shading of the elements with a fact.
#[derive(Default)]
enum Shade {
    #[default]
    None,
    /// The selected servers.
    Quorum(Vec<ServerId>),
    /// The cells of the logs and the events that the observer cannot know. `events` is sorted, for a binary search.
    Unknown { observer: ServerId, cells: Vec<(ServerId, Position)>, events: Vec<u64> },
}

/// Returns the notes of the highlight, draws its fog, and prepares its shade. `recomputes` is true if more than
/// positions can have changed. `diagram` is the frame of the space-time diagram, if it is visible.
pub fn draw_highlight(model: &mut Model, page: Page, diagram: Option<&Frame>, recomputes: bool) -> HighlightNotes {
    let highlight = page.highlight.get_untracked();
    let columns = page.columns.get_untracked();
    let world = model.playback.world();
    browser::mark_app("data-lens", Some(highlight.as_ref().map_or("", texts::name)));

    let HighlightShade(shade) = page.state();
    if recomputes || highlight.is_none() {
        shade.replace(Shade::None);
    }

    let mut notes = HighlightNotes::default();
    let mut fog = String::new();
    match &highlight {
        None => {}
        Some(Highlight::Quorum(chosen)) => {
            notes.servers = signs(world, Quorum::of(world, chosen, page.focus.get_untracked().entry()));
            shade.replace(Shade::Quorum(chosen.to_vec()));
        }
        Some(Highlight::Knowledge(id)) => {
            if let Some(known) = Known::of(world, *id, model.playback.records()) {
                notes.servers =
                    known.beliefs.iter().map(|belief| (belief.heard.server, texts::believed_short(belief))).collect();
                if let Some(frame) = diagram {
                    draw_fog(&mut fog, frame, &known, world.now());
                }
                if recomputes {
                    let cells = unknown_cells(world, &known, columns);
                    let events = unknown_events(&model.playback.history.listed, &known);
                    shade.replace(Shade::Unknown { observer: *id, cells, events });
                }
            }
        }
        Some(Highlight::Commit) => notes.columns = copies(world, columns),
    }

    model.painter.draw_above("#st", "lens-fog", fog);
    notes
}

/// Returns the signs of the servers that have voted, and of those that store the entry.
fn signs(world: &World, quorum: Quorum) -> Vec<(ServerId, String)> {
    let voters = quorum.ballot.map(|ballot| ballot.voters).unwrap_or_default();
    let holders = quorum.entry.map(|(_, holders)| holders).unwrap_or_default();
    let signs = |id| match (voters.contains(&id), holders.contains(&id)) {
        (true, true) => Some((id, "▲ ■".into())),
        (true, false) => Some((id, "▲".into())),
        (false, true) => Some((id, "■".into())),
        (false, false) => None,
    };
    world.ids().filter_map(signs).collect()
}

fn unknown_cells(world: &World, known: &Known<'_>, columns: Columns) -> Vec<(ServerId, Position)> {
    let mut cells = Vec::new();
    for server in world.servers() {
        // The log can have grown since the previous picture chose `columns`, so check its latest entries, too.
        let last = server.log().last_index().0;
        let latest = last.saturating_sub(columns.count)..=last;

        for index in indexes_in(columns).chain(latest) {
            if let Some(at) = server.log().position(Index(index))
                && !known.knows_entry(server.id, at)
            {
                cells.push((server.id, at));
            }
        }
    }
    cells
}

fn unknown_events(listed: &[ListedRecord], known: &Known<'_>) -> Vec<u64> {
    let is_unknown = |record: &Record| match record.what.subject() {
        Some(Place::Server(server)) => !known.covers(server, record.at),
        Some(Place::Client(_)) => true,
        // A server without messages cannot distinguish a cut link from silence.
        None => matches!(record.what, What::Cut(_) | What::Partitioned(_) | What::Healed(_) | What::Changed(_)),
    };

    let recent = listed[listed.len().saturating_sub(MAX_SHADED_LINES)..].iter().map(|item| &item.record);
    let mut events: Vec<u64> = recent.filter(|record| is_unknown(record)).map(|record| record.event).collect();
    events.dedup();
    events
}

/// Covers the line of each other server, from the last time that the observer can know about until now.
fn draw_fog(path: &mut String, frame: &Frame, known: &Known<'_>, now: Time) {
    let row_height = match frame.lines[..] {
        [(_, first_y), (_, second_y), ..] => second_y - first_y,
        _ => DEFAULT_ROW_HEIGHT,
    };

    for belief in &known.beliefs {
        let Some(y) = frame.place(Place::Server(belief.heard.server)) else { continue };
        let Some((left, right)) = frame.cut(belief.heard.until.unwrap_or(Time::ZERO), now) else { continue };
        let (top, bottom) = (y - row_height / 2.0, y + row_height / 2.0);
        draw(path, &[("M", left), (" ", top), ("H", right), ("V", bottom), ("H", left)], "z");
    }
}

/// Returns the number of copies for each column. Of several entries at one index, it is that of the most durable one.
fn copies(world: &World, columns: Columns) -> Vec<(u64, String)> {
    let entries = safety_in(world, columns);
    let note = |index| {
        let rivals = entries.iter().filter(|entry| entry.at.index.0 == index);
        let safest = rivals.max_by_key(|entry| (entry.standing, entry.halves[0].have))?;
        Some((index, texts::safety_short(safest)))
    };
    indexes_in(columns).filter_map(note).collect()
}

/// Writes the shade to each element with a fact. [`draw_highlight`] must have prepared it.
pub fn shade(page: Page) {
    let shade = page.state::<HighlightShade>().0.borrow();
    for element in browser::all("[data-fact]") {
        let mark = fact_of(&element).and_then(|fact| mark_of(&shade, fact, &element)).unwrap_or("");
        if element.get_attribute("data-mark").unwrap_or_default() != mark {
            browser::set(&element, "data-mark", mark);
        }
    }
}

fn mark_of(shade: &Shade, fact: Fact, element: &Element) -> Option<&'static str> {
    match (shade, fact) {
        (Shade::Quorum(chosen), Fact::Server(id)) => chosen.contains(&id).then_some("picked"),
        (Shade::Unknown { observer, .. }, Fact::Server(id)) => Some(if id == *observer { "picked" } else { "unknown" }),
        (Shade::Unknown { .. }, Fact::Client(_)) => Some("unknown"),
        (Shade::Unknown { cells, .. }, Fact::Entry(at)) => {
            let Fact::Server(id) = fact_of(&browser::closest(element, ".log-row")?)? else { return None };
            cells.contains(&(id, at)).then_some("unknown")
        }
        (Shade::Unknown { events, .. }, Fact::Event(event)) => {
            events.binary_search(&event).is_ok().then_some("unknown")
        }
        _ => None,
    }
}

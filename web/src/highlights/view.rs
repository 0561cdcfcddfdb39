//! The highlights: a panel under the picture, and marks in the pictures.

use raft_sim_scenario::text::Text;
use std::cell::RefCell;

use leptos::prelude::*;
use leptos::web_sys::Element;
use raft_core::{Index, Log, RoleName, ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::network::Place;
use raft_sim_picture::marks::Columns;

use super::text as texts;
use super::{Known, Quorum, safety};
use crate::dom::browser;
use crate::dom::flow::Repeat;
use crate::dom::signal::WithSome as _;
use crate::dom::widgets::CloseButton;
use crate::drawing::emphasis::Fact;
use crate::drawing::geometry::draw;
use crate::drawing::painter::fact_of;
use crate::drawing::spacetime::Frame;
use crate::state::app_state::{Model, Page, Selection, use_page};
use crate::state::highlight::{Highlight, HighlightNotes};
use crate::state::keymap;
use crate::state::keymap::Command;
use crate::state::workspace::Fold;
use crate::text::language::t;

const ALL: [(Highlight, Command); 3] = [
    (Highlight::Quorum(Vec::new()), Command::Quorum),
    (Highlight::Knowledge(ServerId(0)), Command::Knowledge),
    (Highlight::Commit, Command::Commit),
];

/// The maximum number of lines in the text of a highlight.
const LINES: usize = 8;

/// The panel of the current highlight.
#[component]
pub fn HighlightPanel() -> impl IntoView {
    let page = use_page();
    let choice = move |(highlight, command): (Highlight, Command)| {
        let name = texts::name(&highlight);
        let is_on = move || page.highlight.with_some(|now| texts::name(now) == name);
        view! {
            <button class="small" aria-pressed=move || is_on().to_string() on:click=move |_| _ = page.command(command)>
                {t(name)}
                <kbd>{t(keymap::shown(command))}</kbd>
            </button>
        }
    };
    let lines = Memo::new(move |_| {
        page.moment.track();
        page.focus.track();
        page.cluster.track();
        page.highlight.with_some(|highlight| lines(page, highlight))
    });
    view! {
        <section class="lens" aria-label=t(texts::HIGHLIGHTS)>
            <div class="lens-head">
                {ALL.map(choice).collect_view()} <span class="space" />
                <CloseButton name=texts::CLOSE close=move || look(page, None) />
            </div>
            <ul>
                <Repeat count=move || lines.with(Vec::len) let:n>
                    <li>{move || t(lines.with(|lines| lines.get(n).cloned().unwrap_or_default()))}</li>
                </Repeat>
            </ul>
        </section>
    }
}

/// Opens a highlight, or closes it for `None`.
pub fn look(page: Page, highlight: Option<Highlight>) {
    page.is_menu_open.set(false);
    if highlight.is_some() {
        page.show_tools();
        page.arrange(|workspace| workspace.fold = Fold::Open);
    }
    page.highlight.set(highlight);
    say(page);
    page.refresh();
}

/// Opens the highlight of a key. The same key closes it.
pub fn command(page: Page, command: Command) {
    let on = page.highlight.get_untracked();
    let chosen = page.selection.get_untracked().and_then(Selection::server);
    let highlight = match (command, on) {
        (Command::Quorum, Some(Highlight::Quorum(_)))
        | (Command::Knowledge, Some(Highlight::Knowledge(_)))
        | (Command::Commit, Some(Highlight::Commit)) => None,
        (Command::Highlight, Some(_)) => None,
        (Command::Quorum, _) => Some(Highlight::Quorum(Vec::new())),
        (Command::Knowledge, _) => {
            let leader = || page.cluster.with_untracked(|cluster| cluster.leader);
            let first = || page.roster.with_untracked(|roster| roster.servers.first().copied());
            chosen.or_else(leader).or_else(first).map(Highlight::Knowledge)
        }
        _ => Some(Highlight::Commit),
    };
    look(page, highlight);
}

/// Announces the text of the highlight to screen readers.
pub fn say(page: Page) {
    let first = page
        .highlight
        .with_untracked(|highlight| highlight.as_ref().and_then(|highlight| lines(page, highlight).into_iter().next()));
    page.announcement.set(first.unwrap_or_else(|| texts::CLOSE.into()));
}

/// Returns the text of a highlight.
fn lines(page: Page, highlight: &Highlight) -> Vec<Text> {
    let entry = page.focus.get_untracked().entry();
    page.read(|playback| {
        let world = playback.world();
        match highlight {
            Highlight::Quorum(chosen) => texts::quorum(&Quorum::of(world, chosen, entry)),
            Highlight::Knowledge(id) => {
                let leads = world.server(*id).and_then(|server| server.view());
                let leads = leads.is_some_and(|view| view.role == RoleName::Leader);
                let known = Known::of(world, *id, playback.records());
                known.map(|known| texts::knowledge(&known, playback.now(), leads)).unwrap_or_default()
            }
            Highlight::Commit => {
                let mut all = safety_in(world, page.columns.get_untracked());
                // The emphasized entry, otherwise the latest one.
                if let Some(at) = entry {
                    all.retain(|one| one.at == at);
                }
                if all.is_empty() {
                    return vec![texts::NO_ENTRY.into()];
                }
                all.iter().rev().take(LINES).map(texts::safety).collect()
            }
        }
    })
}

// ---- Marks -----------------------------------------------------------------------------------------

/// The current shading. New elements read it.
#[derive(Default)]
struct HighlightShade(RefCell<Shade>);

/// The shading of the elements with a fact.
#[derive(Default)]
enum Shade {
    #[default]
    None,
    Quorum(Vec<ServerId>),
    Unknown {
        whose: ServerId,
        cells: Vec<(ServerId, raft_core::Position)>,
        events: Vec<u64>,
    },
}

/// Returns the words of the highlight in the picture, and prepares its shading. `anew` is true if more than positions
/// can have changed. `diagram` is the frame of the space-time diagram, if it is visible.
pub fn draw_highlight(model: &mut Model, page: Page, diagram: Option<&Frame>, anew: bool) -> HighlightNotes {
    let (highlight, world) = (page.highlight.get_untracked(), model.playback.world());
    browser::mark_app("data-lens", Some(highlight.as_ref().map_or("", texts::name)));
    let (mut notes, mut unseen, columns) = (HighlightNotes::default(), String::new(), page.columns.get_untracked());
    let HighlightShade(shade) = page.state();
    if anew || highlight.is_none() {
        shade.replace(Shade::None);
    }
    match &highlight {
        None => {}
        Some(Highlight::Quorum(chosen)) => {
            notes.servers = signs(world, Quorum::of(world, chosen, page.focus.get_untracked().entry()));
            shade.replace(Shade::Quorum(chosen.to_vec()));
        }
        Some(Highlight::Knowledge(id)) => {
            if let Some(known) = Known::of(world, *id, model.playback.records()) {
                notes.servers = known.beliefs.iter().map(|it| (it.heard.server, texts::believed_short(it))).collect();
                if let Some(frame) = diagram {
                    fog(&mut unseen, frame, &known, world.now());
                }
                if anew {
                    shade.replace(unknown(model, *id, &known, columns));
                }
            }
        }
        Some(Highlight::Commit) => notes.columns = copies(world, columns),
    }
    model.painter.draw_above("#st", "lens-fog", unseen);
    notes
}

/// Returns the signs of the servers that have voted, and of those that store the entry.
fn signs(world: &World, quorum: Quorum) -> Vec<(ServerId, String)> {
    let voters = quorum.ballot.map(|(_, _, voters)| voters).unwrap_or_default();
    let holders = quorum.entry.map(|(_, holders)| holders).unwrap_or_default();
    let signs = |id| match (voters.contains(&id), holders.contains(&id)) {
        (true, true) => Some((id, "▲ ■".into())),
        (true, false) => Some((id, "▲".into())),
        (false, true) => Some((id, "■".into())),
        (false, false) => None,
    };
    world.ids().filter_map(signs).collect()
}

/// Hides the entries and events that the server cannot know.
fn unknown(model: &Model, id: ServerId, known: &Known<'_>, columns: Columns) -> Shade {
    // The columns are those of the previous picture, and the logs can have moved on.
    let indexes = |log: &Log| {
        let latest = log.last_index().0.saturating_sub(columns.count)..=log.last_index().0;
        indexes_in(columns).chain(latest).map(Index)
    };
    let cells = model.playback.world().servers().iter().flat_map(|server| {
        indexes(server.log()).filter_map(move |index| Some((server.id, server.log().position(index)?)))
    });
    let cells = cells.filter(|(server, at)| !known.knows_entry(*server, *at)).collect();
    let listed = &model.playback.history.listed;
    let dark = |record: &Record| match record.what.subject() {
        Some(Place::Server(server)) => !known.covers(server, record.at),
        Some(Place::Client(_)) => true,
        // A server without messages cannot distinguish a cut link from silence.
        None => matches!(record.what, What::Cut(_) | What::Partitioned(_) | What::Healed(_) | What::Changed(_)),
    };
    let near = listed.len().saturating_sub(2_000);
    let mut events: Vec<u64> =
        listed[near..].iter().filter(|item| dark(&item.record)).map(|item| item.record.event).collect();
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

/// Returns the indexes that have a column, and the one that gets a column next.
fn indexes_in(columns: Columns) -> impl Iterator<Item = u64> {
    columns.indexes().chain([columns.first + columns.count])
}

fn safety_in(world: &World, columns: Columns) -> Vec<super::Safety> {
    indexes_in(columns).flat_map(|index| safety(world, index, index)).collect()
}

/// Returns the number of copies for each column. Of several entries at one index, it is that of the most durable one.
fn copies(world: &World, columns: Columns) -> Vec<(u64, String)> {
    let all = safety_in(world, columns);
    let note = |index| {
        let here = all.iter().filter(|one| one.at.index.0 == index);
        Some((index, texts::safety_short(here.max_by_key(|one| (one.standing, one.halves[0].have))?)))
    };
    indexes_in(columns).filter_map(note).collect()
}

/// Marks each element with a fact according to the highlight.
pub fn shade(page: Page) {
    let shade = page.state::<HighlightShade>().0.borrow();
    for element in browser::all("[data-fact]") {
        let mark = fact_of(&element).and_then(|fact| marked(&shade, fact, &element)).unwrap_or("");
        if element.get_attribute("data-mark").unwrap_or_default() != mark {
            browser::set(&element, "data-mark", mark);
        }
    }
}

fn marked(shade: &Shade, fact: Fact, element: &Element) -> Option<&'static str> {
    match (shade, fact) {
        (Shade::Quorum(chosen), Fact::Server(id)) => chosen.contains(&id).then_some("picked"),
        (Shade::Unknown { whose, .. }, Fact::Server(id)) => Some(if id == *whose { "picked" } else { "unknown" }),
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

//! The lenses: a panel under the picture, and marks in the pictures.

use raft_sim_scenario::text::Text;
use std::cell::RefCell;

use leptos::prelude::*;
use leptos::web_sys::Element;
use raft_core::{Index, Log, RoleName, ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::network::Place;
use raft_sim_picture::marks::Columns;

use super::text as words;
use super::{Known, Quorum, safety};
use crate::dom::browser;
use crate::dom::flow::Repeat;
use crate::dom::signal::WithSome as _;
use crate::dom::widgets::CloseButton;
use crate::drawing::emphasis::Fact;
use crate::drawing::geometry::draw;
use crate::drawing::painter::fact_of;
use crate::drawing::spacetime::Frame;
use crate::state::app_state::{Chosen, Model, Page, use_page};
use crate::state::highlight::{Lens, LensNotes};
use crate::state::keymap;
use crate::state::keymap::Command;
use crate::text::language::t;

const ALL: [(Lens, Command); 3] = [
    (Lens::Quorum(Vec::new()), Command::Quorum),
    (Lens::Knowledge(ServerId(0)), Command::Knowledge),
    (Lens::Commit, Command::Commit),
];

/// The maximum number of lines in the text of a lens.
const LINES: usize = 8;

/// The panel of the current lens.
#[component]
pub fn LensPanel() -> impl IntoView {
    let page = use_page();
    let choice = move |(lens, command): (Lens, Command)| {
        let name = words::name(&lens);
        let is_on = move || page.lens.with_some(|now| words::name(now) == name);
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
        page.lens.with_some(|lens| lines(page, lens))
    });
    view! {
        <section class="lens" aria-label=t(words::LENSES)>
            <div class="lens-head">
                {ALL.map(choice).collect_view()} <span class="space" />
                <CloseButton name=words::CLOSE close=move || look(page, None) />
            </div>
            <ul>
                <Repeat count=move || lines.with(Vec::len) let:n>
                    <li>{move || t(lines.with(|lines| lines.get(n).cloned().unwrap_or_default()))}</li>
                </Repeat>
            </ul>
        </section>
    }
}

/// Opens a lens, or closes it for `None`.
pub fn look(page: Page, lens: Option<Lens>) {
    page.menu.set(false);
    if lens.is_some() {
        page.show_tools();
    }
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
                let shown = page.columns.get_untracked();
                let mut all = safety(world, shown.first, shown.first + shown.count);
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

/// The current shading. New elements read it.
#[derive(Default)]
struct LensShade(RefCell<Shade>);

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

/// Returns the words of the lens in the picture, and prepares its shading. `anew` is true if more than positions can have
/// changed. `diagram` is the frame of the space-time diagram, if it is visible.
pub fn look_through(model: &mut Model, page: Page, diagram: Option<&Frame>, anew: bool) -> LensNotes {
    let (lens, world) = (page.lens.get_untracked(), model.playback.world());
    browser::mark_app("data-lens", Some(lens.as_ref().map_or("", words::name)));
    let (mut notes, mut unseen, columns) = (LensNotes::default(), String::new(), page.columns.get_untracked());
    let LensShade(shade) = page.state();
    if anew || lens.is_none() {
        shade.replace(Shade::None);
    }
    match &lens {
        None => {}
        Some(Lens::Quorum(chosen)) => {
            notes.servers = signs(world, Quorum::of(world, chosen, page.focus.get_untracked().entry()));
            shade.replace(Shade::Quorum(chosen.to_vec()));
        }
        Some(Lens::Knowledge(id)) => {
            if let Some(known) = Known::of(world, *id, model.playback.records()) {
                notes.servers = known.beliefs.iter().map(|it| (it.heard.server, words::believed_short(it))).collect();
                if let Some(frame) = diagram {
                    fog(&mut unseen, frame, &known, world.now());
                }
                if anew {
                    shade.replace(unknown(model, *id, &known, columns));
                }
            }
        }
        Some(Lens::Commit) => notes.columns = copies(world, columns),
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
        (columns.first..=columns.first + columns.count).chain(latest).map(Index)
    };
    let cells = model.playback.world().servers().iter().flat_map(|server| {
        indexes(server.log()).filter_map(move |index| Some((server.id, server.log().position(index)?)))
    });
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

/// Returns the number of copies for each column. Of several entries at one index, it is that of the most durable one.
fn copies(world: &World, columns: Columns) -> Vec<(u64, String)> {
    let all = safety(world, columns.first, columns.first + columns.count);
    let note = |index| {
        let here = all.iter().filter(|one| one.at.index.0 == index);
        Some((index, words::safety_short(here.max_by_key(|one| (one.standing, one.halves[0].have))?)))
    };
    (columns.first..=columns.first + columns.count).filter_map(note).collect()
}

/// Marks each element with a fact according to the lens.
pub fn shade(page: Page) {
    let shade = page.state::<LensShade>().0.borrow();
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

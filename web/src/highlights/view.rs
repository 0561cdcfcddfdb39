//! The panel of the highlights under the picture, and the commands that open and close them.

use leptos::prelude::*;
use raft_core::{RoleName, ServerId};
use raft_sim_engine::world::outside::Reportable;
use raft_sim_scenario::text::Text;

use super::marks::safety_in;
use super::{Known, Quorum, text as texts};
use crate::components::reference_view::WithReferences;
use crate::dom::flow::Repeat;
use crate::dom::widgets::CloseButton;
use crate::signal::WithSome as _;
use crate::state::keymap::{self, Command};
use crate::state::page::{Page, use_page};
use crate::state::selection::Selection;
use crate::state::selection::highlight::Highlight;
use crate::state::workspace::Fold;
use crate::text::language::t;

pub use super::marks::{draw_highlight, shade};

/// The buttons of the panel. Only the variant of each highlight matters.
const CHOICES: [(Highlight, Command); 3] = [
    (Highlight::Quorum(Vec::new()), Command::Quorum),
    (Highlight::Knowledge(ServerId(0)), Command::Knowledge),
    (Highlight::Commit, Command::Commit),
];

/// The maximum number of entries that the highlight *Commit* describes.
const MAX_ENTRY_LINES: usize = 8;

/// The panel of the current highlight.
#[component]
pub fn HighlightPanel() -> impl IntoView {
    let page = use_page();

    let choice = move |(highlight, command): (Highlight, Command)| {
        let name = texts::name(&highlight);
        let is_on = move || page.highlight.with_some(|current| texts::name(current) == name);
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
                {CHOICES.map(choice).collect_view()} <span class="space" />
                <CloseButton name=texts::CLOSE close=move || set_highlight(page, None) />
            </div>
            <ul>
                <Repeat count=move || lines.with(Vec::len) let:n>
                    <li>
                        <WithReferences said=move || t(lines.with(|lines| lines.get(n).cloned().unwrap_or_default())) />
                    </li>
                </Repeat>
            </ul>
        </section>
    }
}

/// Opens a highlight, or closes it for `None`.
fn set_highlight(page: Page, highlight: Option<Highlight>) {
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
    let current = page.highlight.get_untracked();
    let selected = page.selection.get_untracked().and_then(Selection::server);

    let highlight = match (command, current) {
        (Command::Quorum, Some(Highlight::Quorum(_)))
        | (Command::Knowledge, Some(Highlight::Knowledge(_)))
        | (Command::Commit, Some(Highlight::Commit)) => None,
        (Command::Highlight, Some(_)) => None,
        (Command::Quorum, _) => Some(Highlight::Quorum(Vec::new())),
        (Command::Knowledge, _) => {
            let leader = || page.cluster.with_untracked(|cluster| cluster.leader);
            let first = || page.roster.with_untracked(|roster| roster.servers.first().copied());
            selected.or_else(leader).or_else(first).map(Highlight::Knowledge)
        }
        _ => Some(Highlight::Commit),
    };
    set_highlight(page, highlight);
}

/// Announces the first line of the highlight to screen readers.
pub fn say(page: Page) {
    let first_line = page.highlight.with_untracked(|highlight| lines(page, highlight.as_ref()?).into_iter().next());
    page.announcement.set(first_line.unwrap_or_else(|| texts::CLOSE.into()));
}

/// Returns the text of a highlight.
fn lines(page: Page, highlight: &Highlight) -> Vec<Text> {
    let emphasized_entry = page.focus.get_untracked().entry();
    page.read(|playback| {
        let world = playback.world();
        match highlight {
            Highlight::Quorum(chosen) => texts::quorum(&Quorum::of(world, chosen, emphasized_entry)),
            Highlight::Knowledge(id) => {
                let state = world.server(*id).and_then(|server| server.view());
                let is_leader = state.is_some_and(|state| state.role == RoleName::Leader);
                let known = Known::of(world, *id, playback.records());
                known.map(|known| texts::knowledge(&known, playback.now(), is_leader)).unwrap_or_default()
            }
            Highlight::Commit if world.omits(Reportable::Log) => vec![texts::NO_LOG.into()],
            Highlight::Commit => {
                let mut entries = safety_in(world, page.columns.get_untracked());
                if let Some(at) = emphasized_entry {
                    entries.retain(|entry| entry.at == at);
                }
                if entries.is_empty() {
                    return vec![texts::NO_ENTRY.into()];
                }
                entries.iter().rev().take(MAX_ENTRY_LINES).map(texts::safety).collect()
            }
        }
    })
}

//! The work that the screen shows, as far as a record has it.

use raft_sim_engine::share_link::route::Place;
use raft_sim_scenario::hasher::Digest;
use raft_sim_scenario::{Scenario, format};

use super::record::{self, Life, Record};
use crate::host;
use crate::signal::*;
use crate::state::learning::open_game::OpenGame;
use crate::state::page::Page;
use crate::state::place::activity::Activity;
use crate::state::place::entry_state;
use crate::state::place::screen_route::{self, Occasion};
use crate::state::playback::Playback;
use crate::state::run::open_run::{Extras, Servers};
use crate::state::run::stored_extras::clean;
use crate::state::run::work::DocumentId;
use crate::state::story::open_story::UNSAVED;
use crate::text::language::in_language;

/// Returns the document on the screen; `None` where the user can make nothing that this browser may store.
pub(super) fn document(page: Page) -> Option<DocumentId> {
    if page.is_embed {
        return None;
    }
    match untrack(|| page.activity()) {
        Activity::Level(open) => Some(document_of_level(&open)),
        // Pasted server logs are private.
        Activity::Home | Activity::Sandbox(_) => {
            page.read(|playback| (playback.servers() != Servers::Recording).then(|| playback.document()))
        }
        Activity::Lesson(_) | Activity::Library(_) | Activity::Missing(_) => None,
    }
}

fn document_of_level(open: &OpenGame) -> DocumentId {
    DocumentId::of_text(if let Place::Level(name) = &open.route.place { name } else { &open.source })
}

/// Returns the key of the record with the work on the screen. It does not depend on the moment or the layout.
pub(super) fn key(page: Page) -> Option<String> {
    let document = document(page)?;
    let content = match page.game.get_untracked() {
        Some(open) => Digest::of(&open.route.moves),
        None => {
            let sandbox = untrack(|| page.activity()).to_sandbox();
            let (run, extras) = page.read(|playback| (playback.linked_scenario(), playback.open_run().extras));
            content_of(&run, &extras, sandbox.typed_rule.as_deref(), sandbox.saved_story.as_deref())
        }
    };
    Some(record::key_of(document, content))
}

/// Returns a digest of all that a user can make of a run. A saved story has its half-typed captions itself.
pub(super) fn content_of(run: &Scenario, extras: &Extras, typed_rule: Option<&str>, saved_story: Option<&str>) -> u64 {
    let Extras { name, branches, servers, role: _, work } = extras;
    let branches = Vec::from_iter(branches.iter().map(|branch| (&branch.name, branch.scenario.steps.len() as u64)));
    Digest::of(&(format(run), name, branches, servers.stored_name(), &work.drafts, typed_rule, saved_story))
}

/// Returns true if there is nothing to continue: the user has taken back all their work, or has won their level. The
/// game stores a win itself.
pub(super) fn is_blank(page: Page) -> bool {
    if let Some(open) = page.game.get_untracked() {
        return open.route.moves.is_none() || page.read(Playback::is_won_level);
    }

    let sandbox = untrack(|| page.activity()).to_sandbox();
    let has_typed_text = sandbox.typed_rule.is_some() || sandbox.saved_story.is_some();
    page.read(|playback| {
        let run = playback.scenario();
        let has_extras = has_more_than_story(playback) || playback.servers() != Servers::BuiltIn;
        !has_typed_text && !has_extras && !run.has_solution() && DocumentId::of_run(run) == playback.document()
    })
}

/// Returns true if the run has something that a saved story would lack.
fn has_more_than_story(playback: &Playback) -> bool {
    !playback.branches().is_empty() || !playback.name().is_empty() || !playback.work().drafts.is_empty()
}

/// Returns the record of the screen.
pub(super) fn record(page: Page, key: String) -> Record {
    let route = untrack(|| screen_route::route(page, None, Occasion::Leaving));
    let is_in_saved_story = route.saved_story.as_ref().is_some_and(|id| !id.ends_with(UNSAVED));
    let life = page.read(|playback| {
        if is_in_saved_story && route.typed_rule.is_none() && !has_more_than_story(playback) {
            Life::Pointer
        } else if playback.work().has_typed_text || route.typed_rule.is_some() || playback.scenario().is_attempt() {
            Life::Lasting
        } else {
            Life::Passing
        }
    });

    let title = match page.game.get_untracked() {
        Some(open) => in_language(open.title.clone()),
        None => page.scenario().title.clone(),
    };
    let (link, text) = screen_route::fitted(route);
    Record { key, at: host::unix_millis(), name: clean(&title), life, link, text, extras: entry_state::extras(page) }
}

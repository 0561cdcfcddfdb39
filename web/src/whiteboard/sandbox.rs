//! The story of the sandbox, in the session that the whiteboard uses too.

use raft_sim_classroom::whiteboard::Editor;
use raft_sim_engine::share_link::route::Frame;
use raft_sim_scenario::text;

use super::session::{self, Session, StoryStore};
use crate::signal::*;
use crate::state::page::{Page, Topic};
use crate::state::place::activity::Layout;
use crate::state::workspace::STOPS;

/// Returns true in the sandbox, also during a presentation, and subscribes to this.
pub(super) fn is_open(page: Page) -> bool {
    let is_presenting = false;
    !page.is_embed && page.activity().layout(is_presenting) == Layout::Tools
}

/// Returns true if the run of the sandbox is a story, a branch of one, or about to become one. Subscribes to this.
pub fn needs_session(page: Page) -> bool {
    let back = page.activity().sandbox().and_then(|sandbox| sandbox.back.clone());
    let is_branch = back.is_some_and(|back| back.saved_story.is_some() && back.frame == Some(Frame::Tools));
    is_open(page) && (page.saved_story().is_some() || is_branch || page.shows_story_editor())
}

/// Gives each visit of the sandbox a session, while the current owner exists.
pub fn follow(page: Page, store: StoryStore) {
    react(move || {
        page.visit.track();
        if needs_session(page) && !session::is_current(page) {
            untrack(|| session::begin(page, store, None));
        }
    });
    session::follow(page);
    warn_while_unsaved(page);
}

fn warn_while_unsaved(page: Page) {
    let why_unsaved = Memo::new(move |_| session::read(page, Session::why_unsaved));
    react(move || {
        match why_unsaved.get() {
            // The tab with the stops has the same warning.
            Some(_) if page.shows_panel(STOPS) => {}
            Some(why) => page.inform_about(Topic::UnsavedStory, text!("This story is not saved."), why),
            None => page.withdraw_notice(Topic::UnsavedStory),
        }
    });
}

/// Returns true if the run lacks captions of the editor's story. Rewording one in the Text tab is no loss, and
/// neither is a hidden one, which returns with its run.
pub(super) fn loses_captions(page: Page, editor: &Editor) -> bool {
    let in_story: Vec<&str> = editor.drawing().captions().collect();
    let run = page.scenario();
    let in_run: Vec<&str> = run.actions().filter_map(|action| action.revealed().caption()).collect();
    let missing = in_story.iter().filter(|caption| !in_run.contains(caption)).count();

    // A rewording changes exactly one caption, keeps the number of steps, and leaves no branch behind.
    let story = editor.story();
    let is_other_branch =
        page.read(|playback| playback.branches().iter().any(|branch| branch.scenario.eq_without_labels(story)));
    let is_reworded = missing == 1 && story.steps.len() == run.steps.len() && !is_other_branch;

    in_run.len() < in_story.len() || (missing > 0 && !is_reworded)
}

//! The captions of the sandbox, as edits of the session that the whiteboard uses too.

use leptos::prelude::*;
use raft_sim_classroom::whiteboard::Editor;
use raft_sim_engine::share_link::route::Frame;
use raft_sim_explain::storyboard::Line;
use raft_sim_scenario::{Action, text};

use super::session::{self, Session, StoryStore};
use crate::dom::signal::react;
use crate::state::activity::Layout;
use crate::state::app_state::Page;
use crate::state::playback::Playback;
use crate::state::playback::undo::{Checkpoint, Travel};
use crate::state::popover::Popover;
use crate::state::undo;

/// A caption that the author can type.
#[derive(Clone, PartialEq, Eq)]
pub enum Caption {
    /// The next new stop.
    New,
    /// The first `stop` of a step, with its text.
    Stop(Line, String),
    /// Any other text of the run.
    Note(Line, String),
}

impl Caption {
    /// Returns the captions of a run.
    pub fn all(playback: &Playback) -> Vec<Caption> {
        let of_line = |(line, text): (Line, String)| {
            let actions = &playback.scenario().steps[line.step].actions;
            let first_stop = actions.iter().position(|action| matches!(action, Action::Stop(_)));
            if first_stop == Some(line.action) { Caption::Stop(line, text) } else { Caption::Note(line, text) }
        };
        playback.captions().into_iter().map(of_line).collect()
    }

    /// Returns the caption of the present moment.
    pub fn here(playback: &Playback) -> Caption {
        let Some((step, _)) = playback.caption_here() else { return Caption::New };
        Caption::all(playback).into_iter().find(|caption| caption.stop() == Some(step)).unwrap_or(Caption::New)
    }

    /// Returns its text in the run.
    pub fn text(&self) -> &str {
        match self {
            Caption::New => "",
            Caption::Stop(_, text) | Caption::Note(_, text) => text,
        }
    }

    fn stop(&self) -> Option<usize> {
        if let Caption::Stop(line, _) = self { Some(line.step) } else { None }
    }

    /// Returns its half-typed text, and subscribes to it.
    pub fn draft(&self, page: Page) -> Option<String> {
        session::read(page, |session| match self {
            Caption::Note(_, text) => session.editor.drawing().typed_note(text).map(String::from),
            _ => session.editor.drawing().typed(self.stop()).map(String::from),
        })
    }

    /// Saves a half-typed text, or discards it for `None`.
    pub fn set_draft(&self, page: Page, typed: Option<String>) {
        session::edit_caption(page, |editor| match self {
            Caption::Note(_, text) => editor.type_note(text, typed.clone()),
            _ => editor.type_caption(self.stop(), typed.clone()),
        });
    }

    /// Writes a text into the run. An empty one removes the caption.
    pub fn save(&self, page: Page, typed: &str) {
        let now = page.now();
        session::edit_caption(page, |editor| {
            let mut before = page.read(Checkpoint::of);
            before.story = Some(editor.drawing().clone());
            let result = page.change(|playback| match self {
                Caption::New => playback.add_stop(typed).map(|()| playback.halt_at_event()),
                Caption::Stop(line, _) | Caption::Note(line, _) => playback.edit_caption(*line, typed),
            });
            if let Err(why) = result {
                return page.refuse(why);
            }
            undo::remember(page, before);
            match self {
                Caption::New => editor.keep_stop(page.labelled(), session::cursor(page), None),
                _ => editor.record_run(page.labelled(), session::cursor(page), self.stop()),
            }
            if let Caption::Note(_, text) = self {
                editor.type_note(text, None);
            }
            session::ask_to_persist(page);
        });
        // A very long run returns only part of the way at once.
        if page.now() < now {
            page.seek(now);
        }
    }
}

/// Undoes or redoes the last change of the sandbox. The session notices any other change by itself, but would take a
/// missing caption for a loss, and could not bring its draft back.
pub fn travel(page: Page, travel: Travel) {
    match page.read(|playback| playback.undo.next(travel)?.story.clone()) {
        Some(story) if session::is_current(page) => session::edit_caption(page, |editor| {
            undo::travel(page, travel, Some(editor.drawing().clone()));
            editor.restore(story.clone(), session::cursor(page));
        }),
        _ => undo::travel(page, travel, None),
    }
}

/// Returns true in the sandbox, also during a presentation, and subscribes to this.
pub(super) fn is_open(page: Page) -> bool {
    !page.is_embed && page.activity().layout(false) == Layout::Tools
}

/// Returns true if the run of the sandbox is a story, a branch of one, or about to become one. Subscribes to this.
pub fn needs_session(page: Page) -> bool {
    let back = page.activity().sandbox().and_then(|sandbox| sandbox.back.clone());
    let is_branch = back.is_some_and(|back| back.saved_story.is_some() && back.frame == Some(Frame::Tools));
    is_open(page) && (page.saved_story().is_some() || is_branch || page.popover.get() == Some(Popover::Captions))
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
    let why_unsaved = Memo::new(move |_| session::read(page, Session::why_unsaved));
    react(move || {
        let head = text!("This story is not saved.");
        match why_unsaved.get() {
            // The card has the same warning.
            Some(_) if page.popover.get_untracked() == Some(Popover::Captions) => {}
            Some(why) => page.inform(head, why),
            None => page.notice.update(|notice| _ = notice.take_if(|notice| notice.head == head)),
        }
    });
}

/// Returns true if the run lacks captions of the editor's story. Rewording one in the Text tab is no loss.
pub(super) fn loses_captions(page: Page, editor: &Editor) -> bool {
    let old: Vec<&str> = editor.drawing().captions().collect();
    let new = page.read(Playback::captions);
    let missing = old.iter().filter(|old| new.iter().all(|(_, new)| new != *old)).count();
    let story = &editor.story().scenario;
    let is_other_branch = page.read(|playback| playback.branches().iter().any(|branch| branch.scenario == *story));
    let is_reworded = missing == 1 && story.steps.len() == page.scenario().steps.len() && !is_other_branch;
    new.len() < old.len() || (missing > 0 && !is_reworded)
}

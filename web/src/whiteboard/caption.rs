//! One caption of the story, and its edits.
//!
//! While the author types, the text is a *draft*, which only the session's editor has. To *keep* it writes it into the
//! run. Sharing or presenting the story keeps all drafts.
//!
//! The run of the page (the playback) and the editor each have a copy of the story. `editor.drawing()` is the editor's
//! copy together with its drafts. *By hand* means that the whiteboard is open, and not the sandbox.

use raft_sim_classroom::whiteboard::Editor;
use raft_sim_explain::storyboard::{Line, MAX_STORY_EVENTS};
use raft_sim_scenario::Action;
use raft_sim_scenario::pointer::Pointer;
use raft_sim_scenario::{Scenario, Step};

use super::{sandbox, session};
use crate::signal::*;
use crate::state::page::Page;
use crate::state::playback::{Edit, Playback, TypedCaptions, UndoStep};
use crate::text::common;

/// A caption that the author can type.
#[derive(Clone, PartialEq, Eq)]
pub enum Caption {
    /// The next new stop.
    New,
    /// The first `stop` of a step, with its text.
    Stop(Line, String),
    /// Any other text of a written scenario. Only the sandbox edits these.
    Note(Line, String),
}

impl Caption {
    /// Returns the captions of a run.
    pub fn all(playback: &Playback) -> Vec<Caption> {
        let of_line = |(line, text): (Line, String)| {
            let actions = &playback.scenario().steps[line.step].actions;
            let first_stop = actions.iter().position(|action| matches!(action, Action::Stop { .. }));
            if first_stop == Some(line.action) {
                Some(Caption::Stop(line, text))
            } else if playback.is_by_hand() {
                None
            } else {
                Some(Caption::Note(line, text))
            }
        };
        playback.captions().into_iter().filter_map(of_line).collect()
    }

    /// Returns its text in the run.
    pub fn text(&self) -> &str {
        match self {
            Caption::New => "",
            Caption::Stop(_, text) | Caption::Note(_, text) => text,
        }
    }

    /// Returns its place in the scenario.
    pub fn line(&self) -> Option<Line> {
        match self {
            Caption::New => None,
            Caption::Stop(line, _) | Caption::Note(line, _) => Some(*line),
        }
    }

    /// Returns the step of a `stop`.
    pub fn stop(&self) -> Option<usize> {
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
        let length = |text: Option<&str>| text.map_or(0, |text| text.chars().count());
        let removes_several_chars = length(typed.as_deref()) + 1 < length(untrack(|| self.draft(page)).as_deref());
        let step = match typed {
            None => UndoStep::Own,
            Some(_) if removes_several_chars => UndoStep::TypingAnew,
            Some(_) => UndoStep::Typing,
        };

        edit(page, step, |editor| match self {
            Caption::Note(_, text) => editor.type_note(text, typed.clone()),
            _ => editor.type_caption(self.stop(), typed.clone()),
        });
    }

    /// Writes a text into the run, and then gives the changed run to the editor. A new stop points at `selected`.
    ///
    /// Both are needed, because after an edit the session resets the run to the editor's story. By hand, the run must
    /// be at this caption's stop, whereas the sandbox can edit a caption from any moment.
    pub fn keep(&self, page: Page, typed: &str, selected: Option<&Pointer>) {
        let is_by_hand = page.read(Playback::is_by_hand);

        edit(page, UndoStep::Own, |editor| {
            let change = match self.line() {
                None => Edit::AddStop(typed.into()),
                Some(_) if is_by_hand => Edit::CaptionHere(typed.into()),
                Some(line) => Edit::Caption(line, typed.into()),
            };
            if !page.apply(change) {
                return;
            }

            // Each arm gives the run to the editor, and discards this caption's draft.
            let story = page.scenario();
            let cursor = session::cursor(page);
            match self {
                Caption::New => editor.keep_stop(Scenario::clone(&story), cursor, selected.cloned()),
                Caption::Stop(line, _) if is_by_hand => {
                    // `keep_stop` overwrites the pointer, so it gets the old one.
                    let pointer = story.steps.get(line.step).and_then(Step::pointer).cloned();
                    editor.keep_stop(Scenario::clone(&story), cursor, pointer);
                }
                Caption::Stop(line, _) => editor.record_run(&story, cursor, Some(line.step)),
                Caption::Note(_, text) => {
                    editor.record_run(&story, cursor, None);
                    editor.type_note(text, None);
                }
            }
            session::ask_to_persist(page);
        });

        let is_late = page.world(|world| world.events() > MAX_STORY_EVENTS);
        if is_late && page.read(Playback::has_stop_beyond_viewer) {
            page.inform(common::LATE_STOP, common::late_stop_advice());
        }
    }

    /// Removes it from the run.
    pub fn remove(&self, page: Page) {
        if untrack(|| sandbox::is_open(page)) {
            // In the sandbox, an empty text removes a caption.
            self.keep(page, "", None);
        } else if let Some(step) = self.stop() {
            session::edit(page, |editor| editor.remove_stop(step));
        }
    }
}

/// Keeps all drafts as one edit, because readers are about to get the story. Returns false if one is refused.
pub(super) fn keep_drafts(page: Page) -> bool {
    let has_drafts = untrack(|| session::ask(page, |editor| editor.drawing().has_typed_captions()));
    let is_refused = untrack(|| session::ask(page, |editor| editor.drawing().refusal.is_some()));
    if !session::is_current(page) || !has_drafts || is_refused {
        return true;
    }

    let mut is_kept = true;
    session::edit_caption(page, UndoStep::Own, |editor| {
        is_kept = page.apply(Edit::TypedCaptions(TypedCaptions::of(editor)));
        if is_kept {
            editor.keep_typed_captions(&page.scenario(), session::cursor(page));
        }
    });
    is_kept
}

fn edit(page: Page, step: UndoStep, change: impl FnMut(&mut Editor)) {
    session::edit_caption(page, step, change);

    // Open the sandbox's story editor, so that the author can go on there. This excludes exercises, and *drawn*
    // stories, which were made on the whiteboard: the sandbox plays only a copy of those.
    if !page.scenario().is_drawn() && page.scenario().goals.is_empty() {
        page.set_edits_story(true);
    }
}

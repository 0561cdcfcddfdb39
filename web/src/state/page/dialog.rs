//! The modal dialogs, of which at most one is open.

use std::cell::Cell;

use raft_sim_engine::share_link::route::Overlay;
use raft_sim_engine::timeline::compare::Contrast;

use super::Page;
use crate::host::scheduler;

/// A modal dialog, which `app/dialogs.rs` shows while it is in `page.dialog`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Dialog {
    /// The dialog for sharing.
    Share,
    /// The map of the game.
    Levels,
    /// The tasks of an instructor.
    Teach,
    /// The legend and the keys.
    Help,
    /// The comparison of two runs.
    Compare,
    /// The check of another implementation's log.
    Trace,
    /// The check of the solutions of a class.
    Grade,
    /// The text about the simulation and its limits.
    Model,
    /// The saved runs.
    SavedWork,
    /// Exam questions with their key.
    Exam,
    /// The exam questions of a student.
    Sheet,
    /// The check of a class, with the exam in place of an exercise.
    GradeExam,
    /// Exam questions for practice, each with its verdict.
    Practice,
}

impl Page {
    /// Opens a dialog in place of any other.
    pub fn open_dialog(&self, dialog: Dialog) {
        self.dialog.set(Some(dialog));
    }

    /// Closes the open dialog, if there is one.
    pub fn close_dialog(&self) {
        self.dialog.set_if_new(None);
    }

    /// Names the content of a dialog whose URL depends on it.
    pub fn set_dialog_content(&self, content: Overlay) {
        self.dialog_content.set_if_new(Some(content));
    }

    /// Pauses, and opens the dialog that compares runs. One that is open stays, and shows the other runs.
    pub fn open_comparison(&self, content: Overlay, contrast: Option<Contrast>) {
        self.contrast.set_if_new(contrast);
        self.set_dialog_content(content);
        self.pause_behind_dialog();
        self.hide_popover();
        self.dialog.set_if_new(Some(Dialog::Compare));
    }

    /// Closes the open dialog, then calls a function. Both wait until the current click has been handled, because
    /// closing removes the elements through which it bubbles.
    pub fn leave_dialog(&self, then: impl FnOnce() + 'static) {
        let page = *self;
        scheduler::soon(move || {
            page.close_dialog();
            then();
        });
    }
}

/// A warning that a dialog was opened by a URL that cannot hold its content. The next [`Modal`] shows and clears it.
#[derive(Default)]
pub struct MissingContent(pub Cell<Option<&'static str>>);

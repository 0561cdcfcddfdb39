//! The forms in which the share dialog puts a run into course material.

use std::cell::Cell;

use leptos::prelude::*;

use super::activity::Layout;
use super::app_state::{Dialog, Page};

/// A form of a run for course material.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Form {
    /// An embed as an `iframe`.
    Frame,
    /// An embed as `<raft-playground>`, or as a code block.
    Component,
    /// A picture of one moment.
    Picture,
    /// The slides of the run.
    Slides,
}

/// The form that the share dialog shows. It shows none until somebody chooses one.
#[derive(Clone, Copy, Default)]
pub struct ChosenForm(pub RwSignal<Option<Form>>);

/// True if the share dialog was opened for the story, and not for the present moment.
#[derive(Default)]
pub struct AsksForStory(pub Cell<bool>);

impl Page {
    /// Returns true if the user can edit the captions, and subscribes to that. Grading needs the steps of an exercise
    /// as they are.
    pub fn takes_captions(&self) -> bool {
        self.version.track();
        !self.is_embed && self.layout.get() == Layout::Tools && self.scenario().goals.is_empty()
    }

    /// Opens the share dialog at a form.
    pub fn share_as(&self, form: Form) {
        self.state::<ChosenForm>().0.set(Some(form));
        self.dialog.set(Some(Dialog::Share));
    }
}

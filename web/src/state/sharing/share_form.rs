//! The forms in which the share dialog puts a run into course material.

use crate::signal::*;
use crate::state::page::{Dialog, Page};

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

impl Page {
    /// Opens the share dialog at a form.
    pub fn share_as(&self, form: Form) {
        self.state::<ChosenForm>().0.set(Some(form));
        self.open_dialog(Dialog::Share);
    }
}

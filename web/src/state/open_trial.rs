//! The open trial of *Try this*: a sandbox whose Settings panel has a question and its results.

use leptos::prelude::*;
use raft_library::trials::Trial;

use super::app_state::Page;

impl Page {
    /// Returns the open trial, and subscribes to it.
    pub fn trial(&self) -> Option<&'static Trial> {
        self.activity.with(|activity| activity.sandbox()?.trial)
    }

    /// Removes the trial's card, and keeps its run.
    pub fn close_trial(&self) {
        // The link that opened the run would bring the card back.
        self.update(|model| model.origin = None);
        self.change_sandbox(|sandbox| sandbox.trial = None);
    }
}

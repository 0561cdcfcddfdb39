//! The open trial of *Try this*: a sandbox whose Settings panel has a question and its results.

use raft_library::trials::Trial;

use crate::signal::*;
use crate::state::page::Page;

impl Page {
    /// Returns the open trial, and subscribes to it.
    pub fn trial(&self) -> Option<&'static Trial> {
        self.activity.with(|activity| activity.sandbox()?.trial)
    }
}

//! Errors and other messages for the user. A new one replaces the previous one.

use leptos::prelude::*;
use raft_sim_scenario::text::Text;

use super::Page;
use crate::state::tasks::Task;

/// A message for the user that stays until it is closed.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Notice {
    /// The subject.
    pub head: Text,
    /// The details.
    pub text: Text,
    /// The offending input, such as a line of a scenario; can be empty.
    pub quote: String,
    /// True if it is not an error.
    pub is_info: bool,
}

impl Page {
    /// Shows a notice that is not an error.
    pub fn inform(&self, head: impl Into<Text>, text: impl Into<Text>) {
        self.notice.set(Some(Notice { head: head.into(), text: text.into(), is_info: true, ..Notice::default() }));
    }

    /// Shows an error, announces it to screen readers, and reports it to an embedding page.
    pub fn show_error(&self, head: impl Into<Text>, text: impl Into<Text>, quote: impl Into<String>) {
        let notice = Notice { head: head.into(), text: text.into(), quote: quote.into(), ..Notice::default() };
        self.announcement.set(Text::sentences([notice.head.clone(), notice.text.clone()]));
        self.dispatch(Task::ReportError(notice.clone()));
        self.notice.set(Some(notice));
    }
}

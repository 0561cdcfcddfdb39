//! The lines of the event list, which `event_list/visible_lines.rs` computes and other features read too.
//!
//! An event of the simulation, such as the arrival of a message, leaves one record for each of its effects. A line
//! describes one record.

use std::sync::Arc;

use raft_sim_scenario::text::Text;

/// A line of the event list.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct EventLine {
    /// The number of its record.
    pub place: usize,
    /// The event that it belongs to.
    pub event: u64,
    /// The time, as text.
    pub at: String,
    /// The event.
    pub title: Text,
    /// The reason or the consequence.
    pub detail: Text,
    /// The section of the paper.
    pub section: Option<&'static str>,
    /// True for an important event.
    pub is_important: bool,
    /// True for a text of the scenario.
    pub note: bool,
}

/// The visible part of the event list.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct EventList {
    /// The lines.
    pub lines: Vec<Arc<EventLine>>,
    /// The number of lines before the present moment.
    pub past: usize,
    /// True if there are earlier lines.
    pub earlier: bool,
    /// True if there are later lines.
    pub later: bool,
    /// The number of additional pages that the user has opened.
    pub pages: usize,
}

impl EventList {
    /// Returns the latest important line up to the present moment.
    pub fn last_news(&self) -> Option<&EventLine> {
        self.lines.iter().take(self.past).map(Arc::as_ref).rfind(|line| line.is_important || line.note)
    }
}

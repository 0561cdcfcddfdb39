//! The cards of the control bar, of which at most one is open. Their frame is in `components/popover.rs`.

use crate::host;
use crate::state::page::Page;

/// The cards of the control bar.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Popover {
    /// The actions without a button of their own.
    More,
    /// The voters.
    Voters,
    /// Requests.
    Write,
    /// Partitions.
    Partition,
    /// The settings, in an embed and on the whiteboard. The sandbox has them in its side panel.
    Settings,
    /// The rules of Raft, on the whiteboard.
    Rules,
    /// Other branches.
    Branches,
    /// The search for an event.
    GoTo,
}

impl Popover {
    /// Returns the id of its button.
    pub fn button(self) -> &'static str {
        match self {
            Popover::More => "open-more",
            Popover::Voters => "open-voters",
            Popover::Write => "open-write",
            Popover::Partition => "open-partition",
            Popover::Settings => "open-settings",
            Popover::Rules => "open-rules",
            Popover::Branches => "open-branches",
            Popover::GoTo => "open-goto",
        }
    }
}

impl Page {
    /// Opens a card of the control bar in place of any other.
    pub fn open_popover(&self, popover: Popover) {
        self.popover.set(Some(popover));
    }

    /// Closes the open card, and leaves the focus alone.
    pub fn hide_popover(&self) {
        self.popover.set_if_new(None);
    }
}

/// Closes a card, and returns the focus to its button.
pub fn close(page: Page, popover: Popover) {
    page.popover.set(None);
    // The button can have been in another card, which this one has replaced.
    let buttons = [popover, Popover::More, Popover::Settings].map(Popover::button);
    if let Some(button) = buttons.into_iter().find(|id| host::has_element(&["#", id].concat())) {
        host::focus(button);
    }
}

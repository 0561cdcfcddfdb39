//! The cards of the control bar, of which at most one is open. Their frame is in `components/popover.rs`.

use leptos::prelude::*;

use super::app_state::Page;
use crate::dom::browser;

/// The cards of the control bar.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Popover {
    /// The size of the cluster, and the ways to the other settings.
    Cluster,
    /// The voters.
    Voters,
    /// Requests.
    Write,
    /// Partitions.
    Partition,
    /// Latency, loss and other settings of the network.
    Network,
    /// Protocol settings.
    Protocol,
    /// The rules of Raft, on the whiteboard.
    Rules,
    /// Election timing.
    Timing,
    /// Other branches.
    Branches,
    /// The search for an event.
    GoTo,
    /// The captions of the run.
    Captions,
}

impl Popover {
    /// Returns the id of its button.
    pub fn button(self) -> &'static str {
        match self {
            Popover::Cluster => "open-cluster",
            Popover::Voters => "open-voters",
            Popover::Write => "open-write",
            Popover::Partition => "open-partition",
            Popover::Network => "open-network",
            Popover::Protocol | Popover::Timing => "open-protocol",
            Popover::Rules => "open-rules",
            Popover::Branches => "open-branches",
            Popover::GoTo => "open-goto",
            Popover::Captions => "open-captions",
        }
    }

    /// Returns the card whose button stays on the screen while this one is open.
    pub fn entrance(self) -> Popover {
        match self {
            Popover::Partition | Popover::Rules | Popover::Branches | Popover::GoTo | Popover::Captions => self,
            _ => Popover::Cluster,
        }
    }
}

/// Closes a card, and returns the focus to its button.
pub fn close(page: Page, popover: Popover) {
    page.popover.set(None);
    let button = popover.entrance().button();
    // Not every layout has a button for each card.
    let is_on_page = browser::by_id(button).is_some();
    browser::focus(if is_on_page { button } else { Popover::Cluster.button() });
}

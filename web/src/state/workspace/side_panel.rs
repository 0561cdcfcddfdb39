//! The side panel: its tabs, and the selection of a panel.

use super::{Card, EVENT_LIST, FIRST_TAB, INSPECT, PanelId, Workspace};
use crate::host::{self, scheduler};
use crate::signal::*;
use crate::state::page::Page;

impl PanelId {
    /// Returns true if the panel is one of the tools, which load later. Inspect and Events are not.
    pub fn is_tool(self) -> bool {
        self != EVENT_LIST && self != INSPECT
    }

    /// Returns the id of its tab.
    pub fn tab(self) -> String {
        ["tab-", self.0].concat()
    }
}

/// Returns the tab on which the side panel starts. The author of an embed has asked for its events.
pub fn first_tab(is_embed: bool) -> PanelId {
    if is_embed { EVENT_LIST } else { FIRST_TAB }
}

/// Scrolls the side panel to its top. The panels share one scrolling element, which the event list leaves at its end.
pub fn scroll_to_top() {
    scheduler::soon(|| host::scroll_to_top("pane"));
}

impl Page {
    /// Returns the chosen tab, and subscribes to the workspace.
    pub fn tab(&self) -> PanelId {
        self.workspace.get().tab
    }

    /// Returns true if the side panel is open with this panel.
    pub fn shows_panel(&self, id: PanelId) -> bool {
        self.workspace.get_untracked().shows_tab(id)
    }

    /// Goes to the sandbox, and opens its side panel with this panel.
    pub fn show_panel(&self, id: PanelId) {
        self.show_tools();
        self.open_tab(id);
    }

    /// Brings a tab into view, and closes the card that covers it.
    pub fn open_tab(&self, id: PanelId) {
        // A card under the picture of an embed covers no tab.
        if self.is_embed && !untrack(|| self.has_card_in_panel()) {
            return self.arrange(|workspace| workspace.tab = id);
        }

        self.forget_card();
        if !self.workspace.get_untracked().is_panel_open() {
            self.hide_menu();
        }
        self.arrange(|workspace| workspace.open_tab(id));
    }

    /// Opens the side panel with its chosen tab.
    pub fn open_side_panel(&self) {
        self.open_tab(self.workspace.get_untracked().tab);
    }

    /// Folds the side panel. A followed message and a highlight end, because their texts are in it.
    pub fn fold_side_panel(&self) {
        self.forget_card();
        self.highlight.set_if_new(None);
        self.arrange(Workspace::fold_panel);
        self.refresh();
    }

    /// Opens the card with the facts of the first violation.
    pub fn show_violation(&self) {
        self.forget_card();
        self.arrange(|workspace| workspace.card = Some(Card::Violation));
        host::focus_soon("violation-card");
    }

    /// Closes that card, and moves the focus to the header's button that opens it again.
    pub fn close_violation(&self) {
        self.arrange(|workspace| workspace.close_card(Card::Violation));
        host::focus("open-violation");
    }

    /// Returns to the first tab, and focuses it.
    pub fn show_first_tab(&self) {
        let tab = first_tab(self.is_embed);
        self.arrange(|workspace| workspace.tab = tab);
        host::focus(&tab.tab());
    }
}

//! The side panel: its tabs, and the selection of a panel.

use leptos::prelude::*;

use super::app_state::Page;
use super::keymap::Command;
use crate::dom::{browser, scheduler};

/// The width from which the side panel is beside the picture. `styles/sandbox.css` has the same value.
const MIN_SIDE_BY_SIDE_WIDTH: f64 = 900.0;

/// The name of a panel. The id of its tab is `tab-` and this name.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct PanelId(pub &'static str);

/// The panel with the settings.
pub const SETTINGS: PanelId = PanelId("settings");
/// The panel with the event list.
pub const EVENT_LIST: PanelId = PanelId("story");
/// The panel with the details of the selected object.
pub const DETAILS: PanelId = PanelId("details");
/// The editor for the user's program.
pub const PROGRAM: PanelId = PanelId("program");

/// A panel of the side panel. The table in `app/side_panel.rs` lists all panels.
///
/// ```ignore
/// pub const PANEL: Panel = Panel {
///     id: PanelId("about"),
///     title: "About",
///     view: || view! { <About /> }.into_any(),
///     open: |_| (),
///     needs: None,
/// };
///
/// #[component]
/// fn About() -> impl IntoView {
///     view! { <p>{t("This cluster runs in your browser.")}</p> }
/// }
/// ```
pub struct Panel {
    /// Its name.
    pub id: PanelId,
    /// The text of its tab.
    pub title: &'static str,
    /// Builds its content each time it is opened.
    pub view: fn() -> AnyView,
    /// Runs when its tab is pressed, before the panel appears.
    pub open: fn(Page),
    /// The command that must be allowed in an embed with this panel.
    pub needs: Option<Command>,
}

impl PanelId {
    /// Returns true if the panel is one of the tools, which load later. The event list and the details are not.
    pub fn is_tool(self) -> bool {
        self != EVENT_LIST && self != DETAILS
    }

    /// Returns the id of its tab.
    pub fn tab(self) -> String {
        ["tab-", self.0].concat()
    }
}

/// Scrolls the side panel to its top. The panels share one scrolling element, which the event list leaves at its end.
pub fn scroll_to_top() {
    scheduler::soon(|| {
        if let Some(pane) = browser::by_id("pane") {
            pane.set_scroll_top(0);
        }
    });
}

impl Page {
    /// Returns true if the side panel is open with this panel.
    pub fn shows_panel(&self, id: PanelId) -> bool {
        let is_covered = self.followed.get_untracked().is_some();
        self.is_panel_open.get_untracked() && !is_covered && self.panel.get_untracked() == id
    }

    /// Opens the side panel with this panel.
    pub fn show_panel(&self, id: PanelId) {
        self.show_tools();
        self.panel.set(id);
        self.open_side_panel();
    }

    /// Opens the side panel. On a narrow page it is below the picture, so the page scrolls there.
    pub fn open_side_panel(&self) {
        self.forget_card();
        if !self.is_panel_open.get_untracked() {
            self.is_menu_open.set(false);
            self.is_panel_open.set(true);
        }
        // The settings share the screen with the picture.
        if !self.is_embed && !self.shows_panel(SETTINGS) && browser::width() < MIN_SIDE_BY_SIDE_WIDTH {
            browser::reveal(".tale");
        }
    }

    /// Returns to the event list and focuses its tab.
    pub fn show_event_list(&self) {
        self.panel.set(EVENT_LIST);
        browser::focus(&EVENT_LIST.tab());
    }

    /// Shows the event list instead of the details, because nothing is selected.
    pub fn leave_details(&self) {
        self.panel.update(|panel| {
            if *panel == DETAILS {
                *panel = EVENT_LIST;
            }
        });
    }
}

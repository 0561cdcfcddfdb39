//! The description of a panel, which its feature gives to the side panel.

use leptos::prelude::*;

use crate::state::keymap::Command;
use crate::state::page::Page;
use crate::state::workspace::PanelId;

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

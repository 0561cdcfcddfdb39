//! The sandbox as one workspace with fixed places. `state/workspace/mod.rs` decides what is open.

mod caption_place;
mod time_place;
mod violation;

use leptos::prelude::*;
use leptos::web_sys::Element;

use super::bars::Controls;
use super::chunks::DETAILS;
use super::header::PageHeader;
use super::main_area::MainArea;
use super::sandbox_chunk::{part, part_or_retry};
use crate::cluster_view::menu::MENU;
use crate::dom::browser;
use crate::state::page::use_page;
use crate::state::place::activity::Layout;
use crate::state::workspace::{PanelPlace, WindowShape, Workspace};
use caption_place::CaptionPlace;
pub(super) use time_place::TimePlace;

/// The places of the sandbox.
#[component]
pub fn WorkspaceParts() -> impl IntoView {
    view! {
        <PageHeader layout=Layout::Tools />
        <MainArea>{part_or_retry(|sandbox| sandbox.caption_place)}</MainArea>
        {part(|sandbox| sandbox.side_column)}
        {part(|sandbox| sandbox.time_place)}
        <Controls />
    }
}

/// Returns the place under the picture.
pub(super) fn caption_place() -> AnyView {
    // The cards are fetched only now, so that they do not slow down the sandbox's own chunk.
    DETAILS.prefetch();
    MENU.prefetch();

    let is_violation_new = violation::follow(use_page());
    view! { <CaptionPlace is_violation_new /> }.into_any()
}

/// Writes the attributes from which the style sheet sizes the places.
pub fn write_attributes(root: &Element, workspace: Workspace) {
    let window = match workspace.shape() {
        WindowShape::Wide => "wide",
        WindowShape::Low => "low",
        WindowShape::Narrow => "narrow",
    };
    let panel = match workspace.panel_place() {
        PanelPlace::Folded => "folded",
        PanelPlace::Column => "column",
        PanelPlace::WideColumn => "wide column",
        PanelPlace::Sheet => "sheet",
        PanelPlace::TallSheet => "tall sheet",
    };

    browser::set(root, "data-window", window);
    browser::set(root, "data-panel", panel);
    browser::set_or_remove(root, "data-charts", workspace.shows_charts().then_some(""));
    browser::set_or_remove(root, "data-diagram", workspace.shows_diagram().then_some(""));
}

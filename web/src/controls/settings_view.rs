//! The Settings panel: the main controls on top, and all other settings in folded groups.
//!
//! Embeds and the whiteboard have no side panel for it, and show the same view in a card.

use leptos::prelude::*;
use raft_sim_scenario::settings::Setting;

use super::groups::{Group, ON_TOP};
use super::new_cluster_view::NewClusterMenu;
use super::random_faults_view::RandomFaultsSwitch;
use super::servers_view::{OneServerSettings, SiteLatencies};
use super::text as texts;
use super::timing_view::ElectionTiming;
use crate::components::panel::Panel;
use crate::components::setting_control::SettingControl;
use crate::dom::browser;
use crate::dom::flow::When;
use crate::dom::widgets::Expander;
use crate::dom::zoom::layout_rect;
use crate::host::scheduler;
use crate::state::keymap::Command;
use crate::state::page::tasks::Task;
use crate::state::page::{Page, use_page};
use crate::state::place::activity::Layout;
use crate::state::workspace::SETTINGS;
use crate::state::workspace::side_panel::scroll_to_top;
use crate::text::language::t;

/// Returns the panel, as `app/side_panel.rs` lists it. `view` builds a [`SettingsPanel`].
pub const fn panel(view: fn() -> AnyView) -> Panel {
    Panel { id: SETTINGS, title: "Settings", view, open: |_| scroll_to_top(), needs: None }
}

/// The groups that the user has unfolded.
#[derive(Default)]
struct OpenGroups([RwSignal<bool>; Group::ALL.len()]);

/// Unfolds a group.
pub(super) fn unfold(page: Page, group: Group) {
    page.state::<OpenGroups>().0[group as usize].set(true);
}

/// All settings of the run.
#[component]
pub fn SettingsPanel(
    /// Another menu beside *New cluster*.
    #[prop(optional)]
    menu: Option<fn() -> AnyView>,
    /// A card above the controls.
    #[prop(optional)]
    card: Option<fn() -> AnyView>,
) -> impl IntoView {
    let page = use_page();
    // On a narrow page, the other panels are below the picture, so the page may have scrolled away from it.
    scheduler::soon(|| browser::root().set_scroll_top(0));

    let has_menus = page.embed_options.allows(Command::Scenarios) && !is_whiteboard(page);
    let menu = if has_menus { menu } else { None };
    let block = |names: &[&str]| {
        let settings = names.iter().map(|name| setting_named(name)).filter(|setting| is_offered(page, setting));
        let controls = settings.map(|setting| view! { <SettingControl setting /> }).collect_view();
        (!controls.is_empty()).then(|| view! { <div class="settings-block">{controls}</div> })
    };
    let faults_block = || {
        view! {
            <div class="settings-block">
                <RandomFaultsSwitch />
            </div>
        }
    };

    view! {
        <div class="settings-panel">
            <div class="settings-menus">
                {has_menus.then(|| view! { <NewClusterMenu /> })} {menu.map(|menu| menu())}
                <button aria-haspopup="dialog" on:click=move |_| _ = page.dispatch(Task::Compare)>
                    {t("Compare …")}
                </button>
            </div>
            {card.map(|card| card())}
            {ON_TOP.map(block).collect_view()}
            {(!is_whiteboard(page)).then(faults_block)}
            {Group::ALL.map(|group| view! { <FoldedGroup group /> }).collect_view()}
        </div>
    }
}

#[component]
fn FoldedGroup(group: Group) -> impl IntoView {
    let page = use_page();
    let open = page.state::<OpenGroups>().0[group as usize];

    // A group that is already open when the panel appears does not scroll.
    Effect::new(move |was_open: Option<bool>| {
        let is_open = open.get();
        if is_open && was_open == Some(false) {
            scheduler::soon(move || reveal(group));
        }
        is_open
    });

    let controls = move || {
        let settings = group.settings().filter(|setting| is_offered(page, setting));
        settings.map(|setting| view! { <SettingControl setting explains=true /> }).collect_view()
    };

    view! {
        <Expander name=texts::group(group) open class="fold-button" />
        <When holds=move || open.get()>
            <div class="settings-block settings-group" role="group" aria-label=t(texts::group(group))>
                <GroupTools group />
                {controls()}
            </div>
        </When>
    }
}

/// Scrolls the first controls of a group into view, because it usually unfolds at the lower edge. Only the panel
/// scrolls, so that the picture stays in view on a phone.
fn reveal(group: Group) {
    const VISIBLE_PIXELS: f64 = 230.0;

    let folds = browser::all(".settings-panel > .fold-button");
    let Some(fold) = folds.get(group as usize) else { return };
    let Some(pane) = browser::closest(fold, ".scroll, .pop") else { return };

    let wanted_bottom = layout_rect(fold).top + VISIBLE_PIXELS;
    let hidden_pixels = (wanted_bottom - layout_rect(&pane).bottom).max(0.0);
    pane.set_scroll_top(pane.scroll_top() + hidden_pixels as i32);
}

/// The parts of a group that are not rows of the table of settings.
#[component]
fn GroupTools(group: Group) -> impl IntoView {
    match group {
        Group::OneServer => view! { <OneServerSettings /> }.into_any(),
        Group::Elections => view! { <ElectionTiming /> }.into_any(),
        Group::Network => view! { <SiteLatencies /> }.into_any(),
        Group::Replication | Group::Clients => ().into_any(),
    }
}

pub(super) fn setting_named(name: &str) -> &'static Setting {
    Setting::find(name).expect("the panel names only rows of the table")
}

/// Returns false for the settings that need a running clock, on the whiteboard.
fn is_offered(page: Page, setting: &Setting) -> bool {
    !is_whiteboard(page) || !matches!(setting.name, "load" | "network")
}

fn is_whiteboard(page: Page) -> bool {
    page.layout.get_untracked() == Layout::Whiteboard
}

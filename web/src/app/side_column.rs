//! The column beside the picture. A narrow page shows one part of it at a time.

use leptos::prelude::*;
use raft_sim_picture::Arrangement;

use super::side_panel::SidePanel;
use crate::dom::flow::When;
use crate::dom::widgets::TabButton;
use crate::dom::{browser, scheduler};
use crate::stage::view::LogsPicture;
use crate::state::app_state::{Page, Tab, use_page};
use crate::state::embed_options::Part;
use crate::text::language::t;
use crate::why::view::EntryQuestionButton;

const TABS: [(Tab, &str); 3] = [(Tab::Logs, "Logs"), (Tab::Story, "Story"), (Tab::Time, "Time")];

/// The column. It has the logs if the picture is a ring.
#[component]
pub fn SideColumn() -> impl IntoView {
    let page = use_page();
    let has_logs = move || has_logs(page);
    let [logs, others @ ..] = TABS;
    let tab = |(tab, name)| view! { <ColumnTab tab name /> };
    view! {
        <aside class="side" aria-label=t("Logs and story")>
            <div class="side-tabs" role="tablist" aria-label=t("View")>
                <When holds=has_logs>{tab(logs)}</When>
                {others.map(tab).collect_view()}
            </div>
            <When holds=has_logs>
                <LogsPicture ask=EntryQuestionButton />
            </When>
            <SidePanel />
        </aside>
    }
}

fn has_logs(page: Page) -> bool {
    page.arrangement() == Arrangement::Ring && page.figure.shows(Part::Logs)
}

/// Returns the tab that a narrow page shows.
pub fn shown_tab(page: Page) -> Tab {
    Some(page.tab.get()).filter(|tab| *tab != Tab::Logs || has_logs(page)).unwrap_or(Tab::Story)
}

/// A tab of a narrow page.
#[component]
fn ColumnTab(tab: Tab, name: &'static str) -> impl IntoView {
    let page = use_page();
    let turn = move |step| {
        let tabs = &TABS[usize::from(!has_logs(page))..];
        let here = tabs.iter().position(|(other, _)| *other == tab).unwrap_or(0);
        let (to, name) = tabs[(here + tabs.len()).wrapping_add_signed(step) % tabs.len()];
        page.tab.set(to);
        browser::focus(&format!("side-tab-{name}"));
    };
    let choose = move || {
        page.tab.set(tab);
        scheduler::soon(move || page.repaint());
    };
    view! { <TabButton id=format!("side-tab-{name}") name is_on=Memo::new(move |_| shown_tab(page) == tab) choose turn /> }
}

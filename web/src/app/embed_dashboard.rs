//! The dashboard of an embed: the card of a trial, the charts, and the controls of chosen settings.

use leptos::html;
use leptos::prelude::*;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::view_chunks::TOOL_VIEWS;
use crate::components::load_charts::LoadCharts;
use crate::components::setting_control::SettingControl;
use crate::dom::flow::When;
use crate::dom::resize::watch_box;
use crate::embed::{embedded_page, post_message};
use crate::host;
use crate::signal::react;
use crate::state::embed_options::dashboard::parse_settings;
use crate::state::page::{Notice, use_page};
use crate::state::playback::Playback;
use crate::text::language::t;

/// The dashboard. It scrolls in an iframe that is too low for it.
#[component]
pub fn EmbedDashboard() -> impl IntoView {
    let page = use_page();
    let content = NodeRef::<html::Div>::new();
    react(move || {
        if let Some(content) = content.get() {
            watch_box(&content, move |_, _| embedded_page::report_height(page));
        }
    });

    let has_charts = move || page.embed_options.charts.unwrap_or(page.trial().is_some_and(|trial| trial.has_load()));

    view! {
        <section class="dashboard" aria-label=t("Settings") tabindex="0">
            <div class="dashboard-content" node_ref=content>
                // A trial has opened with the tools.
                <When holds=move || page.trial().is_some()>{TOOL_VIEWS.view(|tools| (tools.open_trial)())}</When>
                <When holds=has_charts>
                    <When holds=move || !page.watch(Playback::has_load_series)>
                        <p class="no-charts">{t("The charts appear once the cluster is under load.")}</p>
                    </When>
                    <LoadCharts />
                </When>
                {page.embed_options.has_settings.then(|| view! { <ChosenSettings /> })}
            </div>
        </section>
    }
}

/// The controls that the option `settings` names, or its error.
#[component]
fn ChosenSettings() -> impl IntoView {
    match parse_settings(&host::query("settings").unwrap_or_default()) {
        Ok(settings) => {
            let controls = settings.into_iter().map(|setting| view! { <SettingControl setting /> });
            view! { <div class="dashboard-settings">{controls.collect_view()}</div> }.into_any()
        }
        Err(text) => {
            let notice =
                Notice { head: text!("The embed's option “settings” has an error."), text, ..Notice::default() };
            post_message::error(use_page(), &notice);
            view! { <p role="alert">{t(Text::sentences([notice.head, notice.text]))}</p> }.into_any()
        }
    }
}

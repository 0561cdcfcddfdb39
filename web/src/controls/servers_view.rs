//! The settings of a part of the cluster: one server with its links, or the links between two sites.

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_scenario::settings::Scopes;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Scope, text};

use super::settings_view::setting_named;
use super::text as texts;
use crate::components::setting_control::SettingControl;
use crate::dom::flow::{Anew, Each};
use crate::signal::react;
use crate::state::page::use_page;
use crate::state::run::tuning::links_between;
use crate::state::selection::Selection;
use crate::text::language::t;

/// The choice of a server, and its own settings.
#[component]
pub fn OneServerSettings() -> impl IntoView {
    let page = use_page();
    let servers = Memo::new(move |_| page.roster.with(|roster| roster.servers.clone()));
    let is_leader = move |id| page.cluster.with(|cluster| cluster.leader == Some(id));

    // The user's choice, which is at first a server other than the leader.
    let wanted = RwSignal::new(untrack(|| servers.get().into_iter().find(|id| !is_leader(*id))));
    // A click on a server in the picture chooses it here, too.
    react(move || {
        if let Some(Selection::Server(id)) = page.selection.get() {
            wanted.set(Some(id));
        }
    });
    // The first server stands in while the wanted one does not exist.
    let chosen = Memo::new(move |_| {
        let servers = servers.get();
        wanted.get().filter(|id| servers.contains(id)).or(servers.first().copied())
    });

    let controls = move || {
        let servers = servers.get();
        chosen.get().map(|server| view! { <ServerControls server servers /> })
    };

    view! {
        <div class="segments" role="group" aria-label=t("Server to change")>
            <Each items=move || servers.get() let:id>
                <button
                    aria-pressed=move || (chosen.get() == Some(id)).to_string()
                    on:click=move |_| wanted.set(Some(id))
                >
                    {t(Text::from(id))}
                    <small hidden=move || !is_leader(id)>{t("leader")}</small>
                </button>
            </Each>
        </div>
        <Anew view=controls />
        <p class="setting-meaning">{t(texts::ONE_LINK)}</p>
    }
}

#[component]
fn ServerControls(server: ServerId, servers: Vec<ServerId>) -> impl IntoView {
    let labels = [
        ("latency", text!("Latency to and from {server}", server)),
        ("fsync", text!("Disk write of {server}", server)),
        ("loss", text!("Lost messages of {server}", server)),
        ("bandwidth", text!("Bandwidth of {server}", server)),
        ("election-timeout", text!("Election timeout of {server}", server)),
        ("never-leads", text!("{server} never starts an election", server)),
    ];

    let control = |(name, label): (&str, Text)| {
        let setting = setting_named(name);
        let on = match setting.scopes {
            Scopes::Links => links_between(&[server], &servers),
            _ => vec![Scope::Server(server)],
        };
        // A cluster of one server has no links.
        (!on.is_empty()).then(|| view! { <SettingControl setting on label /> })
    };
    labels.map(control).collect_view()
}

/// The latency between each two sites.
#[component]
pub fn SiteLatencies() -> impl IntoView {
    let page = use_page();
    let sites = Memo::new(move |_| {
        page.version.track();
        page.scenario().sites.clone()
    });

    let controls = move || {
        let sites = sites.get();
        let mut controls = Vec::new();
        for (index, first) in sites.iter().enumerate() {
            for second in &sites[index + 1..] {
                let on = links_between(&first.servers, &second.servers);
                let [from, to] = [first, second].map(|site| Text::verbatim(&site.name));
                let label = text!("Latency {from}–{to}", from, to);
                controls.push(view! { <SettingControl setting=setting_named("latency") on label /> });
            }
        }
        controls
    };

    view! { <Anew view=controls /> }
}

//! The buttons that transfer the leadership (thesis §3.10).

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Protocol, Who};

use crate::dom::flow::Each;
use crate::state::page::use_page;
use crate::text::language::{authored, t};

/// A button for each voter, with its site. That of the leader is pressed.
#[component]
pub fn MoveLeader() -> impl IntoView {
    let page = use_page();
    let voters = Memo::new(move |_| page.watch(|playback| playback.world().latest_members().voters.clone()));

    view! {
        <fieldset class="setting" disabled=page.embed_options.readonly>
            <legend class="setting-head">{t("Move the leader")}</legend>
            <div class="segments">
                <Each items=move || voters.get() let:id>
                    <VoterButton id />
                </Each>
            </div>
        </fieldset>
    }
}

#[component]
fn VoterButton(id: ServerId) -> impl IntoView {
    let page = use_page();
    let is_leader = move || page.cluster.with(|cluster| cluster.leader == Some(id));
    let site = move || {
        page.version.track();
        page.scenario().sites.iter().find(|site| site.servers.contains(&id)).map(|site| authored(&site.name))
    };

    let transfer = move |_| {
        if is_leader() {
            return;
        }

        let to = Who::Server(id);
        // Multi-Paxos has no transfer, because any server can win an election.
        let is_raft = page.scenario().protocol == Protocol::Raft;
        page.act(if is_raft { Action::Transfer { to, via: None } } else { Action::Timeout(to) });
    };

    view! {
        <button aria-pressed=move || is_leader().to_string() on:click=transfer>
            {t(Text::from(id))}
            <small>{site}</small>
        </button>
    }
}

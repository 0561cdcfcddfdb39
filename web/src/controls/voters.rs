//! The card that changes the voters of the running cluster.

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Reconfiguration, Who, text};

use crate::components::popover::PopoverCard;
use crate::state::app_state::use_page;
use crate::state::popover::{self, Popover};
use crate::state::{membership, toggle};
use crate::text::language::t;

/// The number of servers that the card of the voters offers to start.
const OFFERED_NEWCOMERS: usize = 3;

/// The card that changes several voters at once.
#[component]
pub fn VotersCard() -> impl IntoView {
    let page = use_page();
    let (members, unused) = page.read(|playback| {
        (playback.world().cluster().clone(), membership::unused_names(playback.scenario(), playback.world()))
    });
    let (before, voters) = (StoredValue::new(members.voters.clone()), RwSignal::new(members.voters));
    let changes = move || {
        let (before, after) = (before.get_value(), voters.get());
        before.iter().chain(&after).filter(|id| before.contains(id) != after.contains(id)).count()
    };
    let effect = move || match (voters.with(Vec::len), changes()) {
        (0, _) => "A cluster needs at least one voter.".into(),
        (_, 0) => "Choose the voters of the new configuration.".into(),
        (count, 1) => text!("Voters: {count}. One server changes, so one configuration entry is enough.", count),
        (count, _) => {
            text!("Voters: {count}. Several servers change, so the cluster goes through joint consensus.", count)
        }
    };
    let apply = move |_| {
        let mut voters = voters.get_untracked();
        raft_core::compact::sort(&mut voters);
        let learners = members.learners.iter().filter(|id| !voters.contains(id)).copied().map(Who::Server).collect();
        if page.reconfigure(Reconfiguration::Become { voters: voters.into_iter().map(Who::Server).collect(), learners })
        {
            popover::close(page, Popover::Voters);
        }
    };
    let button = move |id: ServerId, is_new: bool| {
        let votes = move || voters.with(|voters| voters.contains(&id));
        view! {
            <button
                class=(before.with_value(|before| before.first() == Some(&id))).then_some("first")
                aria-pressed=move || votes().to_string()
                on:click=move |_| voters.update(|voters| toggle(voters, id))
            >
                {t(Text::from(id))}
                {is_new.then(|| view! { <small>{t("new")}</small> })}
            </button>
        }
    };
    view! {
        <PopoverCard popover=Popover::Voters title="Change voters">
            <div class="groups voters" role="group" aria-label=t("Voters")>
                {page.roster.get_untracked().servers.into_iter().map(|id| button(id, false)).collect_view()}
                {unused.into_iter().take(OFFERED_NEWCOMERS).map(|id| button(id, true)).collect_view()}
            </div>
            <p role="status">{move || t(effect())}</p>
            <div class="row">
                <button class="primary" disabled=move || changes() == 0 || voters.with(Vec::is_empty) on:click=apply>
                    {t("Change voters")}
                </button>
            </div>
        </PopoverCard>
    }
}

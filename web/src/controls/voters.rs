//! The card that changes the voters of the running cluster.

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Reconfiguration, Who, text};

use crate::components::popover::PopoverCard;
use crate::state::page::use_page;
use crate::state::run::membership;
use crate::state::toggle;
use crate::state::workspace::popover::{self, Popover};
use crate::text::language::t;

/// The number of servers that the card of the voters offers to start.
const OFFERED_NEWCOMERS: usize = 3;

/// The card that changes several voters at once.
#[component]
pub fn VotersCard() -> impl IntoView {
    let page = use_page();
    let members = page.read(|playback| playback.world().latest_members().clone());
    let servers = page.roster.get_untracked().servers;
    let mut newcomers = page.read(|playback| membership::unused_names(playback.scenario(), playback.world()));
    newcomers.truncate(OFFERED_NEWCOMERS);

    let old_voters = StoredValue::new(members.voters.clone());
    let voters = RwSignal::new(members.voters);
    // The number of servers that gain or lose their vote.
    let changes = move || {
        let (old, new) = (old_voters.get_value(), voters.get());
        old.iter().chain(&new).filter(|id| old.contains(id) != new.contains(id)).count()
    };

    let apply = move |_| {
        if page.reconfigure(reconfiguration(voters.get_untracked(), &members.learners)) {
            popover::close(page, Popover::Voters);
        }
    };

    let button = |&id: &ServerId| {
        let is_new = !servers.contains(&id);
        let takes_focus = old_voters.with_value(|old| old.first() == Some(&id));
        let is_voter = move || voters.with(|voters| voters.contains(&id));
        view! {
            <button
                class=takes_focus.then_some("first")
                aria-pressed=move || is_voter().to_string()
                on:click=move |_| voters.update(|voters| toggle(voters, id))
            >
                {t(Text::from(id))}
                {is_new.then(|| view! { <small>{t("new")}</small> })}
            </button>
        }
    };
    let buttons = servers.iter().chain(&newcomers).map(button).collect_view();

    view! {
        <PopoverCard popover=Popover::Voters title="Change voters">
            <div class="groups voters" role="group" aria-label=t("Voters")>
                {buttons}
            </div>
            <p role="status">{move || t(describe_change(voters.with(Vec::len), changes()))}</p>
            <div class="row">
                <button class="primary" disabled=move || changes() == 0 || voters.with(Vec::is_empty) on:click=apply>
                    {t("Change voters")}
                </button>
            </div>
        </PopoverCard>
    }
}

fn describe_change(voter_count: usize, changes: usize) -> Text {
    match (voter_count, changes) {
        (0, _) => "A cluster needs at least one voter.".into(),
        (_, 0) => "Choose the voters of the new configuration.".into(),
        (count, 1) => text!("Voters: {count}. One server changes, so one configuration entry is enough.", count),
        (count, _) => {
            text!("Voters: {count}. Several servers change, so the cluster goes through joint consensus.", count)
        }
    }
}

/// Returns the change to these voters. A learner that does not become a voter stays a learner.
fn reconfiguration(mut voters: Vec<ServerId>, old_learners: &[ServerId]) -> Reconfiguration {
    raft_core::compact::sort(&mut voters);
    let learners = old_learners.iter().filter(|id| !voters.contains(id)).copied().map(Who::Server).collect();
    Reconfiguration::Become { voters: voters.into_iter().map(Who::Server).collect(), learners }
}

//! The cards that change the cluster: a new one of any size, and other voters for the running one.

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_scenario::labels::Labelled;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{MAX_SERVERS, Reconfiguration, Scenario, Who, text};

use crate::components::popover::{PopoverButton, PopoverCard};
use crate::state::activity::Layout;
use crate::state::app_state::{Page, use_page};
use crate::state::keymap::Command;
use crate::state::popover::{self, Popover};
use crate::state::tasks::Task;
use crate::state::{first_run, membership, scenarios, toggle};
use crate::text::common;
use crate::text::language::t;

/// The number of servers that the card of the voters offers to start.
const OFFERED_NEWCOMERS: usize = 3;

/// The card with the sizes of a new cluster, and the ways to all other settings.
#[component]
pub fn ClusterCard() -> impl IntoView {
    let page = use_page();
    let is_whiteboard = page.layout.get_untracked() == Layout::Whiteboard;
    view! {
        <PopoverCard popover=Popover::Cluster title="Cluster settings">
            <div class="doors-to-cards">
                <PopoverButton popover=Popover::Voters>{t("Change voters …")}</PopoverButton>
                <PopoverButton popover=Popover::Write>{t("Write or read …")}</PopoverButton>
                {match is_whiteboard {
                    true => {
                        view! { <PopoverButton popover=Popover::Partition>{t("Partition …")}</PopoverButton> }
                            .into_any()
                    }
                    false => {
                        view! { <PopoverButton popover=Popover::Network>{t("Network …")}</PopoverButton> }.into_any()
                    }
                }}
                <PopoverButton popover=Popover::Protocol>{t("Protocol …")}</PopoverButton>
                <button
                    aria-haspopup="dialog"
                    hidden=is_whiteboard
                    on:click=move |_| _ = page.dispatch(Task::CompareModes)
                >
                    {t("Compare replication modes")}
                </button>
            </div>
            {(page.embed_options.allows(Command::Scenarios) && !is_whiteboard).then(|| view! { <NewCluster /> })}
        </PopoverCard>
    }
}

/// A button for each size of a new cluster, and one for another seed.
#[component]
fn NewCluster() -> impl IntoView {
    let page = use_page();
    let size = |count: usize| {
        let start = move |_| {
            let scenario = Scenario { servers: Scenario::first_servers(count as u32), ..scenarios::first() };
            let at = first_run::opening_time(&scenario);
            popover::close(page, Popover::Cluster);
            page.load(Labelled::plain(scenario), at, true);
        };
        view! {
            <button aria-label=t(common::servers(count)) on:click=start>
                {count}
            </button>
        }
    };
    view! {
        <h4 id="new-cluster">{t("New cluster with this many servers")}</h4>
        <div class="sizes" role="group" aria-labelledby="new-cluster">
            {(1..=MAX_SERVERS).map(size).collect_view()}
        </div>
        <button class="new-seed" on:click=move |_| new_seed(page)>
            {t("Run again with another random seed")}
        </button>
    }
}

/// Restarts the scenario with a new seed. Real random numbers are used only here and for the random runs of a visitor.
fn new_seed(page: Page) {
    let Ok(seed) = getrandom::u32() else {
        return page.show_error(
            "No new random seed.",
            "The browser does not provide random numbers for this page.",
            "",
        );
    };
    popover::close(page, Popover::Cluster);
    page.load_with_seed(page.scenario_for_seeds(), seed.into(), None);
}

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

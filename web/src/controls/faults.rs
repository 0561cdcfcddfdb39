//! The cards for requests and partitions.

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_engine::world::client::Client;
use raft_sim_engine::world::kv_store::{ClientId, Operation};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Change, Scope, Who, text};

use super::text as texts;
use crate::components::popover::PopoverCard;
use crate::dom::events::on_enter;
use crate::dom::fields::Choice;
use crate::dom::flow::When;
use crate::drawing::partition::minority;
use crate::state::app_state::use_page;
use crate::state::popover::Popover;
use crate::state::tasks::Task;
use crate::state::{popover, toggle};
use crate::text::common;
use crate::text::language::t;

/// Parses `x=1`, `x` and `cas x 1 2`.
fn operation(text: &str) -> Option<Operation> {
    let fits = |word: &str| {
        !word.is_empty()
            && word.len() <= 64
            && word.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.'))
    };
    let (key, value) = text.split_once('=').map(|(key, value)| (key.trim(), value.trim()))?;
    (fits(key) && fits(value)).then(|| Operation::Set { key: key.into(), value: value.into() })
}

/// The card with which a client writes or reads.
#[component]
pub fn WriteCard() -> impl IntoView {
    let page = use_page();
    let text = RwSignal::new(format!("x={}", page.next_value()));
    let to = RwSignal::new(String::new());
    let wrong = RwSignal::new(false);
    let server = move || to.get_untracked().strip_prefix('S').and_then(|n| n.parse().ok()).map(ServerId);
    let write = move || match operation(&text.get_untracked()) {
        Some(operation) => {
            wrong.set(false);
            if page.request(operation, server()) {
                text.set(format!("x={}", page.next_value()));
            }
        }
        None => wrong.set(true),
    };
    let read = move |_| {
        let key = text.get_untracked().split('=').next().unwrap_or_default().trim().to_owned();
        match operation(&format!("{key}=1")) {
            Some(_) => _ = page.request(Operation::Get { key: key.as_str().into() }, server()),
            None => wrong.set(true),
        }
    };
    let last_client = move || {
        let invoked = |client: &&Client| client.last_call().map(|call| call.invoked);
        page.world(|world| world.clients().iter().rev().max_by_key(invoked).map_or(ClientId(1), |client| client.id))
    };
    let sessions = page.setting(|settings| settings.all().sessions);
    let choice = |id: ServerId| view! { <Choice value=id.to_string() name=id is_chosen=false /> };
    let set_sessions = move |event| {
        let change = Change::Sessions(event_target_checked(&event));
        page.set_all(vec![raft_sim_scenario::Set { change, on: Scope::All }]);
    };
    view! {
        <PopoverCard popover=Popover::Write title="Write or read">
            <p>
                {t(
                    "An idle client sends the request. The entry is committed once it is stored on a majority in the leader's own term.",
                )}
            </p>
            // The card does not submit a form, because a sandboxed frame refuses that.
            <div class="row">
                <input
                    class="wide first mono"
                    type="text"
                    aria-label=t("Key and value")
                    autocomplete="off"
                    spellcheck="false"
                    maxlength="64"
                    aria-invalid=move || wrong.get().to_string()
                    prop:value=move || text.get()
                    on:input=move |event| text.set(event_target_value(&event))
                    on:keydown=on_enter(write)
                />
                <button class="primary" on:click=move |_| write()>
                    {t("Write")}
                </button>
                <button on:click=read>{t("Read")}</button>
            </div>
            <label>
                {t("To ")} <select on:change=move |event| to.set(event_target_value(&event))>
                    <Choice value="" name="leader" is_chosen=false />
                    {page.roster.get_untracked().servers.into_iter().map(choice).collect_view()}
                </select>
            </label>
            <div class="row">
                <button type="button" on:click=move |_| _ = page.act(Action::Retry(last_client()))>
                    {t("Retry")}
                </button>
                <label class="with-box">
                    <input type="checkbox" prop:checked=move || sessions.get() on:change=set_sessions />
                    {t("apply once (client session)")}
                </label>
            </div>
            <When holds=move || wrong.get()>
                <p class="warm" role="alert">
                    {t("Write a key and a value, such as x=1. Letters, digits, - _ and . are allowed.")}
                </p>
            </When>
        </PopoverCard>
    }
}

/// The card that partitions the network.
#[component]
pub fn PartitionCard() -> impl IntoView {
    let page = use_page();
    let servers = page.roster.get_untracked().servers;
    // The servers of group B.
    let group_b = RwSignal::new(minority(page.cluster.with_untracked(|cluster| cluster.leader), &servers));
    let all = StoredValue::new(servers.clone());
    let side = move |is_b: bool| -> Vec<ServerId> {
        group_b.with(|group_b| all.get_value().into_iter().filter(|id| group_b.contains(id) == is_b).collect())
    };
    let ready = move || !side(false).is_empty() && !side(true).is_empty();
    let apply = move |_| {
        let groups = [false, true].map(|is_b| side(is_b).into_iter().map(Who::Server).collect());
        if ready() && page.act(Action::Partition(groups.into())) {
            popover::close(page, Popover::Partition);
        }
    };
    let words = move || {
        let [first, second] = [false, true].map(|is_b| common::list(&side(is_b)));
        text!("Side A: {first}. Side B: {second}.", first, second)
    };
    let cut = move || page.cluster.with(|cluster| !cluster.cuts.is_empty());
    let mend = move |_| {
        page.heal();
        page.popover.set(None);
    };
    let line = move |_| {
        page.popover.set(None);
        page.dispatch(Task::DrawCut);
    };
    let button = move |(n, id)| view! { <SideButton id group_b is_first=n == 0 /> };
    view! {
        <PopoverCard popover=Popover::Partition title="Partition the network">
            <p>
                {t(
                    "Choose the servers on the other side of the partition. Servers cannot reach the other side, but clients reach both.",
                )}
            </p>
            <div class="groups" role="group" aria-label=t("Sides")>
                {servers.into_iter().enumerate().map(button).collect_view()}
            </div>
            <p>{move || t(words())}</p>
            <div class="row">
                <button class="primary" disabled=move || !ready() on:click=apply>
                    {t("Partition")}
                </button>
                <When holds=cut>
                    <button on:click=mend>{t("Heal all links")}</button>
                </When>
            </div>
            <div class="row">
                <button on:click=line>{t(texts::DRAW)}</button>
            </div>
            <p>{t(texts::HOW_TO_DRAW)}</p>
        </PopoverCard>
    }
}

/// The button that moves a server to the other side of the partition.
#[component]
fn SideButton(id: ServerId, group_b: RwSignal<Vec<ServerId>>, is_first: bool) -> impl IntoView {
    let in_b = move || group_b.with(|group_b| group_b.contains(&id));
    view! {
        <button
            class=is_first.then_some("first")
            data-side=move || if in_b() { "b" } else { "a" }
            aria-pressed=move || in_b().to_string()
            on:click=move |_| group_b.update(|group_b| toggle(group_b, id))
        >
            {t(Text::from(id))}
            <small>{move || t(if in_b() { "B" } else { "A" })}</small>
        </button>
    }
}

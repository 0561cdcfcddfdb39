//! The cards for requests and partitions.

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_engine::world::World;
use raft_sim_engine::world::kv_store::{ClientId, Operation};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Change, Scope, Who, text};

use super::text as texts;
use crate::components::popover::PopoverCard;
use crate::dom::browser;
use crate::dom::events::on_enter;
use crate::dom::fields::Choice;
use crate::dom::flow::When;
use crate::drawing::partition::minority;
use crate::state::page::tasks::ViewTask;
use crate::state::page::use_page;
use crate::state::toggle;
use crate::state::workspace::popover::{self, Popover};
use crate::text::common;
use crate::text::language::t;

/// The maximum length of a key or a value, in bytes.
const MAX_WORD_LENGTH: usize = 64;

/// The card with which a client writes or reads.
#[component]
pub fn WriteCard() -> impl IntoView {
    let page = use_page();
    let next_write = move || format!("x={}", page.next_value());
    let input = RwSignal::new(next_write());
    // The name of a server, such as `S2`; empty for the leader.
    let receiver = RwSignal::new(String::new());
    let is_invalid = RwSignal::new(false);
    let sessions = page.setting(|settings| settings.all().sessions);

    let server = move || receiver.get_untracked().strip_prefix('S')?.parse().ok().map(ServerId);
    let write = move || {
        let Some(operation) = parse_write(&input.get_untracked()) else { return is_invalid.set(true) };
        is_invalid.set(false);
        if page.request(operation, server()) {
            input.set(next_write());
        }
    };
    let read = move |_| {
        let Some(operation) = parse_read(&input.get_untracked()) else { return is_invalid.set(true) };
        is_invalid.set(false);
        _ = page.request(operation, server());
    };
    let retry = move |_| _ = page.act(Action::Retry(page.world(latest_client)));
    let set_sessions = move |event| {
        let change = Change::Sessions(event_target_checked(&event));
        page.set_all(vec![raft_sim_scenario::Set { change, on: Scope::All }]);
    };

    let choice = |id: ServerId| view! { <Choice value=id.to_string() name=id is_chosen=false /> };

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
                    aria-invalid=move || is_invalid.get().to_string()
                    prop:value=move || input.get()
                    on:input=move |event| input.set(event_target_value(&event))
                    on:keydown=on_enter(write)
                />
                <button class="primary" on:click=move |_| write()>
                    {t("Write")}
                </button>
                <button on:click=read>{t("Read")}</button>
            </div>
            <label>
                {t("To ")} <select on:change=move |event| receiver.set(event_target_value(&event))>
                    <Choice value="" name="leader" is_chosen=false />
                    {page.roster.get_untracked().servers.into_iter().map(choice).collect_view()}
                </select>
            </label>
            <div class="row">
                <button type="button" on:click=retry>
                    {t("Retry")}
                </button>
                <label class="with-box">
                    <input type="checkbox" prop:checked=move || sessions.get() on:change=set_sessions />
                    {t("apply once (client session)")}
                </label>
            </div>
            <When holds=move || is_invalid.get()>
                <p class="warm" role="alert">
                    {t("Write a key and a value, such as x=1. Letters, digits, - _ and . are allowed.")}
                </p>
            </When>
        </PopoverCard>
    }
}

/// Parses `x=1`.
fn parse_write(input: &str) -> Option<Operation> {
    let (key, value) = input.split_once('=')?;
    Some(Operation::Set { key: parse_word(key)?.into(), value: parse_word(value)?.into() })
}

/// Parses `x` or `x=…` as a read of `x`.
fn parse_read(input: &str) -> Option<Operation> {
    let key = input.split('=').next()?;
    Some(Operation::Get { key: parse_word(key)?.into() })
}

/// Returns a valid key or value without the spaces around it.
fn parse_word(input: &str) -> Option<&str> {
    let word = input.trim();
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.');
    let is_valid = !word.is_empty() && word.len() <= MAX_WORD_LENGTH && word.chars().all(is_allowed);
    is_valid.then_some(word)
}

/// Returns the client whose last call began latest, and the first of them in a tie.
fn latest_client(world: &World) -> ClientId {
    let latest = world.clients().iter().rev().max_by_key(|client| client.last_call().map(|call| call.invoked));
    latest.map_or(ClientId(1), |client| client.id)
}

/// The card that partitions the network.
#[component]
pub fn PartitionCard() -> impl IntoView {
    let page = use_page();
    let servers = page.roster.get_untracked().servers;
    let leader = page.cluster.with_untracked(|cluster| cluster.leader);
    let side_b = RwSignal::new(minority(leader, &servers));
    let all_servers = StoredValue::new(servers.clone());

    let sides = move || split_into_sides(all_servers.get_value(), &side_b.get());
    let has_empty_side = move || sides().iter().any(Vec::is_empty);
    let has_cuts = move || page.cluster.with(|cluster| !cluster.cuts.is_empty());

    let partition = move |_| {
        let groups = sides().map(|side| side.into_iter().map(Who::Server).collect());
        if !has_empty_side() && page.act(Action::Partition(groups.into())) {
            popover::close(page, Popover::Partition);
        }
    };
    let heal = move |_| {
        page.heal();
        page.hide_popover();
    };

    let summary = move || {
        let [a, b] = sides();
        text!("Side A: {first}. Side B: {second}.", first = common::list(&a), second = common::list(&b))
    };
    let button = move |(index, id)| view! { <SideButton id side_b is_first=index == 0 /> };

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
            <p>{move || t(summary())}</p>
            <div class="row">
                <button class="primary" disabled=has_empty_side on:click=partition>
                    {t("Partition")}
                </button>
                <When holds=has_cuts>
                    <button on:click=heal>{t("Heal all links")}</button>
                </When>
            </div>
            // Nobody can draw in an embed.
            {(!page.is_embed).then(|| view! { <HowToDraw /> })}
        </PopoverCard>
    }
}

/// The way to draw a wall. Only a finger needs a button, also beside a mouse.
#[component]
fn HowToDraw() -> impl IntoView {
    let page = use_page();
    if !browser::has_touchscreen() {
        return view! { <p>{t(texts::DRAW_WITH_MOUSE)}</p> }.into_any();
    }

    let draw_wall = move |_| {
        page.hide_popover();
        page.ask_views(ViewTask::DrawCut);
    };

    view! {
        <div class="row">
            <button on:click=draw_wall>{t(texts::DRAW)}</button>
        </div>
        <p>{t(texts::DRAW_WITH_FINGER)}</p>
    }
    .into_any()
}

/// Returns the servers of side A and those of side B, both in the order of `servers`.
fn split_into_sides(servers: Vec<ServerId>, side_b: &[ServerId]) -> [Vec<ServerId>; 2] {
    let (b, a) = servers.into_iter().partition(|id| side_b.contains(id));
    [a, b]
}

/// The button that moves a server to the other side of the partition.
#[component]
fn SideButton(id: ServerId, side_b: RwSignal<Vec<ServerId>>, is_first: bool) -> impl IntoView {
    let is_on_b = move || side_b.with(|side_b| side_b.contains(&id));

    view! {
        <button
            class=is_first.then_some("first")
            data-side=move || if is_on_b() { "b" } else { "a" }
            aria-pressed=move || is_on_b().to_string()
            on:click=move |_| side_b.update(|side_b| toggle(side_b, id))
        >
            {t(Text::from(id))}
            <small>{move || t(if is_on_b() { "B" } else { "A" })}</small>
        </button>
    }
}

//! The card of a selected link: the settings of each direction, and the messages on the link.

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_engine::world::World;
use raft_sim_engine::world::network::{Flight, Place};
use raft_sim_scenario::budget::Fault;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Change, End, Heal, Scope, Select, Set, Which, Who};

use super::frame_view::CardFrame;
use super::link_text as texts;
use crate::components::range_fields::range_fields;
use crate::dom::fields::NumberField;
use crate::dom::flow::{Each, When};
use crate::drawing::links::Link;
use crate::inspector::text;
use crate::state::keymap::Command;
use crate::state::page::use_page;
use crate::state::run::actions::message_action;
use crate::text::common;
use crate::text::language::t;

const BYTES_PER_KB: u32 = 1_000;

/// The card for the link between two servers.
#[component]
pub fn LinkCard(a: ServerId, b: ServerId) -> impl IntoView {
    let page = use_page();
    let (from, to) = (Who::Server(a), Who::Server(b));

    let cut = move |_| _ = page.act(Action::Cut { from, to, both: true });
    let heal = move |_| _ = page.act(Action::Heal(Heal::Link { from, to, both: true }));

    view! {
        <CardFrame name=common::link(a, b)>
            <div class="actions">
                <button hidden=move || !page.offers(Fault::Partition) on:click=cut>
                    {t(texts::CUT_BOTH)}
                </button>
                <button on:click=heal>{t(texts::HEAL_BOTH)}</button>
            </div>
            <DirectionSettings from=a to=b />
            <DirectionSettings from=b to=a />
            <h4>{t(texts::IN_FLIGHT)}</h4>
            <LinkMessages link=(a, b) />
        </CardFrame>
    }
}

// ---- One direction -----------------------------------------------------------------------------------

/// The settings of one direction of a link.
#[component]
fn DirectionSettings(from: ServerId, to: ServerId) -> impl IntoView {
    let page = use_page();
    let loss = page.setting(move |settings| settings.loss_percent(from, to));
    let bandwidth = page.setting(move |settings| settings.bandwidth(from, to).div_ceil(BYTES_PER_KB));

    let set = move |change: Change| _ = page.act(Action::Set(Set { change, on: Scope::Link { from, to } }));
    let set_loss = move |percent: u64| set(Change::Loss(percent as u32));
    let set_bandwidth = move |kb_per_second: u64| set(Change::Bandwidth(kb_per_second as u32 * BYTES_PER_KB));

    view! {
        <fieldset class="way">
            <legend>{t(texts::direction(from, to))}</legend>
            <DirectionSwitches from to />
            <LatencyRow from to set />
            <div class="row">
                <label>
                    {t("Lost ")}
                    <NumberField name=texts::loss(from, to) most=100 value=move || loss.get().into() set=set_loss />
                    " %"
                </label>
                <label>
                    {t("At most ")}
                    <NumberField
                        name=texts::bandwidth(from, to)
                        most=1_000_000
                        value=move || bandwidth.get().into()
                        set=set_bandwidth
                    /> {t(common::RATE)}
                </label>
            </div>
        </fieldset>
    }
}

#[derive(Clone, Copy, PartialEq)]
struct DirectionState {
    is_cut: bool,
    is_held: bool,
}

/// The switches of one direction: cut the link, and hold its messages.
#[component]
fn DirectionSwitches(from: ServerId, to: ServerId) -> impl IntoView {
    let page = use_page();
    let state = Memo::new(move |_| {
        page.watch(|playback| {
            let world = playback.world();
            let is_held = world.is_held(Place::Server(from), Place::Server(to));
            DirectionState { is_cut: world.is_cut(from, to), is_held }
        })
    });

    let (sender, receiver) = (Who::Server(from), Who::Server(to));
    let toggle_cut = move |_| {
        page.act(if state.get_untracked().is_cut {
            Action::Heal(Heal::Link { from: sender, to: receiver, both: false })
        } else {
            Action::Cut { from: sender, to: receiver, both: false }
        });
    };
    let toggle_hold = move |_| {
        let link = Some((End::Server(sender), End::Server(receiver)));
        let messages = Select { link, kind: None, which: Which::All };
        page.act(if state.get_untracked().is_held { Action::Release(messages) } else { Action::Hold(messages) });
    };

    view! {
        <div class="actions">
            <button
                hidden=move || !state.get().is_cut && !page.offers(Fault::Partition)
                aria-pressed=move || state.get().is_cut.to_string()
                on:click=toggle_cut
            >
                {t(texts::cut(from, to))}
            </button>
            <button aria-pressed=move || state.get().is_held.to_string() on:click=toggle_hold>
                {t(texts::hold(from, to))}
            </button>
        </div>
    }
}

/// The fields for the two ends of the latency, in milliseconds.
#[component]
fn LatencyRow(from: ServerId, to: ServerId, set: impl Fn(Change) + Copy + 'static) -> impl IntoView {
    let latency = use_page().setting(move |settings| settings.latency(from, to));
    let names = [texts::min_latency(from, to), texts::max_latency(from, to)];
    let [min_latency, max_latency] = range_fields(latency, names, None, move |range| set(Change::Latency(range)));

    view! {
        <div class="row">
            <label>{t("Latency ")} {min_latency}</label>
            <label>{t("to ")} {max_latency} {t(" ms")}</label>
        </div>
    }
}

// ---- The messages on it ------------------------------------------------------------------------------

/// The maximum number of messages that are listed.
const MAX_MESSAGES: usize = 40;

/// The messages in flight on a link, in both directions.
#[derive(PartialEq)]
struct Traffic {
    listed: Vec<ListedMessage>,
    omitted: usize,
}

#[derive(Clone, PartialEq)]
struct ListedMessage {
    id: u64,
    name: Text,
    is_held: bool,
}

impl Traffic {
    fn on(link: Link, world: &World) -> Traffic {
        let flights = world.flights();
        let mut on_link = flights.iter().filter(|flight| is_on(flight, link) && flight.lost.is_none());

        let mut listed = Vec::new();
        for flight in on_link.by_ref().take(MAX_MESSAGES) {
            listed.push(ListedMessage { id: flight.id, name: common::message(flight), is_held: flight.held.is_some() });
        }
        Traffic { listed, omitted: on_link.count() }
    }
}

/// The list of the messages on a link.
#[component]
fn LinkMessages(link: Link) -> impl IntoView {
    let page = use_page();
    let traffic = Memo::new(move |_| page.watch(|playback| Traffic::on(link, playback.world())));
    let listed = Memo::new(move |_| traffic.with(|traffic| traffic.listed.clone()));
    let omitted = Memo::new(move |_| traffic.with(|traffic| traffic.omitted));

    // An item leaves out `is_held`, so that holding a message does not rebuild its buttons.
    let items = move || listed.with(|listed| listed.iter().map(|message| (message.id, message.name.clone())).collect());

    view! {
        <div>
            <When holds=move || listed.with(Vec::is_empty)>
                <p class="empty">{t(texts::NOTHING)}</p>
            </When>
            <ul class="on-link">
                <Each items children=move |(id, name)| view! { <LinkMessage listed id name /> } />
            </ul>
            <When holds=move || omitted.get() != 0>
                <p class="why">{move || t(text::more(omitted.get()))}</p>
            </When>
        </div>
    }
}

fn is_on(flight: &Flight, (a, b): Link) -> bool {
    let (a, b) = (Place::Server(a), Place::Server(b));
    (flight.from, flight.to) == (a, b) || (flight.from, flight.to) == (b, a)
}

/// A message on a link, with its actions.
#[component]
fn LinkMessage(listed: Memo<Vec<ListedMessage>>, id: u64, name: Text) -> impl IntoView {
    let page = use_page();
    let is_held = move || listed.with(|listed| listed.iter().any(|message| message.id == id && message.is_held));
    let act = move |command: Command| page.act_on_message(id, message_action(command, page.is_held(id)));

    let button = |label: &'static str, command: Command| {
        view! {
            <button aria-label=t(texts::action(label, name.clone())) on:click=move |_| act(command)>
                {t(label)}
            </button>
        }
    };
    let hold_label = move || if is_held() { "Release" } else { "Hold" };
    let hold_aria_label = {
        let name = name.clone();
        move || t(texts::action(hold_label(), name.clone()))
    };

    view! {
        <li>
            <span>{t(&name)}</span>
            <small>{move || t(if is_held() { texts::HELD } else { texts::MOVING })}</small>
            <div class="actions">
                <button aria-label=hold_aria_label on:click=move |_| act(Command::Hold)>
                    {move || t(hold_label())}
                </button>
                {page.offers(Fault::Drop).then(|| button("Drop", Command::Drop))}
                {button("Deliver now", Command::Deliver)}
            </div>
        </li>
    }
}

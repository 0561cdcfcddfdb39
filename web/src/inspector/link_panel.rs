//! The card of a selected link: the settings of each direction, and the messages on the link.

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_engine::world::network::{Flight, Place};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Change, End, Heal, Scope, Select, Set, Which, Who};

use super::frame_view::CardFrame;
use super::link_text as texts;
use crate::components::range_fields::range_fields;
use crate::dom::fields::NumberField;
use crate::dom::flow::{Each, When};
use crate::drawing::links::Link;
use crate::inspector::text;
use crate::state::actions::message_action;
use crate::state::app_state::use_page;
use crate::state::keymap::Command;
use crate::text::common;
use crate::text::language::t;

/// The card for the link between two servers.
#[component]
pub fn LinkCard(a: ServerId, b: ServerId) -> impl IntoView {
    let page = use_page();
    let (from, to) = (Who::Server(a), Who::Server(b));
    let cut = move |_| _ = page.act(Action::Cut { from, to, both: true });
    let mend = move |_| _ = page.act(Action::Heal(Heal::Link { from, to, both: true }));
    view! {
        <CardFrame name=common::link(a, b)>
            <div class="actions">
                <button on:click=cut>{t(texts::CUT_BOTH)}</button>
                <button on:click=mend>{t(texts::HEAL_BOTH)}</button>
            </div>
            <DirectionSettings from=a to=b />
            <DirectionSettings from=b to=a />
            <h4>{t(texts::ON_IT)}</h4>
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
    let bandwidth = page.setting(move |settings| settings.bandwidth(from, to).div_ceil(1_000));
    let set = move |change: Change| _ = page.act(Action::Set(Set { change, on: Scope::Link { from, to } }));
    let set_loss = move |n: u64| set(Change::Loss(n as u32));
    let set_rate = move |n: u64| set(Change::Bandwidth(n as u32 * 1_000));
    view! {
        <fieldset class="way">
            <legend>{t(texts::way(from, to))}</legend>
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
                        set=set_rate
                    /> {t(common::RATE)}
                </label>
            </div>
        </fieldset>
    }
}

/// The switches of one direction: cut the link, and hold its messages.
#[component]
fn DirectionSwitches(from: ServerId, to: ServerId) -> impl IntoView {
    let page = use_page();
    let (a, b) = (Who::Server(from), Who::Server(to));
    let select = move || Select { link: Some((End::Server(a), End::Server(b))), kind: None, which: Which::All };
    let state = Memo::new(move |_| {
        page.watch(|playback| {
            let world = playback.world();
            (world.is_cut(from, to), world.is_held(Place::Server(from), Place::Server(to)))
        })
    });
    let cut = move |_| {
        page.act(match state.get_untracked().0 {
            true => Action::Heal(Heal::Link { from: a, to: b, both: false }),
            false => Action::Cut { from: a, to: b, both: false },
        });
    };
    let hold = move |_| {
        page.act(if state.get_untracked().1 { Action::Release(select()) } else { Action::Hold(select()) });
    };
    view! {
        <div class="actions">
            <button aria-pressed=move || state.get().0.to_string() on:click=cut>
                {t(texts::cut(from, to))}
            </button>
            <button aria-pressed=move || state.get().1.to_string() on:click=hold>
                {t(texts::hold(from, to))}
            </button>
        </div>
    }
}

/// The fields for the two ends of the latency, in milliseconds.
#[component]
fn LatencyRow(from: ServerId, to: ServerId, set: impl Fn(Change) + Copy + 'static) -> impl IntoView {
    let latency = use_page().setting(move |settings| settings.latency(from, to));
    let names = [texts::least(from, to), texts::most(from, to)];
    let [least, most] = range_fields(latency, names, None, move |range| set(Change::Latency(range)));
    view! {
        <div class="row">
            <label>{t("Latency ")} {least}</label>
            <label>{t("to ")} {most} {t(" ms")}</label>
        </div>
    }
}

// ---- The messages on it ------------------------------------------------------------------------------

/// The maximum number of messages that are listed.
const MAX_MESSAGES: usize = 40;

/// The list of the messages on a link.
#[component]
fn LinkMessages(link: Link) -> impl IntoView {
    let page = use_page();
    // The listed messages, and the number of all.
    let known = Memo::new(move |_| {
        page.watch(|playback| {
            let flights = playback.world().flights();
            let on_it = flights.iter().filter(|flight| is_on(flight, link) && flight.lost.is_none());
            let shown = on_it.clone().take(MAX_MESSAGES);
            let shown = shown.map(|flight| (flight.id, common::message(flight), flight.held.is_some()));
            (shown.collect::<Vec<_>>(), on_it.count())
        })
    });
    let all = Memo::new(move |_| known.with(|(shown, _)| shown.clone()));
    let more = Memo::new(move |_| known.with(|(shown, count)| count - shown.len()));
    let names = move || all.with(|all| all.iter().map(|(id, name, _)| (*id, name.clone())).collect());
    view! {
        <div>
            <When holds=move || all.with(Vec::is_empty)>
                <p class="empty">{t(texts::NOTHING)}</p>
            </When>
            <ul class="on-link">
                <Each items=names children=move |(id, name)| view! { <LinkMessage all id name /> } />
            </ul>
            <When holds=move || more.get() != 0>
                <p class="why">{move || t(text::more(more.get()))}</p>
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
fn LinkMessage(all: Memo<Vec<(u64, Text, bool)>>, id: u64, name: Text) -> impl IntoView {
    let page = use_page();
    let held = move || all.with(|all| all.iter().any(|(other, _, held)| *other == id && *held));
    let act = move |command: Command| page.act_on_message(id, message_action(command, page.is_held(id)));
    let button = |words: &'static str, command: Command| {
        view! {
            <button aria-label=t(texts::action(words, name.clone())) on:click=move |_| act(command)>
                {t(words)}
            </button>
        }
    };
    let hold = move || if held() { "Release" } else { "Hold" };
    let hold_label = {
        let name = name.clone();
        move || t(texts::action(hold(), name.clone()))
    };
    view! {
        <li>
            <span>{t(&name)}</span>
            <small>{move || t(if held() { texts::HELD } else { texts::MOVES })}</small>
            <div class="actions">
                <button aria-label=hold_label on:click=move |_| act(Command::Hold)>
                    {move || t(hold())}
                </button>
                {button("Drop", Command::Drop)}
                {button("Deliver now", Command::Deliver)}
            </div>
        </li>
    }
}

//! The card of a selected link: the settings of each direction, and the messages on the link.

use raft_sim_scenario::text::Text;

use raft_core::ServerId;
use raft_sim_engine::world::network::{Flight, Place};
use raft_sim_scenario::{Action, Change, End, Heal, Scope, Select, Set, Which, Who};

use super::link_text as say;
use crate::dom::element::{El, html};
use crate::dom::signal::Memo;
use crate::dom::widgets::{number, row, text_button};
use crate::inspector::text;
use crate::scene::links::Link;
use crate::state::actions::message_action;
use crate::state::app_state::{Chosen, Page};
use crate::state::keymap::Command;
use crate::state::settings::range_fields;
use crate::text::common;

/// The card for a selected link.
pub fn card(page: Page, card: El) -> El {
    let chosen = Memo::new(move || match page.chosen.get() {
        Some(Chosen::Link(a, b)) => Some((a, b)),
        _ => None,
    });
    card.slot(move || chosen.get().map(|link| link_card(page, link)))
}

fn link_card(page: Page, (a, b): Link) -> El {
    let cut = move || page.act(Action::Cut { from: Who::Server(a), to: Who::Server(b), both: true });
    let mend = move || page.act(Action::Heal(Heal::Link { from: Who::Server(a), to: Who::Server(b), both: true }));
    let both = html("div")
        .class("actions")
        .child(text_button(say::CUT_BOTH, move || _ = cut()))
        .child(text_button(say::MEND_BOTH, move || _ = mend()));
    html("div")
        .class("of-link")
        .child(html("h3").text(common::link(a, b)))
        .child(both)
        .child(way(page, a, b))
        .child(way(page, b, a))
        .child(html("h4").text(say::ON_IT))
        .child(messages(page, (a, b)))
}

// ---- One direction -----------------------------------------------------------------------------------

fn way(page: Page, from: ServerId, to: ServerId) -> El {
    let loss = page.setting(move |settings| settings.loss_percent(from, to));
    let bandwidth = page.setting(move |settings| settings.bandwidth(from, to).div_ceil(1_000));
    let set = move |change: Change| _ = page.act(Action::Set(Set { change, on: Scope::Link { from, to } }));
    let lost = number("100", say::loss(from, to), move |n| set(Change::Loss(n.min(100) as u32)));
    let rate = number("1000000", say::bandwidth(from, to), move |n| {
        set(Change::Bandwidth(n.min(1_000_000) as u32 * 1_000));
    });
    let lost = lost.prop("value", move || loss.get().into());
    let rate = rate.prop("value", move || bandwidth.get().into());
    let after = |before: &str, field: El, unit: &str| html("label").text(before).child(field).text(unit);
    html("fieldset")
        .class("way")
        .child(html("legend").text(say::way(from, to)))
        .child(switches(page, from, to))
        .child(latency_row(page, from, to, set))
        .child(row().child(after("Lost ", lost, " %")).child(after("At most ", rate, common::RATE)))
}

/// Returns the switches of one direction: cut the link, and hold its messages.
fn switches(page: Page, from: ServerId, to: ServerId) -> El {
    let (a, b) = (Who::Server(from), Who::Server(to));
    let select = move || Select { link: Some((End::Server(a), End::Server(b))), kind: None, which: Which::All };
    let state = Memo::new(move || {
        page.watch(|playback| {
            let world = playback.world();
            (world.is_cut(from, to), world.is_held(Place::Server(from), Place::Server(to)))
        })
    });
    let cut = move || {
        page.act(match state.get_untracked().0 {
            true => Action::Heal(Heal::Link { from: a, to: b, both: false }),
            false => Action::Cut { from: a, to: b, both: false },
        });
    };
    let hold = move || {
        page.act(if state.get_untracked().1 { Action::Release(select()) } else { Action::Hold(select()) });
    };
    html("div")
        .class("actions")
        .child(text_button(say::cut(from, to), cut).truth("aria-pressed", move || state.get().0))
        .child(text_button(say::hold(from, to), hold).truth("aria-pressed", move || state.get().1))
}

fn latency_row(page: Page, from: ServerId, to: ServerId, set: impl Fn(Change) + Copy + 'static) -> El {
    let latency = page.setting(move |settings| settings.latency(from, to));
    let names = [say::least(from, to), say::most(from, to)];
    let [least, most] = range_fields(latency, names, move |range| set(Change::Latency(range)));
    row().child(html("label").text("Latency ").child(least)).child(html("label").text("to ").child(most).text(" ms"))
}

// ---- The messages on it ------------------------------------------------------------------------------

/// The maximum number of messages that are listed.
const MOST: usize = 40;

fn messages(page: Page, link: Link) -> El {
    // The listed messages, and the number of all.
    let known = Memo::new(move || {
        page.watch(|playback| {
            let flights = playback.world().flights();
            let on_it = flights.iter().filter(|flight| is_on(flight, link) && flight.lost.is_none());
            let shown = on_it.clone().take(MOST);
            let shown = shown.map(|flight| (flight.id, common::message(flight), flight.held.is_some()));
            (shown.collect::<Vec<_>>(), on_it.count())
        })
    });
    let all = Memo::new(move || known.with(|(shown, _)| shown.clone()));
    let more = Memo::new(move || known.with(|(shown, count)| count - shown.len()));
    let names = move || all.with(|all| all.iter().map(|(id, name, _)| (*id, name.clone())).collect());
    html("div")
        .when(move || all.with(Vec::is_empty), || html("p").class("empty").text(say::NOTHING))
        .child(html("ul").class("on-link").each(names, move |(id, name)| message(page, all, *id, name)))
        .when(move || more.get() > 0, move || html("p").class("why").say(move || text::more(more.get())))
}

fn is_on(flight: &Flight, (a, b): Link) -> bool {
    let (a, b) = (Place::Server(a), Place::Server(b));
    (flight.from, flight.to) == (a, b) || (flight.from, flight.to) == (b, a)
}

fn message(page: Page, all: Memo<Vec<(u64, Text, bool)>>, id: u64, name: &Text) -> El {
    let held = move || all.with(|all| all.iter().any(|(other, _, held)| *other == id && *held));
    let action_button = |words: &'static str, command: Command| {
        text_button(words, move || page.act_on_message(id, message_action(command, page.is_held(id))))
            .attr("aria-label", say::action(words, name.clone()))
    };
    let hold = {
        let name = name.clone();
        let words = move || if held() { "Release" } else { "Hold" };
        html("button")
            .follow("aria-label", move || say::action(words(), name.clone()))
            .click(move || page.act_on_message(id, message_action(Command::Hold, page.is_held(id))))
            .say(words)
    };
    html("li")
        .child(html("span").text(name))
        .child(html("small").say(move || if held() { say::HELD } else { say::MOVES }))
        .child(
            html("div")
                .class("actions")
                .child(hold)
                .child(action_button("Drop", Command::Drop))
                .child(action_button("Deliver now", Command::Deliver)),
        )
}

//! The cards for requests, partitions and network settings.

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_engine::world::kv_store::{ClientId, Operation};
use raft_sim_scenario::{Action, Change, Network, Who, text};

use super::text as say;
use crate::dom::element::{El, html};
use crate::dom::signal::RwSignal;
use crate::dom::widgets::{checkbox, number, option, row, text_button};
use crate::scene::partition::minority;
use crate::state::app_state::Page;
use crate::state::popover::Popover;
use crate::state::settings::range_fields;
use crate::state::tasks::Task;
use crate::state::{popover, toggle};
use crate::text::common;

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

/// Returns the card with which a client writes or reads.
pub fn write_card(page: Page) -> El {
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
    let read = move || {
        let key = text.get_untracked().split('=').next().unwrap_or_default().trim().to_owned();
        match operation(&format!("{key}=1")) {
            Some(_) => _ = page.request(Operation::Get { key: key.as_str().into() }, server()),
            None => wrong.set(true),
        }
    };
    let again = move || _ = page.act(Action::Retry(ClientId(1)));
    // The card does not submit a form, because a sandboxed frame refuses that.
    let form = html("div")
        .class("row")
        .child(write_field(text, wrong).on_enter(write))
        .child(text_button("Write", write).class("primary"))
        .child(text_button("Read", read));
    let again = text_button("Retry", again).attr("type", "button");
    let sessions = page.setting(|settings| settings.all().sessions);
    let sessions = checkbox(sessions, move |on| _ = page.set(Change::Sessions(on)));
    let servers = page.roster.get_untracked().0.into_iter().map(|id| option(id, id.to_string(), false));
    let select = html("select").on("change", move |event| to.set(event_target_value(&event)));
    let select = select.child(option("", "leader", false)).children(servers);
    let wrong_words = || {
        let words = "Write a key and a value, such as x=1. Letters, digits, - _ and . are allowed.";
        html("p").class("warm").attr("role", "alert").text(words)
    };
    popover::card(page, "Write", Popover::Write)
        .child(html("p").text(
            "C1 sends the request. The entry is committed once it is stored on a majority in the leader's own term.",
        ))
        .child(form)
        .child(html("label").text("To ").child(select))
        .child(row().child(again).child(html("label").child(sessions).text("apply once (client session)")))
        .when(move || wrong.get(), wrong_words)
}

fn write_field(text: RwSignal<String>, wrong: RwSignal<bool>) -> El {
    html("input")
        .class("wide first mono")
        .attr("type", "text")
        .attr("aria-label", "Key and value")
        .attr("autocomplete", "off")
        .attr("spellcheck", "false")
        .attr("maxlength", "64")
        .truth("aria-invalid", move || wrong.get())
        .edits(text)
}

/// Returns the card that partitions the network.
pub fn partition_card(page: Page) -> El {
    let servers = page.roster.get_untracked().0;
    // The servers of group B.
    let group_b = RwSignal::new(minority(page.cluster.with_untracked(|cluster| cluster.leader), &servers));
    let all = StoredValue::new(servers.clone());
    let side = move |is_b: bool| -> Vec<ServerId> {
        group_b.with(|group_b| all.get_value().into_iter().filter(|id| group_b.contains(id) == is_b).collect())
    };
    let ready = move || !side(false).is_empty() && !side(true).is_empty();
    let apply = move || {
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
    let mend = move || {
        page.heal();
        page.popover.set(None);
    };
    let line = move || {
        page.popover.set(None);
        page.sheet.set(false);
        page.dispatch(Task::DrawCut);
    };
    let sides = servers.into_iter().enumerate().map(|(n, id)| side_button(group_b, n, id));
    let apply = text_button("Partition", apply).class("primary").flag("disabled", move || !ready());
    popover::card(page, "Partition the network", Popover::Partition)
        .child(
            html("p").text(
                "Choose the servers on the other side of the partition. No message passes between the two sides.",
            ),
        )
        .child(html("div").class("groups").attr("role", "group").attr("aria-label", "Sides").children(sides))
        .child(html("p").say(words))
        .child(row().child(text_button(say::DRAW, line)))
        .child(html("p").text(say::HOW_TO_DRAW))
        .child(row().child(apply).when(cut, move || text_button("Heal all links", mend)))
}

fn side_button(group_b: RwSignal<Vec<ServerId>>, n: usize, id: ServerId) -> El {
    let in_b = move || group_b.with(|group_b| group_b.contains(&id));
    let button = if n == 0 { html("button").class("first") } else { html("button") };
    button
        .follow("data-side", move || if in_b() { "b" } else { "a" })
        .truth("aria-pressed", in_b)
        .click(move || group_b.update(|group_b| toggle(group_b, id)))
        .text(id.to_string())
        .child(html("small").say(move || if in_b() { "B" } else { "A" }))
}

/// The card with the settings of the network.
pub fn network_card(page: Page) -> El {
    let latency = page.setting(|settings| settings.all().latency.clone());
    let loss = page.setting(|settings| settings.all().loss_percent);
    let twice = page.setting(|settings| settings.all().duplicate_percent);
    let rate = page.setting(|settings| settings.all().bandwidth.div_ceil(1_000));
    let manual = page.setting(|settings| settings.all().network == Network::Manual);
    let change = move |change: Change| _ = page.set(change);
    let names = ["Minimum latency in milliseconds".into(), "Maximum latency in milliseconds".into()];
    let [least, greatest] = range_fields(latency, names, move |range| change(Change::Latency(range)));
    let least = least.class("first");
    let lost = number("100", "Lost messages, in percent", move |n| change(Change::Loss(n.min(100) as u32)));
    let doubled =
        number("100", "Duplicated messages, in percent", move |n| change(Change::Duplicate(n.min(100) as u32)));
    let carried =
        number("1000000", say::BANDWIDTH, move |n| change(Change::Bandwidth(n.min(1_000_000) as u32 * 1_000)));
    let carried = carried.prop("value", move || rate.get().into());
    let by_hand = checkbox(manual, move |on| change(Change::Network(if on { Network::Manual } else { Network::Auto })));
    let label = |before: &str, field: El, after: &str| html("label").text(before).child(field).text(after);
    popover::card(page, "Network settings (apply from now on)", Popover::Network)
        .child(row().child(html("label").text("Latency ").child(least)).child(label("to ", greatest, " ms")))
        .child(row().child(label("Lost ", lost.prop("value", move || loss.get().into()), " %")).child(label(
            "Doubled ",
            doubled.prop("value", move || twice.get().into()),
            " %",
        )))
        .child(row().child(label("A link carries ", carried, common::RATE)))
        .child(html("p").text(say::ONE_LINK))
        .child(
            row().child(html("label").child(by_hand).text("Manual delivery: each message waits until you deliver it")),
        )
}

//! The header: the name of the page, the scenario, the safety indicator, and the share button.

use super::text as says;
use crate::dom::element::{El, html, svg};
use crate::dom::icons::{down_icon, picture};
use crate::dom::signal::Memo;
use crate::dom::widgets::text_button;
use crate::learn::question_view::search_field;
use crate::learn::{lesson_view, library_text, question_text};
use crate::state::app_state::{Dialog, Page};
use crate::state::layout::Layout;
use crate::text::common;
use raft_sim_scenario::{Protocol, text};

/// The header.
pub fn header(page: Page, layout: Layout) -> El {
    let tools = layout == Layout::Tools;
    let broken = Memo::new(move || page.cluster.with(|cluster| cluster.broken.clone()));
    let opens = move |class: &str, dialog: Dialog| {
        html("button").class(class).attr("aria-haspopup", "dialog").click(move || page.dialog.set(Some(dialog)))
    };
    let fewer = move || text_button(says::FEWER, move || page.choose_layout(Layout::Start)).class("quiet");
    html("header")
        .class("top")
        .child(brand())
        .maybe(tools.then(|| chooser(page, opens("chooser", Dialog::Scenarios))))
        .maybe((layout == Layout::Lesson).then(|| lesson_view::head(page)))
        .child(html("span").class("space"))
        .slot(move || broken.with(|broken| (tools || !broken.is_empty()).then(|| promises(page, broken))))
        .child(search_field(page, "question", question_text::ASK))
        .maybe(tools.then(fewer))
        .child(
            opens("quiet help", Dialog::Help)
                .attr("aria-label", "Help: legend and keys")
                .child(html("span").text("Help")),
        )
        .child(opens("quiet share", Dialog::Share).text("Share"))
}

/// The name of the open scenario. It opens the library.
fn chooser(page: Page, button: El) -> El {
    let title = move || page.title_or(common::UNTITLED);
    button
        .child(html("small").class("unseen").text(library_text::TITLE))
        .text(" ")
        .child(html("b").say(title))
        .child(down_icon())
}

fn brand() -> El {
    let circle = |x: &str, y: &str| svg("circle").attr("cx", x).attr("cy", y).attr("r", "3.6");
    let sign = picture("0 0 24 24").children([circle("12", "5.5"), circle("5", "18"), circle("19", "18")]);
    html("h1").class("brand").attr("aria-label", common::NAME).child(sign).child(html("b").text(common::NAME))
}

/// The safety indicator. It becomes a banner when a safety property is violated.
fn promises(page: Page, broken: &[&'static str]) -> El {
    let Some(first) = broken.first() else {
        return html("span")
            .class("chip ok")
            .follow("title", move || match page.cluster.with(|cluster| cluster.protocol) {
                Protocol::Raft => "Election Safety, Leader Append-Only, Log Matching, Leader Completeness, State Machine Safety: checked after every event",
                Protocol::MultiPaxos => "Election Safety, Leader Completeness, State Machine Safety: checked after every event",
            })
            .text("✓")
            .child(html("span").class("promise-words").text("no violations"))
            .child(html("span").class("unseen").text("No safety property has been violated so far"));
    };
    let more = broken.len() - 1;
    let property = *first;
    let words = match more {
        0 => text!("✕ {property} is violated", property),
        n => text!("✕ {property} is violated, and {n} more", property, n),
    };
    html("div").class("banner").attr("role", "alert").child(html("span").text(&words))
}

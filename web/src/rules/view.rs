//! The rules of Raft, each with its switch. A change restarts the run with the new rules. The run continues to the
//! present moment, or stops at the first violation.

use leptos::wasm_bindgen::JsValue;
use raft_sim_engine::share_link::View;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_explain::narration::title;
use raft_sim_scenario::Protocol;
use raft_sim_scenario::text::Text;

use super::text as words;
use super::{expressions_view, is_found, rules_of, switched};
use crate::dom::browser;
use crate::dom::element::{El, html};
use crate::dom::signal::{Memo, RwSignal};
use crate::dom::widgets::text_button;
use crate::state::app_state::Page;
use crate::state::keymap::Command;
use crate::state::rule_topics::TOPICS;
use crate::state::scenarios;
use crate::state::side_panel::{Panel, PanelId, from_the_top};
use crate::state::tasks::Task;
use crate::text::common;
use crate::text::language::Say;

/// Opens the list. The same key closes it.
pub fn toggle(page: Page) {
    if page.panel.get_untracked() == PANEL.id {
        return page.show_story();
    }
    open(page);
}

/// Opens the list.
pub fn open(page: Page) {
    page.show_panel(PANEL.id);
    from_the_top();
    browser::focus_soon("rule-search");
    // On a narrow page the list is further down.
    browser::reveal("#tab-rules");
}

/// The panel, as `app/side_panel.rs` lists it.
pub const PANEL: Panel = Panel {
    id: PanelId("rules"),
    title: words::RULES,
    view: |page| panel(page, html("div")),
    open: |_| from_the_top(),
    needs: Some(Command::Rules),
};

/// The list of rules, with the card that starts a search for a violation.
pub fn panel(page: Page, search_card: El) -> El {
    let off = Memo::new(move || page.cluster.with(|cluster| cluster.bugs.clone()));
    let is_paxos = Memo::new(move || page.cluster.with(|cluster| cluster.protocol == Protocol::MultiPaxos));
    let search = RwSignal::new(String::new());
    let found = Memo::new(move || {
        let search = search.get();
        let is_raft = !is_paxos.get();
        let found = |topic: usize| {
            let said = |text: &Text| text.said();
            rules_of(topic)
                .filter(|bug| is_raft && is_found(*bug, TOPICS[topic].0, &search, said))
                .collect::<Vec<Bug>>()
        };
        (0..TOPICS.len()).map(found).collect::<Vec<_>>()
    });
    // The results are directly below the search field.
    let searched = move || !search.with(String::is_empty);
    let has_expression = expressions_view::found(search);
    let none = move || found.with(|found| found.iter().all(Vec::is_empty)) && !has_expression.get();
    let field = html("input")
        .attr("type", "search")
        .attr("id", "rule-search")
        .attr("aria-label", words::SEARCH)
        .attr("placeholder", words::SEARCH)
        .edits(search);
    let of_paxos = move || {
        html("ul").children(Bug::of_both_protocols().filter(|bug| bug.is_of_paxos()).map(|bug| rule(page, bug, off)))
    };
    html("div")
        .class("rules")
        .child(field.flag("hidden", move || is_paxos.get()))
        .child(html("p").text(words::ABOUT).flag("hidden", move || searched() || is_paxos.get()))
        .child(state(page, off))
        .child(search_card.flag("hidden", searched))
        .child(expressions_view::list(page, search).flag("hidden", move || !has_expression.get() || is_paxos.get()))
        .when(move || is_paxos.get(), of_paxos)
        .when(
            move || none() && !is_paxos.get(),
            || html("p").class("empty").attr("role", "status").text(words::NOTHING),
        )
        .children((0..TOPICS.len()).map(|topic| section(page, topic, off, found)))
}

/// Returns the number of switched-off rules, and the button that switches them on.
fn state(page: Page, off: Memo<Vec<Bug>>) -> El {
    let edited = Memo::new(move || page.cluster.with(|cluster| cluster.rules.len()));
    let all_on = move || {
        page.edit_rules(Vec::new());
        switch(page, Vec::new());
    };
    let keep = move || text_button(words::KEEP_ALL, all_on);
    html("div")
        .class("why-row")
        .child(html("p").attr("role", "status").say(move || words::state(off.with(Vec::len), edited.get())))
        .when(move || edited.get() > 0 || off.with(|off| !off.is_empty()), keep)
}

fn section(page: Page, topic: usize, off: Memo<Vec<Bug>>, found: Memo<Vec<Vec<Bug>>>) -> El {
    let name = TOPICS[topic].0;
    let items = rules_of(topic)
        .map(|bug| rule(page, bug, off).flag("hidden", move || found.with(|found| !found[topic].contains(&bug))));
    html("section")
        .attr("aria-label", name)
        .flag("hidden", move || found.with(|found| found[topic].is_empty()))
        .child(html("h2").text(name))
        .child(html("ul").children(items))
}

fn rule(page: Page, bug: Bug, off: Memo<Vec<Bug>>) -> El {
    let row = bug.row();
    let is_off = move || off.with(|off| off.contains(&bug));
    let field = html("input")
        .attr("type", "checkbox")
        .attr("role", "switch")
        .prop("checked", move || JsValue::from_bool(!is_off()))
        .on("change", move |_| switch(page, off.with_untracked(|off| switched(off, bug))));
    let label = html("label").child(field).child(html("span").text(row.rule));
    let falls = match row.breaks {
        Some(promise) => html("b").text(title(promise)),
        None => html("span").text(words::STOPS),
    };
    let open = move || {
        let text =
            scenarios::BROKEN.iter().find(|shipped| shipped.name == bug.name()).map_or("", |shipped| shipped.text);
        page.dispatch(Task::OpenText(text.to_owned(), View::default()));
    };
    let show = text_button(words::WATCH, open).class("quiet");
    let item = html("li")
        .truth("data-off", is_off)
        .child(label)
        .child(html("small").child(html("b").text(words::WITHOUT)).text(" ").child(html("span").text(row.instead)));
    if bug.is_of_paxos() {
        return item;
    }
    item.child(html("small").child(html("b").text(words::KNOWN)).text(" ").child(html("span").text(row.seen))).child(
        html("small")
            .class("why-row")
            .child(html("span").text(words::VIOLATES).text(" ").child(falls))
            .child(html("span").class("ref").text(common::section(row.section)))
            .child(show),
    )
}

fn switch(page: Page, off: Vec<Bug>) {
    page.live.set(words::off(off.len()));
    page.switch_rules(off);
}

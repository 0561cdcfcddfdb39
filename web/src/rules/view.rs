//! The rules of Raft, each with its switch. A change restarts the run with the new rules. The run continues to the
//! present moment, or stops at the first violation.

use leptos::prelude::*;
use raft_sim_engine::share_link::route::{Frame, Place, Route};
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_explain::narration::title;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Protocol, Reads};

use super::expressions_view::ExpressionList;
use super::text as texts;
use super::{expressions_view, is_found, rules_of, switched};
use crate::dom::browser;
use crate::dom::flow::When;
use crate::state::app_state::{Page, use_page};
use crate::state::keymap::Command;
use crate::state::rule_topics::TOPICS;
use crate::state::scenarios;
use crate::state::side_panel::{Panel, PanelId, scroll_to_top};
use crate::text::common;
use crate::text::language::{t, verbatim};

const ID: PanelId = PanelId("rules");

/// Opens the list. The same key closes it.
pub fn toggle(page: Page) {
    if page.shows_panel(ID) {
        return page.show_event_list();
    }
    open(page);
}

/// Opens the list.
pub fn open(page: Page) {
    page.show_panel(ID);
    scroll_to_top();
    browser::focus_soon("rule-search");
    // On a narrow page the list is further down.
    browser::reveal("#tab-rules");
}

/// Returns the panel, as `app/side_panel.rs` lists it. `view` builds a [`RulesPanel`].
pub const fn panel(view: fn() -> AnyView) -> Panel {
    Panel { id: ID, title: texts::RULES, view, open: |_| scroll_to_top(), needs: Some(Command::Rules) }
}

/// The list of rules.
#[component]
pub fn RulesPanel<V: IntoView + 'static>(
    /// The card that starts a search for a violation. It gets the condition under which it is hidden.
    children: impl FnOnce(Memo<bool>) -> V + 'static,
) -> impl IntoView {
    let page = use_page();
    let off = Memo::new(move |_| page.cluster.with(|cluster| cluster.bugs.clone()));
    let is_paxos = Memo::new(move |_| page.cluster.with(|cluster| cluster.protocol == Protocol::MultiPaxos));
    let search = RwSignal::new(String::new());
    let found = Memo::new(move |_| {
        let search = search.get();
        let is_raft = !is_paxos.get();
        let found = |topic: usize| {
            let said = |text: &Text| t(text);
            rules_of(topic)
                .filter(|bug| is_raft && is_found(*bug, TOPICS[topic].0, &search, said))
                .collect::<Vec<Bug>>()
        };
        (0..TOPICS.len()).map(found).collect::<Vec<_>>()
    });
    // The results are directly below the search field.
    let searched = Memo::new(move |_| !search.with(String::is_empty));
    let has_expression = expressions_view::found(search);
    let none = move || found.with(|found| found.iter().all(Vec::is_empty)) && !has_expression.get();
    let of_paxos = move || {
        let rules = Bug::of_both_protocols().filter(|bug| bug.is_of_paxos());
        rules.map(|bug| view! { <RuleSwitch bug off is_hidden=|| false /> }).collect_view()
    };
    view! {
        <div class="rules">
            <input
                type="search"
                id="rule-search"
                aria-label=t(texts::SEARCH)
                placeholder=t(texts::SEARCH)
                hidden=move || is_paxos.get()
                prop:value=move || search.get()
                on:input=move |event| search.set(event_target_value(&event))
            />
            <p hidden=move || searched.get() || is_paxos.get()>{t(texts::ABOUT)}</p>
            <RulesStatus off />
            <ExpressionList search is_hidden=move || !has_expression.get() || is_paxos.get() />
            <When holds=move || is_paxos.get()>
                <ul>{of_paxos()}</ul>
            </When>
            <When holds=move || none() && !is_paxos.get()>
                <p class="empty" role="status">
                    {t(texts::NOTHING)}
                </p>
            </When>
            {(0..TOPICS.len()).map(|topic| view! { <RuleTopic topic off found /> }).collect_view()}
            {children(searched)}
        </div>
    }
}

/// The number of switched-off rules, and the button that switches them on.
#[component]
fn RulesStatus(off: Memo<Vec<Bug>>) -> impl IntoView {
    let page = use_page();
    let edited = Memo::new(move |_| page.cluster.with(|cluster| cluster.rules.len()));
    let all_on = move |_| {
        page.edit_rules(Vec::new());
        switch(page, Vec::new());
    };
    let is_changed = move || edited.get() > 0 || off.with(|off| !off.is_empty());
    view! {
        <div class="why-row">
            <p role="status">{move || t(texts::state(off.with(Vec::len), edited.get()))}</p>
            <When holds=is_changed>
                <button on:click=all_on>{t(texts::KEEP_ALL)}</button>
            </When>
        </div>
    }
}

/// The rules of a topic that the search finds.
#[component]
fn RuleTopic(topic: usize, off: Memo<Vec<Bug>>, found: Memo<Vec<Vec<Bug>>>) -> impl IntoView {
    let name = TOPICS[topic].0;
    let remark = use_page().setting(move |settings| match name {
        "Clients and reads" if settings.all().reads == Reads::Log => Some(texts::READS_USE_LOG),
        "Commitment" if !settings.no_op() => Some(texts::NO_OP_IS_OFF),
        _ => None,
    });
    let item =
        |bug| view! { <RuleSwitch bug off is_hidden=move || found.with(|found| !found[topic].contains(&bug)) /> };
    view! {
        <section aria-label=t(name) hidden=move || found.with(|found| found[topic].is_empty())>
            <h2>{t(name)}</h2>
            <p hidden=move || remark.get().is_none()>{move || remark.get().map(t)}</p>
            <ul>{rules_of(topic).map(item).collect_view()}</ul>
        </section>
    }
}

/// A rule with its switch, and the effect of its absence.
#[component]
fn RuleSwitch(bug: Bug, off: Memo<Vec<Bug>>, is_hidden: impl Fn() -> bool + Send + 'static) -> impl IntoView {
    let page = use_page();
    let is_off = move || off.with(|off| off.contains(&bug));
    let change = move |_| switch(page, off.with_untracked(|off| switched(off, bug)));
    view! {
        <li data-off=move || is_off().to_string() hidden=is_hidden>
            <label>
                <input type="checkbox" role="switch" prop:checked=move || !is_off() on:change=change />
                <span>{t(bug.row().rule)}</span>
            </label>
            <small>
                <b>{t(texts::WITHOUT)}</b>
                " "
                <span>{t(bug.row().instead)}</span>
            </small>
            {(!bug.is_of_paxos()).then(|| view! { <KnownFailure bug /> })}
        </li>
    }
}

/// The place where a rule was missing and the property that needs it, with the button that shows such a run.
#[component]
fn KnownFailure(bug: Bug) -> impl IntoView {
    let (page, row) = (use_page(), bug.row());
    let falls = match row.breaks {
        Some(promise) => view! { <b>{t(title(promise))}</b> }.into_any(),
        None => view! { <span>{t(texts::STOPS)}</span> }.into_any(),
    };
    let open = move |_| {
        let text =
            scenarios::BROKEN.iter().find(|shipped| shipped.name == bug.name()).map_or("", |shipped| shipped.text);
        // The list of rules stays open beside the run.
        page.go(Route { frame: Some(Frame::Tools), ..Place::Text(text.into()).into() });
    };
    view! {
        <small hidden=row.seen.is_empty()>
            <b>{t(texts::KNOWN)}</b>
            " "
            <span>{verbatim(row.seen)}</span>
        </small>
        <small class="why-row">
            <span>{t(texts::VIOLATES)} " " {falls}</span>
            <span class="ref">{t(common::section(row.section))}</span>
            <button class="quiet" on:click=open>
                {t(texts::WATCH)}
            </button>
        </small>
    }
}

fn switch(page: Page, off: Vec<Bug>) {
    page.announcement.set(texts::off(off.len()));
    page.switch_rules(off);
}

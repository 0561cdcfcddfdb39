//! The rules of Raft, each with its switch. A change restarts the run with the new rules. The run continues to the
//! present moment, or stops at the first violation.
//!
//! A rule is represented by the [`Bug`] that switches it off, so `off` is the list of the run's bugs.

use leptos::prelude::*;
use raft_sim_engine::share_link::route::{Frame, Place, Route};
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_scenario::rule::EditedRule;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Protocol, Reads};

use super::expressions_view::{self, ExpressionList};
use super::title_text::title;
use super::{effect, is_found, rules_of, switched, text as texts};
use crate::components::built_in_only::has_programs;
use crate::components::panel::Panel;
use crate::components::reference_view::section_tag;
use crate::dom::flow::When;
use crate::dom::icons::DownIcon;
use crate::dom::widgets::Expander;
use crate::drawing::ClusterState;
use crate::signal::react;
use crate::state::keymap::Command;
use crate::state::page::tasks::Task;
use crate::state::page::{Page, use_page};
use crate::state::playback::Edit;
use crate::state::rule_topics::TOPICS;
use crate::state::scenarios;
use crate::state::workspace::RULES as ID;
use crate::state::workspace::side_panel::scroll_to_top;
use crate::text::language::{t, verbatim};

/// Returns the panel, as `app/side_panel.rs` lists it. `view` builds a [`RulesPanel`].
pub const fn panel(view: fn() -> AnyView) -> Panel {
    Panel { id: ID, title: texts::RULES, view, open: |_| scroll_to_top(), needs: Some(Command::Rules) }
}

/// Builds the search for a violation, with another button beside its own.
pub type SearchView = fn(fn() -> AnyView) -> AnyView;

/// The state of the rules, the search for a violation, and the list of rules.
#[component]
pub fn RulesPanel(
    /// The whiteboard has no search.
    #[prop(optional)]
    search: Option<SearchView>,
) -> impl IntoView {
    let page = use_page();
    let off = Memo::new(move |_| page.cluster.with(|cluster| cluster.bugs.clone()));
    let is_paxos = Memo::new(move |_| page.cluster.with(|cluster| cluster.protocol == Protocol::MultiPaxos));
    let has_programs = has_programs(page);
    let status = Memo::new(move |_| page.cluster.with(|cluster| status_of(cluster, has_programs.get())));

    let all_on_button = || view! { <AllRulesOnButton /> }.into_any();
    let tools = match search {
        None => all_on_button(),
        Some(search) => view! {
            {search(all_on_button)}
            <p hidden=move || !page.cluster.with(risks_only_progress)>{t(texts::ONLY_PROGRESS)}</p>
        }
        .into_any(),
    };

    let paxos_switches = move || {
        let rules = Bug::of_both_protocols().filter(|bug| bug.is_of_paxos());
        rules.map(|bug| view! { <RuleSwitch bug off is_listed=|| true /> }).collect_view()
    };

    view! {
        <div class="rules">
            <p class="rules-status" role="status">
                {move || t(status.get())}
            </p>
            {tools}
            <When holds=move || is_paxos.get() fallback=move || view! { <RaftRules off /> }>
                <ul>{paxos_switches()}</ul>
            </When>
        </div>
    }
}

fn status_of(cluster: &ClusterState, has_programs: bool) -> Text {
    let violated = cluster.broken.first().copied();
    if has_programs {
        return texts::status_of_program(violated);
    }
    texts::status(cluster.bugs.len(), cluster.rules.len(), violated)
}

/// Returns true if rules are off, but no safety property needs them, and no rule is edited.
fn risks_only_progress(cluster: &ClusterState) -> bool {
    cluster.rules.is_empty() && !cluster.bugs.is_empty() && cluster.bugs.iter().all(|bug| bug.row().breaks.is_none())
}

#[component]
fn AllRulesOnButton() -> impl IntoView {
    let page = use_page();

    // The rules that an exercise asks for stay, or this button would solve it.
    let is_asked = move |edited: &EditedRule| page.scenario().rules_to_write.contains(&edited.rule);
    let all_on = move |_| {
        page.announcement.set(texts::off(0));
        change_rules(
            page,
            Vec::new(),
            page.scenario().rules.iter().filter(|edited| is_asked(edited)).cloned().collect(),
        );
    };
    let has_all = move || {
        page.version.track();
        page.cluster.with(|cluster| cluster.bugs.is_empty() && cluster.rules.iter().all(is_asked))
    };

    view! {
        <button disabled=has_all on:click=all_on>
            {t(texts::KEEP_ALL)}
        </button>
    }
}

/// The rules of Raft by topic and as expressions, with the field that finds them.
#[component]
fn RaftRules(off: Memo<Vec<Bug>>) -> impl IntoView {
    let search = RwSignal::new(String::new());
    let found = Memo::new(move |_| find_rules(&search.get()));
    let has_expression = expressions_view::has_match(search);
    let finds_nothing = move || found.with(|found| found.as_ref().is_some_and(Vec::is_empty)) && !has_expression.get();

    view! {
        <input
            type="search"
            id="rule-search"
            aria-label=t(texts::SEARCH)
            placeholder=t(texts::SEARCH)
            prop:value=move || search.get()
            on:input=move |event| search.set(event_target_value(&event))
        />
        <When holds=finds_nothing>
            <p role="status">{t(texts::NOTHING)}</p>
        </When>
        <div>
            {(0..TOPICS.len()).map(|topic| view! { <RuleTopic topic off found /> }).collect_view()}
            <ExpressionList search is_hidden=move || !has_expression.get() />
        </div>
    }
}

/// Returns the rules that match a search; `None` for a blank one.
fn find_rules(search: &str) -> Option<Vec<Bug>> {
    if search.trim().is_empty() {
        return None;
    }

    let mut found = Vec::new();
    for (topic, (name, _)) in TOPICS.iter().enumerate() {
        found.extend(rules_of(topic).filter(|bug| is_found(*bug, name, search, |text| t(text))));
    }
    Some(found)
}

/// The rules of a topic, which fold away. A search unfolds what it finds.
#[component]
fn RuleTopic(topic: usize, off: Memo<Vec<Bug>>, found: Memo<Option<Vec<Bug>>>) -> impl IntoView {
    let (name, _) = TOPICS[topic];
    // These names must match those in `TOPICS`.
    let remark = use_page().setting(move |settings| match name {
        "Clients and reads" if settings.all().reads == Reads::Log => Some(texts::READS_USE_LOG),
        "Commitment" if !settings.no_op() => Some(texts::NO_OP_IS_OFF),
        _ => None,
    });

    // Without a search, all rules match, and only the first topic starts unfolded.
    let matches = move |bug| found.with(|found| found.as_ref().is_none_or(|found| found.contains(&bug)));
    let open = RwSignal::new(false);
    react(move || {
        let is_searching = found.with(Option::is_some);
        open.set(if is_searching { rules_of(topic).any(matches) } else { topic == 0 });
    });

    let is_hidden = move || !rules_of(topic).any(|bug| matches(bug) || off.read().contains(&bug));
    let item = |bug| view! { <RuleSwitch bug off is_listed=move || open.get() && matches(bug) /> };

    view! {
        <section aria-label=t(name) hidden=is_hidden>
            <Expander name open class="fold-button" />
            <p hidden=move || !open.get() || remark.get().is_none()>{move || remark.get().map(t)}</p>
            <ul>{rules_of(topic).map(item).collect_view()}</ul>
        </section>
    }
}

/// The line of a rule, with its switch. A rule that is off is always in view, and explains itself.
#[component]
fn RuleSwitch(bug: Bug, off: Memo<Vec<Bug>>, is_listed: impl Fn() -> bool + Send + 'static) -> impl IntoView {
    let page = use_page();
    let is_off = Memo::new(move |_| off.with(|off| off.contains(&bug)));
    let change = move |_| set_rules_off(page, off.with_untracked(|off| switched(off, bug)));

    let is_explained = RwSignal::new(false);
    react(move || is_explained.set(is_off.get()));

    view! {
        <li class="rule-line" data-off=move || is_off.get().to_string() hidden=move || !is_off.get() && !is_listed()>
            <label title=t(bug.row().rule)>
                <input type="checkbox" role="switch" prop:checked=move || !is_off.get() on:change=change />
                {t(title(bug))}
            </label>
            <button
                class="quiet icon"
                aria-label=t(texts::about(title(bug)))
                aria-expanded=move || is_explained.get().to_string()
                on:click=move |_| is_explained.update(|is_explained| *is_explained = !*is_explained)
            >
                <DownIcon />
            </button>
            <When holds=move || is_explained.get()>
                <RuleDetails bug />
            </When>
        </li>
    }
}

/// The whole rule and the effect of its absence, with the button that shows such a run.
#[component]
fn RuleDetails(bug: Bug) -> impl IntoView {
    let page = use_page();
    let row = bug.row();

    let failure = scenarios::BROKEN.iter().find(|shipped| shipped.name == bug.name());
    let watch_button = failure.map(|shipped| {
        // The list of rules stays open beside the run.
        let watch = move |_| {
            let route = Route::from(Place::Text(shipped.text.into()));
            _ = page.go(Route { frame: Some(Frame::Tools), ..route });
        };
        view! {
            <button class="small" on:click=watch>
                {t(texts::WATCH)}
            </button>
        }
    });

    view! {
        <div class="rule-details">
            <p>{t(row.rule)} " " {section_tag(row.section)}</p>
            <p>
                <b>{t(texts::WITHOUT)}</b>
                " "
                {t(Text::sentences([row.instead.into(), effect(bug)]))}
            </p>
            <p hidden=row.seen.is_empty()>
                <b>{t(texts::KNOWN)}</b>
                " "
                {verbatim(row.seen)}
            </p>
            {watch_button}
        </div>
    }
}

fn set_rules_off(page: Page, off: Vec<Bug>) {
    page.announcement.set(texts::off(off.len()));
    change_rules(page, off, page.scenario().rules.clone());
}

/// Replays the run with these bugs and edited rules. After a change of the latter, a card names the first difference.
pub(super) fn change_rules(page: Page, bugs: Vec<Bug>, rules: Vec<EditedRule>) {
    let before = page.scenario();
    let has_other_expressions = before.rules != rules;
    if page.apply(Edit::Rules { bugs, rules }) && has_other_expressions {
        page.dispatch(Task::ShowRuleChange(before));
    }
}

//! The list of rules as expressions. Enter starts the run again with the new rule, from the same seed.

use leptos::prelude::*;
use leptos::web_sys::Event;
use raft_sim_engine::share_link::View;
use raft_sim_scenario as scenario;
use raft_sim_scenario::rule::{EditedRule, Rule};
use raft_sim_scenario::text::Text;

use super::expressions::{in_force, is_found, offers, read, verdict, with};
use super::text as texts;
use crate::dom::events::on_enter;
use crate::dom::fields::for_code;
use crate::dom::flow::{Anew, When};
use crate::dom::widgets::Prose;
use crate::dom::{browser, js, scheduler};
use crate::state::app_state::{Page, use_page};
use crate::state::rule_failure::{self, Failure};
use crate::state::tasks::Task;
use crate::text::common;
use crate::text::language::{t, verbatim};

/// True if the search finds a rule by its expression or its reason.
pub fn found(search: RwSignal<String>) -> Memo<bool> {
    Memo::new(move |_| search.with(|search| Rule::all().any(|rule| is_found(rule, search, |text| t(text)))))
}

/// The button that shows the list, and the list. The list is open if a rule was edited or searched, except during a
/// course: the list has its solutions.
#[component]
pub fn ExpressionList(search: RwSignal<String>, is_hidden: impl Fn() -> bool + Send + 'static) -> impl IntoView {
    let page = use_page();
    let edited = Memo::new(move |_| page.cluster.with(|cluster| cluster.rules.clone()));
    let opened =
        RwSignal::new(page.library_scenario.get_untracked().is_none() && !edited.with_untracked(Vec::is_empty));
    let is_open = move || opened.get() || !search.with(String::is_empty);
    view! {
        <section aria-label=t(texts::EXPRESSIONS) hidden=is_hidden>
            <button
                class="fold-button"
                aria-expanded=move || is_open().to_string()
                on:click=move |_| opened.update(|open| *open = !*open)
            >
                {t(texts::EXPRESSIONS)}
            </button>
            <When holds=is_open>
                <p>{t(texts::EXPRESSIONS_ABOUT)}</p>
                <ul>{Rule::all().map(|rule| view! { <RuleExpression rule edited search /> }).collect_view()}</ul>
            </When>
        </section>
    }
}

/// A rule with the field for its expression.
#[component]
fn RuleExpression(rule: Rule, edited: Memo<Vec<EditedRule>>, search: RwSignal<String>) -> impl IntoView {
    let (page, row) = (use_page(), rule.row());
    let id = move || format!("rule-{}", rule.row().name);
    let state = move || format!("{}-state", id());
    let found = Memo::new(move |_| search.with(|search| is_found(rule, search, |text| t(text))));
    let now = Memo::new(move |_| edited.with(|edited| in_force(edited, rule)));
    // Nothing is typed yet: the field shows the rule of the run.
    let draft = RwSignal::new(None::<String>);
    let text = move || draft.get().unwrap_or_else(|| now.get());
    let fits = RwSignal::new((Vec::<String>::new(), 0..0));
    let says = Memo::new(move |_| verdict(rule, &text()));
    let is_wrong = move || read(rule, &text()).is_err();
    let is_edited = Memo::new(move |_| edited.with(|edited| edited.iter().any(|edited| edited.rule == rule)));
    let run_with = move |new: EditedRule| {
        draft.set(None);
        fits.set((Vec::new(), 0..0));
        let all = edited.with_untracked(|edited| with(edited, new));
        page.edit_rules(all);
    };
    let run = move || {
        if let Ok(new) = untrack(|| read(rule, &text())) {
            run_with(new);
        }
    };
    let typed = move |event: Event| {
        let text = event_target_value(&event);
        // Expressions have ASCII characters only, so the units of the cursor are bytes.
        fits.set(offers(rule, &text, js::number(&event.target().into(), "selectionStart") as usize));
        draft.set(Some(text));
    };
    let take = move |word: &str| {
        let (mut text, (_, place)) = (untrack(text), fits.get_untracked());
        if text.get(place.clone()).is_some() {
            text.replace_range(place, word);
            draft.set(Some(text));
        }
        fits.set((Vec::new(), 0..0));
        scheduler::soon(move || browser::focus(&id()));
    };
    let words_that_fit = move || {
        let (all, _) = fits.get();
        (!all.is_empty()).then(|| view! { <FittingWords all take /> })
    };
    let failure = RwSignal::new(Text::default());
    view! {
        <li data-off=move || is_edited.get().to_string() hidden=move || !found.get()>
            <label class="rule">
                <code>{verbatim(row.name)}</code>
                <input
                    use:for_code
                    id=id()
                    aria-describedby=state()
                    aria-invalid=move || is_wrong().to_string()
                    prop:value=text
                    on:input=typed
                    on:keydown=on_enter(run)
                />
            </label>
            <Anew view=words_that_fit />
            <p id=state() role="status">
                {move || t(says.get())}
            </p>
            <When holds=move || draft.with(Option::is_some) && !is_wrong()>
                <button class="primary" on:click=move |_| run()>
                    {t(texts::RUN)}
                </button>
            </When>
            <When holds=move || is_edited.get()>
                <div class="why-row">
                    <button on:click=move |_| show_failure(
                        page,
                        edited.get_untracked(),
                        failure,
                    )>{t(texts::SHOW_FAILURE)}</button>
                    <button on:click=move |_| run_with(rule.paper())>{t(texts::USE_PAPER)}</button>
                    <p role="status">{move || t(failure.get())}</p>
                </div>
            </When>
            <small>
                <Prose words=row.means />
            </small>
            <small>
                <span>{t(row.why)}</span>
                " "
                <span class="ref">{t(common::section(row.section))}</span>
            </small>
        </li>
    }
}

/// The words that fit at the cursor, as buttons.
#[component]
fn FittingWords(all: Vec<String>, take: impl Fn(&str) + Copy + 'static) -> impl IntoView {
    let button = |word: String| {
        let shown = word.clone();
        view! {
            <button class="quiet" on:click=move |_| take(&word)>
                {shown}
            </button>
        }
    };
    view! {
        <div class="why-row" role="group" aria-label=t(texts::WORDS)>
            {all.into_iter().map(button).collect_view()}
        </div>
    }
}

/// Opens a run in which these rules fail, if one of the known runs or of the simple runs is such a run.
fn show_failure(page: Page, rules: Vec<EditedRule>, says: RwSignal<Text>) {
    says.set(texts::LOOKS_FOR_FAILURE.into());
    let is_safe = rules.iter().all(|edited| edited.compare().is_safe());
    rule_failure::find(page, rules, move |failure| {
        let (text, run) = match failure {
            Failure::Violates(run) => (texts::VIOLATES_HERE, Some((run, View::default()))),
            Failure::Stalls(run, end) => (texts::STALLS_HERE, Some((run, View { at: Some(end), ..View::default() }))),
            Failure::None if is_safe => (texts::NO_STALL, None),
            Failure::None => (texts::NO_KNOWN_RUN, None),
        };
        says.try_set(text.into());
        page.announcement.set(text.into());
        if let Some((run, view)) = run {
            page.dispatch(Task::OpenText(scenario::format(&run), view));
        }
    });
}

//! The list of rules as expressions. Enter starts the run again with the new rule, from the same seed.

use std::ops::Range;

use leptos::prelude::*;
use leptos::web_sys::Event;
use raft_sim_engine::share_link::View;
use raft_sim_scenario as scenario;
use raft_sim_scenario::rule::{EditedRule, Rule};
use raft_sim_scenario::text::Text;

use super::expressions::{in_force, is_found, offers, parse, verdict, with_edit};
use super::text as texts;
use super::view::change_rules;
use crate::components::reference_view::section_tag;
use crate::dom::events::on_enter;
use crate::dom::fields::for_code;
use crate::dom::flow::{Anew, When};
use crate::dom::js;
use crate::dom::widgets::Prose;
use crate::host::{self, scheduler};
use crate::state::learning::rule_failure::{self, Failure};
use crate::state::page::tasks::Task;
use crate::state::page::{Page, use_page};
use crate::state::run::work::DraftField;
use crate::text::language::{t, verbatim};

/// True if the search finds a rule by its expression or its reason.
pub fn has_match(search: RwSignal<String>) -> Memo<bool> {
    Memo::new(move |_| search.with(|search| Rule::all().any(|rule| is_found(rule, search, |text| t(text)))))
}

/// The button that shows the list, and the list. A search opens it. It starts open if a field has a typed text.
/// So it does if a rule is edited, except in a library scenario, and in an exercise, whose solution it would reveal.
#[component]
pub fn ExpressionList(search: RwSignal<String>, is_hidden: impl Fn() -> bool + Send + 'static) -> impl IntoView {
    let page = use_page();
    let edited = Memo::new(move |_| page.cluster.with(|cluster| cluster.rules.clone()));

    let is_own_run = page.library_scenario.get_untracked().is_none() && page.scenario().rules_to_write.is_empty();
    let has_draft = page.read(|playback| playback.work().has_rule_draft());
    let starts_open = has_draft || (is_own_run && !edited.with_untracked(Vec::is_empty));
    let opened = RwSignal::new(starts_open);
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

/// The state of the field for one rule.
#[derive(Clone, Copy)]
struct RuleField {
    page: Page,
    rule: Rule,
    /// The expression that the run uses.
    in_force: Memo<String>,
    /// The typed text that has not been run yet.
    draft: Memo<Option<String>>,
    /// The words that fit at the cursor, and the bytes that they replace.
    completions: RwSignal<(Vec<String>, Range<usize>)>,
}

impl RuleField {
    fn new(page: Page, rule: Rule, edited: Memo<Vec<EditedRule>>) -> RuleField {
        let in_force = Memo::new(move |_| edited.with(|edited| in_force(edited, rule)));
        let draft = Memo::new(move |_| page.draft(DraftField::Rule(rule.name())));
        RuleField { page, rule, in_force, draft, completions: RwSignal::default() }
    }

    fn set_draft(self, text: Option<String>) {
        self.page.set_draft(DraftField::Rule(self.rule.name()), text);
    }

    fn id(self) -> String {
        format!("rule-{}", self.rule.row().name)
    }

    fn text(self) -> String {
        self.draft.get().unwrap_or_else(|| self.in_force.get())
    }

    fn has_error(self) -> bool {
        parse(self.rule, &self.text()).is_err()
    }

    fn on_input(self, event: &Event) {
        let text = event_target_value(event);
        // Expressions have ASCII characters only, so the units of the cursor are bytes.
        let cursor = js::number(&event.target().into(), "selectionStart") as usize;

        self.completions.set(offers(self.rule, &text, cursor));
        self.set_draft(Some(text));
    }

    fn accept_completion(self, word: &str) {
        let mut text = untrack(|| self.text());
        let (_, range) = self.completions.get_untracked();
        if text.get(range.clone()).is_some() {
            text.replace_range(range, word);
            self.set_draft(Some(text));
        }

        self.completions.set(Default::default());
        scheduler::soon(move || host::focus(&self.id()));
    }

    /// Starts the run again with the text of the field, unless it has an error.
    fn submit(self) {
        if let Ok(edit) = untrack(|| parse(self.rule, &self.text())) {
            self.run_with(edit);
        }
    }

    fn run_with(self, edit: EditedRule) {
        self.set_draft(None);
        self.completions.set(Default::default());

        let run = self.page.scenario();
        change_rules(self.page, run.bugs.clone(), with_edit(&run, edit));
    }
}

/// A rule with the field for its expression.
#[component]
fn RuleExpression(rule: Rule, edited: Memo<Vec<EditedRule>>, search: RwSignal<String>) -> impl IntoView {
    let page = use_page();
    let row = rule.row();
    let field = RuleField::new(page, rule, edited);
    let feedback_id = move || format!("{}-state", field.id());

    let matches_search = Memo::new(move |_| search.with(|search| is_found(rule, search, |text| t(text))));
    let feedback = Memo::new(move |_| verdict(rule, &field.text()));
    let is_edited = Memo::new(move |_| edited.with(|edited| edited.iter().any(|edit| edit.rule == rule)));
    let is_asked = move || page.watch(|playback| playback.scenario().rules_to_write.contains(&rule));
    let failure_status = RwSignal::new(Text::default());

    let find_failure = move |_| show_failure(page, edited.get_untracked(), failure_status);
    let completions = move || {
        let (words, _) = field.completions.get();
        (!words.is_empty()).then(|| view! { <CompletionButtons words field /> })
    };

    view! {
        <li data-off=move || is_edited.get().to_string() hidden=move || !matches_search.get()>
            <label class="rule">
                <code>{verbatim(row.name)}</code>
                <input
                    use:for_code
                    id=field.id()
                    aria-describedby=feedback_id()
                    aria-invalid=move || field.has_error().to_string()
                    prop:value=move || field.text()
                    on:input=move |event| field.on_input(&event)
                    on:keydown=on_enter(move || field.submit())
                />
            </label>
            <Anew view=completions />
            <p id=feedback_id() role="status">
                {move || t(feedback.get())}
            </p>
            <When holds=move || field.draft.with(Option::is_some) && !field.has_error()>
                <button class="primary" on:click=move |_| field.submit()>
                    {t(texts::RUN)}
                </button>
            </When>
            <When holds=move || is_edited.get()>
                <div class="why-row">
                    <button on:click=find_failure>{t(texts::SHOW_FAILURE)}</button>
                    <button hidden=is_asked on:click=move |_| field.run_with(rule.paper())>
                        {t(texts::USE_PAPER)}
                    </button>
                    <p role="status">{move || t(failure_status.get())}</p>
                </div>
            </When>
            <small>
                <Prose words=row.means />
            </small>
            <small>
                <span>{t(row.why)}</span>
                " "
                {section_tag(row.section)}
            </small>
        </li>
    }
}

#[component]
fn CompletionButtons(words: Vec<String>, field: RuleField) -> impl IntoView {
    let button = |word: String| {
        let label = word.clone();
        view! {
            <button class="quiet" on:click=move |_| field.accept_completion(&word)>
                {label}
            </button>
        }
    };

    view! {
        <div class="why-row" role="group" aria-label=t(texts::WORDS)>
            {words.into_iter().map(button).collect_view()}
        </div>
    }
}

/// Opens a run in which these rules fail, if one of the known runs or of the simple runs is such a run.
fn show_failure(page: Page, rules: Vec<EditedRule>, status: RwSignal<Text>) {
    status.set(texts::LOOKS_FOR_FAILURE.into());
    let is_safe = rules.iter().all(|edited| edited.compare().is_safe());

    rule_failure::find(page, rules, move |failure| {
        let (text, run) = match failure {
            Failure::Violates(run) => (texts::VIOLATES_HERE, Some((run, View::default()))),
            Failure::Stalls(run, end) => (texts::STALLS_HERE, Some((run, View { at: Some(end), ..View::default() }))),
            Failure::None if is_safe => (texts::NO_STALL, None),
            Failure::None => (texts::NO_KNOWN_RUN, None),
        };

        status.try_set(text.into());
        page.announcement.set(text.into());
        if let Some((run, view)) = run {
            page.dispatch(Task::OpenText(scenario::format(&run.supplied_from(0)), view));
        }
    });
}

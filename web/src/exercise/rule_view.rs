//! The card of an exercise that asks for rules: the reader writes them, and the page answers with a run in which one
//! fails, or shows that they are right. A step of "Write Raft" has the same card, with the parts of `step_view`.

use leptos::prelude::*;
use raft_sim_scenario::rule::Rule;
use raft_sim_scenario::text::Text;

use super::rule_task::{line_of, read, words};
use super::rule_work::{
    SHARE, Task, Verdict, check_draft, exercise, has_task, type_rules, watch_draft, watch_task, watch_verdict, work,
};
use super::step_view::{StepHead, StepHintButton, StepNotes};
use super::view::{OpenQuestion, StartOverButton, StudentsLinkButton};
use super::view_chunks::CARDS;
use super::{rule_text as texts, text as exercise_text};
use crate::components::reference_view::{section_tag, with_references};
use crate::dom::events::on_enter;
use crate::dom::fields::for_code;
use crate::dom::flow::{Anew, When};
use crate::dom::widgets::Prose;
use crate::state::keymap::Command;
use crate::state::learning::rule_step::FIELD;
use crate::state::page::{Dialog, use_page};
use crate::text::language::{authored, t};

/// The card, if the open run asks for rules. An embed has it only in the layout of an exercise.
#[component]
pub fn RuleTaskCard() -> impl IntoView {
    let page = use_page();
    view! { <When holds=move || has_task(page)>{CARDS.view(|course| (course.rule_task)())}</When> }
}

/// The task, and the reader's work on it.
#[component]
pub(super) fn RuleTask() -> impl IntoView {
    let page = use_page();
    let task = watch_task(page);

    let card = move || {
        page.visit.track();
        let task = task.get()?;
        Some(view! { <TaskParts task /> })
    };
    view! { <Anew view=card /> }
}

#[component]
fn TaskParts(task: Task) -> impl IntoView {
    let page = use_page();
    let Task { digest: _, rules, has_goals, step } = task;

    let verdict = Memo::new(move |_| watch_verdict(page));
    let is_right = Memo::new(move |_| verdict.with(|verdict| verdict.is_right));

    let head = match step.clone() {
        Some(step) => view! {
            <StepHead step is_right>
                <ShareButton is_right />
            </StepHead>
        }
        .into_any(),
        None => view! { <TaskHead has_goals is_right /> }.into_any(),
    };
    let hints = step.as_ref().map(|step| step.chapter.hints.clone());
    let field = |(position, rule): (usize, &Rule)| {
        let is_last = position + 1 == rules.len();
        let hints = hints.clone();
        view! {
            <RuleField rule=*rule position>
                {is_last
                    .then(|| {
                        view! {
                            <CheckButton />
                            {hints.map(|hints| view! { <StepHintButton hints /> })}
                        }
                    })}
            </RuleField>
        }
    };
    let reasons = StoredValue::new(rules.clone());
    let can_start_over = move || {
        page.version.track();
        let run = page.scenario();
        run.is_attempt() && exercise(page).is_some_and(|exercise| exercise.rules != run.rules || !run.is_intact())
    };

    view! {
        <section class="lesson" id="rule-step" aria-labelledby="rule-step-name">
            {head}
            {rules.iter().enumerate().map(field).collect_view()}
            <div>
                <p
                    id="rule-step-says"
                    role="status"
                    data-right=move || verdict.with(Verdict::sign).map(|it| it.to_string())
                >
                    {move || t(verdict.get().says)}
                </p>
                <When holds=move || is_right.get()>{reasons.get_value().into_iter().map(reason).collect_view()}</When>
            </div>
            <When holds=move || !has_goals>
                <OpenQuestion />
            </When>
            {step.map(|step| view! { <StepNotes step is_right /> })}
            <RuleWords rules=rules.clone() />
            <When holds=move || !has_goals>
                <div class="with">
                    <StudentsLinkButton />
                    <When holds=can_start_over>
                        <StartOverButton class="small" />
                    </When>
                </div>
            </When>
        </section>
    }
}

/// The title and the task of an exercise that is no step of the course.
#[component]
fn TaskHead(has_goals: bool, is_right: Memo<bool>) -> impl IntoView {
    let page = use_page();
    // A counterexample lacks the task.
    let about = Memo::new(move |_| {
        page.version.track();
        exercise(page).map(|exercise| exercise.about).unwrap_or_default()
    });
    let task = move || {
        let about = about.get();
        let task = t(Text::sentences(about.iter().cloned().map(Text::from)));
        (!has_goals && !about.is_empty()).then(|| view! { <p>{with_references(task)}</p> })
    };
    let title = move || if has_goals { t(texts::YOUR_RULE) } else { authored(page.title_or(exercise_text::TASK)) };

    view! {
        <div class="lesson-head">
            <h2 id="rule-step-name">
                <span>{title}</span>
            </h2>
            {(!has_goals).then(|| view! { <ShareButton is_right /> })}
        </div>
        <Anew view=task />
    }
}

/// The button that hands in a right rule.
#[component]
fn ShareButton(is_right: Memo<bool>) -> impl IntoView {
    let page = use_page();
    let is_solution = move || is_right.get() && !work(page).with(|work| work.shows_other);
    view! {
        <When holds=move || is_solution() && page.embed_options.allows(Command::Share)>
            <button id=SHARE class="small" on:click=move |_| page.open_dialog(Dialog::Share)>
                {t(exercise_text::SHARE)}
            </button>
        </When>
    }
}

/// The meaning of a rule, and its field. Its children follow the field.
#[component]
fn RuleField(rule: Rule, position: usize, children: Children) -> impl IntoView {
    let page = use_page();
    let id = if position == 0 { FIELD.to_owned() } else { format!("{FIELD}-{position}") };
    let typed = move || line_of(&watch_draft(page), position).to_owned();
    let has_mistake = move || work(page).with(|work| work.draft.is_some()) && read(rule, &typed()).is_err();

    let edit = move |event| {
        let draft = untrack(|| watch_draft(page));
        let line = |other| if other == position { event_target_value(&event) } else { line_of(&draft, other).into() };
        let lines: Vec<String> = (0..page.scenario().rules_to_write.len()).map(line).collect();
        type_rules(page, Some(lines.join("\n")));
    };

    view! {
        <small>
            <Prose words=rule.row().means />
        </small>
        <div class="why-row rule-row">
            <label class="rule">
                <code>{format!("{} =", rule.name())}</code>
                <input
                    use:for_code
                    id=id
                    aria-describedby="rule-step-says"
                    aria-invalid=move || has_mistake().to_string()
                    prop:value=typed
                    on:input=edit
                    on:keydown=on_enter(move || check_draft(page))
                />
            </label>
            {children()}
        </div>
    }
}

#[component]
fn CheckButton() -> impl IntoView {
    let page = use_page();
    view! {
        <button class="primary" on:click=move |_| check_draft(page)>
            {t(texts::CHECK)}
        </button>
    }
}

/// Returns the reason why Raft needs a rule.
fn reason(rule: Rule) -> impl IntoView {
    view! {
        <p>
            <span>{t(rule.row().why)}</span>
            " "
            {section_tag(rule.row().section)}
        </p>
    }
}

/// The words that the expressions can have.
#[component]
fn RuleWords(rules: Vec<Rule>) -> impl IntoView {
    let list = |rule| {
        let items = words(rule).into_iter().map(|word| {
            view! {
                <li>
                    <code>{word}</code>
                </li>
            }
        });
        view! { <ul class="rule-words">{items.collect_view()}</ul> }
    };
    view! {
        <div>
            <small>{t(texts::WORDS)}</small>
            {rules.into_iter().map(list).collect_view()}
        </div>
    }
}

//! The parts that a step of the course "Write Raft" adds to the card of its exercise: the ways to other steps, hints,
//! and after a right rule the question in which run a *nearly right* rule fails.

use leptos::prelude::*;
use raft_sim_scenario::Scenario;

use super::rule_task::choices;
use super::rule_text as texts;
use super::rule_work::work;
use super::step::{NEXT, Step, exercise, leave, show_failure};
use crate::components::done_sign::DoneSign;
use crate::dom::flow::{Anew, When};
use crate::dom::widgets::CloseButton;
use crate::state::learning::course::{Chapter, Nearly};
use crate::state::learning::quiz::Mark;
use crate::state::learning::rule_step::go;
use crate::state::learning::{progress, quiz_text};
use crate::state::page::use_page;
use crate::text::language::{authored, t};

/// Must equal the number of hints that each step has in the course.
const HINTS_PER_STEP: usize = 3;

/// The name of a step, its children, and the ways to other steps.
#[component]
pub(super) fn StepHead(step: Step, is_right: Memo<bool>, children: Children) -> impl IntoView {
    let page = use_page();
    let Step { name, number, count, chapter } = step;
    // A check has stored the progress before it changes the verdict.
    let is_done = move || {
        is_right.track();
        progress::done().has(name)
    };

    let previous = (number > 1).then(|| {
        view! {
            <button class="small" on:click=move |_| go(page, number - 1)>
                {t(texts::PREVIOUS)}
            </button>
        }
    });
    let next = (number < count).then(|| {
        let class = move || if is_right.get() { "small primary" } else { "small" };
        view! {
            <button id=NEXT class=class on:click=move |_| go(page, number + 1)>
                {t(texts::NEXT)}
            </button>
        }
    });

    view! {
        <div class="lesson-head">
            <h2 id="rule-step-name">
                <small>{t(texts::step(number, count))}</small>
                " "
                <span>{authored(&chapter.title)}</span>
                <When holds=is_done>
                    <DoneSign />
                </When>
            </h2>
            {children()}
            {previous}
            {next}
            <CloseButton name=texts::LEAVE close=move || leave(page) />
        </div>
    }
}

/// The texts of a step below the verdict.
#[component]
pub(super) fn StepNotes(step: Step, is_right: Memo<bool>) -> impl IntoView {
    let page = use_page();
    let is_last = step.is_last();
    let Chapter { hints, nearly, .. } = step.chapter;
    let Scenario { about, rules, .. } = exercise(page).unwrap_or_default();
    let about = about.join(" ");

    view! {
        <When holds=move || is_last && is_right.get()>
            <p>{t(texts::ALL_DONE)}</p>
        </When>
        <StepHint hints />
        <NearlyRightQuestion nearly is_right />
        // The text describes the run with the given rule.
        <When holds=move || page.watch(|playback| playback.scenario().rules == rules)>
            <p>{authored(&about)}</p>
        </When>
    }
}

/// The question after a right rule: a run in which a rule that is nearly right fails.
#[component]
fn NearlyRightQuestion(nearly: Nearly, is_right: Memo<bool>) -> impl IntoView {
    let page = use_page();
    let is_asked = !nearly.rule.is_empty();
    let nearly = StoredValue::new(nearly);
    let work = work(page);

    let guess = move |run: String| {
        // The course lists the failing run first.
        let is_right = run == nearly.read_value().runs[0];
        view! { <GuessButton run is_right /> }
    };
    let show = move |_| show_failure(page, &nearly.get_value().rule);

    view! {
        <div>
            <When holds=move || is_asked && is_right.get()>
                <div>
                    <p id="rule-nearly">{t(texts::NEARLY)} " " <code>{nearly.get_value().rule}</code></p>
                    <div class="answers" role="group" aria-labelledby="rule-nearly">
                        {nearly.with_value(choices).into_iter().map(guess).collect_view()}
                    </div>
                    <div role="status">
                        <When holds=move || work.with(|work| work.guess.is_some())>
                            <p>
                                {authored(nearly.get_value().because)} " " <button class="small" on:click=show>
                                    {t(texts::SHOW)}
                                </button>
                            </p>
                        </When>
                    </div>
                </div>
            </When>
        </div>
    }
}

/// The button of a run that the reader can expect to fail.
#[component]
fn GuessButton(run: String, is_right: bool) -> impl IntoView {
    let work = work(use_page());
    let run = StoredValue::new(run);
    let is_chosen = move || work.with(|work| work.guess == Some(run.get_value()));
    let mark = move || match work.with(|work| work.guess.is_some()) {
        true if is_right => Mark::Right,
        true if is_chosen() => Mark::Wrong,
        true => Mark::Other,
        false => Mark::Open,
    };

    view! {
        <button
            data-right=move || (mark() == Mark::Right).to_string()
            data-wrong=move || (mark() == Mark::Wrong).to_string()
            aria-pressed=move || is_chosen().to_string()
            disabled=move || mark() != Mark::Open
            on:click=move |_| work.update(|work| work.guess = Some(run.get_value()))
        >
            {authored(run.get_value())}
            {move || t(quiz_text::sign(mark()))}
        </button>
    }
}

/// The button that shows the next hint. After the last one, it begins again.
#[component]
pub(super) fn StepHintButton(hints: Vec<String>) -> impl IntoView {
    let page = use_page();
    let count = hints.len();
    let next = move || work(page).with(|work| work.hints % HINTS_PER_STEP);

    let show = move |_| {
        let index = untrack(next);
        if let Some(hint) = hints.get(index) {
            page.announcement.set(hint.clone().into());
            work(page).update(|work| work.hints = index + 1);
        }
    };

    view! { <button on:click=show>{move || t(texts::hint(next() + 1, count))}</button> }
}

/// The last hint that the reader has asked for. It stays while they type.
#[component]
fn StepHint(hints: Vec<String>) -> impl IntoView {
    let work = work(use_page());
    let number = Memo::new(move |_| work.with(|work| work.hints));
    let hint = move || {
        let hint = hints.get(number.get().checked_sub(1)?)?;
        Some(view! { <p id="rule-hint">{authored(hint)}</p> })
    };
    view! { <Anew view=hint /> }
}

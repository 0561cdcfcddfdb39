//! The card under the picture while the run waits: a text or a question of the scenario.

use leptos::prelude::*;
use raft_sim_scenario::text::Text;

use super::counterfactual::CounterfactualOffer;
use super::text as exercise_text;
use super::view_chunks::TOOLS;
use super::writing_view::WrittenAnswer;
use crate::components::sentence::{PointingSentence, Sentence};
use crate::dom::direction::directed;
use crate::dom::flow::{Repeat, When};
use crate::signal::WithSome as _;
use crate::state::keymap::Command;
use crate::state::learning::quiz::{Asked, Halt, Mark, ProgramHalt};
use crate::state::learning::quiz_text as texts;
use crate::state::page::{Page, use_page};
use crate::state::playback::Playback;
use crate::text::common;
use crate::text::language::{t, verbatim};

/// The look of the button that ends the wait.
#[derive(Clone, PartialEq)]
struct ResumeButton {
    class: &'static str,
    label: &'static str,
}

/// The card with a text or a question of the scenario.
#[component]
pub fn QuizCard() -> impl IntoView {
    let page = use_page();
    let asked = present_question(page);
    let text = move || halt_text(page);
    // Only the error of a program has several lines.
    let has_traceback = move || text().contains('\n');

    let is_unanswered = move || asked.with_some(|asked| !asked.given);
    let verdict = Memo::new(move |_| asked.with_some(Asked::verdict));
    let reason = move || asked.with_some(Asked::reason).unwrap_or_default();
    // The server that the reader has wrongly named as the leader.
    let wrong_leader = move || asked.with_some(Asked::not_leader);
    let resume = Memo::new(move |_| {
        if is_unanswered() {
            // A typed answer is a part of the run already.
            let has_typed = asked.with_some(|asked| asked.written().is_some_and(|text| !text.is_empty()));
            ResumeButton { class: "quiet", label: if has_typed { common::CONTINUE } else { texts::SKIP } }
        } else if asked.with(Option::is_none) && page.watch(is_readers_turn) {
            ResumeButton { class: "", label: exercise_text::LET_RUN }
        } else {
            ResumeButton { class: "primary", label: common::CONTINUE }
        }
    });

    let why_not = move |_| {
        if let Some(id) = untrack(wrong_leader) {
            page.ask_about_server(id);
        }
    };

    view! {
        <div class="stop-card">
            <span role="status" id="stop-says" class=move || if has_traceback() { "traceback" } else { "" }>
                <PointingSentence text=move || Text::from(text()) />
            </span>
            <When holds=move || asked.with(Option::is_some)>
                <QuizAnswers asked />
            </When>
            <When holds=move || is_unanswered() && asked.with_some(Asked::wants_all)>
                <GiveAnswersButton asked />
            </When>
            <span class="verdict" role="status">
                {move || t(verdict.get().unwrap_or_default())}
            </span>
            <span class=move || if reason().is_empty() { "reason" } else { "reason given" } role="status">
                <When holds=move || !reason().is_empty()>
                    <PointingSentence text=reason />
                </When>
            </span>
            <When holds=move || page.embed_options.allows(Command::Why) && wrong_leader().is_some()>
                <button on:click=why_not>{move || t(wrong_leader().map(texts::why_not).unwrap_or_default())}</button>
            </When>
            {(!page.embed_options.readonly).then(|| view! { <CounterfactualOffer asked /> })}
            // The buttons with the answers come before this one.
            <When holds=move || !page.watch(Playback::has_program_ended)>
                <button class=move || resume.get().class on:click=move |_| page.change(Playback::skip)>
                    {move || t(resume.get().label)}
                </button>
            </When>
        </div>
    }
}

fn halt_text(page: Page) -> String {
    page.halt.with(|halt| match halt {
        Some(Halt::Said(text)) => text.clone(),
        Some(Halt::Asked(asked)) => asked.quiz.question.clone(),
        Some(Halt::Program(halt)) => program_text(page, halt),
        Some(Halt::Violated) | None => String::new(),
    })
}

/// Returns the reason why a run with a program waits. The tools have opened that run, so they are usually here.
fn program_text(page: Page, halt: &ProgramHalt) -> String {
    TOOLS.with(|_| ());
    let Some(tools) = TOOLS.track() else { return String::new() };
    page.read(|playback| (tools.program_halt)(halt, playback.world().problem())).into()
}

/// Returns true after the last step of an exercise. The reader has to act then, and merely going on can miss the goal.
fn is_readers_turn(playback: &Playback) -> bool {
    let scenario = playback.scenario();
    !scenario.goals.is_empty() && playback.run().steps_done() == scenario.steps.len()
}

fn present_question(page: Page) -> Memo<Option<Asked>> {
    Memo::new(move |_| {
        page.halt.with(|halt| match halt {
            Some(Halt::Asked(asked)) => Some(asked.clone()),
            _ => None,
        })
    })
}

/// The question of a stop in the viewer. The verdict takes the place of the answers, so that the picture keeps its
/// room.
#[component]
pub fn StoryQuestion() -> impl IntoView {
    let page = use_page();
    let asked = present_question(page);
    let has_answers = move || asked.with_some(|asked| !asked.given || asked.written().is_some());

    view! {
        <When holds=move || asked.with(Option::is_some)>
            <div class="story-question" class:is-answered=move || !has_answers()>
                <p id="stop-says">
                    <Sentence text=move || Text::from(asked.with_some(|asked| asked.quiz.question.clone())) />
                </p>
                <When holds=has_answers>
                    <QuizAnswers asked />
                </When>
                <When holds=move || has_answers() && asked.with_some(Asked::wants_all)>
                    <GiveAnswersButton asked />
                </When>
                <p class="story-verdict" hidden=move || !asked.with_some(|asked| asked.given)>
                    <b>{move || t(asked.with_some(Asked::verdict).unwrap_or_default())}</b>
                    " "
                    <Sentence text=move || asked.with_some(Asked::reason).unwrap_or_default() />
                    " "
                    {(!page.is_embed).then(|| view! { <CounterfactualOffer asked /> })}
                </p>
            </div>
        </When>
    }
}

/// The answers to choose from, or the field for a written one.
#[component]
pub fn QuizAnswers(asked: Memo<Option<Asked>>) -> impl IntoView {
    let count = move || asked.with_some(|asked| asked.answers().len());
    view! {
        <span class="answers" role="group" aria-labelledby="stop-says" aria-describedby="stop-how">
            <span class="how" id="stop-how">
                {move || t(asked.with_some(Asked::instruction))}
            </span>
            <Repeat count let:index>
                <AnswerButton asked index />
            </Repeat>
            <WrittenAnswer asked />
        </span>
    }
}

/// The button of one answer.
#[component]
fn AnswerButton(asked: Memo<Option<Asked>>, index: usize) -> impl IntoView {
    let page = use_page();
    let mark = move || asked.with(|asked| asked.as_ref().map_or(Mark::Open, |asked| asked.mark(index)));
    let text = move || {
        let text = asked.with_some(|asked| asked.labels().into_iter().nth(index));
        t(text.unwrap_or_default()) + texts::sign(mark())
    };
    let rank = move || asked.with_some(|asked| asked.rank(index));

    view! {
        <button
            data-right=move || (mark() == Mark::Right).to_string()
            data-wrong=move || (mark() == Mark::Wrong).to_string()
            aria-pressed=move || asked.with_some(|asked| asked.picked.contains(&index)).to_string()
            disabled=move || mark() != Mark::Open
            class=move || if mark() == Mark::Open { "" } else { "spent" }
            on:click=move |_| page.answer(index)
        >
            {move || verbatim(rank().map(texts::rank).unwrap_or_default())}
            {move || directed(verbatim(text()))}
        </button>
    }
}

/// The button that submits the selected answers.
#[component]
pub fn GiveAnswersButton(asked: Memo<Option<Asked>>) -> impl IntoView {
    let page = use_page();
    let is_empty = move || asked.with(|asked| asked.as_ref().is_none_or(|asked| asked.picked.is_empty()));
    view! {
        <button class="primary" disabled=is_empty on:click=move |_| page.change(Playback::submit_answer)>
            {t(texts::GIVE)}
        </button>
    }
}

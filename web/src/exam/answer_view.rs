//! The fields in which a student answers a question.

use leptos::prelude::*;
use raft_sim_classroom::possible_logs::exam::{AnswerField, Question};
use raft_sim_scenario::text::Text;

use super::paper_view::{ExamQuestion, UP_TO};
use super::{practice_text, text as texts};
use crate::dom::flow::When;
use crate::text::language::{t, verbatim};

/// A question that the student can answer.
#[component]
pub fn OpenQuestion(
    /// Its position on the sheet, from 0.
    position: usize,
    question: Question,
    /// The answer as one number, in the encoding of its [`AnswerField`].
    answer: Signal<Option<usize>>,
    choose: Callback<Option<usize>>,
    /// True once the student may see which boxes are right.
    #[prop(optional, into)]
    is_checked: Signal<bool>,
) -> impl IntoView {
    let field = StoredValue::new(question.field.clone());
    let kind = if matches!(question.field, AnswerField::OneOf(_)) { "radio" } else { "checkbox" };

    let boxes = question.field.boxes().into_iter().enumerate().map(|(box_index, words)| {
        let is_ticked =
            move || answer.get().is_some_and(|answer| field.with_value(|field| field.is_ticked(answer, box_index)));
        let click = move |_| choose.run(field.with_value(|field| field.clicked(answer.get_untracked(), box_index)));
        let is_right = question.field.is_ticked(question.right, box_index);

        view! {
            <label>
                <input type=kind name=format!("question-{position}") prop:checked=is_ticked on:change=click />
                <span>{words}</span>
                <AnswerMark is_right is_chosen=Signal::derive(is_ticked) is_checked />
            </label>
        }
    });

    let choices = match question.field {
        AnswerField::Index(last) => view! { <IndexField last answer choose /> }.into_any(),
        _ => boxes.collect_view().into_any(),
    };

    view! { <ExamQuestion position question choices /> }
}

/// The mark beside a box of a checked answer: on each right one, and on each wrong one that the student chose.
#[component]
pub fn AnswerMark(is_right: bool, is_chosen: Signal<bool>, is_checked: Signal<bool>) -> impl IntoView {
    view! {
        <When holds=move || is_checked.get() && (is_right || is_chosen.get())>
            <b class="answer-mark" data-right=is_right.to_string()>
                {t(if is_right { practice_text::RIGHT_BOX } else { practice_text::WRONG_BOX })}
            </b>
        </When>
    }
}

/// The field for an index. Any other text is no answer, and gets an error.
#[component]
fn IndexField(last: usize, answer: Signal<Option<usize>>, choose: Callback<Option<usize>>) -> impl IntoView {
    let typed = RwSignal::new(String::new());
    let parse_index = move |text: &str| text.trim().parse().ok().filter(|index| *index <= last);

    // The answer of a link or of another tab replaces the typed text.
    let shown = Memo::new(move |_| match typed.get() {
        text if parse_index(&text) == answer.get() => text,
        _ => answer.get().map(|index| index.to_string()).unwrap_or_default(),
    });
    let error = move || match shown.get() {
        text if answer.get().is_none() && !text.trim().is_empty() => texts::no_index(&text, last),
        _ => Text::default(),
    };

    let edit = move |event| {
        let text = event_target_value(&event);
        choose.run(parse_index(&text));
        typed.set(text);
    };

    view! {
        <label>
            {verbatim(UP_TO)}
            <input type="text" inputmode="numeric" size="3" prop:value=move || shown.get() on:input=edit />
        </label>
        <p class="warm" role="alert">
            {move || t(error())}
        </p>
    }
}

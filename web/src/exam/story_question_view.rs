//! The fields of a question from a library story, below its captions and its picture.

use leptos::prelude::*;
use raft_sim_explain::storyboard::Walk;
use raft_sim_picture::{Arrangement, Picture, Seating, View};
use raft_sim_scenario::Answer;

use super::answer_view::AnswerMark;
use super::story_question::{StoryQuestion, description, moment};
use crate::drawing::still::WidePicture;
use crate::text::language::in_language;

/// The smallest height of the picture. It grows with its rows.
const MIN_HEIGHT: f64 = 260.0;

/// The width of the picture until its box is measured.
const MIN_WIDTH: f64 = 280.0;

/// A question that the student can answer.
#[component]
pub fn OpenStoryQuestion(
    question: StoryQuestion,
    chosen: RwSignal<Option<usize>>,
    is_checked: Signal<bool>,
) -> impl IntoView {
    let walk = StoredValue::new_local(question.walk());
    let picture = Box::new(move |width| walk.with_value(|walk| draw(walk, width)));
    let sentences = Box::new(move || walk.with_value(description));

    let choice = |(position, answer): (usize, &Answer)| {
        let is_chosen = Signal::derive(move || chosen.get() == Some(position));
        let is_right = position == question.right;
        view! {
            <label>
                <input
                    type="radio"
                    name="story-question"
                    prop:checked=move || is_chosen.get()
                    on:change=move |_| chosen.set(Some(position))
                />
                <span>{translated(&answer.text)}</span>
                <AnswerMark is_right is_chosen is_checked />
            </label>
        }
    };

    view! {
        <div class="practice-scene">
            {question.scene.iter().map(|caption| view! { <p>{translated(caption)}</p> }).collect_view()}
            <WidePicture picture sentences />
        </div>
        <fieldset>
            <legend>{translated(&question.quiz.question)}</legend>
            <div class="exam-choices">
                {question.quiz.answers.listed().iter().enumerate().map(choice).collect_view()}
            </div>
        </fieldset>
    }
}

/// Translates a text of the story, without inserting the server names of the run that is open behind the dialog.
pub fn translated(text: &str) -> String {
    in_language(text.to_owned().into())
}

fn draw(walk: &Walk, width: f64) -> Picture {
    let moment = moment(walk);
    let mut view = View::new(width.max(MIN_WIDTH), MIN_HEIGHT, Arrangement::Rows);
    view.is_exam = true;
    view.has_key = false;
    view.has_facts = false;
    view.translate = in_language;
    view.height = Seating::of(&moment, &view).height;

    raft_sim_picture::picture(&moment, &view)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_sides_of_a_partition_keep_their_released_words() {
        let question = StoryQuestion::draw(0).into_iter().find(|it| it.chapter == "returning-server");
        let drawn = draw(&question.expect("a question about pre-vote").walk(), 700.0);
        let sizes = drawn.labels().into_iter().filter(|(label, _)| label.name == "majority");
        let words: Vec<_> = sizes.map(|(label, _)| label.words.as_str()).collect();
        assert_eq!(words, ["4 of 5 · a majority", "1 of 5 · no majority"]);
    }
}

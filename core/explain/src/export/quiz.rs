//! A question in print, where the reader can neither see its buttons nor press them.

use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Answers, Quiz, Scenario};

use crate::storyboard::{StopText, Walk};

/// Returns the answers that a question offers, in the words of `say`. Their order does not show the right one.
pub fn choices(quiz: &Quiz, say: &dyn Fn(Text) -> String) -> Vec<String> {
    let mut choices: Vec<String> = match &quiz.answers {
        Answers::Run(_) => [true, false].map(|is_yes| say(yes_or_no(is_yes))).into(),
        answers => answers.listed().iter().map(|answer| say(answer.text.clone().into())).collect(),
    };
    if matches!(quiz.answers, Answers::Order(_)) {
        raft_core::compact::sort(&mut choices);
    }
    choices
}

/// Returns the right answer with its reason. `outcome` is the answer of the run, if the run decides.
pub fn answer(quiz: &Quiz, outcome: Option<bool>, reason: &str) -> Text {
    let listed = quiz.answers.listed().iter().filter(|answer| answer.right);
    let right = listed.map(|answer| Text::from(answer.text.clone())).chain(outcome.map(yes_or_no));
    let list = right.reduce(|list, next| text!("{list}, {s}", list, s = next));
    let sentence = list.map(|answer| text!("The answer is: {answer}.", answer)).unwrap_or_default();
    Text::sentences([sentence, String::from(reason).into()])
}

/// Returns the answer to the question of a story's stop with an index; empty if there is none.
pub(super) fn answer_at(story: &Arc<Scenario>, index: usize, stop: &StopText) -> Text {
    let Some(quiz) = &stop.question else { return Text::default() };
    // The walk of an export can go on beyond the story's end, but the question is only about the story.
    let outcome = stop.condition().and_then(|condition| Walk::at_stop(story, index + 1).comes_true(condition));
    answer(quiz, outcome, &stop.reason)
}

/// Returns a text that ends with a question, followed by its choices unless these are only yes and no.
pub(super) fn with_choices(text: Text, quiz: Option<&Quiz>, say: &dyn Fn(Text) -> String) -> String {
    let needs_choices = |quiz: &&Quiz| quiz.answers.listed().iter().any(|it| it.text != "Yes" && it.text != "No");
    match quiz.filter(needs_choices) {
        Some(quiz) => [&say(text), " (", &choices(quiz, say).join(" · "), ")"].concat(),
        None => say(text),
    }
}

fn yes_or_no(is_yes: bool) -> Text {
    if is_yes { text!("Yes") } else { text!("No") }
}

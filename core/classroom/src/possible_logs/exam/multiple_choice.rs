//! A question about logs that offers its answers with letters, before it goes onto a sheet.

use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use super::super::{LogTable, Logs};
use super::{AnswerField, Misconception, Proof, Question, QuestionKind, wrong_answers};

/// The maximum number of answers that a question offers.
const MAX_CHOICES: usize = 4;

/// A question with its key.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MultipleChoice {
    /// The logs in its picture.
    pub logs: Logs,
    /// The question.
    pub text: String,
    /// Two to four answers, of which one is right.
    pub choices: Vec<Choice>,
    /// The reason for the right answer.
    pub reason: String,
    /// The scenario of a run whose `expect` lines state the right answer. Impossible logs have no run.
    pub proof: Option<String>,
}

/// An answer that a student can choose.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Choice {
    /// Its text.
    pub text: String,
    /// The misconceptions that together lead to this answer. The right answer has none.
    pub mistakes: Vec<Misconception>,
}

impl MultipleChoice {
    /// Returns the position of the right answer in `choices`.
    pub fn right(&self) -> usize {
        self.choices.iter().position(|choice| choice.mistakes.is_empty()).expect("one answer is right")
    }

    /// Returns it as a question of a sheet.
    pub fn into_question(self, kind: QuestionKind) -> Question {
        let wrong = self.choices.iter().map(|choice| choice.mistakes.clone()).enumerate();
        Question {
            kind,
            right: self.right(),
            wrong: wrong.filter(|(_, mistakes)| !mistakes.is_empty()).collect(),
            field: AnswerField::OneOf(self.choices.into_iter().map(|choice| choice.text).collect()),
            table: LogTable { logs: self.logs, ..LogTable::default() },
            text: self.text,
            reason: self.reason,
            proof: self.proof.map_or(Proof::Contradiction, Proof::Run),
        }
    }
}

/// Returns the right answer, then that of `aim`, then other wrong ones; `None` if `aim` has no wrong answer of its own.
pub fn choices(
    aim: Misconception,
    all: &[Misconception],
    answer: &dyn Fn(Option<Misconception>) -> String,
) -> Option<Vec<Choice>> {
    let right = answer(None);
    if answer(Some(aim)) == right {
        return None;
    }

    let mut choices = vec![Choice { text: right, mistakes: Vec::new() }];
    for (mistake, text) in wrong_answers(all, answer) {
        let position = if mistake == aim { 1 } else { choices.len() };
        choices.insert(position, Choice { text, mistakes: vec![mistake] });
    }
    choices.truncate(MAX_CHOICES);
    (choices.get(1)?.mistakes == [aim]).then_some(choices)
}

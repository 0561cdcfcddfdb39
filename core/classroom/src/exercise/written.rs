//! The texts that a reader writes into a solution. Nobody judges them: the results show them to the teacher.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_sim_scenario::{Action, Answers, Scenario};

/// The answers and explanations in a solution.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Written {
    /// The answer to each question of the exercise that takes a text; empty without an answer.
    pub answers: Vec<String>,
    /// The captions, marks and notes that the reader added: `the next leader: S3 has entry 2.`
    pub explanations: Vec<String>,
}

impl Written {
    /// Reads the texts in a solution of an exercise.
    pub(super) fn of(exercise: &Scenario, solution: &Scenario) -> Written {
        // Two questions can have the same words, so each answer is used only once.
        let mut unused: Vec<(&str, &str)> = questions(solution).collect();
        let mut answers = Vec::new();
        for (question, _) in questions(exercise) {
            let answer = match unused.iter().position(|(asked, _)| *asked == question) {
                Some(index) => unused.remove(index).1,
                None => "",
            };
            answers.push(answer.to_string());
        }

        let added_steps = solution.steps.iter().skip(exercise.steps.len());
        Written { answers, explanations: added_steps.flat_map(|step| explanations(&step.actions)).collect() }
    }
}

/// Returns the questions that take a text, with their answers.
pub(super) fn questions(scenario: &Scenario) -> impl Iterator<Item = (&str, &str)> {
    scenario.actions().filter_map(|action| {
        let Action::Ask(quiz) = action else { return None };
        let Answers::Text(answer) = &quiz.answers else { return None };
        Some((&*quiz.question, &**answer))
    })
}

/// Returns the captions and marks of a step. A mark and the note right after it are joined as `mark: note`.
fn explanations(actions: &[Action]) -> Vec<String> {
    let mut all: Vec<String> = Vec::new();
    let mut follows_mark = false;
    for action in actions {
        match (action, all.last_mut()) {
            (Action::Note(text), Some(last)) if follows_mark => last.extend([": ", text]),
            (Action::Mark(text) | Action::Note(text) | Action::Stop { caption: text, .. }, _) => all.push(text.clone()),
            _ => continue,
        }
        follows_mark = matches!(action, Action::Mark(_));
    }
    all
}

//! The texts of questions to the user.

use raft_core::{Index, Position, ServerId, Term, Time};
use raft_sim_engine::programs::checks::Problem;
use raft_sim_scenario::programs::answers::Question;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Predicate, Scenario, format_predicate, text};
use raft_sim_suite::expected::expected;

use super::quiz::{Mark, ProgramHalt};
use crate::text::common::{moment, with_commas};

/// The positive answer to a question about the run.
pub const YES: &str = "Yes";
/// The negative answer.
pub const NO: &str = "No";
/// The response to a right answer.
pub const RIGHT: &str = "Right.";
/// The response to a wrong answer.
pub const WRONG: &str = "Wrong.";
/// The button that continues without an answer.
pub const SKIP: &str = "Continue without an answer";

/// The instruction to select all correct answers.
pub const ALL: &str = "Choose all right answers.";
/// The instruction to order the answers.
pub const ORDER: &str = "Choose the answers in the right order.";
/// The button that submits the answers.
pub const GIVE: &str = "Submit answer";
/// The message after a written answer.
pub const SAVED: &str = "Your answer is part of this run. Its link contains it.";
/// The button that searches for a run in which the wrong answer is correct.
pub const HOW: &str = "Show how this could happen";
/// The note about a run without its script.
pub const UNSCRIPTED: &str =
    "This happens only because of the next steps of the scenario. Without these steps, it does not happen.";

/// Returns the reason why a run with a program waits. `problem` is the one that the run has found.
pub fn program_halt(halt: &ProgramHalt, problem: Option<&Problem>) -> Text {
    match halt {
        ProgramHalt::Mistake => problem.map(mistake).unwrap_or_default(),
        ProgramHalt::Failed(failure) => failure.text.clone(),
        ProgramHalt::Unanswered(question) => no_answer(question),
    }
}

/// Returns the mistake of a program, and what Raft does instead.
fn mistake(problem: &Problem) -> Text {
    let mut sentences = vec![Text::verbatim(problem)];
    if let Some(what) = expected(problem) {
        sentences.push(text!("Raft does this instead: {what}", what));
    }
    Text::sentences(sentences)
}

/// Returns the sentence about an input that only the program could answer.
fn no_answer(question: &Question) -> Text {
    text!(
        "Only {server}'s program knows how the run goes on from here: the recording has no answer to {input}.",
        server = question.server,
        input = Text::verbatim(question.input.in_words())
    )
}

/// Returns the name of a branch in which a condition becomes true, or never does.
pub fn branch(predicate: &Predicate, never: bool) -> Text {
    let condition = Text::verbatim(format_predicate(predicate));
    if never { text!("Never: {condition}", condition) } else { text!("If: {condition}", condition) }
}

/// Returns the position of an answer in an order.
pub fn rank(n: usize) -> String {
    format!("{n}. ")
}

/// Returns the correct order of the answers.
pub fn order_is(answers: &mut dyn Iterator<Item = Text>) -> Text {
    text!("The right order is: {answers}.", answers = with_commas(answers))
}

/// Returns the correct answers.
pub fn right_is(answers: &mut dyn Iterator<Item = Text>) -> Text {
    text!("The right answer is: {answers}.", answers = with_commas(answers))
}

/// Returns an answer as a reader sees it. `5@3` is an entry, unless a request of the scenario has such a value.
pub fn answer_label(answer: &str, scenario: &Scenario) -> Text {
    let has_value =
        |action: &Action| matches!(action, Action::Request { operation, .. } if operation.to_string().contains(answer));

    if let Some((index, term)) = answer.split_once('@')
        && let (Ok(index), Ok(term)) = (index.parse(), term.parse())
        && !scenario.actions().any(has_value)
    {
        return Text::from(Position { index: Index(index), term: Term(term) }).with_positions_in_words();
    }
    answer.to_owned().into()
}

/// Returns the result of a prediction in the run.
pub fn outcome(yes: bool, at: Time) -> Text {
    let moment = moment(at);
    if yes { text!("It happened at {moment}.", moment) } else { text!("It had not happened by {moment}.", moment) }
}

/// Returns the sign after an answer.
pub fn sign(mark: Mark) -> &'static str {
    match mark {
        Mark::Right => " ✓",
        Mark::Wrong => " ✗",
        Mark::Open | Mark::Other => "",
    }
}

/// Returns the button that explains why another server was not elected.
pub fn why_not(server: ServerId) -> Text {
    text!("Why not {server}?", server)
}

//! Questions to the reader: `ask "QUESTION" …`.

use alloc::boxed::Box;
use alloc::string::String;
use alloc::vec::Vec;

use super::ast::{Action, Scenario};
use super::predicate::Predicate;

/// A question to the reader. The run pauses until the reader answers.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Quiz {
    /// The question.
    pub question: String,
    /// The possible answers and the correct ones.
    pub answers: Answers,
}

/// The answers to a question.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Answers {
    /// `S1 S2 (S3 S4)`: a choice in this order. One of the correct answers is enough.
    Choice(Vec<Answer>),
    /// `ask all "…" S1 (S2 S3)`: the reader must choose all correct answers and no other.
    All(Vec<Answer>),
    /// `ask order "…" S2 S1 S3`: the reader must find this order.
    Order(Vec<Answer>),
    /// `= PREDICATE`: yes or no. The answer is yes if the condition becomes true before the next stop or question, or
    /// before the end of the script.
    Run(Box<Predicate>),
    /// `ask text "…" = ANSWER`: the reader writes the answer. Without `=` there is none yet, and the text is empty.
    Text(String),
}

/// One possible answer.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Answer {
    /// Its text, such as a server, a number or words.
    pub text: String,
    /// True if it is correct: answers in parentheses, and all answers that must be ordered.
    pub right: bool,
    /// `{S2 is leader}`: a condition that would make the answer correct.
    pub so: Option<Box<Predicate>>,
}

impl Answers {
    /// Returns the answers that the scenario lists.
    pub fn listed(&self) -> &[Answer] {
        match self {
            Answers::Choice(answers) | Answers::All(answers) | Answers::Order(answers) => answers,
            Answers::Run(_) | Answers::Text(_) => &[],
        }
    }
}

impl Scenario {
    /// Returns the reason for the right answer to a question, if the scenario has one.
    pub fn reason(&self, quiz: &Quiz) -> Option<&str> {
        let asks = |action: &Action| matches!(action, Action::Ask(asked) if **asked == *quiz);
        let mut pairs = self.steps.iter().flat_map(|step| step.actions.windows(2));
        let after_question = &pairs.find(|pair| asks(&pair[0]))?[1];
        after_question.reason()
    }
}

/// Returns true if the character needs no quotation marks in an answer.
pub(crate) fn is_plain(c: char) -> bool {
    c.is_alphanumeric() || matches!(c, '@' | '.' | '-' | '_' | '%' | '+' | '/' | ':' | ',' | '\'')
}

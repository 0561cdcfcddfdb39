//! `ask "QUESTION" S1 S2 (S3)`, `ask all "QUESTION" …`, `ask order "QUESTION" …`, `ask "QUESTION" = PREDICATE` and
//! `ask text "QUESTION"`.

use alloc::boxed::Box;
use alloc::string::String;
use alloc::vec::Vec;

use super::predicate;
use crate::ast::Action;
use crate::error::Problem;
use crate::lex::{Line, Result};
use crate::quiz::{Answer, Answers, Quiz, is_plain};
use crate::{MAX_ANSWER, MAX_ANSWERS, MAX_TEXT, MAX_TITLE};

/// Parses the text after `ask`.
pub(super) fn ask(line: &mut Line<'_>) -> Result<Action> {
    let is_all = line.take_if("all");
    let is_order = !is_all && line.take_if("order");
    let is_text = !is_all && !is_order && line.take_if("text");

    let question = match line.take_quoted(MAX_TITLE)? {
        Some(question) if !question.is_empty() => question,
        _ => return Err(line.error_here(Problem::Expected("a question in \"quotation marks\""))),
    };

    let answers = if is_text {
        Answers::Text(if line.take_if("=") { line.take_text(MAX_TEXT)? } else { String::new() })
    } else if is_order {
        Answers::Order(in_order(line)?)
    } else if is_all {
        Answers::All(choice(line)?)
    } else if line.take_if("=") {
        Answers::Run(Box::new(predicate::parse_watched(line)?))
    } else {
        Answers::Choice(choice(line)?)
    };
    Ok(Action::Ask(Box::new(Quiz { question, answers })))
}

/// Parses a choice of answers. The correct ones have parentheses.
fn choice(line: &mut Line<'_>) -> Result<Vec<Answer>> {
    let mut answers: Vec<Answer> = Vec::new();
    let mut in_parentheses = false;
    let start = *line;
    loop {
        if !in_parentheses && line.take_sign('(') {
            in_parentheses = true;
        } else if in_parentheses && line.take_sign(')') {
            in_parentheses = false;
        } else if !push_answer(line, &mut answers, in_parentheses)? {
            break;
        }
    }

    if in_parentheses {
        return Err(line.error_here(Problem::Expected("a closing \")\" after the right answers")));
    }
    if answers.len() < 2 {
        return Err(line.error_here(Problem::Expected("a second answer such as \"No\"")));
    }
    if !answers.iter().any(|answer| answer.right) {
        return Err(start.error_here(Problem::Expected("the right answers in parentheses")));
    }
    Ok(answers)
}

/// Parses answers that must be put in this order. They have no parentheses and no conditions.
fn in_order(line: &mut Line<'_>) -> Result<Vec<Answer>> {
    let each_is_right = true;
    let mut answers: Vec<Answer> = Vec::new();
    loop {
        let start = *line;
        let has_parenthesis = line.take_sign('(');
        if !has_parenthesis && !push_answer(line, &mut answers, each_is_right)? {
            break;
        }
        if has_parenthesis || answers.iter().any(|answer| answer.so.is_some()) {
            return Err(start.error_here(Problem::Expected("answers in their right order, without parentheses")));
        }
    }

    if answers.len() < 2 {
        return Err(line.error_here(Problem::Expected("a second answer such as \"No\"")));
    }
    Ok(answers)
}

/// Adds the next answer with its optional condition. Returns false at the end of the line.
fn push_answer(line: &mut Line<'_>, answers: &mut Vec<Answer>, right: bool) -> Result<bool> {
    let start = *line;
    let Some(text) = answer(line)? else { return Ok(false) };

    if answers.iter().any(|answer| answer.text == text) {
        return Err(super::with_found(&text, start.error_here(Problem::Twice("the answer"))));
    }
    if answers.len() == MAX_ANSWERS {
        return Err(start.error_here(Problem::TooMany("answers", MAX_ANSWERS)));
    }

    let condition = line.take_braced(|line| predicate::parse_watched(line).map(Box::new))?;
    answers.push(Answer { text, right, so: condition });
    Ok(true)
}

/// Returns the next answer; `None` at the end of the line.
fn answer(line: &mut Line<'_>) -> Result<Option<String>> {
    if let Some(quoted) = line.take_quoted(MAX_ANSWER)? {
        return if quoted.is_empty() {
            Err(line.error_here(Problem::Expected("an answer between the quotation marks")))
        } else {
            Ok(Some(quoted))
        };
    }

    if line.peek().is_none() {
        return Ok(None);
    }
    match line.take_run(is_plain) {
        "" => Err(line.error_here(Problem::Expected("an answer: a word, or words in \"quotation marks\""))),
        word if word.chars().count() > MAX_ANSWER => Err(line.error_here(Problem::TooLong(MAX_ANSWER))),
        word => Ok(Some(word.into())),
    }
}

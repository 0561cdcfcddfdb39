//! The texts of a lesson.

use raft_sim_classroom::lesson::{Detour, PictureFault};
use raft_sim_classroom::mistake::LineMistake;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Answer, text};

use super::course::Course;

/// The button that goes to the next stop at once.
pub const SKIP: &str = "Skip the motion";
/// The button that starts a lesson again.
pub const AGAIN: &str = "Watch again";
/// The button after the last extra, and in the summary.
pub const PLAY: &str = "Play the game";
/// The button that returns to the previous stop.
pub const EARLIER: &str = "← Back";
/// The button after a chapter.
pub const NEXT_CHAPTER: &str = "Next chapter";
/// The button after the summary of part one.
pub const TO_PART_TWO: &str = "Go on to part two";
/// The button after the last summary.
pub const TO_EXTRAS: &str = "Go on to the extras";
/// The button after an extra.
pub const NEXT_EXTRA: &str = "Next extra";
/// The button after the last chapter of a part.
pub const TO_SUMMARY: &str = "See all your rules";

/// The words above a button that switches a rule on.
pub const NEW_RULE: &str = "Switch a rule on:";
/// The words above the rules of a choice.
pub const CHOOSE: &str = "Which rule would you add?";
/// The button after a wrong rule, unless its author has written one.
pub const CHOOSE_AGAIN: &str = "Choose another rule";
/// The button from the end of a wrong rule to its control run.
pub const TO_CONTROL_RUN: &str = "Watch the right rule";
/// The button after a control run.
pub const BACK_TO_CHOICE: &str = "Back to the choice";

/// The button that unfolds the essay of a chapter.
pub const ESSAY: &str = "Chapter summary";
/// The heading of the essay's paragraph about other implementations.
pub const IN_PRACTICE: &str = "In real systems";
/// The advice after a link to an unknown detour.
pub const NO_DETOUR: &str = "This chapter offers no rule with this name. Leave out “&try=…” to open its start.";
/// The words before the answers to a question.
pub const PREDICT: &str = "Predict:";

/// The heading of the rules so far.
pub const RULES: &str = "Your rules";
/// The text in the place of the first rule.
pub const NO_RULES: &str = "None yet. Each chapter adds one.";
/// The heading of the paper's names in the summary.
pub const IN_PAPER: &str = "In Figure 2 of the Raft paper";
/// The same heading for the rules beyond Figure 2.
pub const IN_THESIS: &str = "In the Raft paper and Ongaro's thesis";
/// The link from a chapter to the comparison of the replication modes.
pub const COMPARE: &str = "Compare the three modes";
/// The name of the ways on after the summary.
pub const WHAT_NEXT: &str = "What next";
/// The way to the course in which the user writes rules.
pub const WRITE: &str = "Write Raft";
/// The link to the course as one page.
pub const AS_PAGE: &str = "Read the course as one page";

/// The message about a lesson with a mistake.
pub const UNREADABLE: &str = "This lesson cannot be read.";
/// The advice after a link to an unknown lesson.
pub const NAMED: &str = "No chapter has this name. The course starts at #lesson=one-server.";

/// Returns the heading of a lesson, from 1.
pub fn title(course: &Course, number: usize) -> Text {
    let title = course.chapters[number - 1].title.clone();
    let all = course.chapter_count();
    if number <= all {
        text!("Chapter {n} of {all} · {title}", n = number, all, title)
    } else {
        text!("Extra {n} · {title}", n = number - all, title)
    }
}

/// Returns the text of the button that opens a lesson.
pub fn open(lesson: usize, chapters: usize) -> Text {
    if lesson <= chapters {
        text!("Open chapter {n}", n = lesson)
    } else {
        text!("Open extra {n}", n = lesson - chapters)
    }
}

/// Returns the verdict on a prediction.
pub fn verdict(answer: &Answer, right: &Answer) -> Text {
    if answer.right {
        return text!("✓ You predicted it: {answer}.", answer = answer.text.clone());
    }
    text!(
        "✕ You predicted: {answer}. The answer is: {right}.",
        answer = answer.text.clone(),
        right = right.text.clone()
    )
}

/// Returns the button of a rule that the user has tried.
pub fn tried(detour: &Detour) -> Text {
    let rule = detour.words.clone();
    match detour.price {
        Some(_) => text!("✓ {rule}: works, at a price", rule),
        None => text!("✕ {rule}: failed", rule),
    }
}

/// Returns the line above the captions of a control run.
pub fn right_rule(rule: &str) -> Text {
    text!("The right rule: {rule}", rule = rule.to_owned())
}

/// Returns the word on a thing in the picture that causes a fault.
pub fn fault(fault: PictureFault) -> &'static str {
    match fault {
        PictureFault::Crash(_) => "Crash",
        PictureFault::Destroy(_) => "Destroy it",
        PictureFault::Timeout(_) => "Time out",
        PictureFault::Lose(_) => "Lose it",
        PictureFault::Heal(..) => "Heal here",
        _ => "Cut here",
    }
}

/// Returns the rule at the end of a chapter.
pub fn rule(number: usize, rule: &str) -> Text {
    text!("Your rule {n}: {rule}", n = number, rule = rule.to_owned())
}

/// Returns the place of a chapter's rule in the paper or the thesis. Only part one quotes the paper.
pub fn source(course: &Course, number: usize) -> Text {
    let words = course.chapter(number).map(|chapter| chapter.paper.clone()).unwrap_or_default();
    let is_quote = course.part_of(number) == course.parts.first();
    if is_quote { text!("In the paper: {words}", words) } else { words.into() }
}

/// Returns the advice after a link to an unknown stop.
pub fn so_many_stops(count: usize) -> Text {
    text!("This chapter has the stops 1 to {n}.", n = count)
}

/// Returns a mistake with its line.
pub fn mistake(mistake: &LineMistake) -> Text {
    text!("Line {line}: {error}", line = mistake.line, error = mistake.text.clone())
}

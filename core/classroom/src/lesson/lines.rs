//! The lines that a lesson adds to a scenario: `show`, `press`, `switch` and `only`.

use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_picture::moment::{RaftPart, ShownParts};
use raft_sim_scenario::text::Text;

use super::Button;
use crate::mistake::{LineMistake, first_word};

/// The greatest number of runs of a lesson.
const MOST_RUNS: usize = 9;

/// One run of a lesson as the text of a scenario, which has the line numbers of the lesson.
#[derive(Default)]
pub(super) struct PlainRun {
    pub text: String,
    pub parts: Option<ShownParts>,
    /// The buttons, each with its line.
    pub buttons: Vec<(u32, Button)>,
}

/// Returns true if a text is a scenario with a stop, and with a line that only a lesson has.
pub fn is_lesson(text: &str) -> bool {
    let is_of_lesson = |line: &str| matches!(first_word(line).0, "show" | "press" | "switch" | "only");
    let has_stop = || text.split_whitespace().any(|word| matches!(word, "stop" | "ask" | "note"));
    text.lines().any(is_of_lesson) && has_stop() && raft_sim_scenario::has_opening(text)
}

fn starts_step(statement: &str) -> bool {
    matches!(first_word(statement).0, "at" | "after" | "when")
}

/// Returns the runs that a line names after `only`, from 1, and its statement.
fn runs_of(line: &str) -> (Option<Vec<usize>>, &str) {
    let ("only", mut rest) = first_word(line) else { return (None, line.trim()) };
    let mut runs = Vec::new();
    while let Ok(run) = first_word(rest).0.parse() {
        runs.push(run);
        rest = first_word(rest).1;
    }
    (Some(runs), rest)
}

/// Returns the runs of a lesson: the first one, and one for each `switch`.
pub(super) fn plain_runs(text: &str) -> Result<Vec<PlainRun>, LineMistake> {
    let switches = text.lines().zip(1..).filter(|(line, _)| first_word(runs_of(line).1).0 == "switch");
    if let Some((line, number)) = switches.clone().nth(MOST_RUNS - 1) {
        return Err(LineMistake::new(number, line, text!("a lesson has at most {n} runs", n = MOST_RUNS)));
    }
    let count = switches.count() + 1;
    (1..=count).map(|run| plain_run(text, run, count)).collect()
}

fn plain_run(text: &str, run: usize, count: usize) -> Result<PlainRun, LineMistake> {
    let (mut plain, mut has_step) = (PlainRun::default(), true);
    for (line, number) in text.lines().zip(1..) {
        let wrong = |why: Text| LineMistake::new(number, line, why);
        let (runs, statement) = runs_of(line);
        let is_wrong = |runs: &Vec<usize>| runs.is_empty() || runs.iter().any(|run| !(1..=count).contains(run));
        if runs.as_ref().is_some_and(|runs| is_wrong(runs) || statement.is_empty()) {
            return Err(wrong(text!(
                "\"only\" needs runs from 1 to {count} and a statement, such as \"only 1 bug double-vote\"; each \"switch\" adds a run",
                count
            )));
        }
        let is_own = runs.is_none_or(|runs| runs.contains(&run));
        has_step = if starts_step(statement) { is_own } else { has_step };
        match first_word(statement) {
            _ if !is_own || !has_step => {}
            ("show", words) => plain.parts = Some(parts(plain.parts, words).map_err(wrong)?),
            ("press" | "switch", "") => {
                return Err(wrong(text!("a button needs its words, such as \"press Crash S1\"")));
            }
            ("press", words) => plain.buttons.push((number, Button::Deed(words.into()))),
            ("switch", words) => plain.buttons.push((number, Button::Switch(words.into()))),
            // Spaces keep the columns of mistakes.
            _ => plain.text.extend([&*" ".repeat(line.trim_end().len() - statement.len()), statement]),
        }
        plain.text.push('\n');
    }
    Ok(plain)
}

fn parts(earlier: Option<ShownParts>, words: &str) -> Result<ShownParts, Text> {
    words.split_whitespace().try_fold(earlier.unwrap_or(ShownParts::NONE), |parts, word| {
        let known = RaftPart::ALL.into_iter().find(|(_, name)| *name == word);
        known.map(|(part, _)| parts.with(part)).ok_or_else(|| {
            let all = Text::verbatim(RaftPart::ALL.map(|(_, name)| name).join(", "));
            text!("the picture has no part \"{word}\": write some of {all}", word = Text::verbatim(word), all)
        })
    })
}

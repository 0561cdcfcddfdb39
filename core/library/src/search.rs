//! The search over the catalogue: a question, a name of the paper, a symptom or a pasted line of a log finds the
//! scenario that shows it.
//!
//! A line of a log meets the exact phrases of known problems first. Only a text without such a phrase is compared by
//! its words, in the [`Index`]. If nothing fits, there is no result.

mod index;

use raft_sim_traces::problems::{Phrases, Problem};

use crate::answers::{Answer, first_sentence};
use crate::catalogue::{Entry, entries};

pub use index::Index;
use index::Ranked;

/// The maximum number of lines of a log that the search reads.
const MOST_LINES: usize = 10_000;

/// The maximum number of lines of a question. A longer text is a log.
const QUESTION_LINES: usize = 3;

/// The marks of a line that a server wrote, in small letters.
const LOG_MARKS: [&str; 11] =
    ["[err", "[warn", "[wrn]", "[inf", "[ftl]", "level=", "\"level\":", "raft: ", " e | ", " w | ", " i | "];

/// The products whose failures operators report.
const SERVERS: [&str; 6] = ["etcd", "k3s", "consul", "nomad", "vault", "nats"];

/// The words with which an operator reports a failure.
const FAILURES: [&str; 7] = ["error", "fails", "failed", "unable", "cannot", "can't", "won't"];

/// The words with which a statement says that something does not happen. The index leaves most of them out.
const DENIALS: [&str; 3] = [" not ", "n't ", " never "];

/// The first words of a question.
const ASKING: &str = "why what when how who which where can could do does is are must may should will if";

/// The most words of a text that only names a subject.
const SUBJECT_WORDS: usize = 4;

/// The least [sameness](Ranked::sameness) of a scenario that fits a statement, and a statement about a real failure.
const SAME_STATEMENT: f32 = 0.75;
const SAME_REPORT: f32 = 0.92;

/// All scenarios and answers, ready for questions.
pub struct Library {
    /// The scenarios.
    pub entries: Vec<Entry>,
    index: Index,
    phrases: Phrases,
}

/// A scenario that fits a question.
#[derive(Clone, Copy, Debug)]
pub struct Found<'a> {
    /// The scenario.
    pub entry: &'a Entry,
    /// The answer that its run shows, if there is one and it fits the question.
    pub answer: Option<&'a Answer>,
}

/// A result of the search: a known problem, a scenario, or both.
#[doc(hidden)]
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Hit<'a> {
    /// The problem that a line of the text names.
    pub problem: Option<&'static Problem>,
    /// The scenario. A problem outside Raft has none.
    pub found: Option<Found<'a>>,
    /// False if the scenario has only some words of the question.
    pub fits: bool,
}

impl Library {
    /// Reads all texts. This takes some milliseconds.
    pub fn new() -> Library {
        let entries = entries();
        let index = Index::new(&entries, str::to_owned);
        Library { entries, index, phrases: Phrases::default() }
    }

    /// Returns the scenarios that fit a question, a name of the paper, a symptom or the lines of a log, the best first.
    pub fn ask(&self, question: &str) -> Vec<Found<'_>> {
        self.search(question).into_iter().filter_map(|hit| hit.found).collect()
    }

    /// Returns the known problems that the lines of a text name, or else the scenarios that fit its words.
    #[doc(hidden)]
    pub fn search(&self, text: &str) -> Vec<Hit<'_>> {
        let problems = self.phrases.of_lines(text.lines().take(MOST_LINES));
        if problems.is_empty() && text.trim().lines().count() <= QUESTION_LINES {
            // A scenario shows one cause of a failure, and shared words do not show that it is the reader's cause.
            let small = text.to_lowercase();
            let has = |words: &[&str]| has_any(&small, words);
            let (is_log, is_report) = (has(&LOG_MARKS), has(&FAILURES) && has(&SERVERS));
            let least = least_sameness(&small);
            let hit = |Ranked { place, answer, fits, sameness }| {
                let answer = answer.filter(|_| !is_log && sameness >= least);
                let fits = fits && sameness >= least && (answer.is_some() || !is_log && !is_report);
                Hit { problem: None, found: Some(Found { entry: &self.entries[place], answer }), fits }
            };
            return self.index.hits(text.trim(), |_| true).into_iter().map(hit).collect();
        }
        let hit =
            |problem: &'static Problem| Hit { problem: Some(problem), found: self.answer_to(problem), fits: true };
        problems.into_iter().map(hit).collect()
    }

    fn answer_to(&self, problem: &Problem) -> Option<Found<'_>> {
        let answer = self.index.answer(problem.answer?)?;
        let entry = self.entries.iter().find(|entry| answer.shown_by(entry.shipped.name))?;
        Some(Found { entry, answer: Some(answer) })
    }
}

/// Returns how nearly a scenario must say the same as a text in small letters. A question or a subject needs only its
/// words. A statement, such as the title of a bug report, often has the words of a scenario and means something else.
fn least_sameness(small: &str) -> f32 {
    let first = small.split_whitespace().next().unwrap_or_default();
    let asks = small.trim_end().ends_with('?') || ASKING.split(' ').any(|word| word == first);
    let is_subject = small.split_whitespace().count() <= SUBJECT_WORDS;
    let is_real = has_any(small, &SERVERS);
    let fails = has_any(small, &FAILURES) || has_any(small, &DENIALS);
    match (asks || is_subject, is_real, fails) {
        (true, true, true) | (false, false, false) => SAME_STATEMENT,
        (true, ..) => 0.0,
        (false, ..) => SAME_REPORT,
    }
}

fn has_any(text: &str, words: &[&str]) -> bool {
    words.iter().any(|word| text.contains(word))
}

impl Default for Library {
    fn default() -> Library {
        Library::new()
    }
}

impl Found<'_> {
    /// Returns the answer, or what the scenario shows.
    pub fn text(&self) -> &str {
        self.answer.map_or(first_sentence(&self.entry.about), |answer| answer.text)
    }

    /// Returns the link that opens the run: at the moment that shows the answer, if there is one.
    pub fn link(&self) -> String {
        self.answer.map_or_else(|| format!("#demo={}", self.entry.shipped.name), |answer| answer.moment.link())
    }
}

#[cfg(test)]
mod tests;

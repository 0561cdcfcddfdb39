//! The search over the catalogue: a question, a name of the paper, a symptom or a pasted line of a log finds the
//! scenario that shows it.
//!
//! A line of a log meets the exact phrases of known problems first. Only a text without such a phrase is compared by
//! its words, in the [`Index`]. If nothing fits, there is no result.

mod complaints;
mod index;

use raft_sim_traces::problems::{LogDiagnosis, Phrases, Problem};

use crate::answers::{Answer, first_sentence};
use crate::catalogue::{Entry, entries};
use crate::words::denies;

pub use index::Index;
use index::Ranked;

/// The maximum number of lines of a question. A longer text is a log.
const QUESTION_LINES: usize = 3;

/// The most characters of a quoted line.
const QUOTED: usize = 400;

/// The marks of a line that a server wrote, in small letters.
const LOG_MARKS: [&str; 11] =
    ["[err", "[warn", "[wrn]", "[inf", "[ftl]", "level=", "\"level\":", "raft: ", " e | ", " w | ", " i | "];

/// The products whose failures operators report.
const SERVERS: [&str; 7] = ["etcd", "k3s", "consul", "nomad", "vault", "nats", "jetstream"];

/// The words with which an operator reports a failure.
const FAILURES: [&str; 6] = ["error", "fails", "failed", "loss", "lost", "stuck"];

/// The first words of a question.
const ASKING: &str = "why what when how who which where can could do does is are must may should will";

/// The most words of a text that only names a subject.
const SUBJECT_WORDS: usize = 4;

/// The conditions under which a scenario fits a kind of text, beside the words of this text.
#[derive(Clone, Copy)]
struct Demand {
    /// The least [`Ranked::sameness`].
    sameness: f32,
    /// The least [`Ranked::shared`].
    shared: usize,
}

const QUESTION: Demand = Demand { sameness: 0.0, shared: 0 };
const STATEMENT: Demand = Demand { sameness: 0.8, shared: 0 };
/// A few words of a failure, such as "leader election fails", fit many causes.
const REPORT: Demand = Demand { sameness: 0.92, shared: 4 };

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
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Hit<'a> {
    /// The problem that a line of the text names.
    pub diagnosis: Option<LogDiagnosis>,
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
        let problems = self.phrases.of_lines(text.lines());
        // A frequent question can quote a line of a log.
        let is_frequent = || crate::answers::answers().iter().any(|answer| answer.question == text.trim());
        if (problems.is_empty() || is_frequent()) && text.trim().lines().count() <= QUESTION_LINES {
            return self.by_words(text.trim());
        }
        let hit = |diagnosis: LogDiagnosis| Hit {
            found: self.mechanism(diagnosis.problem),
            diagnosis: Some(diagnosis),
            fits: true,
        };
        problems.into_iter().map(hit).collect()
    }

    /// Returns the scenarios with the words of a text. If none fits, the answer to its complaint comes first.
    fn by_words(&self, text: &str) -> Vec<Hit<'_>> {
        // A scenario shows one cause of a failure, and shared words do not show that it is the reader's cause.
        let small = text.to_lowercase();
        let (is_log, is_report) = (has_any(&small, &LOG_MARKS), fails(&small) && has_any(&small, &SERVERS));
        let demand = demand(&small);
        let hit = |Ranked { place, answer, fits, sameness, shared }| {
            let is_same = sameness >= demand.sameness && shared >= demand.shared;
            let answer = answer.filter(|_| !is_log && is_same);
            let fits = fits && is_same && (answer.is_some() || !is_log && !is_report);
            Hit { diagnosis: None, found: Some(Found { entry: &self.entries[place], answer }), fits }
        };
        let mut hits: Vec<Hit<'_>> = self.index.hits(text, |_| true).into_iter().map(hit).collect();
        let is_open = !is_log && !hits.first().is_some_and(|hit| hit.fits);
        if is_open && let Some(found) = complaints::answer_name(&small).and_then(|name| self.answer(name)) {
            hits.retain(|hit| hit.found.is_none_or(|other| other.entry.shipped.name != found.entry.shipped.name));
            hits.insert(0, Hit { diagnosis: None, found: Some(found), fits: true });
        }
        hits
    }

    /// Returns the scenario of a problem. It comes without an answer, because an answer assumes a known cause.
    fn mechanism(&self, problem: &Problem) -> Option<Found<'_>> {
        let entry = self.entries.iter().find(|entry| Some(entry.shipped.name) == problem.scenario)?;
        Some(Found { entry, answer: None })
    }

    fn answer(&self, name: &str) -> Option<Found<'_>> {
        let answer = self.index.answer(name)?;
        let entry = self.entries.iter().find(|entry| answer.shown_by(entry.shipped.name))?;
        Some(Found { entry, answer: Some(answer) })
    }
}

/// Returns what a scenario needs to fit a text in small letters. A question or a subject needs only its words. A
/// statement, such as the title of a bug report, often has the words of a scenario and means something else.
fn demand(small: &str) -> Demand {
    let first = small.split_whitespace().next().unwrap_or_default();
    let asks = small.contains('?') || small.contains("how to ") || ASKING.split(' ').any(|word| word == first);
    let count = small.split_whitespace().count();
    let is_subject = count <= SUBJECT_WORDS;
    match (asks, has_any(small, &SERVERS), fails(small)) {
        (true, true, true) => STATEMENT,
        (true, ..) => QUESTION,
        // Two words name a subject, such as "packet loss", and report nothing.
        (false, false, true) if count <= 2 => STATEMENT,
        (false, _, true) => REPORT,
        (false, true, false) if is_subject => STATEMENT,
        (false, true, false) => REPORT,
        (false, false, false) if is_subject => QUESTION,
        (false, false, false) => STATEMENT,
    }
}

/// Returns true if a text in small letters tells of a failure.
fn fails(small: &str) -> bool {
    has_any(small, &FAILURES) || denies(small)
}

fn has_any(text: &str, words: &[&str]) -> bool {
    words.iter().any(|word| text.contains(word))
}

impl Default for Library {
    fn default() -> Library {
        Library::new()
    }
}

impl Hit<'_> {
    /// Returns the line of a log that shows the problem, unless it is the only line. A long line loses its middle,
    /// because the innermost error stands at its end.
    pub fn quoted_line(&self, log: &str) -> Option<String> {
        log.trim().lines().nth(1)?;
        let line = log.lines().nth(self.diagnosis.as_ref()?.line as usize - 1)?.trim();
        let line: Vec<char> = line.chars().map(|letter| if letter.is_control() { ' ' } else { letter }).collect();
        Some(match line.len() > QUOTED {
            true => line[..QUOTED / 2].iter().chain(&['…']).chain(&line[line.len() - QUOTED / 2..]).collect(),
            false => line.iter().collect(),
        })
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

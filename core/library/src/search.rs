//! The search over the catalogue: a question, a name of the paper, a symptom or a pasted line of a log finds the
//! scenario that shows it.
//!
//! A text is first matched against the exact phrases of known problems. Only a text without such a phrase is compared
//! by its words, in the [`Index`]. A result either *fits* the text or is only *near* it, and there can be none at all.
//! A text that repeats a question or a title of the library always finds this first.

mod titles;
mod complaints;
mod cues;
mod index;
mod vocabulary;
mod query;
mod overlap;

use raft_sim_traces::problems::{LogDiagnosis, Phrases, Problem};

use crate::answers::{Answer, first_sentence};
use crate::catalogue::{Entry, entries, fixes};
use crate::words::denies;

pub use index::Index;
use index::Ranked;
use titles::{Titled, Titles};
pub use titles::{opening_question, wording};

/// The maximum number of lines of a question. A longer text is a log.
const MAX_QUESTION_LINES: usize = 3;

const MAX_QUOTED_CHARS: usize = 400;

/// The marks of a line that a server wrote, in lowercase.
const LOG_MARKS: [&str; 11] =
    ["[err", "[warn", "[wrn]", "[inf", "[ftl]", "level=", "\"level\":", "raft: ", " e | ", " w | ", " i | "];

/// The products whose failures operators report.
const PRODUCTS: [&str; 7] = ["etcd", "k3s", "consul", "nomad", "vault", "nats", "jetstream"];

/// The words with which an operator reports a failure.
const FAILURES: [&str; 6] = ["error", "fails", "failed", "loss", "lost", "stuck"];

/// The first words of a question.
const QUESTION_STARTS: &str = "why what when how who which where can could do does is are must may should will";

/// The most words of a text that only names a subject.
const MAX_SUBJECT_WORDS: usize = 4;

/// The closeness that a scenario needs to fit one kind of text, besides having enough of its words.
#[derive(Clone, Copy)]
struct Threshold {
    /// The minimum of [`Ranked::sameness`].
    sameness: f32,
    /// The minimum of [`Ranked::shared_words`].
    shared_words: usize,
}

/// A question or a subject needs only its words.
const QUESTION: Threshold = Threshold { sameness: 0.0, shared_words: 0 };
/// A statement, such as the title of a bug report, often has the words of a scenario and means something else.
const STATEMENT: Threshold = Threshold { sameness: 0.8, shared_words: 0 };
/// A few words about a failure, such as "leader election fails", fit many causes.
const REPORT: Threshold = Threshold { sameness: 0.92, shared_words: 4 };

/// All scenarios and answers, ready for questions.
pub struct Library {
    /// The scenarios.
    pub entries: Vec<Entry>,
    /// The stories with a fix. The index lacks them, because each would repeat the result of its faulty story.
    fixes: Vec<Entry>,
    titles: Titles,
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
#[derive(Clone, Debug)]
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
        Library::translated(str::to_owned)
    }

    /// Reads all texts, and the titles and questions also as `translate` gives them in the reader's language.
    pub fn translated(translate: impl Fn(&str) -> String) -> Library {
        let entries = entries();
        let fixes = fixes();
        let titles = Titles::new(&Vec::from_iter(entries.iter().chain(&fixes)), &translate);
        let index = Index::new(&entries, translate);
        Library { entries, fixes, titles, index, phrases: Phrases::default() }
    }

    /// Returns the scenarios that fit a question, a name of the paper, a symptom or the lines of a log, the best first.
    pub fn ask(&self, question: &str) -> Vec<Found<'_>> {
        self.search(question).into_iter().filter_map(|hit| hit.found).collect()
    }

    /// Returns the answers and the scenarios whose question or title a text repeats.
    pub fn titled(&self, text: &str) -> Vec<Found<'_>> {
        let found = |owner| match owner {
            Titled::Answer(name) => self.answer(name),
            Titled::Scenario(name) => {
                let entry = self.entries.iter().chain(&self.fixes).find(|entry| entry.shipped.name == name)?;
                Some(Found { entry, answer: None })
            }
        };

        let mut titled: Vec<Found> = Vec::new();
        for found in self.titles.owners(text).filter_map(found) {
            if found.adds_to(&titled) {
                titled.push(found);
            }
        }
        titled
    }

    /// Returns the known problems that the lines of a text name, or else the scenarios that fit its words.
    pub fn search(&self, text: &str) -> Vec<Hit<'_>> {
        // A title comes before the known problems, because it can quote a line of a log.
        let titled = self.titled(text);
        if !titled.is_empty() {
            let mut others = self.by_words(text.trim());
            others.retain(|hit| hit.found.is_none_or(|found| found.adds_to(&titled)));
            let hit = |found: &_| Hit { diagnosis: None, found: Some(*found), fits: true };
            return titled.iter().map(hit).chain(others).collect();
        }

        let problems = self.phrases.of_lines(text.lines());
        if problems.is_empty() && text.trim().lines().count() <= MAX_QUESTION_LINES {
            return self.by_words(text.trim());
        }

        let hit = |diagnosis: LogDiagnosis| Hit {
            found: self.mechanism(diagnosis.problem),
            diagnosis: Some(diagnosis),
            fits: true,
        };
        problems.into_iter().map(hit).collect()
    }

    /// Returns the scenarios with the words of a text. An answer comes before them if the text has its cues, or is a
    /// known complaint such as "the cluster has no leader" that is bare or fits no scenario.
    fn by_words(&self, text: &str) -> Vec<Hit<'_>> {
        let lowercase = text.to_lowercase();
        let ranking = self.index.rank(text, |_| true).into_iter();

        // A scenario shows one cause of a failure, and shared words do not prove that it is the reader's cause. So no
        // scenario fits a log, and the failure of a product needs one with an answer.
        if has_any(&lowercase, &LOG_MARKS) {
            return ranking.map(|ranked| self.near_hit(&ranked)).collect();
        }
        let needs_answer = mentions_failure(&lowercase) && has_any(&lowercase, &PRODUCTS);

        let threshold = threshold(&lowercase);
        let mut hits = Vec::new();
        for ranked in ranking {
            let is_close = ranked.sameness >= threshold.sameness && ranked.shared_words >= threshold.shared_words;
            if ranked.fits && is_close && (ranked.answer.is_some() || !needs_answer) {
                let found = Found { entry: &self.entries[ranked.scenario], answer: ranked.answer };
                hits.push(Hit { diagnosis: None, found: Some(found), fits: true });
            } else {
                hits.push(self.near_hit(&ranked));
            }
        }

        let best_fits = hits.first().is_some_and(|hit| hit.fits);
        if let Some(found) = overriding_answer(&lowercase, best_fits).and_then(|name| self.answer(name)) {
            hits.retain(|hit| hit.found.is_none_or(|other| other.entry.shipped.name != found.entry.shipped.name));
            hits.insert(0, Hit { diagnosis: None, found: Some(found), fits: true });
        }
        hits
    }

    fn near_hit(&self, ranked: &Ranked) -> Hit<'_> {
        let found = Found { entry: &self.entries[ranked.scenario], answer: None };
        Hit { diagnosis: None, found: Some(found), fits: false }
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

/// Returns the name of the answer that comes before the scenarios with the words of a text.
fn overriding_answer(lowercase: &str, has_fitting_scenario: bool) -> Option<&'static str> {
    // A text that names a product is an operator's.
    let may_be_of_exam = !has_any(lowercase, &PRODUCTS);
    if may_be_of_exam && let Some(name) = cues::subject(lowercase) {
        return Some(name);
    }
    if let Some(complaint) = complaints::find(lowercase)
        && (complaint.is_bare || !has_fitting_scenario)
    {
        return Some(complaint.answer);
    }
    if may_be_of_exam && !has_fitting_scenario { cues::topic(lowercase) } else { None }
}

/// Decides which kind of text this is. The more it resembles an operator's report of a failure, the stricter its
/// threshold is: [`QUESTION`], then [`STATEMENT`], then [`REPORT`].
fn threshold(lowercase: &str) -> Threshold {
    let names_product = has_any(lowercase, &PRODUCTS);
    let is_failure = mentions_failure(lowercase);

    let first_word = lowercase.split_whitespace().next().unwrap_or_default();
    let starts_as_question = QUESTION_STARTS.split(' ').any(|word| word == first_word);
    if starts_as_question || lowercase.contains(['?', '？']) || lowercase.contains("how to ") {
        return if names_product && is_failure { STATEMENT } else { QUESTION };
    }

    let word_count = lowercase.split_whitespace().count();
    let is_subject = word_count <= MAX_SUBJECT_WORDS;
    match (names_product, is_failure) {
        // Two words name a subject, such as "packet loss", and report nothing.
        (false, true) if word_count <= 2 => STATEMENT,
        (_, true) => REPORT,
        (true, false) if is_subject => STATEMENT,
        (true, false) => REPORT,
        (false, false) if is_subject => QUESTION,
        (false, false) => STATEMENT,
    }
}

fn mentions_failure(lowercase: &str) -> bool {
    has_any(lowercase, &FAILURES) || denies(lowercase)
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
    /// because the innermost error is at its end.
    pub fn quoted_line(&self, log: &str) -> Option<String> {
        let is_only_line = log.trim().lines().nth(1).is_none();
        if is_only_line {
            return None;
        }

        let line = log.lines().nth(self.diagnosis.as_ref()?.line as usize - 1)?.trim();
        let line: Vec<char> = line.chars().map(|letter| if letter.is_control() { ' ' } else { letter }).collect();
        if line.len() <= MAX_QUOTED_CHARS {
            return Some(line.iter().collect());
        }

        let start = &line[..MAX_QUOTED_CHARS / 2];
        let end = &line[line.len() - MAX_QUOTED_CHARS / 2..];
        Some(start.iter().chain(&['…']).chain(end).collect())
    }
}

impl Found<'_> {
    /// Returns true if this has a scenario or an answer that the earlier results lack.
    fn adds_to(self, earlier: &[Found<'_>]) -> bool {
        let mut of_same_scenario = earlier.iter().filter(|other| other.entry.shipped.name == self.entry.shipped.name);
        of_same_scenario.all(|other| self.answer.is_some() && self.answer != other.answer)
    }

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

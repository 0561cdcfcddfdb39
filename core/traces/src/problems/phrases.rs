//! The search for the phrases of the table in the lines of a log.
//!
//! A phrase matches only at the start of a word. The phrases are sorted by their *key*, the first three bytes, so each
//! word of a line needs one binary search.

use alloc::vec::Vec;

use raft_sim_scenario::text::Text;

use super::{Advice, Explained, FileLine, Kind, LogEvidence, Problem, all, all_with_clues};

/// The number of bytes of a line that are read.
const MAX_LINE_BYTES: usize = 4_000;
/// A log is called harmless only if it has at most this many unknown lines for each known one.
const MAX_UNKNOWN_PER_KNOWN: usize = 2;

/// A problem that some lines show.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LogDiagnosis {
    /// The problem.
    pub problem: &'static Problem,
    /// The number of its first line whose trouble has not ended, or else of its first line.
    pub line: u64,
    /// Its meaning in this log, as a clause.
    pub meaning: Text,
    /// The other parts of the answer.
    pub advice: Advice,
}

/// All phrases, sorted by their first bytes and then by their ranks.
pub struct Phrases(Vec<Phrase>);

struct Phrase {
    key: [u8; 3],
    /// Of the phrases in a line, the one with the lowest rank counts.
    rank: usize,
    text: &'static str,
    problem: &'static Problem,
}

impl Default for Phrases {
    fn default() -> Phrases {
        let mut phrases = Vec::new();
        for (index, problem) in all_with_clues().enumerate() {
            // Rows have odd ranks, which leaves room for an overriding row just before the row that it overrides.
            let overridden = problem.overrides.and_then(|name| all().position(|other| other.name == name));
            let rank = overridden.map_or(2 * index + 1, |overridden| 2 * overridden);
            for text in problem.phrases.split('|') {
                phrases.extend(key_of(text.as_bytes()).map(|key| Phrase { key, rank, text, problem }));
            }
        }

        phrases.sort_unstable_by_key(|phrase| (phrase.key, phrase.rank, phrase.text));
        Phrases(phrases)
    }
}

impl Phrases {
    /// Returns the problems and clues whose phrases a line has, in the order of their ranks.
    pub(super) fn of_line(&self, line: &str) -> Vec<&'static Problem> {
        let line = &line.as_bytes()[..line.len().min(MAX_LINE_BYTES)];
        let mut found: Vec<&Phrase> = Vec::new();
        let mut was_in_word = false;
        for (offset, byte) in line.iter().enumerate() {
            let is_in_word = byte.is_ascii_alphanumeric();
            if is_in_word && !was_in_word {
                self.add_matches(&line[offset..], &mut found);
            }
            was_in_word = is_in_word;
        }
        found.iter().map(|phrase| phrase.problem).collect()
    }

    /// Adds the phrases with which `text` begins. `found` stays sorted, with one phrase for each rank.
    fn add_matches<'a>(&'a self, text: &[u8], found: &mut Vec<&'a Phrase>) {
        let Some(key) = key_of(text) else { return };
        let first = self.0.partition_point(|phrase| phrase.key < key);
        for phrase in self.0[first..].iter().take_while(|phrase| phrase.key == key) {
            if let Err(index) = found.binary_search_by_key(&phrase.rank, |other| other.rank)
                && begins_with(text, phrase.text)
            {
                found.insert(index, phrase);
            }
        }
    }

    /// Returns the problems that some lines show, the one that explains most first.
    /// Lines that a healthy cluster writes count only if there are no others.
    pub fn of_lines<'a>(&self, lines: impl Iterator<Item = &'a str>) -> Vec<LogDiagnosis> {
        let scan = Scan::new(self, lines);
        let mut diagnoses = scan.diagnoses();
        diagnoses.sort_by_key(|diagnosis| scan.evidence.has_ended(diagnosis.problem, (Scan::FILE, diagnosis.line)));

        let mut explained = Explained::default();
        diagnoses.retain(|diagnosis| explained.insert(diagnosis.problem, &scan.evidence));
        diagnoses
    }
}

/// The problems in the lines of a single file.
struct Scan {
    evidence: LogEvidence,
    /// Each line that names a problem, and then the best anchor of each problem. An *anchor* is a line that shows the
    /// problem together with the lines around it.
    hits: Vec<(&'static Problem, FileLine)>,
    /// False if the answer "this is normal" could hide what unknown lines say.
    may_be_harmless: bool,
}

impl Scan {
    const FILE: usize = 0;

    fn new<'a>(phrases: &Phrases, lines: impl Iterator<Item = &'a str>) -> Scan {
        let mut evidence = LogEvidence::default();
        let mut hits = Vec::new();
        let mut unknown_lines = 0;
        let mut has_unknown_error = false;

        for (line, number) in lines.zip(1..).filter(|(line, _)| !line.trim().is_empty()) {
            let line = &*crate::tidy(line);
            let writer = crate::prefixes::split(line).name;
            let at = (Scan::FILE, number);
            if let Some(problem) = evidence.read(phrases, writer.as_deref(), line, at) {
                hits.push((problem, at));
            } else {
                unknown_lines += 1;
                has_unknown_error = has_unknown_error || is_error(line);
            }
        }
        let may_be_harmless = !has_unknown_error && unknown_lines <= MAX_UNKNOWN_PER_KNOWN * hits.len();

        for problem in all() {
            if let Some(anchor) =
                evidence.anchors(problem).into_iter().min_by_key(|at| evidence.staleness(problem, *at))
            {
                hits.push((problem, anchor));
            }
        }
        Scan { evidence, hits, may_be_harmless }
    }

    /// Returns the problems of the most serious kind that the lines show.
    fn diagnoses(&self) -> Vec<LogDiagnosis> {
        let has_trouble = self.hits.iter().any(|(problem, _)| problem.is_trouble());
        let has_routine = self.hits.iter().any(|(problem, _)| problem.kind == Kind::Routine);
        let is_harmless = !has_trouble && !has_routine && self.may_be_harmless;

        let is_shown = |problem: &&Problem| match problem.kind {
            Kind::Outside | Kind::Trouble => true,
            Kind::Routine => !has_trouble,
            Kind::Harmless | Kind::Clue => is_harmless && !problem.proves.is_empty(),
        };
        self.evidence.ranking().filter(is_shown).filter_map(|problem| self.diagnosis(problem)).collect()
    }

    fn diagnosis(&self, problem: &'static Problem) -> Option<LogDiagnosis> {
        let lines = self.hits.iter().filter(|(other, _)| other.name == problem.name).map(|(_, at)| *at);
        let at @ (_, line) = lines.min_by_key(|at| self.evidence.staleness(problem, *at))?;
        let advice = self.evidence.advice(problem, at, |id| Text::verbatim(id));
        Some(LogDiagnosis { problem, line, meaning: self.evidence.meaning(problem, at), advice })
    }
}

/// Returns true if a line reports an error or a warning.
fn is_error(line: &str) -> bool {
    let lowercase = line.to_ascii_lowercase();
    ["err", "warn", "wrn", "fail", "fatal", "ftl", "panic"].iter().any(|mark| lowercase.contains(mark))
}

fn key_of(text: &[u8]) -> Option<[u8; 3]> {
    text.first_chunk().map(|first: &[u8; 3]| first.map(|byte| byte.to_ascii_lowercase()))
}

/// Returns true if a text starts with a phrase, in any case. `*` skips to the first occurrence of the phrase's next
/// part, and `$` requires the end of the text.
/// No part may be empty, which `build.rs` checks.
fn begins_with(mut text: &[u8], phrase: &str) -> bool {
    for (index, part) in phrase.strip_suffix('$').unwrap_or(phrase).split('*').enumerate() {
        let max_tries = if index == 0 { 1 } else { usize::MAX };
        let mut windows = text.windows(part.len()).take(max_tries);
        let Some(start) = windows.position(|window| window.eq_ignore_ascii_case(part.as_bytes())) else { return false };
        text = &text[start + part.len()..];
    }
    !phrase.ends_with('$') || text.is_empty()
}

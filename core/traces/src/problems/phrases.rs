//! The search for the phrases of the table in the lines of a log.

use alloc::vec::Vec;

use raft_sim_scenario::text::Text;

use super::{Advice, Explained, Kind, LogEvidence, Problem, all, all_with_clues};

/// The number of bytes of a line that are read.
const LONGEST: usize = 4_000;

/// A problem that some lines show.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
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
    start: [u8; 3],
    /// Of the phrases in a line, the one with the lowest rank counts.
    rank: usize,
    text: &'static str,
    problem: &'static Problem,
}

impl Default for Phrases {
    fn default() -> Phrases {
        let of = |(place, problem): (usize, &'static Problem)| {
            let overridden = problem.overrides.and_then(|name| all().position(|other| other.name == name));
            let rank = overridden.map_or(2 * place + 1, |place| 2 * place);
            let phrase = move |text: &'static str| Some(Phrase { start: start(text.as_bytes())?, rank, text, problem });
            problem.phrases.split('|').filter_map(phrase)
        };
        let mut phrases: Vec<Phrase> = all_with_clues().enumerate().flat_map(of).collect();
        phrases.sort_unstable_by_key(|phrase| (phrase.start, phrase.rank, phrase.text));
        Phrases(phrases)
    }
}

impl Phrases {
    /// Returns the problems and clues whose phrases a line has, in the order of their ranks.
    pub(super) fn of_line(&self, line: &str) -> Vec<&'static Problem> {
        let line = &line.as_bytes()[..line.len().min(LONGEST)];
        let mut found: Vec<&Phrase> = Vec::new();
        let mut in_word = false;
        for (at, byte) in line.iter().enumerate() {
            let was_in_word = core::mem::replace(&mut in_word, byte.is_ascii_alphanumeric());
            let Some(first) = (in_word && !was_in_word).then(|| start(&line[at..])).flatten() else { continue };
            let alike = self.0[self.0.partition_point(|phrase| phrase.start < first)..].iter();
            for phrase in alike.take_while(|phrase| phrase.start == first) {
                if let Err(place) = found.binary_search_by_key(&phrase.rank, |other| other.rank)
                    && begins_with(&line[at..], phrase.text)
                {
                    found.insert(place, phrase);
                }
            }
        }
        found.iter().map(|phrase| phrase.problem).collect()
    }

    /// Returns the problems that some lines show, the one that explains most first.
    /// Lines that a healthy cluster writes count only if there are no others.
    pub fn of_lines<'a>(&self, lines: impl Iterator<Item = &'a str>) -> Vec<LogDiagnosis> {
        let (mut named, mut unknown, mut has_unknown_error) = (Vec::new(), 0, false);
        let mut evidence = LogEvidence::default();
        for (line, number) in lines.zip(1..).filter(|(line, _)| !line.trim().is_empty()) {
            let line = &*crate::tidy(line);
            match evidence.read(self, crate::origin::split(line).name.as_deref(), line, (0, number)) {
                Some(problem) => named.push((problem, number)),
                None => (unknown, has_unknown_error) = (unknown + 1, has_unknown_error || is_error(line)),
            }
        }
        // "This is normal" must not hide what the other lines say.
        let is_calm = !has_unknown_error && unknown <= 2 * named.len();
        let anchor = |problem| evidence.anchors(problem).into_iter().min_by_key(|line| evidence.staleness(*line));
        named.extend(all().filter_map(|problem| Some((problem, anchor(problem)?.1))));
        let has = |is: fn(&Problem) -> bool| named.iter().any(|(problem, _)| is(problem));
        let (has_trouble, has_routine) = (has(Problem::is_trouble), has(|problem| problem.kind == Kind::Routine));
        let counts = |problem: &&Problem| match problem.kind {
            Kind::Outside | Kind::Trouble => true,
            Kind::Routine => !has_trouble,
            Kind::Harmless | Kind::Clue => !has_trouble && !has_routine && is_calm && !problem.proves.is_empty(),
        };
        let diagnosis = |problem: &'static Problem| {
            let lines = named.iter().filter(|(other, _)| other.name == problem.name);
            let line = lines.map(|(_, line)| *line).min_by_key(|line| evidence.staleness((0, *line)))?;
            let advice = evidence.advice(problem, (0, line), |id| Text::verbatim(id));
            Some(LogDiagnosis { problem, line, meaning: evidence.meaning(problem, (0, line)), advice })
        };
        let mut all: Vec<LogDiagnosis> = evidence.ranking().filter(counts).filter_map(diagnosis).collect();
        all.sort_by_key(|diagnosis| evidence.has_ended((0, diagnosis.line)));
        let mut explained = Explained::default();
        all.retain(|diagnosis| explained.insert(diagnosis.problem, &evidence));
        all
    }
}

/// Returns true if a line reports an error or a warning.
fn is_error(line: &str) -> bool {
    let small = line.to_ascii_lowercase();
    ["err", "warn", "wrn", "fail", "fatal", "ftl", "panic"].iter().any(|mark| small.contains(mark))
}

fn start(text: &[u8]) -> Option<[u8; 3]> {
    text.first_chunk().map(|first: &[u8; 3]| first.map(|byte| byte.to_ascii_lowercase()))
}

/// Returns true if a text starts with a phrase, in any case.
fn begins_with(mut text: &[u8], phrase: &str) -> bool {
    let start = phrase.strip_suffix('$');
    let is_there = start.unwrap_or(phrase).split('*').enumerate().all(|(nth, part)| {
        let places = text.windows(part.len()).take(if nth == 0 { 1 } else { usize::MAX });
        let end = places.into_iter().position(|words| words.eq_ignore_ascii_case(part.as_bytes()));
        end.map(|at| text = &text[at + part.len()..]).is_some()
    });
    is_there && (start.is_none() || text.is_empty())
}

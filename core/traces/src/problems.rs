//! The known problems of real servers, and the exact phrases by which a line of a log names one. The check of a log and
//! the search of the library use this table.

mod table;

use alloc::vec::Vec;

use raft_sim_scenario::text::Text;

pub use table::PROBLEMS;

/// The number of bytes of a line that are read.
const LONGEST: usize = 4_000;

/// A known problem.
#[derive(PartialEq, Eq, Debug)]
pub struct Problem {
    /// Its name in JSON.
    pub name: &'static str,
    /// The meaning of its lines, as a clause.
    pub means: &'static str,
    /// The name of the answer in the library that says more, if there is one.
    pub answer: Option<&'static str>,
    /// The advice. It is empty if the answer says this.
    advice: &'static str,
    pub(crate) kind: Kind,
    pub(crate) sign: Sign,
    /// Its phrases in small letters, with `|` between them. A phrase starts with a word, and `*` stands for any text.
    phrases: &'static str,
}

/// The weight of a line as an explanation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Kind {
    /// It names a cause outside Raft.
    Outside,
    /// It names another cause, or an effect of one.
    Trouble,
    /// A healthy cluster writes it, too.
    Routine,
    /// It only looks like a problem.
    Harmless,
}

/// The evidence of a line about the end of a leadership.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Sign {
    /// Its writer stops.
    Stops,
    /// The disk or the memory of its writer fails.
    Fails,
    /// The leader transfers its leadership.
    Transfer,
    /// Its writer sent no heartbeats for some time, until this line.
    Stall,
    /// Its writer was slow.
    Slow,
    /// Its writer has no majority.
    NoMajority,
    /// The connection to the peer closed at this time.
    Closed,
    /// Nothing listens at the address of the peer.
    Refused,
    /// The peer does not answer.
    Unreachable,
    /// The peer is connected again.
    Reconnected,
    /// Nothing.
    None,
}

impl Problem {
    /// Returns what to do, and says so if Raft is not at fault. It is empty if only the answer has advice.
    pub fn advice(&self) -> Text {
        let outside = (self.kind == Kind::Outside).then(|| text!("This is no fault of Raft."));
        Text::sentences(outside.into_iter().chain([self.advice.into()]))
    }

    /// Returns true if a healthy cluster does not write its lines.
    pub(crate) fn is_trouble(&self) -> bool {
        matches!(self.kind, Kind::Outside | Kind::Trouble)
    }
}

/// All phrases with the places of their problems in the table, sorted by their first bytes.
pub struct Phrases(Vec<([u8; 3], usize, &'static str)>);

impl Default for Phrases {
    fn default() -> Phrases {
        let of = |(place, problem): (usize, &Problem)| {
            problem.phrases.split('|').filter_map(move |phrase| Some((start(phrase.as_bytes())?, place, phrase)))
        };
        let mut all: Vec<_> = PROBLEMS.iter().enumerate().flat_map(of).collect();
        all.sort_unstable();
        Phrases(all)
    }
}

impl Phrases {
    /// Returns the problem that a line names. Of several, the first one in the table counts.
    pub(crate) fn of_line(&self, line: &str) -> Option<&'static Problem> {
        let line = &line.as_bytes()[..line.len().min(LONGEST)];
        let mut best = PROBLEMS.len();
        let mut in_word = false;
        for (at, byte) in line.iter().enumerate() {
            let was_in_word = core::mem::replace(&mut in_word, byte.is_ascii_alphanumeric());
            let Some(first) = (in_word && !was_in_word).then(|| start(&line[at..])).flatten() else { continue };
            let alike = self.0[self.0.partition_point(|(other, ..)| *other < first)..].iter();
            let mut better = alike.take_while(|(other, place, _)| *other == first && *place < best);
            best = better.find(|(.., phrase)| begins_with(&line[at..], phrase)).map_or(best, |(_, place, _)| *place);
        }
        PROBLEMS.get(best)
    }

    /// Returns the problems that some lines name, the one that explains most first. Lines that a healthy cluster writes
    /// count only if there are no others.
    pub fn of_lines<'a>(&self, lines: impl Iterator<Item = &'a str>) -> Vec<&'static Problem> {
        let named: Vec<&Problem> = lines.filter_map(|line| self.of_line(&super::tidy(line))).collect();
        let has_trouble = named.iter().any(|problem| problem.is_trouble());
        let counts =
            |problem: &&Problem| if has_trouble { problem.is_trouble() } else { problem.kind == Kind::Routine };
        PROBLEMS.iter().filter(|problem| named.iter().any(|other| other.name == problem.name)).filter(counts).collect()
    }
}

fn start(text: &[u8]) -> Option<[u8; 3]> {
    text.first_chunk().map(|first: &[u8; 3]| first.map(|byte| byte.to_ascii_lowercase()))
}

/// Returns true if a text starts with a phrase, in any case.
fn begins_with(mut text: &[u8], phrase: &str) -> bool {
    phrase.split('*').enumerate().all(|(nth, part)| {
        let places = text.windows(part.len()).take(if nth == 0 { 1 } else { usize::MAX });
        let end = places.into_iter().position(|words| words.eq_ignore_ascii_case(part.as_bytes()));
        end.map(|at| text = &text[at + part.len()..]).is_some()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_phrase_names_its_own_problem() {
        let phrases = Phrases::default();
        for problem in &PROBLEMS {
            assert_eq!(PROBLEMS.iter().filter(|other| other.name == problem.name).count(), 1, "{}", problem.name);
            for phrase in problem.phrases.split('|') {
                let line = alloc::format!("[WARN] {} x", phrase.replace('*', " 7 ").to_uppercase());
                assert_eq!(phrases.of_line(&line).map(|found| found.name), Some(problem.name), "{phrase}");
            }
        }
    }

    #[test]
    fn the_line_that_explains_most_comes_first() {
        let phrases = Phrases::default();
        for (lines, expected) in [
            ("prober detected unhealthy status: x509: certificate has expired", &["certificate"][..]),
            (
                "dial tcp 192.0.2.7:2380: connect: connection refused\ncluster ID mismatch",
                &["other-cluster", "refused"],
            ),
            ("a1 is starting a new election at term 4", &["election"]),
            ("a1 is starting a new election at term 4\nslow fdatasync", &["slow-disk"]),
            ("lost TCP streaming connection with remote peer: context canceled", &[]),
            ("stream 'a > b' is no longer falling behind", &[]),
            ("no known peers, aborting election\nlookup s2: no such host", &["unknown-name", "no-peers"]),
            ("lookup s2: no such host\nunknown wal version in data dir /data", &["version", "unknown-name"]),
            ("failed to send snapshot to s2: connection refused", &["refused"]),
            ("vault shutdown triggered\nvault is sealed", &["told-to-stop", "sealed"]),
            ("the showroom killed it", &[]),
        ] {
            let names: Vec<&str> = phrases.of_lines(lines.lines()).iter().map(|problem| problem.name).collect();
            assert_eq!(names, expected, "{lines}");
        }
    }

    #[test]
    fn advice_that_deletes_data_has_its_condition_and_a_warning() {
        let deletes = |problem: &&Problem| problem.advice.contains("empty data directory");
        assert_eq!(PROBLEMS.iter().filter(deletes).count(), 5);
        for Problem { advice, .. } in PROBLEMS.iter().filter(deletes) {
            assert!(advice.contains("Only if") && advice.contains("This deletes its data"), "{advice}");
        }
    }
}

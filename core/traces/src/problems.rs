//! The known problems of real servers, and the exact phrases by which a line of a log names one. The check of a log and
//! the search of the library use this table.
//!
//! The phrases are those of etcd, k3s, hashicorp/raft (Consul, Nomad, Vault) and NATS. The order of the modules and of
//! their rows matters: a cause stands before its effects. A meaning claims no more than its phrases show, and advice
//! names the usual causes, the most frequent one first.
//!
//! Some causes stand in no single line. Their rows have an anchor and a context, which `evidence` looks for. Lines that
//! are near each other may have different causes, so such a row marks its cause as a guess and has no last resort.
//!
//! The order of the table gives way to the order of the lines: a problem that has ended, only follows another one, or
//! concerns no server of the cluster comes last.

mod harmless;
mod systems;
mod machine;
mod data;
mod security;
mod settings;
mod member_lists;
mod members;
mod load;
mod majorities;
mod network;
mod joins;
mod effects;
mod routine;

mod clues;
mod evidence;

use alloc::vec::Vec;

use raft_sim_scenario::text::Text;

pub(crate) use evidence::LogEvidence;

/// The general causes.
static CAUSES: [&[Problem]; 10] = [
    machine::ROWS,
    data::ROWS,
    security::ROWS,
    settings::ROWS,
    member_lists::ROWS,
    members::ROWS,
    load::ROWS,
    majorities::ROWS,
    network::ROWS,
    joins::ROWS,
];

const TROUBLE: Problem = Problem {
    name: "",
    means: "",
    answer: None,
    advice: "",
    last_resort: None,
    kind: Kind::Trouble,
    sign: Sign::None,
    overrides: None,
    phrases: "",
    anchor: "",
    context: &[],
    minor_if: &[],
};
const OUTSIDE: Problem = Problem { kind: Kind::Outside, ..TROUBLE };
const ROUTINE: Problem = Problem { kind: Kind::Routine, ..TROUBLE };
const HARMLESS: Problem = Problem { kind: Kind::Harmless, ..TROUBLE };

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
    last_resort: Option<LastResort>,
    pub(crate) kind: Kind,
    pub(crate) sign: Sign,
    /// An earlier problem whose phrase means less in a line that also has one of these phrases.
    overrides: Option<&'static str>,
    /// Its phrases in small letters, with `|` between them. A phrase starts with a word, and `*` stands for any text.
    phrases: &'static str,
    /// The names of problems and clues, with `|` between them, whose lines show this problem if they have its context.
    anchor: &'static str,
    context: &'static [LineContext],
    /// If there are such conditions and each of its lines meets one, the problem comes after all others.
    minor_if: &'static [LineContext],
}

/// A condition on the lines around an anchor. It has names of problems and clues, with `|` between them.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum LineContext {
    /// One of them is in the same line or near it.
    Near(&'static str),
    /// One of them is in the same line.
    SameLine(&'static str),
    /// One of them follows soon.
    Then(&'static str),
    /// One of them is shortly before.
    After(&'static str),
    /// None of them is in the same line.
    NotInLine(&'static str),
    /// None of them is in the same line or near it.
    Without(&'static str),
}

/// Advice that can destroy data. Its text has the condition and a warning.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum LastResort {
    /// Add the server again, without its data.
    Replace,
    /// Force a new list of members.
    Recover,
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
    /// It means something only together with other lines.
    Clue,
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
    /// An open connection to the peer has been silent for some time.
    Silent,
    /// The peer is connected again.
    Reconnected,
    /// Nothing.
    None,
}

/// Returns all known problems, those that explain most first.
pub fn all() -> impl Iterator<Item = &'static Problem> {
    (harmless::ROWS.iter())
        .chain(systems::ALL.iter().flat_map(|system| system.causes))
        .chain(CAUSES.iter().copied().flatten())
        .chain(systems::ALL.iter().flat_map(|system| system.symptoms))
        .chain(effects::ROWS)
        .chain(routine::ROWS)
}

/// Returns all problems, and then all clues.
fn all_with_clues() -> impl Iterator<Item = &'static Problem> {
    all().chain(clues::ROWS).chain(systems::ALL.iter().flat_map(|system| system.clues))
}

impl Problem {
    /// Returns what to do, and says so if Raft is not at fault. It is empty if only the answer has advice.
    pub fn advice(&self) -> Text {
        let outside = (self.kind == Kind::Outside).then(|| text!("This is no fault of Raft."));
        Text::sentences(outside.into_iter().chain([self.advice.into()]).chain(self.last_resort.map(LastResort::text)))
    }

    /// Returns true if a healthy cluster does not write its lines.
    pub(crate) fn is_trouble(&self) -> bool {
        matches!(self.kind, Kind::Outside | Kind::Trouble)
    }
}

impl LastResort {
    fn text(self) -> Text {
        match self {
            LastResort::Replace => text!(
                "Only if the other servers have a leader and you need none of this server's data: copy its files, \
                remove it from the cluster, and add it again with an empty data directory. This deletes its data."
            ),
            LastResort::Recover => text!(
                "Only if a majority is lost for good: make a backup, and force a new list of members as the manual of \
                your system says. This can lose committed writes."
            ),
        }
    }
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
    fn of_line(&self, line: &str) -> Vec<&'static Problem> {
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

    /// Returns the problems that some lines show, the one that explains most first, each with the number of its first
    /// line. Lines that a healthy cluster writes count only if there are no others.
    pub fn of_lines<'a>(&self, lines: impl Iterator<Item = &'a str>) -> Vec<(&'static Problem, u64)> {
        let (mut named, mut unknown, mut has_unknown_error) = (Vec::new(), 0, false);
        let mut evidence = LogEvidence::default();
        for (line, number) in lines.zip(1..).filter(|(line, _)| !line.trim().is_empty()) {
            match evidence.read(self, &super::tidy(line), (0, number)) {
                Some(problem) => named.push((problem, number)),
                None => (unknown, has_unknown_error) = (unknown + 1, has_unknown_error || is_error(line)),
            }
        }
        // "This is normal" must not hide what the other lines say.
        let is_calm = !has_unknown_error && unknown <= 2 * named.len();
        named.extend(all().filter_map(|problem| Some((problem, evidence.anchors(problem).first()?.1))));
        let has = |is: fn(&Problem) -> bool| named.iter().any(|(problem, _)| is(problem));
        let (has_trouble, has_routine) = (has(Problem::is_trouble), has(|problem| problem.kind == Kind::Routine));
        let counts = |problem: &&Problem| match problem.kind {
            Kind::Outside | Kind::Trouble => true,
            Kind::Routine => !has_trouble,
            Kind::Harmless | Kind::Clue => !has_trouble && !has_routine && is_calm && !problem.means.is_empty(),
        };
        let first = |problem: &Problem| named.iter().find(|(other, _)| other.name == problem.name).copied();
        evidence.ranking().filter(counts).filter_map(first).collect()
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
    phrase.split('*').enumerate().all(|(nth, part)| {
        let places = text.windows(part.len()).take(if nth == 0 { 1 } else { usize::MAX });
        let end = places.into_iter().position(|words| words.eq_ignore_ascii_case(part.as_bytes()));
        end.map(|at| text = &text[at + part.len()..]).is_some()
    })
}

#[cfg(test)]
mod tests;

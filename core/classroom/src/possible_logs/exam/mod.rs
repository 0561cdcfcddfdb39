//! Exam questions about logs, with a key.
//!
//! A question starts with a misconception. Random logs are drawn until a student with this misconception gives a wrong
//! answer that no other misconception gives, so the chosen answer names the mistake.
//!
//! ```
//! use raft_sim_classroom::possible_logs::exam::Exam;
//!
//! let exam = Exam::read("winner.easy.5.42").expect("kind, level, number and seed");
//! let mut sheet = exam.sheet(1);
//! let questions = sheet.questions();
//! sheet.answers[0] = Some(questions[0].right());
//! assert_eq!(exam.grade(&sheet.link()).expect("a sheet of this exam").points, 1);
//! ```

mod misconception;
mod draw;
mod possible;
mod election;
mod reply;
mod link;
#[cfg(test)]
mod tests;

use alloc::string::{String, ToString};
use alloc::vec::Vec;
use alloc::{format, vec};
use core::fmt;

use raft_core::{Position, Term};
use raft_sim_engine::share_link::exam::{KINDS, LEVELS};
use raft_sim_engine::world::rng::Chance;
use raft_sim_scenario::text::Text;

pub use self::misconception::Misconception;
use super::Logs;
pub use raft_sim_engine::share_link::exam::{EXAM_LINK, MOST_QUESTIONS, MOST_STUDENTS, SHEET_LINK};

/// The assumptions of all questions.
pub const RULES: &str = "Each question has one right answer. Each row is the log of a server, and each box is an entry with \
    its term. The rows show all servers of the cluster. They started in term 0 with empty logs, and follow Figure 2 of the \
    Raft paper: a new leader appends no no-op entry. A leader can send its entries one by one. Servers can crash and \
    restart, and messages can be late or lost. No disk loses data, and there are no snapshots and no membership changes.";

/// The number of logs that are drawn for a misconception. Then another one gets its turn.
const TRIES: usize = 3_000;

/// The choices of an instructor. They determine all sheets.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Exam {
    /// The kind of the questions.
    pub kind: Kind,
    /// Their level.
    pub level: Level,
    /// Their number on each sheet, up to [`MOST_QUESTIONS`].
    pub count: u32,
    /// The seed. Sheets and the links for students do not show it.
    pub seed: u32,
}

/// The kind of a question.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    /// The other four kinds in turn.
    Mixed,
    /// Can these logs exist?
    Possible,
    /// Who can win the next election?
    Winner,
    /// Which entries are safe?
    Safe,
    /// What does this reply contain?
    Reply,
}

/// The level of a question: the size of its logs, and the misconceptions that it tests.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Level {
    /// Three servers, and the basic rules.
    Easy,
    /// Up to five servers, and conflicting entries.
    Medium,
    /// Up to seven servers, crashes, and the case of Figure 8.
    Hard,
}

impl Kind {
    /// All kinds.
    pub const ALL: [Kind; 5] = [Kind::Mixed, Kind::Possible, Kind::Winner, Kind::Safe, Kind::Reply];
    /// Their words in links and options.
    pub const NAMES: [&str; 5] = KINDS;
}

impl Level {
    /// All levels.
    pub const ALL: [Level; 3] = [Level::Easy, Level::Medium, Level::Hard];
    /// Their words in links and options.
    pub const NAMES: [&str; 3] = LEVELS;
}

/// The questions of one student, and the student's answers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Sheet {
    kind: Kind,
    level: Level,
    /// The number of the student, from 1. Sheet 0 is the common one for print and Moodle.
    pub student: u32,
    /// The seed of the questions.
    code: u32,
    /// The place of the chosen answer for each question.
    pub answers: Vec<Option<usize>>,
}

/// A question with its key.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Question {
    /// The logs in its picture.
    pub logs: Logs,
    /// The question.
    pub text: String,
    /// Two to four answers, of which one is right.
    pub choices: Vec<Choice>,
    /// The reason for the right answer.
    pub reason: String,
    /// The scenario of a run whose `expect` lines state the right answer. Impossible logs have no run.
    pub proof: Option<String>,
}

/// An answer that a student can choose.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Choice {
    /// Its text.
    pub text: String,
    /// The misconceptions that together lead to this answer. The right answer has none.
    pub mistakes: Vec<Misconception>,
}

/// A graded sheet.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Marks {
    /// The sheet with its answers.
    pub sheet: Sheet,
    /// The number of right answers.
    pub points: usize,
    /// For each of [`Misconception::ALL`], the number of answers that show it.
    pub chosen: [usize; Misconception::ALL.len()],
    /// For each of them, the number of answered questions that offer such an answer.
    pub offered: [usize; Misconception::ALL.len()],
}

impl Exam {
    /// Returns the sheet of a student, without answers.
    pub fn sheet(&self, student: u32) -> Sheet {
        let seed = u64::from(self.seed) << 32 | (self.kind as u64) << 28 | (self.level as u64) << 24;
        let code = Chance::new(seed ^ u64::from(student)).below(1 << 32) as u32;
        let answers = vec![None; self.count.min(MOST_QUESTIONS) as usize];
        Sheet { kind: self.kind, level: self.level, student, code, answers }
    }

    /// Grades the link that a student hands in. The error says why it is no sheet of this exam.
    pub fn grade(&self, link: &str) -> Result<Marks, String> {
        let sheet = Sheet::read(link)?;
        let own = self.sheet(sheet.student);
        if sheet.form() != own.form() {
            return Err(format!("the sheet has the questions {}, and the exam has {}", sheet.form(), own.form()));
        }
        if sheet.code != own.code {
            return Err(format!("the sheet is not from the exam with seed {}", self.seed));
        }
        let mut marks = Marks { sheet, points: 0, chosen: Default::default(), offered: Default::default() };
        for (question, answer) in own.questions().iter().zip(&marks.sheet.answers) {
            let Some(choice) = answer.and_then(|place| question.choices.get(place)) else { continue };
            marks.points += usize::from(choice.mistakes.is_empty());
            for (place, mistake) in Misconception::ALL.into_iter().enumerate() {
                marks.chosen[place] += usize::from(choice.mistakes.contains(&mistake));
                marks.offered[place] += usize::from(offers(&question.choices, mistake));
            }
        }
        Ok(marks)
    }
}

impl Marks {
    /// Returns the student's misconceptions, each with the number of its answers.
    pub fn misconceptions(&self) -> impl Iterator<Item = (Misconception, usize)> {
        Misconception::ALL.into_iter().zip(self.chosen).filter(|(_, count)| *count > 0)
    }
}

impl fmt::Display for Marks {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let all = self.sheet.answers.len();
        write!(f, "{} of {all} right on sheet {}", self.points, self.sheet.student)?;
        if self.sheet.answered() < all {
            write!(f, ", {} without an answer", all - self.sheet.answered())?;
        }
        for (place, (mistake, count)) in self.misconceptions().enumerate() {
            write!(f, "{} {} ({count})", if place == 0 { ':' } else { ',' }, mistake.name())?;
        }
        Ok(())
    }
}

impl Sheet {
    /// Returns the questions. No two have the same logs, not even in another order.
    pub fn questions(&self) -> Vec<Question> {
        let chance = &mut Chance::new(u64::from(self.code));
        let mut questions: Vec<Question> = Vec::new();
        while questions.len() < self.answers.len() {
            let kind = if self.kind == Kind::Mixed { Kind::ALL[1 + questions.len() % 4] } else { self.kind };
            let (tested, ask): (_, DrawQuestion) = match kind {
                Kind::Mixed | Kind::Possible => (possible::TESTED, possible::question),
                Kind::Winner => (election::TESTED_BY_WINNER, election::winner),
                Kind::Safe => (election::TESTED_BY_SAFE, election::safe),
                Kind::Reply => (reply::TESTED, reply::question),
            };
            let aim = *chance.pick(tested[self.level as usize]);
            let is_new = |new: &Question| questions.iter().all(|old| !draw::are_alike(&old.logs, &new.logs));
            let Some(mut question) = (0..TRIES).find_map(|_| ask(chance, self.level, aim).filter(is_new)) else {
                continue;
            };
            if kind != Kind::Possible {
                for place in 1..question.choices.len() {
                    question.choices.swap(place, draw::below(chance, place + 1));
                }
            }
            questions.push(question);
        }
        questions
    }

    /// Returns the name that a sheet shares with its key.
    pub fn name(&self) -> String {
        format!("{}-{:08x}", self.student, self.code)
    }

    /// Returns the number of questions with an answer.
    pub fn answered(&self) -> usize {
        self.answers.iter().flatten().count()
    }
}

/// Draws logs, and returns a question about them if they can show the misconception.
type DrawQuestion = fn(&mut Chance, Level, Misconception) -> Option<Question>;

/// The misconceptions that a kind of questions aims at, for each level.
type AimsByLevel = [&'static [Misconception]; 3];

impl Question {
    /// Returns the place of the right answer.
    pub fn right(&self) -> usize {
        self.choices.iter().position(|choice| choice.mistakes.is_empty()).expect("one answer is right")
    }

    /// Returns the length of the longest log.
    pub fn columns(&self) -> usize {
        self.logs.servers.iter().map(|row| row.log.len()).max().unwrap_or_default()
    }
}

/// Returns the letter of the answer at a place.
pub fn letter(place: usize) -> char {
    char::from(b'A' + place as u8)
}

/// Returns entries as boxes with their terms: `[1][1][2]`.
fn boxes(log: &[Term]) -> String {
    log.iter().map(|term| format!("[{term}]")).collect()
}

/// Returns the words for an entry: `index 3 (term 2)`.
fn entry(at: Position) -> String {
    format!("index {} (term {})", at.index, at.term)
}

fn offers(choices: &[Choice], mistake: Misconception) -> bool {
    choices.iter().any(|choice| choice.mistakes.contains(&mistake))
}

/// Returns the right answer, the answer of `aim`, and up to two more. `answer` returns what a student with a misconception
/// says. An answer that two of them share is left out, because it would name neither.
fn choices(
    aim: Misconception,
    all: &[Misconception],
    answer: &dyn Fn(Option<Misconception>) -> String,
) -> Option<Vec<Choice>> {
    let right = answer(None);
    if answer(Some(aim)) == right {
        return None;
    }
    let wrong: Vec<String> = all.iter().map(|mistake| answer(Some(*mistake))).collect();
    let mut choices = vec![Choice { text: right, mistakes: Vec::new() }];
    for (mistake, text) in all.iter().zip(&wrong) {
        if *text != choices[0].text && wrong.iter().filter(|other| *other == text).count() == 1 {
            let place = if *mistake == aim { 1 } else { choices.len() };
            choices.insert(place, Choice { text: text.clone(), mistakes: vec![*mistake] });
        }
    }
    choices.truncate(4);
    offers(&choices, aim).then_some(choices)
}

impl Logs {
    /// Returns the servers at some places as a list: `S1, S2 and S4`.
    fn names(&self, fits: &dyn Fn(usize) -> bool) -> String {
        let places = (0..self.servers.len()).filter(|place| fits(*place));
        Text::list(places.map(|place| self.servers[place].server)).to_string()
    }

    /// Returns the header of a run from these logs in which nothing happens without a step.
    fn proof(&self, title: &str) -> String {
        self.start_as(title) + super::run::CALM
    }
}

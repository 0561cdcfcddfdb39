//! Exam questions with a key.
//!
//! A question about logs starts with a misconception, its *aim*. Random logs are drawn until a student with this
//! misconception gives a wrong answer that no other misconception gives, so the answer names the mistake.
//!
//! A student's link holds only a seed and the answers. Within an edition, the order and the ranges of all random draws
//! must therefore stay as they are.
//!
//! [`ExamPlan`] is an exam of any [`Edition`]. [`Exam`], [`Sheet`], [`Question`] and [`Marks`] are those of edition 1.
//!
//! ```
//! use raft_sim_classroom::possible_logs::exam::ExamPlan;
//!
//! let exam = ExamPlan::read("2.winner.easy.5.42").expect("edition, kind, level, number and seed");
//! let mut sheet = exam.sheet(1);
//! sheet.answers[0] = Some(sheet.questions()[0].right);
//! assert_eq!(exam.grade(&sheet.link()).expect("a sheet of this exam").points, 1);
//! ```

/// The assumptions that all editions share, after the words "each row" and up to the words about snapshots.
macro_rules! assumptions {
    () => {
        " is the log of a server, and each box is an entry with its term. The rows show all servers of the cluster. They \
         started in term 0 with empty logs, and follow Figure 2 of the Raft paper: a new leader appends no no-op entry. A \
         leader can send its entries one by one. Servers can crash and restart, and messages can be late or lost. No disk \
         loses data, and "
    };
}

mod plan;
mod question;
mod marks;
mod link;
mod misconception;
mod draw;
mod possible;
mod election;
mod receiver;
mod reply;
mod edition_2;
mod broadcast;
mod changed_rule;
mod own;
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

pub use self::marks::SheetMarks;
pub use self::misconception::Misconception;
pub use self::own::OwnQuestion;
pub use self::plan::{AnswerSheet, Edition, ExamPlan, QuestionKind};
pub use self::question::{AnswerField, Proof, SheetQuestion, ShownLog};
use super::Logs;
pub use raft_sim_engine::share_link::exam::{EXAM_LINK, MOST_OWN_QUESTIONS, MOST_QUESTIONS, MOST_STUDENTS, SHEET_LINK};

/// The assumptions of all questions of edition 1.
pub const RULES: &str = concat!(
    "Each question has one right answer. Each row",
    assumptions!(),
    "there are no snapshots and no membership changes."
);

/// The number of logs that are drawn for a misconception. Then another one gets its turn.
const TRIES: usize = 3_000;
/// The maximum number of answers that a question of edition 1 offers.
const MAX_CHOICES: usize = 4;

/// The choices of an instructor in edition 1. They determine all sheets.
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
    /// The position of the chosen answer for each question, from 0.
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
        let code = ExamPlan::from(self).sheet(student).code;
        let answers = vec![None; self.count.min(MOST_QUESTIONS) as usize];
        Sheet { kind: self.kind, level: self.level, student, code, answers }
    }

    /// Grades the link that a student hands in. The error says why it is no sheet of this exam.
    pub fn grade(&self, link: &str) -> Result<Marks, String> {
        Ok(ExamPlan::from(self).grade(link)?.of_edition_1().expect("an exam grades only sheets of its edition"))
    }
}

impl Marks {
    /// Returns the student's misconceptions, each with the number of its answers.
    pub fn misconceptions(&self) -> impl Iterator<Item = (Misconception, usize)> {
        SheetMarks::from(self).misconceptions()
    }
}

impl fmt::Display for Marks {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        SheetMarks::from(self).fmt(f)
    }
}

impl Sheet {
    /// Returns the questions. No two have the same logs, not even in another order.
    pub fn questions(&self) -> Vec<Question> {
        let chance = &mut Chance::new(u64::from(self.code));
        let mut questions: Vec<Question> = Vec::new();
        while questions.len() < self.answers.len() {
            let kind = self.kind_at(questions.len());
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

            // "Yes" always comes before "No".
            if kind != Kind::Possible {
                draw::shuffle(chance, &mut question.choices);
            }
            questions.push(question);
        }
        questions
    }

    fn kind_at(&self, position: usize) -> Kind {
        let [_mixed, in_turn @ ..] = Kind::ALL;
        if self.kind == Kind::Mixed { in_turn[position % in_turn.len()] } else { self.kind }
    }

    /// Returns the name that a sheet shares with its key.
    pub fn name(&self) -> String {
        AnswerSheet::from(self).name()
    }

    /// Returns the number of questions with an answer.
    pub fn answered(&self) -> usize {
        self.answers.iter().flatten().count()
    }
}

/// Draws logs, and returns a question about them if they can show the misconception.
type DrawQuestion = fn(&mut Chance, Level, Misconception) -> Option<Question>;

/// The misconceptions that a kind of questions aims at, for each level. A repeated one is drawn more often.
type AimsByLevel = [&'static [Misconception]; 3];

impl Question {
    /// Returns the position of the right answer in `choices`.
    pub fn right(&self) -> usize {
        self.choices.iter().position(|choice| choice.mistakes.is_empty()).expect("one answer is right")
    }

    /// Returns the length of the longest log.
    pub fn columns(&self) -> usize {
        self.logs.longest()
    }
}

/// Returns the letter of the answer at a position: `A` for 0.
pub fn letter(position: usize) -> char {
    char::from(b'A' + position as u8)
}

/// Returns entries as boxes with their terms: `[1][1][2]`.
fn boxes(log: &[Term]) -> String {
    log.iter().map(|term| format!("[{term}]")).collect()
}

/// Returns the words for an entry: `index 3 (term 2)`.
fn entry(at: Position) -> String {
    format!("index {} (term {})", at.index, at.term)
}

/// Returns the wrong answer of each misconception. `answer` returns what a student with a misconception says, and the
/// right answer for `None`. An answer that two misconceptions share is left out, because it would name neither.
fn wrong_answers<T: PartialEq + Clone>(
    all: &[Misconception],
    answer: &dyn Fn(Option<Misconception>) -> T,
) -> Vec<(Misconception, T)> {
    let right = answer(None);
    let answers: Vec<T> = all.iter().map(|mistake| answer(Some(*mistake))).collect();
    let is_unique = |given: &T| answers.iter().filter(|other| *other == given).count() == 1;
    all.iter().copied().zip(answers.iter().cloned()).filter(|(_, given)| *given != right && is_unique(given)).collect()
}

/// Returns the right answer, then that of `aim`, then other wrong ones; `None` if `aim` has no wrong answer of its own.
fn choices(
    aim: Misconception,
    all: &[Misconception],
    answer: &dyn Fn(Option<Misconception>) -> String,
) -> Option<Vec<Choice>> {
    let right = answer(None);
    if answer(Some(aim)) == right {
        return None;
    }

    let mut choices = vec![Choice { text: right, mistakes: Vec::new() }];
    for (mistake, text) in wrong_answers(all, answer) {
        let position = if mistake == aim { 1 } else { choices.len() };
        choices.insert(position, Choice { text, mistakes: vec![mistake] });
    }
    choices.truncate(MAX_CHOICES);
    (choices.get(1)?.mistakes == [aim]).then_some(choices)
}

impl Logs {
    /// Returns the length of the longest log.
    fn longest(&self) -> usize {
        self.servers.iter().map(|row| row.log.len()).max().unwrap_or_default()
    }

    /// Lists the servers whose positions fit: `S1, S2 and S4`.
    fn names(&self, fits: &dyn Fn(usize) -> bool) -> String {
        let positions = (0..self.servers.len()).filter(|position| fits(*position));
        Text::list(positions.map(|position| self.servers[position].server)).to_string()
    }

    /// Returns the header of a run from these logs in which nothing happens without a step.
    fn proof_header(&self, title: &str) -> String {
        self.start_as(title) + super::run::CALM
    }
}

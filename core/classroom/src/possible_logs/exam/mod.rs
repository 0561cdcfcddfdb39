//! Exam questions with a key.
//!
//! A question about logs starts with a misconception, its *aim*. Random logs are drawn until a student with this
//! misconception gives a wrong answer that no other misconception gives, so the answer names the mistake.
//!
//! A student's link holds only a seed and the answers. Within an edition, the order and the ranges of all random draws
//! must therefore stay as they are.
//!
//! An [`Exam`] gives each student a [`Sheet`] of [`Question`]s, and grades it as [`Marks`]. Its [`Edition`] draws them.
//!
//! ```
//! use raft_sim_classroom::possible_logs::exam::Exam;
//!
//! let exam = Exam::read("2.winner.easy.5.42").expect("edition, kind, level, number and seed");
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

mod kind;
mod plan;
mod question;
mod marks;
mod link;
mod misconception;
mod draw;
mod multiple_choice;
mod possible;
mod election;
mod receiver;
mod reply;
mod edition_1;
mod edition_2;
mod broadcast;
mod changed_rule;
mod own;
#[cfg(test)]
mod tests;

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::{Position, Term};
use raft_sim_scenario::text::Text;

pub use self::kind::{Level, QuestionKind};
pub use self::marks::Marks;
pub use self::misconception::Misconception;
pub use self::own::OwnQuestion;
pub use self::plan::{Edition, Exam, Sheet};
pub use self::question::{AnswerField, Proof, Question, ShownLog};
use super::Logs;
pub use raft_sim_engine::share_link::exam::{EXAM_LINK, MOST_OWN_QUESTIONS, MOST_QUESTIONS, MOST_STUDENTS, SHEET_LINK};

/// The misconceptions that a kind of questions aims at, for each level. A repeated one is drawn more often.
type AimsByLevel = [&'static [Misconception]; 3];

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

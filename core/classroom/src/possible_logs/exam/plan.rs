//! An exam, and the sheet of each student.
//!
//! The number of an [`Edition`] goes into the seed of each sheet, so it must not change.

use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};

use raft_sim_engine::share_link::exam::MOST_OWN_QUESTIONS;
use raft_sim_engine::world::rng::Chance;
use raft_sim_scenario::hasher::Digest;

use super::{Level, MOST_QUESTIONS, OwnQuestion, Question, QuestionKind, changed_rule, edition_1, edition_2};

/// A way to draw questions from a seed. The questions of an edition never change.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Edition {
    /// Each question has two to four answers.
    First = 1,
    /// Tick boxes for servers, numbers for indexes, changed rules, and an instructor's own logs.
    Second = 2,
}

impl QuestionKind {
    /// Returns the most questions of this kind that one sheet can have.
    pub fn most(self) -> u32 {
        if self == QuestionKind::Rule { changed_rule::COUNT as u32 } else { MOST_QUESTIONS }
    }
}

/// The choices of an instructor. They determine all sheets.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Exam {
    /// The edition.
    pub edition: Edition,
    /// The kind of the drawn questions.
    pub kind: QuestionKind,
    /// Their level.
    pub level: Level,
    /// Their number on each sheet.
    pub count: u32,
    /// The seed. Sheets and the links for students do not show it.
    pub seed: u32,
    /// The questions about the instructor's own logs. They come first on each sheet.
    pub own: Vec<OwnQuestion>,
}

/// The questions of one student, and the student's answers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Sheet {
    /// The exam without its seed.
    pub(super) exam: Exam,
    /// The number of the student, from 1. Sheet 0 is the common one for print and Moodle.
    pub student: u32,
    /// The seed of the questions.
    pub(super) code: u32,
    /// The answer to each question, as its [`AnswerField`](super::AnswerField) counts it.
    pub answers: Vec<Option<usize>>,
}

impl Exam {
    /// Creates an exam of edition 2.
    pub fn new(kind: QuestionKind, level: Level, count: u32, seed: u32) -> Exam {
        Exam { edition: Edition::Second, kind, level, count, seed, own: Vec::new() }.fitted()
    }

    /// Returns the exam with numbers within their limits, and with an edition that has its questions.
    #[must_use]
    pub fn fitted(mut self) -> Exam {
        self.own.truncate(MOST_OWN_QUESTIONS);
        self.count = self.count.clamp(self.least(), self.kind.most());
        if self.kind == QuestionKind::Rule || !self.own.is_empty() {
            self.edition = Edition::Second;
        }
        self
    }

    /// Returns the lowest number of drawn questions, because a sheet needs one question.
    pub fn least(&self) -> u32 {
        self.own.is_empty().into()
    }

    /// Returns the sheet of a student, without answers.
    pub fn sheet(&self, student: u32) -> Sheet {
        let exam = Exam { seed: 0, ..self.clone().fitted() };

        // The sheet gets a seed of its own, so its link does not show that of the exam. It is drawn from one number
        // that holds, from the highest bits down: the exam's seed, the kind, the level, the edition and the student.
        let choices = (exam.kind as u64) << 28 | (exam.level as u64) << 24 | (exam.edition as u64 - 1) << 20;
        let packed = (u64::from(self.seed) << 32 | choices) ^ u64::from(student);
        let code = Chance::new(packed).below(1 << 32) as u32;

        Sheet { answers: vec![None; exam.own.len() + exam.count as usize], exam, student, code }
    }
}

impl Sheet {
    /// Returns the questions.
    pub fn questions(&self) -> Vec<Question> {
        match self.edition() {
            Edition::First => edition_1::questions(&self.exam, self.code),
            Edition::Second => {
                let own = self.exam.own.iter().map(|own| own.question().clone());
                own.chain(edition_2::questions(&self.exam, self.code)).collect()
            }
        }
    }

    /// Returns the edition.
    pub fn edition(&self) -> Edition {
        self.exam.edition
    }

    /// Returns the assumptions of its questions.
    pub fn rules(&self) -> &'static str {
        let has_logs = self.exam.kind != QuestionKind::Rule || !self.exam.own.is_empty();
        match self.edition() {
            Edition::First => edition_1::RULES,
            Edition::Second if has_logs => edition_2::RULES,
            Edition::Second => edition_2::RULES_WITHOUT_LOGS,
        }
    }

    /// Returns the words that a sheet shares with its key, and with no other exam's: `1-9f3a07c2 (30 questions)`.
    pub fn heading(&self) -> String {
        let count = self.answers.len();
        let questions = if count == 1 { "question" } else { "questions" };
        let own = self.exam.link_form().own;
        let logs = if own.is_empty() { String::new() } else { format!(", logs {:04x}", Digest::of(&own) as u16) };
        format!("{} ({count} {questions}{logs})", self.name())
    }

    /// Returns its number, which depends neither on the number of questions nor on the instructor's own logs.
    pub fn name(&self) -> String {
        format!("{}-{:08x}", self.student, self.code)
    }

    /// Returns the number of questions with an answer.
    pub fn answered(&self) -> usize {
        self.answers.iter().flatten().count()
    }
}

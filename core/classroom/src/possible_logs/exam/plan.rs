//! An exam of any edition, and the sheet of each student.
//!
//! The numbers of the variants of [`Edition`], [`QuestionKind`] and [`Level`] go into the seed of each sheet, so they
//! must not change. [`QuestionKind`] has the order of `KINDS_OF_EDITION_2`, and starts with the variants of [`Kind`].

use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};

use raft_sim_engine::share_link::exam::{KINDS_OF_EDITION_2, MOST_OWN_QUESTIONS};
use raft_sim_engine::world::rng::Chance;

use super::{Exam, Kind, Level, MOST_QUESTIONS, OwnQuestion, RULES, Sheet, SheetQuestion, changed_rule, edition_2};

/// A way to draw questions from a seed. The questions of an edition never change.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Edition {
    /// Each question has two to four answers.
    First = 1,
    /// Tick boxes for servers, numbers for indexes, changed rules, and an instructor's own logs.
    Second = 2,
}

/// The kind of a question.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum QuestionKind {
    /// The other kinds of the edition in turn.
    Mixed,
    /// Can these logs exist?
    Possible,
    /// The servers that can win the next election.
    Winner,
    /// The entries that are safe.
    Safe,
    /// The reactions of servers to a request.
    Reply,
    /// This rule is changed: what can break? Edition 1 does not have it.
    Rule,
}

impl QuestionKind {
    /// All kinds.
    pub const ALL: &[QuestionKind] = &[Self::Mixed, Self::Possible, Self::Winner, Self::Safe, Self::Reply, Self::Rule];

    /// Returns its word in links and options.
    pub fn name(self) -> &'static str {
        KINDS_OF_EDITION_2[self as usize]
    }

    /// Returns its question in a few words.
    pub fn title(self) -> &'static str {
        match self {
            QuestionKind::Mixed => "All kinds",
            QuestionKind::Possible => "Could these logs exist?",
            QuestionKind::Winner => "Who can win?",
            QuestionKind::Safe => "Which entries are safe?",
            QuestionKind::Reply => "What does a request cause?",
            QuestionKind::Rule => "A rule is changed: what can break?",
        }
    }

    /// Returns the most questions of this kind that one sheet can have.
    pub fn most(self) -> u32 {
        if self == QuestionKind::Rule { changed_rule::COUNT as u32 } else { MOST_QUESTIONS }
    }
}

/// The choices of an instructor. They determine all sheets.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ExamPlan {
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
pub struct AnswerSheet {
    /// The exam without its seed.
    pub(super) plan: ExamPlan,
    /// The number of the student, from 1. Sheet 0 is the common one for print and Moodle.
    pub student: u32,
    /// The seed of the questions.
    pub(super) code: u32,
    /// The answer to each question, as its [`AnswerField`](super::AnswerField) counts it.
    pub answers: Vec<Option<usize>>,
}

impl ExamPlan {
    /// Creates an exam of edition 2.
    pub fn new(kind: QuestionKind, level: Level, count: u32, seed: u32) -> ExamPlan {
        ExamPlan { edition: Edition::Second, kind, level, count, seed, own: Vec::new() }.fitted()
    }

    /// Returns the exam with numbers within their limits, and with an edition that has its questions.
    #[must_use]
    pub fn fitted(mut self) -> ExamPlan {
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
    pub fn sheet(&self, student: u32) -> AnswerSheet {
        let plan = ExamPlan { seed: 0, ..self.clone().fitted() };

        // The sheet gets a seed of its own, so its link does not show that of the exam. It is drawn from one number
        // that holds, from the highest bits down: the exam's seed, the kind, the level, the edition and the student.
        let choices = (plan.kind as u64) << 28 | (plan.level as u64) << 24 | (plan.edition as u64 - 1) << 20;
        let packed = (u64::from(self.seed) << 32 | choices) ^ u64::from(student);
        let code = Chance::new(packed).below(1 << 32) as u32;

        AnswerSheet { answers: vec![None; plan.own.len() + plan.count as usize], plan, student, code }
    }

    /// Returns the same exam as the type of edition 1, if it is of this edition.
    pub(super) fn of_edition_1(&self) -> Option<Exam> {
        if self.edition != Edition::First {
            return None;
        }
        let kind = *Kind::ALL.get(self.kind as usize)?;
        Some(Exam { kind, level: self.level, count: self.count, seed: self.seed })
    }
}

impl AnswerSheet {
    /// Returns the questions.
    pub fn questions(&self) -> Vec<SheetQuestion> {
        match self.of_edition_1() {
            Some(sheet) => {
                let numbered = sheet.questions().into_iter().enumerate();
                numbered
                    .map(|(position, question)| SheetQuestion::of(sheet.kind_at(position).into(), question))
                    .collect()
            }
            None => {
                let own = self.plan.own.iter().map(|own| own.question().clone());
                own.chain(edition_2::questions(&self.plan, self.code)).collect()
            }
        }
    }

    /// Returns the edition.
    pub fn edition(&self) -> Edition {
        self.plan.edition
    }

    /// Returns the assumptions of its questions.
    pub fn rules(&self) -> &'static str {
        let has_logs = self.plan.kind != QuestionKind::Rule || !self.plan.own.is_empty();
        match self.edition() {
            Edition::First => RULES,
            Edition::Second if has_logs => edition_2::RULES,
            Edition::Second => edition_2::RULES_WITHOUT_LOGS,
        }
    }

    /// Returns the name that a sheet shares with its key.
    pub fn name(&self) -> String {
        format!("{}-{:08x}", self.student, self.code)
    }

    /// Returns the number of questions with an answer.
    pub fn answered(&self) -> usize {
        self.answers.iter().flatten().count()
    }

    /// Returns the same sheet as the type of edition 1, if it is of this edition.
    pub(super) fn of_edition_1(&self) -> Option<Sheet> {
        let Exam { kind, level, .. } = self.plan.of_edition_1()?;
        Some(Sheet { kind, level, student: self.student, code: self.code, answers: self.answers.clone() })
    }
}

impl From<Kind> for QuestionKind {
    fn from(kind: Kind) -> QuestionKind {
        QuestionKind::ALL[kind as usize]
    }
}

impl From<&Exam> for ExamPlan {
    fn from(&Exam { kind, level, count, seed }: &Exam) -> ExamPlan {
        ExamPlan { edition: Edition::First, kind: kind.into(), level, count, seed, own: Vec::new() }
    }
}

impl From<&Sheet> for AnswerSheet {
    fn from(sheet: &Sheet) -> AnswerSheet {
        let exam = Exam { kind: sheet.kind, level: sheet.level, count: sheet.answers.len() as u32, seed: 0 };
        AnswerSheet { plan: (&exam).into(), student: sheet.student, code: sheet.code, answers: sheet.answers.clone() }
    }
}

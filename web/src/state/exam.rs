//! The exam that an instructor has chosen. Its dialog and the check of a class share it, and the browser stores it.

use leptos::prelude::*;
use raft_sim_classroom::possible_logs::exam::{Edition, Exam, Level, QuestionKind};

use crate::dom::signal::SetIfNew as _;
use crate::dom::versions::Versions;

const MAX_RANDOM_SEED: u32 = 999_999;
const DEFAULT_QUESTION_COUNT: u32 = 10;

/// The chosen exam: `page.state::<ChosenExam>()`.
pub struct ChosenExam {
    exam: RwSignal<Exam>,
    /// The links of the stored exams. Each tab keeps its exam, because the check of a class needs its seed.
    pub stored: Versions,
}

/// The exam of the last visit, or one with a random seed: with a fixed one, each student would see its key. An
/// exam of an earlier edition stays among the stored ones.
impl Default for ChosenExam {
    fn default() -> Self {
        let stored = Versions::new("exam");
        let link = stored.latest().unwrap_or_default();

        let exam = match Exam::read(&link) {
            Ok(exam) if exam.edition != Edition::First => {
                // Later changes replace this stored version instead of adding one.
                stored.edit(&link);
                exam
            }
            _ => {
                let seed = 1 + getrandom::u32().unwrap_or_default() % MAX_RANDOM_SEED;
                Exam::new(QuestionKind::Mixed, Level::Medium, DEFAULT_QUESTION_COUNT, seed)
            }
        };
        ChosenExam { exam: RwSignal::new(exam), stored }
    }
}

impl ChosenExam {
    /// Returns the exam, and subscribes to it.
    pub fn get(&self) -> Exam {
        self.exam.get()
    }

    /// Takes the exam of a link. The exam before it stays stored.
    pub fn open(&self, new: Exam) {
        self.stored.add(&new.link());
        self.exam.set_if_new(new);
    }

    /// Replaces the exam.
    pub fn choose(&self, new: Exam) {
        self.stored.write(&new.link());
        self.exam.set_if_new(new);
    }

    /// Changes a part of the exam. The other parts follow, if they no longer fit.
    pub fn change(&self, change: impl FnOnce(&mut Exam)) {
        let mut exam = self.exam.get_untracked();
        change(&mut exam);
        self.choose(exam.fitted());
    }
}

/// True if the next start on the whiteboard opens with the focus in the field for a pasted question.
#[derive(Default)]
pub struct WantsPaste(pub RwSignal<bool>);

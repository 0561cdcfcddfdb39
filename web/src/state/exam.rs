//! The exam that an instructor has chosen. Its dialog and the check of a class share it, and the browser stores it.

use leptos::prelude::*;
use raft_sim_classroom::possible_logs::exam::{Exam, Kind, Level};

use crate::dom::signal::SetIfNew as _;
use crate::dom::versions::Versions;

/// The chosen exam: `page.state::<ChosenExam>()`.
pub struct ChosenExam {
    exam: RwSignal<Exam>,
    /// The links of the stored exams. Each tab keeps its exam, because the check of a class needs its seed.
    pub stored: Versions,
}

/// The exam of the last visit, or one with a random seed: with a fixed one, each student would see its key.
impl Default for ChosenExam {
    fn default() -> Self {
        let stored = Versions::new("exam");
        let link = stored.latest().unwrap_or_default();
        stored.edit(&link);
        let exam = Exam::read(&link).unwrap_or_else(|_| {
            let seed = 1 + getrandom::u32().unwrap_or_default() % 999_999;
            Exam { kind: Kind::Mixed, level: Level::Medium, count: 30, seed }
        });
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
        self.exam.set_if_new(new);
        self.stored.add(&new.link());
    }

    /// Changes the exam.
    pub fn choose(&self, new: Exam) {
        self.exam.set_if_new(new);
        self.stored.write(&new.link());
    }
}

//! The exam that an instructor has chosen. Its dialog and the check of a class share it, and the browser stores it.
//!
//! Grading needs the seed of an exam, perhaps weeks after its links went out. So a change replaces only the *draft*:
//! the exam that the last change has made, as long as no tab has saved a file of it. Each other exam stays stored until
//! the instructor discards it.

use leptos::prelude::*;
use raft_sim_classroom::possible_logs::exam::{Edition, Exam, Level, QuestionKind};

use crate::dom::signal::SetIfNew as _;
use crate::dom::versions::Versions;
use crate::dom::{browser, storage};

/// The name under which the browser stores the link of the draft.
const DRAFT: &str = "exam.draft";

/// The name under which a tab notes the link of its exam. The URL cannot, because it must not show the seed.
const OPEN: &str = "exam.open";

const MAX_RANDOM_SEED: u32 = 999_999;
const DEFAULT_QUESTION_COUNT: u32 = 10;

/// The chosen exam: `page.state::<ChosenExam>()`.
pub struct ChosenExam {
    exam: RwSignal<Exam>,
    /// The links of the stored exams.
    pub stored: Versions,
}

/// The exam that this tab had before a reload, so that a sheet and a key from this tab belong together. A new tab has
/// that of the last visit, or one with a random seed: with a fixed one, each student would see its key. There, an exam
/// of an earlier edition stays among the stored ones.
impl Default for ChosenExam {
    fn default() -> Self {
        let stored = Versions::new("exam");
        let own = browser::stored_in_tab(OPEN).filter(|link| stored.has(link));
        let is_own = own.is_some();
        let link = own.or_else(|| stored.latest()).unwrap_or_default();

        let exam = match Exam::read(&link) {
            Ok(exam) if is_own || exam.edition != Edition::First => {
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

    /// Returns the exam of this tab, and then the other stored ones, the latest first.
    pub fn all(&self) -> Vec<Exam> {
        let chosen = self.exam.get_untracked();
        let links = self.stored.all_stored();
        let others = links.iter().filter_map(|link| Exam::read(link).ok()).filter(|exam| *exam != chosen);
        [chosen.clone()].into_iter().chain(others).collect()
    }

    /// Takes the exam of a link. The exam before it stays stored.
    pub fn open(&self, new: Exam) {
        let link = new.link();
        self.stored.add(&link);
        browser::store_in_tab(OPEN, &link);
        self.exam.set_if_new(new);
    }

    /// Takes a changed exam. The exam before it stays stored, unless that is the draft.
    pub fn choose(&self, new: Exam) {
        let link = new.link();
        if self.stored.has(&link) {
            return self.open(new);
        }

        if self.is_draft() {
            self.stored.write(&link);
        } else {
            self.stored.add(&link);
        }
        browser::store(DRAFT, &link);
        browser::store_in_tab(OPEN, &link);
        self.exam.set_if_new(new);
    }

    /// Returns the exam for a file that leaves the browser, and lets no later change replace it.
    pub fn hand_out(&self) -> Exam {
        let exam = self.exam.get_untracked();
        // Another tab may have replaced it.
        self.stored.add(&exam.link());
        if self.is_draft() {
            // Removing a value needs no room, and a page that may not store anything has no draft.
            _ = storage::set(DRAFT, None);
        }
        exam
    }

    fn is_draft(&self) -> bool {
        browser::stored(DRAFT) == Some(self.exam.with_untracked(Exam::link))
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

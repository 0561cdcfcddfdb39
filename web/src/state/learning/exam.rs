//! The exam that an instructor makes, and the one that they grade. The browser stores them.
//!
//! Grading needs the seed of an exam, perhaps weeks after its links went out. So a change replaces only the *draft*:
//! the exam that the last change has made, as long as no tab has saved a file of it. Each other exam stays stored until
//! the instructor discards it. Its key may be out, and prints its seed, so a change of it draws a new one.
//! A change back returns to it.

use raft_sim_classroom::possible_logs::exam::{Edition, Exam, Level, QuestionKind};

use crate::host::versions::{self, Versions};
use crate::host::{self, storage};
use crate::signal::*;

/// The name under which the browser stores the links of all exams.
const EXAMS: &str = "exam";

/// The name under which the browser stores the link of the draft.
const DRAFT: &str = "exam.draft";

/// The name under which a tab notes the link of its exam. The URL cannot, because it must not show the seed.
const OPEN: &str = "exam.open";

/// The name under which a tab notes the links of the exams that a change has left for a new seed.
const LEFT: &str = "exam.left";

const MAX_RANDOM_SEED: u32 = 999_999;
const DEFAULT_QUESTION_COUNT: u32 = 10;

/// The chosen exam: `page.state::<ChosenExam>()`.
pub struct ChosenExam {
    exam: RwSignal<Exam>,
    /// The exam of the grading dialog, once that has chosen one of its own.
    graded: RwSignal<Option<Exam>>,
    /// The last exam that has left this tab. A browser without storage has no other record of that.
    handed_out: StoredValue<Option<Exam>>,
    /// The exams that a change has left for a new seed.
    left: StoredValue<Vec<Exam>>,
    /// The links of the stored exams.
    pub stored: Versions,
}

/// The exam that this tab had before a reload, so that a sheet and a key from this tab belong together. A new tab has
/// that of the last visit, or one with a random seed: with a fixed one, each student would see its key. There, an exam
/// of an earlier edition stays among the stored ones.
impl Default for ChosenExam {
    fn default() -> Self {
        let stored = Versions::new(EXAMS);
        let own = storage::stored_in_tab(OPEN).filter(|link| stored.has(link));
        let is_own = own.is_some();
        let link = own.or_else(|| stored.latest()).unwrap_or_default();

        let exam = match Exam::read(&link) {
            Ok(exam) if is_own || exam.edition != Edition::First => {
                stored.edit(&link);
                exam
            }
            _ => Exam::new(QuestionKind::Mixed, Level::Medium, DEFAULT_QUESTION_COUNT, unused_seed(stored)),
        };
        let left = storage::stored_in_tab(LEFT).unwrap_or_default();
        ChosenExam {
            left: StoredValue::new(left.lines().filter_map(|link| Exam::read(link).ok()).collect()),
            exam: RwSignal::new(exam),
            graded: RwSignal::new(None),
            handed_out: StoredValue::new(None),
            stored,
        }
    }
}

/// Draws a seed that no stored exam has.
fn unused_seed(stored: Versions) -> u32 {
    let used: Vec<u32> = stored.all_stored().iter().filter_map(|link| Some(Exam::read(link).ok()?.seed)).collect();
    let mut seed = 1 + host::random() as u32 % MAX_RANDOM_SEED;
    while used.contains(&seed) {
        seed += 1;
    }
    seed
}

impl ChosenExam {
    /// Returns the exam, and subscribes to it.
    pub fn get(&self) -> Exam {
        self.exam.get()
    }

    /// Returns the exam to grade, and subscribes to it.
    pub fn graded(&self) -> Exam {
        self.graded.get().unwrap_or_else(|| self.get())
    }

    /// Chooses the exam to grade. The exam's own dialog keeps its exam, so that it saves the key of that one.
    pub fn grade(&self, exam: Exam) {
        self.graded.set_if_new(Some(exam));
    }

    /// Stores an exam behind the others, so that this browser can grade it again.
    pub fn keep(&self, exam: &Exam) {
        // If the browser refuses, it asks for the link again next time.
        _ = versions::join(EXAMS, &[exam.link()]);
    }

    /// Returns the stored exams, the latest first.
    pub fn all_stored(&self) -> Vec<Exam> {
        self.stored.all_stored().iter().filter_map(|link| Exam::read(link).ok()).collect()
    }

    /// Returns the exam to grade, the exam of this tab, and then the stored ones. They can repeat.
    pub fn all(&self) -> Vec<Exam> {
        untrack(|| [self.graded(), self.get()]).into_iter().chain(self.all_stored()).collect()
    }

    /// Takes the exam of a link. The exam before it stays stored.
    pub fn open(&self, new: Exam) {
        self.stored.add(&new.link());
        self.show(new);
    }

    /// Stores the exam, so that a new one keeps its random seed.
    pub fn store(&self) {
        self.choose(self.exam.get_untracked());
    }

    /// Changes a part of the exam. The other parts follow, if they no longer fit.
    pub fn change(&self, change: impl FnOnce(&mut Exam)) {
        let old = self.exam.get_untracked();
        let mut new = old.clone();
        change(&mut new);
        new = new.fitted();

        if new.seed != old.seed {
            // The instructor asks for another exam.
            _ = storage::set_in_tab(LEFT, None);
            self.left.set_value(Vec::new());
        } else if new != old {
            new.seed = self.seed_after_change(&old, &new);
        }
        // Only edition 2 has the instructor's own logs, so even a draft stays when they come or go with its edition.
        if new.edition != old.edition && new.own != old.own {
            self.hand_out();
        }
        self.choose(new);
    }

    /// Returns the seed for an exam whose other parts have changed. A change back returns to the exam that it has left,
    /// so that the key belongs to the sheet that is already saved.
    fn seed_after_change(&self, old: &Exam, new: &Exam) -> u32 {
        let may_be_out = self.may_be_out();
        let mut left = self.left.get_value();
        if may_be_out && !left.contains(old) {
            left.push(old.clone());
            storage::store_in_tab(LEFT, &Vec::from_iter(left.iter().map(Exam::link)).join("\n"));
            self.left.set_value(left.clone());
        }

        match left.iter().find(|exam| Exam { seed: exam.seed, ..new.clone() } == **exam) {
            Some(exam) => exam.seed,
            None if may_be_out => unused_seed(self.stored),
            None => old.seed,
        }
    }

    /// Takes a changed exam. The exam before it stays stored, unless that is the draft.
    fn choose(&self, new: Exam) {
        let link = new.link();
        if self.stored.has(&link) {
            return self.open(new);
        }

        if self.is_draft() {
            self.stored.write(&link);
        } else {
            self.stored.add(&link);
        }
        storage::store(DRAFT, &link);
        self.show(new);
    }

    fn show(&self, new: Exam) {
        storage::store_in_tab(OPEN, &new.link());
        if self.exam.get_untracked() != new {
            // The way from the exam's dialog to the grading is now about this exam.
            self.graded.set(None);
            self.exam.set(new);
        }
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
        self.handed_out.set_value(Some(exam.clone()));
        exam
    }

    /// Returns true if a file or the link of the exam may have left the browser.
    fn may_be_out(&self) -> bool {
        let exam = self.exam.get_untracked();
        (self.stored.has(&exam.link()) && !self.is_draft()) || self.handed_out.get_value() == Some(exam)
    }

    fn is_draft(&self) -> bool {
        storage::stored(DRAFT) == Some(self.exam.with_untracked(Exam::link))
    }
}

/// True if the next start on the whiteboard opens with the focus in the field for a pasted question.
#[derive(Default)]
pub struct WantsPaste(pub RwSignal<bool>);

//! The exam that an instructor has chosen. Its dialog and the check of a class share it, and the browser stores it.

use raft_sim_classroom::possible_logs::exam::{Exam, Kind, Level};

use crate::dom::signal::RwSignal;
use crate::dom::versions::Versions;

thread_local! {
    static STORED: Versions = Versions::new("exam");
    static EXAM: RwSignal<Exam> = RwSignal::lasting(first());
}

/// Returns the exam.
pub fn chosen() -> Exam {
    EXAM.with(|exam| exam.get())
}

/// Returns the links of the stored exams. Each tab keeps its exam, because the check of a class needs its seed.
pub fn stored() -> Versions {
    STORED.with(|stored| *stored)
}

/// Takes the exam of a link. The exam before it stays stored.
pub fn open(new: Exam) {
    EXAM.with(|exam| exam.set_if_new(new));
    stored().add(&new.link());
}

/// Changes the exam.
pub fn choose(new: Exam) {
    EXAM.with(|exam| exam.set_if_new(new));
    stored().write(&new.link());
}

/// Returns the exam of the last visit, or one with a random seed: with a fixed one, each student would see its key.
fn first() -> Exam {
    let link = stored().latest().unwrap_or_default();
    stored().edit(&link);
    Exam::read(&link).unwrap_or_else(|_| {
        let seed = 1 + getrandom::u32().unwrap_or_default() % 999_999;
        Exam { kind: Kind::Mixed, level: Level::Medium, count: 30, seed }
    })
}

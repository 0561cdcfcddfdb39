//! Exams and sheets as links. `share_link::exam` has their syntax.

use alloc::format;
use alloc::string::String;

use raft_sim_engine::share_link::exam::{EXAM_LINK, Form, SHEET_LINK, SheetLink, read_exam, read_sheet};

use super::{Exam, Kind, Level, Sheet, letter};

impl Exam {
    /// Returns the link that opens the exam with its key.
    pub fn link(&self) -> String {
        format!("{EXAM_LINK}{}.{}", self.sheet(0).form(), self.seed)
    }

    /// Reads a link, or its part after the `=`.
    pub fn read(link: &str) -> Result<Exam, String> {
        read_exam(link).map(|(form, seed)| Exam::of(form, seed))
    }

    fn of(Form { kind, level, count }: Form, seed: u32) -> Exam {
        Exam { kind: Kind::ALL[kind], level: Level::ALL[level], count, seed }
    }
}

impl Sheet {
    /// Returns the link that opens the questions with the chosen answers, and without the key.
    pub fn link(&self) -> String {
        let answers: String = self.answers.iter().map(|answer| answer.map_or('0', letter)).collect();
        format!("{SHEET_LINK}{}.{}.{answers}.{:08x}", self.form(), self.student, self.code)
    }

    /// Reads a link, also one that a mail filter has percent-encoded.
    pub fn read(link: &str) -> Result<Sheet, String> {
        let SheetLink { form, student, answers, code } = read_sheet(link)?;
        Ok(Sheet { answers, code, ..Exam::of(form, 0).sheet(student) })
    }

    /// Returns the kind, the level and the number of the questions: `mixed.easy.30`.
    pub fn form(&self) -> String {
        format!("{}.{}.{}", Kind::NAMES[self.kind as usize], Level::NAMES[self.level as usize], self.answers.len())
    }
}

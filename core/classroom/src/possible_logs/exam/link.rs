//! Exams and sheets as links. `share_link::exam` has their syntax.

use alloc::format;
use alloc::string::{String, ToString};

use raft_sim_engine::share_link::exam::{EXAM_LINK, Form, SheetLink, from_hex, read_exam, read_sheet, to_hex};

use super::{Edition, Exam, Level, OwnQuestion, QuestionKind, Sheet};

impl Exam {
    /// Returns the link that opens the exam with its key.
    pub fn link(&self) -> String {
        format!("{EXAM_LINK}{}.{}", self.clone().fitted().link_form(), self.seed)
    }

    /// Reads a link, or its part after the `=`. A long one can have the line breaks of a printed key.
    pub fn read(link: &str) -> Result<Exam, String> {
        let read = |link: &str| read_exam(link).and_then(|(form, seed)| Exam::of(form, seed));
        // The blanks can also separate the link from a text after it.
        read(&link.split_whitespace().collect::<String>()).or_else(|_| read(link))
    }

    fn of(Form { edition, kind, level, count, own }: Form, seed: u32) -> Result<Exam, String> {
        let (kind, level) = (QuestionKind::ALL[kind], Level::ALL[level]);
        if count > kind.most() {
            let (kind, most) = (kind.name(), kind.most());
            return Err(format!("the kind {kind} has only {most} questions, and not {count}: write at most {most}"));
        }

        let own = own.iter().map(|hex| OwnQuestion::read(&from_hex(hex)?)).collect::<Result<_, _>>()?;
        let edition = if edition == 1 { Edition::First } else { Edition::Second };
        Ok(Exam { edition, kind, level, count, seed, own })
    }

    pub(super) fn link_form(&self) -> Form {
        let own = self.own.iter().map(|own| to_hex(&own.text())).collect();
        Form {
            edition: self.edition as u8,
            kind: self.kind as usize,
            level: self.level as usize,
            count: self.count,
            own,
        }
    }
}

impl Sheet {
    /// Returns the link that opens the questions with the chosen answers, and without the key.
    pub fn link(&self) -> String {
        SheetLink { form: self.exam.link_form(), student: self.student, answers: self.answers.clone(), code: self.code }
            .to_string()
    }

    /// Reads a student's link.
    pub fn read(link: &str) -> Result<Sheet, String> {
        let SheetLink { form, student, answers, code } = read_sheet(link)?;
        // A sheet does not know the exam's seed, because `code` determines its questions.
        Ok(Sheet { exam: Exam::of(form, 0)?, student, code, answers })
    }

    /// Returns the part of its link that names the questions: `2.mixed.easy.30`.
    pub fn form(&self) -> String {
        self.exam.link_form().to_string()
    }

    /// Returns [`Sheet::form`] without the instructor's own logs.
    pub(crate) fn short_form(&self) -> String {
        self.exam.link_form().without_own()
    }
}

//! The points of a sheet, and the misconceptions that its answers show.

use alloc::format;
use alloc::string::String;
use core::fmt;

use raft_sim_engine::share_link::exam::{DAMAGED, read_sheet};

use super::{Edition, Exam, Misconception, Sheet};

/// A graded sheet.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Marks {
    /// The sheet with its answers.
    pub sheet: Sheet,
    /// The number of right answers.
    pub points: usize,
    /// For each of [`Misconception::ALL`], the number of answers that show it.
    pub(crate) chosen: [usize; Misconception::ALL.len()],
    /// For each of them, the number of answered questions that can show it.
    pub(crate) offered: [usize; Misconception::ALL.len()],
}

impl Exam {
    /// Grades the link that a student hands in. The error says why it is no sheet of this exam.
    pub fn grade(&self, link: &str) -> Result<Marks, String> {
        let sheet = self.read_own_sheet(link)?;
        let mut marks = Marks { sheet, points: 0, chosen: Default::default(), offered: Default::default() };
        for (question, answer) in marks.sheet.questions().iter().zip(&marks.sheet.answers) {
            let answer = match *answer {
                None => continue,
                Some(answer) if question.field.accepts(answer) => answer,
                // In edition 1, a letter that the question does not offer only gets no point.
                Some(_) if marks.sheet.edition() == Edition::First => continue,
                Some(_) => return Err(DAMAGED.into()),
            };

            marks.points += usize::from(answer == question.right);
            for (position, mistake) in Misconception::ALL.iter().enumerate() {
                marks.chosen[position] += usize::from(question.mistakes(answer).contains(mistake));
                marks.offered[position] += usize::from(question.wrong.iter().any(|(_, all)| all.contains(mistake)));
            }
        }
        Ok(marks)
    }

    /// Returns true if a link is that of one of its sheets. Unlike [`Exam::grade`], it draws no question.
    pub fn has_sheet(&self, link: &str) -> bool {
        self.read_own_sheet(link).is_ok()
    }

    /// Returns the sheet of a link with its answers, if this exam gives that student the same questions.
    fn read_own_sheet(&self, link: &str) -> Result<Sheet, String> {
        let given = read_sheet(link)?;
        let mut sheet = self.sheet(given.student);

        let (theirs, ours) = (given.form.without_own(), sheet.exam.link_form().without_own());
        if theirs != ours {
            return Err(format!("the sheet has the questions {theirs}, and the exam has {ours}"));
        }
        if given.form != sheet.exam.link_form() {
            return Err("the sheet and the exam differ in the instructor's own logs: use the link of its exam".into());
        }
        if given.code != sheet.code {
            return Err(format!("the sheet is not from the exam with seed {}", self.seed));
        }

        sheet.answers = given.answers;
        Ok(sheet)
    }
}

impl Marks {
    /// Returns the student's misconceptions, each with the number of its answers.
    pub fn misconceptions(&self) -> impl Iterator<Item = (Misconception, usize)> + use<> {
        Misconception::ALL.into_iter().zip(self.chosen).filter(|(_, count)| *count > 0)
    }
}

impl fmt::Display for Marks {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let all = self.sheet.answers.len();
        write!(f, "{} of {all} right on sheet {}", self.points, self.sheet.student)?;
        if self.sheet.answered() < all {
            write!(f, ", {} without an answer", all - self.sheet.answered())?;
        }
        for (position, (mistake, count)) in self.misconceptions().enumerate() {
            write!(f, "{} {} ({count})", if position == 0 { ':' } else { ',' }, mistake.name())?;
        }
        Ok(())
    }
}

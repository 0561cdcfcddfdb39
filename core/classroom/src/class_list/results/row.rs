//! The result in one row, and the choice among its solutions.
//!
//! | Assignment | Of several solutions |
//! |---|---|
//! | exercise | the best counts, then the one with the most written answers, then the latest |
//! | levels | the wins add up |
//! | exam | the fullest sheet counts, then the latest; if the best did, a student could hand in every answer |

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::cmp::Reverse;

use raft_sim_engine::share_link::LinkError;

use crate::class_list::list::Submitted;
use crate::class_list::{Assignment, Homework, LevelMark, Solution};
use crate::exercise::{Exercise, Graded, Verdict, Written};
use crate::game::Solutions;
use crate::possible_logs::exam::{Exam, Marks};

/// The result of one row of the input, or of several joined ones.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Row {
    /// The caption; empty if neither the input nor the solution has a text for it.
    pub name: String,
    /// The numbers of its rows in the input, from 1.
    pub joined: Vec<usize>,
    /// The solution that counts.
    pub solution: Option<Solution>,
    /// The verdict on the solution of an exercise.
    pub verdict: Option<Verdict>,
    /// The student's answers and explanations.
    pub written: Written,
    /// The graded sheet of an exam.
    pub marks: Option<Marks>,
    /// The mark for each level of a homework; none if the student has no link that can be read.
    pub levels: Vec<LevelMark>,
    /// The index of the input's row that counts.
    pub(super) source: usize,
    /// A text that is equal for rows with the same run or the same exam sheet.
    pub(super) run: Option<String>,
    /// True if an equally full sheet has other points.
    pub(super) depends_on_order: bool,
    /// True for lines of a text without a link, which get no verdict.
    pub(super) is_remark: bool,
    word: &'static str,
    reason: String,
}

/// One piece of work in a row of the input.
pub(super) struct Candidate<'a> {
    /// The index of that row.
    pub source: usize,
    pub submitted: Submitted<'a>,
}

/// The candidates of a row after their grading, the latest one last.
struct Sorted<'a, T> {
    readable: Vec<(Candidate<'a>, T)>,
    unreadable: Vec<(Candidate<'a>, String)>,
}

impl Row {
    /// Grades the work of a row, of which the latest comes last. Returns `None` if there is none.
    pub(super) fn of(assignment: &Assignment, mut candidates: Vec<Candidate>) -> Option<Row> {
        // A blank sheet must not count in place of a damaged one with answers.
        if candidates.len() > 1 {
            let is_attempt = |candidate: &Candidate| matches!(candidate.submitted, Ok(it) if assignment.is_attempt(it));
            let (attempts, others): (Vec<_>, Vec<_>) = candidates.into_iter().partition(is_attempt);
            let has_attempts = !attempts.is_empty();
            candidates = others.into_iter().filter(|other| !has_attempts || other.submitted.is_err()).collect();
            candidates.extend(attempts);
        }

        match assignment {
            Assignment::Exercise(exercise) => Row::of_exercise(exercise, candidates),
            Assignment::Exam(exam) => Row::of_exam(exam, candidates),
            Assignment::Levels(homework) => Row::of_levels(homework, candidates),
        }
    }

    pub(super) fn without_work(source: usize) -> Row {
        Row { source, word: "missing", reason: "nothing was submitted".into(), ..Row::default() }
    }

    fn of_exercise(exercise: &Exercise, candidates: Vec<Candidate>) -> Option<Row> {
        let mut sorted = Sorted::new(candidates, |solution| {
            let graded = match solution {
                Solution::Link(link) => exercise.grade(link),
                Solution::Text(text) => exercise.grade_text(text),
            };
            match &graded.verdict {
                Verdict::Unreadable(LinkError::Scenario(error)) => Err(format!("line {error}")),
                Verdict::Unreadable(error) => Err(error.to_string()),
                _ => Ok(graded),
            }
        });

        let count = sorted.readable.len();
        let Some(best) = (0..count).rev().min_by_key(|position| rank(&sorted.readable[*position].1)) else {
            return sorted.into_unreadable();
        };
        let (candidate, Graded { author, verdict, run, written }) = sorted.readable.swap_remove(best);

        let reason = if count > 1 { format!("{verdict}; the best of {count} solutions") } else { verdict.to_string() };
        let row = sorted.row(&candidate, verdict.word(), reason);
        Some(Row { name: author.unwrap_or_default(), verdict: Some(verdict), run, written, ..row })
    }

    fn of_exam(exam: &Exam, candidates: Vec<Candidate>) -> Option<Row> {
        let mut sorted = Sorted::new(candidates, |solution| exam.grade(solution.as_str()));

        let count = sorted.readable.len();
        let Some(fullest) = (0..count).max_by_key(|position| sorted.readable[*position].1.sheet.answered()) else {
            return sorted.into_unreadable();
        };
        let (candidate, marks) = sorted.readable.swap_remove(fullest);

        let is_rival = |other: &Marks| other.sheet.answered() == marks.sheet.answered() && other.points != marks.points;
        let depends_on_order = sorted.readable.iter().any(|(_, other)| is_rival(other));

        let word = if marks.points == marks.sheet.answers.len() { "solved" } else { "graded" };
        let reason = if count > 1 { format!("{marks}; attempt {} of {count}", fullest + 1) } else { marks.to_string() };
        let row = sorted.row(&candidate, word, reason);
        Some(Row { run: Some(marks.sheet.name()), marks: Some(marks), depends_on_order, ..row })
    }

    fn of_levels(homework: &Homework, candidates: Vec<Candidate>) -> Option<Row> {
        let sorted = Sorted::new(candidates, |solution| Solutions::read(solution.as_str()).map_err(String::from));
        let Some((latest, _)) = sorted.readable.last() else { return sorted.into_unreadable() };

        let levels = homework.grade(sorted.readable.iter().map(|(_, link)| link.clone()).collect());
        let word = if levels.iter().all(|mark| mark.moves().is_some()) { "solved" } else { "not-reached" };
        let row = sorted.row(latest, word, homework.reason(&levels));
        Some(Row { levels, ..row })
    }

    /// Returns one word for the result, which is the `verdict` in the CSV; empty for a line without a link.
    pub fn word(&self) -> &'static str {
        if self.is_remark { "" } else { self.word }
    }

    /// Returns the reason in words.
    pub fn reason(&self) -> &str {
        if self.is_remark { "" } else { &self.reason }
    }
}

impl<'a, T> Sorted<'a, T> {
    fn new(candidates: Vec<Candidate<'a>>, grade: impl Fn(&Solution) -> Result<T, String>) -> Sorted<'a, T> {
        let mut sorted = Sorted { readable: Vec::new(), unreadable: Vec::new() };
        for candidate in candidates {
            match candidate.submitted.clone().and_then(&grade) {
                Ok(graded) => sorted.readable.push((candidate, graded)),
                Err(reason) => sorted.unreadable.push((candidate, reason)),
            }
        }
        sorted
    }

    /// Returns the row for the candidate that counts. Its reason also names work that might have been better.
    fn row(&self, candidate: &Candidate, word: &'static str, mut reason: String) -> Row {
        if word != "solved" {
            for (other, why) in &self.unreadable {
                reason += &format!("; not graded in row {}: {why}", other.source + 1);
            }
        }
        let solution = candidate.submitted.as_ref().ok().map(|solution| (*solution).clone());
        Row { source: candidate.source, solution, word, reason, ..Row::default() }
    }

    /// Returns the row for work of which nothing can be read; `None` if there is no work.
    fn into_unreadable(mut self) -> Option<Row> {
        let (latest, reason) = self.unreadable.pop()?;
        Some(self.row(&latest, "unreadable", reason))
    }
}

/// Returns the rank of a solution, by its verdict and then by its written texts. The best one has the lowest rank.
fn rank(graded: &Graded) -> (u8, Reverse<usize>) {
    let of_verdict = match graded.verdict {
        Verdict::Solved(_) | Verdict::RulesRight => 0,
        Verdict::Other(_) | Verdict::Elsewhere => 2,
        _ => 1,
    };

    let Written { answers, explanations } = &graded.written;
    let texts = answers.iter().filter(|answer| !answer.is_empty()).count() + usize::from(!explanations.is_empty());
    (of_verdict, Reverse(texts))
}

//! The results of a class: a row for each submission.
//!
//! A class hands in one of three things: solutions of an exercise, sheets of an exam, or levels as homework. Each has
//! its own `add` method, and fills its own fields of a [`Row`].

mod csv;

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::cmp::Reverse;

use raft_sim_engine::share_link::LinkError;
use raft_sim_scenario::text::Text;

use super::doubts::{self, Doubt, name_or_number};
use super::{Homework, Identity, LevelMark, Solution, Student, Submission};
use crate::exercise::{Exercise, Graded, Verdict, Written};
use crate::game::Solutions;
use crate::possible_logs::exam::{Exam, Marks, Misconception};

/// The maximum number of names for equal runs in one row.
const MAX_NAMES: usize = 5;

/// The results of a class.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Results {
    rows: Vec<Row>,
    /// The questions of the exercise that students answer with a text.
    questions: Vec<String>,
    /// The numbers of the rows for each [`Row::run`].
    rows_by_run: BTreeMap<String, Vec<usize>>,
    /// True if the submissions are the sheets of an exam.
    is_exam: bool,
    /// The headings of the levels, if the submissions are a homework.
    levels: Vec<String>,
    /// True if some student has a student number.
    has_numbers: bool,
    /// True if some student has an email address.
    has_emails: bool,
}

/// The frequency of a misconception in a class.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Count {
    /// The misconception.
    pub misconception: Misconception,
    /// The number of students who show it.
    pub students: usize,
    /// The number of answers that show it.
    pub chosen: usize,
    /// The number of answered questions that offer such an answer.
    pub offered: usize,
}

/// The result of one submission.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Row {
    /// The student's name; empty if neither the list nor the solution has one.
    pub name: String,
    /// The verdict; `None` if nothing was submitted, and in an exam.
    pub verdict: Option<Verdict>,
    /// The position of the solution that counts, in the submission.
    pub best: usize,
    /// The student's answers and explanations.
    pub written: Written,
    /// The graded sheet of an exam.
    pub marks: Option<Marks>,
    identity: Identity,
    /// A text that is equal for students who hand in the same run or the same exam sheet.
    run: Option<String>,
    /// The number of solutions that the student submitted.
    tries: usize,
    /// The earlier solutions that rank like the one that counts, but have other points or other written texts.
    rivals: Vec<Rival>,
    /// True if no time shows that all rivals are earlier.
    has_unclear_order: bool,
    /// The numbers of the sheets that the student has answered.
    sheets: BTreeSet<u32>,
    /// The reason for each solution or file of the student that cannot be read.
    skipped: Vec<String>,
    /// The reason why the student's file or sheet cannot be read.
    unread: Option<String>,
    /// The mark for each level of a homework, and the same in words.
    levels: Option<(Vec<LevelMark>, String)>,
}

/// A solution that would count if it were the latest one.
#[derive(Clone, PartialEq, Eq, Debug)]
struct Rival {
    /// Its position in the submission.
    position: usize,
    /// Its result in words, such as `link 1 has 9 right`.
    result: String,
}

impl Results {
    /// Grades a submission and adds its row. Of several solutions the best one counts. If their verdicts are equally
    /// good, it is the one with the most written answers, and then the last one.
    pub fn add(&mut self, exercise: &Exercise, submission: &Submission) {
        if self.rows.is_empty() {
            self.questions = exercise.questions();
        }

        let grade = |solution: &Solution| match solution {
            Solution::Link(link) => exercise.grade(link),
            Solution::Text(text) => exercise.grade_text(text),
        };
        let mut all: Vec<Graded> = submission.solutions.iter().map(grade).collect();
        let Some(best) = (0..all.len()).rev().min_by_key(|position| rank(&all[*position])) else {
            return self.push(submission, None, Row::default());
        };

        let is_rival =
            |other: &usize| rank(&all[*other]) == rank(&all[best]) && all[*other].written != all[best].written;
        let rival = |position| Rival { position, result: format!("solution {} has other texts", position + 1) };
        let rivals = (0..best).filter(is_rival).map(rival).collect();

        let skipped = skipped(submission, &|position| match &all[position].verdict {
            verdict @ Verdict::Unreadable(_) => Some(verdict.to_string()),
            _ => None,
        });

        let Graded { author, verdict, run, written } = all.swap_remove(best);
        let row = Row { verdict: Some(verdict), best, written, run, rivals, skipped, ..Row::default() };
        self.push(submission, author, row);
    }

    /// Grades the sheet of a student and adds its row. Of several sheets, the last one with the most answers counts: if
    /// the best one did, a student could hand in every answer.
    pub fn add_answers(&mut self, exam: &Exam, submission: &Submission) {
        self.is_exam = true;

        let grade = |(Solution::Link(link) | Solution::Text(link)): &Solution| exam.grade(link);
        let mut all: Vec<Result<Marks, String>> = submission.solutions.iter().map(grade).collect();
        // An error counts only if no sheet can be read.
        let answered = |position: &usize| all[*position].as_ref().ok().map(|marks| marks.sheet.answered());
        let Some(best) = (0..all.len()).max_by_key(answered) else {
            return self.push(submission, None, Row::default());
        };

        let rival = |position: usize| {
            let points = all[position].as_ref().ok()?.points;
            let is_rival = answered(&position) == answered(&best) && points != all[best].as_ref().ok()?.points;
            is_rival.then(|| Rival { position, result: format!("link {} has {points} right", position + 1) })
        };
        let rivals = (0..best).filter_map(rival).collect();
        let skipped = skipped(submission, &|position| all[position].as_ref().err().cloned());
        let answered_sheets = all.iter().flatten().filter(|marks| marks.sheet.answered() > 0);
        let sheets = answered_sheets.map(|marks| marks.sheet.student).collect();

        let row = match all.swap_remove(best) {
            Ok(marks) => Row {
                best,
                rivals,
                sheets,
                skipped,
                run: Some(marks.sheet.name()),
                marks: Some(marks),
                ..Row::default()
            },
            Err(why) => Row { best, unread: Some(why), ..Row::default() },
        };
        self.push(submission, None, row);
    }

    /// Plays the solutions of a student, and adds a row with a mark for each level.
    pub fn add_levels(&mut self, homework: &Homework, submission: &Submission) {
        self.levels = homework.levels().iter().map(|(heading, _)| heading.clone()).collect();
        let skipped = skipped(submission, &|position| {
            let (Solution::Link(link) | Solution::Text(link)) = &submission.solutions[position];
            Solutions::read(link).err().map(String::from)
        });
        let row = match homework.grade(&submission.solutions) {
            _ if submission.solutions.is_empty() => Row::default(),
            Ok(marks) => Row { levels: Some((marks.clone(), homework.reason(&marks))), skipped, ..Row::default() },
            Err(why) => Row { unread: Some(why), ..Row::default() },
        };
        self.push(submission, None, row);
    }

    /// Sets the identity of the student in the row that was added last. Call it right after adding the row.
    pub fn identify(&mut self, identity: &Identity) {
        if let Some(row) = self.rows.last_mut() {
            row.identity.clone_from(identity);
            self.has_numbers |= !identity.number.is_empty();
            self.has_emails |= !identity.email.is_empty();
        }
    }

    /// Does the same as [`Results::identify`], and checks that times confirm the order of the student's solutions.
    pub fn attribute_to(&mut self, student: &Student) {
        self.identify(&student.identity);
        if let Some(row) = self.rows.last_mut() {
            let is_earlier = |rival: &Rival| student.time(rival.position).is_before(student.time(row.best));
            row.has_unclear_order = !row.rivals.iter().all(is_earlier);
            row.skipped.extend_from_slice(&student.unread);
        }
    }

    /// Returns the doubts that only the grading shows. [`Roster::notes`](super::Roster::notes) has the others.
    pub fn notes(&self) -> Vec<Text> {
        let doubts: Vec<Vec<Doubt>> = self.rows.iter().map(Row::doubts).collect();
        doubts::notes(self.rows.iter().zip(&doubts).map(|(row, doubts)| (&*row.name, &**doubts)))
    }

    /// Returns the last cells of a row or a header: the number and the email address, each if some student has one.
    pub fn identity_columns<'a>(&self, number: &'a str, email: &'a str) -> Vec<&'a str> {
        [self.has_numbers.then_some(number), self.has_emails.then_some(email)].into_iter().flatten().collect()
    }

    /// Returns the headings of the levels of a homework. [`Row::levels`] has the same order.
    pub fn levels(&self) -> &[String] {
        &self.levels
    }

    /// Completes a row and adds it. Its name comes from the list, or else from the solution's author or the file.
    fn push(&mut self, submission: &Submission, author: Option<String>, row: Row) {
        if let Some(run) = &row.run {
            self.rows_by_run.entry(run.clone()).or_default().push(self.rows.len());
        }

        let non_empty = |name: &String| (!name.is_empty()).then(|| name.clone());
        let name = non_empty(&submission.name).or(author).or_else(|| non_empty(&submission.file)).unwrap_or_default();
        let tries = submission.solutions.len();
        // For a file that cannot be read, the reason from `unread` replaces that of the grader.
        let unread =
            submission.solutions.get(row.best).and_then(Solution::unread_reason).map(String::from).or(row.unread);
        self.rows.push(Row { name, tries, unread, ..row });
    }

    /// Returns the misconceptions that the answers to an exam show, those of the most students first.
    pub fn misconceptions(&self) -> Vec<Count> {
        let mut counts: Vec<Count> = Vec::new();
        for (position, misconception) in Misconception::ALL.into_iter().enumerate() {
            let mut count = Count { misconception, students: 0, chosen: 0, offered: 0 };
            for marks in self.rows.iter().filter_map(|row| row.marks.as_ref()) {
                count.students += usize::from(marks.chosen[position] > 0);
                count.chosen += marks.chosen[position];
                count.offered += marks.offered[position];
            }

            if count.chosen > 0 {
                let rank = |count: &Count| (count.students, count.chosen);
                counts.insert(counts.partition_point(|other| rank(other) >= rank(&count)), count);
            }
        }
        counts
    }

    /// Returns the rows in the order of the submissions.
    pub fn rows(&self) -> &[Row] {
        &self.rows
    }

    /// Returns the number of submissions that reach the goal, or have all answers right.
    pub fn solved(&self) -> usize {
        self.rows.iter().filter(|row| row.word() == "solved").count()
    }

    /// Returns the questions of the exercise that students answer with a text. [`Written::answers`] has the same order.
    pub fn questions(&self) -> &[String] {
        &self.questions
    }

    /// Returns true if a student wrote an explanation.
    pub fn has_explanations(&self) -> bool {
        self.rows.iter().any(|row| !row.written.explanations.is_empty())
    }

    /// Returns the names of the other students with the same run; a student without a name has the number of the row.
    pub fn same_run(&self, row: usize) -> Vec<String> {
        let Some(run) = self.rows.get(row).and_then(|row| row.run.as_ref()) else { return Vec::new() };
        let others = self.rows_by_run.get(run).into_iter().flatten().filter(|other| **other != row);
        let name = |other: &usize| name_or_number(&self.rows[*other].name, *other);
        let mut names: Vec<String> = others.map(name).filter(|name| *name != self.rows[row].name).collect();

        let more = names.len().saturating_sub(MAX_NAMES);
        if more > 0 {
            names.truncate(MAX_NAMES);
            names.push(format!("{more} more"));
        }
        names
    }
}

impl Row {
    /// Returns the student's number and email address.
    pub fn identity(&self) -> &Identity {
        &self.identity
    }

    /// Returns the mark for each level of a homework; none if the student has no link that can be read.
    pub fn levels(&self) -> &[LevelMark] {
        self.levels.as_ref().map_or(&[], |(marks, _)| marks)
    }

    /// Returns one word for the result. The CSV has this word, and [`Results::solved`] counts `solved`.
    pub fn word(&self) -> &'static str {
        if let Some(verdict) = &self.verdict {
            verdict.word()
        } else if let Some(marks) = &self.marks {
            if marks.points == marks.sheet.answers.len() { "solved" } else { "graded" }
        } else if let Some((marks, _)) = &self.levels {
            if marks.iter().all(|mark| mark.moves().is_some()) { "solved" } else { "not-reached" }
        } else if self.unread.is_some() {
            "unreadable"
        } else {
            "missing"
        }
    }

    /// Returns true if another solution with another result may be the student's latest one.
    pub fn has_unclear_order(&self) -> bool {
        self.has_unclear_order
    }

    fn doubts(&self) -> Vec<Doubt> {
        let mut doubts = Vec::new();
        if self.sheets.len() > 1 {
            doubts.push(Doubt::SeveralSheets(Vec::from_iter(self.sheets.iter().map(u32::to_string)).join(", ")));
        }
        // Nothing can improve on `solved`, and `unreadable` is warning enough.
        if !self.skipped.is_empty() && !matches!(self.word(), "solved" | "unreadable") {
            doubts.push(Doubt::Unread(self.skipped.join("; ")));
        }
        doubts
    }

    /// Returns the reason in words.
    pub fn reason(&self) -> String {
        let mut reason = self.result_in_words();
        if self.has_unclear_order {
            let others: Vec<&str> = self.rivals.iter().map(|rival| &*rival.result).collect();
            reason += &format!("; no time shows which is the latest: {}", others.join(", "));
        }
        reason
    }

    fn result_in_words(&self) -> String {
        if let Some((_, reason)) = &self.levels {
            return reason.clone();
        }
        if let Some(marks) = &self.marks {
            return if self.tries > 1 {
                format!("{marks}; link {} of {}", self.best + 1, self.tries)
            } else {
                marks.to_string()
            };
        }

        let reason = match (&self.unread, &self.verdict) {
            (Some(why), _) => why.clone(),
            (None, None) => "nothing was submitted".to_string(),
            (None, Some(Verdict::Unreadable(LinkError::Scenario(error)))) => format!("line {error}"),
            (None, Some(verdict)) => verdict.to_string(),
        };
        if self.tries > 1 { format!("{reason}; the best of {} solutions", self.tries) } else { reason }
    }
}

/// Returns the reasons of the solutions that cannot be read. `error` gives that of the solution at a position.
fn skipped(submission: &Submission, error: &dyn Fn(usize) -> Option<String>) -> Vec<String> {
    let work = submission.solutions.iter().enumerate().filter(|(_, solution)| solution.can_be_work());
    work.filter_map(|(position, _)| Some(format!("solution {}: {}", position + 1, error(position)?))).collect()
}

/// Returns the rank of a solution, by its verdict and then by its written texts. The best one has the lowest rank.
fn rank(graded: &Graded) -> (u8, Reverse<usize>) {
    let of_verdict = match graded.verdict {
        Verdict::Solved(_) | Verdict::RulesRight => 0,
        Verdict::Forbidden { .. }
        | Verdict::OverBudget { .. }
        | Verdict::NotReached { .. }
        | Verdict::RuleWrong { .. }
        | Verdict::TooLong => 1,
        Verdict::Other(_) | Verdict::Elsewhere => 2,
        Verdict::Unreadable(_) => 3,
    };

    let Written { answers, explanations } = &graded.written;
    let texts = answers.iter().filter(|answer| !answer.is_empty()).count() + usize::from(!explanations.is_empty());
    (of_verdict, Reverse(texts))
}

//! The results of a class: a row for each row of its list, or for each group of joined rows.

mod csv;
mod row;

use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_scenario::text::Text;

use super::{Assignment, Choices, ClassList, Latest};
use crate::possible_logs::exam::Misconception;
use row::Candidate;
pub use row::Row;

/// The maximum number of names for equal runs in one row.
const MAX_NAMES: usize = 5;

/// The results of a class, during the grading and after it.
#[derive(Clone, PartialEq, Debug)]
pub struct Results {
    assignment: Assignment,
    list: ClassList,
    choices: Choices,
    /// The rows of the list for each row of the result.
    groups: Vec<Vec<usize>>,
    /// The rows that are graded so far.
    rows: Vec<Row>,
    /// The questions of the exercise that students answer with a text.
    questions: Vec<String>,
    /// The indexes of the rows for each [`Row::run`].
    rows_by_run: BTreeMap<String, Vec<usize>>,
}

/// The reason why the instructor's choices allow no marks yet.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Obstacle {
    /// Several columns have links, and none is chosen.
    WhichLinks,
    /// The chosen column cannot join the rows, for this reason.
    Join(Text),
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

impl Results {
    /// Prepares the grading.
    pub fn new(assignment: Assignment, list: ClassList, mut choices: Choices) -> Result<Results, Obstacle> {
        if let Some(by) = choices.by {
            list.check_join(by).map_err(Obstacle::Join)?;
        }
        if choices.links.is_empty() {
            if list.link_columns().len() > 1 {
                return Err(Obstacle::WhichLinks);
            }
            choices.links = list.link_columns().into();
        }

        let groups = list.groups(choices.by);
        let questions =
            if let Assignment::Exercise(exercise) = &assignment { exercise.questions() } else { Vec::new() };
        Ok(Results { assignment, list, choices, groups, rows: Vec::new(), questions, rows_by_run: BTreeMap::new() })
    }

    /// Grades the next row. Returns true at the end.
    pub fn grade_next(&mut self) -> bool {
        if let Some(group) = self.groups.get(self.rows.len()) {
            let row = self.graded(group);
            if let Some(run) = &row.run {
                self.rows_by_run.entry(run.clone()).or_default().push(self.rows.len());
            }
            self.rows.push(row);
        }
        self.is_over()
    }

    fn graded(&self, group: &[usize]) -> Row {
        let mut candidates = Vec::new();
        for index in group {
            let submitted = self.list.rows[*index].submitted(&self.choices.links);
            candidates.extend(submitted.into_iter().map(|submitted| Candidate { source: *index, submitted }));
        }
        if self.choices.latest == Some(Latest::First) {
            candidates.reverse();
        }

        let mut row = Row::of(&self.assignment, candidates).unwrap_or_else(|| Row::without_work(group[0]));
        row.is_remark = group.iter().all(|index| self.list.rows[*index].is_remark());
        row.joined = group.iter().map(|index| index + 1).collect();

        let caption = self.list.caption(&self.list.rows[row.source], &self.choices);
        if !caption.is_empty() {
            row.name = caption;
        }
        row
    }

    /// Returns true if all rows are graded.
    pub fn is_over(&self) -> bool {
        self.rows.len() == self.groups.len()
    }

    /// Returns the number of rows, including those that are not graded yet.
    pub fn size(&self) -> usize {
        self.groups.len()
    }

    /// Returns the work that is graded.
    pub fn assignment(&self) -> &Assignment {
        &self.assignment
    }

    /// Returns the input.
    pub fn list(&self) -> &ClassList {
        &self.list
    }

    /// Returns the instructor's choices, with the only link column if they name none.
    pub fn choices(&self) -> &Choices {
        &self.choices
    }

    /// Returns the graded rows, in the order of the input.
    pub fn rows(&self) -> &[Row] {
        &self.rows
    }

    /// Returns the indexes of the rows whose points depend on which attempt is the latest, unless the instructor has
    /// said so. While there is such a row, no mark may be shown.
    pub fn unclear(&self) -> Vec<usize> {
        let is_unclear = |index: &usize| self.choices.latest.is_none() && self.rows[*index].depends_on_order;
        (0..self.rows.len()).filter(is_unclear).collect()
    }

    /// Returns the number of rows that reach the goal, win all levels, or have all answers right.
    pub fn solved(&self) -> usize {
        self.rows.iter().filter(|row| row.word() == "solved").count()
    }

    /// Returns the number of rows with a verdict.
    pub fn with_verdict(&self) -> usize {
        self.rows.iter().filter(|row| !row.is_remark).count()
    }

    /// Returns the text of a row in a column of the input. Joined rows have the cells of the row that counts.
    pub fn cell(&self, row: &Row, column: usize) -> &str {
        self.list.rows[row.source].cell(column)
    }

    /// Returns the columns of the input that a table of the results repeats: all but the one that the names are from.
    pub fn repeated_columns(&self) -> Vec<usize> {
        let of_names = if self.choices.by.is_none() { self.list.column(super::list::NAME) } else { None };
        (0..self.list.headings().len()).filter(|column| Some(*column) != of_names).collect()
    }

    /// Returns the headings of the levels of a homework. [`Row::levels`] has the same order.
    pub fn levels(&self) -> Vec<String> {
        let Assignment::Levels(homework) = &self.assignment else { return Vec::new() };
        homework.levels().iter().map(|(heading, _)| heading.clone()).collect()
    }

    /// Returns the questions of the exercise that students answer with a text, in the order of their answers.
    pub fn questions(&self) -> &[String] {
        &self.questions
    }

    /// Returns true if a student wrote an explanation.
    pub fn has_explanations(&self) -> bool {
        self.rows.iter().any(|row| !row.written.explanations.is_empty())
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

    /// Returns the names of the other rows with the same run or sheet; a row without a name has its number.
    pub fn same_run(&self, row: usize) -> Vec<String> {
        let Some(same) = self.rows.get(row).and_then(|row| self.rows_by_run.get(row.run.as_ref()?)) else {
            return Vec::new();
        };
        let name = |other: &usize| match &*self.rows[*other].name {
            "" => format!("number {}", other + 1),
            name => name.into(),
        };
        let mut names: Vec<String> = same.iter().filter(|other| **other != row).take(MAX_NAMES).map(name).collect();

        let more = same.len() - 1 - names.len();
        if more > 0 {
            names.push(format!("{more} more"));
        }
        names
    }
}

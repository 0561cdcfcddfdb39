//! The solutions of a class, judged on the page. `raftlab grade` uses the same rules.

pub mod beside;
#[cfg(target_arch = "wasm32")]
mod beside_view;
#[cfg(target_arch = "wasm32")]
mod exam_view;
#[cfg(target_arch = "wasm32")]
mod homework_view;
#[cfg(target_arch = "wasm32")]
mod results_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
pub mod text;

use raft_core::compact;
use raft_sim_classroom::class_list::{
    Homework, Results, Roster, Solution, binary_format, is_system_file, looks_binary,
};
use raft_sim_classroom::exercise::Exercise;
use raft_sim_classroom::game::Solutions;
use raft_sim_classroom::possible_logs::exam::Exam;
use raft_sim_engine::share_link::exam::{DAMAGED, read_sheet};
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_scenario as scenario;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::document::Document;
use raft_sim_scenario::text::Text;
use raft_sim_traces::decode::{Encoding, decode};
use std::sync::Arc;

/// The work that a class has got.
#[derive(Debug)]
pub enum Assignment {
    /// A scenario with a goal.
    Exercise(Box<Exercise>),
    /// Exam questions.
    Exam(Exam),
    /// Levels of the game.
    Levels(Homework),
}

/// A class during the judgement, and after it.
#[derive(Debug)]
pub struct Class {
    /// Its work.
    pub assignment: Assignment,
    /// Its students, and the notes about their list.
    pub roster: Roster,
    /// A row for each judged submission. A row has the same index as its student in `roster`.
    pub results: Results,
}

impl Class {
    /// Starts to judge the submissions.
    pub fn new(assignment: Assignment, roster: Roster) -> Class {
        Class { assignment, roster, results: Results::default() }
    }

    /// Judges the next submission. Returns true at the end.
    pub fn judge_next(&mut self) -> bool {
        let judged = self.results.rows().len();
        if let Some(student) = self.roster.students.get(judged) {
            let submission = &student.submission;
            match &self.assignment {
                Assignment::Exercise(exercise) => self.results.add(exercise, submission),
                Assignment::Exam(exam) => self.results.add_answers(exam, submission),
                Assignment::Levels(homework) => self.results.add_levels(homework, submission),
            }
            // This applies to the row that was just added.
            self.results.attribute_to(student);
        }
        self.is_over()
    }

    /// Returns true if all submissions are judged.
    pub fn is_over(&self) -> bool {
        self.results.rows().len() == self.roster.students.len()
    }

    /// Returns the number of submissions.
    pub fn size(&self) -> usize {
        self.roster.students.len()
    }

    /// Returns the doubtful decisions about the list, and about the order of the judged solutions.
    pub fn notes(&self) -> Vec<Text> {
        let rows = self.results.rows();
        let unclear = (0..rows.len()).filter(|row| rows[*row].has_unclear_order());
        let names: Vec<String> = unclear.map(|row| self.name(row)).collect();

        let mut notes = self.roster.notes.clone();
        notes.extend(self.results.notes());
        if !names.is_empty() {
            notes.push(text::unclear_order(&names.join("; ")));
        }
        notes
    }

    /// Returns the solution that counts for a student.
    pub fn solution(&self, row: usize) -> Option<&Solution> {
        let best = self.results.rows().get(row)?.best;
        self.roster.students.get(row)?.submission.solutions.get(best)
    }

    /// Returns true if a student has handed in a whole sheet that got no marks.
    pub fn has_other_exam(&self, row: usize) -> bool {
        let Some(Solution::Link(link)) = self.solution(row) else { return false };
        let Some(result) = self.results.rows().get(row) else { return false };
        read_sheet(link).is_ok() && result.marks.is_none() && result.reason() != DAMAGED
    }

    /// Returns the name of a student, or the number of the row.
    pub fn name(&self, row: usize) -> String {
        let name = self.results.rows().get(row).map(|row| row.name.clone()).filter(|name| !name.is_empty());
        name.unwrap_or_else(|| (row + 1).to_string())
    }

    /// Returns the run of a student; `None` if the solution cannot be read.
    pub fn run(&self, row: usize) -> Option<Arc<Scenario>> {
        let text = match self.solution(row)? {
            Solution::Link(link) => match Route::parse(link).ok()?.place {
                Place::Scenario(run) => return Some(run),
                Place::Text(text) => text,
                _ => return None,
            },
            Solution::Text(text) => text.clone(),
        };
        Document::read(&text).ok().map(|document| Arc::new(document.first_run().scenario.clone()))
    }

    /// Returns the scenario text of a student's run, or what the student submitted if there is no run in it. Without a
    /// row, returns the text of the exercise.
    pub fn text(&self, row: Option<usize>) -> String {
        let Assignment::Exercise(exercise) = &self.assignment else { return String::new() };
        let Some(row) = row else { return scenario::format(exercise.scenario()) };
        if let Some(run) = self.run(row) {
            return raft_sim_scenario::format(&run);
        }

        match self.solution(row) {
            Some(Solution::Link(text) | Solution::Text(text)) => text.clone(),
            None => String::new(),
        }
    }
}

/// Returns the submissions in files: one file is a class list. Several files, or the files of a folder, have one
/// student each. A file is its path, which starts with the chosen folder, and its content.
pub fn submissions(files: &[(String, Vec<u8>)]) -> Roster {
    let mut notes = Vec::new();
    let mut roster = match files {
        [(file, bytes)] if !file.contains('/') => read_class_list(file, read_file(file, bytes, &mut notes)),
        _ => read_folder(files, &mut notes),
    };
    roster.notes.extend(notes);
    roster
}

fn read_folder(files: &[(String, Vec<u8>)], notes: &mut Vec<Text>) -> Roster {
    let mut files: Vec<(&str, &[u8])> = files.iter().map(|(path, bytes)| (inside_folder(path), &**bytes)).collect();
    files.retain(|(path, _)| !path.split('/').any(is_system_file));
    // The order of `raftlab grade`: folder by folder.
    compact::sort_by(&mut files, |(a, _), (b, _)| a.split('/').cmp(b.split('/')));

    let mut students = Vec::new();
    for (path, bytes) in files {
        match hidden_part(path) {
            Some(hidden) if notes.contains(&text::hidden(hidden)) => {}
            Some(hidden) => notes.push(text::hidden(hidden)),
            None => students.extend(read_file(path, bytes, notes).of_path(path)),
        }
    }
    Roster::from_iter(students).merged()
}

fn read_file(path: &str, bytes: &[u8], notes: &mut Vec<Text>) -> Roster {
    let (text, encoding) = decode(bytes);
    if let Some(why) = binary_format(bytes).or(looks_binary(&text).then_some("no text")) {
        return Roster::unreadable(path, why);
    }

    let roster = Roster::of_file(path, &text);
    notes.extend((encoding == Encoding::Windows1252).then(|| text::not_unicode(path)));
    notes.extend(roster.guessed_header.as_deref().map(text::guessed_header));
    roster
}

fn read_class_list(file: &str, mut roster: Roster) -> Roster {
    // A single solution without a name is known by its file.
    if let [student] = &mut *roster.students
        && student.submission.name.is_empty()
    {
        student.submission.file = file.into();
    }
    roster.merged()
}

/// Returns true if most solutions are sheets of an exam.
pub fn are_sheets(roster: &Roster) -> bool {
    are_most(roster, |link| read_sheet(link).is_ok())
}

/// Returns true if a solution is a sheet of this exam.
pub fn has_sheet_of(exam: &Exam, roster: &Roster) -> bool {
    solutions(roster).any(|(Solution::Link(link) | Solution::Text(link))| exam.grade(link).is_ok())
}

/// Returns true if most solutions are those of levels.
pub fn are_games(roster: &Roster) -> bool {
    are_most(roster, |link| Solutions::read(link).is_ok())
}

fn are_most(roster: &Roster, fits: fn(&str) -> bool) -> bool {
    let fitting = solutions(roster).filter(|solution| matches!(solution, Solution::Link(link) if fits(link))).count();
    2 * fitting > solutions(roster).count()
}

fn solutions(roster: &Roster) -> impl Iterator<Item = &Solution> {
    roster.students.iter().flat_map(|student| &student.submission.solutions)
}

/// Returns a path up to its first name that starts with a dot.
fn hidden_part(path: &str) -> Option<&str> {
    let start = if path.starts_with('.') { 0 } else { path.find("/.")? + 1 };
    Some(path[start..].find('/').map_or(path, |length| &path[..start + length]))
}

/// Returns a path without the chosen folder.
fn inside_folder(path: &str) -> &str {
    path.split_once('/').map_or(path, |(_, inside)| inside)
}

#[cfg(test)]
mod tests {
    use raft_sim_scenario::parse;

    use super::*;
    use crate::state::scenarios;

    const LINK: &str = include_str!("../../../tests/exercises/two-leaders.txt");

    fn exercise() -> Assignment {
        let shipped = scenarios::EXERCISES.iter().find(|shipped| shipped.name == "two-leaders").expect("an exercise");
        Assignment::Exercise(Exercise::new(parse(shipped.text).expect("shipped").scenario).expect("a goal").into())
    }

    fn judged(files: &[(&str, &str)]) -> Vec<(String, &'static str)> {
        let files: Vec<_> = files.iter().map(|(path, text)| (path.to_string(), text.as_bytes().to_vec())).collect();
        let mut class = Class::new(exercise(), submissions(&files));
        while !class.judge_next() {}
        class.results.rows().iter().map(|row| (row.name.clone(), row.word())).collect()
    }

    #[test]
    fn a_list_a_folder_and_a_file_give_the_same_verdicts() {
        let link = LINK.lines().next().expect("a link");
        let (ada, grace) = (("Ada".to_string(), "solved"), ("Grace".to_string(), "missing"));
        assert_eq!(judged(&[("class.csv", &format!("name,link\nAda,{link}\nGrace,\n"))]), [ada.clone(), grace.clone()]);
        let folder = [
            ("hand-in/Grace_7_assignsubmission_file_/notes.txt", "no link"),
            ("hand-in/Ada_12_assignsubmission_file_/link.txt", link),
            ("hand-in/.DS_Store", "\u{1}"),
        ];
        assert_eq!(judged(&folder), [ada.clone(), (grace.0, "unreadable")]);
        assert_eq!(judged(&[("hand-in/Ada.txt", link), ("hand-in/Bob.txt", "#s2.broken")])[0], ada);
        assert_eq!(judged(&[("Ada.txt", link)]), [("Ada.txt".to_string(), "solved")]);
        assert_eq!(judged(&[("hand-in/Ada.txt", link)]), [ada], "a folder with one file");
    }

    #[test]
    fn the_students_of_a_group_stay_apart() {
        let link = LINK.lines().next().expect("a link");
        let rows = judged(&[("in/Group A/Ada/x.txt", link), ("in/Group A/Ben/x.pdf", "%PDF-1.4")]);
        assert_eq!(rows, [("Group A/Ada".to_string(), "solved"), ("Group A/Ben".to_string(), "unreadable")]);
    }

    #[test]
    fn folders_come_in_the_order_of_the_command_line() {
        let files = ["in/Ada.txt", "in/Ada/b.txt", "in/Ada-x/a.txt", "in/.x/a.txt"];
        let files: Vec<_> = files.iter().map(|path| (path.to_string(), path.as_bytes().to_vec())).collect();
        let names: Vec<String> =
            submissions(&files).students.into_iter().map(|student| student.submission.name).collect();
        assert_eq!(names, ["Ada", "Ada-x"], "a student with two files has one row");
    }

    #[test]
    fn a_row_has_the_text_of_its_run() {
        let link = LINK.lines().next().expect("a link");
        let list = format!("name,link\nAda,{link}\nBen,#s2.broken\nEve,\n");
        let mut class = Class::new(exercise(), submissions(&[("class.csv".into(), list.into())]));
        while !class.judge_next() {}
        let (given, text) = (class.text(None), class.text(Some(0)));
        let pairs = beside::beside(&given, &text).into_iter();
        let added: Vec<&str> = pairs.filter(|[left, right]| left != right).filter_map(|[_, right]| right).collect();
        assert!(added.iter().any(|line| line.contains("isolate leader")), "{added:?}");
        assert_eq!((class.text(Some(1)), class.text(Some(2))), ("#s2.broken".into(), String::new()));
    }

    #[test]
    fn a_row_has_the_solution_that_counts() {
        let link = LINK.lines().next().expect("a link");
        let list = format!("name,link\nAda,#s2.broken {link}\n");
        let mut class = Class::new(exercise(), submissions(&[("class.csv".into(), list.into())]));
        assert!(class.judge_next());
        assert_eq!(class.solution(0), Some(&Solution::Link(link.into())));
        assert_eq!(class.size(), 1);
    }
}

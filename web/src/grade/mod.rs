//! The solutions of a class, judged on the page. `raftlab grade` uses the same reader.

pub mod beside;
#[cfg(target_arch = "wasm32")]
mod beside_view;
#[cfg(target_arch = "wasm32")]
mod choices_view;
#[cfg(target_arch = "wasm32")]
mod exam_view;
pub mod files;
#[cfg(target_arch = "wasm32")]
mod grading;
#[cfg(target_arch = "wasm32")]
mod homework_view;
#[cfg(target_arch = "wasm32")]
mod results_view;
#[cfg(target_arch = "wasm32")]
mod slices;
#[cfg(target_arch = "wasm32")]
mod table_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
pub mod text;

use raft_sim_classroom::class_list::{Assignment, Part, Results, Row, Solution};
use raft_sim_classroom::game::{LEVEL_LINK, Solutions};
use raft_sim_classroom::possible_logs::exam::Exam;
use raft_sim_engine::share_link::SOLVED_LINK;
use raft_sim_engine::share_link::exam::{DAMAGED, SHEET_LINK, read_sheet};
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_scenario::document::Document;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{self as scenario, Scenario};

/// Returns the name of a row, or its number.
pub fn name(results: &Results, row: usize) -> String {
    let name = results.rows().get(row).map(|row| row.name.clone()).filter(|name| !name.is_empty());
    name.unwrap_or_else(|| (row + 1).to_string())
}

/// Returns the solution that counts in a row.
pub fn solution(results: &Results, row: usize) -> Option<&Solution> {
    results.rows().get(row)?.solution.as_ref()
}

/// Returns true if a student has handed in a whole sheet that got no marks.
pub fn has_other_exam(row: &Row) -> bool {
    let is_sheet = row.solution.as_ref().is_some_and(|solution| read_sheet(solution.as_str()).is_ok());
    is_sheet && row.marks.is_none() && !row.reason().starts_with(DAMAGED)
}

/// Returns the run of a student; `None` if the solution cannot be read.
pub fn run(results: &Results, row: usize) -> Option<Scenario> {
    let text = match solution(results, row)? {
        Solution::Link(link) => match Route::parse(link).ok()?.place {
            Place::Scenario(run) => return Some(Scenario::clone(&run)),
            Place::Text(text) => text,
            _ => return None,
        },
        Solution::Text(text) => text.clone(),
    };
    Document::read(&text).ok().map(|document| document.first_run().scenario.clone())
}

/// Returns the scenario text of a student's run, or what the student submitted if there is no run in it. Without a row,
/// returns the text of the exercise.
pub fn text_of(results: &Results, row: Option<usize>) -> String {
    let Assignment::Exercise(exercise) = results.assignment() else { return String::new() };
    let Some(row) = row else { return scenario::format(exercise.scenario()) };
    match run(results, row) {
        Some(run) => scenario::format(&run),
        None => solution(results, row).map_or("", Solution::as_str).into(),
    }
}

/// Returns true if most solutions are sheets of an exam.
pub fn are_sheets(parts: &[Part]) -> bool {
    are_most(parts, |link| link.starts_with(SHEET_LINK) && read_sheet(link).is_ok())
}

/// Returns true if most solutions are those of levels.
pub fn are_games(parts: &[Part]) -> bool {
    are_most(parts, |link| Solutions::read(link).is_ok())
}

/// Returns true if most solutions are runs, which only an exercise can grade.
pub fn are_runs(parts: &[Part]) -> bool {
    are_most(parts, |link| ![SHEET_LINK, SOLVED_LINK, LEVEL_LINK].iter().any(|form| link.starts_with(form)))
}

/// Returns the exam with the most sheets among the solutions, the first of several. If another exam has sheets too, it
/// comes with the note that says which one was taken.
pub fn exam_of_class(exams: &[Exam], parts: &[Part]) -> Option<(Exam, Option<Text>)> {
    let sheets_of = |exam: &Exam| {
        parts.iter().flat_map(Part::solutions).filter(|solution| exam.has_sheet(solution.as_str())).count()
    };
    let counted: Vec<(&Exam, usize)> = exams.iter().map(|exam| (exam, sheets_of(exam))).collect();

    let &(exam, count) = counted.iter().rev().max_by_key(|(_, count)| *count).filter(|(_, count)| *count > 0)?;
    let has_rival = counted.iter().any(|(other, count)| *other != exam && *count > 0);
    Some((exam.clone(), has_rival.then(|| text::exam_with_most(&exam.link(), count))))
}

/// Returns true if a solution is a sheet of this exam.
pub fn has_sheet_of(exam: &Exam, parts: &[Part]) -> bool {
    parts.iter().flat_map(Part::solutions).any(|solution| exam.has_sheet(solution.as_str()))
}

fn are_most(parts: &[Part], fits: fn(&str) -> bool) -> bool {
    let solutions: Vec<&Solution> = parts.iter().flat_map(Part::solutions).collect();
    2 * solutions.iter().filter(|solution| fits(solution.as_str())).count() > solutions.len()
}

#[cfg(test)]
mod tests {
    use raft_sim_classroom::class_list::steps::finish;
    use raft_sim_classroom::class_list::{Choices, ClassList, Header, Origin};
    use raft_sim_classroom::exercise::Exercise;
    use raft_sim_classroom::possible_logs::exam::{Level, QuestionKind};
    use raft_sim_scenario::parse;

    use super::*;
    use crate::state::scenarios;

    const LINKS: &str = include_str!("../../../tests/exercises/two-leaders.txt");

    fn class(links: &[String]) -> [Part; 1] {
        [finish(Part::of_text(Origin::default(), &links.join("\n"), None))]
    }

    #[test]
    fn one_stale_link_neither_chooses_the_exam_nor_hides_that_the_others_are_runs() {
        let exams = [1, 2].map(|seed| Exam::new(QuestionKind::Mixed, Level::Easy, 3, seed));
        let sheet = |exam: usize, student| exams[exam].sheet(student).link();

        let (chosen, note) = exam_of_class(&exams, &class(&[sheet(0, 1), sheet(1, 1), sheet(1, 2)])).expect("an exam");
        assert_eq!(chosen, exams[1]);
        assert!(note.is_some_and(|note| note.contains(&exams[1].link())));
        assert_eq!(exam_of_class(&exams, &class(&[sheet(0, 1)])), Some((exams[0].clone(), None)));
        assert_eq!(exam_of_class(&exams[..1], &class(&[sheet(1, 1)])), None);

        let run = LINKS.lines().next().expect("a link").to_owned();
        assert!(are_runs(&class(&[run.clone(), run.clone(), sheet(0, 1)])));
        assert!(!are_runs(&class(&[run, sheet(0, 1), sheet(0, 2)])));
    }

    #[test]
    fn a_row_has_the_text_of_the_run_that_counts() {
        let shipped = scenarios::EXERCISES.iter().find(|shipped| shipped.name == "two-leaders").expect("an exercise");
        let exercise = Exercise::new(parse(shipped.text).expect("shipped").scenario).expect("a goal");
        let assignment = Assignment::Exercise(exercise.into());

        let link = LINKS.lines().next().expect("a link");
        let text = format!("name,link\nAda,{link} #s2.broken\nBen,#s2.broken\nEve,\n");
        let parts = [finish(Part::of_text(Origin::default(), &text, None))];
        let list = finish(ClassList::new(&parts, &assignment, Header::NamesColumns)).expect("a list");
        let mut results = Results::new(assignment, list, Choices::default()).expect("one column with links");
        while !results.grade_next() {}

        let given = text_of(&results, None);
        let solved = text_of(&results, Some(0));
        let pairs = beside::beside(&given, &solved).into_iter();
        let added: Vec<&str> = pairs.filter(|[left, right]| left != right).filter_map(|[_, right]| right).collect();
        assert!(added.iter().any(|line| line.contains("isolate leader")), "{added:?}");
        assert_eq!([1, 2].map(|row| text_of(&results, Some(row))), ["#s2.broken", ""]);
    }
}

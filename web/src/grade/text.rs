//! The texts about the solutions of a class.

use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

/// The title of the dialog.
pub const TITLE: &str = "Grade solutions";
/// The button that opens the dialog.
pub const OPEN: &str = "Grade solutions …";
/// The heading of the choice.
pub const SOURCE: &str = "Solutions";
/// The explanation.
pub const ABOUT: &str = "Choose a table or a text with the students' links, or a folder with their files. You can also drop the files here. Everything stays in this browser: no name and no solution is sent anywhere.";
/// The label of the exercises.
pub const EXERCISE: &str = "Exercise";
/// The exercise that the page shows.
pub const THIS_RUN: &str = "The exercise on the page";
/// The choice of the exam.
pub const EXAM: &str = "Exam questions";
/// The choice of the game.
pub const LEVELS: &str = "Levels of the game";
/// The level that the page shows.
pub const THIS_LEVEL: &str = "The level on the page";
/// The label of the field with the numbers of the levels.
pub const WHICH_LEVELS: &str = "Level numbers";
/// The label of the levels that were assigned before.
pub const EARLIER_LEVELS: &str = "Assigned before:";
/// The columns of the results of an exam.
pub const EXAM_COLUMNS: [&str; 5] = ["Student", "Points", "Reason", "Same sheet as", "Report"];
/// The name of the table of misconceptions.
pub const MISCONCEPTIONS: &str = "Misconceptions of the class";
/// Its columns.
pub const COUNTS: [&str; 5] = ["Name", "Students", "Times chosen", "Times offered", "Wrong belief"];
/// The message for sheets of which none belongs to the chosen exam.
pub const OTHER_EXAM: &str =
    "No link belongs to this exam. Paste your link to the right one, which is printed on its key.";
/// The message for sheets before the instructor has chosen an exam.
pub const NO_EXAM: &str = "The page needs your exam, because a student's link does not contain its seed. Paste your link to the exam, which is printed on its key.";
/// The message for runs while levels or an exam are chosen.
pub const CHOOSE_EXERCISE: &str = "These links are solutions of an exercise. Choose it under “Exercise”. If it is your own, open it first, and then this dialog.";
/// The status until the input has given its rows.
pub const READING: &str = "Reading the solutions …";
/// The label of the choice of the rows that the table shows.
pub const SHOWN_ROWS: &str = "Show rows";
/// The button below the table that shows the next ones.
pub const NEXT_ROWS: &str = "Next rows";
/// The label of the field for this link.
pub const EXAM_LINK: &str = "Your link to the exam";
/// The button beside it.
pub const WITH_EXAM: &str = "Grade with this exam";
/// The result of a sheet that belongs to another exam.
pub const OF_OTHER_EXAM: &str = "✕ another exam";
/// The button for files.
pub const FILES: &str = "Class list, or files";
/// The button for a folder.
pub const FOLDER: &str = "Folder";
/// The label of the field for a pasted list.
pub const PASTE: &str = "Or paste the list";
/// The button that judges a pasted list.
pub const CHECK: &str = "Grade";
/// The first columns of the results.
pub const COLUMNS: [&str; 4] = ["Student", "Result", "Reason", "Same run as"];
/// The column with the numbers of the joined rows.
pub const JOINED: &str = "Rows";
/// The label of the column that joins rows.
pub const ONE_ROW_PER: &str = "One row per";
/// Its choice that joins nothing.
pub const ROW: &str = "row";
/// The question about the columns with links.
pub const LINKS_ARE_IN: &str = "Links are in";
/// Its explanation.
pub const WHICH_LINKS: &str = "Several columns have links. Choose each one with the students' work.";
/// The question about the order of the attempts.
pub const LATEST_IS: &str = "The latest attempt is";
/// Its first answer.
pub const FIRST: &str = "first in the input";
/// Its second answer.
pub const LAST: &str = "last in the input";
/// The status while this question is open.
pub const ANSWER_FIRST: &str = "The points depend on your answer to the question above.";
/// The column with explanations.
pub const EXPLANATIONS: &str = "Explanations";
/// The column with the choice of two texts.
pub const COMPARE: &str = "Compare";
/// The last column.
pub const RUN: &str = "Run";
/// The name of the table.
pub const RESULTS: &str = "Results";
/// The button that opens a solution.
pub const SHOW: &str = "Open";
/// The button that saves the report of an observation.
pub const REPORT: &str = "Report";
/// The name of the exercise beside a solution.
pub const THE_EXERCISE: &str = "The exercise";
/// The button that compares a text with the exercise.
pub const WITH_EXERCISE: &str = "Compare with the exercise";
/// The button that compares two texts.
pub const BOTH: &str = "Compare these two";
/// The button that returns to the table.
pub const BACK: &str = "Back to the results";
/// The column with the signs of different lines.
pub const DIFFERS: &str = "Different lines";
/// The button that saves the table.
pub const SAVE: &str = "Save the table (CSV)";
/// The reason why a workbook, a document or a ZIP file is not read.
pub const WORKBOOK: &str =
    "the page reads no workbook, document or ZIP file: save it as CSV or text, unpack it, or use raftlab grade";
/// The message for too much input.
pub const TOO_LARGE: &str = "These files are larger than 32 MB. Use raftlab grade for them.";
/// The message for too many files.
pub const TOO_MANY: &str = "The page takes at most 10,000 files. Grade them in parts.";

/// The results, as words for people.
const RESULTS_IN_WORDS: [(&str, &str); 8] = [
    ("solved", "✓ solved"),
    ("not-reached", "✕ goal not reached"),
    ("over-budget", "✕ too many faults"),
    ("forbidden", "✕ changed a setting"),
    ("other-run", "✕ another run"),
    ("unreadable", "✕ unreadable"),
    ("too-long", "✕ too long"),
    ("missing", "– nothing submitted"),
];

/// Returns the words for a result of `raftlab grade`.
pub fn result(word: &str) -> &'static str {
    RESULTS_IN_WORDS.iter().find(|(name, _)| *name == word).map_or("", |(_, words)| words)
}

/// The note about a file or folder whose name starts with a dot.
pub fn hidden(path: &str) -> Text {
    text!("“{path}” is skipped, because it is hidden.", path = Text::verbatim(path))
}

/// The label of the checkbox that counts the rows at the top of a table.
pub fn header_as_student(rows: &[String]) -> Text {
    text!("Grade the header “{rows}” as a student", rows = Text::verbatim(rows.join(" / ")))
}

/// The explanation of the question about the order, with the rows that depend on it.
pub fn which_attempt(names: &str) -> Text {
    text!(
        "Equally full sheets have different points, and the latest one counts. The input must be sorted by time. This affects: {names}.",
        names = Text::verbatim(names)
    )
}

/// The choice of the exercise or level that was on the page when the solutions were chosen.
pub fn earlier(title: &str) -> Text {
    text!("Opened before: {title}", title = Text::verbatim(title))
}

/// The note on a class whose sheets belong to several stored exams.
pub fn exam_with_most(link: &str, count: usize) -> Text {
    text!(
        "The sheets belong to several of your exams. The page grades with {link}, which has the most ({count}).",
        link = Text::verbatim(link),
        count
    )
}

/// The name of the button that selects a text.
pub fn choose(name: &str) -> Text {
    text!("Compare the text of {name}", name = Text::verbatim(name))
}

/// The name of the button that saves a report.
pub fn report(name: &str) -> Text {
    text!("Save the report of {name}", name = Text::verbatim(name))
}

/// The summary of two texts.
pub fn different(lines: usize) -> Text {
    match lines {
        0 => "The texts are equal.".into(),
        1 => "1 line is different.".into(),
        _ => text!("{lines} lines are different.", lines),
    }
}

/// The progress.
pub fn progress(done: usize, all: usize) -> Text {
    text!("{done} of {all} checked", done, all)
}

/// The summary.
pub fn solved(solved: usize, all: usize) -> Text {
    text!("{solved} of {all} solved the exercise.", solved, all)
}

/// The summary of a homework.
pub fn won(won: usize, all: usize) -> Text {
    text!("{won} of {all} have won all levels.", won, all)
}

/// The name of the button that opens a win.
pub fn show_level(name: &str, level: &str) -> Text {
    text!("Open the moves of {name} in level {level}", name = Text::verbatim(name), level = Text::verbatim(level))
}

/// The name of the button that opens a solution.
pub fn show(name: &str) -> Text {
    text!("Open the run of {name}", name = Text::verbatim(name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_verdict_has_its_words() {
        for word in
            ["solved", "not-reached", "over-budget", "forbidden", "other-run", "unreadable", "too-long", "missing"]
        {
            assert!(!result(word).is_empty(), "{word}");
        }
    }
}

//! The texts around exam questions. The questions themselves are English in each language.

use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

/// The title of the instructor's dialog.
pub const TITLE: &str = "Exam questions with a key";
/// The button that opens it.
pub const OPEN: &str = "Make exam questions …";
/// The editions.
pub const EDITIONS: [&str; 2] = ["1: answers that can be guessed", "2: checkboxes and numbers"];
/// The note that the lower levels omit Figure 8. Adding it would change the questions of released seeds.
pub const LACKS_FIGURE_8: &str = "Questions about safe entries cover Figure 8 only at the level “hard”. Below it, “on a majority” is always the right answer.";
/// The button that opens the grid of logs.
pub const ADD_OWN: &str = "Add your own logs …";
/// The heading of the questions.
pub const PREVIEW: &str = "Preview, with the key";
/// The title of the part with the links for a class.
pub const AS_HOMEWORK: &str = "Assign as homework";
/// The button that saves the questions alone.
pub const SAVE_SHEET: &str = "Save the sheet to print";
/// The button that saves them with their answers.
pub const SAVE_KEY: &str = "Save the key";
/// The button that exports them.
pub const SAVE_MOODLE: &str = "Save as Moodle XML";
/// The button that saves the links of a class.
pub const LINKS: &str = "Save a link for each student (CSV)";
/// The file that is saved with them.
pub const GRADING_FILE: &str = "raft-exam-private.txt";
/// The button that saves that file once more.
pub const SAVE_AGAIN: &str = "Save that file again";
/// The way of the links to a class and back.
pub const HOMEWORK: &str = "Each link opens different questions, and the student hands in a link with the answers.";
/// The button that opens the grading.
pub const GRADE: &str = "Grade solutions …";
/// The label of the instructor's link.
pub const LINK: &str = "Your link to this exam and its key: keep it for grading";
/// The title of a student's dialog.
pub const SHEET: &str = "Questions about Raft";
/// The task of a student.
pub const TASK: &str = "Choose your answers. Then hand in the link below the last question.";
/// The label of a student's link.
pub const HAND_IN: &str = "Hand in this link: it contains your answers";
/// The note about a stored exam that this tab does not show.
pub const STORED: &str = "This browser also keeps an earlier exam, or one from another tab:";
/// The label of the stored exams in the grading dialog.
pub const STORED_TO_GRADE: &str = "Exams of this browser";
/// The note after the sheet has taken answers of another tab.
pub const FOLLOWS: &str = "Another tab has changed answers. This sheet and its link now contain them.";
/// The note about a link whose answers differ from the stored ones.
pub const DIFFERS: &str = "This browser has other answers to these questions than the link that you opened.";
/// The button that takes the stored answers.
pub const TAKE_STORED: &str = "Use the answers of this browser";

/// Returns the note about the file that is saved with the links of a class.
pub fn keep_for_grading() -> Text {
    text!(
        "Grading needs the second file, {file}. Keep it, and do not send it to students.",
        file = Text::verbatim(GRADING_FILE)
    )
}

/// Returns the progress of a student.
pub fn answered(done: usize, all: usize) -> Text {
    text!("{done} of {all} answered", done, all)
}

/// Returns the label of a question about the instructor's own logs.
pub fn own(number: usize) -> Text {
    text!("Question {number}, with your logs", number)
}

/// Returns the name of the button that removes it.
pub fn remove(number: usize) -> Text {
    text!("Remove question {number}", number)
}

/// Returns the error for a field with a number.
pub fn no_number(field: &'static str, given: &str, least: u32, most: u32) -> Text {
    let given = Text::verbatim(given);
    text!("{field}: “{given}” is not a whole number from {least} to {most}.", field, given, least, most)
}

/// Returns the error for an index that a student has typed.
pub fn no_index(given: &str, last: usize) -> Text {
    text!("“{given}” is not an index from 0 to {last}.", given = Text::verbatim(given), last)
}

//! The texts of the editor.

use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

/// The name of the panel.
pub const TEXT: &str = "Text";
/// The explanation of the editor.
pub const ABOUT: &str = "This run as text. The page writes your actions here. When you edit the text, the page runs it up to the same time.";
/// The label of the field.
pub const FIELD: &str = "Text of this run";
/// The explanation of the keys for completion.
pub const COMPLETION_KEYS: &str = "Completions appear as you type: ↑ ↓ select, Enter or Tab inserts, Escape closes the list. After Escape, Tab leaves the field.";
/// The label of the list of completions.
pub const OFFERS: &str = "Completions";
/// The button that formats the text.
pub const FORMAT: &str = "Format";
/// The button that undoes the last change.
pub const UNDO: &str = "Undo";
/// The button that copies the text.
pub const COPY: &str = "Copy";
/// The confirmation after copying.
pub const COPIED: &str = "Copied";
/// The button that shows the link.
pub const LINK: &str = "Link";
/// The button that copies the link.
pub const COPY_LINK: &str = "Copy link";
/// The note about a link with comments.
pub const LINK_WITH: &str = "This link is long, because it contains the whole text with its comments (#). Links of the Share dialog and saved runs contain the run without its comments.";
/// The note about comments that are too long for a link.
pub const LINK_TOO_LONG: &str = "The comments (#) of this text are too long for a link. The link contains the run without its comments. A file contains everything.";
/// The note about empty lines that a link leaves out.
pub const LINK_PLAIN: &str = "A link contains the run, but not the empty lines and spaces of its text.";
/// The note under the link to an exercise with a sample solution.
pub const LINK_WITHOUT_SOLUTION: &str =
    "This link contains the exercise without your sample solution and your comments. A file contains everything.";
/// The note in the share dialog.
pub const SHARED_WITHOUT: &str =
    "This link does not contain the comments (#) of the run’s text. The Text tab has a link with comments.";
/// The button that saves a file.
pub const DOWNLOAD: &str = "Download .raft";
/// The button that opens a file.
pub const OPEN: &str = "Open a file";
/// The button that goes to the time of the current line.
pub const GO: &str = "Go to this line";
/// The state if the run matches the text.
pub const SAME: &str = "The run matches this text.";
/// The state if the text is a lesson or a level.
pub const STANDALONE: &str = "A lesson or a level has its own screen, so this text does not change the run.";
/// The button that opens the lesson in the text.
pub const OPEN_LESSON: &str = "Try this lesson";
/// The button that opens the level in the text.
pub const OPEN_LEVEL: &str = "Try this level";
/// The state while the user types.
pub const WRITING: &str = "…";
/// The state if the text has an error.
pub const WRONG: &str = "The run does not change until you fix this error:";
/// The message if the step of the line does not happen.
pub const NEVER: &str = "This run does not reach this line.";
/// The message for a line of the header.
pub const HEADER: &str = "This line applies from the start.";
/// The state of an unfinished text after the run has changed.
pub const OUTDATED: &str =
    "The run continued while this text had an error. Once you fix the error, the run follows the text again.";
/// The button that replaces the text by that of the run.
pub const TAKE_RUN: &str = "Replace with the run’s text";
/// The note about a stored text that this tab does not edit.
pub const STORED: &str = "This browser has another version of your text:";
/// The error for a file that is not a text.
pub const NO_FILE: &str = "This file cannot be opened: choose a text file, such as a .raft file.";

/// Returns the position of an error.
pub fn position(line: u32, column: u32) -> Text {
    text!("Line {line}, column {column}", line, column)
}

/// Returns the button for a correction.
pub fn instead(word: &str) -> Text {
    text!("Write “{word}”", word = Text::verbatim(word))
}

/// Returns the number of errors that are not shown; empty for none.
pub fn more_errors(errors: usize) -> Text {
    match errors {
        0 => Text::default(),
        1 => "One more line has an error.".into(),
        more => text!("{more} more lines have errors.", more),
    }
}

/// Returns the state of a text with hidden lines, of which this is the first.
pub fn hidden_from(line: u32) -> Text {
    text!(
        "The struck-out lines, from line {line} on, describe another run, so they are neither shown nor checked. To use them, delete the line “supplied”.",
        line
    )
}

/// Returns the position of a warning.
pub fn warning_in(line: u32) -> Text {
    text!("Warning in line {line}", line)
}

/// Returns a warning as a sentence.
pub fn warning(clause: Text) -> Text {
    text!("{fact}.", fact = clause.capital())
}

/// Returns the number of warnings that are not shown.
pub fn more_warnings(count: usize) -> Text {
    text!("Further warnings: {count}.", count)
}

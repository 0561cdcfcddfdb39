//! The texts about saved runs.

use super::{MAX_RUNS, Merged};
use crate::state::recent::record::Record;
use crate::text::common;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

/// The title of the dialog.
pub const TITLE: &str = "Saved work";
/// The explanation of saving.
pub const ABOUT: &str = "This browser keeps your work by itself. To keep one version of a run for good, save it under a name. Nothing is sent to a server.";
/// The same on the whiteboard.
pub const ABOUT_STORIES: &str = "Each edit of a story is saved, but only in this browser. Nothing is sent to a server.";
/// The label of the field for a name.
pub const NAME: &str = "Name of this run";
/// The button that saves the current run.
pub const SAVE: &str = "Save this run";
/// The label of the list.
pub const LIST: &str = "Saved runs and stories";
/// The label of the list that the page keeps by itself.
pub const RECENT: &str = "Recent work";
/// The note on a record that makes room for newer ones.
pub const PASSING: &str = "Kept until newer work needs the room";
/// The message for an empty list.
pub const NONE: &str = "Nothing is saved yet.";
/// The button that renames a run.
pub const RENAME: &str = "Rename";
/// The label of the field for a new name.
pub const NEW_NAME: &str = "New name";
/// The button that confirms the new name.
pub const DONE: &str = "Done";
/// The button that copies a story.
pub const COPY: &str = "Make a copy";
/// The button that deletes a run.
pub const DELETE: &str = "Delete";
/// The button that exports all runs to a file.
pub const EXPORT: &str = "Export all to a file";
/// The reason to export.
pub const MAY_BE_CLEARED: &str =
    "A browser can clear saved work, for example if you do not visit for a while. Export it to keep a copy.";
/// The button that imports a file.
pub const IMPORT: &str = "Import a file";
/// The message if the browser refuses to store data.
pub const REFUSED: &str = "This browser does not let the page store data. Runs that you save now are lost when you close the page: export them to a file, or share the link.";
/// The message if the storage is full.
pub const STORE_FULL: &str = "The storage of this browser is full. Runs that you save now are lost when you close the page: export them to a file, or delete a saved run.";
/// The message about a stored list that cannot be read.
pub const UNREADABLE: &str = "This browser has more saved work, which is damaged or needs a newer version of the playground. It stays stored unchanged.";
/// The message about a stored list whose runs do not fit into this one.
pub const WAITS_FOR_ROOM: &str =
    "This browser has more saved runs than fit here. To see them, delete others, and open this list again.";
/// The note on a run that cannot be opened.
pub const NEEDS_NEWER_VERSION: &str = "Needs a newer version of the playground, or is damaged";
/// The message after the list has taken the changes of another tab.
pub const FOLLOWS: &str = "Another tab has changed this list.";
/// The error for an action on a run that is no longer in the list.
pub const GONE: &str = "Another tab has renamed or deleted this run.";
/// The error for a run whose link would be too long.
pub const TOO_LONG: &str = "This run is too long for a link. Share its text instead.";
/// The question whether to continue the last run.
pub const OFFER_TO_CONTINUE: &str = "Continue where you left off?";
/// The button that continues the last run.
pub const CONTINUE: &str = "Continue";
/// The line on a document on which this browser has work.
pub const HAS_WORKED: &str = "You have earlier work on this.";
/// The button that opens that work.
pub const RESUME_WORK: &str = "Open my work";
/// The message about a new version.
pub const NEW_VERSION: &str = "A new version is available.";
/// The note that the run, or a link that did not open, stays when the page is reloaded.
pub const STAYS: &str = "The page then reopens this run or link.";
/// The button that reloads the page.
pub const RELOAD: &str = "Reload for the new version";

/// Returns the progress of a long list or file.
pub fn checking(left: usize) -> Text {
    text!("Checking the runs: {n} left …", n = left)
}

/// Returns the message for a list that has its maximum length.
pub fn full() -> Text {
    text!("There is room for {n} saved runs. Delete one first.", n = MAX_RUNS)
}

/// Returns the message after saving. `left` is the number of branches that are not saved.
pub fn saved(left: usize) -> Text {
    match left {
        0 => "Saved.".into(),
        1 => "Saved without one of its other branches: together they are too long.".into(),
        n => text!("Saved without {n} of its other branches: together they are too long.", n),
    }
}

/// Returns the name of a copy.
pub fn copy_of(name: &str) -> Text {
    text!("{name} (copy)", name = common::original_name(name))
}

/// Returns the result of an import for the saved runs.
pub fn merged(merged: Merged, has_new_progress: bool) -> Text {
    let Merged { new, known, left } = merged;
    Text::sentences([
        text!("New runs: {new}. Runs saved before: {known}.", new, known),
        if left == 0 { Text::default() } else { text!("No room for {n} runs.", n = left) },
        if has_new_progress { "The scenarios done in the file are marked as done.".into() } else { Text::default() },
    ])
}

/// The message after an import has added other work than runs and progress.
pub const OTHER_WORK: &str = "The other work in the file, such as programs and won levels, was added to yours.";
/// The message about work in a file that this version cannot use.
pub const UNKNOWN_WORK: &str =
    "Some work in the file is damaged, or needs a newer version of the playground. Keep the file.";
/// The message about work in a file that the browser does not store.
pub const REFUSED_WORK: &str = "This browser could not store all the work in the file. Keep the file.";

/// Returns the error for a refused file.
pub fn refused(why: impl Into<Text>) -> Text {
    text!("Nothing was imported: {why}.", why = why.into())
}

/// Returns the name of a button for one run.
pub fn of(action: &'static str, name: &str) -> Text {
    text!("{action}: {name}", action, name = Text::verbatim(name))
}

/// Returns the name of a record.
pub fn name_of(record: &Record) -> String {
    if record.name.is_empty() { common::UNTITLED.into() } else { record.name.clone() }
}

/// Returns the button that lists the older records, too.
pub fn show_all(count: usize) -> Text {
    text!("Show all {count}", count)
}

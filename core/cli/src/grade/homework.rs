//! The levels that `raftlab grade` judges: those of the game by their numbers, or an instructor's own.

use std::path::Path;

use raft_library::levels;
use raft_sim_classroom::class_list::Homework;
use raft_sim_classroom::level::is_level;
use raft_sim_scenario::MAX_BYTES;
use raft_sim_scenario::document::{Document, DocumentKind};

use crate::document::OpenDocument;
use crate::output::note;
use crate::source::{checked_text, decode, read_bytes};

/// Returns the levels of a list or a folder; `None` if the argument names a single document.
pub fn read(argument: &str) -> Result<Option<Homework>, String> {
    let path = Path::new(argument);
    if let Some(list) = argument.strip_prefix("levels=")
        && !path.exists()
    {
        return levels::homework(list).map(Some).map_err(|why| format!("{argument}: {why}"));
    }
    if !path.is_dir() {
        return Ok(None);
    }

    let entries = path.read_dir().map_err(|error| format!("{argument}: {error}"))?;
    let mut files: Vec<_> = entries.flatten().map(|entry| entry.path().to_string_lossy().into_owned()).collect();
    files.sort();

    let mut documents = Vec::new();
    for file in files {
        documents.extend(read_level(&file)?);
    }
    if documents.is_empty() {
        return Err(format!("{argument}: no file of this folder has a line \"level NAME\""));
    }
    of(&documents).map(Some)
}

/// Reads a file of a folder. A level with mistakes is an error, and a file that is no level is skipped with a note.
fn read_level(file: &str) -> Result<Option<OpenDocument>, String> {
    // Opening a named pipe would block.
    let is_regular_file = Path::new(file).is_file();
    let bytes = if is_regular_file { read_bytes(file, 2 * MAX_BYTES).unwrap_or_default() } else { Vec::new() };
    let decoded = decode(&bytes);
    let text = if is_level(&decoded.text) { checked_text(file, decoded)? } else { decoded.text };

    match OpenDocument::of_text(file, &text) {
        Ok(open) if open.document.kind() == DocumentKind::Level => {
            let needed_repairs = Document::parse(&text).is_err();
            if needed_repairs {
                note(format!("{file} counts as a level after repairs: \"raftlab format\" shows how it is read"));
            }
            Ok(Some(open))
        }
        Err(mistakes) if is_level(&text) => Err(mistakes),
        _ => {
            note(format!("{file} is skipped: it has no line \"level NAME\""));
            Ok(None)
        }
    }
}

/// Returns the homework with these levels.
pub fn of(documents: &[OpenDocument]) -> Result<Homework, String> {
    let mut homework = Homework::of_game(levels::NAMES);
    for open in documents {
        let level = open.game()?.level().clone();
        if homework.levels().iter().any(|(_, other)| other.name() == level.name()) {
            return Err(format!(
                "{}: another file has the line \"level {}\": choose another name",
                open.name,
                level.name()
            ));
        }
        homework.add(level.title().to_owned(), level);
    }
    Ok(homework)
}

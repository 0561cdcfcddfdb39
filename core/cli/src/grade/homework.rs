//! The levels that `raftlab grade` judges: those of the game by their numbers, or an instructor's own.

use std::path::Path;

use raft_library::levels;
use raft_sim_classroom::class_list::Homework;
use raft_sim_classroom::level::is_level;
use raft_sim_scenario::MAX_BYTES;
use raft_sim_scenario::document::{Document, DocumentKind};

use crate::document::OpenDocument;
use crate::output::note;
use crate::source::read_text;

/// Returns the levels of a list or a folder; `None` if the argument names a single document.
pub fn read(argument: &str) -> Result<Option<Homework>, String> {
    let path = Path::new(argument);
    if let Some(list) = argument.strip_prefix("levels=").filter(|_| !path.exists()) {
        return levels::homework(list).map(Some).map_err(|why| format!("{argument}: {why}"));
    }
    if !path.is_dir() {
        return Ok(None);
    }
    let entries = path.read_dir().map_err(|error| format!("{argument}: {error}"))?;
    let mut files: Vec<_> = entries.flatten().map(|entry| entry.path().to_string_lossy().into_owned()).collect();
    files.sort();
    let mut found = Vec::new();
    for file in files {
        // Opening a named pipe would block.
        let text =
            Path::new(&file).is_file().then(|| read_text(&file, 2 * MAX_BYTES).ok()).flatten().unwrap_or_default();
        match OpenDocument::of_text(&file, &text) {
            Ok(open) if open.document.kind() == DocumentKind::Level => {
                if Document::parse(&text).is_err() {
                    note(format!("{file} counts as a level after repairs: \"raftlab format\" shows how it is read"));
                }
                found.push(open);
            }
            Err(mistakes) if is_level(&text) => return Err(mistakes),
            _ => note(format!("{file} is skipped: it has no line \"level NAME\"")),
        }
    }
    if found.is_empty() {
        return Err(format!("{argument}: no file of this folder has a line \"level NAME\""));
    }
    of(&found).map(Some)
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

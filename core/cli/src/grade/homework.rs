//! The levels that `raftlab grade` judges: those of the game by their numbers, or an instructor's own.

use std::path::Path;

use raft_library::levels;
use raft_sim_classroom::class_list::Homework;
use raft_sim_classroom::level::{Level, is_level};

use crate::input::text_if;
use crate::output::note;

/// Returns the levels that an argument names; `None` if it names none, and so is an exercise.
pub fn read(argument: &str) -> Result<Option<Homework>, String> {
    let path = Path::new(argument);
    if let Some(list) = argument.strip_prefix("levels=").filter(|_| !path.exists()) {
        return levels::homework(list).map(Some).map_err(|why| format!("{argument}: {why}"));
    }
    let mut files = vec![argument.to_owned()];
    if path.is_dir() {
        let entries = path.read_dir().map_err(|error| format!("{argument}: {error}"))?;
        files = entries.flatten().map(|entry| entry.path().to_string_lossy().into_owned()).collect();
        files.sort();
    }
    let mut homework = Homework::default();
    for file in files {
        let Some(text) = text_if(&file, is_level) else {
            if path.is_dir() {
                note(format!("{file} is skipped: it has no line \"level NAME\""));
            }
            continue;
        };
        let level = Level::read(&text).map_err(|mistake| format!("{file}:{mistake}"))?;
        if homework.levels().iter().any(|(_, other)| other.name() == level.name()) {
            return Err(format!("{file}: another file has the line \"level {}\": choose another name", level.name()));
        }
        homework.add(level.title().to_owned(), level.into());
    }
    match homework.levels() {
        [] if path.is_dir() => Err(format!("{argument}: no file of this folder has a line \"level NAME\"")),
        [] => Ok(None),
        _ => Ok(Some(homework)),
    }
}

//! Files and folders, with errors that name their path.

use std::path::{Path, PathBuf};
use std::time::SystemTime;
use std::{fs, io};

use crate::run::Outcome;

/// Reads a text. Bytes that are no UTF-8 become replacement characters.
pub fn read(file: &Path) -> Outcome<String> {
    fs::read(file).map(|bytes| String::from_utf8_lossy(&bytes).into_owned()).map_err(at(file))
}

/// Writes a file, and creates its folder.
pub fn write(file: &Path, content: impl AsRef<[u8]>) -> Outcome {
    create_folder_of(file)?;
    fs::write(file, content).map_err(at(file))
}

/// Copies a file, or a folder with all that it contains. `to` is the path of the copy.
pub fn copy(from: &Path, to: &Path) -> Outcome {
    if from.is_dir() {
        for entry in inside(from) {
            copy(&entry, &to.join(entry.file_name().unwrap_or_default()))?;
        }
        return Ok(());
    }

    create_folder_of(to)?;
    fs::copy(from, to).map(drop).map_err(at(from))
}

/// Removes a folder if it exists.
pub fn remove(folder: &Path) -> Outcome {
    if folder.exists() { fs::remove_dir_all(folder).map_err(at(folder)) } else { Ok(()) }
}

/// The files and folders in a folder, in order. A file or a missing folder has none.
pub fn inside(folder: &Path) -> Vec<PathBuf> {
    let mut paths: Vec<_> = fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path()).collect();
    paths.sort();
    paths
}

/// The files in a folder and in all folders below it.
pub fn below(folder: &Path) -> Vec<PathBuf> {
    inside(folder).into_iter().flat_map(|path| if path.is_dir() { below(&path) } else { vec![path] }).collect()
}

pub fn has_extension(path: &Path, extension: &str) -> bool {
    path.extension().is_some_and(|found| found == extension)
}

/// The time of the last change of a file, if it exists.
pub fn modified(path: &Path) -> Option<SystemTime> {
    path.metadata().and_then(|data| data.modified()).ok()
}

/// Sets the time of the last change of a file.
pub fn set_modified(file: &Path, time: SystemTime) -> Outcome {
    fs::File::options().write(true).open(file).and_then(|opened| opened.set_modified(time)).map_err(at(file))
}

/// Creates the folder in which a file will lie.
pub fn create_folder_of(file: &Path) -> Outcome {
    file.parent().map_or(Ok(()), |folder| fs::create_dir_all(folder).map_err(at(folder)))
}

/// Returns a function that adds a path to an error.
pub fn at(path: &Path) -> impl Fn(io::Error) -> String {
    move |error| format!("{}: {error}", path.display())
}

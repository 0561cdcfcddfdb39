//! The files in a folder or a ZIP file of submissions, as learning platforms save them.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::{self, Cursor, Read};
use std::path::Path;

use zip::ZipArchive;

use crate::output::note;
use crate::source::read_maybe_empty;

/// The most bytes of a file, and of all files in a ZIP file.
pub const MOST_BYTES: usize = 32 * 1024 * 1024;
/// The most files in a ZIP file.
const MOST_FILES: usize = 20_000;

/// A file of a folder.
pub struct File {
    /// Its path in the folder, with `/` between the parts.
    pub path: String,
    /// Its content, or the reason why it cannot be read.
    pub bytes: Result<Vec<u8>, String>,
}

/// Returns true for a hidden file or folder, and prints its path unless an operating system has made it.
fn skips(name: &str, path: &str) -> bool {
    let is_of_system = name.starts_with("._") || [".DS_Store", "__MACOSX", "Thumbs.db", "desktop.ini"].contains(&name);
    let is_hidden = name.starts_with('.');
    if is_hidden && !is_of_system {
        note(format!("{path} is skipped: it is hidden"));
    }
    is_hidden || is_of_system
}

/// Reads the files in a folder, in the order of their names.
pub fn folder(folder: &Path) -> io::Result<Vec<File>> {
    let mut entries = folder.read_dir()?.collect::<io::Result<Vec<_>>>()?;
    entries.sort_by_key(fs::DirEntry::file_name);
    let mut all = Vec::new();
    for entry in entries {
        let (name, path) = (entry.file_name().to_string_lossy().into_owned(), entry.path());
        if skips(&name, &path.to_string_lossy()) {
            continue;
        }
        if path.is_dir() {
            all.extend(
                self::folder(&path)?.into_iter().map(|file| File { path: format!("{name}/{}", file.path), ..file }),
            );
            continue;
        }
        let bytes = read_maybe_empty(&path, MOST_BYTES).map_err(|error| error.to_string());
        all.push(File { path: name, bytes });
    }
    Ok(all)
}

/// Returns the files in a ZIP file. Returns `None` if the bytes are no ZIP file, or a document that consists of one.
pub fn unpacked(name: &str, bytes: &[u8]) -> Option<Result<Vec<File>, String>> {
    let mut archive = ZipArchive::new(Cursor::new(bytes)).ok()?;
    if ["[Content_Types].xml", "mimetype", "content.xml"].iter().any(|file| archive.index_for_name(file).is_some()) {
        return None;
    }
    Some(files(name, &mut archive))
}

fn files(name: &str, archive: &mut ZipArchive<Cursor<&[u8]>>) -> Result<Vec<File>, String> {
    if archive.len() > MOST_FILES {
        return Err(format!("{} files: at most {MOST_FILES}", archive.len()));
    }
    let (mut all, mut left) = (Vec::new(), MOST_BYTES as u64);
    for n in 0..archive.len() {
        let mut file = archive.by_index(n).map_err(|error| error.to_string())?;
        let path = file.name().map_err(|error| error.to_string())?.replace('\\', "/");
        if file.is_dir() || path.split('/').any(|part| skips(part, &format!("{name}: {path}"))) {
            continue;
        }
        let mut bytes = Vec::new();
        let read = file.by_ref().take(left + 1).read_to_end(&mut bytes);
        left = left.checked_sub(bytes.len() as u64).ok_or_else(|| {
            format!("more than {} MiB when it is unpacked: unpack it, and give the folder", MOST_BYTES / 1024 / 1024)
        })?;
        all.push(File { path, bytes: read.map(|_| bytes).map_err(|error| error.to_string()) });
    }
    // Some programs put everything into a folder with the name of the ZIP file.
    let stem = Path::new(name).file_stem().map(|stem| format!("{}/", stem.to_string_lossy())).unwrap_or_default();
    if all.iter().all(|file| file.path.starts_with(&stem)) {
        all.iter_mut().for_each(|file| file.path = file.path.split_off(stem.len()));
    }
    all.sort_by(|a, b| a.path.split('/').cmp(b.path.split('/')));
    Ok(all)
}

/// The first words of folders for the tries of one student.
const TRIES: [&str; 9] =
    ["attempt", "try", "versuch", "essai", "intento", "submission", "solution", "abgabe", "version"];

/// Returns the folders that have a folder for each student of a group: `Group A/Ada/first.raft`.
pub fn groups(files: &[File]) -> BTreeSet<String> {
    let mut inside: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    let mut direct = BTreeSet::new();
    for file in files {
        match file.path.split('/').collect::<Vec<_>>()[..] {
            [folder, _] => _ = direct.insert(folder),
            [folder, student, _, ..] => _ = inside.entry(folder).or_default().insert(student),
            _ => {}
        }
    }
    let is_try = |name: &str| {
        let word = name.split(|c: char| !c.is_alphabetic()).next().unwrap_or_default().to_lowercase();
        word.chars().count() < 2 || TRIES.contains(&word.as_str())
    };
    // Folders with the same names in several folders are no students.
    let is_once = |name: &str| inside.values().filter(|names| names.contains(name)).count() == 1;
    let is_group = |(folder, names): &(&&str, &BTreeSet<&str>)| {
        !direct.contains(**folder) && names.iter().all(|name| !is_try(name) && is_once(name))
    };
    inside.iter().filter(is_group).map(|(folder, _)| (*folder).to_owned()).collect()
}

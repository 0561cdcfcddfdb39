//! The files in a folder or a ZIP file of submissions, as learning platforms save them.

use std::collections::BTreeSet;
use std::fs;
use std::io::{self, Cursor, Read};
use std::path::{Path, PathBuf};

use raft_sim_classroom::class_list::is_system_file;
use zip::ZipArchive;

use crate::output::note;
use crate::source::{extension, read_maybe_empty};

/// The limit for a file, and for all files in a ZIP file.
const MAX_MIB: usize = 32;
const MAX_BYTES: usize = MAX_MIB * 1024 * 1024;
/// The most files in a ZIP file.
const MAX_FILES: usize = 20_000;

/// The way out for a ZIP file that is too large.
const UNPACK: &str = "unpack it, and give the folder";

const EMPTY_FOLDER: &str = "the folder has no files";

/// A file in a ZIP file.
pub struct File {
    /// Its relative path, with `/` between the parts.
    pub path: String,
    /// Its content, or the reason why it cannot be read.
    pub bytes: Result<Vec<u8>, String>,
}

fn is_hidden(name: &str) -> bool {
    name.starts_with('.') || is_system_file(name)
}

/// Returns true for a hidden file or folder, and prints its path unless an operating system has made it.
fn skip_hidden(name: &str, path: &str) -> bool {
    if is_hidden(name) && !is_system_file(name) {
        note(format!("{path} is skipped: it is hidden"));
    }
    is_hidden(name)
}

/// Returns the folders above a path, from the outermost, each with its `/`. A folder's own path counts too.
fn folders_of(path: &str) -> impl DoubleEndedIterator<Item = &str> {
    path.match_indices('/').map(|(slash, _)| &path[..=slash])
}

/// Returns the folders without files that can be all that a student has handed in: those at the top, and those beside
/// a folder with files. In `paths`, a folder ends with `/`.
fn empty_hand_ins<'p>(paths: impl Iterator<Item = &'p str> + Clone) -> BTreeSet<&'p str> {
    let files = || paths.clone().filter(|path| !path.ends_with('/'));
    let with_files: BTreeSet<&str> = files().flat_map(folders_of).collect();
    let with_students: BTreeSet<&str> = files().flat_map(|file| folders_of(file).rev().skip(1)).collect();

    let outermost_empty = paths.clone().filter_map(|path| folders_of(path).find(|folder| !with_files.contains(folder)));
    let is_hand_in = |folder: &&str| folders_of(folder).nth_back(1).is_none_or(|parent| with_students.contains(parent));
    outermost_empty.filter(is_hand_in).collect()
}

/// Lists the files in and below a folder in the order of their names, each with its relative path, and the
/// [`empty_hand_ins`].
pub fn list_folder(folder: &Path) -> io::Result<Vec<(String, PathBuf)>> {
    let entries = list_entries(folder)?;
    let empty = empty_hand_ins(entries.iter().map(|(name, _)| name.as_str()));
    Ok(entries.iter().filter(|(name, _)| !name.ends_with('/') || empty.contains(name.as_str())).cloned().collect())
}

/// Lists all files and folders below a folder.
fn list_entries(folder: &Path) -> io::Result<Vec<(String, PathBuf)>> {
    let mut entries = folder.read_dir()?.collect::<io::Result<Vec<_>>>()?;
    entries.sort_by_key(fs::DirEntry::file_name);

    let mut files = Vec::new();
    for entry in entries {
        let name = entry.file_name().to_string_lossy().into_owned();
        let path = entry.path();
        if skip_hidden(&name, &path.to_string_lossy()) {
            continue;
        }

        if path.is_dir() {
            let inner = list_entries(&path)?;
            files.push((format!("{name}/"), path));
            files.extend(inner.into_iter().map(|(inner, path)| (format!("{name}/{inner}"), path)));
        } else {
            files.push((name, path));
        }
    }
    Ok(files)
}

/// Reads a file on the disk.
pub fn read(path: &Path) -> Result<Vec<u8>, String> {
    if path.is_dir() {
        return Err(EMPTY_FOLDER.into());
    }
    let is_too_long = path.metadata().is_ok_and(|metadata| metadata.len() > MAX_BYTES as u64);
    if is_too_long && extension(path) == "zip" {
        return Err(format!("more than {MAX_MIB} MiB: {UNPACK}"));
    }
    read_maybe_empty(path, MAX_BYTES).map_err(|error| error.to_string())
}

/// Opens a ZIP file. Returns `None` for other files, and for office documents, which use ZIP as their container.
pub fn open_zip(bytes: &[u8]) -> Option<ZipArchive<Cursor<&[u8]>>> {
    const OFFICE_FILES: [&str; 3] = ["[Content_Types].xml", "mimetype", "content.xml"];

    let archive = ZipArchive::new(Cursor::new(bytes)).ok()?;
    let is_document = OFFICE_FILES.iter().any(|file| archive.index_for_name(file).is_some());
    (!is_document).then_some(archive)
}

/// Reads the files in a ZIP file, in the order of their names, and lists its [`empty_hand_ins`].
pub fn unpack(name: &str, archive: &mut ZipArchive<Cursor<&[u8]>>) -> Result<Vec<File>, String> {
    if archive.len() > MAX_FILES {
        return Err(format!("{} files: at most {MAX_FILES}", archive.len()));
    }

    let mut files = Vec::new();
    let mut folders = Vec::new();
    let mut bytes_left = MAX_BYTES as u64;
    for index in 0..archive.len() {
        let entry = archive.by_index_raw(index).map_err(|error| error.to_string())?;
        let path = entry.name().map_err(|error| error.to_string())?.replace('\\', "/");
        drop(entry);
        if path.ends_with('/') {
            // The note about a hidden folder comes with its files.
            if !path.split('/').any(is_hidden) {
                folders.push(path);
            }
            continue;
        }
        if path.split('/').any(|part| skip_hidden(part, &format!("{name}: {path}"))) {
            continue;
        }

        let mut file = match archive.by_index(index) {
            Ok(file) => file,
            Err(error) => {
                files.push(File { path, bytes: Err(error.to_string()) });
                continue;
            }
        };

        // Too much data fails the whole archive, whereas damaged data fails only this file.
        let mut bytes = Vec::new();
        // Reading one byte more than the limit shows whether the limit is exceeded.
        let read = file.by_ref().take(bytes_left + 1).read_to_end(&mut bytes);
        bytes_left = bytes_left
            .checked_sub(bytes.len() as u64)
            .ok_or_else(|| format!("more than {MAX_MIB} MiB when it is unpacked: {UNPACK}"))?;
        files.push(File { path, bytes: read.map(|_| bytes).map_err(|error| error.to_string()) });
    }

    let paths = files.iter().map(|file| file.path.as_str()).chain(folders.iter().map(String::as_str));
    let empty =
        empty_hand_ins(paths).into_iter().map(|path| File { path: path.into(), bytes: Err(EMPTY_FOLDER.into()) });
    files.extend(Vec::from_iter(empty));

    files.sort_by(|a, b| a.path.split('/').cmp(b.path.split('/')));
    Ok(files)
}

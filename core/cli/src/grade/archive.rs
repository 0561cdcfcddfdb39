//! The files in a folder or a ZIP file of submissions, as learning platforms save them.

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

/// A file in a ZIP file.
pub struct File {
    /// Its relative path, with `/` between the parts.
    pub path: String,
    /// Its content, or the reason why it cannot be read.
    pub bytes: Result<Vec<u8>, String>,
}

/// Returns true for a hidden file or folder, and prints its path unless an operating system has made it.
fn skip_hidden(name: &str, path: &str) -> bool {
    let is_of_system = is_system_file(name);
    let is_hidden = name.starts_with('.');
    if is_hidden && !is_of_system {
        note(format!("{path} is skipped: it is hidden"));
    }
    is_hidden || is_of_system
}

/// Lists the files in and below a folder in the order of their names, each with its relative path. A folder
/// without files is listed itself, because it can be all that a student has handed in.
pub fn list_folder(folder: &Path) -> io::Result<Vec<(String, PathBuf)>> {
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
            let inner = list_folder(&path)?;
            if inner.is_empty() {
                files.push((format!("{name}/"), path));
            }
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
        return Err("the folder has no files".into());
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

/// Reads the files in a ZIP file, in the order of their names.
pub fn unpack(name: &str, archive: &mut ZipArchive<Cursor<&[u8]>>) -> Result<Vec<File>, String> {
    if archive.len() > MAX_FILES {
        return Err(format!("{} files: at most {MAX_FILES}", archive.len()));
    }

    let mut files = Vec::new();
    let mut bytes_left = MAX_BYTES as u64;
    for index in 0..archive.len() {
        let entry = archive.by_index_raw(index).map_err(|error| error.to_string())?;
        let path = entry.name().map_err(|error| error.to_string())?.replace('\\', "/");
        let is_folder = entry.is_dir();
        drop(entry);
        if is_folder || path.split('/').any(|part| skip_hidden(part, &format!("{name}: {path}"))) {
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

    files.sort_by(|a, b| a.path.split('/').cmp(b.path.split('/')));
    Ok(files)
}

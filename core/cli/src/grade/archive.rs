//! The files in a folder or a ZIP file of submissions, as learning platforms save them.

use std::fs;
use std::io::{self, Cursor, Read};
use std::path::Path;

use raft_sim_classroom::class_list::{account_of, is_system_file};
use zip::ZipArchive;

use crate::output::note;
use crate::source::read_maybe_empty;

/// The most bytes of a file, and of all files in a ZIP file.
pub const MAX_BYTES: usize = 32 * 1024 * 1024;
/// The most files in a ZIP file.
const MAX_FILES: usize = 20_000;

/// A file in a folder or a ZIP file.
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

/// Reads the files in and below a folder, in the order of their names.
pub fn read_folder(folder: &Path) -> io::Result<Vec<File>> {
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
            for file in read_folder(&path)? {
                files.push(File { path: format!("{name}/{}", file.path), ..file });
            }
        } else {
            let bytes = read_maybe_empty(&path, MAX_BYTES).map_err(|error| error.to_string());
            files.push(File { path: name, bytes });
        }
    }
    Ok(files)
}

/// Reads the files in a ZIP file, in the order of their names. Returns `None` for other files, and for office
/// documents, which use ZIP as their container.
pub fn read_zip(name: &str, bytes: &[u8]) -> Option<Result<Vec<File>, String>> {
    const OFFICE_FILES: [&str; 3] = ["[Content_Types].xml", "mimetype", "content.xml"];

    let mut archive = ZipArchive::new(Cursor::new(bytes)).ok()?;
    if OFFICE_FILES.iter().any(|file| archive.index_for_name(file).is_some()) {
        return None;
    }
    Some(unpack(name, &mut archive))
}

fn unpack(name: &str, archive: &mut ZipArchive<Cursor<&[u8]>>) -> Result<Vec<File>, String> {
    if archive.len() > MAX_FILES {
        return Err(format!("{} files: at most {MAX_FILES}", archive.len()));
    }

    let mut files = Vec::new();
    let mut bytes_left = MAX_BYTES as u64;
    for index in 0..archive.len() {
        let mut file = archive.by_index(index).map_err(|error| error.to_string())?;
        let path = file.name().map_err(|error| error.to_string())?.replace('\\', "/");
        if file.is_dir() || path.split('/').any(|part| skip_hidden(part, &format!("{name}: {path}"))) {
            continue;
        }

        // Too much data fails the whole archive, whereas damaged data fails only this file.
        let mut bytes = Vec::new();
        // Reading one byte more than the limit shows whether the limit is exceeded.
        let read = file.by_ref().take(bytes_left + 1).read_to_end(&mut bytes);
        bytes_left = bytes_left.checked_sub(bytes.len() as u64).ok_or_else(|| {
            format!("more than {} MiB when it is unpacked: unpack it, and give the folder", MAX_BYTES / 1024 / 1024)
        })?;
        files.push(File { path, bytes: read.map(|_| bytes).map_err(|error| error.to_string()) });
    }

    strip_outer_folder(&mut files);
    files.sort_by(|a, b| a.path.split('/').cmp(b.path.split('/')));
    Ok(files)
}

/// Removes the folder that contains all files, because it is that of the class. A platform's folder is a student's.
fn strip_outer_folder(files: &mut [File]) {
    let Some((folder, _)) = files.first().and_then(|file| file.path.split_once('/')) else { return };
    let prefix = format!("{folder}/");
    if account_of(folder).is_empty() && files.iter().all(|file| file.path.starts_with(&prefix)) {
        for file in files {
            file.path = file.path.split_off(prefix.len());
        }
    }
}

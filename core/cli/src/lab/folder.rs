//! The student's folder: the path of the Raft in it, and the package that an import means.
//!
//! A package is named by its path below [`LabFolder::root`], such as `labrpc`.

use std::fs;
use std::path::{Path, PathBuf};

use super::manifest::Manifest;
use super::source::GoFile;

/// The paths of the Raft below the folder that the user names. That of a newer skeleton comes first.
const USUAL_PATHS: [&str; 5] = ["", "raft1", "raft", "src/raft1", "src/raft"];

/// The levels of folders that are searched if the Raft is at none of these paths.
const SEARCH_DEPTH: usize = 4;

/// A folder with the packages of the labs.
pub struct LabFolder {
    /// The folder that contains `labrpc`.
    pub root: PathBuf,
    /// The name of the Raft's folder in it.
    pub raft: String,
    /// Its module.
    pub manifest: Manifest,
}

impl LabFolder {
    /// Finds the lab of a Go file, or in or below a folder.
    pub fn find(given: &Path) -> Result<LabFolder, String> {
        let mut folder = given.canonicalize().map_err(|error| format!("{}: {error}", given.display()))?;
        if folder.is_file() {
            folder.pop();
        }

        let raft = find_raft(&folder).map_err(|error| format!("{}: {error}", given.display()))?;
        let root = raft.parent().unwrap_or(&raft);
        let name = raft.file_name().unwrap_or_default();
        if !root.join("labrpc").is_dir() {
            return Err(format!("{}: the lab's folder labrpc is missing beside {}", root.display(), name.display()));
        }
        Ok(LabFolder { root: root.to_owned(), raft: name.to_string_lossy().into(), manifest: Manifest::find(&raft) })
    }

    /// Returns the files of a package, without its tests.
    pub fn package(&self, path: &str) -> Result<Vec<GoFile>, String> {
        go_files(&self.root.join(path))
    }

    /// Returns the package that an import in the package `from` means, if it is one of this folder. The caller has
    /// ruled out the standard library.
    pub fn resolve(&self, from: &str, import: &str) -> Option<String> {
        let exists = |path: &String| !path.is_empty() && self.root.join(path).is_dir();
        if import.starts_with('.') {
            return join_relative(from, import).filter(exists);
        }

        if let Some(folder) = self.manifest.folder_of(import)
            && let Ok(inside) = folder.strip_prefix(&self.root)
        {
            return Some(inside.to_string_lossy().into_owned()).filter(exists);
        }

        // The module can begin above the root, so `module/src/labrpc` is tried as `src/labrpc` and as `labrpc`.
        let inside = match self.manifest.directive("module") {
            Some(module) => import.strip_prefix(module)?.strip_prefix('/')?,
            None => import,
        };
        let parts: Vec<&str> = inside.split('/').filter(|part| !["", ".."].contains(part)).collect();
        (0..parts.len()).map(|skipped| parts[skipped..].join("/")).find(exists)
    }
}

/// Returns `labrpc` for `../labrpc` in the package `raft`, and `None` for an import that leaves the root.
fn join_relative(from: &str, import: &str) -> Option<String> {
    let mut path: Vec<&str> = from.split('/').collect();
    for part in import.split('/') {
        match part {
            "." => {}
            ".." => _ = path.pop()?,
            name => path.push(name),
        }
    }
    Some(path.join("/"))
}

/// Returns the folder with the function `Make`.
fn find_raft(folder: &Path) -> Result<PathBuf, String> {
    if let Some(raft) = USUAL_PATHS.iter().map(|path| folder.join(path)).find(|raft| declares(raft, "Make")) {
        return Ok(raft);
    }

    let candidates = raft_folders(folder, SEARCH_DEPTH);
    let labs: Vec<_> = candidates.iter().filter(|raft| declares(raft, "Make")).collect();
    match labs.as_slice() {
        [raft] => Ok(raft.to_path_buf()),
        [] if candidates.iter().any(|raft| declares(raft, "NewPeer")) || declares(folder, "NewPeer") => Err(
            "this Raft has `func NewPeer(`, as in CMU 15-440. --lab does not support this interface, only `func Make(` \
             with labrpc. To test it, write a small program around it: see `raftlab new go`"
                .into(),
        ),
        [] => Err(format!(
            "no lab here: no Go file has `func Make(`, in this folder or in one below it such as {}. Name your raft.go",
            USUAL_PATHS[1..].join(", ")
        )),
        several => {
            let names = several.iter().map(|raft| raft.strip_prefix(folder).unwrap_or(raft).to_string_lossy());
            Err(format!("there are several labs: name one of {}", names.collect::<Vec<_>>().join(", ")))
        }
    }
}

fn declares(folder: &Path, function: &str) -> bool {
    go_files(folder).is_ok_and(|files| files.iter().any(|file| file.function(None, function).is_some()))
}

/// Returns the folders below a folder whose names begin with `raft`, in the order of their paths.
fn raft_folders(folder: &Path, depth: usize) -> Vec<PathBuf> {
    if depth == 0 {
        return Vec::new();
    }

    let mut found = Vec::new();
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let name = entry.file_name().to_string_lossy().to_lowercase();
        if entry.file_type().is_ok_and(|kind| kind.is_dir()) && !name.starts_with('.') && name != "vendor" {
            if name.starts_with("raft") {
                found.push(entry.path());
            }
            found.extend(raft_folders(&entry.path(), depth - 1));
        }
    }
    found.sort();
    found
}

/// Reads the Go files of a folder, except tests and the files that Go ignores.
fn go_files(folder: &Path) -> Result<Vec<GoFile>, String> {
    let entries = fs::read_dir(folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    let mut names: Vec<String> = entries.flatten().filter_map(|entry| entry.file_name().into_string().ok()).collect();
    names.retain(|name| name.ends_with(".go") && !name.ends_with("_test.go") && !name.starts_with(['.', '_']));
    names.sort();

    let mut files = Vec::new();
    for name in names {
        let path = folder.join(&name);
        let text = fs::read_to_string(&path).map_err(|error| format!("{}: {error}", path.display()))?;
        if !text.contains("//go:build ignore") {
            files.push(GoFile::new(name, text.trim_start_matches('\u{feff}').into()));
        }
    }
    Ok(files)
}

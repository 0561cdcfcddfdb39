//! The student's folder: the place of the Raft in it, and the packages that an import means.

use std::fs;
use std::path::{Path, PathBuf};

use super::manifest::Manifest;
use super::source::GoFile;

/// The places of the Raft below the folder that the user names. A newer skeleton comes first.
const PLACES: [&str; 5] = ["", "raft1", "raft", "src/raft1", "src/raft"];

/// The levels of folders in which a Raft is looked for if it is in none of these places.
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
        let (root, name) = (raft.parent().unwrap_or(&raft), raft.file_name().unwrap_or_default());
        if !root.join("labrpc").is_dir() {
            return Err(format!("{}: the lab's folder labrpc is missing beside {}", root.display(), name.display()));
        }
        Ok(LabFolder { root: root.to_owned(), raft: name.to_string_lossy().into(), manifest: Manifest::find(&raft) })
    }

    /// Returns the files of a package, without its tests.
    pub fn package(&self, path: &str) -> Result<Vec<GoFile>, String> {
        go_files(&self.root.join(path))
    }

    /// Returns the package that an import in the package `from` means, if it is one of this folder. The caller has ruled
    /// out the standard library.
    pub fn resolve(&self, from: &str, import: &str) -> Option<String> {
        let exists = |path: &String| !path.is_empty() && self.root.join(path).is_dir();
        if import.starts_with('.') {
            let mut path: Vec<&str> = from.split('/').collect();
            for part in import.split('/') {
                match part {
                    "." => {}
                    ".." => _ = path.pop()?,
                    name => path.push(name),
                }
            }
            return Some(path.join("/")).filter(exists);
        }
        let of_module = self.manifest.folder_of(import);
        if let Some(inside) = of_module.as_ref().and_then(|folder| folder.strip_prefix(&self.root).ok()) {
            return Some(inside.to_string_lossy().into_owned()).filter(exists);
        }
        let inside = match self.manifest.directive("module") {
            Some(module) => import.strip_prefix(module)?.strip_prefix('/')?,
            None => import,
        };
        // The module can begin above the root.
        let parts: Vec<&str> = inside.split('/').filter(|part| !["", ".."].contains(part)).collect();
        (0..parts.len()).map(|skipped| parts[skipped..].join("/")).find(exists)
    }
}

/// Returns the folder with the function `Make`.
fn find_raft(folder: &Path) -> Result<PathBuf, String> {
    let declares = |raft: &PathBuf, name| {
        go_files(raft).is_ok_and(|files| files.iter().any(|file| file.function(None, name).is_some()))
    };
    if let Some(raft) = PLACES.iter().map(|place| folder.join(place)).find(|raft| declares(raft, "Make")) {
        return Ok(raft);
    }
    let candidates = raft_folders(folder, SEARCH_DEPTH);
    match &candidates.iter().filter(|raft| declares(raft, "Make")).collect::<Vec<_>>()[..] {
        [raft] => Ok(raft.to_path_buf()),
        [] if candidates.iter().chain([&folder.to_owned()]).any(|raft| declares(raft, "NewPeer")) => Err(
            "this Raft has `func NewPeer(`, as in CMU 15-440. --lab does not support this interface, only `func Make(` \
             with labrpc. To test it, write a small program around it: see `raftlab new go`"
                .into(),
        ),
        [] => Err(format!(
            "no lab here: no Go file has `func Make(`, in this folder or in one below it such as {}. Name your raft.go",
            PLACES[1..].join(", ")
        )),
        several => {
            let names = several.iter().map(|raft| raft.strip_prefix(folder).unwrap_or(raft).to_string_lossy());
            Err(format!("there are several labs: name one of {}", names.collect::<Vec<_>>().join(", ")))
        }
    }
}

/// Returns the folders below a folder whose names begin with `raft`, in the order of their paths.
fn raft_folders(folder: &Path, depth: usize) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).into_iter().flatten().flatten().filter(|_| depth > 0) {
        let name = entry.file_name().to_string_lossy().to_lowercase();
        if entry.file_type().is_ok_and(|kind| kind.is_dir()) && !name.starts_with('.') && name != "vendor" {
            found.extend(name.starts_with("raft").then(|| entry.path()));
            found.extend(raft_folders(&entry.path(), depth - 1));
        }
    }
    found.sort();
    found
}

fn go_files(folder: &Path) -> Result<Vec<GoFile>, String> {
    let entries = fs::read_dir(folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    let mut names: Vec<String> = entries.flatten().filter_map(|entry| entry.file_name().into_string().ok()).collect();
    names.retain(|name| name.ends_with(".go") && !name.ends_with("_test.go") && !name.starts_with(['.', '_']));
    names.sort();
    let read = |name: String| match fs::read_to_string(folder.join(&name)) {
        Ok(text) => Ok(GoFile::new(name, text.trim_start_matches('\u{feff}').into())),
        Err(error) => Err(format!("{}: {error}", folder.join(name).display())),
    };
    let files = names.into_iter().map(read).collect::<Result<Vec<_>, _>>()?;
    Ok(files.into_iter().filter(|file| !file.text.contains("//go:build ignore")).collect())
}

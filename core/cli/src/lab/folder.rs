//! The student's folder: the place of the Raft in it, and the packages that an import means.

use std::fs;
use std::path::{Path, PathBuf};

use super::source::GoFile;

/// The places of the Raft below the folder that the user names. A newer skeleton comes first.
const PLACES: [&str; 5] = ["", "raft1", "raft", "src/raft1", "src/raft"];

/// A folder with the packages of the labs.
pub struct LabFolder {
    /// The folder that contains `labrpc`.
    pub root: PathBuf,
    /// The name of the Raft's folder in it.
    pub raft: String,
    /// The text of `go.mod`, or an empty one.
    pub manifest: String,
    /// The text of `go.sum`, or an empty one.
    pub checksums: String,
}

impl LabFolder {
    /// Finds the lab in a repository, in its `src`, or in the folder of the Raft.
    pub fn find(given: &Path) -> Result<LabFolder, String> {
        let folder = given.canonicalize().map_err(|error| format!("{}: {error}", given.display()))?;
        let has_make = |files: Vec<GoFile>| files.iter().any(|file| file.function(None, "Make").is_some());
        let raft = PLACES.iter().map(|place| folder.join(place)).find(|raft| go_files(raft).is_ok_and(has_make));
        let Some((root, raft)) = raft.as_ref().and_then(|raft| raft.parent().zip(raft.file_name())) else {
            return Err(format!(
                "{}: no lab here: no Go file has `func Make(`, in this folder or in {}. Name the folder of your raft.go",
                given.display(),
                PLACES[1..].join(", ")
            ));
        };
        if let Some(missing) = ["labrpc", "labgob"].into_iter().find(|name| !root.join(name).is_dir()) {
            return Err(format!("{}: the lab's folder {missing} is missing beside {}", root.display(), raft.display()));
        }
        let module = root.ancestors().find(|folder| folder.join("go.mod").is_file()).unwrap_or(root);
        let [manifest, checksums] =
            ["go.mod", "go.sum"].map(|name| fs::read_to_string(module.join(name)).unwrap_or_default());
        Ok(LabFolder { root: root.to_owned(), raft: raft.to_string_lossy().into(), manifest, checksums })
    }

    /// Returns the value of a line of `go.mod`, such as `module`.
    pub fn directive(&self, name: &str) -> Option<&str> {
        let mut lines = self.manifest.lines().map(str::split_whitespace);
        lines.find_map(|mut words| (words.next()? == name).then(|| words.next())?).map(|value| value.trim_matches('"'))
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
        let inside = match self.directive("module") {
            Some(module) => import.strip_prefix(module)?.strip_prefix('/')?,
            None => import,
        };
        // The module can begin above the root.
        let parts: Vec<&str> = inside.split('/').filter(|part| !["", ".."].contains(part)).collect();
        (0..parts.len()).map(|skipped| parts[skipped..].join("/")).find(exists)
    }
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

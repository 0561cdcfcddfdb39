//! The lab's `go.mod`: its directives, the modules that it replaces by folders, and its `vendor` folder.

use std::fs;
use std::path::{Path, PathBuf};

/// The module of a lab. A lab without `go.mod` has empty texts.
pub struct Manifest {
    /// The folder of `go.mod`.
    pub folder: PathBuf,
    text: String,
    /// The text of `go.sum`.
    pub checksums: String,
}

impl Manifest {
    /// Reads the `go.mod` in a folder or above it.
    pub fn find(raft: &Path) -> Manifest {
        let folder = raft.ancestors().find(|folder| folder.join("go.mod").is_file()).unwrap_or(raft);
        let [text, checksums] =
            ["go.mod", "go.sum"].map(|name| fs::read_to_string(folder.join(name)).unwrap_or_default());
        Manifest { folder: folder.to_owned(), text, checksums }
    }

    /// Returns the value of a line, such as `module`.
    pub fn directive(&self, name: &str) -> Option<&str> {
        let mut lines = self.text.lines().map(str::split_whitespace);
        lines.find_map(|mut words| (words.next()? == name).then(|| words.next())?).map(|value| value.trim_matches('"'))
    }

    /// Returns the folder of an imported package, if it belongs to this module or to one that a folder replaces.
    pub fn folder_of(&self, import: &str) -> Option<PathBuf> {
        let replaced = self.text.lines().filter_map(relative_replacement).filter_map(|(left, path)| {
            Some((left.split_whitespace().find(|word| *word != "replace")?.trim_matches('"'), path))
        });
        replaced.chain(self.directive("module").map(|module| (module, "."))).find_map(|(module, path)| {
            let inside = if import == module { "" } else { import.strip_prefix(module)?.strip_prefix('/')? };
            self.folder.join(path).join(inside).canonicalize().ok()
        })
    }

    /// Returns the folder `vendor`, if Go builds with it.
    pub fn vendor(&self) -> Option<PathBuf> {
        Some(self.folder.join("vendor")).filter(|vendor| vendor.join("modules.txt").is_file())
    }

    /// Returns the lines about other modules, for a `go.mod` in another folder.
    pub fn dependencies(&self) -> String {
        let is_kept = |line: &&str| !matches!(line.split_whitespace().next(), Some("module" | "go" | "toolchain"));
        // With `vendor`, Go reads no replacement, but compares its path with `modules.txt`.
        let is_vendored = self.vendor().is_some();
        let moved = |line| match relative_replacement(line).filter(|_| !is_vendored) {
            Some((left, path)) => format!("{left}=> {}\n", serde_json::json!(self.folder.join(path).to_string_lossy())),
            None => format!("{line}\n"),
        };
        self.text.lines().filter(is_kept).map(moved).collect()
    }
}

/// Splits a line such as `replace labrpc => ../labrpc` into the text before the arrow and the path.
fn relative_replacement(line: &str) -> Option<(&str, &str)> {
    let (left, right) = line.split("//").next()?.split_once("=>")?;
    Some((left, right.trim().trim_matches('"'))).filter(|(_, path)| path.starts_with('.'))
}

//! The lab's `go.mod`: its directives, the modules that it or `go.work` finds in folders, and its `vendor` folder.

use std::fs;
use std::path::{Path, PathBuf};

/// The module of a lab. A lab without `go.mod` has empty texts.
pub struct Manifest {
    /// The folder of `go.mod`.
    pub folder: PathBuf,
    text: String,
    /// The text of `go.sum`.
    pub checksums: String,
    /// The name and the folder of each other module of `go.work`.
    workspace: Vec<(String, PathBuf)>,
}

impl Manifest {
    /// Reads the `go.mod` in a folder or above it.
    pub fn find(raft: &Path) -> Manifest {
        let folder = raft.ancestors().find(|folder| folder.join("go.mod").is_file()).unwrap_or(raft);
        let [text, checksums] =
            ["go.mod", "go.sum"].map(|name| fs::read_to_string(folder.join(name)).unwrap_or_default());
        Manifest { folder: folder.to_owned(), text, checksums, workspace: workspace(folder) }
    }

    /// Returns the value of a line, such as `module`.
    pub fn directive(&self, name: &str) -> Option<&str> {
        directive(&self.text, name)
    }

    /// Returns the folder of an imported package, if it belongs to this module, to its workspace, or to a module that a
    /// folder replaces.
    pub fn folder_of(&self, import: &str) -> Option<PathBuf> {
        let own = replacements(&self.text).chain(self.directive("module").map(|module| (module, ".")));
        let own = own.map(|(module, path)| (module.to_owned(), self.folder.join(path)));
        self.workspace.iter().cloned().chain(own).find_map(|(module, folder)| {
            let inside = if import == module { "" } else { import.strip_prefix(&module)?.strip_prefix('/')? };
            folder.join(inside).canonicalize().ok()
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
            Some((left, path)) => format!("{left}=> {}\n", quoted(&self.folder.join(path))),
            None => format!("{line}\n"),
        };
        let is_replaced = |module: &str| replacements(&self.text).any(|(replaced, _)| replaced == module);
        let joined = self.workspace.iter().filter(|(module, _)| !is_vendored && !is_replaced(module));
        let joined = joined.map(|(module, folder)| format!("replace {module} => {}\n", quoted(folder)));
        self.text.lines().filter(is_kept).map(moved).chain(joined).collect()
    }
}

/// Returns the other modules that the `go.work` in or above the folder of a module uses, or replaces by folders.
fn workspace(own: &Path) -> Vec<(String, PathBuf)> {
    let found = own.ancestors().find_map(|root| Some((root, fs::read_to_string(root.join("go.work")).ok()?)));
    let Some((root, text)) = found else { return Vec::new() };
    // Only a line of `use`, alone or in a block, is the path of a module.
    let used = text.lines().filter_map(|line| {
        let line = line.split("//").next()?.trim();
        let path = line.strip_prefix("use ").unwrap_or(line).trim().trim_matches('"');
        let folder = root.join(path).canonicalize().ok().filter(|folder| !path.is_empty() && folder != own)?;
        Some((directive(&fs::read_to_string(folder.join("go.mod")).ok()?, "module")?.to_owned(), folder))
    });
    used.chain(replacements(&text).map(|(module, path)| (module.to_owned(), root.join(path)))).collect()
}

fn directive<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    let mut lines = text.lines().map(str::split_whitespace);
    lines.find_map(|mut words| (words.next()? == name).then(|| words.next())?).map(|value| value.trim_matches('"'))
}

fn quoted(path: &Path) -> String {
    serde_json::json!(path.to_string_lossy()).to_string()
}

/// Returns each module that a text replaces by a relative path, with this path.
fn replacements(text: &str) -> impl Iterator<Item = (&str, &str)> {
    text.lines().filter_map(relative_replacement).filter_map(|(left, path)| {
        Some((left.split_whitespace().find(|word| *word != "replace")?.trim_matches('"'), path))
    })
}

/// Splits a line such as `replace labrpc => ../labrpc` into the text before the arrow and the path.
fn relative_replacement(line: &str) -> Option<(&str, &str)> {
    let (left, right) = line.split("//").next()?.split_once("=>")?;
    Some((left, right.trim().trim_matches('"'))).filter(|(_, path)| path.starts_with('.'))
}

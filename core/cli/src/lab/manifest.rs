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
        let mut modules = self.workspace.clone();
        modules.extend(own.map(|(module, path)| (module.to_owned(), self.folder.join(path))));

        modules.into_iter().find_map(|(module, folder)| {
            let inside = if import == module { "" } else { import.strip_prefix(&module)?.strip_prefix('/')? };
            folder.join(inside).canonicalize().ok()
        })
    }

    /// Returns the folder `vendor`, if Go builds with it.
    pub fn vendor(&self) -> Option<PathBuf> {
        Some(self.folder.join("vendor")).filter(|vendor| vendor.join("modules.txt").is_file())
    }

    /// Returns the lines about other modules, for a `go.mod` in another folder. Without `vendor`, relative paths become
    /// absolute.
    pub fn dependencies(&self) -> String {
        let is_kept = |line: &&str| !matches!(line.split_whitespace().next(), Some("module" | "go" | "toolchain"));
        let lines = self.text.lines().filter(is_kept);

        // With `vendor`, Go reads no replacement, but compares its path with `modules.txt`.
        if self.vendor().is_some() {
            return lines.map(|line| format!("{line}\n")).collect();
        }

        let mut text = String::new();
        for line in lines {
            text += &match relative_replacement(line) {
                Some((left, path)) => format!("{left}=> {}\n", quoted(&self.folder.join(path))),
                None => format!("{line}\n"),
            };
        }

        // The copy is built without `go.work`, so the modules of the workspace become replacements.
        for (module, folder) in &self.workspace {
            let is_replaced = replacements(&self.text).any(|(replaced, _)| replaced == module);
            if !is_replaced {
                text += &format!("replace {module} => {}\n", quoted(folder));
            }
        }
        text
    }
}

/// Returns the other modules that the `go.work` in or above the folder of a module uses, or replaces by folders.
fn workspace(own: &Path) -> Vec<(String, PathBuf)> {
    let found = own.ancestors().find_map(|root| Some((root, fs::read_to_string(root.join("go.work")).ok()?)));
    let Some((root, text)) = found else { return Vec::new() };

    let used = text.lines().filter_map(|line| used_module(root, line)).filter(|(_, folder)| folder != own);
    let replaced = replacements(&text).map(|(module, path)| (module.to_owned(), root.join(path)));
    used.chain(replaced).collect()
}

/// Returns the name and the folder of the module in a line of `go.work`: `use ./labrpc`, or `./labrpc` in a block.
/// Other lines are not the path of a folder with a `go.mod`.
fn used_module(root: &Path, line: &str) -> Option<(String, PathBuf)> {
    let line = line.split("//").next()?.trim();
    let path = line.strip_prefix("use ").unwrap_or(line).trim().trim_matches('"');
    if path.is_empty() {
        return None;
    }

    let folder = root.join(path).canonicalize().ok()?;
    let manifest = fs::read_to_string(folder.join("go.mod")).ok()?;
    Some((directive(&manifest, "module")?.to_owned(), folder))
}

fn directive<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    text.lines().find_map(|line| {
        let mut words = line.split_whitespace();
        let (key, value) = (words.next()?, words.next()?);
        (key == name).then_some(value.trim_matches('"'))
    })
}

fn quoted(path: &Path) -> String {
    serde_json::json!(path.to_string_lossy()).to_string()
}

/// Returns each module that a text replaces by a relative path, with this path.
fn replacements(text: &str) -> impl Iterator<Item = (&str, &str)> {
    text.lines().filter_map(relative_replacement).filter_map(|(left, path)| {
        let module = left.split_whitespace().find(|word| *word != "replace")?;
        Some((module.trim_matches('"'), path))
    })
}

/// Splits a line such as `replace labrpc => ../labrpc` into the text before the arrow and the path.
fn relative_replacement(line: &str) -> Option<(&str, &str)> {
    let (left, right) = line.split("//").next()?.split_once("=>")?;
    let path = right.trim().trim_matches('"');
    path.starts_with('.').then_some((left, path))
}

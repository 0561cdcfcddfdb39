//! The licences that go with a built page or program: ours, and those of the crates inside it.

use std::collections::BTreeSet;
use std::fmt::Write;
use std::path::{Path, PathBuf};

use serde_json::Value;

use crate::files;
use crate::run::{Outcome, cargo, command_line, output_of, root};
use crate::tools::PAGE_TARGET;

/// The files with our own licences.
pub const OURS: [&str; 2] = ["LICENSE-MIT", "LICENSE-APACHE"];

/// The file with all licences of a page or a program.
pub const ALL: &str = "licences.txt";

/// The first letters of the name of a licence file, in capitals.
const NAME_PREFIXES: [&str; 6] = ["LICENSE", "LICENCE", "UNLICENSE", "COPYING", "COPYRIGHT", "NOTICE"];

/// The folders of a crate whose code is not in a program.
const UNUSED_FOLDERS: [&str; 5] = ["tests", "benches", "examples", "doc", "docs"];

/// Writes the licences of a page into its folder. The editor's packages have their own list: `xtask/program.mjs`.
pub fn write_for_page(page: &Path) -> Outcome {
    write(&["raft-web", "raft-worker"], PAGE_TARGET, page)
}

/// Writes our licences into a folder, and the list with those of all crates that these packages link for a target.
pub fn write(packages: &[&str], target: &str, folder: &Path) -> Outcome {
    let mut list = List::default();
    list.add("Raft Playground: MIT OR Apache-2.0", &OURS.map(|name| root().join(name)))?;
    list.add("The standard library of Rust: MIT OR Apache-2.0, by The Rust Project Developers", &[])?;

    let linked = linked_crates(packages, target)?;
    let metadata = cargo_output(&["metadata", "--format-version", "1", "--filter-platform", target])?;
    let metadata: Value = serde_json::from_str(&metadata).map_err(|error| format!("cargo metadata: {error}"))?;
    for package in metadata["packages"].as_array().into_iter().flatten() {
        let field = |name: &str| package[name].as_str().unwrap_or_default();
        let is_ours = field("source").is_empty();
        let is_linked = linked.contains(&format!("{} v{}", field("name"), field("version")));
        if is_linked && !is_ours {
            list.add_crate(package)?;
        }
    }

    files::write(&folder.join(ALL), list.text)?;
    OURS.iter().try_for_each(|name| files::copy(&root().join(name), &folder.join(name)))
}

/// The crates in a program, each as `NAME vVERSION`. Macros and build scripts leave no code of their own in it.
fn linked_crates(packages: &[&str], target: &str) -> Outcome<BTreeSet<String>> {
    let mut tree = vec!["tree", "--edges", "normal,no-proc-macro", "--prefix", "none", "--target", target];
    tree.extend(packages.iter().flat_map(|name| ["--package", name]));

    let name_and_version = |line: &str| line.split(' ').take(2).collect::<Vec<_>>().join(" ");
    Ok(cargo_output(&tree)?.lines().map(name_and_version).collect())
}

fn cargo_output(arguments: &[&str]) -> Outcome<String> {
    let mut cargo = cargo();
    output_of(cargo.args(arguments)).ok_or_else(|| format!("`{}` failed", command_line(&cargo)))
}

/// True if a path inside a crate is that of a licence. The name can also be that of a folder, as in `LICENSES/MIT.txt`.
fn is_licence(path: &Path) -> bool {
    let mut names = path.iter().map(|name| name.to_string_lossy().to_uppercase());
    let has_licence_name = names.any(|name| NAME_PREFIXES.iter().any(|prefix| name.starts_with(prefix)));
    let is_unused = UNUSED_FOLDERS.iter().any(|folder| path.starts_with(folder));
    has_licence_name && !files::has_extension(path, "rs") && !is_unused
}

/// A list of crates and their licence texts. The texts are numbered, and a repeated one is replaced by its number.
#[derive(Default)]
struct List {
    text: String,
    /// The texts so far, without their white space.
    known: Vec<String>,
}

impl List {
    /// Adds a package of `cargo metadata` with its licence files, including those of a C library inside it.
    fn add_crate(&mut self, package: &Value) -> Outcome {
        let field = |name: &str| package[name].as_str().unwrap_or_default();
        let folder = Path::new(field("manifest_path")).parent().unwrap_or(root());
        let mut licences = files::below(folder);
        licences.retain(|path| is_licence(path.strip_prefix(folder).unwrap_or(path)));

        let mut heading = format!("{} {}: {}", field("name"), field("version"), field("license"));
        if licences.is_empty() {
            let authors: Vec<_> =
                package["authors"].as_array().into_iter().flatten().filter_map(Value::as_str).collect();
            let authors = if authors.is_empty() { "its authors".into() } else { authors.join(", ") };
            _ = write!(heading, ", by {authors}\nThe crate has no licence file: see {}", field("repository"));
        }
        self.add(&heading, &licences)
    }

    fn add(&mut self, heading: &str, licences: &[PathBuf]) -> Outcome {
        _ = writeln!(self.text, "{}\n{heading}\n", "=".repeat(80));
        for file in licences {
            let name = file.file_name().unwrap_or_default().display();
            let licence = files::read(file)?;

            let words: String = licence.split_whitespace().collect();
            if let Some(index) = self.known.iter().position(|known| *known == words) {
                _ = writeln!(self.text, "{name}: see text {} above\n", index + 1);
            } else {
                self.known.push(words);
                _ = writeln!(self.text, "{name}, text {}:\n\n{}\n", self.known.len(), licence.trim_end());
            }
        }
        Ok(())
    }
}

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
const NAMES: [&str; 6] = ["LICENSE", "LICENCE", "UNLICENSE", "COPYING", "COPYRIGHT", "NOTICE"];

/// The folders of a crate whose code is not in a program.
const UNUSED: [&str; 5] = ["tests", "benches", "examples", "doc", "docs"];

/// Writes the licences of a page into its folder. The editor's packages have their own list: `xtask/program.mjs`.
pub fn write_for_page(page: &Path) -> Outcome {
    write(&["raft-web", "raft-worker"], PAGE_TARGET, page)
}

/// Writes our licences into a folder, and the list with those of all crates that these packages link for a target.
pub fn write(packages: &[&str], target: &str, folder: &Path) -> Outcome {
    let mut list = List::default();
    list.add("Raft Playground: MIT OR Apache-2.0", &OURS.map(|name| root().join(name)))?;
    list.add("The standard library of Rust: MIT OR Apache-2.0, by The Rust Project Developers", &[])?;
    let linked = linked(packages, target)?;
    let metadata = cargo_output(&["metadata", "--format-version", "1", "--filter-platform", target])?;
    let metadata: Value = serde_json::from_str(&metadata).map_err(|error| format!("cargo metadata: {error}"))?;
    for package in metadata["packages"].as_array().into_iter().flatten() {
        let field = |name: &str| package[name].as_str().unwrap_or_default();
        // Our own crates have no source.
        if field("source").is_empty() || !linked.contains(&format!("{} v{}", field("name"), field("version"))) {
            continue;
        }
        let mut heading = format!("{} {}: {}", field("name"), field("version"), field("license"));
        let texts = licence_files(Path::new(field("manifest_path")).parent().unwrap_or(root()));
        if texts.is_empty() {
            let authors: Vec<_> =
                package["authors"].as_array().into_iter().flatten().filter_map(Value::as_str).collect();
            let authors = if authors.is_empty() { "its authors".into() } else { authors.join(", ") };
            _ = write!(heading, ", by {authors}\nThe crate has no licence file: see {}", field("repository"));
        }
        list.add(&heading, &texts)?;
    }
    files::write(&folder.join(ALL), list.text)?;
    OURS.iter().try_for_each(|name| files::copy(&root().join(name), &folder.join(name)))
}

/// The crates in a program, each as `NAME vVERSION`. Macros and build scripts leave no code of their own in it.
fn linked(packages: &[&str], target: &str) -> Outcome<BTreeSet<String>> {
    let mut tree = vec!["tree", "--edges", "normal,no-proc-macro", "--prefix", "none", "--target", target];
    tree.extend(packages.iter().flat_map(|name| ["--package", name]));
    Ok(cargo_output(&tree)?.lines().map(|line| line.split(' ').take(2).collect::<Vec<_>>().join(" ")).collect())
}

fn cargo_output(arguments: &[&str]) -> Outcome<String> {
    let mut cargo = cargo();
    output_of(cargo.args(arguments)).ok_or_else(|| format!("`{}` failed", command_line(&cargo)))
}

/// The licence files of a crate, also those of a C library inside it.
fn licence_files(folder: &Path) -> Vec<PathBuf> {
    let is_licence = |path: &PathBuf| {
        let inside = path.strip_prefix(folder).unwrap_or(path);
        let is_named =
            |part: &std::ffi::OsStr| NAMES.iter().any(|name| part.to_string_lossy().to_uppercase().starts_with(name));
        let is_code = path.extension().is_some_and(|ending| ending == "rs");
        inside.iter().any(is_named) && !is_code && !UNUSED.iter().any(|unused| inside.starts_with(unused))
    };
    files::below(folder).into_iter().filter(is_licence).collect()
}

/// A list of crates and their licence texts, in which each text stands once.
#[derive(Default)]
struct List {
    text: String,
    /// The texts so far, without their white space.
    known: Vec<String>,
}

impl List {
    fn add(&mut self, heading: &str, licences: &[PathBuf]) -> Outcome {
        _ = writeln!(self.text, "{}\n{heading}\n", "=".repeat(80));
        for file in licences {
            let (name, licence) = (file.file_name().unwrap_or_default().display(), files::read(file)?);
            let words: String = licence.split_whitespace().collect();
            if let Some(place) = self.known.iter().position(|known| *known == words) {
                _ = writeln!(self.text, "{name}: see text {} above\n", place + 1);
            } else {
                self.known.push(words);
                _ = writeln!(self.text, "{name}, text {}:\n\n{}\n", self.known.len(), licence.trim_end());
            }
        }
        Ok(())
    }
}

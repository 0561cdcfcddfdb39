//! `cargo xtask translations`: extracts the texts of the page and merges them into the catalogs `www/lang/*.po`.
//!
//! It does the jobs of `xgettext` and `msgmerge`, which cannot read views or scenarios. It is a separate program so
//! that a first build of the page does not wait for its parsers.

mod catalog;
mod content;
mod rust;
mod sources;

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::{env, fs};

/// The result of a step, or the message for the user.
type Outcome<T = ()> = Result<T, String>;

fn main() -> ExitCode {
    match update(env::args().any(|argument| argument == "--prune")) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("{error}");
            ExitCode::FAILURE
        }
    }
}

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// Rewrites each catalog, and lists its untranslated and unused entries. With `prune`, the unused ones are deleted.
fn update(prune: bool) -> Outcome {
    let mut catalogs = Vec::new();
    for file in catalog::files()? {
        let catalog = catalog::read(&file)?;
        catalogs.push((file, catalog));
    }

    // A literal that one language translates is a text in all languages.
    let entries = catalogs.iter().flat_map(|(_, catalog)| catalog.messages());
    let known: BTreeSet<&str> = entries.filter(|entry| entry.is_translated()).map(|entry| entry.msgid()).collect();
    let texts = sources::extract(&known)?;

    for (file, old) in &catalogs {
        let merged = catalog::merge(old, &texts, prune);
        fs::write(file, &merged.content).map_err(|error| format!("{}: {error}", file.display()))?;

        for text in &merged.untranslated {
            println!("untranslated: {text}");
        }
        for text in &merged.unused {
            println!("{}: {text}", if prune { "deleted" } else { "unused" });
        }
        let untranslated = merged.untranslated.len();
        let unused = if prune { 0 } else { merged.unused.len() };
        println!("{}: {} texts, {untranslated} untranslated, {unused} unused", old.metadata.language, texts.len());
    }
    Ok(())
}

//! The tables that the page loads for a language, generated from the gettext catalogs `www/lang/*.po`.
//!
//! A table is smaller than its catalog and needs no parser in the page: `web/src/text/table.rs` describes the format.

#[path = "../../web/src/text/table/key.rs"]
mod key;
#[path = "../../core/scenario/src/hasher/stable.rs"]
mod stable;

use std::path::{Path, PathBuf};

use polib::catalog::Catalog;

use self::key::key;
use self::stable::stable_hash;
use crate::run::{Outcome, cargo, command, root, run};
use crate::{files, system};

/// The folder in which `www/index.html` finds the tables, whatever cargo's target folder is.
pub const FOR_TRUNK: &str = "target/lang";

/// Merges the texts of the sources into the catalogs, with the program `xtask/translations`.
pub fn update(prune: bool) -> Outcome {
    run(cargo().args(["run", "--quiet", "--package", "translations", "--"]).args(prune.then_some("--prune")))
}

/// Provides the program that [`check`] runs.
pub fn require_msgfmt() -> Outcome {
    system::require("msgfmt", "gettext")
}

/// Checks the catalogs with gettext, which is stricter than our reader.
pub fn check() -> Outcome {
    let compiled = root().join("target/checked.mo");
    for file in catalogs() {
        run(command("msgfmt").args(["--check", "--statistics", "-o"]).arg(&compiled).arg(file))?;
    }
    Ok(())
}

fn catalogs() -> Vec<PathBuf> {
    let mut catalogs = files::inside(&root().join("www/lang"));
    catalogs.retain(|file| files::has_extension(file, "po"));
    catalogs
}

/// Replaces a folder with the tables of each language: those of the page, of the scenarios and of the course's essay.
pub fn write_tables(folder: &Path) -> Outcome {
    files::remove(folder)?;
    for file in catalogs() {
        let tag = file.file_stem().unwrap_or_default().to_string_lossy();
        let (page, scenarios) = read_tables(&file)?;
        files::write(&folder.join(format!("{tag}.txt")), page)?;
        files::write(&folder.join(format!("{tag}.scenarios.txt")), scenarios)?;

        // The essay has a catalog of its own, whose entries all go into one table.
        let essay = root().join(format!("www/course/essay.{tag}.po"));
        let (page, scenarios) = if essay.exists() { read_tables(&essay)? } else { Default::default() };
        files::write(&folder.join(format!("{tag}.essay.txt")), page + &scenarios)?;
    }
    Ok(())
}

fn read_tables(file: &Path) -> Outcome<(String, String)> {
    let catalog = polib::po_file::parse(file).map_err(|error| format!("{}: {error}", file.display()))?;
    tables(&catalog).map_err(|error| format!("{}: {error}", file.display()))
}

/// Splits the finished translations into two tables: that of the page, and that of the texts that only scenarios and
/// courses use.
fn tables(catalog: &Catalog) -> Outcome<(String, String)> {
    let mut page = String::new();
    let mut scenarios = String::new();
    for entry in catalog.messages().filter(|entry| entry.is_translated() && !entry.is_fuzzy()) {
        let english = entry.msgid();
        let translation = entry.msgstr().map_err(|error| error.to_string())?;
        // A row is two lines, so a third would shift all later rows.
        if english.contains('\n') || translation.contains('\n') {
            return Err(format!("remove the line break from the entry {english:?}"));
        }

        // An entry lists the files that use it, and code comes first. So the first file tells if any code uses it.
        let first = entry.source().split_whitespace().next().unwrap_or_default();
        let table = if first.ends_with(".raft") || first.ends_with(".txt") { &mut scenarios } else { &mut page };

        // The scripts find their few texts before the page has loaded, and know no keys.
        let is_of_script = entry.source().split_whitespace().any(|file| file.ends_with(".js"));
        let key = key(english);
        let name = if is_of_script || english.len() <= key.len() { english } else { &key };
        table.extend([name, "\n", translation, "\n\n"]);
    }
    Ok((page, scenarios))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn tables_of(entries: &[&str]) -> Outcome<(String, String)> {
        let file = format!("msgid \"\"\nmsgstr \"Language: de\\n\"\n\n{}", entries.join("\n\n"));
        tables(&polib::po_file::parse_from_reader(file.as_bytes()).expect("a catalog"))
    }

    #[test]
    fn a_table_has_only_finished_translations() {
        let tables = tables_of(&[
            "#: view.rs first.raft\nmsgid \"Play\"\nmsgstr \"Start\"",
            "#: first.raft\nmsgid \"A vote\"\nmsgstr \"Eine Stimme\"",
            "#, fuzzy\nmsgid \"Heal\"\nmsgstr \"Heil\"",
            "msgid \"Crash\"\nmsgstr \"\"",
        ]);
        assert_eq!(tables, Ok(("Play\nStart\n\n".into(), "A vote\nEine Stimme\n\n".into())));
    }

    #[test]
    fn a_long_text_gets_its_key_unless_a_script_uses_it() {
        let row =
            |file| tables_of(&[&format!("#: {file}\nmsgid \"Loading the page\"\nmsgstr \"Laden\"")]).expect("tables").0;
        assert_eq!(row("view.rs"), format!("{}\nLaden\n\n", key("Loading the page")));
        assert_eq!(row("view.rs www/boot.js"), "Loading the page\nLaden\n\n");
    }

    #[test]
    fn a_line_break_is_refused() {
        assert!(tables_of(&["msgid \"Play\"\nmsgstr \"Start\\n\""]).is_err_and(|error| error.contains("\"Play\"")));
    }
}

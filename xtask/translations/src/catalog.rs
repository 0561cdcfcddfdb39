//! The `.po` file of a language.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use polib::catalog::Catalog;
use polib::message::MessageView;
use polib::metadata::CatalogMetadata;

use crate::sources::Text;
use crate::{Outcome, root};

/// Returns the paths of all catalogs.
pub fn files() -> Outcome<BTreeSet<PathBuf>> {
    let folder = fs::read_dir(root().join("www/lang")).map_err(|error| format!("www/lang: {error}"))?;
    Ok(folder.flatten().map(|entry| entry.path()).filter(|path| path.extension() == Some("po".as_ref())).collect())
}

/// Reads a catalog. An empty file starts a new language, whose tag is the name of the file.
pub fn read(file: &Path) -> Outcome<Catalog> {
    if fs::metadata(file).is_ok_and(|data| data.len() == 0) {
        let tag = file.file_stem().unwrap_or_default().to_string_lossy();
        let header = format!(
            "Project-Id-Version: Raft Playground\nPO-Revision-Date: YEAR-MO-DA HO:MI+ZONE\n\
             Last-Translator: Automatically generated\nLanguage-Team: none\nLanguage: {tag}\nMIME-Version: 1.0\n\
             Content-Type: text/plain; charset=UTF-8\nContent-Transfer-Encoding: 8bit\n"
        );
        return CatalogMetadata::parse(&header).map(Catalog::new).map_err(|error| error.to_string());
    }
    polib::po_file::parse(file).map_err(|error| format!("{}: {error}", file.display()))
}

/// A catalog that has an entry for each text.
pub struct Merged<'a> {
    /// The new file.
    pub content: String,
    /// The texts with no translation, or a fuzzy one.
    pub untranslated: Vec<&'a str>,
    /// The translated texts that no source contains.
    pub unused: Vec<&'a str>,
}

/// Merges the texts into a catalog. Unused translations move to its end unless `prune` is set, because they often need
/// only a small change to fit a reworded text.
pub fn merge<'a>(old: &'a Catalog, texts: &'a [Text], prune: bool) -> Merged<'a> {
    // The header of a catalog is an entry with an empty `msgid`.
    let mut content: String = old.preheader.iter().map(|line| comment("#", line)).collect();
    content += "msgid \"\"\nmsgstr \"\"\n";
    content.extend(old.metadata.export_for_po().lines().map(|line| quoted(&format!("{line}\n")) + "\n"));

    let mut untranslated = Vec::new();
    for Text { english, files } in texts {
        let old_entry = old.find_message(None, english, None);
        if old_entry.is_none_or(|entry| !entry.is_translated() || entry.is_fuzzy()) {
            untranslated.push(english.as_str());
        }
        content += &format_entry(english, old_entry, &comment("#:", &files.join(" ")));
    }

    let used: BTreeSet<&str> = texts.iter().map(|text| text.english.as_str()).collect();
    let unused: Vec<_> =
        old.messages().filter(|entry| entry.is_translated() && !used.contains(entry.msgid())).collect();
    if !prune {
        for &entry in &unused {
            content += &format_entry(entry.msgid(), Some(entry), &comment("#.", "unused"));
        }
    }

    Merged { content, untranslated, unused: unused.iter().map(|entry| entry.msgid()).collect() }
}

/// Formats an entry as `msgmerge --no-wrap` does, because the writer of `polib` wraps lines, which hides a sentence
/// from `grep`. `origin` is the comment that says where the text is used.
fn format_entry(english: &str, old_entry: Option<&dyn MessageView>, origin: &str) -> String {
    let mut remarks = String::new();
    let mut flags = String::new();
    let mut translation = "";
    if let Some(old) = old_entry {
        remarks.extend(old.translator_comments().lines().map(|line| comment("#", line)));
        if !old.flags().is_empty() {
            flags = comment("#,", &old.flags().to_string());
        }
        translation = old.msgstr().unwrap_or_default();
    }

    format!("\n{remarks}{origin}{flags}msgid {}\nmsgstr {}\n", quoted(english), quoted(translation))
}

/// Formats a comment line. Its sign is `#` for a translator's remark, `#.` for ours, `#:` for files and `#,` for flags.
fn comment(sign: &str, line: &str) -> String {
    format!("{}\n", format!("{sign} {line}").trim_end())
}

fn quoted(text: &str) -> String {
    format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n").replace('\t', "\\t"))
}

#[cfg(test)]
mod tests {
    use super::*;

    const OLD: &str = r#"msgid ""
msgstr "Language: de\n"

msgid "Gone"
msgstr "Weg"

# Keep it short.
#: old.rs
#, fuzzy
msgid "Say \"no\""
msgstr ""
"Sag "
"\"nein\""
"#;

    #[test]
    fn a_merge_keeps_translations_remarks_and_flags() {
        let old = polib::po_file::parse_from_reader(OLD.as_bytes()).expect("a catalog");
        let text = |english: &str| Text { english: english.into(), files: vec!["a.rs".into(), "b.rs".into()] };
        let texts = [text("Say \"no\""), text("New")];
        let merged = merge(&old, &texts, false);
        let entries = r#"
# Keep it short.
#: a.rs b.rs
#, fuzzy
msgid "Say \"no\""
msgstr "Sag \"nein\""

#: a.rs b.rs
msgid "New"
msgstr ""

#. unused
msgid "Gone"
msgstr "Weg"
"#;
        assert!(merged.content.ends_with(entries), "{}", merged.content);
        assert_eq!((merged.untranslated, merged.unused), (vec!["Say \"no\"", "New"], vec!["Gone"]));
        assert!(!merge(&old, &texts, true).content.contains("Gone"));
    }
}

//! `cargo xtask translations`: lists the texts of the page without a translation, and the translations of old texts.
//!
//! A translation is optional: the page shows English where a table in `www/lang` has no row. This module finds a text
//! in the sources by the words before it, which needs no build. It misses a text in an unusual place.

use std::collections::BTreeSet;
use std::path::Path;
use std::{fs, iter};

use crate::run::{Outcome, root};

/// The folder of the tables. `web/src/text/table.rs` describes their format.
const TABLES: &str = "www/lang";

/// The folders with texts of the page, and the script that shows its first card.
const SOURCES: [&str; 17] = [
    "web/src",
    "core/scenario/src",
    "core/engine/src",
    "core/picture/src",
    "core/explain/src",
    "core/explore/src",
    "core/suite/src",
    "core/traces/src",
    "core/traces/problems",
    "core/classroom/src",
    "core/library/src",
    "core/library/scenarios",
    "core/library/levels",
    "core/library/answers.txt",
    "www/course",
    "www/boot.js",
    "www/loader",
];

/// The folders and names of modules in which each sentence is a text of the page.
const SENTENCES: [(&str, &str); 4] = [
    ("picture/src/", "text.rs"),
    ("web/src/", "text.rs"),
    ("web/src/", "common.rs"),
    ("explain/src/narration/", ".rs"),
];

/// The code before a text of the page.
const BEFORE: [&str; 24] = [
    "text!(",
    " t(",
    "{t(",
    "=t(",
    "name=",
    "title=",
    "words=",
    ".tell(",
    "button(",
    "button_of(",
    "item(",
    "gauge(report,",
    "title:",
    "means:",
    "does:",
    "rule:",
    "instead:",
    "why:",
    "because(",
    "Expected(",
    "want(",
    "Bounds(",
    "Unknown(",
    "TooMany(",
];

/// The words before a text in a scenario, in a course, and in an answer.
const STATEMENTS: [&[&str]; 3] = [
    &["title ", "about ", "note ", "stop ", "mark ", "because ", "press ", "switch ", "hint ", "broken ", "won "],
    &["title ", "about ", "lesson ", "extra ", "rule ", "paper ", "hint "],
    &["ask ", "say "],
];

/// Prints the number of missing and unused rows of each language, and with `rows` also these rows.
pub fn translations(rows: bool) -> Outcome {
    let mut sources = vec![];
    SOURCES.iter().try_for_each(|name| read(&root().join(name), &mut sources))?;
    let texts: BTreeSet<String> = sources.iter().flat_map(|(name, source)| texts(name, source)).collect();
    let all: String = sources.iter().map(|(_, source)| source.replace(QUOTE, "\"")).collect();
    let mut tables = vec![];
    read(&root().join(TABLES), &mut tables)?;
    // `zh-Hans.scenarios.txt` belongs to the same language as `zh-Hans.txt`.
    let language = |name: &str| name.rsplit('/').next().and_then(|file| file.split('.').next()).map(str::to_owned);
    for tag in tables.iter().filter_map(|(name, _)| language(name)).collect::<BTreeSet<_>>() {
        let own = tables.iter().filter(|(name, _)| language(name).as_ref() == Some(&tag));
        let known: BTreeSet<&str> = own.flat_map(|(_, table)| english(table)).collect();
        let missing: Vec<_> = texts.iter().filter(|text| !known.contains(text.as_str())).collect();
        let unused: Vec<_> = known.iter().filter(|row| !texts.contains(**row) && !all.contains(**row)).collect();
        if rows {
            println!("# {tag}: texts without a translation\n");
            missing.iter().for_each(|text| println!("{text}\n?\n"));
            println!("# {tag}: translations of old texts\n");
            unused.iter().for_each(|row| println!("{row}\n"));
        }
        println!("{tag}: {} texts without a translation, {} translations of old texts", missing.len(), unused.len());
    }
    Ok(())
}

/// Stands for a quotation mark inside a text, so that each `"` is the start or the end of one.
const QUOTE: char = '\u{1}';

/// Reads a file or all files of a folder, without tests, comments, and line breaks inside texts.
fn read(path: &Path, found: &mut Vec<(String, String)>) -> Outcome {
    let error = |error| format!("{}: {error}", path.display());
    let name = path.to_string_lossy().replace('\\', "/");
    if path.is_dir() {
        let mut inside = fs::read_dir(path).map_err(error)?.flatten();
        return inside.try_for_each(|entry| read(&entry.path(), found));
    }
    if !name.ends_with("tests.rs") && !name.contains("/tests/") {
        let text = fs::read_to_string(path).map_err(error)?;
        let code = text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
        let lines = code.lines().filter(|line| !line.trim_start().starts_with("//"));
        let mut joined = String::new();
        for line in lines {
            match joined.strip_suffix("\\\n").map(str::len) {
                Some(length) => joined.replace_range(length.., line.trim_start()),
                None => joined.push_str(line),
            }
            joined.push('\n');
        }
        found.push((name, joined.replace("\\\"", &QUOTE.to_string())));
    }
    Ok(())
}

/// The English lines of a table.
fn english(table: &str) -> impl Iterator<Item = &str> {
    let rows = table.split("\n\n").filter_map(|row| row.trim_start().split_once('\n'));
    rows.filter(|(english, _)| !english.starts_with("# ")).map(|(english, _)| english)
}

/// The texts and templates of a source that have words.
fn texts(name: &str, source: &str) -> BTreeSet<String> {
    let sentences = SENTENCES.iter().any(|(folder, file)| name.contains(folder) && name.contains(file));
    let is_text = |before: &str, text: &str| match name.rsplit('.').next() {
        Some("rs") => BEFORE.iter().any(|code| before.ends_with(code)) || sentences && text.contains(' '),
        Some("toml") => {
            let field = before.lines().rev().find_map(|line| line.split_once(" =").filter(|_| !line.starts_with(' ')));
            field.is_some_and(|(key, _)| ["proves", "causes", "checks"].contains(&key))
        }
        // A question and its answers.
        ending => {
            ending == Some("raft") && before.lines().last().is_none_or(|line| statement(line, STATEMENTS[0]).is_none())
        }
    };
    let quoted = literals(source).filter(|(before, text)| is_text(before, text)).map(|(_, text)| text);
    let statements = match name.rsplit('.').next() {
        Some("raft") => STATEMENTS[0],
        Some("txt") if name.contains("course") => STATEMENTS[1],
        Some("txt") if name.ends_with("answers.txt") => STATEMENTS[2],
        _ => &[],
    };
    let said = source.lines().filter_map(|line| statement(line, statements));
    quoted.chain(said).filter(|text| has_words(text)).map(|text| text.trim().replace(QUOTE, "\"")).collect()
}

/// The texts in quotation marks, each with the code before it.
fn literals(code: &str) -> impl Iterator<Item = (&str, &str)> {
    let mut end = 0;
    iter::from_fn(move || {
        loop {
            let start = end + code[end..].find('"')?;
            let before = &code[..start];
            end = start + 1;
            // The character '"' starts no text.
            if before.ends_with(|last: char| last.is_whitespace() || "([&=".contains(last)) {
                let text = &code[end..][..code[end..].find('"')?];
                end += text.len() + 1;
                return Some((before.trim_end(), text));
            }
        }
    })
}

/// The text of a line such as `after 10ms note S1 is the leader.`, which starts with one of these words.
fn statement<'a>(line: &'a str, words: &[&str]) -> Option<&'a str> {
    let line = line.trim_start();
    let line = line
        .strip_prefix("only ")
        .map_or(line, |runs| runs.trim_start_matches(|it: char| it == ' ' || it.is_ascii_digit()));
    if let Some(guide) = line.strip_prefix("guide ").filter(|_| words == STATEMENTS[0]) {
        return Some(guide.split_once(": ")?.1);
    }
    let timed = line.starts_with("at ") || line.starts_with("after ");
    let statement = if timed { line.splitn(3, ' ').last()? } else { line };
    words.iter().find_map(|word| statement.strip_prefix(word))
}

/// True if a text has a word outside its gaps. Names such as `AppendEntries` are the same in each language.
fn has_words(text: &str) -> bool {
    let outside = text.split('{').flat_map(|part| part.rsplit('}').next());
    let mut words = outside.flat_map(|part| part.split(|letter: char| !letter.is_ascii_alphabetic()));
    let is_name = |word: &str| word.chars().skip(1).any(char::is_uppercase) || ["Figure", "thesis"].contains(&word);
    words.any(|word| word.len() > 2 && !is_name(word))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn texts_are_found_in_code_scenarios_and_courses() {
        #[track_caller]
        fn check(name: &str, source: &str, found: &[&str]) {
            assert_eq!(texts(name, source).iter().map(String::as_str).collect::<Vec<_>>(), found);
        }
        let code = "<b class=\"quiet\" title=t(\"Crash\") /><Tab name=\"Story\" />; text!(\n    \"{a} votes for {b}.\", a, b); text!(\"{a}, {b}\", a, b)";
        check("web/src/ring/view.rs", code, &["Crash", "Story", "{a} votes for {b}."]);
        check(
            "web/src/ring/text.rs",
            "const A: &str = \"a vote\"; if c == '\"' { \"no vote\" }",
            &["a vote", "no vote"],
        );
        let scenario =
            "title Two leaders\nat 5ms crash S1\nafter 9ms note The leader is S2.\nask \"Who votes?\" S1 (\"Not one\")";
        check("a.raft", scenario, &["Not one", "The leader is S2.", "Two leaders", "Who votes?"]);
        let row = "proves = \"a disk is full\"\nchecks = [\n    \"Look at it.\",\n]\nphrases = [\"no space\"]";
        check("machine.toml", row, &["Look at it.", "a disk is full"]);
        check("www/course/first.txt", "# A course\nlesson What is a term?", &["What is a term?"]);
    }

    #[test]
    fn a_row_of_a_table_starts_with_its_english_line() {
        let table = "# A comment.\n\nCrash\n崩溃\n\n{a} votes.\n{a} 投票。\n";
        assert_eq!(english(table).collect::<Vec<_>>(), ["Crash", "{a} votes."]);
    }
}

//! The texts of files other than Rust: scenarios, courses, answers, log problems and scripts.
//!
//! A string that may or may not be a text is returned without `is_text`, and counts only if a catalog translates it.

use std::collections::BTreeSet;

use toml::de::{DeTable, DeValue};

use crate::Outcome;
use crate::sources::Literal;

/// The statements of a scenario, lesson or level whose remaining line is a text.
const STATEMENTS: [&str; 13] = [
    "title", "about", "note", "stop", "mark", "because", "press", "switch", "price", "hint", "broken", "won", "teaches",
];

/// The keywords of a course or of `answers.txt` whose remaining line is a text.
const KEYWORDS: [&str; 13] =
    ["title", "about", "part", "end", "lesson", "extra", "rule", "paper", "hint", "ask", "say", "many", "but"];

/// The fields of a log problem that hold texts: see `core/traces/problems/README.md`.
const PROBLEM_FIELDS: [&str; 3] = ["proves", "causes", "checks"];

fn text(value: &str) -> Literal {
    Literal { value: value.to_owned(), is_text: true }
}

/// Returns the texts of a `.raft` file.
pub fn scenario(source: &str) -> Vec<Literal> {
    let mut found = Vec::new();
    for line in source.lines().map(str::trim).filter(|line| !line.starts_with('#')) {
        match statement(line) {
            // The text follows a colon, as in `guide crash S1: Crash it.`
            Some(("guide" | "option", rest)) => found.extend(rest.split_once(": ").map(|(_, words)| text(words))),
            Some((word, rest)) if STATEMENTS.contains(&word) => found.push(text(rest)),
            Some(("ask", rest)) => {
                found.extend(quoted_texts(line));
                // An answer of one word needs no quotation marks, so it looks like a server or a condition.
                let outside_quotes = rest.rsplit('"').step_by(2);
                let words = outside_quotes.flat_map(|part| part.split([' ', '(', ')']));
                found.extend(words.map(|word| Literal { value: word.to_owned(), is_text: false }));
            }
            _ => found.extend(quoted_texts(line)),
        }
    }
    found
}

/// Splits a line into its statement and the rest: `only 2 after 10ms note S1 leads.` gives `note` and `S1 leads.`
fn statement(line: &str) -> Option<(&str, &str)> {
    match line.split_once(' ')? {
        ("only", rest) => statement(rest.trim_start_matches(|letter: char| letter == ' ' || letter.is_ascii_digit())),
        ("at" | "after", rest) => {
            let (_time, rest) = rest.split_once(' ')?;
            statement(rest)
        }
        statement => Some(statement),
    }
}

fn quoted_texts(line: &str) -> Vec<Literal> {
    // An escaped quotation mark does not end a text. A line break stands in for it, because no line contains one.
    let masked = line.replace("\\\"", "\n");
    let inside_quotes = masked.split('"').skip(1).step_by(2);
    inside_quotes.map(|part| text(&part.replace('\n', "\""))).collect()
}

/// Returns the texts of a course or of the answers, in which each line starts with a keyword.
pub fn keyword_lines(source: &str) -> Vec<Literal> {
    let lines = source.lines().filter_map(|line| line.trim_start().split_once(' '));
    lines.map(|(keyword, rest)| Literal { value: rest.to_owned(), is_text: KEYWORDS.contains(&keyword) }).collect()
}

/// Returns the strings of a TOML file of log problems.
pub fn log_problems(source: &str) -> Outcome<Vec<Literal>> {
    let mut found = Vec::new();
    let table = DeTable::parse(source).map_err(|error| error.to_string())?;
    collect_strings(&DeValue::Table(table.into_inner()), None, &mut found);
    Ok(found)
}

/// Adds all strings in a value to `found`. `field` is the name of the innermost field that contains the value.
fn collect_strings(value: &DeValue<'_>, field: Option<&str>, found: &mut Vec<Literal>) {
    match value {
        DeValue::String(value) => {
            let is_text = field.is_some_and(|field| PROBLEM_FIELDS.contains(&field));
            found.push(Literal { value: value.to_string(), is_text });
        }
        DeValue::Array(items) => {
            for item in items.iter() {
                collect_strings(item.get_ref(), field, found);
            }
        }
        DeValue::Table(fields) => {
            for (name, value) in fields {
                collect_strings(value.get_ref(), Some(name.get_ref().as_ref()), found);
            }
        }
        _ => {}
    }
}

/// Returns the known texts that a script contains as a string. The scripts have only a few error messages, which are
/// not worth a JavaScript parser.
pub fn script(source: &str, known: &BTreeSet<&str>) -> Vec<Literal> {
    // `"Try again " +` with `"later"` on the next line becomes `"Try again later"`.
    let parts = source.split("\" +\n").map(|part| part.trim_start().strip_prefix('"').unwrap_or(part));
    let joined: String = parts.collect();

    known.iter().filter(|known| joined.contains(&format!("\"{known}\""))).map(|known| text(known)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts(literals: Vec<Literal>) -> Vec<String> {
        literals.into_iter().filter(|literal| literal.is_text).map(|literal| literal.value).collect()
    }

    #[test]
    fn a_scenario_has_statements_and_questions() {
        let source = "# A \"comment\"\ntitle Two leaders\nat 5ms crash S1\nonly 2 after 9ms note S2 says \"no\".\n\
                      guide crash S1: Crash it.\nask \"Who votes?\" S1 (\"Not \\\"me\\\"\")";
        assert_eq!(
            texts(scenario(source)),
            ["Two leaders", "S2 says \"no\".", "Crash it.", "Who votes?", "Not \"me\""]
        );
    }

    #[test]
    fn courses_problems_and_scripts_have_texts() {
        assert_eq!(texts(keyword_lines("# A course\nlesson What is a term?\nscenario term")), ["What is a term?"]);
        let problem = "[[problem]]\nchecks = [\"Run df.\"]\nphrases = [\"no space\"]\nproves = \"a disk is full\"";
        assert_eq!(texts(log_problems(problem).expect("TOML")), ["Run df.", "a disk is full"]);
        let known = BTreeSet::from(["Try again later", "Try"]);
        assert_eq!(texts(script("say(\"Try again \" +\n    \"later\");", &known)), ["Try again later"]);
    }
}

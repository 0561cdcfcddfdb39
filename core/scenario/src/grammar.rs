//! The language as a TextMate grammar for editors and web pages, generated from the tables of the parser.
//!
//! A grammar is a list of regular expressions, each with the scopes (colours) of its match or its groups. The leftmost
//! match wins, and among those the first rule. `(?<!\S)` and `(?!\S)` are the start and the end of a word.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::compact;

use super::document::statements::STATEMENTS;
use super::highlighting::{MINOR_WORDS, picks_messages, takes_text};
use super::keywords::{self, FIELDS, KINDS, RESERVED, RESULTS, STATES};
use super::parse::{ACTIONS, HEADER, Statement, TRIGGERS};
use super::settings::TABLE;
use crate::budget::Budget;
use crate::bugs::Bug;
use crate::property::SafetyProperty;

/// The name of the language in a grammar.
pub const SCOPE: &str = "source.raft-scenario";

/// Returns `raft.tmLanguage.json`. Its regular expressions have the same meaning in Oniguruma and JavaScript.
pub fn textmate() -> String {
    let header_words = Statement::words(HEADER).chain(Statement::words(STATEMENTS));
    let (text_headers, headers): (Vec<_>, Vec<_>) = header_words.partition(|word| takes_text(word));
    let (text_actions, actions): (Vec<_>, Vec<_>) = Statement::words(ACTIONS).partition(|word| takes_text(word));
    let triggers = any_of(Statement::words(TRIGGERS).collect());
    let line_starts = format!("{}|{triggers}", any_of(headers));

    let rules = [
        text_rules(&any_of(text_headers), &any_of(text_actions), &line_starts),
        name_rules(),
        word_rules(&any_of(actions), &line_starts),
    ];
    format!(
        "{{\n  \"name\": \"Raft scenario\",\n  \"scopeName\": \"{SCOPE}\",\n  \"fileTypes\": [\"raft\"],\n  \"patterns\": [\n{}\n  ]\n}}\n",
        rules.concat().join(",\n")
    )
}

/// Returns the rules for comments, for `only`, and for texts, in which no word is a keyword.
fn text_rules(text_headers: &str, text_actions: &str, line_starts: &str) -> Vec<String> {
    Vec::from([
        // `# a comment`, but not `#2`
        rule("comment.line.number-sign", r"(?<!\S)#(?!\d).*$"),
        // `title TEXT`
        captures(&format!(r"^\s*({text_headers})(?=\s|$)(.*)$"), &["keyword.control", "string.unquoted"]),
        // `note TEXT`, also after a trigger
        captures(&format!(r"(?<!\S)({text_actions})(?=\s|$)(.*)$"), &["keyword.control", "string.unquoted"]),
        // `only 1 press TEXT`
        captures(
            &format!(r"^\s*(only)([\s\d]+)({text_headers})(?=\s|$)(.*)$"),
            &["keyword.control", "constant.numeric", "keyword.control", "string.unquoted"],
        ),
        // `only 1 bug`
        captures(
            &format!(r"^\s*(only)([\s\d]+)({line_starts})(?!\S)"),
            &["keyword.control", "constant.numeric", "keyword.control"],
        ),
        // `guide timeout S1: TEXT` and `option deputy: TEXT`
        captures(r"^\s*(guide\s+[\w-]+)([^:]*):(.*)$", &["keyword.control", "variable.other", "string.unquoted"]),
        captures(r"^\s*(option)([^:]*):(.*)$", &["keyword.control", "variable.other", "string.unquoted"]),
        // `ask text "QUESTION" = TEXT`
        captures(
            r#"(?<!\S)(ask)\s+(text)\s+("[^"]*")\s*=(.*)$"#,
            &["keyword.control", "keyword.other", "string.quoted.double", "string.unquoted"],
        ),
        rule("string.quoted.double", "\"[^\"]*\""),
    ])
}

/// Returns the rules for names that count only after their keyword, as in `set latency`.
fn name_rules() -> Vec<String> {
    let settings = any_of(TABLE.iter().map(|row| row.name).collect());
    let bugs = any_of(Bug::of_both_protocols().map(Bug::name).collect());
    let protocols = any_of(super::Protocol::NAMES.to_vec());
    let properties = any_of(SafetyProperty::ALL.iter().map(|(_, name)| *name).collect());
    let message_actions = any_of(Statement::words(ACTIONS).filter(|word| picks_messages(word)).collect());
    let kinds = any_of(keywords::names(KINDS).collect());

    Vec::from([
        captures(&format!(r"(?<!\S)(set)\s+({settings})(?!\S)"), &["keyword.control", "variable.parameter"]),
        captures(&format!(r"(?<!\S)(bug)\s+({bugs})(?!\S)"), &["keyword.control", "entity.name.type"]),
        captures(&format!(r"^\s*(protocol)\s+({protocols})(?!\S)"), &["keyword.control", "entity.name.type"]),
        captures(
            &format!(r"(?<!\S)(violated|violation)\s+({properties})(?!\S)"),
            &["keyword.other", "entity.name.type"],
        ),
        // `drop S1->S2 vote`
        captures(
            &format!(r"(?<!\S)({message_actions})\s+(all|\S+->\S+)\s+({kinds})(?!\S)"),
            &["keyword.control", "variable.other", "keyword.other"],
        ),
    ])
}

/// Returns the rules for single words and signs.
fn word_rules(actions: &str, line_starts: &str) -> Vec<String> {
    let mut words = [MINOR_WORDS, RESERVED, &RESULTS, &["order"]].concat();
    words.extend(keywords::names(STATES).chain(keywords::names(FIELDS)));
    words.extend(TABLE.iter().flat_map(|setting| setting.words));
    words.extend(Budget::words());
    let words = any_of(words);

    Vec::from([
        captures(&format!(r"^\s*({line_starts})(?!\S)"), &["keyword.control"]),
        // `lock`, but not the key in `S1 lock = C1`
        captures(&format!(r"(?<!\S)({actions})(?!\S)(?!\s*(?:!=|[<>]?=|[<>]))"), &["keyword.control"]),
        // `S1->S2`, `leader-S3`
        rule(
            "variable.other",
            r"(?<![\w-])(?:[SC][1-9]\d*|leader|follower)(?:->?(?:[SC][1-9]\d*|leader|follower))(?![\w-])",
        ),
        // `S1`, `C2`
        rule("variable.other", r"(?<![\w-])[SC][1-9]\d*(?![\w-])"),
        // A comparison, `|`, or `+` alone, but not the end of `->`
        rule("keyword.operator", r"!=|<=|>=|=|<|(?<!-)>|\||(?<!\S)\+(?!\S)"),
        // A keyword, which may touch a bracket or a comma
        rule("keyword.other", &format!(r"(?<![^\s({{])(?:{words})(?![^\s,)}}])")),
        // `20ms`, `4@2`, `#2`, `x1.5`
        rule("constant.numeric", r"(?<![^\s=({])[#x]?\d[\w.%@/:]*"),
    ])
}

/// Returns an expression for one of these words. The longest word comes first, so that no other word hides it.
fn any_of(mut words: Vec<&'static str>) -> String {
    compact::sort_by_key(&mut words, |word| (core::cmp::Reverse(word.len()), *word));
    words.dedup();
    words.join("|")
}

fn rule(name: &str, pattern: &str) -> String {
    format!("    {{ \"name\": \"{name}.raft-scenario\", \"match\": {} }}", quoted(pattern))
}

fn captures(pattern: &str, names: &[&str]) -> String {
    let names = names.iter().zip(1..).map(|(name, n)| format!("\"{n}\": {{ \"name\": \"{name}.raft-scenario\" }}"));
    let names = names.collect::<Vec<_>>().join(", ");
    format!("    {{ \"match\": {}, \"captures\": {{ {names} }} }}", quoted(pattern))
}

/// Returns the text as a JSON string.
fn quoted(text: &str) -> String {
    let escaped = text.replace('\\', "\\\\").replace('"', "\\\"");
    ["\"", &escaped, "\""].concat()
}

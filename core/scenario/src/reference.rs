//! The tables of the language reference, generated from the tables of the parser.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::keywords::{KINDS, RESERVED, STATES};
use super::markdown::{rows, with_section};
use super::parse::{ACTIONS, HEADER, PREDICATES, Statement, TRIGGERS};
use super::settings::{Scopes, TABLE};
use super::*;
use crate::network_limits::{MOST_IN_FLIGHT, MOST_IN_SPAN, MOST_IN_SPAN_LATER};
use crate::property::SafetyProperty;

/// Returns all tables as Markdown, each with its name in the reference.
pub fn tables() -> Vec<(&'static str, String)> {
    // `press` is the first statement that only lessons or levels have.
    let own = document::statements::STATEMENTS;
    let (of_stories, of_lessons) = own.split_at(own.iter().take_while(|row| row.word != "press").count());

    [
        ("header", statements(HEADER)),
        ("triggers", statements(TRIGGERS)),
        ("actions", statements(ACTIONS)),
        ("stories", statements(of_stories)),
        ("documents", statements(of_lessons)),
        ("kinds", rows(["Kind", "Message"], KINDS.iter().map(|(_, name, means)| [code(name), (*means).into()]))),
        ("predicates", predicates()),
        ("states", rows(["State", "Meaning"], STATES.iter().map(|(_, name, means)| [code(name), (*means).into()]))),
        ("promises", rows(["Name"], SafetyProperty::ALL.iter().map(|(_, name)| [code(name)]))),
        ("settings", settings()),
        ("rules", rule::table::reference()),
        ("presets", presets()),
        ("caps", limits()),
        ("reserved", list(RESERVED)),
    ]
    .into()
}

/// Returns an example of each form in three lists: the header, triggers and actions, and conditions.
pub fn examples() -> (Vec<&'static str>, Vec<&'static str>, Vec<&'static str>) {
    let of_predicates = PREDICATES.iter().map(|(_, _, example)| *example).collect();
    let actions = TRIGGERS.iter().map(|row| row.example).chain(ACTIONS.iter().map(|row| row.example)).collect();
    (HEADER.iter().map(|row| row.example).collect(), actions, of_predicates)
}

fn statements<P>(table: &[Statement<P>]) -> String {
    let row = |statement: &Statement<P>| {
        [
            code(format!("{} {}", statement.word, statement.takes).trim_end()),
            statement.does.into(),
            code(statement.example),
        ]
    };
    rows(["Statement", "Meaning", "Example"], table.iter().map(row))
}

fn predicates() -> String {
    let row = |(form, means, example): &(&str, &str, &str)| [code(form), (*means).into(), code(example)];
    rows(["Condition", "Meaning", "Example"], PREDICATES.iter().map(row))
}

fn settings() -> String {
    let row = |setting: &settings::Setting| {
        let scope = match setting.scopes {
            Scopes::AllOnly => "",
            Scopes::Links => "link",
            Scopes::Servers => "server",
        };
        [
            code(setting.name),
            setting.takes.describe(),
            // Without its line, the page chooses the speed.
            if setting.name == "speed" { "automatic".into() } else { code(setting.default) },
            scope.into(),
            with_section(setting.does, setting.section),
        ]
    };
    rows(["Setting", "Value", "Default", "Also per", "Meaning"], TABLE.iter().map(row))
}

fn presets() -> String {
    let row = |preset: &presets::Preset| {
        let settings: Vec<String> = preset.settings.iter().map(|set| code(set)).collect();
        [code(preset.name), preset.system.into(), settings.join(", "), preset.source.into()]
    };
    rows(["Preset", "System", "Settings", "Source"], presets::PRESETS.iter().map(row))
}

fn limits() -> String {
    let limits = [
        ("Scenario text", format!("{} KiB", MAX_BYTES / 1024)),
        ("Servers", format!("{MAX_SERVERS}")),
        ("Clients", format!("{MAX_CLIENTS}")),
        ("Steps", format!("{MAX_STEPS}")),
        ("Actions", format!("{MAX_ACTIONS}")),
        ("Goals", format!("{MAX_GOALS}")),
        ("Conditions per predicate", format!("{MAX_CONDITIONS}")),
        ("Tokens per rule", format!("{}", rule::MAX_RULE_WORDS)),
        ("Entries in all `start` lines together", format!("{MAX_LOG}")),
        ("Characters of a title, an author or a mark", format!("{MAX_TITLE}")),
        ("Characters of other text", format!("{MAX_TEXT}")),
        ("Characters of a key or a value", format!("{MAX_WORD}")),
        ("Terms, indexes and counts", format!("{MAX_NUMBER}")),
        ("Messages in flight", format!("{MOST_IN_FLIGHT}")),
        (
            "Messages per 100 ms, excluding `load`",
            format!("{MOST_IN_SPAN}; once exceeded, {MOST_IN_SPAN_LATER} until none is dropped for a second"),
        ),
        ("Simulated time", format!("{} hours", MAX_TIME.0 / Time::seconds(3_600).0)),
    ];

    rows(["What", "At most"], limits.into_iter().map(|(what, max)| [what.into(), max]))
}

fn list(words: &[&str]) -> String {
    let words: Vec<String> = words.iter().map(|word| code(word)).collect();
    format!("{}.\n", words.join(", "))
}

/// Returns code for a table cell, in which a vertical bar must be escaped.
fn code(text: &str) -> String {
    format!("`{}`", text.replace('|', "\\|"))
}

//! The warnings about a header that is valid, and probably not what its author meant.

use raft_core::ServerId;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::document::Document;
use raft_sim_scenario::rule::Rule;

use super::Warning;

/// Returns the warnings about the names and rules of a scenario.
pub fn warnings(document: &Document) -> Vec<Warning> {
    let run = document.first_run();
    let labels = &run.extras.labels;
    let servers = [&run.scenario.servers[..], &run.scenario.learners, &run.scenario.spares].concat();
    let about_name = |server: &ServerId| {
        let name = labels.own_name(*server)?;
        let text = match servers.iter().find(|other| *other != server && labels.name(**other) == name) {
            Some(other) => format!("{server} and {other} both appear as \"{name}\": choose another name"),
            None if has_comment(name) => {
                format!("the name of {server} is \"{name}\": write a comment on a line of its own")
            }
            None => return None,
        };
        Some(Warning { line: line_of(document, "name", &server.to_string()), text })
    };
    let about_rule = |(rule, text): (Rule, String)| Warning { line: line_of(document, "rule", rule.name()), text };
    servers.iter().filter_map(about_name).chain(rules_without_setting(&run.scenario).map(about_rule)).collect()
}

/// Returns each edited rule that lacks the setting that it needs, with its warning.
pub fn rules_without_setting(scenario: &Scenario) -> impl Iterator<Item = (Rule, String)> {
    let rules = scenario.rules.iter().map(|edited| edited.rule);
    rules.filter_map(|rule| Some((rule, format!("rule {}: {}", rule.name(), rule.missing_setting(scenario)?))))
}

/// Returns true for `Ann # leads`, and false for `Node #1`.
fn has_comment(name: &str) -> bool {
    let mut after_signs = name.split(' ').filter_map(|word| word.strip_prefix('#'));
    after_signs.any(|rest| !rest.starts_with(|c: char| c.is_ascii_digit()))
}

/// Returns the number of the line that starts with these two words.
fn line_of(document: &Document, statement: &str, subject: &str) -> Option<u32> {
    let is_meant =
        |line: &str| line.split([' ', '\t', '=']).filter(|word| !word.is_empty()).take(2).eq([statement, subject]);
    document.source().lines().zip(1..).find_map(|(line, number)| is_meant(line).then_some(number))
}

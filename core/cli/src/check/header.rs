//! The warnings about a header that is valid, and probably not what its author meant.

use raft_core::ServerId;
use raft_sim_classroom::possible_logs::start_lines;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::document::Document;
use raft_sim_scenario::{Action, MAX_SERVER_NUMBER};

use super::Warning;

/// Returns the warnings about the names, rules and `start` logs of one run of a document.
pub fn warnings(document: &Document, run: &Scenario) -> Vec<Warning> {
    let mut warnings = Vec::new();
    for server in (1..=MAX_SERVER_NUMBER).map(ServerId) {
        if let Some(text) = name_warning(run, server) {
            warnings.push(Warning { line: line_of(document, "name", &server.to_string()), text: text.into() });
        }
    }

    for rule in run.rules.iter().map(|edited| edited.rule) {
        if let Some(advice) = rule.missing_setting(run) {
            let text = format!("rule {}: {advice}", rule.name());
            warnings.push(Warning { line: line_of(document, "rule", rule.name()), text: text.into() });
        }
    }

    if let Some(reason) = start_lines::objection(run) {
        warnings.push(Warning { line: None, text: reason.at_start() });
    }
    warnings
}

fn name_warning(scenario: &Scenario, server: ServerId) -> Option<String> {
    let labels = &scenario.labels;
    let name = labels.own_name(server)?;
    // All servers of the run, including those that join later.
    let mut servers = [&scenario.servers[..], &scenario.learners, &scenario.spares].concat();
    servers.extend(scenario.actions().flat_map(Action::joining_servers));

    if !servers.contains(&server) {
        return Some(format!(
            "\"{name}\" names {server}, which is never in this run: name another server, or remove the line"
        ));
    }
    if let Some(other) = servers.iter().find(|other| **other != server && labels.name(**other) == name) {
        return Some(format!("{server} and {other} both appear as \"{name}\": choose another name"));
    }
    has_comment(name).then(|| format!("the name of {server} is \"{name}\": write a comment on a line of its own"))
}

/// Returns true for `Ann # leads`, and false for `Node #1`.
fn has_comment(name: &str) -> bool {
    let mut after_hashes = name.split(' ').filter_map(|word| word.strip_prefix('#'));
    after_hashes.any(|rest| !rest.starts_with(|c: char| c.is_ascii_digit()))
}

/// Returns the number of the line that starts with these two words, such as `name S1`.
fn line_of(document: &Document, statement: &str, subject: &str) -> Option<u32> {
    // In a lesson, the first such line can belong to another run.
    if document.runs().len() > 1 {
        return None;
    }

    let is_match =
        |line: &str| line.split([' ', '\t', '=']).filter(|word| !word.is_empty()).take(2).eq([statement, subject]);
    document.source().lines().zip(1..).find_map(|(line, number)| is_match(line).then_some(number))
}

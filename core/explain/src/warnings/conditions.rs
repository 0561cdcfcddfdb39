//! The conditions whose result follows from the text alone, so that they check nothing.

use alloc::boxed::Box;
use alloc::format;
use alloc::vec::Vec;

use raft_core::{Index, Position, Time};
use raft_sim_engine::world::kv_store::{ClientId, Operation};
use raft_sim_engine::world::load;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Change, Compare, Lines, Parsed, Predicate, Scenario, Trigger, format_predicate};

use super::LineWarning;

/// The variables of Figure 2 and similar names, in lower case without separators, each with the word that a predicate
/// uses for it. A predicate reads a word that it does not know, such as `commitIndex`, as a key of the store.
const VARIABLES: [(&str, &str); 8] = [
    ("currentterm", "term"),
    ("votedfor", "vote"),
    ("commitindex", "commit"),
    ("lastapplied", "applied"),
    ("lastlogindex", "last"),
    ("lastlogterm", "last"),
    ("role", "is"),
    ("state", "is"),
];

/// Returns the warnings about each `when` and each `expect`.
pub(super) fn warnings(Parsed { scenario, lines }: &Parsed) -> Vec<LineWarning> {
    let mut warnings = Vec::new();
    let mut warn = |line, text: Option<Text>| warnings.extend(text.map(|text| LineWarning { line, text }));
    for (step_index, step) in scenario.steps.iter().enumerate() {
        if let Trigger::When { predicate, .. } = &step.trigger {
            warn(lines.trigger(step_index), about_store(scenario, predicate));
        }

        for (action_index, action) in step.actions.iter().enumerate() {
            let Action::Expect { predicate, within } = action else { continue };
            let text = about_store(scenario, predicate)
                .or_else(|| always_true(scenario, predicate))
                .or_else(|| needless_limit(predicate, (*within)?));
            warn(lines.action(step_index, action_index), text);
        }
    }
    warnings
}

/// Returns the warnings of [`needless_limit`] alone.
pub(super) fn needless_limits(scenario: &Scenario, lines: &Lines) -> Vec<LineWarning> {
    let mut warnings = Vec::new();
    for (step_index, step) in scenario.steps.iter().enumerate() {
        for (action_index, action) in step.actions.iter().enumerate() {
            if let Action::Expect { predicate, within: Some(within) } = action
                && let Some(text) = needless_limit(predicate, *within)
            {
                warnings.push(LineWarning { line: lines.action(step_index, action_index), text });
            }
        }
    }
    warnings
}

/// Returns a warning for `expect safe within 10s`, which looks like a check of all ten seconds.
fn needless_limit(predicate: &Predicate, within: Time) -> Option<Text> {
    let right = Text::verbatim(format!("after {within} expect {}", format_predicate(predicate)));
    holds_until_violation(predicate).then(|| {
        text!(
            "\"within\" ends as soon as the condition holds, so it misses a later violation: write \"{right}\"",
            right
        )
    })
}

fn holds_until_violation(predicate: &Predicate) -> bool {
    match predicate {
        Predicate::And(parts) => parts.iter().all(holds_until_violation),
        Predicate::Or(parts) => parts.iter().any(holds_until_violation),
        Predicate::Not(inner) => matches!(**inner, Predicate::Violated(_)),
        _ => *predicate == Predicate::Safe,
    }
}

/// Returns a warning if no run of the scenario can make a condition false.
fn always_true(scenario: &Scenario, predicate: &Predicate) -> Option<Text> {
    let is_from_zero = match predicate {
        Predicate::And(parts) => {
            let reasons: Option<Vec<Text>> = parts.iter().map(|part| always_true(scenario, part)).collect();
            return reasons?.into_iter().next();
        }
        Predicate::Or(parts) if parts.iter().any(|part| parts.contains(&opposite(part))) => {
            return Some(text!("this cannot fail, because it accepts a condition and its opposite: keep one of them"));
        }
        Predicate::Or(parts) => return parts.iter().find_map(|part| always_true(scenario, part)),
        Predicate::Not(inner) => {
            let Predicate::Got(client, _) = **inner else { return None };
            return (!has_request(scenario, client)).then(|| {
                text!("this cannot fail, because {client} sends no request: write \"by {client}\" after one", client)
            });
        }

        Predicate::Number { compare: Compare::Ge, value, .. } => *value == 0,
        Predicate::CommitOn { compare: Compare::Ge, index, .. } => *index == Index(0),
        Predicate::Last(_, Compare::Ge, last) => *last == Position::default(),
        Predicate::Log(_, Compare::Ge, terms) => terms.is_empty(),
        _ => false,
    };
    is_from_zero.then(|| text!("this comparison holds for every value: write \">\" instead of \">=\""))
}

fn opposite(predicate: &Predicate) -> Predicate {
    match predicate {
        Predicate::SomeLeader => Predicate::NoLeader,
        _ => Predicate::Not(Box::new(predicate.clone())),
    }
}

fn has_request(scenario: &Scenario, client: ClientId) -> bool {
    scenario.actions().any(|action| matches!(action, Action::Request { by, .. } if by.unwrap_or(ClientId(1)) == client))
}

/// Returns a warning about the first key or value in a condition that nothing writes.
fn about_store(scenario: &Scenario, predicate: &Predicate) -> Option<Text> {
    match predicate {
        Predicate::And(parts) | Predicate::Or(parts) => parts.iter().find_map(|part| about_store(scenario, part)),
        Predicate::Not(inner) => about_store(scenario, inner),
        Predicate::Value { key, value, .. } => {
            unwritten_key(scenario, key).or_else(|| unwritten_value(scenario, key, value))
        }
        Predicate::Holds(_, key) => unwritten_key(scenario, key),
        _ => None,
    }
}

fn unwritten_key(scenario: &Scenario, key: &str) -> Option<Text> {
    if has_load(scenario, key) || writes(scenario, key).next().is_some() {
        return None;
    }

    let normalised = key.to_ascii_lowercase().replace(['-', '_'], "");
    let advice = match VARIABLES.iter().find(|(variable, word)| normalised == *variable || normalised == *word) {
        Some((_, word)) => text!("for the state of the server, write \"{word}\"", word = Text::verbatim(word)),
        None => text!("check its spelling"),
    };
    Some(text!(
        "\"{key}\" is a key of the store here, and no step writes it: {advice}",
        key = Text::literal(key),
        advice
    ))
}

fn unwritten_value(scenario: &Scenario, key: &str, value: &str) -> Option<Text> {
    let mut example = None;
    for operation in writes(scenario, key) {
        let written = match operation {
            Operation::Cas { value, .. } => Some(value.clone()),
            // Appends and the load can make almost any value.
            Operation::Append { .. } if value != "none" => return None,
            _ => operation.on(None).0,
        };
        example = written.or(example);
        if example.as_deref() == Some(value) {
            return None;
        }
    }
    if has_load(scenario, key) && value != "none" {
        return None;
    }

    let example = Text::literal(example.as_deref().unwrap_or("1"));
    let key = Text::literal(key);
    Some(match value {
        "none" => text!(
            "\"none\" is an ordinary value here, and not a missing one: compare {key} with a written value, such as {example}",
            key,
            example
        ),
        _ => text!(
            "no step writes {key}={value}: compare {key} with a written value, such as {example}",
            key,
            value = Text::literal(value),
            example
        ),
    })
}

fn writes<'a>(scenario: &'a Scenario, key: &'a str) -> impl Iterator<Item = &'a Operation> {
    scenario.operations().filter(move |operation| &**operation.key() == key && !operation.is_read())
}

/// Returns true if a load writes this key.
fn has_load(scenario: &Scenario, key: &str) -> bool {
    key == load::KEY && scenario.sets(|change| matches!(change, Change::Load(1..)))
}

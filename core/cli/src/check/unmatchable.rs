//! The warnings about steps that are valid, but name a key or a kind of message that the run never has.

use raft_sim_scenario::{
    Action, Change, MessageKind, Parsed, Predicate, Reads, Replication, Scenario, Select, Trigger,
};

use super::Warning;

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

/// Returns the warnings about all steps of a scenario.
pub fn warnings(Parsed { scenario, lines }: &Parsed) -> Vec<Warning> {
    let mut warnings = Vec::new();
    let mut warn = |line, text: Option<String>| warnings.extend(text.map(|text| Warning { line: Some(line), text }));
    for (step_index, step) in scenario.steps.iter().enumerate() {
        if let Trigger::When { predicate, .. } = &step.trigger {
            warn(lines.trigger(step_index), unwritten_key(scenario, predicate));
        }
        for (action_index, action) in step.actions.iter().enumerate() {
            let text = match action {
                Action::Expect { predicate, .. } => unwritten_key(scenario, predicate),
                Action::Hold(select) | Action::Deliver(select) | Action::Drop(select) | Action::Duplicate(select) => {
                    unsent_kind(scenario, select)
                }
                _ => None,
            };
            warn(lines.action(step_index, action_index), text);
        }
    }
    warnings
}

/// Returns a warning about the first key in a predicate that nothing writes.
fn unwritten_key(scenario: &Scenario, predicate: &Predicate) -> Option<String> {
    let key = match predicate {
        Predicate::And(parts) | Predicate::Or(parts) => {
            return parts.iter().find_map(|part| unwritten_key(scenario, part));
        }
        Predicate::Not(inner) => return unwritten_key(scenario, inner),
        Predicate::Value { key, .. } | Predicate::Holds(_, key) => key,
        _ => return None,
    };

    let is_written_by_load = &**key == "load" && sets(scenario, |change| matches!(change, Change::Load(1..)));
    let is_written_by_step = scenario.operations().any(|operation| operation.key() == key && !operation.is_read());
    if is_written_by_load || is_written_by_step {
        return None;
    }

    let normalised = key.to_lowercase().replace(['-', '_'], "");
    let advice = match VARIABLES.iter().find(|(variable, word)| normalised == *variable || normalised == *word) {
        Some((_, word)) => format!("for the state of the server, write \"{word}\""),
        None => "check its spelling".into(),
    };
    Some(format!("\"{key}\" is a key of the store here, and no step writes it: {advice}"))
}

/// Returns a warning if a step selects a kind of message that needs a setting or an action which the scenario lacks.
fn unsent_kind(scenario: &Scenario, select: &Select) -> Option<String> {
    let kind = select.kind?;
    let has_streaming = sets(scenario, |change| *change == Change::Replication(Replication::Streaming));
    let (is_sent, reason) = match kind {
        MessageKind::HeartbeatReply => {
            (has_streaming, "without streaming, the reply to a heartbeat is an \"append-reply\"")
        }
        MessageKind::StreamOpen | MessageKind::Stream | MessageKind::StreamAck => {
            (has_streaming, "it needs \"set replication streaming\"")
        }
        MessageKind::PreVote | MessageKind::PreVoteReply => {
            (sets(scenario, |change| *change == Change::PreVote(true)), "it needs \"set pre-vote on\"")
        }
        MessageKind::ReadIndex | MessageKind::ReadIndexReply => (
            sets(scenario, |change| matches!(change, Change::Reads(Reads::Index | Reads::Lease))),
            "it needs \"set reads index\"",
        ),
        MessageKind::Snapshot | MessageKind::SnapshotReply => (
            sets(scenario, |change| matches!(change, Change::SnapshotEvery(1..)))
                || actions(scenario).any(|action| matches!(action, Action::Snapshot(_) | Action::ForceNewCluster(_))),
            "no server takes a snapshot",
        ),
        // A leader that removes itself hands over, too.
        MessageKind::TimeoutNow => (
            actions(scenario).any(|action| matches!(action, Action::Transfer { .. } | Action::Reconfigure { .. })),
            "no step transfers the leadership",
        ),
        _ => return None,
    };

    // A user's program can send any kind of message.
    let has_programs = scenario.programs != Scenario::default().programs;
    (!is_sent && !has_programs).then(|| format!("this cluster never sends a \"{kind}\": {reason}"))
}

fn actions(scenario: &Scenario) -> impl Iterator<Item = &Action> {
    scenario.steps.iter().flat_map(|step| &step.actions)
}

/// Returns true if the header or a step makes such a change.
fn sets(scenario: &Scenario, is_match: fn(&Change) -> bool) -> bool {
    scenario.settings.iter().any(|set| is_match(&set.change))
        || actions(scenario).any(|action| matches!(action, Action::Set(set) if is_match(&set.change)))
}

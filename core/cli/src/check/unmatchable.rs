//! The warnings about steps that are valid, but name a kind of message that the run never has.

use raft_sim_scenario::{Action, Change, MessageKind, Parsed, Reads, Replication, Scenario, Select};

use super::Warning;

/// Returns the warnings about all steps of a scenario.
pub fn warnings(Parsed { scenario, lines }: &Parsed) -> Vec<Warning> {
    let mut warnings = Vec::new();
    for (step_index, step) in scenario.steps.iter().enumerate() {
        for (action_index, action) in step.actions.iter().enumerate() {
            if let Action::Hold(select) | Action::Deliver(select) | Action::Drop(select) | Action::Duplicate(select) =
                action
                && let Some(text) = unsent_kind(scenario, select)
            {
                warnings.push(Warning { line: Some(lines.action(step_index, action_index)), text: text.into() });
            }
        }
    }
    warnings
}

/// Returns a warning if a step selects a kind of message that needs a setting or an action which the scenario lacks.
fn unsent_kind(scenario: &Scenario, select: &Select) -> Option<String> {
    let kind = select.kind?;
    let has_streaming = scenario.sets(|change| *change == Change::Replication(Replication::Streaming));
    let (is_sent, reason) = match kind {
        MessageKind::HeartbeatReply => {
            (has_streaming, "without streaming, the reply to a heartbeat is an \"append-reply\"")
        }
        MessageKind::StreamOpen | MessageKind::Stream | MessageKind::StreamAck => {
            (has_streaming, "it needs \"set replication streaming\"")
        }
        MessageKind::PreVote | MessageKind::PreVoteReply => {
            (scenario.sets(|change| *change == Change::PreVote(true)), "it needs \"set pre-vote on\"")
        }
        MessageKind::ReadIndex | MessageKind::ReadIndexReply => (
            scenario.sets(|change| matches!(change, Change::Reads(Reads::Index | Reads::Lease))),
            "it needs \"set reads index\"",
        ),
        MessageKind::Snapshot | MessageKind::SnapshotReply => (
            scenario.sets(|change| matches!(change, Change::SnapshotEvery(1..)))
                || scenario.actions().any(|action| matches!(action, Action::Snapshot(_) | Action::ForceNewCluster(_))),
            "no server takes a snapshot",
        ),
        // A leader that removes itself hands over, too.
        MessageKind::TimeoutNow => (
            scenario.actions().any(|action| matches!(action, Action::Transfer { .. } | Action::Reconfigure { .. })),
            "no step transfers the leadership",
        ),
        _ => return None,
    };

    // A user's program can send any kind of message.
    let has_programs = scenario.programs != Scenario::default().programs;
    (!is_sent && !has_programs).then(|| format!("this cluster never sends a \"{kind}\": {reason}"))
}

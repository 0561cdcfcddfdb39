//! The statements of the scenario language that need the Raft of this project. [`refused`] names them before a run.

use alloc::string::{String, ToString};

use raft_sim_engine::checks::safety::SafetyProperty;
use raft_sim_scenario::{Action, Field, Predicate, Protocol, Reconfiguration, Scenario, Set, State, Trigger, settings};

/// A statement of a scenario that has no meaning for programs outside the simulator.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Refusal {
    /// The step and the action in it. `None` is a line of the header; without an action it is the trigger.
    pub place: Option<(usize, Option<usize>)>,
    /// The reason, and the valid form.
    pub reason: String,
}

/// Returns the first statement of a scenario that has no meaning here.
pub fn refused(scenario: &Scenario) -> Option<Refusal> {
    if let Some(reason) = header_refused(scenario) {
        return Some(Refusal { place: None, reason });
    }

    for (step_index, step) in scenario.steps.iter().enumerate() {
        if let Trigger::When { predicate, .. } = &step.trigger
            && let Some(reason) = predicate_refused(predicate)
        {
            return Some(Refusal { place: Some((step_index, None)), reason });
        }
        for (action_index, action) in step.actions.iter().enumerate() {
            if let Some(reason) = action_refused(action) {
                return Some(Refusal { place: Some((step_index, Some(action_index))), reason });
            }
        }
    }
    None
}

fn header_refused(scenario: &Scenario) -> Option<String> {
    if scenario.protocol != Protocol::Raft {
        return Some("`protocol` changes only the simulated servers: remove this line".to_string());
    }
    if let Some(bug) = scenario.bugs.first() {
        return Some(alloc::format!("`bug {}` changes only the simulated servers: remove this line", bug.name()));
    }
    if !scenario.rules.is_empty() {
        return Some("`rule` changes only the simulated servers: remove this line".to_string());
    }

    if let Some(start) = scenario.starts.first() {
        return Some(alloc::format!("`start {}` has no meaning: only the program knows its disk", start.server));
    }
    if !scenario.learners.is_empty() {
        return Some("`learners` has no meaning: write `spares` for servers that join later".to_string());
    }
    if let Some(server) = scenario.newcomers().first() {
        return Some(alloc::format!("a program must run before it joins: write `spares {server}` in the header"));
    }

    scenario.settings.iter().find_map(setting_refused)
}

fn setting_refused(set: &Set) -> Option<String> {
    let name = set.change.name();
    let is_own = settings::TABLE.iter().any(|row| row.name == name && row.is_own);
    is_own.then(|| alloc::format!("`set {name}` has no meaning: the program decides this itself"))
}

fn action_refused(action: &Action) -> Option<String> {
    match action {
        Action::Set(set) => setting_refused(set),
        Action::Expect { predicate, .. } => predicate_refused(predicate),
        Action::Transfer { .. } => Some("`transfer` has no meaning: the protocol has no such input".to_string()),
        Action::Lose { .. } | Action::ForgetVote(_) | Action::ForceNewCluster(_) => {
            Some("this has no meaning: only the program knows its disk. `wipe` erases the whole disk".to_string())
        }
        Action::Reconfigure { change: Reconfiguration::Promote(_), .. } => {
            Some("`promote` has no meaning: the protocol has no learners. Write `add`".to_string())
        }
        Action::Reconfigure { change: Reconfiguration::Become { learners, .. }, .. } if !learners.is_empty() => {
            Some("`learners` has no meaning: the protocol has no learners".to_string())
        }
        _ => None,
    }
}

fn predicate_refused(predicate: &Predicate) -> Option<String> {
    let reason = match predicate {
        Predicate::And(parts) | Predicate::Or(parts) => return parts.iter().find_map(predicate_refused),
        Predicate::Not(inner) => return predicate_refused(inner),
        Predicate::Joint => "`joint` has no meaning: programs do not report their configuration",
        Predicate::Number { field: Field::Commit, .. } | Predicate::CommitOn { .. } => {
            "`commit` has no meaning: programs do not report their commit index. Write `S1 applied >= 4`"
        }
        Predicate::Is(_, State::Learner) => "`learner` has no meaning: the protocol has no learners",
        Predicate::Config { outgoing, .. } if !outgoing.is_empty() => {
            "`+` has no meaning: programs do not report joint consensus"
        }
        Predicate::Violated(property) if *property != SafetyProperty::Linearizability => {
            "`violated` has no meaning: a run ends at the first violation"
        }
        _ => return None,
    };
    Some(reason.to_string())
}

//! The *set-up* of a drawn story: one hidden step in which real Raft reaches the start that the author has drawn.
//!
//! Clients write the entries of the leader's term in it. The author has drawn only these entries, so the picture leaves
//! the clients out until they ask for something else.

use alloc::string::ToString;

use raft_core::Time;
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_scenario::{Action, Scenario, Select, Step, Trigger, Which};

/// Returns the first step if it has the form of a set-up. The whiteboard stores each of the author's own moves as a
/// step with one action, so these never have this form.
pub fn prelude_of(scenario: &Scenario) -> Option<&Step> {
    let step = scenario.steps.first()?;
    if step.trigger != Trigger::At(Time::ZERO) || step.actions.len() <= 1 {
        return None;
    }

    // A set-up drops its leftover messages, and then only crashes servers and restores settings.
    let last_move = step.actions.iter().rfind(|action| !matches!(action, Action::Crash(_) | Action::Set(_)))?;
    let drops_all = matches!(last_move, Action::Drop(Select { link: None, kind: None, which: Which::All }));
    let is_never_in_set_up =
        |action: &Action| action.is_remark() || matches!(action, Action::Partition(_) | Action::Cut { .. });
    (drops_all && !step.actions.iter().any(is_never_in_set_up)).then_some(step)
}

/// Returns true if a request belongs to the set-up of a drawn story, and no caption speaks of its client.
pub(crate) fn is_request_of_setup(scenario: &Scenario, client: ClientId, serial: u64) -> bool {
    let Some(setup) = prelude_of(scenario) else { return false };

    // Serial numbers count from 1, and a request without a client is that of C1.
    let is_own = |action: &&Action| matches!(action, Action::Request { by, .. } if by.unwrap_or(ClientId(1)) == client);
    if serial > setup.actions.iter().filter(is_own).count() as u64 {
        return false;
    }

    let name = client.to_string();
    let mut captions = scenario.actions().filter_map(Action::caption);
    !captions.any(|caption| caption.contains(name.as_str()))
}

//! Candidates for the minimiser: simpler actions, and scenarios with a shorter header.

use alloc::vec::Vec;

use raft_core::ServerId;
use raft_sim_engine::world::kv_store::{ClientId, Operation};
use raft_sim_scenario::{Action, Reconfiguration, Scenario, Select, Which, Who};

use super::play::Op;

/// The sender of a request that names no client.
const DEFAULT_CLIENT: ClientId = ClientId(1);

/// The seed of a scenario that names none.
const DEFAULT_SEED: u64 = 1;

/// Returns simpler actions, the simplest first. `servers` are all servers of the cluster.
pub(crate) fn simpler_actions(action: &Action, servers: &[ServerId]) -> Vec<Action> {
    match action {
        Action::Settle(group) => smaller_settles(group, servers),
        Action::Deliver(select) => oldest(select).map(Action::Deliver).into_iter().collect(),
        Action::Drop(select) => oldest(select).map(Action::Drop).into_iter().collect(),
        Action::Duplicate(select) => oldest(select).map(Action::Duplicate).into_iter().collect(),
        Action::Request { operation, to, by } => simpler_requests(operation, *to, *by),
        Action::Reconfigure { change: Reconfiguration::Become { voters, learners }, via } => {
            smaller_configurations(voters, learners, *via)
        }
        Action::Partition(groups) => groups.iter().flatten().map(|who| Action::Isolate(*who)).collect(),
        _ => Vec::new(),
    }
}

fn smaller_settles(group: &[Who], servers: &[ServerId]) -> Vec<Action> {
    // An empty group means all servers, and it takes two to exchange messages.
    let group = if group.is_empty() { servers.iter().copied().map(Who::Server).collect() } else { group.to_vec() };
    if group.len() <= 2 {
        return Vec::new();
    }
    each_left_out(&group).map(Action::Settle).collect()
}

fn simpler_requests(operation: &Operation, to: Option<Who>, by: Option<ClientId>) -> Vec<Action> {
    let request = |operation: &Operation, by: Option<ClientId>| {
        let operation = operation.clone().by(by.unwrap_or(DEFAULT_CLIENT));
        Action::Request { operation, to, by }
    };
    let plain_write = Operation::Set { key: "x".into(), value: "1".into() };

    let mut requests = Vec::new();
    if !operation.is_read() && *operation != plain_write {
        requests.push(request(&plain_write, by));
    }
    match by {
        Some(DEFAULT_CLIENT) => requests.push(request(operation, None)),
        Some(_) => requests.push(request(operation, Some(DEFAULT_CLIENT))),
        None => {}
    }
    requests
}

fn smaller_configurations(voters: &[Who], learners: &[Who], via: Option<Who>) -> Vec<Action> {
    let reconfigure =
        |voters, learners| Action::Reconfigure { change: Reconfiguration::Become { voters, learners }, via };

    let mut actions: Vec<_> = each_left_out(learners).map(|fewer| reconfigure(voters.to_vec(), fewer)).collect();
    if voters.len() > 1 {
        actions.extend(each_left_out(voters).map(|fewer| reconfigure(fewer, learners.to_vec())));
    }
    actions
}

fn each_left_out(all: &[Who]) -> impl Iterator<Item = Vec<Who>> {
    (0..all.len()).map(|out| [&all[..out], &all[out + 1..]].concat())
}

fn oldest(select: &Select) -> Option<Select> {
    matches!(select.which, Which::Nth(_)).then(|| Select { which: Which::Oldest, ..select.clone() })
}

/// A part of a scenario's header that a schedule may not need.
#[derive(Clone, Copy)]
pub(crate) enum HeaderPart {
    Setting(usize),
    Bug(usize),
    LastClient,
    Seed,
}

impl HeaderPart {
    /// Returns the parts in the order in which the minimiser tries them.
    pub(crate) fn all(scenario: &Scenario) -> impl Iterator<Item = HeaderPart> {
        let settings = (0..scenario.settings.len()).map(HeaderPart::Setting);
        let bugs = (0..scenario.bugs.len()).map(HeaderPart::Bug);
        settings.chain(bugs).chain([HeaderPart::LastClient, HeaderPart::Seed])
    }

    /// Returns the scenario without this part; `None` if the part must stay or has its default already.
    pub(crate) fn removed_from(self, scenario: &Scenario, ops: &[Op]) -> Option<Scenario> {
        let mut smaller = scenario.clone();
        match self {
            HeaderPart::Setting(index) => _ = smaller.settings.remove(index),
            HeaderPart::Bug(index) if scenario.bugs.len() > 1 => _ = smaller.bugs.remove(index),
            HeaderPart::LastClient if scenario.clients > 1 && !uses_client(ops, ClientId(scenario.clients)) => {
                smaller.clients -= 1;
            }
            HeaderPart::Seed if scenario.seed != DEFAULT_SEED => smaller.seed = DEFAULT_SEED,
            _ => return None,
        }
        Some(smaller)
    }
}

fn uses_client(ops: &[Op], client: ClientId) -> bool {
    ops.iter().any(|op| match &op.action {
        Action::Request { by: Some(by), .. }
        | Action::Retry(by)
        | Action::PauseClient(by)
        | Action::ResumeClient(by) => *by == client,
        _ => false,
    })
}

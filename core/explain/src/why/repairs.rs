//! The plain repairs that a search tries first: restart, resume, heal, or one more write. After a repair, the cluster
//! runs by itself.

use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::world::World;
use raft_sim_engine::world::client::Verdict;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::{Action, Heal, Network, Who};

use super::goal::Goal;
use super::takes::{Step, take};

/// The time that the cluster gets after a repair, in its longest election timeouts.
const MAX_TIMEOUTS: u64 = 10;

/// The maximum number of events after a repair.
const MAX_EVENTS: usize = 20_000;

/// Returns the repairs to try, the smallest last. The very last one is empty: a cluster that only needs time has
/// nothing to repair.
pub(super) fn repairs(world: &World, goal: &Goal) -> Vec<Vec<Action>> {
    // A cluster that runs by itself elects a particular server, or meets an arbitrary condition, only by luck.
    let is_progress = !matches!(goal, Goal::Leads(_) | Goal::Holds(_));
    if !is_progress || world.settings().network() == Network::Manual {
        return Vec::new();
    }

    combinations(helpful_actions(world, goal))
}

/// Returns the repairs that some actions give, from the last to try: all together, each alone, and nothing.
pub(super) fn combinations(actions: Vec<Action>) -> Vec<Vec<Action>> {
    let mut repairs = Vec::from([actions.clone()]);
    repairs.extend(actions.into_iter().rev().map(|action| Vec::from([action])));
    repairs.push(Vec::new());
    repairs.dedup();
    repairs
}

/// Returns the actions that undo crashes, pauses and cuts, and a write if the goal can need a commit.
pub(super) fn helpful_actions(world: &World, goal: &Goal) -> Vec<Action> {
    let mut actions = Vec::new();
    for server in world.servers() {
        match server.condition() {
            Condition::Down => actions.push(Action::Restart(Who::Server(server.id))),
            Condition::Paused => actions.push(Action::Resume(Who::Server(server.id))),
            Condition::Up => {}
        }
    }
    if !world.network().cuts.is_empty() {
        actions.push(Action::Heal(Heal::All));
    }
    actions.extend(
        world.clients().iter().filter(|client| client.is_paused()).map(|client| Action::ResumeClient(client.id)),
    );

    if matches!(goal, Goal::Committed(_) | Goal::Known(..) | Goal::Answered(..)) {
        actions.extend(write(world));
    }
    actions
}

/// Returns a write, with which a leader commits the entries of earlier terms (§5.4.2).
fn write(world: &World) -> Option<Action> {
    let idle = world.clients().iter().find(|client| client.waits_for().is_none() && !client.is_paused());
    let by = Some(idle.or(world.clients().first())?.id);
    let to = if world.network().cuts.is_empty() { world.leader().map(Who::Server) } else { None };
    Some(Action::Request { operation: Operation::Set { key: "w".into(), value: "1".into() }, to, by })
}

/// Returns the steps with which a repair reaches the goal, without the actions that it does not need.
pub(super) fn shortest_way(world: &World, goal: &Goal, mut repair: Vec<Action>) -> Option<Vec<Step>> {
    let mut shortest = simulate(world, goal, &repair)?;

    for index in (0..repair.len()).rev() {
        // The search has already tried each action alone (see `repairs`), so a pair cannot get shorter.
        if repair.len() <= 2 {
            break;
        }

        let action = repair.remove(index);
        match simulate(world, goal, &repair) {
            Some(shorter) => shortest = shorter,
            None => repair.insert(index, action),
        }
    }
    Some(shortest)
}

/// Returns the time until which the cluster may run after a repair.
pub(super) fn deadline(world: &World) -> Time {
    let timeout = world.ids().map(|id| world.settings().election_timeout(id).end).max().unwrap_or_default();
    world.now() + Time(timeout.0.saturating_mul(MAX_TIMEOUTS))
}

/// Applies a repair to a copy of the world and lets the cluster run. Returns the steps if it reaches the goal in time.
pub(super) fn simulate(start: &World, goal: &Goal, repair: &[Action]) -> Option<Vec<Step>> {
    let mut world = start.clone();
    let mut trace = Trace::silent();
    let mut steps: Vec<Step> = repair.iter().cloned().map(Step::Do).collect();
    for step in &steps {
        if !take(&mut world, step, &mut trace) {
            return None;
        }
    }

    let deadline = deadline(start);
    while !goal.is_reached(&world) {
        let due = world.next_due().filter(|due| *due <= deadline)?;
        world.step_until(due, MAX_EVENTS, &mut trace);
        if world.events() - start.events() >= MAX_EVENTS as u64 {
            return None;
        }
    }

    // A client that has given up no longer waits either.
    if let Goal::Answered(id, None) = goal
        && !matches!(world.client(*id)?.last_call()?.result, Some((_, Verdict::Ok(_))))
    {
        return None;
    }

    if world.now() > start.now() {
        steps.push(Step::Wait(world.now()));
    }
    Some(steps)
}

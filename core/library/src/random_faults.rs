//! Random faults for a live run: a crash, a pause or a partition, then its repair, and so on.
//!
//! Each is an ordinary step that the caller appends to the run, so a link replays them. A fault always leaves a
//! majority, and counts as survived once the cluster commits an entry after its repair.
//!
//! The user can rewind and act in the past. That begins another *branch* of the run, which lacks the later steps.

use raft_core::{Index, ServerId, Time};
use raft_sim_engine::share_link::{MAX_LINK, deflated};
use raft_sim_engine::world::World;
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_engine::world::node_host::{Condition, Server};
use raft_sim_engine::world::rng::Chance;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::{Action, Heal, MAX_ACTIONS, MAX_BYTES, MAX_STEPS, Scenario, Step, Trigger, Who, format};

/// The steps that stay free for the last repair and for the user.
const SPARE_STEPS: usize = 20;

/// The source of the faults of one run.
#[derive(Clone, Debug, Default)]
pub struct RandomFaults {
    phase: Phase,
    /// The earliest time of the next step.
    due: Time,
    /// The index and the time of the latest step that it has returned. A run without that step is another branch.
    latest_step: Option<(usize, Time)>,
    survived: u32,
    /// The faults of all branches.
    started: Vec<StartedFault>,
}

#[derive(Clone, Debug)]
struct StartedFault {
    time: Time,
    action: Action,
    phase: Phase,
}

/// The position in the cycle: healthy, one of the faults, repaired, and healthy again after a commit.
#[derive(Clone, Copy, Debug, Default)]
enum Phase {
    #[default]
    Healthy,
    Crashed(ServerId),
    Paused(ServerId),
    Partitioned,
    /// The fault was repaired when the cluster had this commit index.
    Repaired(Index),
}

impl Phase {
    /// Returns the repair of its fault, if a world still has that fault.
    fn repair_in(self, world: &World) -> Option<Action> {
        let is = |id, condition| world.server(id).map(Server::condition) == Some(condition);
        match self {
            Phase::Crashed(id) if is(id, Condition::Down) => Some(Action::Restart(Who::Server(id))),
            Phase::Paused(id) if is(id, Condition::Paused) => Some(Action::Resume(Who::Server(id))),
            Phase::Partitioned if !world.network().cuts.is_empty() => Some(Action::Heal(Heal::All)),
            _ => None,
        }
    }
}

/// The next thing to do.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Next {
    /// Let the run go on.
    Wait,
    /// Let the run go on. It has no leader, or one more fault would leave no majority.
    WaitForMajority,
    /// Append these actions as one step, now.
    Step(Vec<Action>),
    /// Stop, because a safety property is violated.
    Violated,
    /// Stop, because a link has no room for more steps. No fault is left open.
    LinkFull,
}

impl RandomFaults {
    /// Returns the number of faults after which the cluster has committed again.
    pub fn survived(&self) -> u32 {
        self.survived
    }

    /// Starts the count again. It still knows its faults, because the user can rewind into one.
    pub fn start_again(&mut self) {
        *self = RandomFaults { started: std::mem::take(&mut self.started), ..RandomFaults::default() };
    }

    /// Decides what happens at the latest moment of a run. Call it as often as convenient. The caller must append a
    /// [`Next::Step`] at the present time, or the next call takes the run for another branch.
    pub fn next(&mut self, run: &Run) -> Next {
        let world = run.world();
        if !world.checker().violations().is_empty() {
            return Next::Violated;
        }

        self.follow_branch(run);
        // Wait for the end of the script, because a new step would remove its later steps.
        if !run.is_over() || world.now() < self.due {
            return Next::Wait;
        }

        if let Phase::Repaired(commit) = self.phase
            && world.committed() > commit
        {
            self.survived += 1;
            self.phase = Phase::Healthy;
        }

        // Two of the longest timeouts leave time for an election and for its first commit.
        let timeout = world.settings().all().election_timeout.end;
        self.due = world.now() + timeout + timeout;

        let mut actions = Vec::new();
        match self.phase {
            Phase::Crashed(_) | Phase::Paused(_) | Phase::Partitioned => actions.extend(self.repair(run)),
            _ if !fits_link(run.scenario(), SPARE_STEPS) => return Next::LinkFull,
            // No new fault begins until the cluster has committed again.
            Phase::Repaired(_) => {}
            Phase::Healthy => match self.start_fault(run) {
                Some(fault) => actions.push(fault),
                None => return Next::WaitForMajority,
            },
        }
        actions.extend(write_if_idle(world));
        if actions.is_empty() {
            return Next::Wait;
        }

        self.latest_step = Some((run.steps_done(), world.now()));
        Next::Step(actions)
    }

    /// Ends the open fault, and returns its repair unless the user has already made it.
    pub fn repair(&mut self, run: &Run) -> Option<Action> {
        self.follow_branch(run);
        if matches!(self.phase, Phase::Healthy | Phase::Repaired(_)) {
            return None;
        }

        let repair = self.phase.repair_in(run.world());
        self.phase = Phase::Repaired(run.world().committed());
        repair
    }

    /// Starts again if the run no longer has the latest step, because the user has acted before it. Such an action can
    /// also have removed the repair of a fault, which is then open again.
    fn follow_branch(&mut self, run: &Run) {
        if let Some((index, time)) = self.latest_step
            && run.scenario().steps.get(index).is_none_or(|step| step.trigger != Trigger::At(time))
        {
            self.start_again();
        }
        if let Some(phase) = self.unrepaired_fault(run) {
            self.phase = phase;
        }
    }

    /// Returns the phase of the run's latest random fault, unless that is over.
    fn unrepaired_fault(&self, run: &Run) -> Option<Phase> {
        let done = &run.scenario().steps[..run.steps_done()];
        for (index, step) in done.iter().enumerate().rev() {
            let Some(fault) = self.fault_of(step) else { continue };
            let repair = fault.phase.repair_in(run.world())?;

            // If the world has the fault although a step has repaired it, the user has caused it again.
            let was_repaired = done[index + 1..].iter().any(|later| later.actions.contains(&repair));
            return (!was_repaired).then_some(fault.phase);
        }
        None
    }

    /// Returns the random fault that a step has started, if any.
    fn fault_of(&self, step: &Step) -> Option<&StartedFault> {
        let mut started = self.started.iter();
        started.rfind(|fault| step.trigger == Trigger::At(fault.time) && step.actions.contains(&fault.action))
    }

    /// Draws the next fault, and enters its phase. Returns `None` without a leader, or if no server can be spared.
    fn start_fault(&mut self, run: &Run) -> Option<Action> {
        let world = run.world();
        let mut chance = Chance::new(run.scenario().seed.rotate_left(32) ^ run.steps_done() as u64);
        let minority = draw_minority(world, &mut chance);
        let victim = *minority.first()?;

        // The third kind is a partition. It is left out if the user has cut links, which its repair would heal too.
        let kinds = if world.network().cuts.is_empty() { 3 } else { 2 };
        let (phase, fault) = match chance.below(kinds) {
            0 => (Phase::Crashed(victim), Action::Crash(Who::Server(victim))),
            1 => (Phase::Paused(victim), Action::Pause(Who::Server(victim))),
            _ => {
                let inside = world.ids().filter(|id| minority.contains(id)).map(Who::Server).collect();
                let outside = world.ids().filter(|id| !minority.contains(id)).map(Who::Server).collect();
                (Phase::Partitioned, Action::Partition(vec![inside, outside]))
            }
        };

        self.phase = phase;
        self.started.push(StartedFault { time: world.now(), action: fault.clone(), phase });
        Some(fault)
    }
}

/// Draws voters without which a majority still runs and is connected. The result is empty if none can be spared.
fn draw_minority(world: &World, chance: &mut Chance) -> Vec<ServerId> {
    let Some(leader) = world.leader() else { return Vec::new() };
    let members = world.cluster();
    let mut healthy = healthy_voters(world, leader);

    let mut minority = Vec::new();
    while !healthy.is_empty() {
        // Favour the first server, which is the leader at first, because its faults show the most.
        let index = if chance.once_in(3) { 0 } else { chance.below(healthy.len() as u64) as usize };
        let victim = healthy.remove(index);

        let has_majority =
            |voters: &[ServerId]| 2 * voters.iter().filter(|id| healthy.contains(id)).count() > voters.len();
        if !has_majority(&members.voters) || (members.is_joint() && !has_majority(&members.outgoing)) {
            break;
        }

        minority.push(victim);
        if chance.once_in(2) {
            break;
        }
    }
    minority
}

/// Returns running servers that all reach each other, picked greedily: first the leader, then the other voters.
fn healthy_voters(world: &World, leader: ServerId) -> Vec<ServerId> {
    let mut candidates = world.cluster().all_voters();
    candidates.retain(|id| *id != leader);
    candidates.insert(0, leader);

    let mut healthy: Vec<ServerId> = Vec::new();
    for id in candidates {
        let is_connected = healthy.iter().all(|other| !world.is_cut(id, *other) && !world.is_cut(*other, id));
        if is_connected && world.server(id).map(Server::condition) == Some(Condition::Up) {
            healthy.push(id);
        }
    }
    healthy
}

/// Returns a write for a cluster that would otherwise have nothing to commit.
fn write_if_idle(world: &World) -> Option<Action> {
    let client = world.clients().first()?;
    // `wishes` is the client's queue of operations that it has not sent yet.
    let is_idle = client.waits_for().is_none() && client.wishes.is_empty() && !client.is_paused();
    if world.settings().all().load > 0 || !is_idle {
        return None;
    }

    let value = client.last_call().map_or(0, |call| call.serial) + 1;
    let operation = Operation::Set { key: "x".into(), value: value.to_string().as_str().into() };
    Some(Action::Request { operation, to: None, by: None })
}

/// Returns true if a link can hold a scenario, and this many more steps of a usual size.
pub fn fits_link(scenario: &Scenario, more_steps: usize) -> bool {
    const ACTIONS_PER_STEP: usize = 2;
    const BYTES_PER_STEP: usize = 100;
    /// The room for the names of the servers, the moment and the digest.
    const OTHER_BYTES: usize = 500;

    let actions: usize = scenario.steps.iter().map(|step| step.actions.len()).sum();
    if scenario.steps.len() + more_steps > MAX_STEPS || actions + more_steps * ACTIONS_PER_STEP > MAX_ACTIONS {
        return false;
    }

    let text = format(scenario);
    let more_bytes = more_steps * BYTES_PER_STEP + OTHER_BYTES;
    // A short text fits even without compression, which takes time.
    let is_short = text.len() + more_bytes <= MAX_LINK / 2;
    is_short || (text.len() + more_bytes <= MAX_BYTES && deflated(&text).len() + more_bytes <= MAX_LINK)
}

#[cfg(test)]
mod tests;

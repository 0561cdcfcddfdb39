//! The search for a few deliveries, timeouts, link repairs and restarts that achieve a condition: a bounded A*
//! search that starts at the current world. It first tries the plain repairs of `repairs.rs`.
//!
//! The search executes the steps on copies of the world, so the same steps have the same effect in the world itself.
//! A node stores only its last step, and its world is rebuilt from the root when the search expands it.

use alloc::collections::{BTreeSet, BinaryHeap};
use alloc::vec::Vec;
use core::cmp::Reverse;
use core::hash::{Hash, Hasher};

use raft_core::{ServerId, Time, Timer, compact};
use raft_sim_engine::world::World;
use raft_sim_engine::world::built_in::BuiltIn;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::network::{Flight, Parcel};
use raft_sim_engine::world::node_host::{Condition, Server};
use raft_sim_scenario::hasher::Digest;
use raft_sim_scenario::{Action, Heal, Who};

use super::goal::Goal;
use super::repairs::{repairs, shortest_way};
use crate::facts::links::loss_in_flight;
use crate::facts::runs;

/// The maximum number of steps in a solution.
const MAX_STEPS: u32 = 16;

/// The maximum number of worlds that a search visits.
const MAX_WORLDS: usize = 30_000;

/// The maximum [`work_of`] all steps that a search tries. Under load, it ends the search long before [`MAX_WORLDS`].
const MAX_WORK: u64 = 3_000_000;

/// The maximum number of events at one instant.
const MAX_EVENTS_AT_ONCE: usize = 1_000;

/// One step of a solution.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Step {
    /// An action of the user.
    Do(Action),
    /// Simulated time passes until this moment, for example until a disk write is complete.
    Wait(Time),
}

/// The result of a search so far.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Found {
    /// The search has no result yet.
    NotYet,
    /// The steps of the solution.
    Way(Vec<Step>),
    /// No plain repair is a solution with the user's program.
    NoRepair,
    /// The search found no solution. There can be one, because the search leaves out steps that rarely help.
    None {
        /// The number of steps up to which it searched.
        within: u32,
    },
}

/// A search that runs in slices.
#[derive(Clone, Debug)]
pub struct Search {
    goal: Goal,
    root: World,
    /// The plain repairs that are still to be tried, the next one last.
    repairs: Vec<Vec<Action>>,
    /// The wait after which the cluster reaches the goal by itself. It is the result if the search finds no steps.
    unaided: Option<Vec<Step>>,
    nodes: Vec<SearchNode>,
    open: BinaryHeap<OpenNode>,
    /// The fingerprints of the worlds of all nodes.
    seen: BTreeSet<u64>,
    /// The work so far.
    work: u64,
    found: Found,
    trace: Trace,
}

#[derive(Clone, Debug)]
struct SearchNode {
    /// An index into [`Search::nodes`].
    parent: u32,
    /// The step from the parent; `None` for the root.
    step: Option<Step>,
}

/// A node that is yet to be expanded. Field order matters: the heap yields the lowest estimate, among those the
/// deepest node, and among those the oldest.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
struct OpenNode {
    /// The estimated length of a solution through this node.
    estimate: Reverse<u32>,
    /// The number of steps from the root.
    depth: u32,
    /// An index into [`Search::nodes`].
    node: Reverse<u32>,
}

impl Search {
    /// Starts a search at a world.
    pub fn new(goal: Goal, world: BuiltIn<&World>) -> Search {
        let mut root = World::clone(&world);
        let mut trace = Trace::silent();
        settle(&mut root, &mut trace);

        let found = if goal.is_reached(&root) { Found::Way(Vec::new()) } else { Found::NotYet };
        let seen = BTreeSet::from([fingerprint(&root)]);
        let open = BinaryHeap::from([OpenNode { estimate: Reverse(goal.distance(&root)), depth: 0, node: Reverse(0) }]);
        let repairs = repairs(&root, &goal);
        Search {
            goal,
            root,
            repairs,
            unaided: None,
            nodes: [SearchNode { parent: 0, step: None }].into(),
            open,
            seen,
            work: 0,
            found,
            trace,
        }
    }

    /// Finishes the search and returns the solution.
    pub fn finish(mut self) -> Found {
        while self.advance(usize::MAX) == &Found::NotYet {}
        self.found
    }

    /// Visits about this number of additional worlds.
    pub fn advance(&mut self, mut worlds: usize) -> &Found {
        while self.found == Found::NotYet
            && worlds > 0
            && let Some(repair) = self.repairs.pop()
        {
            self.try_repair(repair);
            worlds -= 1;
        }

        let until = self.nodes.len().saturating_add(worlds);
        while self.found == Found::NotYet && self.nodes.len() < until {
            let Some(OpenNode { estimate: Reverse(estimate), depth, node: Reverse(node) }) = self.open.pop() else {
                self.give_up(MAX_STEPS);
                break;
            };

            let is_within_bounds = estimate <= MAX_STEPS && self.nodes.len() < MAX_WORLDS;
            if is_within_bounds {
                self.expand(node, depth);
            }
            if !is_within_bounds || self.work > MAX_WORK {
                // The heap yields the lowest estimate first, so all nodes with a lower one are expanded.
                self.give_up(estimate.saturating_sub(1));
            }
        }
        &self.found
    }

    fn try_repair(&mut self, repair: Vec<Action>) {
        let is_unaided = repair.is_empty();
        let Some(way) = shortest_way(&self.root, &self.goal, repair) else { return };

        self.repairs.clear();
        if is_unaided {
            // The deliveries that the search finds say more than "wait".
            self.unaided = Some(way);
        } else {
            self.found = Found::Way(way);
        }
    }

    fn give_up(&mut self, within: u32) {
        self.found = self.unaided.take().map_or(Found::None { within }, Found::Way);
    }

    /// Adds a child for each step that leads from a node to a new world, and ends the search if one reaches the goal.
    fn expand(&mut self, node: u32, depth: u32) {
        let mut world = self.root.clone();
        for step in &self.steps_to(node) {
            take(&mut world, step, &mut self.trace);
        }

        let work_per_step = work_of(&world);
        for step in choices(&world, &self.goal) {
            self.work += work_per_step;
            if self.work > MAX_WORK {
                return;
            }

            let mut next = world.clone();
            if !take(&mut next, &step, &mut self.trace) {
                continue;
            }
            let is_new = self.seen.insert(fingerprint(&next));
            if !is_new {
                continue;
            }

            let child = self.nodes.len() as u32;
            self.nodes.push(SearchNode { parent: node, step: Some(step) });
            if self.goal.is_reached(&next) {
                self.found = Found::Way(self.steps_to(child));
                return;
            }

            let estimate = depth + 1 + self.goal.distance(&next);
            self.open.push(OpenNode { estimate: Reverse(estimate), depth: depth + 1, node: Reverse(child) });
        }
    }

    fn steps_to(&self, mut node: u32) -> Vec<Step> {
        let mut steps = Vec::new();
        while let Some(SearchNode { parent, step: Some(step) }) = self.nodes.get(node as usize) {
            steps.push(step.clone());
            node = *parent;
        }
        steps.reverse();
        steps
    }
}

impl Step {
    /// Returns true if this step is a wait. A solution with a wait needs a script without other steps.
    pub fn is_wait(&self) -> bool {
        matches!(self, Step::Wait(_))
    }
}

/// Estimates the work of one step. Copying and comparing a world costs a unit for each message and each entry in it.
fn work_of(world: &World) -> u64 {
    let entries_in = |flight: &Flight| {
        let gist = flight.trip().gist;
        gist.first().map_or(0, |first| gist.last().index.next().0.saturating_sub(first.0))
    };
    world.flights().into_iter().map(|flight| 1 + entries_in(flight)).sum()
}

/// Returns the steps that can contribute to the goal.
fn choices(world: &World, goal: &Goal) -> Vec<Step> {
    let mut choices = Vec::new();
    let flights = world.flights().into_iter().filter(|flight| goal.concerns(world, flight) && arrives(world, flight));
    choices.extend(flights.filter_map(|flight| world.select(flight.id)).map(Action::Deliver));

    for server in world.servers() {
        let who = Who::Server(server.id);
        match server.condition() {
            Condition::Down => choices.push(Action::Restart(who)),
            Condition::Paused => choices.push(Action::Resume(who)),
            Condition::Up if server.leads() => choices.push(Action::Heartbeat(who)),
            Condition::Up if goal.wants_to_stand(world, server.id) => choices.push(Action::Timeout(who)),
            Condition::Up => {}
        }
    }
    if !world.network().cuts.is_empty() {
        choices.push(Action::Heal(Heal::All));
    }

    let mut steps: Vec<Step> = choices.into_iter().map(Step::Do).collect();
    let disk_writes = world.servers().iter().filter_map(|server| server.process()?.disk.unsynced.front());
    steps.extend(disk_writes.map(|write| write.due).min().map(Step::Wait));
    if let Goal::Leads(id) = goal {
        steps.extend(ways_past_trust(world, *id));
    }
    steps
}

/// Returns the steps that help a server against voters that trust a leader, and so ignore it (thesis §4.2.3): a
/// transfer, or the end of their trust in a leader that a fault has silenced.
fn ways_past_trust(world: &World, id: ServerId) -> Vec<Step> {
    let timers = world.servers().iter().filter(|server| server.runs()).flat_map(Server::other_timers);
    let Some(end_of_trust) = timers.filter(|(timer, _)| *timer == Timer::Lease).map(|(_, due)| due).max() else {
        return Vec::new();
    };

    let has_leader = world.leading().is_some_and(Server::runs);
    let transfer = has_leader.then_some(Step::Do(Action::Transfer { to: Who::Server(id), via: None }));
    let wait = (!has_leader || !world.network().cuts.is_empty()).then_some(Step::Wait(end_of_trust));
    transfer.into_iter().chain(wait).collect()
}

/// Returns true if a message would arrive if it were delivered now.
fn arrives(world: &World, flight: &Flight) -> bool {
    let is_receiver_running = flight.to.server().is_none_or(|id| runs(world, id));
    loss_in_flight(world, flight).is_none() && is_receiver_running
}

/// Executes a step, and then all events that are due. Returns false if the world refuses the action.
pub(super) fn take(world: &mut World, step: &Step, trace: &mut Trace) -> bool {
    let is_accepted = match step {
        Step::Do(action) => world.act(action, trace).is_ok(),
        Step::Wait(until) => {
            world.step_until(*until, MAX_EVENTS_AT_ONCE, trace);
            world.reach(*until);
            true
        }
    };
    settle(world, trace);
    is_accepted
}

pub(super) fn settle(world: &mut World, trace: &mut Trace) {
    world.step_until(world.now(), MAX_EVENTS_AT_ONCE, trace);
}

/// Returns a number that identifies a world in this search, whatever the order of the events that led to it. A step
/// that changes none of these fields looks like a repetition, and is discarded.
fn fingerprint(world: &World) -> u64 {
    let mut digest = Digest::new();
    world.now().hash(&mut digest);

    for server in world.servers() {
        server.runs().hash(&mut digest);
        let Some(view) = server.view() else { continue };
        (view.role, view.term, view.voted_for, view.leader, view.last, view.durable).hash(&mut digest);
        (view.commit, view.applied, view.in_touch, view.transfer, view.followers).hash(&mut digest);
        (view.members_index, view.reads, view.stream).hash(&mut digest);
        let mut votes = view.votes.to_vec();
        compact::sort(&mut votes);
        votes.hash(&mut digest);
    }

    world.network().cuts.hash(&mut digest);
    for client in world.clients() {
        (&client.current, client.serial).hash(&mut digest);
    }

    // A sum does not depend on the order of the messages.
    digest.write_u64(world.flights().into_iter().map(flight_fingerprint).fold(0, u64::wrapping_add));
    digest.finish()
}

fn flight_fingerprint(flight: &Flight) -> u64 {
    let mut digest = Digest::new();
    (flight.from, flight.to, flight.lost.is_some()).hash(&mut digest);
    match &flight.parcel {
        Parcel::Raft(envelope) => (envelope, &flight.vote).hash(&mut digest),
        other => other.hash(&mut digest),
    }
    digest.finish()
}

//! The search for a few deliveries, timeouts, link repairs and restarts that achieve a condition: a bounded A*
//! search that starts at the current world. It first tries the plain repairs of `repairs.rs`.
//!
//! The search executes the steps on copies of the world, so the same steps have the same effect in the world itself.

use alloc::collections::{BTreeSet, BinaryHeap};
use alloc::vec::Vec;
use core::cmp::Reverse;
use core::hash::{Hash, Hasher};

use raft_core::Time;
use raft_core::compact;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::network::{Flight, Parcel};
use raft_sim_engine::world::node_host::{Condition, Server};
use raft_sim_scenario::hasher::Digest;
use raft_sim_scenario::{Action, Heal, Who};

use super::goal::Goal;
use super::repairs::{repairs, shortest_way};

/// The maximum number of steps in a solution.
pub const MOST_STEPS: u32 = 16;

/// The maximum number of worlds that a search visits.
const MOST_WORLDS: usize = 30_000;

/// The maximum number of events at one instant.
const MOST_AT_ONCE: usize = 1_000;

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
    /// The wait after which the cluster reaches the goal by itself.
    unaided: Option<Vec<Step>>,
    nodes: Vec<SearchNode>,
    /// The worlds to visit, ordered by the lower bound of all steps, then by the number of steps so far, then by age.
    open: BinaryHeap<(Reverse<u32>, u32, Reverse<u32>)>,
    seen: BTreeSet<u64>,
    found: Found,
    trace: Trace,
}

#[derive(Clone, Debug)]
struct SearchNode {
    before: u32,
    step: Option<Step>,
}

impl Search {
    /// Starts a search at a world.
    pub fn new(goal: Goal, world: &World) -> Search {
        let mut root = world.clone();
        let mut trace = Trace::silent();
        settle(&mut root, &mut trace);
        let found = if goal.is_reached(&root) { Found::Way(Vec::new()) } else { Found::NotYet };
        let seen = BTreeSet::from([fingerprint(&root)]);
        let open = BinaryHeap::from([(Reverse(goal.distance(&root)), 0, Reverse(0))]);
        let repairs = repairs(&root, &goal);
        Search {
            goal,
            root,
            repairs,
            unaided: None,
            nodes: [SearchNode { before: 0, step: None }].into(),
            open,
            seen,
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
    pub fn advance(&mut self, worlds: usize) -> &Found {
        let mut worlds = worlds;
        while self.found == Found::NotYet
            && worlds > 0
            && let Some(repair) = self.repairs.pop()
        {
            self.try_repair(repair);
            worlds -= 1;
        }
        let until = self.nodes.len().saturating_add(worlds);
        while self.found == Found::NotYet && self.nodes.len() < until {
            match self.open.pop() {
                Some((Reverse(steps), taken, Reverse(place)))
                    if steps <= MOST_STEPS && self.nodes.len() < MOST_WORLDS =>
                {
                    self.look_on(place, taken);
                }
                Some((Reverse(steps), ..)) => self.give_up(steps.saturating_sub(1)),
                None => self.give_up(MOST_STEPS),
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

    fn look_on(&mut self, place: u32, taken: u32) {
        let way = self.way(place);
        let mut world = self.root.clone();
        for step in &way {
            take(&mut world, step, &mut self.trace);
        }
        for step in choices(&world, &self.goal) {
            let mut next = world.clone();
            if !take(&mut next, &step, &mut self.trace) || !self.seen.insert(fingerprint(&next)) {
                continue;
            }
            let number = self.nodes.len() as u32;
            self.nodes.push(SearchNode { before: place, step: Some(step) });
            if self.goal.is_reached(&next) {
                self.found = Found::Way(self.way(number));
                return;
            }
            let least = taken + 1 + self.goal.distance(&next);
            self.open.push((Reverse(least), taken + 1, Reverse(number)));
        }
    }

    fn way(&self, mut place: u32) -> Vec<Step> {
        let mut way = Vec::new();
        while let Some(SearchNode { before, step: Some(step) }) = self.nodes.get(place as usize) {
            way.push(step.clone());
            place = *before;
        }
        way.reverse();
        way
    }
}

impl Step {
    /// Returns true if the solution contains a wait. It then needs a script without other steps.
    pub fn is_wait(&self) -> bool {
        matches!(self, Step::Wait(_))
    }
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
    let syncs = world.servers().iter().filter_map(|server| server.process()?.disk.unsynced.front());
    steps.extend(syncs.map(|write| write.due).min().map(Step::Wait));
    steps
}

/// Returns true if a message would arrive if it were delivered now.
fn arrives(world: &World, flight: &Flight) -> bool {
    let there = flight.to.server().is_none_or(|id| world.server(id).is_some_and(Server::runs));
    flight.lost.is_none() && !world.network().is_cut(flight.from, flight.to) && there
}

/// Executes a step like the page and a scenario: first all events that are due, then the action.
pub(super) fn take(world: &mut World, step: &Step, trace: &mut Trace) -> bool {
    let done = match step {
        Step::Do(action) => world.act(action, trace).is_ok(),
        Step::Wait(until) => {
            world.step_until(*until, MOST_AT_ONCE, trace);
            world.reach(*until);
            true
        }
    };
    settle(world, trace);
    done
}

fn settle(world: &mut World, trace: &mut Trace) {
    world.step_until(world.now(), MOST_AT_ONCE, trace);
}

/// Returns a number that identifies a world in this search. The order of its events does not matter.
fn fingerprint(world: &World) -> u64 {
    let mut all = Digest::new();
    world.now().hash(&mut all);
    for server in world.servers() {
        server.runs().hash(&mut all);
        let Some(view) = server.view() else { continue };
        (view.role, view.term, view.voted_for, view.leader, view.last, view.durable).hash(&mut all);
        (view.commit, view.applied, view.in_touch, view.transfer, view.followers).hash(&mut all);
        (view.members_index, view.reads, view.stream).hash(&mut all);
        let mut votes = view.votes.to_vec();
        compact::sort(&mut votes);
        votes.hash(&mut all);
    }
    world.network().cuts.hash(&mut all);
    world.clients().iter().for_each(|client| (&client.current, client.serial).hash(&mut all));
    let flights = world.flights().into_iter().map(|flight| {
        let mut one = Digest::new();
        (flight.from, flight.to, flight.lost.is_some()).hash(&mut one);
        match &flight.parcel {
            Parcel::Raft(envelope) => (envelope, &flight.vote).hash(&mut one),
            other => other.hash(&mut one),
        }
        one.finish()
    });
    all.write_u64(flights.fold(0, u64::wrapping_add));
    all.finish()
}

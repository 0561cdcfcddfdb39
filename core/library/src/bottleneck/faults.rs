//! The faults that an answer can name: those that an action begins, and those that a world still has.

use std::mem::discriminant;

use raft_core::{ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::clock::Pace;
use raft_sim_scenario::{Action, Change, Heal, Network, Scope, Select, Set, Which, Who};

use super::cluster::members;

/// A kind of fault, with the server that it hits.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Fault {
    Crash(ServerId),
    Pause(ServerId),
    Clock(ServerId),
    LostData(ServerId),
    /// A forced timeout although there is a leader.
    Election(ServerId),
    CutOff(ServerId),
    /// The server sends, but receives nothing.
    Deaf(ServerId),
    /// The only cut link, in one direction or in both.
    Link(ServerId, ServerId),
    /// Any other set of cut links.
    Links,
    Held,
    Dropped,
    Manual,
}

/// A fault in the replayed past.
#[derive(Clone)]
pub(super) struct Incident {
    pub(super) fault: Fault,
    /// The times at which it began. Without any, it began before the replay.
    pub(super) times: Vec<Time>,
    /// The time of the restart since which its server has failed to catch up.
    pub(super) lags_since: Option<Time>,
}

impl Fault {
    /// Returns the fault that an action begins, given the worlds around its step.
    pub(super) fn of(action: &Action, before: &World, after: &World) -> Option<Fault> {
        let server = |who: &Who| before.resolve(*who).ok();
        match action {
            Action::Crash(who) => server(who).map(Fault::Crash),
            Action::Pause(who) => server(who).map(Fault::Pause),
            Action::Clock(who, pace) if *pace != Pace::TRUE => server(who).map(Fault::Clock),
            Action::Wipe(who) | Action::Lose { who, .. } | Action::ForgetVote(who) => server(who).map(Fault::LostData),
            Action::Timeout(who) if before.leader().is_some() => server(who).map(Fault::Election),
            Action::Cut { .. } | Action::Partition(_) | Action::Isolate(_) => of_cuts(after),
            Action::Hold(_) => Some(Fault::Held),
            Action::Drop(_) => Some(Fault::Dropped),
            Action::Set(set) if set.change == Change::Network(Network::Manual) => Some(Fault::Manual),
            _ => None,
        }
    }

    /// Returns the action that ends it, if it lasts.
    pub(super) fn repair(self) -> Option<Action> {
        Some(match self {
            Fault::Crash(id) => Action::Restart(Who::Server(id)),
            Fault::Pause(id) => Action::Resume(Who::Server(id)),
            Fault::Clock(id) => Action::Clock(Who::Server(id), Pace::TRUE),
            Fault::CutOff(_) | Fault::Deaf(_) | Fault::Link(..) | Fault::Links => Action::Heal(Heal::All),
            Fault::Held => Action::Release(Select { link: None, kind: None, which: Which::All }),
            Fault::Manual => Action::Set(Set { change: Change::Network(Network::Auto), on: Scope::All }),
            Fault::LostData(_) | Fault::Election(_) | Fault::Dropped => return None,
        })
    }

    /// Returns the server that it stops.
    pub(super) fn server(self) -> Option<ServerId> {
        if let Fault::Crash(id) | Fault::Pause(id) = self { Some(id) } else { None }
    }

    /// Returns true if two faults differ at most in their servers.
    pub(super) fn is_like(self, other: Fault) -> bool {
        discriminant(&self) == discriminant(&other)
    }
}

/// Returns true if an action ends a fault.
pub(super) fn is_repair(action: &Action) -> bool {
    matches!(action, Action::Restart(_) | Action::Resume(_) | Action::Heal(_) | Action::Release(_))
        || matches!(action, Action::Clock(_, pace) if *pace == Pace::TRUE)
}

/// Returns the faults that a world has, ordered by kind.
pub(super) fn standing(world: &World) -> Vec<Fault> {
    let servers = || world.servers().iter().filter(|server| members(world).contains(server.id));
    let mut faults: Vec<Fault> = servers().filter(|it| !it.is_up()).map(|it| Fault::Crash(it.id)).collect();
    faults.extend(servers().filter(|it| it.condition() == Condition::Paused).map(|it| Fault::Pause(it.id)));
    faults.extend(servers().filter(|it| it.pace() != Pace::TRUE).map(|it| Fault::Clock(it.id)));
    faults.extend(of_cuts(world));
    if !world.network().holds.is_empty() {
        faults.push(Fault::Held);
    }
    if world.settings().network() == Network::Manual {
        faults.push(Fault::Manual);
    }
    faults
}

/// Returns the one fault that describes all cut links.
fn of_cuts(world: &World) -> Option<Fault> {
    let cuts = &world.network().cuts;
    let &(one, other) = cuts.first()?;
    let peers = world.servers().len() - 1;
    for id in [other, one] {
        if cuts.len() == 2 * peers && cuts.iter().all(|(from, to)| *from == id || *to == id) {
            return Some(Fault::CutOff(id));
        }
    }
    if cuts.len() == peers && cuts.iter().all(|(_, to)| *to == other) {
        return Some(Fault::Deaf(other));
    }
    let is_one_link = cuts.iter().all(|link| [(one, other), (other, one)].contains(link));
    Some(if is_one_link { Fault::Link(one, other) } else { Fault::Links })
}

//! The plain data behind the control of a setting: its slider, its typed values, and the remarks under it.

pub mod scale;
pub mod typed;
pub mod load;
pub mod remarks;

use raft_core::{ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_scenario::settings::Setting;
use raft_sim_scenario::{Action, Change, Scope, Scoped, Set};

/// The time of a write on a disk that a server's menu has made slow.
const SLOW_DISK: Time = Time::millis(50);

/// Returns the value that a setting has in a scope.
pub fn value_in(settings: &Scoped, setting: &Setting, scope: Scope) -> Change {
    let values = match scope {
        Scope::All => settings.all(),
        Scope::Link { from, to } => settings.of_link(from, to),
        Scope::Server(id) => settings.of_server(id),
    };
    values.current(setting.name).expect("each row of the table has a value")
}

/// Returns the actions with which a control makes these changes. They also restart timers that exceed a new setting.
pub fn step(world: &World, sets: Vec<Set>) -> Vec<Action> {
    let old = world.settings();
    let mut new = old.clone();
    let mut actions = Vec::new();

    for set in sets {
        new.apply(&set);
        actions.push(Action::Set(set.clone()));

        // A server that has once had a value of its own no longer follows the cluster's. If the two were equal, it
        // gets its own action, so that they stay equal.
        let setting = set.change.setting();
        let old_value = value_in(old, setting, Scope::All);
        if set.on == Scope::All && set.change != old_value {
            for server in world.ids().map(Scope::Server) {
                if value_in(&new, setting, server) == old_value {
                    actions.push(Action::Set(Set { on: server, ..set.clone() }));
                }
            }
        }
    }

    actions.extend(world.timer_restarts(&actions));
    actions
}

/// Returns the menu item that makes a server's disk slower than the cluster's, or like it again.
pub fn disk_switch(settings: &Scoped, id: ServerId) -> (&'static str, Set) {
    let usual = settings.all().fsync;
    let (label, time) = if settings.fsync(id) > usual {
        ("Normal disk speed", usual)
    } else if usual < SLOW_DISK {
        ("Slow disk: 50 ms per write", SLOW_DISK)
    } else {
        ("Slow disk: twice the usual time", (usual + usual).min(raft_sim_scenario::MAX_TIME))
    };
    (label, Set { change: Change::Fsync(time), on: Scope::Server(id) })
}

/// Returns both directions of each link between two groups of servers.
pub fn links_between(first: &[ServerId], second: &[ServerId]) -> Vec<Scope> {
    let mut links = Vec::new();
    for &from in first {
        for &to in second.iter().filter(|to| **to != from) {
            links.extend([Scope::Link { from, to }, Scope::Link { from: to, to: from }]);
        }
    }
    links
}

#[cfg(test)]
mod tests;

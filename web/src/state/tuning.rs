//! The plain data behind the control of a setting: its slider, its typed values, and the remarks under it.

pub mod scale;
pub mod typed;
pub mod load;
pub mod remarks;

use raft_core::ServerId;
use raft_sim_scenario::settings::Setting;
use raft_sim_scenario::{Change, Scope, Scoped};

/// Returns the value that a setting has in a scope.
pub fn value_in(settings: &Scoped, setting: &Setting, scope: Scope) -> Change {
    let values = match scope {
        Scope::All => settings.all(),
        Scope::Link { from, to } => settings.of_link(from, to),
        Scope::Server(id) => settings.of_server(id),
    };
    values.current(setting.name).expect("each row of the table has a value")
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

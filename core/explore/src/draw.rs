//! Random settings, faults, requests and changes of a cluster. The random schedules of the tests and the explorer use
//! the same lists.
//!
//! In each `match` on a random number, the count of an arm's numbers is its weight. If the arm's guard fails, the last
//! arm applies.

use alloc::format;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use raft_core::{ServerId, Time};
use raft_sim_engine::world::kv_store::{ClientId, Operation};
use raft_sim_engine::world::rng::Chance;
use raft_sim_scenario::clock::Pace;
use raft_sim_scenario::settings::{Setting, TABLE};
use raft_sim_scenario::{Action, Change, Heal, Reconfiguration, Scope, Set, Who};

/// The settings that define guarantees for clients. They are drawn before the others.
pub const PROMISES: &[&str] = &["sessions", "sessions-kept", "no-op", "reads"];

/// The settings that are drawn next, in this order. Another order would change the schedule of each seed.
/// [`other_settings`] draws the settings that are missing here.
#[rustfmt::skip]
pub const SETTINGS: &[&str] = &[
    "loss", "duplicate", "latency", "fsync", "pre-vote", "check-quorum", "replication", "bandwidth", "entry-size",
    "window-bytes", "batch-bytes", "window", "adaptive-batch", "batch", "backtrack", "eager-commit", "snapshot-every",
    "snapshot-margin", "load", "snapshot-piece",
];

/// Returns a line for each of these settings, with a random value from its row.
pub fn settings(names: &[&str], chance: &mut Chance) -> Vec<String> {
    names.iter().filter_map(|name| Setting::find(name)).map(|setting| draw(setting, chance)).collect()
}

/// Returns a line for each other setting whose row has random values.
pub fn other_settings(chance: &mut Chance) -> Vec<String> {
    let is_other = |setting: &&Setting| !PROMISES.contains(&setting.name) && !SETTINGS.contains(&setting.name);
    let drawn = TABLE.iter().filter(|setting| !setting.draws.is_empty());
    drawn.filter(is_other).map(|setting| draw(setting, chance)).collect()
}

fn draw(setting: &Setting, chance: &mut Chance) -> String {
    format!("set {} {}", setting.name, chance.pick(setting.draws))
}

/// The servers that are paused or down, so that only possible actions are drawn.
#[derive(Clone, Debug, Default)]
pub struct Idle {
    /// Servers that are down.
    pub down: Vec<u64>,
    /// Servers that are paused.
    pub paused: Vec<u64>,
}

/// Returns a server by its number.
pub fn server(number: u64) -> Who {
    Who::Server(ServerId(number as u32))
}

/// Returns a fault, the end of a fault, or a request. Updates the list of idle servers.
pub fn fault(chance: &mut Chance, servers: u64, paces: &[&str], idle: &mut Idle) -> Action {
    let number = 1 + chance.below(servers);
    // Any server but `number`, unless that is the only one.
    let other = if servers > 1 { 1 + (number + chance.below(servers - 1)) % servers } else { number };
    let is_running = !idle.down.contains(&number) && !idle.paused.contains(&number);

    match chance.below(18) {
        0 | 1 if is_running => {
            idle.down.push(number);
            Action::Crash(server(number))
        }
        2 | 3 if !idle.down.is_empty() => {
            let index = chance.below(idle.down.len() as u64) as usize;
            Action::Restart(server(idle.down.remove(index)))
        }
        4 if is_running => {
            idle.paused.push(number);
            Action::Pause(server(number))
        }
        5 if !idle.paused.is_empty() => {
            let index = chance.below(idle.paused.len() as u64) as usize;
            Action::Resume(server(idle.paused.remove(index)))
        }
        6 if number != other => Action::Cut { from: server(number), to: server(other), both: false },
        7 => {
            let part = subset(chance, servers);
            if part.is_empty() || part.len() as u64 == servers {
                Action::Heal(Heal::All)
            } else {
                Action::Partition(vec![part])
            }
        }
        8 => Action::Heal(Heal::All),
        9 => Action::Clock(server(number), Pace::parse(chance.pick::<&str>(paces)).unwrap_or(Pace::TRUE)),
        10 => slow_disk(number, Time::millis(*chance.pick(&[0, 3, 30]))),
        _ => request(chance, servers),
    }
}

/// Chooses each server with a probability of one half.
fn subset(chance: &mut Chance, servers: u64) -> Vec<Who> {
    let mut chosen = Vec::new();
    for number in 1..=servers {
        if chance.once_in(2) {
            chosen.push(server(number));
        }
    }
    chosen
}

fn slow_disk(number: u64, fsync: Time) -> Action {
    Action::Set(Set { change: Change::Fsync(fsync), on: Scope::Server(ServerId(number as u32)) })
}

/// Returns a random client request. There are few keys and values, so that requests conflict.
pub fn request(chance: &mut Chance, servers: u64) -> Action {
    let key = *chance.pick(&["x", "x", "y"]);
    let by = ClientId(1 + chance.below(4) as u32);
    let request = |operation, to| Action::Request { operation, to, by: Some(by) };
    let value = |n: u64| -> alloc::sync::Arc<str> { format!("{n}").into() };
    let key = || key.into();

    match chance.below(8) {
        0 => request(Operation::Get { key: key() }, None),
        1 => {
            let to = server(1 + chance.below(servers));
            request(Operation::Get { key: key() }, Some(to))
        }
        2 => request(Operation::Append { key: key(), value: value(chance.below(10)) }, None),
        3 => {
            let (expected, new) = (value(chance.below(4)), value(chance.below(4)));
            request(Operation::Cas { key: key(), expected, value: new }, None)
        }
        4 => request(Operation::Delete { key: key() }, None),
        5 => Action::Retry(by),
        _ => request(Operation::Set { key: key(), value: value(chance.below(4)) }, None),
    }
}

/// Returns a random configuration change. Servers often reject it.
pub fn change(chance: &mut Chance, servers: u64) -> Reconfiguration {
    let number = 1 + chance.below(servers);
    match chance.below(8) {
        0..=2 => Reconfiguration::Add(server(number)),
        3 => Reconfiguration::Remove(server(number)),
        4 => Reconfiguration::Promote(server(number)),
        _ => {
            let mut voters = subset(chance, servers);
            if voters.is_empty() {
                voters.push(server(number));
            }
            let learners = if voters.contains(&server(number)) { Vec::new() } else { vec![server(number)] };
            Reconfiguration::Become { voters, learners }
        }
    }
}

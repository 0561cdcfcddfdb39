//! Random logs: those of a random run, in which each leader appends entries and copies a part of its log.
//!
//! A seed must give the same exam in each version, so no draw may be added, removed or moved.

use alloc::vec;
use alloc::vec::Vec;

use raft_core::{Index, ServerId, Term};
use raft_sim_engine::world::rng::Chance;

use super::super::{Logs, ServerLog, ServerSet, common, end};
use super::Level;

/// The numbers of entries that a leader can append. A repeated one is drawn more often.
const NEW_ENTRIES: [usize; 7] = [0, 1, 1, 1, 2, 2, 3];

/// The servers that can lead in a random run.
#[derive(Clone, Copy, PartialEq)]
pub enum Leaders {
    /// Those that a majority can vote for, so the logs are possible.
    Elected,
    /// All servers, so the logs may be impossible.
    Arbitrary,
}

/// Returns a random number from 0 to `n` - 1.
pub fn below(chance: &mut Chance, n: usize) -> usize {
    chance.below(n as u64) as usize
}

/// Puts items into a random order.
pub fn shuffle<T>(chance: &mut Chance, items: &mut [T]) {
    for position in 1..items.len() {
        items.swap(position, below(chance, position + 1));
    }
}

/// Crashes random ones of `count` servers. Several crashes can hit the same server.
pub fn crashed_servers(chance: &mut Chance, count: usize, crashes: usize) -> ServerSet {
    let mut down = 0;
    for _ in 0..crashes {
        down |= 1 << below(chance, count);
    }
    down
}

/// Returns `count` logs that start with the same entry.
pub fn logs(chance: &mut Chance, level: Level, count: usize, leaders: Leaders) -> Logs {
    logs_after(chance, level, count, leaders, 1)
}

/// Returns `count` logs that start with `shared` entries of term 1.
pub fn logs_after(chance: &mut Chance, level: Level, count: usize, leaders: Leaders, shared: usize) -> Logs {
    let log = vec![Term(1); shared];
    let row = |n| ServerLog { server: ServerId(n), log: log.clone(), term: None, vote: None, commit: Index(0) };
    let mut servers: Vec<ServerLog> = (1..=count as u32).map(row).collect();

    // An easy run has three or four terms. Each further level adds a term, and allows one more entry in a log.
    let last_term = 3 + level as u64 + chance.below(2);
    let max_length = 4 + level as usize + shared.max(1);
    for term in (1..=last_term).map(Term) {
        let leader = pick_leader(chance, &servers, leaders);
        let mut leader_log = servers[leader].log.clone();
        leader_log.resize(max_length.min(leader_log.len() + chance.pick(&NEW_ENTRIES)), term);
        replicate(chance, &leader_log, &mut servers);
        servers[leader].log = leader_log;
    }
    Logs { servers, ..Logs::default() }
}

fn pick_leader(chance: &mut Chance, servers: &[ServerLog], leaders: Leaders) -> usize {
    loop {
        let candidate = below(chance, servers.len());
        let votes = servers.iter().filter(|row| end(&row.log) <= end(&servers[candidate].log)).count();
        if leaders == Leaders::Arbitrary || votes > servers.len() / 2 {
            return candidate;
        }
    }
}

/// Gives some servers a random prefix of the leader's log, with at least one entry that is new to them.
fn replicate(chance: &mut Chance, leader_log: &[Term], servers: &mut [ServerLog]) {
    // The leader reaches each server with the probability 0, 1/4, 2/4 or 3/4.
    let quarters = below(chance, 4);
    for row in servers {
        let matching = common(&row.log, leader_log);
        let missing = leader_log.len() - matching;
        if missing > 0 && below(chance, 4) < quarters {
            row.log = leader_log[..=matching + below(chance, missing)].to_vec();
        }
    }
}

/// Repeats the entry at an index in each log that has one. The logs stay possible, and elections keep their results.
pub fn repeat_entries(logs: &mut Logs, index: usize, times: usize) {
    for row in logs.servers.iter_mut().filter(|row| (1..=row.log.len()).contains(&index)) {
        for _ in 0..times {
            row.log.insert(index, row.log[index - 1]);
        }
    }
}

/// Returns the logs, unless one is empty.
pub fn without_empty(logs: Logs) -> Option<Logs> {
    logs.servers.iter().all(|row| !row.log.is_empty()).then_some(logs)
}

/// Returns true if two clusters have the same logs in any order.
pub fn are_alike(one: &Logs, other: &Logs) -> bool {
    let count = |logs: &Logs, log: &[Term]| logs.servers.iter().filter(|row| row.log == log).count();
    one.servers.len() == other.servers.len()
        && one.servers.iter().all(|row| count(one, &row.log) == count(other, &row.log))
}

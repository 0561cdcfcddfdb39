//! Random logs: those of a random run, in which each leader appends entries and copies a part of its log.

use alloc::vec;
use alloc::vec::Vec;

use raft_core::{Index, ServerId, Term};
use raft_sim_engine::world::rng::Chance;

use super::super::{Logs, ServerLog, common, end};
use super::Level;

/// Returns a random number from 0 to `n` - 1.
pub fn below(chance: &mut Chance, n: usize) -> usize {
    chance.below(n as u64) as usize
}

/// Puts items into a random order.
pub fn shuffle<T>(chance: &mut Chance, items: &mut [T]) {
    for place in 1..items.len() {
        items.swap(place, below(chance, place + 1));
    }
}

/// Returns logs that start with the same entry. They are possible if leaders need votes.
pub fn logs(chance: &mut Chance, level: Level, count: usize, needs_votes: bool) -> Logs {
    logs_after(chance, level, count, needs_votes, 1)
}

/// Returns logs that start with so many entries of term 1. They are possible if leaders need votes.
pub fn logs_after(chance: &mut Chance, level: Level, count: usize, needs_votes: bool, shared: usize) -> Logs {
    let log = vec![Term(1); shared];
    let row = |n| ServerLog { server: ServerId(n), log: log.clone(), term: None, vote: None, commit: Index(0) };
    let mut servers: Vec<ServerLog> = (1..=count as u32).map(row).collect();
    let longest = 4 + level as usize + shared.max(1);
    for term in (1..=3 + level as u64 + chance.below(2)).map(Term) {
        let leader = loop {
            let place = below(chance, count);
            let votes = servers.iter().filter(|row| end(&row.log) <= end(&servers[place].log)).count();
            if !needs_votes || votes > count / 2 {
                break place;
            }
        };
        let mut own = servers[leader].log.clone();
        own.resize(longest.min(own.len() + chance.pick(&[0, 1, 1, 1, 2, 2, 3])), term);
        let reach = below(chance, 4);
        for row in &mut servers {
            let same = common(&row.log, &own);
            if same < own.len() && below(chance, 4) < reach {
                row.log = own[..=same + below(chance, own.len() - same)].to_vec();
            }
        }
        servers[leader].log = own;
    }
    Logs { servers, ..Logs::default() }
}

/// Repeats the entry at an index in each log that has one. The logs stay possible, and each election has the same result.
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

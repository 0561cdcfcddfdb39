//! An exhaustive search for a run to some logs. It shares no code with the answer.
//!
//! In each term, a server with enough votes appends entries, and each other server keeps its log or takes a part of the
//! leader's. Only the leader of a term creates its entries, so a state without a needed entry is dropped.

use alloc::collections::BTreeSet;
use alloc::vec;
use alloc::vec::Vec;

use crate::possible_logs::Logs;

/// The terms of a log, as the digits of a hexadecimal number.
type Log = u64;

fn length(log: Log) -> u32 {
    (Log::BITS - log.leading_zeros()).div_ceil(4)
}

/// Returns the log and its beginnings, without the empty one.
fn parts(log: Log) -> impl Iterator<Item = Log> {
    (0..length(log)).map(move |cut| log >> (4 * cut))
}

fn has(log: Log, part: Log) -> bool {
    parts(log).any(|own| own == part)
}

/// Returns true if a run has these logs.
pub fn can_exist(logs: &Logs) -> bool {
    let packed = logs.servers.iter().map(|row| row.log.iter().fold(0, |log, term| log << 4 | term.0));
    let mut goal: Vec<Log> = packed.collect();
    goal.sort_unstable();
    let needed: BTreeSet<Log> = goal.iter().flat_map(|log| parts(*log)).collect();
    let of_term = |term| needed.iter().copied().filter(move |entry| entry & 15 == term);
    let newest = needed.iter().map(|entry| entry & 15).max().unwrap_or_default();
    // The entries of a term are all in the log of its leader, which has no newer ones.
    let has_leader = |term| {
        let own = of_term(term).max().unwrap_or_default();
        of_term(term).all(|entry| has(own, entry)) && parts(own).all(|entry| entry & 15 <= term)
    };
    if !(1..=newest).all(has_leader) {
        return false;
    }
    let mut states = BTreeSet::from([vec![0; goal.len()]]);
    // The leaders after the newest term only copy entries, until no new state arises.
    for term in 1.. {
        let before = states.len();
        for state in states.clone() {
            let wanted = of_term(term).max();
            lead(&state, (term <= newest).then_some(term), wanted, &mut |new| _ = states.insert(new));
        }
        let is_kept = |state: &Vec<Log>, entry: Log| entry & 15 > term || state.iter().any(|log| has(*log, entry));
        states.retain(|state| needed.iter().all(|entry| is_kept(state, *entry)));
        if states.contains(&goal) || term > newest && states.len() == before {
            break;
        }
    }
    states.contains(&goal)
}

/// Calls `new` with each state after a leader. Its log has the wanted entry, and at most one entry that is lost later.
fn lead(state: &[Log], term: Option<u64>, wanted: Option<Log>, new: &mut dyn FnMut(Vec<Log>)) {
    let newness = |log: Log| (log & 15, length(log));
    for (leader, &start) in state.iter().enumerate() {
        if 2 * state.iter().filter(|log| newness(**log) <= newness(start)).count() <= state.len() {
            continue;
        }
        let grown = core::iter::successors(Some(start), |log| term.map(|term| log << 4 | term)).take(12);
        for own in grown.skip_while(|own| wanted.is_some_and(|wanted| *own != wanted)).take(2) {
            let mut all = vec![Vec::new()];
            for (server, &log) in state.iter().enumerate() {
                let copies = parts(own).filter(|part| !has(log, *part));
                let next: Vec<Log> = if server == leader { vec![own] } else { copies.chain([log]).collect() };
                all = all.iter().flat_map(|some| next.iter().map(move |log| [&some[..], &[*log]].concat())).collect();
            }
            for mut logs in all {
                logs.sort_unstable();
                new(logs);
            }
        }
    }
}

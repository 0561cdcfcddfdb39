//! The commands of a scenario's `start` lines, as operations of the history.
//!
//! A command up to a `commit` of these lines has taken effect before the run, so it counts as answered. Any other one
//! may still be committed or lost.

use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::compact::SortedMap;
use raft_core::{Index, Position, Time};
use raft_sim_scenario::Start;

use super::Asked;
use crate::world::kv_store::{Operation, Outcome};

/// The commands with which a run starts.
#[derive(PartialEq, Eq, Hash, Debug)]
pub(crate) struct GivenCommands {
    /// One answered write for each key, with the value that the committed commands leave.
    pub(super) initial_values: Vec<Asked>,
    /// The other commands, with their entries.
    pub(super) uncommitted: Vec<(Position, Operation)>,
}

impl GivenCommands {
    pub(crate) fn of(starts: &[Start]) -> GivenCommands {
        let furthest = starts.iter().max_by_key(|start| start.commit);
        let committed = furthest.and_then(|start| start.log.get(..start.commit.0 as usize)).unwrap_or_default();

        let mut values: SortedMap<Arc<str>, Option<Arc<str>>> = SortedMap::new();
        for operation in committed.iter().filter_map(|(_, operation)| operation.as_ref()) {
            let value = values.get_or_default(operation.key().clone());
            *value = operation.on(value.as_ref()).0;
        }

        let mut initial_values = Vec::new();
        for (key, value) in values.iter() {
            let Some(value) = value.clone() else { continue };
            let operation = Operation::Set { key: key.clone(), value };
            let told = Some((Time::ZERO, Outcome::Done));
            initial_values.push(Asked { client: None, operation, invoked: Time::ZERO, told, commit: None });
        }

        // An entry that several servers have counts once.
        let mut entries = SortedMap::new();
        for (offset, entry) in starts.iter().flat_map(|start| start.log.iter().enumerate()) {
            if committed.get(offset) != Some(entry) {
                entries.insert((offset, entry.0), &entry.1);
            }
        }

        let mut uncommitted = Vec::new();
        for ((offset, term), command) in entries.iter() {
            let position = Position { term: *term, index: Index(*offset as u64 + 1) };
            uncommitted.extend(command.as_ref().map(|operation| (position, operation.clone())));
        }
        GivenCommands { initial_values, uncommitted }
    }
}

impl Asked {
    /// Returns true for the value that a key has before the run. It precedes even the requests at time 0.
    pub(super) fn is_initial_value(&self) -> bool {
        let is_write = matches!(self.operation, Operation::Set { .. });
        self.client.is_none() && is_write && self.told == Some((Time::ZERO, Outcome::Done))
    }
}

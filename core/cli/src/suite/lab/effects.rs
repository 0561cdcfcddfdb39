//! The effects in the answers of a lab's adapter: applied commands, saves and requests.

use raft_core::Index;
use raft_sim_suite::{Answer, Effect};
use serde_json::Value;

use super::message::LabMessage;

/// The key on the disk under which the adapter keeps the Raft state of the Persister.
pub const STATE_KEY: &str = "raftstate";

/// Returns the indexes of the commands that an answer applies.
pub fn applied_indexes(answer: &Answer) -> impl Iterator<Item = Index> {
    answer.effects.iter().filter_map(|effect| match effect {
        Effect::Apply { index, .. } => Some(*index),
        _ => None,
    })
}

/// Returns each Raft state that an answer writes to the disk.
pub fn saved_states(answer: &Answer) -> impl Iterator<Item = &str> {
    answer.effects.iter().filter_map(|effect| match effect {
        Effect::Write { data, .. } => {
            let (_, state) = data.iter().find(|(key, _)| &**key == STATE_KEY)?;
            state.as_deref()
        }
        _ => None,
    })
}

/// Returns the size of a value on the disk.
pub fn bytes_of(value: &str) -> Option<u64> {
    serde_json::from_str::<Value>(value).ok()?["bytes"].as_u64()
}

/// Returns the requests that an answer sends.
pub fn requests(answer: &Answer) -> impl Iterator<Item = LabMessage> {
    answer.effects.iter().filter_map(|effect| match effect {
        Effect::Send { body, .. } => Some(LabMessage::read(body)).filter(|message| message.is_request),
        _ => None,
    })
}

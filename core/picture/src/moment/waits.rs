//! The thing for which a client waits.

use raft_sim_engine::world::kv_store::Request;
use raft_sim_engine::world::network::Place;
use raft_sim_engine::world::node_host::Condition;

use super::{ClientState, Moment};

/// The number of latest entries among which a request is looked for.
const SEARCHED_ENTRIES: usize = 64;

/// The reason for a wait.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Wait {
    /// The leader that it has asked has its request in an uncommitted entry.
    Commit,
    /// The server that it has asked is down.
    Timeout,
    /// It was refused, and pauses before its next attempt.
    Retry,
    /// Nothing more exact is known.
    Answer,
}

impl Moment<'_> {
    /// Returns the reason for a client's wait; `None` if it does not wait, or is paused.
    pub(crate) fn wait_of(&self, client: &ClientState<'_>) -> Option<Wait> {
        if client.verdict.is_some() || client.is_paused {
            return None;
        }
        let server = self.server(client.asked?)?;
        let Some(serial) = client.open_request else { return Some(Wait::Retry) };

        if server.condition == Condition::Down {
            // The server may have answered before its crash.
            let has_answer =
                self.messages.iter().any(|message| message.to == Place::Client(client.id) && !message.has_ended);
            return Some(if has_answer { Wait::Answer } else { Wait::Timeout });
        }

        let uncommitted = (server.commit.0 + 1..=server.last().index.0).rev().take(SEARCHED_ENTRIES);
        let mut entries = uncommitted.filter_map(|index| server.entry(index));
        let has_request = entries.any(|entry| Request::is_in(entry, client.id, serial));
        Some(if server.leads() && has_request { Wait::Commit } else { Wait::Answer })
    }
}

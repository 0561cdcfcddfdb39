//! The captions of clients that wait for a server which is down, and of several waiting clients.

use raft_core::ServerId;
use raft_sim_engine::world::client::{Attempt, Client, MOST_ATTEMPTS};
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_engine::world::network::Place;
use raft_sim_scenario::text::Text;

use super::Cluster;
use crate::narration::duration;

impl Cluster<'_> {
    /// Describes the clients that wait in vain. Asking one server after the other is how they find the leader (§8).
    pub(super) fn wait_for_crashed_server(&self) -> Option<Text> {
        // The server may have answered before its crash.
        let has_answer = |client: &Client| self.world.arrivals().any(|flight| flight.to == Place::Client(client.id));
        let mut stuck = self.waiting().filter(|(client, attempt)| {
            attempt.open && !self.is_up(attempt.asked) && !client.is_paused() && !has_answer(client)
        });

        let (Client { id: client, .. }, attempt) = stuck.next()?;
        let server = attempt.asked;
        let time = Text::verbatim(duration(self.world.settings().client_timeout()));
        Some(if !is_retried(attempt) {
            text!("{client} waits for an answer from {server}, which is down.", client, server)
        } else if stuck.any(|(_, other)| other.asked == server && is_retried(other)) {
            text!("Several clients ask {server}, which is down. Each tries another server after {time}.", server, time)
        } else {
            text!("{client} asks {server}, which is down. It tries another server after {time}.", client, server, time)
        })
    }

    /// Describes several waiting clients. It does not count them, because the automatic pace waits for each caption.
    pub(super) fn several_requests(&self, leader: ServerId) -> Text {
        if self.waiting().all(|(_, attempt)| attempt.asked != leader) {
            text!("Several clients wait, and still look for the leader {leader}.", leader)
        } else if self.waiting().any(|(_, attempt)| attempt.asked != leader) {
            text!("Several clients wait, and not all have found the leader {leader} yet.", leader)
        } else if self.waiting().all(|(_, attempt)| matches!(attempt.wish.operation, Operation::Set { .. })) {
            text!("Several clients wait for the leader {leader} to commit their writes and answer.", leader)
        } else {
            text!("Several clients wait for answers from the leader {leader}.", leader)
        }
    }

    fn waiting(&self) -> impl Iterator<Item = (&Client, &Attempt)> {
        self.clients().filter_map(|client| Some((client, client.waits_for()?)))
    }
}

/// Returns true if a client goes on to the next server after its timeout.
fn is_retried(attempt: &Attempt) -> bool {
    attempt.wish.server.is_none() && attempt.tries < MOST_ATTEMPTS
}

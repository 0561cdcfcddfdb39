//! A message whose flight is over, and the messages that are news.
//!
//! The engine says whether a message is [routine](Flight::is_routine). That decides its name, but not its importance: a
//! message is *news* unless it is a heartbeat, or an acknowledgement of what its leader knows already.

use alloc::sync::Arc;

use raft_core::Note;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::network::Flight;
use raft_sim_engine::world::node_host::Server;

use crate::moment::{MessageState, message_state};

/// A message that has arrived, waits at its receiver, or is lost.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct EndedMessage {
    pub flight: Arc<Flight>,
    pub is_lost: bool,
    pub is_news: bool,
}

impl EndedMessage {
    /// Describes a message that has just ended. `records` are those of its move, which has led to this world.
    pub fn new(world: &World, flight: &Arc<Flight>, is_lost: bool, records: &[Record]) -> EndedMessage {
        let message = message_state(world, flight);
        // The leader has handled an acknowledgement by now, so only the records tell whether it has learnt from it.
        let has_progress = records.iter().any(|record| matches!(record.what, What::Decided(_, Note::Matches { .. })));
        let receiver = flight.to.server().and_then(|id| world.server(id));
        let finds_its_leader = receiver.is_some_and(|server| server.leads() && server.term() == message.term);
        let is_too_late = !flight.is_routine && !finds_its_leader;

        let is_news = is_news(world, &message) || has_progress || is_too_late;
        EndedMessage { flight: flight.clone(), is_lost, is_news }
    }

    pub fn state(&self, world: &World) -> MessageState<'_> {
        let state = message_state(world, &self.flight);
        MessageState { share: 1.0, has_ended: true, is_held: false, is_lost: self.is_lost, ..state }
    }

    /// Returns true if both have the same link, kind and outcome.
    pub fn is_like(&self, other: &EndedMessage) -> bool {
        let sort = |EndedMessage { flight, is_lost, is_news }: &EndedMessage| {
            let is_refusal = flight.parcel.agrees() == Some(false);
            (flight.from, flight.to, flight.kind(), [is_refusal, flight.is_routine, *is_lost, *is_news])
        };
        sort(self) == sort(other)
    }
}

/// Returns true if a message would be news if it arrived now.
pub(super) fn is_news(world: &World, message: &MessageState<'_>) -> bool {
    let Some(acknowledged) = message.acknowledged else { return !message.is_routine };

    // The receiver can be a partitioned old leader, so its own `matchIndex` counts.
    let receiver = message.to.server().and_then(|id| world.server(id)).and_then(Server::view);
    let followers = receiver.map_or(&[][..], |view| view.followers);
    let progress = followers.iter().find(|progress| message.from.server() == Some(progress.server));
    let is_unknown = progress.is_some_and(|progress| progress.matched < acknowledged);

    // Under a load, the leader's progress has no records, so each acknowledgement counts.
    is_unknown || world.settings().all().load > 0
}

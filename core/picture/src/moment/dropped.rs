//! The messages that the user has just dropped. They have left the network, but keep their arrow for a moment, which
//! ends in a cross like that of any other lost message.

use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::network::{Loss, Place};

use super::exchanges::{ended_message, recent_records};
use super::{Load, MessageState, Moment};

impl Moment<'_> {
    /// Adds the messages that were dropped within the time of one flight. Call it after `show_mechanisms`.
    pub fn show_dropped(&mut self, world: &World, records: &[Record]) {
        for record in recent_records(world, records, world.settings().all().latency.end) {
            let What::Lost(trip, Loss::Dropped) = &record.what else { continue };
            let message = MessageState { share: 1.0, is_lost: true, ..ended_message(world, trip) };

            // Beside the cross, "sent" in the receiver's row would promise entries that do not come.
            if matches!(message.load, Load::Range(..)) {
                self.mechanisms.windows.retain(|window| Place::Server(window.server) != message.to);
            }
            self.insert_message(message);
        }
    }
}

//! The room that a whole story needs, so that its servers keep their shape and size from the beginning to the end.

use alloc::vec::Vec;

use raft_sim_engine::world::World;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::operation::FILLER;

use crate::mentions::Mention;
use crate::moment::{Moment, sides};
use crate::named::Demands;
use crate::setup::is_request_of_setup;

/// The most that any moment of a story shows. The default reserves nothing.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Extent {
    pub(crate) servers: usize,
    /// The number of groups into which cuts divide the servers.
    pub(crate) islands: usize,
    pub(crate) clients: usize,
    /// The length in bytes of the longest operation of a client.
    pub(crate) longest_request: usize,
    pub(crate) has_cuts: bool,
    pub(crate) demands: Demands,
    /// True if the whole story sends no message, so that the logs can have their room.
    pub(crate) is_silent: bool,
}

impl Extent {
    /// Reserves the room for one more moment of a story.
    pub fn include(&mut self, story: &Scenario, world: &World) {
        let servers: Vec<_> = world.ids().collect();
        let cuts: Vec<_> = world.network().cuts.iter().copied().collect();
        self.servers = self.servers.max(servers.len());
        self.islands = self.islands.max(sides(&cuts, &servers).len());
        self.has_cuts |= !cuts.is_empty();

        let mut clients = 0;
        for client in world.clients() {
            let Some(call) = client.last_call() else { continue };
            let is_of_setup = story.is_drawn() && is_request_of_setup(story, client.id, call.serial);
            if &**call.operation.key() != FILLER && !is_of_setup {
                clients += 1;
                self.longest_request = self.longest_request.max(alloc::format!("{}", call.operation).len());
            }
        }
        self.clients = self.clients.max(clients);
    }

    /// Gives up the room for messages if the story has sent none up to this world, which must be its last.
    pub fn finish(&mut self, end: &World) {
        let has_sent = end.metrics().messages().any(|(_, counted)| counted.sent > 0);
        self.is_silent = !has_sent && end.flights().is_empty() && self.clients == 0;
    }

    /// Reserves the room for the entries that a stop names.
    pub fn include_named(&mut self, moment: &Moment<'_>, mentions: &[Mention]) {
        self.demands.include(moment, mentions);
    }

    /// Returns true for the extent of a story, and false for the default of a run whose future is unknown.
    pub(crate) fn is_known(self) -> bool {
        self.servers > 0
    }
}

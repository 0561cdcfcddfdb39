//! The room that a whole story needs, so that its servers keep their shape and size from the beginning to the end.

use alloc::vec::Vec;

use raft_sim_engine::world::World;
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_scenario::operation::FILLER;
use raft_sim_scenario::{MAX_CLIENTS, Scenario};

use crate::mentions::Mention;
use crate::moment::{Moment, sides};
use crate::named::Demands;
use crate::seating::groups;
use crate::setup::is_request_of_setup;

/// The most that any moment of a story shows. The default reserves nothing.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Extent {
    pub(crate) servers: usize,
    /// The number of groups into which cuts divide the servers.
    pub(crate) islands: usize,
    pub(crate) clients: usize,
    /// The place of each client that has a card at some time, by its number.
    pub(crate) client_homes: [Option<Home>; MAX_CLIENTS as usize],
    /// True if a stop has a violation or a lost entry, whose words fill the line under the rows.
    pub(crate) has_long_facts: bool,
    /// The length in bytes of the longest operation of a client.
    pub(crate) longest_request: usize,
    pub(crate) has_cuts: bool,
    pub(crate) demands: Demands,
    /// True if the whole story sends no message, so that the logs can have their room.
    pub(crate) is_silent: bool,
}

/// The row beside which a client stays for a whole story: that of the first server that it asks at a stop with a wall,
/// or else at any stop.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub(crate) struct Home {
    pub row: u8,
    /// The number of walls above this row.
    pub island: u8,
    evidence: Evidence,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
enum Evidence {
    #[default]
    NoStop,
    Stop,
    StopWithWall,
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
                if let Some(home) = self.home_of(client.id) {
                    home.get_or_insert_default();
                }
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

    /// Reserves the room for the clients of a stop, and for the entries that it names.
    pub fn include_stop(&mut self, moment: &Moment<'_>, mentions: &[Mention]) {
        self.demands.include(moment, mentions);
        self.has_long_facts |= moment.shows_violation() || moment.has_lost_entry();

        let islands = groups(moment);
        let evidence = if islands.len() > 1 { Evidence::StopWithWall } else { Evidence::Stop };
        let rows = islands.iter().zip(0..).flat_map(|(servers, island)| servers.iter().map(move |id| (*id, island)));
        for ((server, island), row) in rows.zip(0..) {
            for client in moment.clients.iter().filter(|client| client.asked == Some(server)) {
                if let Some(Some(home)) = self.home_of(client.id)
                    && home.evidence < evidence
                {
                    *home = Home { row, island, evidence };
                }
            }
        }
    }

    fn home_of(&mut self, client: ClientId) -> Option<&mut Option<Home>> {
        self.client_homes.get_mut((client.0 as usize).checked_sub(1)?)
    }

    /// Returns the clients of the story in the order of their names, each with its place.
    pub(crate) fn homes(&self) -> Vec<(ClientId, Home)> {
        self.client_homes.iter().zip(1..).filter_map(|(home, id)| Some((ClientId(id), (*home)?))).collect()
    }

    /// Returns true for the extent of a story, and false for the default of a run whose future is unknown.
    pub(crate) fn is_known(self) -> bool {
        self.servers > 0
    }
}

//! The room that a whole story needs, so that its servers keep their shape and size from the beginning to the end.

use alloc::vec::Vec;

use raft_sim_engine::world::World;
use raft_sim_scenario::operation::FILLER;

use crate::mentions::Mention;
use crate::moment::{Moment, sides};
use crate::named::Demands;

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
}

impl Extent {
    /// Reserves the room for one more moment.
    pub fn include(&mut self, world: &World) {
        let servers: Vec<_> = world.ids().collect();
        let cuts: Vec<_> = world.network().cuts.iter().copied().collect();
        self.servers = self.servers.max(servers.len());
        self.islands = self.islands.max(sides(&cuts, &servers).len());
        self.has_cuts |= !cuts.is_empty();

        let calls = world.clients().iter().filter_map(|client| client.last_call());
        let calls = calls.filter(|call| &**call.operation.key() != FILLER);
        let lengths = calls.clone().map(|call| alloc::format!("{}", call.operation).len());
        self.longest_request = lengths.fold(self.longest_request, usize::max);
        self.clients = self.clients.max(calls.count());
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

//! The tracks that keep lines apart when the servers are above each other.
//!
//! Each server that sends requests, an *asker*, has its own vertical *trunk*, with a horizontal *branch* to each row.
//! A [`Track`] is the number of a trunk with the offsets of the branches at both ends.
//!
//! ```text
//! ┌───── S1  asker
//! ├────▶ S2
//! └────▶ S3
//! ```

use alloc::vec::Vec;

use raft_core::{RoleName, ServerId};
use raft_sim_engine::world::network::Place;

use super::Sheet;
use crate::geometry::Curve;
use crate::moment::Moment;
use crate::motion::Track;

/// The distance between two branches of one row, which is the height of a token.
const BRANCH_GAP: f64 = 24.0;

/// The distance between the middle of a stream and the heartbeats, which do not wait in it.
const BESIDE_STREAM: f64 = 18.0;

/// The distance between the cut direction of a link and its open one.
const BESIDE_OPEN_DIRECTION: f64 = 14.0;

/// The most servers whose lines stay apart in the lane of a phone.
const MAX_SPLIT_SERVERS: usize = 5;

/// Returns the servers that need a trunk, in the order of the trunks.
pub fn askers(moment: &Moment<'_>, is_moving: bool) -> Vec<ServerId> {
    let mut askers = Vec::new();
    for server in &moment.servers {
        // In motion, a leader or candidate keeps its trunk without messages, so no trunk moves between heartbeats.
        let will_ask = is_moving && server.role != RoleName::Follower;
        let streams = moment.streams.iter().any(|(from, _)| *from == server.id);
        if will_ask || streams || moment.messages.iter().any(|message| message.asker() == Place::Server(server.id)) {
            askers.push(server.id);
        }
    }
    askers
}

impl Sheet<'_> {
    /// Returns the track for the messages of a server or client that asks.
    ///
    /// Whoever is not among `askers` gets the spare trunk after theirs, which cut links also use.
    pub(super) fn track_of(&self, asker: Place) -> Track {
        let Some(trunk) = self.askers.iter().position(|id| Place::Server(*id) == asker) else {
            return Track { trunk: self.askers.len(), ..Track::default() };
        };
        let offset = self.branch_offset(trunk, self.askers.len());
        Track { trunk, at_asker: offset, aside: offset, is_split: self.splits_trunk() }
    }

    /// Returns true if the messages of different servers get different lines, so that the eye can follow them in a live
    /// run on a phone. Its lane has room for that only without a second asker, a cut link or a stream.
    fn splits_trunk(&self) -> bool {
        let Sheet { moment, view, .. } = self;
        let has_room = self.askers.len() == 1 && moment.cuts.is_empty() && !moment.is_streaming;
        view.is_sandbox && view.is_phone && has_room && !moment.has_load && moment.servers.len() <= MAX_SPLIT_SERVERS
    }

    /// Returns the distance from the middle of a row for one of several branches.
    pub(super) fn branch_offset(&self, branch: usize, branches: usize) -> f64 {
        // The branches are centred, and together no higher than the row, or than one and a half servers.
        let gap = BRANCH_GAP.min(self.seating.pitch / branches as f64).min(3.0 * self.seating.half.y / branches as f64);
        gap * (branch as f64 - (branches - 1) as f64 / 2.0)
    }

    /// Returns the track of the heartbeats beside a leader's streams.
    ///
    /// Trunks are 8 px apart (see `seating/routes.rs`), so two of them are about [`BESIDE_STREAM`], and clear the
    /// stream's pipe of 13 px. This trunk is not reserved: with several askers, another line can run on it too.
    pub(super) fn track_beside_stream(&self, leader: Place) -> Track {
        let stream = self.track_of(leader);
        Track {
            trunk: stream.trunk + 2,
            at_asker: stream.at_asker - BESIDE_STREAM,
            aside: stream.aside - BESIDE_STREAM,
            ..stream
        }
    }

    /// Returns the track of a link that is cut in one direction, beside the messages of the other direction.
    pub(super) fn track_of_cut(&self) -> Track {
        Track {
            trunk: self.askers.len(),
            at_asker: BESIDE_OPEN_DIRECTION,
            aside: BESIDE_OPEN_DIRECTION,
            is_split: false,
        }
    }

    /// Returns the line on which one server asks another.
    pub(super) fn link(&self, asker: ServerId, asked: ServerId) -> Option<Curve> {
        let asker = Place::Server(asker);
        self.seating.line(asker, Place::Server(asked), self.track_of(asker))
    }

    /// Returns the line between two servers, on a trunk that one of them already has.
    pub(super) fn shared_link(&self, one: ServerId, other: ServerId) -> Option<Curve> {
        if self.askers.contains(&other) && !self.askers.contains(&one) {
            self.link(other, one)
        } else {
            self.link(one, other)
        }
    }
}

//! The redirects that a client follows, and its way out of a *redirect loop*:
//!
//! 1. A partition leaves the leader S1 with its follower S2, and the others elect a new leader.
//! 2. The client asks S1, which cannot commit. After a timeout, it asks the next server, S2.
//! 3. S2 redirects it to S1, so the client never gets to S3.
//!
//! A real client escapes by choosing servers at random (thesis §6.2). Ours takes them in order, which a reader can
//! follow, and ignores the redirects to a server once one of them repeats. It does so only while the simulator knows
//! that server as an outdated leader, so that released runs without such a loop stay the same.

use alloc::vec::Vec;

use raft_core::ServerId;

use super::client::{Attempt, IgnoredRedirect};
use super::kv_store::ClientId;
use crate::world::World;

/// If the servers are a user's programs, a client ignores the redirect after each multiple of this many attempts.
const IGNORE_REDIRECT_EVERY: u32 = 4;

/// The redirects that a client has received for one operation.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Redirects(Vec<Redirect>);

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Redirect {
    from: ServerId,
    to: ServerId,
    is_repeated: bool,
}

impl Redirects {
    fn add(&mut self, from: ServerId, to: ServerId) {
        match self.0.iter_mut().find(|earlier| earlier.from == from && earlier.to == to) {
            Some(earlier) => earlier.is_repeated = true,
            None => self.0.push(Redirect { from, to, is_repeated: false }),
        }
    }

    /// Returns true if one server has redirected the client to `leader` more than once.
    fn has_loop_through(&self, leader: ServerId) -> bool {
        self.0.iter().any(|redirect| redirect.to == leader && redirect.is_repeated)
    }
}

impl World {
    /// Remembers that an attempt was redirected to `leader`. Returns that server if the client should ask it now.
    pub(super) fn receive_redirect(
        &mut self,
        id: ClientId,
        attempt: &mut Attempt,
        leader: ServerId,
    ) -> Option<ServerId> {
        if leader == attempt.asked || attempt.tries >= attempt.max_tries {
            return None;
        }
        attempt.redirects.add(attempt.asked, leader);

        // A recording of programs from version 0.1.9 or earlier replays only if its clients stay in the loop.
        let is_old_recording = self.outside.as_ref().is_some_and(|outside| outside.answers.has_looping_clients());
        if attempt.redirects.has_loop_through(leader) && self.is_outdated_leader(leader) && !is_old_recording {
            let client = self.client_mut(id)?;
            let ignored = IgnoredRedirect { serial: client.serial, tries: attempt.tries, leader };
            client.ignored_redirects.push(ignored);
            return None;
        }

        // Two faulty programs can name each other as the leader. A client that never gives up must then ask the others.
        if self.has_programs() && attempt.tries.is_multiple_of(IGNORE_REDIRECT_EVERY) {
            return None;
        }
        Some(leader)
    }

    /// Returns true if a server still leads, and another one leads in a higher term.
    fn is_outdated_leader(&self, id: ServerId) -> bool {
        let (Some(server), Some(newest_leader)) = (self.server(id), self.leading()) else { return false };
        server.leads() && server.term() < newest_leader.term()
    }
}

//! The subjects of a picture. Every part asks here before it stresses, counts or unfolds a thing.
//!
//! A run is about mechanisms, which its captions name. A moment is about the things that its sentence names, and about
//! the entries with a ring, a conflict or a check.

mod clients;
mod entries;
mod keywords;
mod loud_entries;

use raft_core::ServerId;

use crate::mechanisms::Mechanism;
use crate::mechanisms::remark::Topic;
use crate::mentions::{Look, Mention};
use crate::moment::{ClientState, Moment, ServerState};
use crate::view::{Arrangement, View};
pub use clients::{Card, cards};
pub use entries::Held;
pub use keywords::is_told_without_logs;
pub use loud_entries::LoudEntries;

/// The subjects of a moment in a view.
#[derive(Clone, Copy)]
pub struct Subjects<'s> {
    moment: &'s Moment<'s>,
    view: &'s View<'s>,
    /// The things that the sentence names; empty if the picture shows none of them.
    stressed: &'s [Mention],
}

impl<'s> Subjects<'s> {
    pub fn of(moment: &'s Moment<'s>, view: &'s View<'s>) -> Subjects<'s> {
        let has_visible_mention = view.mentions.iter().any(|mention| is_visible(mention, moment, view));
        Subjects { moment, view, stressed: if has_visible_mention { view.mentions } else { &[] } }
    }

    /// Returns true if the run is about a mechanism, which then also appears while nothing unusual happens.
    pub fn is_about(self, mechanism: Mechanism) -> bool {
        self.moment.mechanisms.set.is_about(mechanism)
    }

    /// Returns true if a log has the marks of replication: its window, consistency checks, and the leader's indexes.
    /// A calm view has them only where they explain something: under load, or while this follower lags or is repaired.
    pub fn shows_replication(self, follower: ServerId) -> bool {
        let Subjects { moment, view, .. } = self;
        if !view.is_calm {
            return true;
        }

        let mechanisms = &moment.mechanisms;
        let is_repairing = moment.rejecting_followers.contains(&follower) || mechanisms.next_index(follower).is_some();
        let has_full_window =
            mechanisms.remarks.iter().any(|remark| remark.topic == Topic::Window && remark.server == follower);
        moment.has_load || moment.lagging_followers.contains(&follower) || is_repairing || has_full_window
    }

    /// Returns true if a log shows the leader's `nextIndex` and `matchIndex`.
    pub fn shows_progress(self, follower: ServerId) -> bool {
        self.view.has_progress && self.shows_replication(follower)
    }

    /// Returns true if a sentence names something in the picture, so that the rest is pale.
    pub fn has_sentence(self) -> bool {
        !self.stressed.is_empty()
    }

    /// Returns true if the sentence names a thing, or if there is no sentence.
    pub fn stresses(self, names: &dyn Fn(&Mention) -> bool) -> bool {
        !self.has_sentence() || self.stressed.iter().any(names)
    }

    pub fn stresses_server(self, server: &ServerState<'_>) -> bool {
        self.stresses(&|mention| mention.names_server(server))
    }

    pub fn stresses_client(self, client: &ClientState<'_>) -> bool {
        client.operation.is_some() && self.stresses(&|mention| mention.names_client(client))
    }
}

/// Returns true if the picture has the thing of a mention. Messages do not count: they come and go, and the picture
/// would blink if they alone made the rest pale.
fn is_visible(mention: &Mention, moment: &Moment<'_>, view: &View<'_>) -> bool {
    let names_server = moment.servers.iter().any(|server| mention.names_server(server));
    let names_client = moment.clients.iter().any(|client| client.operation.is_some() && mention.names_client(client));
    if names_server || names_client {
        return true;
    }

    if view.arrangement == Arrangement::Ring {
        return false;
    }
    match mention {
        Mention::Entries(first, ..) => *first <= moment.last_index(),
        _ => matches!(mention.look(moment), Some(Look::Entry(..))),
    }
}

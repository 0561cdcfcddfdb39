//! The translation between a scenario's description of messages ([`Select`]) and the IDs of messages in flight.
//!
//! IDs grow in sending order. A message that the network is going to lose cannot be selected.

use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{ServerId, compact};
use raft_sim_scenario::{End, Select, Which, Who};

use super::ActError;
use crate::world::World;
use crate::world::network::{Flight, Hold, Place};

impl World {
    /// Returns the selected messages in sending order.
    pub(super) fn selected(&self, select: &Select) -> Result<Vec<u64>, ActError> {
        match select.which {
            Which::All => {
                let filter = self.filter_of(select)?;
                Ok(self.in_order(|flight| filter.matches(flight)))
            }
            _ => Ok(alloc::vec![self.one_selected(select)?]),
        }
    }

    /// Returns the one message that a selection means.
    pub fn one_selected(&self, select: &Select) -> Result<u64, ActError> {
        let filter = self.filter_of(select)?;
        let matches = |flight: &Flight| filter.matches(flight);
        let id = match select.which {
            // `n` counts from 1, and the first message is found without sorting.
            Which::Nth(n @ 2..) => self.in_order(matches).get(n as usize - 1).copied(),
            _ => self.oldest(matches),
        };
        id.ok_or(ActError::NoMessage)
    }

    /// Returns the words of the scenario language that select this message.
    pub fn select(&self, id: u64) -> Option<Select> {
        let flights = self.flights();
        let flight = flights.iter().find(|flight| flight.id == id && flight.lost.is_none())?;

        // A message is named by its number among those of the same link and kind.
        let alike = Hold { link: Some((flight.from, flight.to)), kind: Some(flight.kind()) };
        let nth = flights.iter().filter(|other| other.lost.is_none() && other.id <= id && alike.matches(other)).count();
        Some(Select {
            link: Some((flight.from.end(), flight.to.end())),
            kind: Some(flight.kind()),
            which: Which::Nth(u32::try_from(nth).ok()?),
        })
    }

    /// Returns the oldest message among a group of servers and the clients. An empty group means all servers.
    pub(super) fn next_to_settle(&self, group: &[ServerId]) -> Option<u64> {
        let is_inside = |endpoint: Place| match endpoint {
            Place::Server(id) => group.is_empty() || group.contains(&id),
            Place::Client(_) => true,
        };
        // A message that waits for a blocked server would only be queued again, and then be chosen forever.
        let waits =
            |flight: &Flight| flight.waited && flight.to.server().is_some_and(|to| self.blocked_until(to).is_some());
        self.oldest(|flight| is_inside(flight.from) && is_inside(flight.to) && !waits(flight))
    }

    /// Returns the matching message in flight that was sent first.
    fn oldest(&self, matches: impl Fn(&Flight) -> bool) -> Option<u64> {
        // Held messages are in sending order.
        let is_candidate = |flight: &&Arc<Flight>| flight.lost.is_none() && matches(flight);
        let held = self.network.held.iter().find(is_candidate);
        held.into_iter().chain(self.queue.arrivals().filter(is_candidate)).map(|flight| flight.id).min()
    }

    /// Returns all matching messages in flight, in sending order.
    fn in_order(&self, matches: impl Fn(&Flight) -> bool) -> Vec<u64> {
        let is_candidate = |flight: &&Arc<Flight>| flight.lost.is_none() && matches(flight);
        let all = self.network.held.iter().chain(self.queue.arrivals()).filter(is_candidate);
        let mut ids: Vec<u64> = all.map(|flight| flight.id).collect();
        compact::sort(&mut ids);
        ids
    }

    /// Returns the link and the kind of a selection, with names such as `leader` resolved.
    pub(super) fn filter_of(&self, select: &Select) -> Result<Hold, ActError> {
        let link = match select.link {
            Some((from, to)) => Some((self.resolve_endpoint(from)?, self.resolve_endpoint(to)?)),
            None => None,
        };
        Ok(Hold { link, kind: select.kind })
    }

    fn resolve_endpoint(&self, end: End) -> Result<Place, ActError> {
        match end {
            End::Server(who) => self.resolve(who).map(Place::Server),
            End::Client(id) => self.client(id).map(|_| Place::Client(id)).ok_or(ActError::NoClient(id)),
        }
    }
}

impl Place {
    /// Returns this end in the form of the scenario language.
    pub fn end(self) -> End {
        match self {
            Place::Server(id) => End::Server(Who::Server(id)),
            Place::Client(id) => End::Client(id),
        }
    }
}

//! The servers that can talk to each other.
//!
//! A server *hears* another one if that one's messages can arrive, and *reaches* it if a request and its reply can.

use raft_core::ServerId;
use raft_sim_engine::world::World;
use raft_sim_engine::world::network::{Flight, Loss, Place};

use super::runs;

/// The state of a connection, from worst to best.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Link {
    /// No new message gets through: the link is cut, or loses all of them.
    Dead,
    /// Messages wait until somebody releases them.
    Held,
    /// Chance decides which messages get through.
    Lossy,
    /// Each message gets through.
    Clear,
}

/// Returns the state of the network in one direction, whether or not the servers run.
pub fn link(world: &World, from: ServerId, to: ServerId) -> Link {
    let ends = (Place::Server(from), Place::Server(to));
    let loss_percent = world.settings().loss_percent(from, to);

    if from == to {
        Link::Clear
    } else if loss_percent >= 100 || world.is_cut(from, to) {
        Link::Dead
    } else if world.network().holds.iter().any(|hold| hold.link.is_none_or(|link| link == ends)) {
        Link::Held
    } else if loss_percent > 0 {
        Link::Lossy
    } else {
        Link::Clear
    }
}

/// Returns the worse state of the links that a request and its reply take. It is dead unless both servers run.
pub fn round_trip(world: &World, from: ServerId, to: ServerId) -> Link {
    if runs(world, from) && runs(world, to) { link(world, from, to).min(link(world, to, from)) } else { Link::Dead }
}

/// Returns true if a new request can get a reply.
pub fn reaches(world: &World, from: ServerId, to: ServerId) -> bool {
    round_trip(world, from, to) != Link::Dead
}

/// Returns true if both servers run, and a new message of the sender can arrive.
pub fn hears(world: &World, receiver: ServerId, sender: ServerId) -> bool {
    runs(world, sender) && runs(world, receiver) && link(world, sender, receiver) != Link::Dead
}

/// Returns the way in which the network loses a message in flight, unless its link is healed first.
pub fn loss_in_flight(world: &World, flight: &Flight) -> Option<Loss> {
    // A message that has waited at its receiver is already past the link.
    let is_cut = !flight.waited && world.network().is_cut(flight.from, flight.to);
    flight.lost.or(is_cut.then_some(Loss::Cut))
}

//! The things that wait while the clock stands still: messages, disk writes and leases.

use alloc::vec::Vec;

use raft_core::{ServerId, Term, Time, Timer};
use raft_sim_engine::world::World;
use raft_sim_engine::world::network::{Flight, Parcel, Place};
use raft_sim_engine::world::node_host::Server;
use raft_sim_explain::message;
use raft_sim_picture::Moment;
use raft_sim_scenario::text::Text;

use crate::game::MessageCard;
use crate::game::cards::card;

/// The messages that wait on one link, held or in flight.
#[derive(Clone, PartialEq, Debug)]
pub struct WaitingPile {
    /// The sender.
    pub from: Place,
    /// The receiver.
    pub to: Place,
    /// The messages, the oldest one first. There is at least one.
    pub messages: Vec<WaitingMessage>,
}

/// A message in a pile.
#[derive(Clone, PartialEq, Debug)]
pub struct WaitingMessage {
    /// Its number in the run.
    pub id: u64,
    /// Its words.
    pub card: MessageCard,
    /// For a reply, true if it says yes.
    pub agrees: Option<bool>,
}

impl WaitingPile {
    /// Returns all piles, ordered by their senders.
    pub fn all(world: &World) -> Vec<WaitingPile> {
        // The picture lists the messages in the same order as the world.
        let pictured = Moment::of(world, &[]).messages;
        let mut piles: Vec<WaitingPile> = Vec::new();
        for (flight, shown) in world.flights().into_iter().zip(pictured).filter(|(flight, _)| flight.lost.is_none()) {
            let card = card(flight).unwrap_or_else(|| other_card(world, flight));
            let message = WaitingMessage { id: flight.id, card, agrees: shown.agrees };

            let (from, to) = (flight.from, flight.to);
            match piles.binary_search_by_key(&(from, to), |pile| (pile.from, pile.to)) {
                Ok(index) => piles[index].messages.push(message),
                Err(index) => piles.insert(index, WaitingPile { from, to, messages: Vec::from([message]) }),
            }
        }
        piles
    }

    /// Returns true if there is a pile.
    pub fn any(world: &World) -> bool {
        world.flights().iter().any(|flight| flight.lost.is_none())
    }

    /// Returns the server in whose row it lies: the receiver, or the sender of an answer to a client.
    pub fn row(&self) -> Option<ServerId> {
        self.to.server().or(self.from.server())
    }
}

/// Returns the words for a message of a client or a program. Its card always has term 0.
fn other_card(world: &World, flight: &Flight) -> MessageCard {
    let says = match &flight.parcel {
        Parcel::Request { operation, .. } => Text::verbatim(operation),
        _ => Text::default(),
    };
    let is_reply = matches!(flight.parcel, Parcel::Answer { .. });
    MessageCard { name: message::name(world, flight), is_reply, term: Term(0), says }
}

/// A time that has to pass before the story can go on.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Wait {
    /// Its end.
    pub until: Time,
    /// The reason, and the timers that expire on the way.
    pub says: Text,
}

impl Wait {
    /// Returns the wait for the disks, or else for the followers to forget their leader; `None` if nothing needs time.
    pub fn of(world: &World) -> Option<Wait> {
        let (until, reason) = match end_of_disk_writes(world) {
            Some(until) => (until, text!("A disk is still writing.")),
            None => (end_of_leases(world)?, text!("A follower has heard from its leader recently.")),
        };
        let time = Text::verbatim(until.since(world.now()));
        let mut sentences = Vec::from([reason, text!("{time} will pass.", time)]);

        if let Some(servers) = servers_due_by(world, until, Server::election_timer) {
            sentences.push(text!("{servers} will time out.", servers));
        }
        if let Some(servers) = servers_due_by(world, until, Server::heartbeat_timer) {
            sentences.push(text!("{servers} will send heartbeats.", servers));
        }
        Some(Wait { until, says: Text::sentences(sentences) })
    }
}

fn running_servers(world: &World) -> impl Iterator<Item = &Server> {
    world.servers().iter().filter(|server| server.runs())
}

fn end_of_disk_writes(world: &World) -> Option<Time> {
    running_servers(world).filter_map(|server| Some(server.process()?.disk.unsynced.back()?.due)).max()
}

fn end_of_leases(world: &World) -> Option<Time> {
    let timers = running_servers(world).flat_map(|server| server.other_timers());
    timers.filter(|(timer, _)| *timer == Timer::Lease).map(|(_, due)| due).max()
}

/// Lists the servers on which this timer expires by a time; `None` if there are none.
fn servers_due_by(world: &World, until: Time, timer: fn(&Server) -> Option<(Time, Time)>) -> Option<Text> {
    let expiring = running_servers(world).filter(|server| timer(server).is_some_and(|(_, due)| due <= until));
    let list = Text::list(expiring.map(|server| server.id));
    (!list.is_empty()).then_some(list)
}

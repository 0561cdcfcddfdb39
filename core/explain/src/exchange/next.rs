//! The message that continues an exchange: the reply to a request, or a leader's next request after a reply.
//!
//! A reply leaves in the move that delivers its request, or later from the queue of messages that wait for the disk.
//! That queue keeps its order, and a crash discards it. The next message on the link is often another one: a rejection
//! overtakes the queue, and earlier replies can still be in it.
//!
//! A queued reply has no number yet. So a copy of the receiver shows its content, and the replay counts the equal
//! replies that leave the queue until it is this one's turn.

use alloc::vec::Vec;

use raft_core::{Effect, Envelope, Input, Kind, Node, Outbox, Token};
use raft_sim_engine::world::World;
use raft_sim_engine::world::network::{Flight, Parcel, Place};
use raft_sim_scenario::rule::WatchedRules;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{MessageKind, Network};

use super::replay::Replay;
use super::{Next, NextKind};
use crate::figure_2::{node, progress};
use crate::narration::duration;

/// Returns the message after one that the last move has delivered, and adds a note if a reply does not leave at once.
pub(super) fn find(delivered: &Flight, before: &World, replay: &mut Replay, notes: &mut Vec<Text>) -> Option<Next> {
    let Parcel::Raft(envelope) = &delivered.parcel else { return None };
    match envelope.message.kind() {
        Kind::PreVote | Kind::Vote | Kind::Append | Kind::Heartbeat | Kind::Snapshot => {
            PendingReply::to(envelope, before)?.departure(replay, notes)
        }
        Kind::AppendReply | Kind::SnapshotReply => next_request(envelope, replay),
        _ => None,
    }
}

/// A reply that has not left yet.
struct PendingReply {
    envelope: Envelope,
    /// The number of equal replies before it in the queue, which answer duplicates of the request. `wait_for_disk`
    /// counts it down, and leaves it as this reply's position among those that leave together.
    ahead: usize,
}

impl PendingReply {
    /// Returns the reply that a request causes if it arrives now; `None` if the receiver ignores the request.
    fn to(request: &Envelope, world: &World) -> Option<PendingReply> {
        let mut receiver = node(world, request.to)?.clone();
        let queued_before = queued_replies(&receiver, world);
        let sent = replies_of_step(&mut receiver, Input::Message(request.clone()), world);
        let newly_queued = queued_replies(&receiver, world).into_iter().skip(queued_before.len());

        let envelope = sent.into_iter().chain(newly_queued).next()?;
        let ahead = queued_before.iter().filter(|other| **other == envelope).count();
        Some(PendingReply { envelope, ahead })
    }

    /// Replays from the request's delivery until the reply leaves.
    fn departure(mut self, replay: &mut Replay, notes: &mut Vec<Text>) -> Option<Next> {
        let server = self.envelope.from;
        let arrival = replay.world().now();
        let released = self.wait_for_disk(replay, notes)?;

        if replay.world().now() > arrival {
            let time = Text::verbatim(duration(replay.world().now().since(arrival)));
            notes.push(text!("The reply waits for the disk of {server}, and leaves after {time}.", server, time));
        }

        let flight = self.own_flight(replay, released)?;
        Some(Next { kind: NextKind::Reply, message: replay.followed(flight) })
    }

    /// Advances to the move that releases this reply, and returns the number of equal replies that leave in that move.
    /// If the reply does not leave, adds a note with the reason.
    fn wait_for_disk(&mut self, replay: &mut Replay, notes: &mut Vec<Text>) -> Option<usize> {
        let server = self.envelope.from;
        // The reply counts as queued. If it has left at once, the first pass finds it released.
        let mut queued = self.ahead + 1;

        loop {
            let still_queued = self.equals_in_queue(replay.world());
            let released = queued.saturating_sub(still_queued);
            if released > self.ahead {
                return Some(released);
            }
            self.ahead -= released;
            queued = still_queued;

            let stays_paused = replay.is_script_over() && !replay.world().server(server)?.runs();
            if stays_paused {
                notes.push(text!("The reply waits for the disk, and then until {server} resumes.", server));
                return None;
            }
            if replay.advance().is_none() {
                notes.push(text!("The reply waits for the disk of {server}.", server));
                return None;
            }
            if replay.has_crashed(Place::Server(server)) {
                notes.push(text!("The reply waits for the disk, and never leaves: {server} crashes first.", server));
                return None;
            }
        }
    }

    fn equals_in_queue(&self, world: &World) -> usize {
        let queue = node(world, self.envelope.from).map(|sender| queued_replies(sender, world)).unwrap_or_default();
        queue.iter().filter(|other| **other == self.envelope).count()
    }

    /// Returns its flight among those of the `released` equal replies that have just left. Returns `None` if the
    /// network's duplicates make that ambiguous, or a full network has dropped it.
    fn own_flight<'r>(&self, replay: &'r Replay, released: usize) -> Option<&'r Flight> {
        let mut flights = replay.just_sent();
        flights.retain(|flight| matches!(&flight.parcel, Parcel::Raft(envelope) if *envelope == self.envelope));

        let is_first = self.ahead == 0;
        let is_last = self.ahead + 1 == released;
        let has_one_flight_each = flights.len() == released;
        if released == 1 {
            // Of a reply and its duplicate, the first to arrive has the effect.
            flights.into_iter().min_by_key(|flight| (flight.lost.is_some(), flight.due))
        } else if is_first || has_one_flight_each {
            flights.get(self.ahead).copied()
        } else if is_last {
            flights.pop()
        } else {
            None
        }
    }
}

/// Returns the replies that wait for a server's disk, by completing all writes of a copy.
fn queued_replies(server: &Node, world: &World) -> Vec<Envelope> {
    replies_of_step(&mut server.clone(), Input::Persisted(Token(u64::MAX)), world)
}

fn replies_of_step(server: &mut Node, input: Input, world: &World) -> Vec<Envelope> {
    const REPLIES: [Kind; 5] =
        [Kind::PreVoteReply, Kind::VoteReply, Kind::AppendReply, Kind::HeartbeatReply, Kind::SnapshotReply];

    let mut outbox = Outbox::without_notes();
    // `step` is compiled once for each type of rules, and `figure_2.rs` brings this type into the page anyway.
    server.step(input, &WatchedRules::new(&world.in_force().rules), &mut outbox);
    let replies = outbox.drain().filter_map(|effect| match effect {
        Effect::Send(envelope) if REPLIES.contains(&envelope.message.kind()) => Some(envelope),
        _ => None,
    });
    replies.collect()
}

/// Returns the leader's next request to the sender of a reply, while that follower is behind.
///
/// Usually the reply itself causes it. But heartbeats repeat requests, so the leader ignores some replies as outdated,
/// and the repair goes on with a request that is already in flight, or with a later one.
fn next_request(reply: &Envelope, replay: &mut Replay) -> Option<Next> {
    let is_request = |flight: &&Flight| {
        let is_on_link = (flight.from, flight.to) == (Place::Server(reply.to), Place::Server(reply.from));
        let has_entries = matches!(flight.kind(), MessageKind::Append | MessageKind::Snapshot);
        is_on_link && has_entries && flight.trip().gist.term() == reply.term
    };

    loop {
        let world = replay.world();
        let leader = node(world, reply.to)?;
        let is_behind = progress(leader, reply.from)?.matched < leader.log().last_index();
        if leader.brief().term != reply.term || !is_behind {
            return None;
        }

        let caused = replay.just_sent().into_iter().find(is_request);
        if let Some(flight) = caused.or_else(|| world.flights().into_iter().rfind(is_request)) {
            return Some(Next { kind: NextKind::Retry, message: replay.followed(flight) });
        }

        // On a manual network, the user can deliver only a message that exists now, so later requests do not count.
        if world.settings().network() == Network::Manual {
            return None;
        }
        replay.advance()?;
    }
}

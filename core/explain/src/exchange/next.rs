//! The message that continues an exchange: the reply to a request, or a leader's next request after a reply.

use alloc::vec::Vec;

use raft_core::{Envelope, Kind, ServerId};
use raft_sim_engine::world::network::{Flight, Parcel, Place};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{MessageKind, Network, Protocol};

use super::replay::Replay;
use super::{Next, NextKind};
use crate::figure_2::{node, progress};
use crate::narration::duration;

/// Returns the message after one that the last move has delivered, and adds a note if a reply does not leave at once.
pub(super) fn find(delivered: &Flight, replay: &mut Replay, notes: &mut Vec<Text>) -> Option<Next> {
    let Parcel::Raft(envelope) = &delivered.parcel else { return None };
    if replay.world().protocol() != Protocol::Raft {
        return None;
    }

    match envelope.message.kind() {
        Kind::PreVote | Kind::Vote | Kind::Append | Kind::Heartbeat | Kind::Snapshot => {
            reply_to(delivered.id, envelope.to, replay, notes)
        }
        Kind::AppendReply | Kind::SnapshotReply => next_request(envelope, replay),
        _ => None,
    }
}

/// Replays from the delivery of a request until its reply leaves. Returns `None` if the server ignores the request.
fn reply_to(request: u64, server: ServerId, replay: &mut Replay, notes: &mut Vec<Text>) -> Option<Next> {
    let arrival = replay.world().now();
    if let Err(reason) = wait_for_disk(request, server, replay) {
        notes.push(reason);
        return None;
    }

    if replay.world().now() > arrival {
        let time = Text::verbatim(duration(replay.world().now().since(arrival)));
        notes.push(text!("The reply waits for the disk of {server}, and leaves after {time}.", server, time));
    }

    // Of a reply and its duplicate, the first to arrive has the effect.
    let replies = replay.just_sent().into_iter().filter(|flight| flight.request == Some(request));
    let reply = replies.min_by_key(|flight| (flight.lost.is_some(), flight.due))?;
    Some(Next { kind: NextKind::Reply, message: replay.followed(reply) })
}

/// Advances to the move that releases the reply to a request. The error says why the reply does not leave.
fn wait_for_disk(request: u64, server: ServerId, replay: &mut Replay) -> Result<(), Text> {
    while let Some(sender) = replay.world().server(server).filter(|sender| sender.withholds_reply_to(request)) {
        if replay.is_script_over() && !sender.runs() {
            return Err(text!("The reply waits for the disk, and then until {server} resumes.", server));
        }
        if replay.advance().is_none() {
            return Err(text!("The reply waits for the disk of {server}.", server));
        }
        if replay.has_crashed(Place::Server(server)) {
            return Err(text!("The reply waits for the disk, and never leaves: {server} crashes first.", server));
        }
    }
    Ok(())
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

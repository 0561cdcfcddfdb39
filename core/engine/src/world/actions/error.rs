//! The reasons why an action is impossible, and their texts for the user.

use core::fmt;

use raft_core::{ServerId, Timer};
use raft_sim_scenario::text::Text;

use crate::world::kv_store::ClientId;

/// The reason why an action is impossible.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ActError {
    /// There is no such server.
    NoServer(ServerId),
    /// There is no such client.
    NoClient(ClientId),
    /// There is no leader.
    NoLeader,
    /// No other server is up.
    NoFollower,
    /// The server is down.
    IsDown(ServerId),
    /// The server is up.
    IsUp(ServerId),
    /// The server is paused.
    IsPaused(ServerId),
    /// The server is not paused.
    NotPaused(ServerId),
    /// The server does not lead, so it sends no heartbeats.
    NotLeading(ServerId),
    /// The server leads, so it has no election timer.
    Leads(ServerId),
    /// No such message is in flight.
    NoMessage,
    /// The message is held already.
    IsHeld,
    /// The message is not held.
    NotHeld,
    /// The link is from a server to itself.
    SameEnds(ServerId),
    /// The server's disk has no entry outside its snapshot.
    NothingToLose(ServerId),
    /// The server's disk holds no vote.
    NoVote(ServerId),
    /// The client has no earlier request to retry.
    AskedNothing(ClientId),
    /// The client reached the maximum number of attempts for this request.
    AskedTooOften(ClientId),
    /// The client is paused.
    ClientIsPaused(ClientId),
    /// The client is not paused.
    ClientNotPaused(ClientId),
    /// The server has applied no entries since its last snapshot.
    NothingToKeep(ServerId),
    /// The server's program has not set this timer.
    NotSet(ServerId, Timer),
    /// The protocol of the servers has no such action, for this reason.
    OtherProtocol(&'static str),
}

impl ActError {
    /// Returns the reason as a clause.
    pub fn text(self) -> Text {
        match self {
            ActError::NoServer(server) => text!("there is no server {server}", server),
            ActError::NoClient(client) => text!("there is no client {client}", client),
            ActError::OtherProtocol(reason) => reason.into(),
            ActError::NoLeader => "there is no leader".into(),
            ActError::NoFollower => "no other server is up".into(),
            ActError::IsDown(server) => text!("{server} is down: restart it first", server),
            ActError::IsUp(server) => text!("{server} is already up", server),
            ActError::IsPaused(server) => text!("{server} is paused: resume it first", server),
            ActError::NotPaused(server) => text!("{server} is not paused", server),
            ActError::NotLeading(server) => text!("{server} is not the leader", server),
            ActError::Leads(server) => text!("{server} is the leader and has no election timer", server),
            ActError::NoMessage => "this message is not in flight: it has arrived, or it is not sent yet".into(),
            ActError::IsHeld => "this message is already held".into(),
            ActError::NotHeld => "this message is not held".into(),
            ActError::AskedNothing(client) => text!("{client} has not sent a request yet", client),
            ActError::AskedTooOften(client) => text!("{client} has retried this request too often", client),
            ActError::ClientIsPaused(client) => text!("{client} is paused: resume it first", client),
            ActError::ClientNotPaused(client) => text!("{client} is not paused", client),
            ActError::NothingToKeep(server) => text!("{server} has applied no entry since its last snapshot", server),
            ActError::NotSet(server, timer) => text!(
                "{server}'s program has not set the timer \"{timer}\"",
                server,
                timer = Text::verbatim(if timer == Timer::Heartbeat { "heartbeat" } else { "election" })
            ),
            ActError::NothingToLose(server) => {
                text!("{server}'s log on disk is empty, and entries in a snapshot cannot be lost", server)
            }
            ActError::NoVote(server) => text!("{server}'s disk has no vote", server),
            ActError::SameEnds(server) => text!("{server} has no link to itself", server),
        }
    }
}

impl fmt::Display for ActError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text())
    }
}

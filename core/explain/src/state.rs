//! The state of a run as plain data for programs: the answer to `get-state`, and the output of `raftlab run --state`.

use alloc::format;
use alloc::string::String;
use alloc::string::ToString;
use alloc::vec::Vec;

#[cfg(feature = "serde")]
use serde::Serialize;

use raft_core::{Membership, ServerId, Time};
use raft_sim_engine::checks::liveness::Warning;
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::{Condition, Server};

use crate::narration;

/// The state of a run at one moment.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(Serialize), serde(rename_all = "camelCase"))]
pub struct State {
    /// The simulated time in microseconds.
    pub t: u64,
    /// True if the page plays the run. `false` on the command line.
    pub playing: bool,
    /// The digest: 16 hexadecimal digits, the same for equal states on every machine.
    pub digest: String,
    /// The servers in ascending order.
    pub servers: Vec<ServerState>,
    /// The number of messages in flight.
    pub in_flight: usize,
    /// The names of the violated safety properties.
    pub violations: Vec<String>,
    /// The stall of the cluster, if there is one. A stall violates no safety property.
    pub warning: Option<WarningState>,
}

/// A stall: the cluster makes no progress although a connected majority is up.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(Serialize))]
pub struct WarningState {
    /// `no-leader`, `no-commit` or `left-behind`.
    pub what: &'static str,
    /// The start of the stall in microseconds of simulated time.
    pub since: u64,
    /// The names of the voters that are up and connected.
    pub connected: Vec<String>,
    /// The stall as a sentence.
    pub text: String,
}

/// The state of one server.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(Serialize))]
pub struct ServerState {
    /// The name: `S1`.
    pub id: String,
    /// `leader`, `follower`, `candidate`, `pre-candidate` or `down`.
    pub role: &'static str,
    /// The current term.
    pub term: u64,
    /// The name of the candidate that got its vote in the current term.
    pub vote: Option<String>,
    /// The commit index; 0 while the server is down.
    pub commit: u64,
    /// The last applied index; 0 while the server is down.
    pub applied: u64,
    /// The term of each entry, from index 1 on.
    pub log: Vec<u64>,
    /// True if the server runs: it is neither crashed nor paused.
    pub up: bool,
    /// The speed of its clock in percent of real time.
    pub clock: u32,
    /// The configuration that the server uses; `None` while it is down.
    pub config: Option<ConfigState>,
}

/// The names of the servers in a configuration.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(Serialize))]
pub struct ConfigState {
    /// The voters.
    pub voters: Vec<String>,
    /// The voters of the old configuration during joint consensus (§6).
    pub old: Vec<String>,
    /// The learners.
    pub learners: Vec<String>,
}

impl State {
    /// Returns the state of a world.
    pub fn of(world: &World, playing: bool) -> State {
        let violations = world.checker().violations();
        State {
            t: world.now().0,
            playing,
            digest: format!("{:016x}", world.digest()),
            servers: world.servers().iter().map(ServerState::of).collect(),
            in_flight: world.flights().len(),
            violations: violations.iter().map(|violation| violation.property().name().to_string()).collect(),
            warning: world.stall().map(|warning| WarningState::of(&warning, world.now())),
        }
    }
}

impl WarningState {
    fn of(warning: &Warning, now: Time) -> WarningState {
        WarningState {
            what: warning.what.name(),
            since: warning.since.0,
            connected: warning.connected.iter().map(ServerId::to_string).collect(),
            text: narration::stalls::warning(warning, now).into(),
        }
    }
}

impl ServerState {
    fn of(server: &Server) -> ServerState {
        ServerState {
            id: server.id.to_string(),
            role: server.view().map_or("down", |view| view.role.name()),
            term: server.term().0,
            vote: server.voted_for().map(|to| to.to_string()),
            commit: server.commit().0,
            applied: server.applied().0,
            log: server.log().iter().map(|entry| entry.term.0).collect(),
            up: server.condition() == Condition::Up,
            clock: server.pace().as_percent(),
            config: server.view().map(|view| ConfigState::of(view.members)),
        }
    }
}

impl ConfigState {
    fn of(members: &Membership) -> ConfigState {
        let names = |all: &[ServerId]| all.iter().map(ServerId::to_string).collect();
        ConfigState {
            voters: names(&members.voters),
            old: names(&members.outgoing),
            learners: names(&members.learners),
        }
    }
}

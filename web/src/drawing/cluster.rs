//! The state of the cluster that components follow with signals. Plain data.

use raft_core::{Membership, RoleName, ServerId, Term};
use raft_sim_engine::programs::checks::Problem;
use raft_sim_engine::world::World;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_engine::world::client::Client;
use raft_sim_engine::world::clock_and_disk_faults::Pace;
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_engine::world::node_host::{Condition, Server};
use raft_sim_picture::moment::members;
use raft_sim_scenario::Protocol;
use raft_sim_scenario::rule::EditedRule;

/// The servers, clients and links, as far as they change with an event.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct ClusterState {
    /// The protocol of the servers.
    pub protocol: Protocol,
    /// The servers, in order.
    pub servers: Vec<ServerState>,
    /// The clients, in order.
    pub clients: Vec<ClientState>,
    /// The cut links.
    pub cuts: Vec<Cut>,
    /// The two sets of servers that decide in joint consensus, the old one first (§6).
    pub joint: Option<(Vec<ServerId>, Vec<ServerId>)>,
    /// The leader with the highest term.
    pub leader: Option<ServerId>,
    /// The violated safety properties, as text.
    pub broken: Vec<&'static str>,
    /// The switched-off rules of Raft.
    pub bugs: Vec<Bug>,
    /// The rules that the scenario redefines.
    pub rules: Vec<EditedRule>,
}

/// A server of the cluster.
#[derive(Clone, PartialEq, Debug)]
pub struct ServerState {
    /// Its id.
    pub id: ServerId,
    /// Its role; meaningless for a server that is down.
    pub role: RoleName,
    /// Its condition: up, paused or down.
    pub condition: Condition,
    /// Its term.
    pub term: Term,
    /// Its role in the configuration.
    pub voting_role: VotingRole,
    /// The speed of its clock.
    pub pace: Pace,
}

/// A server's role in the leader's configuration (§6).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum VotingRole {
    /// A voter.
    Voter,
    /// In joint consensus it votes in the old configuration only.
    Old,
    /// In joint consensus it votes in the new configuration only.
    New,
    /// In joint consensus it votes in both.
    Both,
    /// A learner (thesis §4.2.1).
    Learner,
    /// A server outside the cluster.
    Outside,
}

impl VotingRole {
    fn of(id: ServerId, members: &Membership) -> VotingRole {
        match (members.voters.contains(&id), members.outgoing.contains(&id)) {
            (true, true) => VotingRole::Both,
            (true, false) if members.is_joint() => VotingRole::New,
            (true, false) => VotingRole::Voter,
            (false, true) => VotingRole::Old,
            (false, false) if members.listens(id) => VotingRole::Learner,
            (false, false) => VotingRole::Outside,
        }
    }
}

/// A client of the cluster.
#[derive(Clone, PartialEq, Debug)]
pub struct ClientState {
    /// Its id.
    pub id: ClientId,
    /// True while it waits for an answer. No view reads it, but its change updates those that track the cluster.
    pub is_waiting: bool,
    /// True if it is paused.
    pub paused: bool,
}

/// A cut link.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Cut {
    /// The start of the link.
    pub from: ServerId,
    /// The end of the link.
    pub to: ServerId,
    /// True if the other direction is cut, too.
    pub both: bool,
}

impl ClusterState {
    /// Returns the state of a world.
    pub fn of(world: &World) -> ClusterState {
        let leader = world.leader();
        let members = members(world);
        let role = |id| members.map_or(VotingRole::Voter, |members| VotingRole::of(id, members));
        let servers = world.servers().iter().map(|server| server_state(server, role(server.id)));
        let joint = members.filter(|members| members.is_joint());
        let violations = world.checker().violations().iter().map(|violation| violation.property().title());

        ClusterState {
            protocol: world.protocol(),
            servers: servers.collect(),
            clients: world.clients().iter().map(client_state).collect(),
            cuts: cuts(world),
            joint: joint.map(|members| (members.outgoing.clone(), members.voters.clone())),
            leader,
            broken: violations.chain(world.problem().map(violated_by)).collect(),
            bugs: world.bugs().to_vec(),
            rules: world.edited_rules().to_vec(),
        }
    }

    /// Returns one server.
    pub fn server(&self, id: ServerId) -> Option<&ServerState> {
        self.servers.iter().find(|server| server.id == id)
    }
}

fn server_state(server: &Server, voting_role: VotingRole) -> ServerState {
    let role = server.view().map_or(RoleName::Follower, |view| view.role);
    ServerState {
        id: server.id,
        role,
        condition: server.condition(),
        voting_role,
        pace: server.pace(),
        term: server.term(),
    }
}

fn client_state(client: &Client) -> ClientState {
    let is_waiting = client.last_call().is_some_and(|call| call.result.is_none());
    ClientState { id: client.id, is_waiting, paused: client.is_paused() }
}

/// Returns what the mistake of a program violates.
fn violated_by(problem: &Problem) -> &'static str {
    match problem {
        Problem::Program { .. } | Problem::Storm(_) | Problem::Endless { .. } => "A rule for programs",
        _ => "A rule of Raft",
    }
}

/// Returns one cut for each pair of servers whose link is cut in any direction.
fn cuts(world: &World) -> Vec<Cut> {
    let ids: Vec<ServerId> = world.servers().iter().map(|server| server.id).collect();
    let mut cuts = Vec::new();
    for (n, a) in ids.iter().enumerate() {
        for b in &ids[n + 1..] {
            match (world.is_cut(*a, *b), world.is_cut(*b, *a)) {
                (true, both) => cuts.push(Cut { from: *a, to: *b, both }),
                (false, true) => cuts.push(Cut { from: *b, to: *a, both: false }),
                (false, false) => {}
            }
        }
    }
    cuts
}

//! The data behind the page's pictures, and the code that paints them.
//!
//! The picture of the cluster is the data of the crate `raft-sim-picture`: a `screen` asks for it in each frame, and a
//! `canvas` writes its differences to the elements. [`ClusterState`] is what components follow with signals.

pub mod links;

pub mod highlight;
pub mod partition;
pub mod text;
pub mod history;
pub mod spacetime;
pub mod geometry;
#[cfg(target_arch = "wasm32")]
pub(crate) mod painter;
#[cfg(target_arch = "wasm32")]
pub(crate) mod canvas;
#[cfg(target_arch = "wasm32")]
pub(crate) mod screen;
#[cfg(target_arch = "wasm32")]
pub(crate) mod still;

use std::rc::Rc;

use raft_core::{Entry, Index, Log, Membership, Position, RoleName, ServerId, Term};
use raft_sim_engine::programs::checks::Problem;
use raft_sim_engine::world::World;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_engine::world::client::{Client, Verdict};
use raft_sim_engine::world::clock_and_disk_faults::Pace;
use raft_sim_engine::world::kv_store::{ClientId, caption};
use raft_sim_engine::world::node_host::{Condition, Server};
use raft_sim_picture::moment::members;
use raft_sim_scenario::rule::EditedRule;
use raft_sim_scenario::{MessageKind, Protocol};

use self::geometry::logs::Grid;
use self::geometry::{Point, Stamp};

/// Returns a text of the picture in the reader's language.
#[cfg(target_arch = "wasm32")]
pub(crate) fn translated(text: raft_sim_scenario::text::Text) -> String {
    crate::text::language::Say::said(text)
}

/// The servers, clients and links, as far as they change with an event.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct ClusterState {
    /// The protocol of the servers.
    pub protocol: Protocol,
    /// The servers, in order.
    pub servers: Vec<ServerScene>,
    /// The clients, in order.
    pub clients: Vec<ClientScene>,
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

/// A server in the picture.
#[derive(Clone, PartialEq, Debug)]
pub struct ServerScene {
    /// Its id.
    pub id: ServerId,
    /// Its role; meaningless for a server that is down.
    pub role: RoleName,
    /// Its condition: up, paused or down.
    pub condition: Condition,
    /// Its term.
    pub term: Term,
    /// Its place in the cluster.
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

/// A client in the picture.
#[derive(Clone, PartialEq, Debug)]
pub struct ClientScene {
    /// Its id.
    pub id: ClientId,
    /// The state of its latest operation.
    pub state: Ask,
    /// True if it is paused.
    pub paused: bool,
}

/// The state of an operation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Ask {
    /// There is no request.
    Idle,
    /// The client waits for an answer.
    Waiting,
    /// The operation was applied.
    Done,
    /// The operation was not applied.
    Failed,
    /// The outcome is unknown.
    Unknown,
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

/// The visible part of the logs.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Logs {
    /// The first index shown.
    pub first: u64,
    /// The number of visible indexes.
    pub columns: usize,
    /// The width of a column.
    pub wide: f64,
    /// The highest index that any server knows to be committed.
    pub commit: u64,
    /// The end of the longest log.
    pub last: u64,
    /// One row per server. A component can share a row without a copy.
    pub rows: Vec<Rc<Row>>,
}

impl Logs {
    /// Returns the logs that fit into a width, from an index on, or the latest entries.
    pub fn fit(world: &World, width: f64, from: Option<u64>) -> Logs {
        let (columns, wide) = geometry::logs::columns(width, last_index(world));
        Logs { wide, ..Logs::of(world, columns, from) }
    }

    /// Returns the visible logs: this many columns from an index on, or the latest ones.
    pub fn of(world: &World, columns: usize, from: Option<u64>) -> Logs {
        let leader = world.leader();
        let last = last_index(world);
        // One column more than the longest log, for the next entry.
        let first = (last + 2).saturating_sub(columns as u64).min(from.unwrap_or(u64::MAX)).max(1);
        let knows = world.servers().iter().max_by_key(|server| server.commit());
        let commit = knows.map_or(0, |server| server.commit().0);
        let leads = leader.and_then(|id| world.server(id)).and_then(Server::view);
        let rows = world.servers().iter().map(|server| {
            let next = leads.as_ref().and_then(|view| view.followers.iter().find(|p| p.server == server.id));
            let next = next.map(|p| (p.next.0, p.matched.0));
            // A crashed server has forgotten its commit index. The picture still shows it.
            let committed = |index: u64, own: &Entry| {
                let is_same = |log: &Log| match world.protocol() {
                    Protocol::Raft => log.term(Index(index)) == Some(own.term),
                    Protocol::MultiPaxos => log.entry(Index(index)).is_some_and(|entry| entry.payload == own.payload),
                };
                index <= server.commit().0
                    || (!server.is_up() && index <= commit && knows.is_some_and(|other| is_same(other.log())))
            };
            let durable = server.view().map_or(u64::MAX, |view| view.durable.0);
            let base = server.log().base();
            let folded = Some(base).filter(|base| base.index.0 >= first);
            let kept = (first.max(base.index.0 + 1)..first + columns as u64)
                .map_while(|index| server.log().entry(Index(index)).map(|entry| (index, entry)))
                .map(|(index, entry)| Cell {
                    index,
                    term: entry.term,
                    caption: if entry.term == Term(0) { HOLE.into() } else { caption(&entry.payload) },
                    state: match () {
                        () if entry.term == Term(0) => CellState::Unsaved,
                        () if committed(index, entry) => CellState::Committed,
                        () if index <= durable => CellState::Stored,
                        () => CellState::Unsaved,
                    },
                });
            let cells = kept.collect();
            let role = server.view().map_or(RoleName::Follower, |view| view.role);
            let (condition, applied) = (server.condition(), server.applied().0);
            let last = server.log().last_index().0;
            Rc::new(Row { id: server.id, role, condition, folded, cells, last, applied, next })
        });
        Logs { first, columns, wide: geometry::logs::WIDE, commit, last, rows: rows.collect() }
    }

    /// Returns the visible columns.
    pub fn grid(&self) -> Grid {
        Grid { first: self.first, count: self.columns, wide: self.wide }
    }

    /// Returns true if a snapshot replaces some of the visible entries.
    pub fn folded(&self) -> bool {
        self.rows.iter().any(|row| row.folded.is_some())
    }

    /// Returns true if a visible entry satisfies the condition.
    pub fn any(&self, is: impl Fn(&Cell) -> bool) -> bool {
        self.rows.iter().flat_map(|row| &row.cells).any(is)
    }
}

fn last_index(world: &World) -> u64 {
    world.servers().iter().map(|server| server.log().last_index().0).max().unwrap_or(0)
}

/// The text of a cell with a configuration entry.
pub const CONFIGURATION: &str = "⚙";

/// The text of a cell for which a server of Multi-Paxos has accepted no entry yet.
const HOLE: &str = "hole";

/// The log of one server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Row {
    /// The server.
    pub id: ServerId,
    /// Its role.
    pub role: RoleName,
    /// Its condition: up, paused or down.
    pub condition: Condition,
    /// The last entry of its snapshot, if that entry is in the visible range (§7).
    pub folded: Option<Position>,
    /// The visible entries.
    pub cells: Vec<Cell>,
    /// The last index of the log, visible or not.
    pub last: u64,
    /// The last applied index.
    pub applied: u64,
    /// The `nextIndex` and `matchIndex` that the leader has for this server.
    pub next: Option<(u64, u64)>,
}

impl Row {
    /// Returns true if the log has entries before this index that no cell and no snapshot shows.
    pub fn hides_earlier(&self, first: u64) -> bool {
        first > 1 && self.last > 0 && self.folded.is_none()
    }
}

/// An entry of a log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Cell {
    /// Its index.
    pub index: u64,
    /// Its term.
    pub term: Term,
    /// Its text.
    pub caption: String,
    /// Its durability, as far as its server knows.
    pub state: CellState,
}

impl Cell {
    /// Returns its index and term.
    pub fn position(&self) -> Position {
        Position { term: self.term, index: Index(self.index) }
    }
}

/// The durability of an entry.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CellState {
    /// The server knows that it is committed.
    Committed,
    /// The entry is on disk.
    Stored,
    /// The disk write is not complete.
    Unsaved,
}

/// The shapes of messages.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Shape {
    /// ▲ RequestVote.
    Vote,
    /// △ its reply.
    VoteReply,
    /// ■ AppendEntries.
    Append,
    /// □ its reply.
    AppendReply,
    /// ● AppendEntries without entries.
    Heartbeat,
    /// ○ the reply to a heartbeat that is separate from the log.
    HeartbeatReply,
    /// ⬢ a chunk of a snapshot.
    Snapshot,
    /// ⬡ its reply.
    SnapshotReply,
    /// ◆ a client's request.
    Request,
    /// ◇ the answer to a client.
    Answer,
}

impl Shape {
    /// All shapes, in the order of the legend.
    pub const ALL: [Shape; 10] = [
        Shape::Vote,
        Shape::VoteReply,
        Shape::Append,
        Shape::AppendReply,
        Shape::Heartbeat,
        Shape::HeartbeatReply,
        Shape::Snapshot,
        Shape::SnapshotReply,
        Shape::Request,
        Shape::Answer,
    ];

    /// Returns the shape for a kind of message.
    pub fn of(kind: MessageKind) -> Shape {
        match kind {
            // All messages about elections have this shape. Their labels distinguish them.
            MessageKind::PreVote | MessageKind::Vote | MessageKind::TimeoutNow => Shape::Vote,
            MessageKind::PreVoteReply | MessageKind::VoteReply => Shape::VoteReply,
            // Entries on a stream have the same shape.
            MessageKind::Append | MessageKind::Stream => Shape::Append,
            MessageKind::AppendReply | MessageKind::StreamAck => Shape::AppendReply,
            MessageKind::Heartbeat => Shape::Heartbeat,
            MessageKind::HeartbeatReply => Shape::HeartbeatReply,
            MessageKind::Snapshot => Shape::Snapshot,
            MessageKind::SnapshotReply => Shape::SnapshotReply,
            // Requests of different kinds have this shape.
            MessageKind::Request | MessageKind::ReadIndex | MessageKind::StreamOpen => Shape::Request,
            MessageKind::Answer | MessageKind::ReadIndexReply => Shape::Answer,
        }
    }

    /// Returns the name of its style.
    pub fn class(self) -> &'static str {
        match self {
            Shape::Vote => "k-vote",
            Shape::VoteReply => "k-vote-reply",
            Shape::Append => "k-append",
            Shape::AppendReply => "k-append-reply",
            Shape::Heartbeat => "k-heartbeat",
            Shape::HeartbeatReply => "k-heartbeat-reply",
            Shape::Snapshot => "k-snapshot",
            Shape::SnapshotReply => "k-snapshot-reply",
            Shape::Request => "k-client",
            Shape::Answer => "k-client-reply",
        }
    }

    /// Returns its outline as SVG path data; `r` is half the size.
    pub fn stamp(self, r: f64) -> Stamp {
        let at = |x: f64, y: f64| Point { x, y };
        match self {
            Shape::Vote | Shape::VoteReply => {
                let (w, h) = (r * 1.1, r * 1.1);
                Stamp::new(at(0.0, -h), &[("l", w), (" ", h * 1.9), ("h", -2.0 * w)], "z")
            }
            Shape::Append | Shape::AppendReply => {
                let (half, side) = (r * 0.92, r * 1.84);
                Stamp::new(at(-half, -half), &[("h", side), ("v", side), ("h", -side)], "z")
            }
            Shape::Heartbeat | Shape::HeartbeatReply => Stamp::circle(r * 0.9),
            Shape::Snapshot | Shape::SnapshotReply => {
                let (h, w) = (r * 0.6, r * 1.05);
                let right = [("l", w), (" ", h), ("v", 2.0 * h), ("l", -w), (" ", h)];
                let left = [("l", -w), (" ", -h), ("v", -2.0 * h)];
                Stamp::new(at(0.0, -2.0 * h), &[&right[..], &left].concat(), "z")
            }
            Shape::Request | Shape::Answer => {
                let r = r * 1.05;
                Stamp::new(at(0.0, -r), &[("l", r), (" ", r), ("l", -r), (" ", r), ("l", -r), (" ", -r)], "z")
            }
        }
    }

    /// Adds its outline around a point.
    pub fn outline(self, at: Point, r: f64, d: &mut String) {
        self.stamp(r).press(d, at);
    }
}

/// Returns the number of the style for a term's colour. There are six colours, and the number of the term
/// distinguishes terms of the same colour.
pub fn tint(term: Term) -> u64 {
    raft_sim_picture::marks::hue(term).into()
}

impl ClusterState {
    /// Returns the picture of a world.
    pub fn of(world: &World) -> ClusterState {
        let leader = world.leader();
        let members = members(world);
        let role = |id| members.map_or(VotingRole::Voter, |members| VotingRole::of(id, members));
        let servers = world.servers().iter().map(|server| server_scene(server, role(server.id)));
        let joint = members.filter(|members| members.is_joint());
        ClusterState {
            protocol: world.protocol(),
            servers: servers.collect(),
            clients: world.clients().iter().map(client_scene).collect(),
            cuts: cuts(world),
            joint: joint.map(|members| (members.outgoing.clone(), members.voters.clone())),
            leader,
            broken: {
                let violations = world.checker().violations().iter().map(|violation| violation.property().title());
                violations.chain(world.problem().map(violated_by)).collect()
            },
            bugs: world.bugs().to_vec(),
            rules: world.edited_rules().to_vec(),
        }
    }

    /// Returns one server.
    pub fn server(&self, id: ServerId) -> Option<&ServerScene> {
        self.servers.iter().find(|server| server.id == id)
    }
}

fn server_scene(server: &Server, voting_role: VotingRole) -> ServerScene {
    let role = server.view().map_or(RoleName::Follower, |view| view.role);
    ServerScene {
        id: server.id,
        role,
        condition: server.condition(),
        voting_role,
        pace: server.pace(),
        term: server.term(),
    }
}

fn client_scene(client: &Client) -> ClientScene {
    let state = match client.last_call().map(|call| &call.result) {
        None => Ask::Idle,
        Some(None) => Ask::Waiting,
        Some(Some((_, Verdict::Ok(_)))) => Ask::Done,
        Some(Some((_, Verdict::Failed))) => Ask::Failed,
        Some(Some((_, Verdict::Unknown | Verdict::Expired))) => Ask::Unknown,
    };
    ClientScene { id: client.id, state, paused: client.is_paused() }
}

/// Returns what the mistake of a program violates.
// Apart from its caller: the first visit of the page loads no code for programs.
#[inline(never)]
fn violated_by(problem: &Problem) -> &'static str {
    match problem {
        Problem::Program { .. } | Problem::Storm(_) | Problem::Endless { .. } => "A rule for programs",
        _ => "A rule of Raft",
    }
}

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

#[cfg(test)]
mod tests;

//! The diagram of the roles (Figure 4): a box for each role, and an arrow for each way from one role to another.
//!
//! Each server is a *token* in the box of its role, and the arrow of the latest [`Transition`] is *lit*. The tokens
//! come from the servers' states, and the transitions from the decisions that they have recorded.
//!
//! [`Roles`] is the content, a [`Layout`] gives it positions and draws it, and [`Slides`] move the tokens.

mod transitions;
mod arch;
mod arrows;
mod layout;
mod tokens;
mod slides;
mod text;

use alloc::vec::Vec;

use raft_core::{Note, RoleName, ServerId};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::Protocol;
use raft_sim_scenario::text::Text;

pub use layout::Layout;
pub use slides::Slides;
pub use transitions::{Cause, RoleReader, Transition, Transitions};

use crate::moment::{Moment, ServerState};

/// A box of the diagram.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Role {
    /// A follower.
    Follower,
    /// A server that asks for pre-votes (thesis §9.6).
    PreCandidate,
    /// A candidate.
    Candidate,
    /// A leader, of any term.
    Leader,
    /// A follower that is a learner, or outside the configuration (§6).
    NonVoter,
    /// A server that is down.
    Crashed,
}

impl Role {
    /// Returns the role of a server, whether it votes or not.
    pub fn of(server: &Server) -> Role {
        match server.view().map(|view| view.role) {
            _ if !server.is_up() => Role::Crashed,
            Some(RoleName::Leader) => Role::Leader,
            Some(RoleName::Candidate) => Role::Candidate,
            Some(RoleName::PreCandidate) => Role::PreCandidate,
            Some(RoleName::Follower) | None => Role::Follower,
        }
    }
}

/// The boxes that a run needs besides those of Figure 4. A story has them from its beginning, so that no box moves.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct ExtraBoxes {
    pre_candidates: bool,
    non_voters: bool,
    crashed: bool,
}

impl ExtraBoxes {
    /// Returns the boxes that the events of a run can need.
    pub fn for_records(records: &mut dyn Iterator<Item = &Record>) -> ExtraBoxes {
        let mut boxes = ExtraBoxes::default();
        records.for_each(|record| boxes.read(record));
        boxes
    }

    /// Adds the box that an event of the run can need.
    pub fn read(&mut self, record: &Record) {
        match record.what {
            What::Decided(_, Note::AsksFirst { .. }) => self.pre_candidates = true,
            What::Decided(_, Note::ChangesMembers { .. }) => self.non_voters = true,
            What::Crashed(..) => self.crashed = true,
            _ => {}
        }
    }
}

/// A server in its box.
#[derive(Clone, Debug)]
struct Token<'a> {
    server: &'a ServerState<'a>,
    role: Role,
    /// The transition that has led to its role, if that is known.
    arrival: Option<Transition>,
}

/// The content of the diagram.
#[derive(Clone, Debug)]
pub struct Roles<'a> {
    tokens: Vec<Token<'a>>,
    latest: Option<Transition>,
    extra_boxes: ExtraBoxes,
    has_pre_vote: bool,
    has_check_quorum: bool,
    /// False if neither the arrows nor the description say why a server changes its role.
    pub names_causes: bool,
    /// The sentence about what the diagram cannot show of this run.
    remark: Option<Text>,
    /// The sentence that explains why there are two leaders, if a partition is the reason.
    old_leader: Option<Text>,
}

impl<'a> Roles<'a> {
    /// Returns the roles at a moment of a world. `transitions` has read the records up to this moment.
    pub fn of(moment: &'a Moment<'a>, world: &World, transitions: &Transitions, extra_boxes: ExtraBoxes) -> Roles<'a> {
        let settings = world.settings().all();
        let mut roles = Roles {
            tokens: Vec::new(),
            latest: None,
            extra_boxes,
            has_pre_vote: settings.pre_vote,
            has_check_quorum: settings.check_quorum,
            names_causes: true,
            remark: None,
            old_leader: None,
        };
        if world.protocol() != Protocol::Raft {
            return Roles { remark: Some(text::NOT_RAFT.into()), ..roles };
        }

        for server in &moment.servers {
            let Some(role) = world.server(server.id).map(Role::of) else { continue };
            // The records of a program are guesses, and a long run has lost its oldest ones.
            let is_true = |transition: &Transition| transition.to == role && !world.has_programs();
            let arrival = transitions.of(server.id).filter(is_true);

            let role = if role == Role::Follower && moment.is_voteless(server) { Role::NonVoter } else { role };
            roles.tokens.push(Token { server, role, arrival });
        }

        roles.latest = transitions.latest().filter(|latest| roles.tokens.iter().any(|it| it.arrival == Some(*latest)));
        roles.remark = world.has_programs().then(|| text::NO_CAUSES.into());
        roles.old_leader = roles.explain_old_leader(world);
        roles.extra_boxes.pre_candidates |= roles.has_pre_vote || roles.is_occupied(Role::PreCandidate);
        roles.extra_boxes.non_voters |= roles.is_occupied(Role::NonVoter);
        roles.extra_boxes.crashed |= roles.is_occupied(Role::Crashed);
        roles
    }

    fn explain_old_leader(&self, world: &World) -> Option<Text> {
        let leaders = || self.in_box(Role::Leader).map(|token| token.server);
        let newest = leaders().max_by_key(|leader| leader.term)?;
        let old = leaders().find(|old| old.term < newest.term && world.is_cut(newest.id, old.id))?;
        Some(text::old_leader(old, newest.id))
    }

    /// Returns the servers that have taken the lit arrow at the moment of the latest transition.
    fn latest_servers(&self) -> Vec<ServerId> {
        let has_taken =
            |token: &&Token<'_>| token.arrival.zip(self.latest).is_some_and(|(own, latest)| own.is_with(latest));
        self.tokens.iter().filter(has_taken).map(|token| token.server.id).collect()
    }

    /// Returns the sentences for a screen reader: the servers in each role, and the latest transition.
    pub fn in_words(&self) -> Vec<Text> {
        use Role::*;
        let mut sentences = Vec::new();
        for role in [Leader, Candidate, PreCandidate, Follower, NonVoter, Crashed] {
            if self.is_occupied(role) {
                sentences.push(text::occupants(role, self.in_box(role).map(|token| token.server)));
            }
        }

        sentences.extend(self.latest.map(|latest| text::transition(latest, &self.latest_servers(), self.names_causes)));
        sentences.extend(self.remark.clone());
        sentences
    }

    fn in_box(&self, role: Role) -> impl Iterator<Item = &Token<'a>> {
        self.tokens.iter().filter(move |token| token.role == role)
    }

    fn is_occupied(&self, role: Role) -> bool {
        self.in_box(role).next().is_some()
    }

    fn token(&self, id: ServerId) -> Option<&Token<'a>> {
        self.tokens.iter().find(|token| token.server.id == id)
    }
}

//! The changes of role in a run, read from its records.

use alloc::vec::Vec;

use raft_core::{Cause as CampaignCause, Note, ServerId, StepDown, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, What};

use super::Role;

/// The reason for a transition.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Cause {
    /// The election timer expires (§5.2).
    Timeout,
    /// The leader hands over its leadership (thesis §3.10).
    TimeoutNow,
    /// A majority grants pre-votes (thesis §9.6).
    PreVotes,
    /// A majority votes for the server (§5.2).
    Votes,
    /// The server hears from a leader (§5.2).
    Leader,
    /// A message has a higher term (§5.1).
    HigherTerm,
    /// No majority answers the leader (thesis §6.2).
    LostQuorum,
    /// The server is no longer a voter (§6).
    Removed,
    /// The server is configured never to lead.
    NeverLeads,
    /// The server crashes.
    Crash,
    /// The server restarts.
    Restart,
}

/// A change of a server's role, or a new election of a candidate.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Transition {
    /// Its number in the run, from 1.
    pub number: usize,
    /// The server.
    pub server: ServerId,
    /// The role before.
    pub from: Role,
    /// The role afterwards. A server without a vote counts as a follower.
    pub to: Role,
    /// The reason.
    pub cause: Cause,
    /// The number of its moment, which ends when time passes or a story has a caption.
    moment: usize,
}

impl Transition {
    /// Returns true if both take the same arrow at the same moment, and for the same reason.
    pub(super) fn is_with(self, other: Transition) -> bool {
        (self.moment, self.from, self.to, self.cause) == (other.moment, other.from, other.to, other.cause)
    }
}

/// The latest transition of each server. By default, all servers start as followers.
#[derive(Clone, Debug, Default)]
pub struct Transitions {
    reader: RoleReader,
    first_roles: Vec<(ServerId, Role)>,
    /// At most one for each server, oldest first.
    latest: Vec<Transition>,
    /// The number and the time of the present moment.
    moment: usize,
    at: Time,
}

impl Transitions {
    /// Starts with the roles of a world whose earlier records are not read.
    pub fn starting_in(world: &World) -> Transitions {
        let first_roles = world.servers().iter().map(|server| (server.id, Role::of(server))).collect();
        Transitions { first_roles, ..Transitions::default() }
    }

    /// Forgets the transitions so far, and starts with the roles to which they have led.
    pub fn start_anew(&mut self) {
        for Transition { server, to, .. } in self.latest.drain(..) {
            self.first_roles.retain(|(id, _)| *id != server);
            self.first_roles.push((server, to));
        }
    }

    /// Reads the next record of the run.
    pub fn read(&mut self, record: &Record) {
        if record.at != self.at || record.what.is_text() {
            self.moment += 1;
            self.at = record.at;
        }

        let Some((server, to, cause)) = self.reader.read(&record.what) else { return };
        let from = self.role_of(server);
        // A follower makes some of these decisions too, and stays what it is.
        if (from, to) == (Role::Follower, Role::Follower) {
            return;
        }

        let number = self.latest().map_or(1, |latest| latest.number + 1);
        self.latest.retain(|earlier| earlier.server != server);
        self.latest.push(Transition { number, server, from, to, cause, moment: self.moment });
    }

    pub(super) fn latest(&self) -> Option<Transition> {
        self.latest.last().copied()
    }

    pub(super) fn of(&self, server: ServerId) -> Option<Transition> {
        self.latest.iter().find(|transition| transition.server == server).copied()
    }

    fn role_of(&self, server: ServerId) -> Role {
        let first_role = self.first_roles.iter().find(|(id, _)| *id == server).map(|(_, role)| *role);
        self.of(server).map(|latest| latest.to).or(first_role).unwrap_or(Role::Follower)
    }
}

/// Finds the changes of role in the records of a run. All diagrams of roles use it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct RoleReader {
    /// True if the previous record has completed a majority of pre-votes.
    has_won_pre_vote: bool,
}

impl RoleReader {
    /// Reads the next event. Returns the server whose role it decides, with this role and the reason.
    pub fn read(&mut self, what: &What) -> Option<(ServerId, Role, Cause)> {
        let follows_pre_vote = core::mem::replace(&mut self.has_won_pre_vote, wins_pre_vote(what));

        let (server, (role, cause)) = match what {
            What::Crashed(server, _) => (server, (Role::Crashed, Cause::Crash)),
            What::Restarted(server) => (server, (Role::Follower, Cause::Restart)),
            // A program does not say why. This is the likely reason, and no diagram names the reasons of programs.
            What::GivesUp(server) => (server, (Role::Follower, Cause::LostQuorum)),
            // A pre-candidate that may not use its majority keeps its role until its timer expires.
            What::Decided(_, Note::DoesNotStand | Note::NeverStands) if follows_pre_vote => return None,
            What::Decided(server, note) => (server, destination(note)?),
            _ => return None,
        };
        Some((*server, role, cause))
    }
}

fn wins_pre_vote(what: &What) -> bool {
    match what {
        What::Decided(_, Note::CountsPreVote { have, need, .. }) => have >= need,
        What::Decided(_, Note::CountsJointVote { pre: true, old, new, .. }) => old.agreed && new.agreed,
        _ => false,
    }
}

/// Returns the role that a decision leads to, with the reason.
fn destination(note: &Note) -> Option<(Role, Cause)> {
    Some(match note {
        Note::AsksFirst { .. } => (Role::PreCandidate, Cause::Timeout),
        Note::Campaigns { cause: CampaignCause::Timeout, .. } => (Role::Candidate, Cause::Timeout),
        Note::Campaigns { cause: CampaignCause::WouldWin, .. } => (Role::Candidate, Cause::PreVotes),
        Note::Campaigns { cause: CampaignCause::TimeoutNow, .. } => (Role::Candidate, Cause::TimeoutNow),
        Note::Leads { .. } => (Role::Leader, Cause::Votes),
        Note::StepsDown { reason: StepDown::HigherTerm { .. }, .. } => (Role::Follower, Cause::HigherTerm),
        Note::StepsDown { reason: StepDown::LostQuorum { .. }, .. } => (Role::Follower, Cause::LostQuorum),
        // Only a broken rule lets a server follow without stepping down first.
        Note::StepsDown { reason: StepDown::LostTo { .. }, .. } | Note::Follows { .. } => {
            (Role::Follower, Cause::Leader)
        }
        Note::StepsDown { reason: StepDown::Removed, .. } | Note::DoesNotStand => (Role::Follower, Cause::Removed),
        Note::NeverStands => (Role::Follower, Cause::NeverLeads),
        _ => return None,
    })
}

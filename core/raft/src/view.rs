//! The state of a server for display.

use crate::ids::{Index, Position, ServerId, Term};
use crate::membership::Membership;
use crate::node::{Node, Role};
use crate::progress::Progress;
use crate::step::Timer;
use crate::stream::StreamStage;

/// The role of a server (§5.1).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum RoleName {
    /// A follower.
    Follower,
    /// A server that asks for pre-votes (thesis §9.6).
    PreCandidate,
    /// A candidate.
    Candidate,
    /// The leader of its term.
    Leader,
}

impl RoleName {
    /// Returns its name in the paper, in lower case.
    pub fn name(self) -> &'static str {
        match self {
            RoleName::Follower => "follower",
            RoleName::PreCandidate => "pre-candidate",
            RoleName::Candidate => "candidate",
            RoleName::Leader => "leader",
        }
    }
}

/// A server at one moment.
#[derive(Clone, Copy, Debug)]
pub struct View<'a> {
    /// The server.
    pub id: ServerId,
    /// Its role.
    pub role: RoleName,
    /// Its term.
    pub term: Term,
    /// The candidate that it voted for in this term.
    pub voted_for: Option<ServerId>,
    /// The leader of this term, if the server knows it or is it.
    pub leader: Option<ServerId>,
    /// The end of its log.
    pub last: Position,
    /// The last index up to which the disk has this log. It is 0 while a snapshot replaces the whole log.
    pub durable: Index,
    /// Its commit index.
    pub commit: Index,
    /// The last index that the host has reported as applied, or has been asked to restore.
    pub applied: Index,
    /// True if it hears from its leader (thesis §4.2.3). The value is available only with settings that use it.
    pub in_touch: bool,
    /// The target of a leadership transfer.
    pub transfer: Option<ServerId>,
    /// A candidate's votes so far.
    pub votes: &'a [ServerId],
    /// A leader's knowledge of the others.
    pub followers: &'a [Progress],
    /// The current configuration: the latest one in the log (thesis §4.1).
    pub members: &'a Membership,
    /// The index of this configuration's entry, or of the snapshot from which the server has it; 0 without either.
    pub members_index: Index,
    /// The last entry that its snapshot includes (§7).
    pub snapshot: Position,
    /// The last entry of the snapshot that it is receiving in chunks, and the number of bytes that it has so far.
    pub incoming_snapshot: Option<(Position, usize)>,
    /// The server that a leader is adding (thesis §4.2.1).
    pub joining: Option<ServerId>,
    /// The number of reads that wait for a leader's answer (thesis §6.4). A follower also counts those whose request
    /// or reply was lost, as long as its leader stays.
    pub reads: usize,
    /// Until this timer runs out a leader may answer reads at once (thesis §6.4.1).
    pub read_lease: Option<Timer>,
    /// The number of a follower's open stream, and the last index known to match on it.
    pub stream: Option<(u64, Index)>,
}

/// The state of a server that is cheap to read after every step.
#[derive(Clone, Copy, Debug)]
pub struct Brief {
    /// Its role.
    pub role: RoleName,
    /// Its term.
    pub term: Term,
    /// The leader of this term, if it knows one (itself, if it leads).
    pub leader: Option<ServerId>,
    /// The end of its log.
    pub last: Position,
    /// Its commit index.
    pub commit: Index,
    /// The index of the current configuration.
    pub members_index: Index,
}

impl Node {
    /// This server at this moment, in brief.
    #[inline]
    pub fn brief(&self) -> Brief {
        Brief {
            role: self.role(),
            term: self.term(),
            leader: self.known_leader(),
            last: self.log().last(),
            commit: self.commit,
            members_index: self.storage.memberships().latest_index(),
        }
    }

    /// Returns the leader of this term, if the server knows it or is it.
    #[inline]
    pub(crate) fn known_leader(&self) -> Option<ServerId> {
        match self.role {
            Role::Follower { leader, .. } => leader,
            Role::Leader { .. } => Some(self.id),
            _ => None,
        }
    }

    /// Its role.
    #[inline]
    pub fn role(&self) -> RoleName {
        match self.role {
            Role::Follower { .. } => RoleName::Follower,
            Role::PreCandidate { .. } => RoleName::PreCandidate,
            Role::Candidate { .. } => RoleName::Candidate,
            Role::Leader { .. } => RoleName::Leader,
        }
    }

    /// Returns the current state of this server.
    pub fn view(&self) -> View<'_> {
        self.view_in_place()
    }

    /// Returns the same state for callers that often read only a few fields. Unused fields then cost nothing.
    #[inline(always)]
    pub fn view_in_place(&self) -> View<'_> {
        View {
            id: self.id,
            role: self.role(),
            term: self.term(),
            voted_for: self.storage.voted_for(),
            leader: self.known_leader(),
            last: self.log().last(),
            durable: self.storage.durable(),
            commit: self.commit,
            applied: self.applied,
            in_touch: matches!(self.role, Role::Follower { in_touch: true, .. }),
            transfer: match self.role {
                Role::Leader { transfer, .. } => transfer,
                _ => None,
            },
            votes: match &self.role {
                Role::PreCandidate { votes } | Role::Candidate { votes, .. } => votes,
                _ => &[],
            },
            followers: match &self.role {
                Role::Leader { followers, .. } => followers,
                _ => &[],
            },
            members: self.members(),
            members_index: self.storage.memberships().latest_index(),
            snapshot: self.storage.snapshot().last,
            incoming_snapshot: self.incoming_snapshot(),
            joining: match &self.role {
                Role::Leader { joining, .. } => joining.map(|joining| joining.server),
                _ => None,
            },
            reads: match &self.role {
                Role::Leader { reads, .. } => reads.waiting(),
                _ => self.forwarded_reads.len(),
            },
            read_lease: match &self.role {
                Role::Leader { reads, .. } => reads.lease(),
                _ => None,
            },
            stream: match self.stream_stage() {
                StreamStage::Open { epoch, verified, .. } => Some((epoch, verified)),
                _ => None,
            },
        }
    }
}

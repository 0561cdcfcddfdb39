//! Deliberate bugs in a server's *host*: the code around the protocol that writes to disk and applies commands.
//!
//! The world asks [`Habits`] wherever a host can make a mistake. They are a set of mistakes, so each bug of a scenario
//! acts, in any order of its lines.

use raft_core::{Config, Durable, HardState, Image, Index, Write};
use raft_sim_scenario::bugs::HostMistake;

use super::kv_store::{Sessions, Store};
pub use raft_sim_scenario::bugs::{Bug, Row, TABLE, reference};

/// The behaviour of a host around its server. The default makes no mistake.
#[derive(Clone, Copy, Default)]
pub struct Habits {
    /// One bit for each [`HostMistake`].
    mistakes: u32,
}

impl Habits {
    /// Adds a mistake to the others.
    pub(super) fn adopt(&mut self, mistake: HostMistake) {
        self.mistakes |= 1 << mistake as u32;
    }

    fn has(self, mistake: HostMistake) -> bool {
        self.mistakes & (1 << mistake as u32) != 0
    }

    /// Returns the term and the vote that the host writes to disk.
    pub fn persists(self, state: HardState) -> HardState {
        if self.has(HostMistake::ForgetsTerm) {
            HardState::default()
        } else if self.has(HostMistake::ForgetsVote) {
            HardState { voted_for: None, ..state }
        } else {
            state
        }
    }

    /// Returns true if the host reports a write as complete before it is on disk. `leads` is true on a leader.
    pub fn acks_early(self, write: &Write, leads: bool) -> bool {
        match write {
            Write::State(_) => self.has(HostMistake::ConfirmsVoteEarly),
            Write::Log { .. } if leads => self.has(HostMistake::ConfirmsLeaderEarly),
            Write::Log { .. } => self.has(HostMistake::ConfirmsFollowerEarly),
            Write::Snapshot { .. } => false,
        }
    }

    /// Changes the disk of a server that crashes with this commit index.
    pub fn after_crash(self, disk: &mut Durable, commit: Index) {
        if self.has(HostMistake::LosesUncommitted) {
            disk.log.truncate(commit.next());
        }
    }

    /// Encodes a store for a snapshot.
    pub(super) fn image_of(self, store: &Store) -> Image {
        if self.has(HostMistake::OmitsSessions) { store.without_sessions().image() } else { store.image() }
    }

    /// Returns the treatment of repeated commands, given the scenario's setting.
    pub(super) fn sessions(self, wanted: Sessions) -> Sessions {
        if self.has(HostMistake::AppliesRepeats) { Sessions::Off } else { wanted }
    }

    /// Changes the configuration of a server.
    pub fn configure(self, config: &mut Config) {
        config.no_op &= !self.has(HostMistake::OmitsNoOp);
        config.check_quorum &= !self.has(HostMistake::OmitsCheckQuorum);
    }
}

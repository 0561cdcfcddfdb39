//! Deliberate bugs in a server's *host*: the code around the protocol that writes to disk and applies commands.
//!
//! The world calls a hook of [`Habits`] wherever a host can make a mistake, and a scenario's bug replaces one hook.

use raft_core::{Config, Durable, HardState, Index, Write};
use raft_sim_scenario::bugs::HostMistake;

use super::kv_store::{Sessions, Store};
pub use raft_sim_scenario::bugs::{Bug, Row, TABLE, reference};

/// The behaviour of a host around its server.
#[derive(Clone, Copy)]
pub struct Habits {
    /// The term and vote that the host writes to disk.
    pub persists: fn(HardState) -> HardState,
    /// True if the host reports a write as complete before it is on disk. `leads` is true on a leader.
    pub acks_early: fn(&Write, leads: bool) -> bool,
    /// The change to a disk when its server crashes. The second argument is the server's commit index.
    pub after_crash: fn(&mut Durable, commit: Index),
    /// The state that the host writes into a snapshot.
    pub snapshot_state: fn(&Store) -> Store,
    /// The treatment of repeated commands, given the scenario's setting.
    pub sessions: fn(Sessions) -> Sessions,
    /// The change to the configuration of a server.
    pub sets: fn(&mut Config),
}

impl Habits {
    /// The behaviour of a host without bugs.
    pub(super) const RIGHT: Habits = Habits {
        persists: |state| state,
        acks_early: |_, _| false,
        after_crash: |_, _| {},
        snapshot_state: Store::clone,
        sessions: |wanted| wanted,
        sets: |_| {},
    };

    /// Replaces one right behaviour by a mistake.
    pub(super) fn adopt(&mut self, mistake: HostMistake) {
        match mistake {
            HostMistake::ForgetsVote => self.persists = |state| HardState { voted_for: None, ..state },
            HostMistake::ForgetsTerm => self.persists = |_| HardState::default(),
            HostMistake::ConfirmsVoteEarly => self.acks_early = |write, _| matches!(write, Write::State(_)),
            HostMistake::ConfirmsFollowerEarly => {
                self.acks_early = |write, leads| matches!(write, Write::Log { .. }) && !leads
            }
            HostMistake::ConfirmsLeaderEarly => {
                self.acks_early = |write, leads| matches!(write, Write::Log { .. }) && leads
            }
            HostMistake::LosesUncommitted => self.after_crash = |disk, commit| disk.log.truncate(commit.next()),
            HostMistake::OmitsSessions => self.snapshot_state = |store| store.without_sessions(),
            HostMistake::AppliesRepeats => self.sessions = |_| Sessions::Off,
            HostMistake::OmitsNoOp => self.sets = |config| config.no_op = false,
            HostMistake::OmitsCheckQuorum => self.sets = |config| config.check_quorum = false,
        }
    }
}

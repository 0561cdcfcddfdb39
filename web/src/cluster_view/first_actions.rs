//! The first actions of a server, which its menu and its card share. Plain data.

use raft_core::RoleName;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::budget::Fault;

use crate::state::keymap::Command;

/// A frequent action on a server.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FirstAction {
    /// Crashes it.
    Crash,
    /// Restarts it after a crash.
    Restart,
    /// Ends its pause.
    Resume,
    /// Lets it start an election.
    Timeout,
    /// Lets a leader send its heartbeats now.
    Heartbeat,
    /// Sends a write to it.
    Write,
    /// Offers the modes in which a client can read from it.
    Read,
    /// Cuts all its links.
    Isolate,
    /// Lets it take a snapshot.
    Snapshot,
}

impl FirstAction {
    /// The number of actions of any server.
    pub const COUNT: usize = 6;

    /// Returns the actions of a server. Each has a fixed position, so that no button moves when its role changes.
    pub fn all(role: RoleName, condition: Condition) -> [FirstAction; Self::COUNT] {
        let power = if condition == Condition::Down { Self::Restart } else { Self::Crash };
        let timer = match (condition, role) {
            (Condition::Paused, _) => Self::Resume,
            (Condition::Up, RoleName::Leader) => Self::Heartbeat,
            _ => Self::Timeout,
        };
        [power, timer, Self::Write, Self::Read, Self::Isolate, Self::Snapshot]
    }

    /// Returns true if a server in this condition offers it.
    pub fn is_possible(self, condition: Condition) -> bool {
        condition != Condition::Down || self == Self::Restart
    }

    /// Returns the kind under which a line `allow` limits it.
    pub fn fault(self) -> Option<Fault> {
        match self {
            Self::Crash => Some(Fault::Crash),
            Self::Write | Self::Read => Some(Fault::Request),
            Self::Isolate => Some(Fault::Partition),
            Self::Restart | Self::Resume | Self::Timeout | Self::Heartbeat | Self::Snapshot => None,
        }
    }

    /// Returns the text of its button.
    pub fn label(self) -> &'static str {
        match self {
            Self::Crash => "Crash",
            Self::Restart => "Restart",
            Self::Resume => "Resume",
            Self::Timeout => "Time out",
            Self::Heartbeat => "Heartbeat",
            Self::Write => "Write to it",
            Self::Read => "Read from it",
            Self::Isolate => "Cut its links",
            Self::Snapshot => "Snapshot",
        }
    }

    /// Returns the command whose key does the same.
    pub fn command(self) -> Option<Command> {
        match self {
            Self::Crash | Self::Restart => Some(Command::Crash),
            Self::Resume => Some(Command::Pause),
            Self::Timeout => Some(Command::Timeout),
            Self::Write => Some(Command::Write),
            Self::Isolate => Some(Command::Isolate),
            Self::Heartbeat | Self::Read | Self::Snapshot => None,
        }
    }
}

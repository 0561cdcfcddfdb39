//! The bounds of a search, and the rules that its servers follow.

use raft_core::{Batch, Config, HardState, ServerId, Write};
use raft_sim::scenario::rule::RuleTable;
use raft_sim::world::broken_rules::Bug;
use raft_sim::world::rules_in_force::InForce;

/// The bounds of a search.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Bounds {
    /// The number of servers. All of them vote.
    pub servers: u64,
    /// The highest term in which a server starts an election.
    pub terms: u64,
    /// Clients write so often, each time something else.
    pub writes: u8,
    /// Servers crash so often, all of them together.
    pub crashes: u8,
    /// True if a write reaches the disk as a separate event, so that a crash can come before it.
    pub slow_disk: bool,
    /// True if a leader starts its term with an empty entry (§8).
    pub no_op: bool,
    /// The maximum number of entries per message.
    pub batch: usize,
    /// True if states omit details without an effect (see [`crate::model`]).
    pub reduced: bool,
}

impl Bounds {
    /// A cluster with disks that write at once, and the settings of the paper.
    pub const fn of(servers: u64, terms: u64, writes: u8, crashes: u8) -> Bounds {
        Bounds { servers, terms, writes, crashes, slow_disk: false, no_op: true, batch: 64, reduced: true }
    }

    /// The servers.
    pub fn ids(&self) -> impl Iterator<Item = ServerId> + use<> {
        (1..=self.servers).map(|n| ServerId(n as u32))
    }

    /// Returns the configuration of each server.
    pub fn config(&self) -> Config {
        Config { no_op: self.no_op, batch: Batch { entries: self.batch, bytes: usize::MAX }, ..Config::default() }
    }
}

/// The rules that servers and their disks keep.
#[derive(Clone, Copy)]
pub struct Conduct {
    /// True if no rule is switched off.
    pub is_paper: bool,
    /// Those of the core.
    pub rules: &'static RuleTable,
    /// Returns the part of term and vote that the disk stores.
    pub keeps: fn(HardState) -> HardState,
    /// Returns true if a write is acknowledged before it is on disk. Leaders and followers can differ.
    pub speaks_early: fn(&Write, leads: bool) -> bool,
}

impl Conduct {
    /// Raft as the paper has it.
    pub const PAPER: Conduct =
        Conduct { is_paper: true, rules: &RuleTable::PAPER, keeps: |state| state, speaks_early: |_, _| false };

    /// With one rule of the bug lab switched off. The bugs of a disk are those of `core/scenario/src/bugs.rs`, in the
    /// words of this host.
    pub fn with(bug: &str) -> Option<Conduct> {
        // A search has one set of rules until it ends.
        let rules = Box::leak(Box::new(InForce::new(&[Bug::find(bug)?]).rules));
        let right = Conduct { is_paper: false, rules, ..Conduct::PAPER };
        Some(match bug {
            "vote-not-persisted" => Conduct { keeps: |state| HardState { voted_for: None, ..state }, ..right },
            "term-not-persisted" => Conduct { keeps: |_| HardState::default(), ..right },
            "send-before-fsync" => Conduct { speaks_early: |write, _| matches!(write, Write::State(_)), ..right },
            "ack-before-fsync" => {
                Conduct { speaks_early: |write, leads| matches!(write, Write::Log { .. }) && !leads, ..right }
            }
            "self-ack-before-fsync" => {
                Conduct { speaks_early: |write, leads| matches!(write, Write::Log { .. }) && leads, ..right }
            }
            _ => right,
        })
    }
}

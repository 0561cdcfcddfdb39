//! The statement `watch`, which adds a check of each answer of a program.
//!
//! These checks hold only in some runs, so a scenario asks for one. `core/suite/src/watch.rs` has the first, and
//! `core/cli/src/suite/lab/watch.rs` the others, which need the messages of a Go lab.

/// A check that a scenario adds for programs. It changes nothing for the simulated servers.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ExtraCheck {
    /// The term stays unchanged without faults (§5.2).
    IdleTerm,
    /// A snapshot keeps the term of its last entry (§7).
    SnapshotTerm,
    /// The commands have the indexes 1, 2, 3.
    Indexes,
    /// An election and an idle second need few calls.
    IdleRpcs,
    /// Commands need few calls.
    BurstRpcs,
    /// A leader skips many conflicting entries at once.
    Backtracking,
    /// A snapshot makes the saved state small.
    Trimming,
}

impl ExtraCheck {
    /// All checks, in the order of the variants.
    pub const ALL: [ExtraCheck; 7] = [
        ExtraCheck::IdleTerm,
        ExtraCheck::SnapshotTerm,
        ExtraCheck::Indexes,
        ExtraCheck::IdleRpcs,
        ExtraCheck::BurstRpcs,
        ExtraCheck::Backtracking,
        ExtraCheck::Trimming,
    ];
    /// Their names in scenarios.
    pub const NAMES: [&str; 7] =
        ["idle-term", "snapshot-term", "indexes", "idle-rpcs", "burst-rpcs", "backtracking", "trimming"];

    /// Returns the check with this name.
    pub fn find(name: &str) -> Option<ExtraCheck> {
        ExtraCheck::ALL.into_iter().find(|check| check.name() == name)
    }

    /// Returns its name in scenarios.
    pub fn name(self) -> &'static str {
        ExtraCheck::NAMES[self as usize]
    }
}

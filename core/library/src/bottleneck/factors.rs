//! The symptoms of slow writes, and their possible causes.

/// The figure that needs an explanation.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Symptom {
    /// The cluster commits fewer writes than are offered.
    MissingWrites,
    /// The median latency.
    Latency,
    /// The p99 latency.
    Tail,
}

/// A thing that can make writes slow.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Cause {
    /// Crashes, pauses, cut links and the like.
    Faults,
    /// A rule that is switched off or edited.
    Rules,
    /// Lost messages.
    Loss,
    /// The bandwidth of the links.
    Bandwidth,
    /// The time of disk writes.
    Disk,
    /// The limits on what a leader sends: its mode, batch and windows.
    Limits,
    /// Election timers that depose a working leader, or elect none.
    Timers,
    /// The simulator's limits of uncommitted entries and of memory.
    Simulator,
    /// The latency of the network.
    Latency,
    /// Something that no experiment has found.
    Unknown,
}

impl Cause {
    /// Returns its name in JSON.
    pub fn key(self) -> &'static str {
        match self {
            Cause::Faults => "faults",
            Cause::Rules => "rules",
            Cause::Loss => "loss",
            Cause::Bandwidth => "bandwidth",
            Cause::Disk => "disk",
            Cause::Limits => "limits",
            Cause::Timers => "timers",
            Cause::Simulator => "simulator",
            Cause::Latency => "latency",
            Cause::Unknown => "unknown",
        }
    }
}

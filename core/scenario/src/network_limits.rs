//! The limits of the simulated network, which the language reference lists.

/// The most messages in flight. A cluster that works has fewer.
pub const MOST_IN_FLIGHT: usize = 20_000;

/// The most messages in 100 ms, without those of a load. With a wrong rule, each message can cause several others,
/// even at one instant.
pub const MOST_IN_SPAN: u64 = 10_000;

/// The same during a flood. The cluster no longer works, but its run has to end.
pub const MOST_IN_SPAN_LATER: u64 = 1_000;

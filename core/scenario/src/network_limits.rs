//! The limits of the simulated network, which the language reference lists.

/// The most messages in flight. A cluster that works has fewer.
pub const MOST_IN_FLIGHT: usize = 20_000;

/// The most messages in 100 ms, without those of a load. With a wrong rule, each message can cause several others,
/// even at one instant.
pub const MOST_IN_SPAN: u64 = 10_000;

/// The limit for 100 ms during a flood, which begins when [`MOST_IN_SPAN`] is exceeded. The cluster no longer works
/// then, and the lower limit lets its run end sooner.
pub const MOST_IN_SPAN_LATER: u64 = 1_000;

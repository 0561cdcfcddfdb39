//! The limit on the rate of messages. With a broken rule, each message can cause several others, and a run must still
//! end.
//!
//! Messages are counted in fixed windows of time (*spans*), and those above the limit are dropped. The first dropped
//! message starts a *flood*, during which a lower limit applies.

use raft_core::Time;
use raft_sim_scenario::network_limits::{MOST_IN_SPAN, MOST_IN_SPAN_LATER};

/// The time over which messages are counted.
const SPAN: Time = Time::millis(100);

/// The time without a dropped message after which a flood is over. It is long enough that repeated floods let about as
/// many messages through as one that never ends.
const CALM: Time = Time::seconds(1);

/// The most messages that a write of the load can cause for each server.
const MAX_MESSAGES_PER_WRITE: u64 = 10;

/// The number of messages in a span that pass without a check, and count once whatever their size.
const FEW: u64 = 100;

/// A message with more entries counts as several.
const ENTRIES_PER_MESSAGE: usize = 64;

/// The count of recent messages.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct FloodGuard {
    span_end: Time,
    sent_in_span: u64,
    /// The time until which the lower limit applies.
    flooded_until: Time,
}

impl FloodGuard {
    /// Counts a message, and returns true if it is one too many. `load` is in writes per second.
    #[inline]
    pub(crate) fn drops(&mut self, now: Time, entries: usize, load: u32, servers: usize) -> bool {
        if now >= self.span_end {
            self.span_end = now + SPAN;
            self.sent_in_span = 0;
        }

        self.sent_in_span += 1;
        if self.sent_in_span <= FEW {
            return false;
        }
        self.sent_in_span += (entries / ENTRIES_PER_MESSAGE) as u64;

        let limit = if now < self.flooded_until { MOST_IN_SPAN_LATER } else { MOST_IN_SPAN };
        let writes_per_span = u64::from(load) * SPAN.0 / Time::seconds(1).0;
        let allowance_for_load = writes_per_span * MAX_MESSAGES_PER_WRITE * servers as u64;

        let is_over_limit = self.sent_in_span > limit + allowance_for_load;
        if is_over_limit {
            self.flooded_until = now + CALM;
        }
        is_over_limit
    }

    /// Forgets the messages so far, which a higher load may have caused.
    pub(crate) fn restart_count(&mut self) {
        self.sent_in_span = 0;
    }
}

//! The timers that servers of etcd name in their first lines. All times are microseconds.

use super::quantities::micros_after;

/// The election timeout of a log that names none: that of etcd and hashicorp/raft.
const USUAL_TIMEOUT: i64 = 1_000_000;
/// etcd does not start with a longer timer.
const MAX_TIMER: i64 = 50_000_000;

/// The shortest election timeout and the longest heartbeat interval of a log.
#[derive(Clone, Copy, Default, Debug)]
pub(crate) struct LoggedTimers {
    election: Option<i64>,
    heartbeat: Option<i64>,
}

impl LoggedTimers {
    /// Reads a line. Returns true if it names an election timeout.
    /// Example: `… "heartbeat-interval":"100ms","election-timeout":"1s"`.
    pub(crate) fn read(&mut self, line: &str) -> bool {
        let timer = |labels: &[&str]| micros_after(line, labels).filter(|time| (1..=MAX_TIMER).contains(time));
        let election = timer(&["\"election-timeout\":\"", ": election = "]);
        self.election = election.into_iter().chain(self.election).min();
        self.heartbeat = timer(&["\"heartbeat-interval\":\"", ": heartbeat = "]).max(self.heartbeat);
        election.is_some()
    }

    /// Returns the election timeout, or the usual one.
    pub(crate) fn election_timeout(self) -> i64 {
        self.election.unwrap_or(USUAL_TIMEOUT)
    }

    /// Returns the least time from the loss of a leader until a follower campaigns or votes, if both timers are known.
    ///
    /// A follower does neither within an election timeout after the last heartbeat, which it counts in ticks of one
    /// heartbeat interval. Two ticks are subtracted: the first one can come at once, and the leader can be lost just
    /// before its next heartbeat.
    pub(crate) fn least_wait(self) -> Option<i64> {
        let tick = self.heartbeat?;
        Some((self.election? / tick - 2).max(0) * tick)
    }
}

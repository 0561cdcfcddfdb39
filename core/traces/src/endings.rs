//! The end of a leadership as a report tells it: its reason, and the time without a leader after it.

use raft_core::Time;
use raft_sim_scenario::text::Text;

use super::leadership::Loss;

/// The end of a leadership.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Ending {
    /// Its reason.
    pub reason: Reason,
    /// The time without a leader after it. `None` if no other leader followed.
    pub gap: Option<Gap>,
}

/// The reason why a leadership ended.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Reason {
    /// The leader transferred its leadership.
    Transfer,
    /// The leader was told to stop, and transferred its leadership first.
    Shutdown,
    /// The leader stopped or crashed.
    Stopped,
    /// The leader was removed from the cluster.
    Removed,
    /// The disk or the memory of the leader failed.
    Failed,
    /// The leader hung, or was too slow.
    Slow,
    /// The leader stepped down, because no majority answered.
    NoMajority,
    /// The others did not reach the leader.
    Unreachable,
    /// No line has a known reason.
    Unknown,
}

/// A time without a leader, in whole milliseconds.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Gap {
    /// Lines show its start and its end.
    Exact(Time),
    /// It may have begun earlier.
    AtLeast(Time),
    /// The log shows no part of it.
    Unknown,
}

impl Reason {
    /// Returns it in a few words, for the table of leaders.
    pub fn text(self) -> Text {
        match self {
            Reason::Transfer => text!("transfer"),
            Reason::Shutdown => text!("transfer before a stop"),
            Reason::Stopped => text!("it stopped"),
            Reason::Removed => text!("it was removed"),
            Reason::Failed => text!("its disk or memory failed"),
            Reason::Slow => text!("it hung or was slow"),
            Reason::NoMajority => text!("no majority"),
            Reason::Unreachable => text!("not reachable"),
            Reason::Unknown => text!("no reason found"),
        }
    }

    /// Returns the nearest of the four kinds of loss.
    pub fn loss(self) -> Loss {
        match self {
            Reason::Shutdown | Reason::Stopped | Reason::Failed => Loss::Stopped,
            Reason::Slow => Loss::Slow,
            Reason::NoMajority | Reason::Unreachable => Loss::Network,
            Reason::Transfer | Reason::Removed | Reason::Unknown => Loss::Unknown,
        }
    }
}

impl Gap {
    /// Returns the sum of two times, which is exact only if both are.
    #[must_use]
    pub fn plus(self, other: Gap) -> Gap {
        match (self, other) {
            (Gap::Exact(one), Gap::Exact(other)) => Gap::Exact(one + other),
            _ => Gap::at_least(self.least() + other.least()),
        }
    }

    /// Returns the time with its certainty: `7ms`, `at least 1.2s` or `unknown`.
    pub fn text(self) -> Text {
        match self {
            Gap::Exact(Time::ZERO) => text!("less than 1ms"),
            Gap::Exact(time) => Text::verbatim(time),
            Gap::AtLeast(time) => text!("at least {time}", time = Text::verbatim(time)),
            Gap::Unknown => text!("an unknown time"),
        }
    }

    /// Returns the time that has certainly passed.
    pub fn least(self) -> Time {
        match self {
            Gap::Exact(time) | Gap::AtLeast(time) => time,
            Gap::Unknown => Time::ZERO,
        }
    }

    pub(crate) fn at_least(time: Time) -> Gap {
        if time == Time::ZERO { Gap::Unknown } else { Gap::AtLeast(time) }
    }
}

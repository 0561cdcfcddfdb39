//! Sentences about stalls and their causes in the settings. In a stall the cluster makes no progress, although a
//! connected majority is up.

use alloc::format;

use raft_core::{ServerId, Time};
use raft_sim_engine::checks::liveness::{Stall, Warning};
use raft_sim_engine::checks::stability::Unstable;
use raft_sim_scenario::text::Text;

use super::{duration, names};

/// The ratios between an election timeout and the other times in suggested settings.
const HEARTBEATS_PER_TIMEOUT: u64 = 3;
const LATENCIES_PER_TIMEOUT: u64 = 10;

/// Returns a warning in a sentence.
pub fn warning(warning: &Warning, now: Time) -> Text {
    let time = Text::verbatim(duration(now.since(warning.since)));
    let servers = names(&warning.connected);

    match warning.what {
        Stall::NoLeader => {
            text!("No leader for {time}, although {servers} are up and connected.", time, servers)
        }
        Stall::NoCommit { leader, first } => text!(
            "{leader} has not committed entry {entry} for {time}, although {servers} are up and connected.",
            leader,
            entry = first,
            time,
            servers
        ),
        Stall::NoApply { server, index, .. } => text!(
            "{server} has not applied entry {index} for {time}, although {servers} are up and connected.",
            server,
            index,
            time,
            servers
        ),
        Stall::LeftBehind { server, leader } => text!(
            "{server} has received no committed entry for {time}, although {server} and its leader {leader} are up and connected.",
            server,
            time,
            leader
        ),
    }
}

/// Returns the reason why no leader lasts, with a better setting.
pub fn unstable(cause: &Unstable) -> Text {
    let time = |time: Time| Text::verbatim(time);
    let statement = better_setting(cause);
    match cause {
        Unstable::EqualTimeouts(timeout) => text!(
            "All servers have the same election timeout ({timeout}). They start elections at the same time and split the votes. Use a range: {statement}.",
            timeout = time(*timeout),
            statement,
        ),
        Unstable::SlowHeartbeat { heartbeat, timeout } => text!(
            "Followers start an election after {timeout} without a heartbeat, but a leader sends a heartbeat only every {heartbeat}. Use a shorter interval: {statement}.",
            timeout = time(timeout.start),
            heartbeat = time(*heartbeat),
            statement,
        ),
        Unstable::SlowNetwork { latency, timeout } => text!(
            "A message takes {latency} or longer. With an election timeout of at most {timeout}, a candidate never gets its votes in time. Use a longer timeout: {statement}.",
            latency = time(latency.start),
            timeout = time(whole_millis(timeout.end)),
            statement,
        ),
    }
}

/// Returns the statement that sets a heartbeat interval or an election timeout under which a leader would last.
pub(crate) fn better_setting(cause: &Unstable) -> Text {
    match cause {
        Unstable::EqualTimeouts(timeout) => timeouts_from(*timeout),
        Unstable::SlowHeartbeat { timeout, .. } => {
            let interval = whole_millis(Time(timeout.start.0 / HEARTBEATS_PER_TIMEOUT));
            Text::advised_setting("heartbeat", Text::verbatim(interval))
        }
        Unstable::SlowNetwork { latency, .. } => {
            timeouts_from(Time(whole_millis(latency.end).0 * LATENCIES_PER_TIMEOUT))
        }
    }
}

/// Rounds down, to at least 1 ms. A setting with a single time is a range that ends 1 µs later, which this hides.
fn whole_millis(time: Time) -> Time {
    Time((time.0 / 1_000).max(1) * 1_000)
}

/// Returns the statement for a range of election timeouts, such as `1s..2s`.
fn timeouts_from(shortest: Time) -> Text {
    Text::advised_setting("election-timeout", Text::verbatim(format!("{shortest}..{}", Time(shortest.0 * 2))))
}

/// Returns the reason why a leader refuses a load.
pub fn refuses_load(leader: ServerId, entries: u64) -> Text {
    let refuses = text!(
        "{leader} rejects further writes of the load: its log already has {count} entries.",
        leader,
        count = entries
    );
    Text::sentences([refuses, "More entries would need too much memory. Snapshots keep the log short.".into()])
}

/// Returns the reason why the network drops messages.
pub fn drops_surplus() -> Text {
    "The network drops messages because the servers send too many.".into()
}

#[cfg(test)]
mod tests {
    use raft_core::{ServerId, Time};
    use raft_sim_engine::world::event_log::{Record, What};

    use crate::narration::line;

    /// A run would need more than a million entries. The engine tests the refusal itself, with a low limit.
    #[test]
    fn the_story_says_that_a_leader_refuses_the_load() {
        let text = line(&Record { at: Time::ZERO, event: 1, what: What::RefusesLoad(ServerId(1), 500) }).text;
        let line = text.as_str();
        assert!(line.starts_with("S1 rejects further writes of the load: its log already has 500 entries."), "{line}");
        assert!(line.ends_with("Snapshots keep the log short."), "{line}");
    }
}

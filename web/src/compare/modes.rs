//! The three replication modes on the same writes.

use raft_core::{ServerId, State, Time};
use raft_sim_engine::share_link::route::Workload;
use raft_sim_engine::timeline::compare::Knob;
use raft_sim_engine::world::World;
use raft_sim_scenario::{Scenario, parse};

use crate::state::playback::Pace;

/// The runs of a workload, and the way to watch them.
pub struct Setup {
    /// Its name.
    pub name: &'static str,
    /// Its description.
    pub about: &'static str,
    /// The time at which the view begins, and from which the throughput counts.
    pub start: Time,
    /// The speed at which its messages can be followed.
    pub pace: Pace,
    /// Its part of the scenario.
    text: &'static str,
}

/// All workloads, in the order of the view.
pub const WORKLOADS: [Workload; 4] =
    [Workload::SingleWrites, Workload::Batches, Workload::LargeEntries, Workload::Snapshot];

impl Setup {
    /// Returns the setup of a workload.
    pub fn of(workload: Workload) -> Setup {
        let start = Time::millis(100);
        let pace = Pace::slow(50);

        match workload {
            Workload::SingleWrites => Setup {
                name: "Single writes",
                about: "90 writes per second, one entry in each message. A round trip takes 40 ms.",
                text: "set batch 1\nat 0ms timeout S1\nat 100ms set load 90/s",
                start,
                pace,
            },
            Workload::Batches => Setup {
                name: "Batches",
                about: "150 writes per second. Entries that have to wait share the next message, up to 8 of them.",
                text: "set batch 8\nat 0ms timeout S1\nat 100ms set load 150/s",
                start,
                pace,
            },
            Workload::LargeEntries => Setup {
                name: "Large entries",
                about: "Two writes of 400 KB per second. Each occupies its link for 400 ms, longer than an election timeout.",
                text: "set bandwidth 1MB/s\nset entry-size 400KB\nat 0ms timeout S1\nat 100ms set load 2/s",
                start: Time::millis(550),
                pace: Pace::slow(10),
            },
            Workload::Snapshot => Setup {
                name: "Snapshot transfer",
                about: "S3 restarts after the leader has compacted its log, so it needs a snapshot. The writes go on.",
                text: "set snapshot-piece 4B\nat 0ms timeout S1\ncrash S3\nat 100ms set load 50/s\n\
                       at 350ms snapshot S1\nat 400ms restart S3",
                start: Time::millis(380),
                pace,
            },
        }
    }

    /// Returns a scenario for each replication mode.
    pub fn scenarios(&self) -> Vec<Scenario> {
        let with_mode = |mode| {
            let text =
                format!("raft 1\nservers 3\nset latency 20ms\nset window 4\nset replication {mode}\n{}", self.text);
            parse(&text).expect("a test plays each workload").scenario
        };
        Knob::REPLICATION.values().iter().map(with_mode).collect()
    }
}

/// The messages with entries that a leader has in flight to one follower.
pub struct WindowUsage {
    /// The receiver of the messages.
    pub follower: ServerId,
    /// The number of unacknowledged messages.
    pub used: usize,
    /// The maximum that the mode allows.
    pub size: usize,
}

/// Returns the window of the leader's first follower; `None` without one, or while it gets a snapshot.
pub fn window(world: &World) -> Option<WindowUsage> {
    let progress = world.leading()?.view()?.followers.first()?;
    let (used, size) = match &progress.state {
        State::Probe { in_flight } => (usize::from(in_flight.is_some()), 1),
        State::Replicate { window } | State::Stream { window, .. } => {
            (window.messages(), world.settings().all().window as usize)
        }
        State::Snapshot { .. } => return None,
    };
    Some(WindowUsage { follower: progress.server, used, size })
}

#[cfg(test)]
mod tests {
    use raft_sim_engine::timeline::Timeline;
    use raft_sim_scenario::MessageKind;

    use super::*;

    /// Returns a value for each mode, two seconds after the start of a workload.
    fn measured<T>(workload: Workload, measure: impl Fn(&World) -> T) -> Vec<T> {
        let setup = Setup::of(workload);
        let play = |scenario| {
            let mut timeline = Timeline::new(scenario);
            timeline.seek(setup.start + Time::seconds(2));
            assert_eq!(timeline.run().failures(), []);
            measure(timeline.run().world())
        };
        setup.scenarios().into_iter().map(play).collect()
    }

    #[test]
    fn stop_and_wait_commits_one_message_per_round_trip_and_batches_make_up_for_that() {
        let rate = |world: &World| world.metrics().writes().expect("a load").recent().committed_per_second();
        assert_eq!(measured(Workload::SingleWrites, rate), [25, 90, 90]);
        assert_eq!(measured(Workload::SingleWrites, |world| window(world).expect("a window").size), [1, 4, 4]);
        assert!(measured(Workload::Batches, rate).iter().all(|rate| (145..=155).contains(rate)));
    }

    #[test]
    fn only_streaming_keeps_its_leader_behind_large_entries() {
        assert_eq!(measured(Workload::LargeEntries, |world| world.metrics().campaigns() > 1), [true, true, false]);
    }

    #[test]
    fn each_mode_brings_a_follower_up_to_date_with_a_snapshot_in_pieces() {
        let outcome = |world: &World| {
            let pieces =
                world.metrics().messages().find(|(kind, _)| *kind == MessageKind::Snapshot).expect("a snapshot").1.sent;
            (pieces > 1, world.servers()[2].commit().0 > 90)
        };
        assert_eq!(measured(Workload::Snapshot, outcome), [(true, true); 3]);
    }
}

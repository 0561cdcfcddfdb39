//! The guided pace: slow where something new happens, and fast where nothing does.
//!
//! While a message with news is in flight, a message takes about a second. Otherwise, the run speeds up until shortly
//! before the next news. The pace only decides how far a frame goes, so the run is the same at every frame rate.

use std::sync::Arc;

use raft_core::{Envelope, Message, Time};
use raft_sim_engine::timeline::is_routine;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, Trace, What};
use raft_sim_engine::world::network::{Flight, Parcel, Place};
use raft_sim_engine::world::node_host::Condition;
use raft_sim_engine::world::run::Run;
use raft_sim_explain::narration::{Weight, line};
use raft_sim_scenario::{MessageKind, Scenario};

/// The real time for which a message with news flies, in microseconds.
const FLIGHT: f64 = 1_200_000.0;

/// The change of the pace in one real microsecond, per simulated microsecond since the last news or until the next.
const GROWTH: f64 = 5.0 / 1_000_000.0;

/// The highest pace of a short wait: an eye can still follow the election timers.
const FAST: f64 = 0.25;

/// The longest real time of a wait at the highest pace, in microseconds. A longer wait is faster.
const WAIT: f64 = 2_500_000.0;

/// The pace if no news is in sight: heartbeats can be followed.
const IDLE: f64 = 0.05;

/// The maximum number of events that are simulated in advance to find the next news.
const EVENTS_AHEAD: usize = 2_000;

/// The guided pace of a run.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Guide {
    wait: Option<Wait>,
    /// The remainder of the last frame in fractions of a microsecond.
    carry: f64,
}

/// A time in which nothing new happens.
#[derive(Clone, PartialEq, Debug)]
struct Wait {
    /// The scenario, which an action of the reader changes.
    scenario: Arc<Scenario>,
    from: Time,
    /// The end of the simulation in advance.
    to: Time,
    /// True if the next news is at this end.
    has_news: bool,
}

impl Guide {
    /// Returns the simulated time of a frame with this many real microseconds.
    pub fn step(&mut self, run: &Run, real: u64) -> Time {
        let pace = self.pace(run);
        let passed = self.carry + real as f64 * pace;
        self.carry = passed.fract();
        Time(passed as u64)
    }

    /// Returns the simulated time per real time.
    fn pace(&mut self, run: &Run) -> f64 {
        let (world, now) = (run.world(), run.world().now());
        let latency = &world.settings().all().latency;
        let slow = ((3 * latency.start.0 + latency.end.0) as f64 / 4.0 / FLIGHT).clamp(0.001, IDLE);
        if has_news(world) {
            self.wait = None;
            return slow;
        }
        let known = self
            .wait
            .take()
            .filter(|wait| Arc::ptr_eq(&wait.scenario, run.scenario()) && wait.from <= now && now < wait.to);
        let wait = self.wait.insert(known.unwrap_or_else(|| Wait::ahead(run)));
        let passed = now.since(wait.from).0 as f64;
        if !wait.has_news {
            return (slow + passed * GROWTH).min(IDLE);
        }
        let fast = FAST.max(wait.to.since(wait.from).0 as f64 / WAIT);
        let left = wait.to.since(now).0 as f64;
        (slow + passed.min(left) * GROWTH).min(fast)
    }
}

impl Wait {
    /// Looks for the next news after the present moment.
    fn ahead(run: &Run) -> Wait {
        let (mut run, mut trace) = (run.clone(), Trace::new());
        let (scenario, from) = (run.scenario().clone(), run.world().now());
        for _ in 0..EVENTS_AHEAD {
            let was_over = run.is_over();
            if !run.step(&mut trace) {
                break;
            }
            // Every record is read, so that the next event starts with an empty list.
            let tells = trace.drain().filter(is_news).count() > 0;
            if tells || has_news(run.world()) || run.is_over() && !was_over {
                return Wait { scenario, from, to: run.world().now(), has_news: true };
            }
        }
        Wait { scenario, from, to: run.world().now(), has_news: false }
    }
}

/// Returns true for a record that the story tells, or that waits for the reader.
fn is_news(record: &Record) -> bool {
    match &record.what {
        What::Says(_) | What::Stops(_) | What::Poses(_) => true,
        what => !is_routine(what) && line(record).weight == Weight::Story,
    }
}

/// Returns true if a message is in flight whose arrival changes something.
fn has_news(world: &World) -> bool {
    world.flights().into_iter().any(|flight| carries_news(flight, world))
}

fn carries_news(flight: &Flight, world: &World) -> bool {
    let reaches = match flight.to {
        Place::Server(id) => world.server(id).is_some_and(|server| server.condition() == Condition::Up),
        Place::Client(_) => true,
    };
    if flight.lost.is_some() || flight.held.is_some() || !reaches {
        return false;
    }
    if matches!(flight.kind(), MessageKind::Heartbeat | MessageKind::HeartbeatReply) {
        return false;
    }
    let Parcel::Raft(Envelope { from, to, message, .. }) = &flight.parcel else { return true };
    let (Message::AppendAccepted { matched, .. } | Message::StreamAck { matched, .. }) = message else { return true };
    // The reply to a heartbeat tells the leader what it knows already.
    let leader = world.server(*to).and_then(|server| server.view());
    let known = leader.and_then(|view| view.followers.iter().find(|known| known.server == *from));
    known.is_some_and(|known| known.matched < *matched)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;
    use crate::state::playback::Playback;
    use crate::state::scenarios;

    /// Plays the first scenario in frames, and returns the real time for which each message with news was in flight,
    /// and the longest step of simulated time.
    fn watched(frame: u64, until: Time) -> (Vec<u64>, Time, u64) {
        let mut playback = Playback::new(scenarios::first());
        playback.guide(true);
        playback.play();
        let (mut flights, mut longest, mut real) = (BTreeMap::new(), Time::ZERO, 0);
        while playback.now() < until {
            let before = playback.now();
            playback.tick(frame, || true);
            real += frame;
            longest = longest.max(playback.now().since(before));
            let world = playback.world();
            for flight in world.flights().into_iter().filter(|flight| carries_news(flight, world)) {
                *flights.entry(flight.id).or_insert(0) += frame;
            }
        }
        (flights.into_values().collect(), longest, real)
    }

    #[test]
    fn a_message_with_news_flies_for_about_a_second_and_a_wait_is_short() {
        for frame in [8_333, 16_667, 50_000] {
            let (flights, longest, real) = watched(frame, Time::millis(500));
            assert!(flights.len() > 12, "an election and the first entry: {flights:?}");
            let first = flights.iter().min().copied().unwrap_or_default();
            assert!(first > 700_000, "frames of {frame} µs: {flights:?}");
            assert!(longest <= Time(frame / 4 + 1), "a frame of {frame} µs jumps by {longest}");
            assert!(real < 15_000_000, "{real}");
        }
    }
}

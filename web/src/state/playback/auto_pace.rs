//! The automatic pace: slow where something new happens, and fast where nothing does.
//!
//! While a message with news is in flight, a message takes about a second. Otherwise, the run speeds up until shortly
//! before the next news. A load of writes is no news, and plays at a constant speed. The pace only decides how far a frame
//! goes, so the run is the same at every frame rate. `reading.rs` slows it down further for captions.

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
const FLIGHT_MICROS: f64 = 1_200_000.0;

/// The real time for which a message on a slow link flies at most, while no other message has news.
const MAX_FLIGHT_MICROS: f64 = 3_000_000.0;

/// The factor by which the messages of clients are faster. They only frame the work of the servers.
const CLIENT_SPEEDUP: f64 = 1.5;

/// The real time between two steps of a scenario under load.
const LOADED_WAIT_MICROS: f64 = 5_000_000.0;

/// The change of the pace in one real microsecond, per simulated microsecond since the last news or until the next.
const ACCELERATION: f64 = 8.0 / 1_000_000.0;

/// The highest pace of a short wait: an eye can still follow the election timers.
const FAST_PACE: f64 = 0.25;

/// The longest real time of a wait at the highest pace, in microseconds. A longer wait is faster.
const MAX_WAIT_MICROS: f64 = 1_200_000.0;

/// The pace if no news is in sight: heartbeats can be followed.
const IDLE_PACE: f64 = 0.05;

/// The maximum number of events that are simulated in advance to find the next news.
const EVENTS_AHEAD: usize = 2_000;

/// The automatic pace of a run.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct AutoPace {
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

impl AutoPace {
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
        let slow = ((latency.start.0 + latency.end.0) as f64 / 2.0 / FLIGHT_MICROS).clamp(0.001, IDLE_PACE);
        if let Some(shortest) = news(world).map(|flight| flight.due.since(flight.sent)).min() {
            self.wait = None;
            let is_of_clients = news(world).all(|flight| flight.from.server().and(flight.to.server()).is_none());
            return (slow * if is_of_clients { CLIENT_SPEEDUP } else { 1.0 })
                .max(shortest.0 as f64 / MAX_FLIGHT_MICROS);
        }
        if has_load(world) && world.leader().is_some() {
            let until_next_step =
                run.between_steps().map_or(0.0, |(from, to)| to.since(from).0 as f64 / LOADED_WAIT_MICROS);
            return until_next_step.max(if run.is_over() { 2.0 * slow } else { IDLE_PACE });
        }
        let known = self
            .wait
            .take()
            .filter(|wait| Arc::ptr_eq(&wait.scenario, run.scenario()) && wait.from <= now && now < wait.to);
        let wait = self.wait.insert(known.unwrap_or_else(|| Wait::ahead(run)));
        let passed = now.since(wait.from).0 as f64;
        if !wait.has_news {
            return (slow + passed * ACCELERATION).min(IDLE_PACE);
        }
        let fast = FAST_PACE.max(wait.to.since(wait.from).0 as f64 / MAX_WAIT_MICROS);
        let left = wait.to.since(now).0 as f64;
        (slow + passed.min(left) * ACCELERATION).min(fast)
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
            if tells || news(run.world()).next().is_some() || run.is_over() && !was_over {
                return Wait { scenario, from, to: run.world().now(), has_news: true };
            }
        }
        // Far from its next step, a scenario has only heartbeats.
        let next_step = run.between_steps().map(|(_, due)| due).filter(|_| run.world().question().is_none());
        let to = next_step.unwrap_or(run.world().now());
        Wait { scenario, from, to, has_news: !run.is_over() && run.world().question().is_none() }
    }
}

/// Returns true for a record that the story tells, or that waits for the reader.
fn is_news(record: &Record) -> bool {
    match &record.what {
        What::Says(_) | What::Stops(_) | What::Poses(_) => true,
        what => !is_routine(what) && line(record).weight == Weight::Story,
    }
}

/// Returns the messages in flight whose arrival changes something.
pub(super) fn news(world: &World) -> impl Iterator<Item = &Flight> {
    world.arrivals().filter(|flight| carries_news(flight, world))
}

fn has_load(world: &World) -> bool {
    world.settings().all().load > 0
}

fn carries_news(flight: &Flight, world: &World) -> bool {
    let reaches = match flight.to {
        Place::Server(id) => world.server(id).is_some_and(|server| server.condition() == Condition::Up),
        Place::Client(_) => true,
    };
    if flight.lost.is_some() || flight.held.is_some() || flight.waited || !reaches {
        return false;
    }
    use MessageKind::{Heartbeat, HeartbeatReply, PreVote, PreVoteReply, TimeoutNow, Vote, VoteReply};
    match flight.kind() {
        Heartbeat | HeartbeatReply => return false,
        PreVote | PreVoteReply | Vote | VoteReply | TimeoutNow => return true,
        _ if has_load(world) => return false,
        _ => {}
    }
    let Parcel::Raft(Envelope { from, to, message, .. }) = &flight.parcel else { return true };
    let (Message::AppendAccepted { matched, .. } | Message::StreamAck { matched, .. }) = message else { return true };
    // The reply to a heartbeat tells the leader what it knows already.
    let leader = world.server(*to).and_then(|server| server.view());
    let known = leader.and_then(|view| view.followers.iter().find(|known| known.server == *from));
    known.is_some_and(|known| known.matched < *matched)
}

#[cfg(test)]
mod tests;

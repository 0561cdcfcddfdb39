//! The automatic pace: slow where something new happens, and fast where nothing does.
//!
//! A *pace* is simulated time per real time. *News* is what is worth watching: a message that changes its receiver, a
//! line of the event list, or a text of the scenario. Heartbeats are not news, and neither is a constant load of
//! writes.
//!
//! A message with news takes about a second on the screen. Between news, the run speeds up, and slows down again
//! shortly before the next. The pace only decides how far a frame goes, so the run is the same at every frame rate.
//! `reading.rs` slows it down further for captions, `reruns.rs` speeds it up after a split vote, and `load.rs` replaces
//! it by real time under a heavy load.

mod reruns;

use std::sync::Arc;

use raft_core::{Envelope, Message, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, Trace, What};
use raft_sim_engine::world::network::{Flight, Parcel, Place};
use raft_sim_engine::world::node_host::Condition;
use raft_sim_engine::world::run::Run;
use raft_sim_picture::geometry::bounded;
use raft_sim_scenario::{MessageKind, Scenario};

use super::seeking::is_listed;

/// The real time for which a message with news flies, in microseconds.
const FLIGHT_MICROS: f64 = 1_200_000.0;

/// The real time for which a message on a slow link flies at most, while no other message has news.
const MAX_FLIGHT_MICROS: f64 = 3_000_000.0;

/// The factor by which the messages of clients are faster. They matter less than those between servers.
const CLIENT_SPEEDUP: f64 = 1.5;

/// The real time between two steps of a scenario under load.
const LOADED_WAIT_MICROS: f64 = 5_000_000.0;

/// The change of the pace in one real microsecond, per simulated microsecond since the last news or until the next.
const ACCELERATION: f64 = 8.0 / 1_000_000.0;

/// The highest pace of a short wait: an eye can still follow the election timers.
const FAST_PACE: f64 = 0.25;

/// The longest real time of a wait at the highest pace, in microseconds. A longer wait is faster.
const MAX_WAIT_MICROS: f64 = 1_200_000.0;

/// The lowest pace, which keeps a run moving even if its network has no latency.
const MIN_PACE: f64 = 0.001;

/// The pace if no news is in sight: heartbeats can be followed.
const IDLE_PACE: f64 = 0.05;

/// The maximum number of events that are simulated in advance to find the next news.
const EVENTS_AHEAD: usize = 2_000;

/// The automatic pace of a run.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct AutoPace {
    wait: Option<Wait>,
    split_vote: Option<reruns::SplitVote>,
    /// The remainder of the last frame in fractions of a microsecond.
    carry: f64,
    /// True while random faults add steps, which no look ahead can find.
    expects_faults: bool,
}

/// A time in which nothing new happens.
#[derive(Clone, PartialEq, Debug)]
struct Wait {
    /// The scenario, which an action of the user changes.
    scenario: Arc<Scenario>,
    from: Time,
    /// The end of the simulation in advance.
    to: Time,
    /// True if the next news is at this end.
    has_news: bool,
}

impl super::Playback {
    /// Lets the automatic pace hurry through quiet times, because random faults will end them.
    pub fn expect_faults(&mut self, expects: bool) {
        self.auto_pace.expects_faults = expects;
    }
}

impl AutoPace {
    /// Returns the simulated time of a frame with this many real microseconds.
    pub fn step(&mut self, run: &Run, real_micros: u64) -> Time {
        let pace = self.pace(run);
        let passed = self.carry + real_micros as f64 * pace;
        self.carry = passed.fract();
        Time(passed as u64)
    }

    /// Returns the simulated time per real time.
    fn pace(&mut self, run: &Run) -> f64 {
        let world = run.world();
        let latency = &world.settings().all().latency;
        let mean_latency = (latency.start.0 + latency.end.0) as f64 / 2.0;
        // At this pace, a message of mean latency is on the screen for `FLIGHT_MICROS`.
        let flight_pace = bounded(mean_latency / FLIGHT_MICROS, MIN_PACE, IDLE_PACE);

        if let Some(pace) = pace_of_news(world, flight_pace) {
            self.wait = None;
            return pace;
        }
        if self.expects_faults {
            // A random fault can come at any time, so play one election timeout in the real time of the longest wait.
            let longest_timeout = world.settings().all().election_timeout.end;
            return longest_timeout.0 as f64 / MAX_WAIT_MICROS;
        }
        if has_load(world) && world.leader().is_some() {
            return pace_under_load(run, flight_pace);
        }

        // Looking ahead is expensive, so its result serves all frames of the wait.
        let wait = match self.wait.take() {
            Some(wait) if wait.covers(run) => wait,
            _ => Wait::ahead(run),
        };
        let pace = wait.pace_at(world.now(), flight_pace);
        self.wait = Some(wait);
        pace
    }
}

/// Returns the pace at which the eye can follow the messages with news; `None` if none is in flight.
fn pace_of_news(world: &World, flight_pace: f64) -> Option<f64> {
    let shortest_flight = news(world).map(|flight| flight.due.since(flight.sent)).min()?;
    let min_pace = shortest_flight.0 as f64 / MAX_FLIGHT_MICROS;

    let is_between_servers = |flight: &Flight| flight.from.server().is_some() && flight.to.server().is_some();
    let pace = if news(world).any(is_between_servers) { flight_pace } else { flight_pace * CLIENT_SPEEDUP };
    Some(pace.max(min_pace))
}

/// Returns a pace that is constant from one step of the scenario to the next: a load leaves no quiet time to skip.
fn pace_under_load(run: &Run, flight_pace: f64) -> f64 {
    let step_interval = run.between_steps().map_or(Time::ZERO, |(from, to)| to.since(from));
    // After the last step, a message of mean latency is on the screen for half its usual time.
    let min_pace = if run.is_over() { 2.0 * flight_pace } else { IDLE_PACE };
    (step_interval.0 as f64 / LOADED_WAIT_MICROS).max(min_pace)
}

impl Wait {
    /// Looks for the next news after the present moment.
    fn ahead(run: &Run) -> Wait {
        let scenario = run.scenario().clone();
        let from = run.world().now();

        let mut run = run.clone();
        let mut trace = Trace::new();
        for _ in 0..EVENTS_AHEAD {
            let was_over = run.is_over();
            if !run.step(&mut trace) {
                break;
            }

            let has_news_record = trace.drain().any(|record| is_news(&record));
            let has_just_ended = run.is_over() && !was_over;
            if has_news_record || has_just_ended || news(run.world()).next().is_some() {
                return Wait { scenario, from, to: run.world().now(), has_news: true };
            }
        }

        // The future is unknown until the user's program answers.
        if run.world().question().is_some() {
            return Wait { scenario, from, to: run.world().now(), has_news: false };
        }

        // After so many events without news, assume only heartbeats until the next step of the scenario.
        let to = run.between_steps().map_or(run.world().now(), |(_, next_step)| next_step);
        Wait { scenario, from, to, has_news: !run.is_over() }
    }

    /// Returns true if the run is still in this wait.
    fn covers(&self, run: &Run) -> bool {
        Arc::ptr_eq(&self.scenario, run.scenario()) && (self.from..self.to).contains(&run.world().now())
    }

    /// Returns a pace that rises from `flight_pace` at the start of the wait, and falls back before the next news.
    fn pace_at(&self, now: Time, flight_pace: f64) -> f64 {
        let passed = now.since(self.from).0 as f64;
        if !self.has_news {
            return (flight_pace + passed * ACCELERATION).min(IDLE_PACE);
        }

        let max_pace = FAST_PACE.max(self.to.since(self.from).0 as f64 / MAX_WAIT_MICROS);
        let left = self.to.since(now).0 as f64;
        (flight_pace + passed.min(left) * ACCELERATION).min(max_pace)
    }
}

/// Returns true for a text of the scenario, and for a main line of the event list.
fn is_news(record: &Record) -> bool {
    matches!(record.what, What::Says(_) | What::Stops(_) | What::Poses(_)) || is_listed(record)
}

/// Returns the messages in flight whose arrival changes something.
pub(super) fn news(world: &World) -> impl Iterator<Item = &Flight> {
    world.arrivals().filter(|flight| carries_news(flight, world))
}

fn has_load(world: &World) -> bool {
    world.settings().all().load > 0
}

fn carries_news(flight: &Flight, world: &World) -> bool {
    let is_receiver_up = match flight.to {
        Place::Server(id) => world.server(id).is_some_and(|server| server.condition() == Condition::Up),
        Place::Client(_) => true,
    };
    // A message that has `waited` lies at a paused server.
    if flight.lost.is_some() || flight.held.is_some() || flight.waited || !is_receiver_up {
        return false;
    }

    use MessageKind::{Heartbeat, HeartbeatReply, PreVote, PreVoteReply, TimeoutNow, Vote, VoteReply};
    match flight.kind() {
        Heartbeat | HeartbeatReply => false,
        PreVote | PreVoteReply | Vote | VoteReply | TimeoutNow => true,
        _ => !has_load(world) && !is_redundant_ack(flight, world),
    }
}

/// Returns true for an acknowledgement that does not raise a leader's match index for its sender.
fn is_redundant_ack(flight: &Flight, world: &World) -> bool {
    let Parcel::Raft(Envelope { from, to, message, .. }) = &flight.parcel else { return false };
    let (Message::AppendAccepted { matched, .. } | Message::StreamAck { matched, .. }) = message else { return false };

    let leader = world.server(*to).and_then(|server| server.view());
    let progress = leader.and_then(|leader| leader.followers.iter().find(|follower| follower.server == *from));
    progress.is_none_or(|progress| progress.matched >= *matched)
}

#[cfg(test)]
mod tests;

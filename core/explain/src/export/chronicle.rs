//! A whole story on the axis of its sequence diagram, which a viewer uncovers move by move.
//!
//! On an even axis, the flights that a story is about would be slivers between long waits, and moves by hand would
//! fall on one spot. So the axis has its own clock, whose times are *positions*. It counts in *flights*, the usual
//! travel time of a message with news:
//!
//! - Time runs evenly while such a message travels.
//! - A longer *wait* shrinks to two flights, and the axis has a *break* there.
//! - A stop and a move by hand add half a flight.

use alloc::vec::Vec;

use raft_core::{Note, ServerId, Term, Time, compact};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, Trip, What};
use raft_sim_picture::stroke::Stroke;
use raft_sim_scenario::labels::Labelled;
use raft_sim_scenario::{MessageKind, Network};

use super::Excerpt;
use crate::intervals::Intervals;
use crate::storyboard::{Move, Walk};

/// The most events of a story. A diagram could not show more, and the page simulates them in one frame.
const MAX_EVENTS: usize = 10_000;

/// The length of a flight in a story without one.
const DEFAULT_FLIGHT: Time = Time::millis(20);

/// The number of flights to which a wait shrinks. A message that is held for longer counts as a wait, too.
const MAX_WAIT_FLIGHTS: u64 = 2;

/// A story with the positions of its events.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Chronicle {
    /// The records, with the times of the run.
    pub records: Vec<Record>,
    /// The messages in the order of their ends, and then those that are still in flight at the story's end.
    pub messages: Vec<Passage>,
    /// The states, partitions and requests, with positions as their times.
    pub lanes: Intervals,
    /// The position, the server and the term of each new leader.
    pub leaders: Vec<(Time, ServerId, Term)>,
    /// The position and the time of the beginning and of each stop.
    pub stops: Vec<(Time, Time)>,
    /// The position of the middle of each wait that has shrunk.
    pub breaks: Vec<Time>,
    start: Walk,
    end: Walk,
    steps: Vec<Step>,
}

/// The way of a message.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Passage {
    /// The message, with the time of the run at which it is sent.
    pub trip: Trip,
    /// The position at which it is sent.
    pub leaves: Time,
    /// Its end; `None` if it is still in flight when the story ends.
    pub end: Option<PassageEnd>,
    /// True unless it is routine, such as a heartbeat that changes nothing.
    pub has_news: bool,
}

/// The arrival or the loss of a message.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct PassageEnd {
    /// The time of the run.
    pub at: Time,
    /// The position.
    pub position: Time,
    /// True if the message is lost.
    pub is_lost: bool,
}

/// A move on the axis.
#[derive(Clone, Copy, Debug, Default)]
struct Step {
    at: Time,
    position: Time,
    /// The position at which the story rests after the move.
    rest: Time,
    /// The number of events up to and including the move, and the same for the records and the sent messages.
    events: u64,
    records: usize,
    messages: u64,
    /// The index of the stop that the move reaches.
    stop: Option<usize>,
}

impl Chronicle {
    /// Simulates a story; `None` if it is too long.
    pub fn of(story: &Labelled) -> Option<Chronicle> {
        let (start, moves, end) = Excerpt::moves_of_story(story, MAX_EVENTS)?;
        let world = start.world();
        let first = Step { at: world.now(), events: world.events(), messages: world.flights_sent(), ..Step::default() };
        let leaders = world.servers().iter().filter(|server| server.leads());

        let mut chronicle = Chronicle {
            records: Vec::new(),
            messages: Vec::new(),
            lanes: Intervals::starting_at(world, Time::ZERO),
            leaders: leaders.map(|leader| (Time::ZERO, leader.id, leader.term())).collect(),
            stops: Vec::from([(Time::ZERO, world.now())]),
            breaks: Vec::new(),
            steps: Vec::from([first]),
            start,
            end,
        };
        chronicle.lay_out(&moves);
        for (index, step) in moves.into_iter().enumerate() {
            chronicle.add_records(step.records, chronicle.steps[index + 1].position);
        }

        let in_flight = chronicle.end.world().flights().into_iter().map(|flight| flight.trip());
        let has_news = |trip: &Trip| !is_periodic(trip.kind) || trip.gist.first().is_some();
        let in_flight: Vec<Passage> = in_flight.map(|trip| chronicle.passage(trip, None, has_news(&trip))).collect();
        chronicle.messages.extend(in_flight);
        Some(chronicle)
    }

    /// Gives each move its position.
    fn lay_out(&mut self, moves: &[Move]) {
        let is_manual = self.end.world().settings().network() == Network::Manual;
        let first = self.steps[0];
        let news = news(moves);
        let flight = usual_flight(&news);
        let pause = Time(flight.0 / 2 + 1);
        let max_wait = Time(flight.0 * MAX_WAIT_FLIGHTS);
        // A story can open at a stop.
        self.steps[0].rest = pause;

        let mut busy_until = first.at;
        let mut wait = first.at..first.at;
        for (index, step) in moves.iter().enumerate() {
            let before = self.steps[index];
            let mut elapsed = step.at.since(before.at);
            if step.at > busy_until {
                if step.at > wait.end {
                    wait = before.at..end_of_wait(&moves[index..], &news);
                    if wait.end.since(wait.start) > max_wait + pause {
                        self.breaks.push(before.rest + Time(max_wait.0 / 2));
                    }
                }
                elapsed = elapsed.min(share_of(elapsed, wait.end.since(wait.start), max_wait));
            }

            let is_action = step.line.is_some() && !step.is_remark && !step.records.is_empty();
            let is_by_hand = is_action && (is_manual || ended_trips(step).next().is_some());
            // Each move has a position of its own, so that a position tells which moves are past.
            let position = before.rest + elapsed + if is_by_hand { pause } else { Time(1) };
            if step.stop.is_some() {
                self.stops.push((position, step.at));
            }

            self.steps.push(Step {
                at: step.at,
                position,
                rest: if step.stop.is_some() { position + pause } else { position },
                events: step.records.last().map_or(before.events, |record| record.event),
                records: before.records + step.records.len(),
                messages: step.sent.end - 1,
                stop: step.stop,
            });
            for (_, flight) in sent_by(step, &news) {
                busy_until = busy_until.max(step.at + max_wait.min(*flight));
            }
        }
    }

    fn add_records(&mut self, records: Vec<Record>, position: Time) {
        for record in &records {
            self.lanes.read(&Record { at: position, ..record.clone() });
            if let What::Decided(server, Note::Leads { term, .. }) = record.what {
                self.leaders.push((position, server, term));
            }
            if let Some((trip, is_lost)) = record.what.ended_trip() {
                let end = PassageEnd { at: record.at, position, is_lost };
                self.messages.push(self.passage(*trip, Some(end), has_news(trip, is_lost, &records)));
            }
        }
        self.records.extend(records);
    }

    fn passage(&self, trip: Trip, end: Option<PassageEnd>, has_news: bool) -> Passage {
        let sender = self.steps.partition_point(|step| step.messages < trip.id);
        Passage { trip, leaves: self.steps.get(sender).map_or(self.length(), |step| step.position), end, has_news }
    }

    /// Returns the world at the beginning.
    pub fn first_world(&self) -> &World {
        self.start.world()
    }

    /// Returns true if the story begins or ends under a load.
    pub fn has_load(&self) -> bool {
        [&self.start, &self.end].iter().any(|walk| walk.world().settings().all().load > 0)
    }

    /// Returns the length of the axis.
    pub fn length(&self) -> Time {
        self.steps.last().map_or(Time::ZERO, |last| last.rest)
    }

    /// Returns the number of past moves at a position of the same story.
    pub fn moves_at(&self, walk: &Walk) -> usize {
        let moves = walk.moves_made().saturating_sub(self.start.moves_made());
        (moves as usize).min(self.steps.len() - 1)
    }

    /// Returns the number of past moves at the stop with an index.
    pub fn moves_until_stop(&self, index: usize) -> usize {
        self.steps.iter().position(|step| step.stop == Some(index)).unwrap_or(0)
    }

    /// Returns the number of past moves in a world between two events; `None` after the story's end.
    pub fn moves_in(&self, world: &World) -> Option<usize> {
        let is_over = world.events() > self.end.world().events();
        let is_past = |step: &Step| step.events <= world.events() && step.at <= world.now();
        (!is_over).then(|| self.steps.partition_point(is_past).saturating_sub(1))
    }

    /// Returns the records of the first moves.
    pub fn records_of(&self, moves: usize) -> &[Record] {
        &self.records[..self.steps[moves].records]
    }

    /// Returns the position of a time that lies between a number of moves and the next one.
    pub fn position(&self, moves: usize, now: Time) -> Time {
        let last = self.steps[moves];
        let Some(next) = self.steps.get(moves + 1) else { return last.rest };
        // The next move itself is still to come.
        let distance = next.position.since(last.rest + Time(1));
        last.rest + share_of(now.min(next.at).since(last.at), next.at.since(last.at), distance)
    }

    /// Returns the position of the first move at a time.
    pub fn position_of(&self, time: Time) -> Time {
        let index = self.steps.partition_point(|step| step.at < time);
        self.steps.get(index).map_or(self.length(), |step| step.position)
    }
}

fn ended_trips(step: &Move) -> impl Iterator<Item = (&Trip, bool)> {
    step.records.iter().filter_map(|record| record.what.ended_trip())
}

/// Returns true for the kinds of messages that a leader and its followers exchange for ever.
fn is_periodic(kind: MessageKind) -> bool {
    use MessageKind::*;
    matches!(kind, Heartbeat | HeartbeatReply | Append | AppendReply | Stream | StreamAck)
}

/// Returns false for a periodic message that changes nothing. `records` are those of the move in which it ends.
fn has_news(trip: &Trip, is_lost: bool, records: &[Record]) -> bool {
    if is_lost {
        return matches!(Stroke::of(trip.kind), Stroke::Vote | Stroke::Client);
    }

    let changes_receiver = |record: &Record| {
        use Note::*;
        let What::Decided(_, note) = &record.what else { return false };
        let changes_role = matches!(note, StepsDown { .. } | Follows { .. } | AdoptsTerm { .. });
        let changes_log = matches!(note, Stores { .. } | RefusesAppend { .. } | LearnsCommit { .. });
        changes_role || changes_log || matches!(note, Matches { .. } | Backtracks { .. } | AnswersRead { .. })
    };
    !is_periodic(trip.kind) || records.iter().any(changes_receiver)
}

/// Returns the number and the travel time of each message with news, sorted by the number.
fn news(moves: &[Move]) -> Vec<(u64, Time)> {
    let mut news = Vec::new();
    for step in moves {
        let with_news = ended_trips(step).filter(|(trip, is_lost)| has_news(trip, *is_lost, &step.records));
        news.extend(with_news.map(|(trip, _)| (trip.id, step.at.since(trip.sent))));
    }
    compact::sort_by_key(&mut news, |(id, _)| *id);
    news
}

/// Returns the median of the travel times that are not zero.
fn usual_flight(news: &[(u64, Time)]) -> Time {
    let mut flights: Vec<u64> = news.iter().map(|(_, flight)| flight.0).filter(|flight| *flight > 0).collect();
    compact::sort_by_key(&mut flights, |flight| *flight);
    flights.get(flights.len() / 2).map_or(DEFAULT_FLIGHT, |median| Time(*median))
}

fn sent_by<'n>(step: &Move, news: &'n [(u64, Time)]) -> &'n [(u64, Time)] {
    let index_of = |id: u64| news.partition_point(|(other, _)| *other < id);
    &news[index_of(step.sent.start)..index_of(step.sent.end)]
}

/// Returns the time of the first of these moves that ends a wait: an action, a stop, or the sending of news.
fn end_of_wait(moves: &[Move], news: &[(u64, Time)]) -> Time {
    let is_notable = |step: &&Move| {
        step.stop.is_some() || (step.line.is_some() && !step.is_remark) || !sent_by(step, news).is_empty()
    };
    moves.iter().find(is_notable).or(moves.last()).map_or(Time::ZERO, |step| step.at)
}

/// Returns `length × part / whole`, and 0 for an empty whole.
fn share_of(part: Time, whole: Time, length: Time) -> Time {
    Time((u128::from(length.0) * u128::from(part.0) / u128::from(whole.0.max(1))) as u64)
}

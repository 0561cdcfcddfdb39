//! Builds the [`Schedule`] of the viewer's animation from one stop of a story to the next.
//!
//! Each *move* (an event, an action or a delivery) adds these *cues*, which are spans of real time:
//!
//! 1. the pause that the previous move still needs;
//! 2. the simulated time before the move;
//! 3. the move itself, if it is an action to watch.
//!
//! Most of the time goes to *news*: actions, and messages that change their receiver. At the end, the less important
//! cues shrink to fit their limits. All lengths are real seconds.

use std::ops::Range;

use raft_core::{Note, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::network::Loss;
use raft_sim_explain::storyboard::{Line, Move};

use super::{Cue, DELIVERY, Leg, LegKind, PAUSE, Scales, Schedule, Tempo};
use crate::state::playback::auto_pace::news;

/// The flight of a message with news.
const FLIGHT: f64 = 1.0;

/// The pause in which the rows slide to their places, after links were cut or healed.
const SLIDE: f64 = 0.75;

/// The time between two deliveries whose messages travel together.
const STAGGER: f64 = 0.14;

/// The real seconds for a simulated second without news.
const QUIET_PACE: f64 = 8.0;

/// The time before a stop in which news is never hurried.
const UNHURRIED_NEWS: f64 = 9.0;

/// The most time for the news before that.
const MAX_EARLY_NEWS: f64 = 5.0;

/// The most time for the slides between two stops.
const MAX_SLIDES: f64 = 3.0 * SLIDE;

/// The most time for the quiet parts between two stops. The time for news is subtracted from it.
const MAX_QUIET: f64 = 3.0;

/// The time that the quiet parts may take however much news there is.
const RESERVED_QUIET: f64 = 1.0;

/// The cues of the moves so far, at their full length.
#[derive(Clone, Debug, Default)]
pub struct ScheduleBuilder {
    schedule: Schedule,
    /// The messages of the latest campaign or write, which are worth watching even if they will be lost.
    broadcast: Range<u64>,
    /// The shortest flight among the messages that are under way and worth watching.
    shortest_flight: Option<Time>,
    /// True if the last move has cut or healed links.
    needs_slide: bool,
    /// True if the last move has yet to get its pause.
    needs_pause: bool,
    wave: Option<Wave>,
}

/// Consecutive deliveries by one line of the scenario, whose messages travel together.
#[derive(Clone, Copy, Debug)]
struct Wave {
    line: Option<Line>,
    /// The id of the first message that the wave has caused. A reply must not travel together with its request.
    first_caused: u64,
}

impl ScheduleBuilder {
    /// Starts at the world of a stop.
    pub fn new(world: &World) -> ScheduleBuilder {
        let schedule = Schedule { start: world.now(), ..Schedule::default() };
        let mut builder = ScheduleBuilder { schedule, ..ScheduleBuilder::default() };
        builder.update_shortest_flight(world);
        builder
    }

    /// Adds a move, which has led to this world.
    pub fn add(&mut self, next_move: &Move, world: &World) {
        // Changes of links at one time share one slide.
        let changes_links = next_move.records.iter().any(changes_links);
        if changes_links && next_move.at == self.now() {
            self.needs_slide = false;
        }

        let delivered = delivery(next_move);
        let joins_wave = match (self.wave, delivered) {
            (Some(wave), Some(id)) => wave.line == next_move.line && id < wave.first_caused,
            _ => false,
        };
        if !joins_wave {
            self.add_pending_pause();
            self.wave =
                delivered.is_some().then_some(Wave { line: next_move.line, first_caused: next_move.sent.start });
        }

        self.add_wait_until(next_move.at);

        if changes_links {
            self.needs_slide = true;
        } else if is_visible_action(next_move) {
            self.add_action(next_move, delivered, joins_wave);
            // An action needs a pause to be noticed, unless it sends messages whose flight takes time anyway.
            self.needs_pause =
                !news(world).any(|flight| next_move.sent.contains(&flight.id) && flight.due > next_move.at);
        }
        // `Reader::animate` makes one move for each marked cue, so each move must mark exactly one.
        self.schedule.cues.last_mut().expect("each move adds a cue").has_move = true;

        // The messages that are now under way set the speed of the next wait.
        if world.settings().all().load == 0 && next_move.records.iter().any(starts_broadcast) {
            self.broadcast = next_move.sent.clone();
        }
        self.update_shortest_flight(world);
    }

    fn add_pending_pause(&mut self) {
        if std::mem::take(&mut self.needs_slide) {
            self.push(Tempo::Slide, SLIDE, self.now());
        }
        if std::mem::take(&mut self.needs_pause) {
            self.push(Tempo::News, PAUSE, self.now());
        }
    }

    fn add_wait_until(&mut self, until: Time) {
        let simulated_micros = until.since(self.now()).0 as f64;
        match self.shortest_flight {
            Some(flight) => self.push(Tempo::News, FLIGHT * simulated_micros / flight.0.max(1) as f64, until),
            None => self.push(Tempo::Quiet, QUIET_PACE * simulated_micros / 1e6, until),
        }
    }

    /// Adds the cue of an action, and the motion of the messages that it delivers and sends.
    fn add_action(&mut self, next_move: &Move, delivered: Option<u64>, joins_wave: bool) {
        let length = match delivered {
            Some(_) if joins_wave => STAGGER,
            Some(_) => DELIVERY,
            None => 0.0,
        };
        self.push(Tempo::News, length, next_move.at);

        let cue = self.schedule.cues.len() - 1;
        if let Some(id) = delivered {
            self.schedule.legs.push(Leg { messages: id..id + 1, cue, kind: LegKind::Arrival });
        }
        self.schedule.legs.push(Leg { messages: next_move.sent.clone(), cue, kind: LegKind::Departure });
    }

    fn update_shortest_flight(&mut self, world: &World) {
        let broadcast = world.arrivals().filter(|flight| self.broadcast.contains(&flight.id) && !flight.waited);
        self.shortest_flight = news(world).chain(broadcast).map(|flight| flight.due.since(flight.sent)).min();
    }

    /// Shrinks the cues to fit their limits, and sets the real time at which each ends.
    pub fn finish(mut self) -> Schedule {
        self.add_pending_pause();
        let mut schedule = self.schedule;

        // Count back from the stop, because the news just before it keeps its full length.
        let mut news_length = 0.0;
        for cue in schedule.cues.iter_mut().rev().filter(|cue| cue.tempo == Tempo::News) {
            news_length += cue.length;
            if news_length > UNHURRIED_NEWS {
                cue.tempo = Tempo::EarlyNews;
            }
        }

        let total = |tempo| schedule.cues.iter().filter(|cue| cue.tempo == tempo).map(|cue| cue.length).sum::<f64>();
        schedule.scales = Scales {
            quiet: scale_to_fit(total(Tempo::Quiet), (MAX_QUIET - news_length).max(RESERVED_QUIET)),
            slide: scale_to_fit(total(Tempo::Slide), MAX_SLIDES),
            early_news: scale_to_fit(total(Tempo::EarlyNews), MAX_EARLY_NEWS),
        };

        let mut clock = 0.0;
        for cue in &mut schedule.cues {
            cue.length *= schedule.scales.of(cue.tempo);
            clock += cue.length;
            cue.ends = clock;
        }
        schedule
    }

    fn push(&mut self, tempo: Tempo, length: f64, until: Time) {
        self.schedule.cues.push(Cue { tempo, length, ends: 0.0, until, has_move: false });
    }

    fn now(&self) -> Time {
        self.schedule.cues.last().map_or(self.schedule.start, |cue| cue.until)
    }
}

/// Returns the message that a line of the script brings to its receiver.
fn delivery(next_move: &Move) -> Option<u64> {
    match &next_move.records.first()?.what {
        // A move without a line is an event of the network, whose flight takes simulated time.
        _ if next_move.line.is_none() => None,
        What::Lost(_, Loss::Dropped) => None,
        What::Arrived(trip) | What::Lost(trip, _) | What::Waits(trip) | What::WaitsForDisk(trip) => Some(trip.id),
        _ => None,
    }
}

/// Returns true for an action of the scenario that changes the picture, unlike a text or a setting.
fn is_visible_action(next_move: &Move) -> bool {
    let is_action = next_move.line.is_some() && !next_move.is_remark;
    is_action
        && next_move
            .records
            .iter()
            .any(|record| !matches!(record.what, What::Changed(_) | What::StartsHolding(_) | What::StopsHolding(_)))
}

fn changes_links(record: &Record) -> bool {
    matches!(record.what, What::Cut(_) | What::Partitioned(_) | What::Healed(_))
}

fn starts_broadcast(record: &Record) -> bool {
    matches!(record.what, What::Decided(_, Note::Campaigns { .. } | Note::AppendsCommand { .. }))
}

fn scale_to_fit(length: f64, max_length: f64) -> f64 {
    if length > max_length { max_length / length } else { 1.0 }
}

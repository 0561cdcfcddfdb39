//! The real times of the moves between two stops.
//!
//! A scripted delivery takes no simulated time, and a wait can take minutes. So each move gets the time that an eye
//! needs for it, and the whole stretch is then fitted into a few seconds. All lengths are real seconds.

use std::ops::Range;

use raft_core::Time;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::What;
use raft_sim_engine::world::network::Loss;
use raft_sim_explain::storyboard::{Line, Move};
use raft_sim_picture::Moment;

use super::auto_pace::news;

/// The flight of a message with news.
const FLIGHT: f64 = 1.1;

/// The pause after an action. A message of a manual network needs it for each half of its way.
const PAUSE: f64 = FLIGHT / 2.0;

/// The time between two deliveries whose messages travel together.
const STAGGER: f64 = 0.14;

/// The real seconds for a simulated second without news.
const QUIET_PACE: f64 = 8.0;

/// The most time for the news of a stretch.
const MAX_NEWS: f64 = 6.5;

/// The most time for the rest: beside many news, and without any.
const MAX_QUIET: (f64, f64) = (1.0, 3.0);

/// The share of its time that an opening election keeps if the first stop is about something later.
const OPENING_SHARE: f64 = 0.4;

/// The number of legs before and after the present one that can be under way.
const NEAR_LEGS: usize = 64;

/// The importance of a time span. Spans of one tempo shrink by the same factor.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Tempo {
    Quiet,
    Opening,
    News,
}

/// A span of real time, which can end with a move.
#[derive(Clone, Copy, Debug)]
pub(super) struct Cue {
    tempo: Tempo,
    length: f64,
    /// The real time at its end.
    pub ends: f64,
    /// The simulated time at its end.
    until: Time,
    pub has_move: bool,
}

/// Half the way of messages that the script delivers: from the sender to where they wait, or on to the receiver.
#[derive(Clone, Debug)]
struct Leg {
    messages: Range<u64>,
    /// The cue whose move sends or delivers them.
    cue: usize,
    is_arrival: bool,
}

/// The timing of one stretch.
#[derive(Clone, Debug, Default)]
pub(super) struct Schedule {
    start: Time,
    pub cues: Vec<Cue>,
    legs: Vec<Leg>,
    /// The factor of each tempo.
    scales: [f64; 3],
}

impl Schedule {
    pub fn length(&self) -> f64 {
        self.cues.last().map_or(0.0, |cue| cue.ends)
    }

    /// Returns true if more happens than heartbeats.
    pub fn has_news(&self) -> bool {
        self.cues.iter().any(|cue| cue.tempo != Tempo::Quiet && cue.length > 0.0)
    }

    /// Returns the simulated time at a real time inside a cue.
    pub fn time_at(&self, index: usize, clock: f64) -> Time {
        let Cue { ends, length, until, .. } = self.cues[index];
        let from = index.checked_sub(1).map_or(self.start, |before| self.cues[before].until);
        let share = if clock < ends { 1.0 - (ends - clock) / length } else { 1.0 };
        from + Time((until.since(from).0 as f64 * share) as u64)
    }

    /// Moves the messages that travel while the simulated time stands still.
    pub fn place_messages(&self, moment: &mut Moment<'_>, index: usize, clock: f64) {
        let first = self.legs.partition_point(|leg| leg.cue < index).saturating_sub(NEAR_LEGS);
        for leg in self.legs[first..].iter().take(2 * NEAR_LEGS) {
            let cue = self.cues[leg.cue];
            let distance = (cue.ends - clock).abs() / (PAUSE * self.scales[cue.tempo as usize]);
            // A message that goes on in a moment does not look held in between.
            let is_near = distance < if leg.is_arrival { 2.0 } else { 1.0 };
            let distance = distance.min(1.0);
            for message in moment.messages.iter_mut().filter(|it| is_near && leg.messages.contains(&it.id)) {
                message.share =
                    if leg.is_arrival { 1.0 - (1.0 - message.share) * distance } else { message.share * distance };
                message.is_held = false;
            }
        }
    }
}

/// A schedule in the making.
#[derive(Clone, Debug, Default)]
pub(super) struct Draft {
    schedule: Schedule,
    /// True until the first leader, if no stop comes before it.
    is_opening: bool,
    /// The shortest flight of the messages with news, before the next move.
    flight: Option<Time>,
    /// True if the last move has yet to get its pause.
    needs_pause: bool,
    /// The line of the latest deliveries, and the first message that they have caused. Older ones travel with them.
    wave: Option<(Option<Line>, u64)>,
}

impl Draft {
    pub fn new(world: &World, is_first: bool) -> Draft {
        let schedule = Schedule { start: world.now(), ..Schedule::default() };
        let mut draft = Draft { schedule, is_opening: is_first, ..Draft::default() };
        draft.observe(world);
        draft
    }

    /// Adds a move, which has led to this world.
    pub fn add(&mut self, step: &Move, world: &World) {
        let delivered = delivery(step);
        let joins_wave = self.wave.zip(delivered).is_some_and(|((line, caused), id)| line == step.line && id < caused);
        if !joins_wave {
            self.add_pending_pause();
            self.wave = delivered.map(|_| (step.line, step.sent.start));
        }
        let passed = step.at.since(self.now()).0 as f64;
        match self.flight {
            Some(flight) => self.push(self.news(), FLIGHT * passed / flight.0.max(1) as f64, step.at),
            None => self.push(Tempo::Quiet, QUIET_PACE * passed / 1e6, step.at),
        }
        let is_visible = |what: &What| !matches!(what, What::Changed(_) | What::HoldRule(_));
        if step.line.is_some() && !step.is_remark && step.records.iter().any(|record| is_visible(&record.what)) {
            self.push(self.news(), delivered.map_or(0.0, |_| if joins_wave { STAGGER } else { PAUSE }), step.at);
            let cue = self.schedule.cues.len() - 1;
            self.schedule.legs.extend(delivered.map(|id| Leg { messages: id..id + 1, cue, is_arrival: true }));
            self.schedule.legs.push(Leg { messages: step.sent.clone(), cue, is_arrival: false });
            // The flight of its messages shows an action well enough.
            self.needs_pause = !news(world).any(|flight| step.sent.contains(&flight.id) && flight.due > step.at);
        }
        self.schedule.cues.last_mut().expect("each move adds a cue").has_move = true;
        self.observe(world);
    }

    /// Fits the stretch into its time.
    pub fn finish(mut self) -> Schedule {
        self.add_pending_pause();
        let mut schedule = self.schedule;
        let total = |tempo| schedule.cues.iter().filter(|cue| cue.tempo == tempo).map(|cue| cue.length).sum::<f64>();
        let haste = if total(Tempo::News) > 2.0 * FLIGHT { OPENING_SHARE } else { 1.0 };
        let news = total(Tempo::Opening) * haste + total(Tempo::News);
        let fit = |length: f64, most: f64| if length > most { most / length } else { 1.0 };
        let quiet = fit(total(Tempo::Quiet), (MAX_QUIET.1 - news).max(MAX_QUIET.0));
        schedule.scales = [quiet, haste * fit(news, MAX_NEWS), fit(news, MAX_NEWS)];
        let mut clock = 0.0;
        for cue in &mut schedule.cues {
            cue.length *= schedule.scales[cue.tempo as usize];
            clock += cue.length;
            cue.ends = clock;
        }
        schedule
    }

    fn observe(&mut self, world: &World) {
        self.is_opening &= world.leader().is_none();
        self.flight = news(world).map(|flight| flight.due.since(flight.sent)).min();
    }

    fn add_pending_pause(&mut self) {
        if std::mem::take(&mut self.needs_pause) {
            self.push(self.news(), PAUSE, self.now());
        }
    }

    fn push(&mut self, tempo: Tempo, length: f64, until: Time) {
        self.schedule.cues.push(Cue { tempo, length, ends: 0.0, until, has_move: false });
    }

    fn news(&self) -> Tempo {
        if self.is_opening { Tempo::Opening } else { Tempo::News }
    }

    fn now(&self) -> Time {
        self.schedule.cues.last().map_or(self.schedule.start, |cue| cue.until)
    }
}

/// Returns the message that a line of the script brings to its receiver.
fn delivery(step: &Move) -> Option<u64> {
    match &step.line.and(step.records.first())?.what {
        What::Lost(_, Loss::Dropped) => None,
        What::Arrived(trip) | What::Lost(trip, _) | What::Waits(trip) | What::WaitsForDisk(trip) => Some(trip.id),
        _ => None,
    }
}

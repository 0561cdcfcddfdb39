//! The timing of the viewer's animation for one *stretch*: the way from one stop of a story to the next.
//!
//! Simulated time is a poor guide: a scripted delivery takes none, and a wait can take minutes. So each *move* (an
//! event, an action or a delivery) gets the time that the eye needs for it, and a long stretch hurries through its
//! beginning. Most of the time goes to *news*: actions, and messages that change their receiver. All lengths are real
//! seconds.

use std::ops::Range;

use raft_core::{Note, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::network::Loss;
use raft_sim_explain::storyboard::{Line, Move};
use raft_sim_picture::Moment;

use super::auto_pace::news;

/// The flight of a message with news.
const FLIGHT: f64 = 1.0;

/// The pause after an action. In it, a message of a manual network travels to where it waits.
const PAUSE: f64 = 0.7;

/// The rest of this message's way, when the script delivers it.
const DELIVERY: f64 = 0.35;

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

/// The most time for the slides of a stretch.
const MAX_SLIDES: f64 = 3.0 * SLIDE;

/// The most time for the quiet parts of a stretch. The time for news is subtracted from it.
const MAX_QUIET: f64 = 3.0;

/// The time that the quiet parts may take however much news there is.
const RESERVED_QUIET: f64 = 1.0;

/// The number of legs before and after the present one that can be under way.
const NEAR_LEGS: usize = 64;

/// The importance of a time span. Spans of one tempo shrink by the same factor.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Tempo {
    /// Only timers run and heartbeats travel.
    Quiet,
    /// The rows slide, and the messages wait.
    Slide,
    /// News long before the stop.
    EarlyNews,
    /// Any other news.
    News,
}

/// The factors by which the spans of each tempo have shrunk.
#[derive(Clone, Copy, Debug, Default)]
struct Scales {
    quiet: f64,
    slide: f64,
    early_news: f64,
}

impl Scales {
    fn of(self, tempo: Tempo) -> f64 {
        match tempo {
            Tempo::Quiet => self.quiet,
            Tempo::Slide => self.slide,
            Tempo::EarlyNews => self.early_news,
            Tempo::News => 1.0,
        }
    }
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
    /// True if the next move of the story happens at its end.
    pub has_move: bool,
}

/// A part of the way of messages that the script delivers: from the sender to where they wait, or on to the receiver.
#[derive(Clone, Debug)]
struct Leg {
    /// The ids of the messages.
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
    scales: Scales,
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

    /// Moves the messages that travel while no simulated time passes. `index` is the current cue, and the `share` of a
    /// message is the part of its way that it has covered.
    pub fn place_messages(&self, moment: &mut Moment<'_>, index: usize, clock: f64) {
        let first = self.legs.partition_point(|leg| leg.cue < index).saturating_sub(NEAR_LEGS);
        for leg in self.legs[first..].iter().take(2 * NEAR_LEGS) {
            let cue = self.cues[leg.cue];
            let length = if leg.is_arrival { DELIVERY } else { PAUSE };
            // The time since the sending, or until the arrival, in lengths of a leg.
            let distance = (cue.ends - clock).abs() / (length * self.scales.of(cue.tempo));
            // An arrival counts earlier, so that a message does not look held just before it travels on.
            let reach = if leg.is_arrival { (PAUSE + DELIVERY) / DELIVERY } else { 1.0 };
            let is_near = distance < reach;
            if !is_near {
                continue;
            }
            let distance = distance.min(1.0);
            for message in moment.messages.iter_mut().filter(|it| leg.messages.contains(&it.id)) {
                let link = message.from.server().zip(message.to.server());
                if leg.is_arrival && message.is_held && link.is_some_and(|link| moment.cuts.contains(&link)) {
                    message.cut_at = Some(message.share);
                }
                message.share =
                    if leg.is_arrival { 1.0 - (1.0 - message.share) * distance } else { message.share * distance };
                message.is_held = false;
            }
        }
    }
}

/// The builder of a [`Schedule`].
#[derive(Clone, Debug, Default)]
pub(super) struct Draft {
    schedule: Schedule,
    /// The messages of the latest campaign or write, which are worth watching even if they will be lost.
    broadcast: Range<u64>,
    /// True if the last move has cut or healed links.
    needs_slide: bool,
    /// The shortest flight of the messages with news, before the next move.
    flight: Option<Time>,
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

impl Draft {
    /// Starts a stretch at a stop.
    pub fn new(world: &World) -> Draft {
        let schedule = Schedule { start: world.now(), ..Schedule::default() };
        let mut draft = Draft { schedule, ..Draft::default() };
        draft.observe(world);
        draft
    }

    /// Adds a move, which has led to this world.
    pub fn add(&mut self, step: &Move, world: &World) {
        let delivered = delivery(step);
        let joins_wave = match (self.wave, delivered) {
            (Some(wave), Some(id)) => wave.line == step.line && id < wave.first_caused,
            _ => false,
        };
        let changes_links = step.records.iter().any(changes_links);
        // Changes of links at one time share one slide.
        if changes_links && step.at == self.now() {
            self.needs_slide = false;
        }
        if !joins_wave {
            self.add_pending_pause();
            self.wave = delivered.is_some().then_some(Wave { line: step.line, first_caused: step.sent.start });
        }
        // One cue for the simulated time before the move, and a second one if the move is an action to watch.
        let passed = step.at.since(self.now()).0 as f64;
        match self.flight {
            Some(flight) => self.push(Tempo::News, FLIGHT * passed / flight.0.max(1) as f64, step.at),
            None => self.push(Tempo::Quiet, QUIET_PACE * passed / 1e6, step.at),
        }
        if changes_links {
            self.needs_slide = true;
        } else if is_visible_action(step) {
            let length = match delivered {
                Some(_) if joins_wave => STAGGER,
                Some(_) => DELIVERY,
                None => 0.0,
            };
            self.push(Tempo::News, length, step.at);
            let cue = self.schedule.cues.len() - 1;
            if let Some(id) = delivered {
                self.schedule.legs.push(Leg { messages: id..id + 1, cue, is_arrival: true });
            }
            self.schedule.legs.push(Leg { messages: step.sent.clone(), cue, is_arrival: false });
            // An action needs a pause to be noticed, unless it sends messages whose flight takes time anyway.
            self.needs_pause = !news(world).any(|flight| step.sent.contains(&flight.id) && flight.due > step.at);
        }
        self.schedule.cues.last_mut().expect("each move adds a cue").has_move = true;
        if world.settings().all().load == 0 && step.records.iter().any(starts_broadcast) {
            self.broadcast = step.sent.clone();
        }
        self.observe(world);
    }

    /// Fits the stretch into its time.
    pub fn finish(mut self) -> Schedule {
        self.add_pending_pause();
        let mut schedule = self.schedule;
        let mut news = 0.0;
        for cue in schedule.cues.iter_mut().rev().filter(|cue| cue.tempo == Tempo::News) {
            news += cue.length;
            if news > UNHURRIED_NEWS {
                cue.tempo = Tempo::EarlyNews;
            }
        }
        let total = |tempo| schedule.cues.iter().filter(|cue| cue.tempo == tempo).map(|cue| cue.length).sum::<f64>();
        schedule.scales = Scales {
            quiet: scale_to_fit(total(Tempo::Quiet), (MAX_QUIET - news).max(RESERVED_QUIET)),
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

    fn observe(&mut self, world: &World) {
        let broadcast = world.arrivals().filter(|flight| self.broadcast.contains(&flight.id) && !flight.waited);
        self.flight = news(world).chain(broadcast).map(|flight| flight.due.since(flight.sent)).min();
    }

    fn add_pending_pause(&mut self) {
        if std::mem::take(&mut self.needs_slide) {
            self.push(Tempo::Slide, SLIDE, self.now());
        }
        if std::mem::take(&mut self.needs_pause) {
            self.push(Tempo::News, PAUSE, self.now());
        }
    }

    fn push(&mut self, tempo: Tempo, length: f64, until: Time) {
        self.schedule.cues.push(Cue { tempo, length, ends: 0.0, until, has_move: false });
    }

    fn now(&self) -> Time {
        self.schedule.cues.last().map_or(self.schedule.start, |cue| cue.until)
    }
}

/// Returns the message that a line of the script brings to its receiver.
fn delivery(step: &Move) -> Option<u64> {
    match &step.records.first()?.what {
        // A move without a line is an event of the network, whose flight takes simulated time.
        _ if step.line.is_none() => None,
        What::Lost(_, Loss::Dropped) => None,
        What::Arrived(trip) | What::Lost(trip, _) | What::Waits(trip) | What::WaitsForDisk(trip) => Some(trip.id),
        _ => None,
    }
}

/// Returns true for an action of the scenario that changes the picture, unlike a text or a setting.
fn is_visible_action(step: &Move) -> bool {
    let is_action = step.line.is_some() && !step.is_remark;
    is_action && step.records.iter().any(|record| !matches!(record.what, What::Changed(_) | What::HoldRule(_)))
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

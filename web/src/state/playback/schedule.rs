//! The timing of the viewer's animation for one *stretch*: the way from one stop of a story to the next.
//!
//! Simulated time is a poor guide: a scripted delivery takes none, and a wait can take minutes. So a schedule is a list
//! of *cues*, which give each *move* (an event, an action or a delivery) the real time that the eye needs for it. Most
//! of the time goes to *news*: actions, and messages that change their receiver. All lengths are real seconds, and
//! `clock` is the real time since the start of the stretch.
//!
//! A message that the script delivers travels in two *legs*. Its *share* is the part of the way that it has covered:
//!
//! ```text
//! sender ── departure ──▶ waiting point ── arrival ──▶ receiver
//! share 0                                              share 1
//! ```

mod builder;

use std::ops::Range;

use raft_core::Time;
use raft_sim_picture::Moment;

pub(super) use builder::ScheduleBuilder;

/// The pause after an action. In it, a message of a manual network travels to where it waits.
const PAUSE: f64 = 0.7;

/// The rest of this message's way, when the script delivers it.
const DELIVERY: f64 = 0.35;

/// The number of legs before and after the present one that can be under way.
/// The bound limits the work of a frame in a long stretch.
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

/// The motion of messages to or from their waiting point.
#[derive(Clone, Debug)]
struct Leg {
    /// The ids of the messages.
    messages: Range<u64>,
    /// The cue whose move sends or delivers them.
    cue: usize,
    kind: LegKind,
}

#[derive(Clone, Copy, Debug)]
enum LegKind {
    /// Begins with the move, and takes [`PAUSE`].
    Departure,
    /// Ends with the move, and takes [`DELIVERY`].
    Arrival,
}

/// The timing of one stretch.
#[derive(Clone, Debug, Default)]
pub(super) struct Schedule {
    start: Time,
    pub cues: Vec<Cue>,
    /// Sorted by their cue.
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
        let progress = if clock < ends { 1.0 - (ends - clock) / length } else { 1.0 };
        from + Time((until.since(from).0 as f64 * progress) as u64)
    }

    /// Moves the messages that travel while no simulated time passes.
    pub fn place_messages(&self, moment: &mut Moment<'_>, current_cue: usize, clock: f64) {
        let first_leg = self.legs.partition_point(|leg| leg.cue < current_cue).saturating_sub(NEAR_LEGS);

        for leg in self.legs[first_leg..].iter().take(2 * NEAR_LEGS) {
            if let Some(distance) = self.distance_from_endpoint(leg, clock) {
                leg.place_messages(moment, distance);
            }
        }
    }

    /// Returns the position of a leg's messages, from 0 at their sender or receiver to 1 at their waiting point; `None`
    /// if the leg is not under way.
    fn distance_from_endpoint(&self, leg: &Leg, clock: f64) -> Option<f64> {
        let (leg_length, max_distance) = match leg.kind {
            LegKind::Departure => (PAUSE, 1.0),
            // An arrival counts from one pause earlier, so that a message does not look held just before it travels on.
            LegKind::Arrival => (DELIVERY, (PAUSE + DELIVERY) / DELIVERY),
        };

        let cue = self.cues[leg.cue];
        let time_from_move = (cue.ends - clock).abs();
        let distance = time_from_move / (leg_length * self.scales.of(cue.tempo));
        (distance < max_distance).then_some(distance.min(1.0))
    }
}

impl Leg {
    fn place_messages(&self, moment: &mut Moment<'_>, distance: f64) {
        for message in moment.messages.iter_mut().filter(|message| self.messages.contains(&message.id)) {
            // The moment has each of these messages at its waiting point.
            let waiting_point = message.share;
            match self.kind {
                LegKind::Departure => message.share = waiting_point * distance,
                LegKind::Arrival => {
                    // A message that has waited on a cut link will not arrive.
                    let link = message.from.server().zip(message.to.server());
                    if message.is_held && link.is_some_and(|link| moment.cuts.contains(&link)) {
                        message.cut_at = Some(waiting_point);
                    }
                    message.share = 1.0 - (1.0 - waiting_point) * distance;
                }
            }
            message.is_held = false;
        }
    }
}

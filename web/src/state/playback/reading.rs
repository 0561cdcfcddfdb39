//! The reading time of captions. The automatic pace looks ahead for the event that ends the present caption, and reaches
//! it only when the caption has been read.

use std::sync::Arc;

use raft_core::Time;
use raft_sim_engine::timeline::is_routine;
use raft_sim_engine::world::event_log::{Record, Trace, What};
use raft_sim_explain::situation::{self, Caption, Situation};
use raft_sim_scenario::{MessageKind, Scenario};

use super::Playback;

/// The shortest real time of a caption, in microseconds. It has a margin, because texts are drawn ten times a second.
pub(super) const MIN_READING_MICROS: u64 = 1_600_000;

/// The real time for each letter of an author's note: about 220 words a minute.
pub(super) const NOTE_MICROS_PER_LETTER: u64 = 48_000;

/// The same for the other captions, which come again and again, and say what the picture shows.
const MICROS_PER_LETTER: u64 = 28_000;

/// The maximum number of events that are simulated in advance in one frame.
const EVENTS_AHEAD: usize = 400;

/// The caption that the reader sees.
#[derive(Clone, Debug)]
pub(super) struct Reading {
    caption: Caption,
    /// The real time that it still has to stay.
    pub left: u64,
    /// The scenario and the first event for which `outlook` holds.
    since: (Arc<Scenario>, u64),
    outlook: Outlook,
}

/// The result of the simulation in advance.
#[derive(Clone, Copy, Debug)]
enum Outlook {
    /// This event ends the caption.
    Ends { event: u64, at: Time },
    /// The caption stays at least until this event.
    Stays { event: u64 },
    /// The future depends on a program that has not answered yet, or has no events.
    Unknown,
}

/// The furthest that a frame may go.
#[derive(Clone, Copy)]
pub(super) struct Limit {
    pub step: Time,
    pub last_event: u64,
}

impl Limit {
    pub const NONE: Limit = Limit { step: Time(u64::MAX), last_event: u64::MAX };
}

impl Playback {
    /// Returns the caption of the present moment.
    pub fn caption(&self) -> Caption {
        situation::caption(self.run(), self.past())
    }

    /// Returns true if the run waits for the reader at an event that also has a note.
    pub fn has_note_at_halt(&self) -> bool {
        let mut of_this_event = self.past().take_while(|record| record.event == self.world().events());
        self.waits.is_some() && of_this_event.any(|record| matches!(record.what, What::Says(_)))
    }

    /// Counts a frame as reading time, and returns how far the frame may go.
    pub(super) fn read_for(&mut self, real: u64) -> Limit {
        let (now, mut reading) = (self.now(), self.current_reading());
        let left = reading.left;
        reading.left = left.saturating_sub(real);
        match self.reading.insert(reading).outlook {
            Outlook::Ends { event, at } if left > real => {
                Limit { step: Time(at.since(now).0 * real / left), last_event: event - 1 }
            }
            Outlook::Ends { event, .. } | Outlook::Stays { event } => Limit { last_event: event, ..Limit::NONE },
            Outlook::Unknown => Limit::NONE,
        }
    }

    /// Shortens the time of a note that the reader has seen above a question or a stop.
    pub(super) fn count_note_as_read(&mut self) {
        if self.has_note_at_halt() {
            self.reading = Some(Reading { left: MIN_READING_MICROS, ..self.current_reading() });
        }
    }

    fn current_reading(&mut self) -> Reading {
        let (events, known) = (self.world().events(), self.reading.take());
        let holds = |Reading { since: (scenario, first), outlook, .. }: &Reading| match outlook {
            _ if !Arc::ptr_eq(scenario, self.scenario()) => false,
            Outlook::Ends { event, .. } => (*first..*event).contains(&events),
            // A frame that reached the end of the outlook would be shorter than the others.
            Outlook::Stays { event } => (*first..event - EVENTS_AHEAD as u64 / 2).contains(&events),
            Outlook::Unknown => false,
        };
        match known {
            Some(known) if holds(&known) => known,
            known => {
                let caption = self.caption();
                let left =
                    known.filter(|it| it.caption == caption).map_or_else(|| reading_time(&caption), |it| it.left);
                Reading { left, since: (self.scenario().clone(), events), outlook: self.outlook(&caption), caption }
            }
        }
    }

    fn outlook(&self, caption: &Caption) -> Outlook {
        let (mut run, mut trace, mut ahead) = (self.run().clone(), Trace::new(), Vec::new());
        for _ in 0..EVENTS_AHEAD {
            if !run.step(&mut trace) || run.world().question().is_some() {
                return Outlook::Unknown;
            }
            let records: Vec<Record> = trace.drain().collect();
            if !records.is_empty() && records.iter().all(changes_no_caption) {
                continue;
            }
            // The card of a halt replaces the caption.
            let halts = records.iter().any(|it| matches!(it.what, What::Stops(_) | What::Poses(_) | What::Violates(_)));
            ahead.extend(records.into_iter().filter(|record| !is_routine(&record.what)));
            if halts || situation::caption(&run, ahead.iter().rev().chain(self.past())) != *caption {
                return Outlook::Ends { event: run.world().events(), at: run.world().now() };
            }
        }
        Outlook::Stays { event: run.world().events() }
    }

    /// Returns the records until now without the routine ones, the latest first.
    fn past(&self) -> impl Iterator<Item = &Record> + Clone {
        self.history.listed[..self.history.current(self.record_count())].iter().rev().map(|item| &item.record)
    }
}

/// Returns true for the records of an idle cluster, which save the time to compose its caption again.
fn changes_no_caption(record: &Record) -> bool {
    match &record.what {
        What::Arrived(trip) => matches!(trip.kind, MessageKind::Heartbeat | MessageKind::HeartbeatReply),
        what => matches!(what, What::Heartbeats(_)),
    }
}

fn reading_time(caption: &Caption) -> u64 {
    let per_letter = if caption.situation == Situation::Note { NOTE_MICROS_PER_LETTER } else { MICROS_PER_LETTER };
    // A Chinese character has three bytes, and takes about as long to read as three letters.
    (caption.text.len() as u64 * per_letter).max(MIN_READING_MICROS)
}

#[cfg(test)]
mod tests;

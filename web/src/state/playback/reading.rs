//! The reading time of captions. A *caption* is the sentence under the picture: a `note` of the author, or a generated
//! description of what happens.
//!
//! The automatic pace looks ahead for the event that ends the present caption, and reaches it only when the user has
//! had time to read.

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

/// The caption that the user sees.
#[derive(Clone, Debug)]
pub(super) struct Reading {
    caption: Caption,
    /// The remaining reading time, in real microseconds.
    pub left: u64,
    /// The scenario for which `outlook` was computed.
    scenario: Arc<Scenario>,
    /// The event at which `outlook` was computed.
    first_event: u64,
    outlook: Outlook,
}

impl Reading {
    /// Returns true if the outlook still applies at this event.
    fn is_valid_at(&self, scenario: &Arc<Scenario>, current_event: u64) -> bool {
        let expiry = match self.outlook {
            Outlook::Ends { event, .. } => event,
            // Renew it halfway: a frame that reached the end of the outlook would be shorter than the others.
            Outlook::Stays { event } => event - EVENTS_AHEAD as u64 / 2,
            Outlook::Unknown => return false,
        };
        Arc::ptr_eq(&self.scenario, scenario) && (self.first_event..expiry).contains(&current_event)
    }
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
    /// The most simulated time that may pass.
    pub max_step: Option<Time>,
    /// The last event that may happen.
    pub last_event: Option<u64>,
}

impl Limit {
    pub const NONE: Limit = Limit { max_step: None, last_event: None };
}

impl Playback {
    /// Returns the caption of the present moment.
    pub fn caption(&self) -> Caption {
        if let Some(position) = self.timeline.open_step() {
            return situation::caption_inside_step(position, &mut self.past());
        }

        let mut caption = situation::caption(self.run(), self.past());
        if let Some(reruns) = self.reruns() {
            caption.text = reruns.caption();
        }
        caption
    }

    /// Returns true if the run waits for the user at an event that also has a note.
    pub fn has_note_at_halt(&self) -> bool {
        let mut of_this_event = self.past().take_while(|record| record.event == self.world().events());
        self.halt().is_some() && of_this_event.any(|record| matches!(record.what, What::Says(_)))
    }

    /// Counts a frame as reading time, and returns how far the frame may go.
    pub(super) fn read_for(&mut self, real_micros: u64) -> Limit {
        let mut reading = self.current_reading();
        let limit = match reading.outlook {
            Outlook::Ends { event, at } if reading.left > real_micros => {
                // Spread the way to the event evenly over the remaining reading time, so that the picture keeps moving.
                let max_step = Time(at.since(self.now()).0 * real_micros / reading.left);
                Limit { max_step: Some(max_step), last_event: Some(event - 1) }
            }
            // Going further could skip the next caption.
            Outlook::Ends { event, .. } | Outlook::Stays { event } => Limit { max_step: None, last_event: Some(event) },
            Outlook::Unknown => Limit::NONE,
        };

        reading.left = reading.left.saturating_sub(real_micros);
        self.reading = Some(reading);
        limit
    }

    /// Shortens the time of a note that the user has seen above a question or a stop.
    pub(super) fn count_note_as_read(&mut self) {
        if self.has_note_at_halt() {
            self.reading = Some(Reading { left: MIN_READING_MICROS, ..self.current_reading() });
        }
    }

    /// Takes the stored reading, and renews it if it is out of date. The caller stores it again.
    fn current_reading(&mut self) -> Reading {
        let event = self.world().events();
        let outdated = match self.reading.take() {
            Some(reading) if reading.is_valid_at(self.scenario(), event) => return reading,
            outdated => outdated,
        };

        let caption = self.caption();
        let left = match outdated {
            Some(reading) if caption.continues(&reading.caption) => reading.left,
            _ => reading_time(&caption),
        };
        let outlook = self.outlook(&caption);
        Reading { caption, left, scenario: self.scenario().clone(), first_event: event, outlook }
    }

    /// Simulates a copy of the run to find the event that ends this caption.
    fn outlook(&self, caption: &Caption) -> Outlook {
        let mut run = self.run().clone();
        let mut trace = Trace::new();
        let mut future_records = Vec::new();

        for _ in 0..EVENTS_AHEAD {
            if !run.step(&mut trace) || run.world().question().is_some() {
                return Outlook::Unknown;
            }

            let records: Vec<Record> = trace.drain().collect();
            if !records.is_empty() && records.iter().all(changes_no_caption) {
                continue;
            }

            // The card of a halt replaces the caption.
            let halts =
                records.iter().any(|record| matches!(record.what, What::Stops(_) | What::Poses(_) | What::Violates(_)));
            future_records.extend(records.into_iter().filter(|record| !is_routine(&record.what)));
            let latest_first = future_records.iter().rev().chain(self.past());
            if halts || !situation::caption(&run, latest_first).continues(caption) {
                return Outlook::Ends { event: run.world().events(), at: run.world().now() };
            }
        }
        Outlook::Stays { event: run.world().events() }
    }

    /// Returns the records until now without the routine ones, the latest first.
    fn past(&self) -> impl Iterator<Item = &Record> + Clone {
        let past_count = self.history.current(self.record_count());
        self.history.listed[..past_count].iter().rev().map(|item| &item.record)
    }
}

/// Returns true for the record of a heartbeat. Composing a caption is expensive, so the outlook skips these.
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

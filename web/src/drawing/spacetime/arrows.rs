//! Chooses the messages that get an arrow in the space-time diagram, and computes the ends of an arrow.

use core::ops::Range;

use raft_core::Time;
use raft_core::compact::SortedSet;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, Trip, What};
use raft_sim_engine::world::network::Flight;

use super::heartbeats::{Band, BandBuilder};
use super::{Frame, Stroke};
use crate::drawing::geometry::Point;

/// The number of messages above which only a sample is drawn.
const MAX_UNSAMPLED: usize = 600;

/// The approximate limit for the arrows of one stroke in a sample.
pub const SAMPLE_PER_STROKE: usize = 250;

/// The share of the way at which the arrow of a lost message ends.
const LOST_AT: f64 = 0.6;

/// The number of messages of each stroke.
type StrokeCounts = [usize; Stroke::ALL.len()];

/// The messages of a window.
pub struct Traffic {
    /// Those that get an arrow.
    pub messages: Vec<DrawnMessage>,
    /// True if there were too many arrows, so that `messages` is a sample.
    pub is_sample: bool,
    /// The bands that stand for crowded heartbeats.
    pub bands: Vec<Band>,
}

/// A message to draw.
#[derive(Clone, Copy)]
pub struct DrawnMessage {
    /// Its sender, receiver, kind and time of sending.
    pub trip: Trip,
    /// The time at the tip of its arrow.
    pub at: Time,
    /// Its progress at that time.
    pub progress: Progress,
}

/// The progress of a message.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Progress {
    /// It has reached its receiver.
    Arrived,
    /// It was lost.
    Lost,
    /// It has covered this share of its way, from 0 to 1.
    InFlight(f64),
}

impl DrawnMessage {
    /// Returns a message that is still on its way. A held message stays at its position.
    pub fn in_flight(flight: &Flight, now: Time) -> DrawnMessage {
        let thousandths = flight.progress(now);
        DrawnMessage {
            trip: flight.trip(),
            at: flight.held.unwrap_or(now).min(now),
            progress: Progress::InFlight(thousandths as f64 / 1_000.0),
        }
    }
}

/// The messages that have reached a receiver that is paused or blocked. Each gets another record when its wait is over.
#[derive(Default)]
struct WaitingMessages(SortedSet<u64>);

impl WaitingMessages {
    /// Reads the next event. Returns the message whose way it ends, unless that has ended before.
    fn end_of_way<'w>(&mut self, what: &'w What) -> Option<(&'w Trip, Progress)> {
        let (trip, progress) = match what {
            What::Arrived(trip) | What::Waits(trip) | What::WaitsForDisk(trip) => (trip, Progress::Arrived),
            What::Lost(trip, _) => (trip, Progress::Lost),
            _ => return None,
        };
        if self.0.contains(&trip.id) {
            return None;
        }

        if what.ended_trip().is_none() {
            self.0.insert(trip.id);
        }
        Some((trip, progress))
    }
}

impl Frame {
    /// Returns the messages to draw.
    pub fn traffic(&self, world: &World, records: &[Record]) -> Traffic {
        let mut messages = Vec::new();
        let mut counts = StrokeCounts::default();
        let bands = self.visit_messages(world, records, &mut |message| {
            counts[Stroke::of(message.trip.kind) as usize] += 1;
            if messages.len() < MAX_UNSAMPLED {
                messages.push(message);
            }
        });

        let is_sample = counts.iter().sum::<usize>() > MAX_UNSAMPLED;
        if is_sample {
            messages = self.sample(world, records, counts);
        }
        Traffic { messages, is_sample, bands }
    }

    /// Returns a sample of the messages: some of each kind, so that a vote is visible among a thousand entries, and all
    /// lost ones. The choice does not depend on the time: an arrow stays until the number of messages has doubled.
    fn sample(&self, world: &World, records: &[Record], counts: StrokeCounts) -> Vec<DrawnMessage> {
        let keeps_one_in = counts.map(|count| count.div_ceil(SAMPLE_PER_STROKE).next_power_of_two() as u64);

        let mut sample = Vec::new();
        self.visit_messages(world, records, &mut |message| {
            // Message numbers follow the order of the servers, so choosing every nth one would show messages of the
            // same server. Fibonacci hashing spreads them.
            let hash = message.trip.id.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 32;
            let is_chosen = hash % keeps_one_in[Stroke::of(message.trip.kind) as usize] == 0;
            if is_chosen || message.progress == Progress::Lost {
                sample.push(message);
            }
        });
        sample
    }

    /// Visits the ended messages that touch the window, and then the messages in flight. Where heartbeats crowd, it
    /// skips the idle messages that have ended, and returns their bands.
    fn visit_messages(&self, world: &World, records: &[Record], visit: &mut dyn FnMut(DrawnMessage)) -> Vec<Band> {
        let Range { start, end } = self.window;
        let mut builder = BandBuilder::if_crowded(self, world);

        // Only the messages just before the window tell whether its first ones are idle.
        let lead_in = builder.as_ref().map_or(Time::ZERO, |builder| builder.max_gap);
        let first = records.partition_point(|record| record.at < start.since(lead_in));

        let mut waiting = WaitingMessages::default();
        for record in &records[first..] {
            let Some((trip, progress)) = waiting.end_of_way(&record.what) else { continue };
            if trip.sent > end {
                continue;
            }

            let is_idle = match &mut builder {
                Some(builder) => builder.add(trip, record.at, progress == Progress::Lost),
                None => false,
            };
            if !is_idle && record.at >= start {
                visit(DrawnMessage { trip: *trip, at: record.at, progress });
            }
        }

        // A message that waits at a paused server has counted as arrived above.
        for flight in world.flights().into_iter().filter(|flight| !flight.waited) {
            visit(DrawnMessage::in_flight(flight, world.now()));
        }
        builder.map_or_else(Vec::new, |builder| builder.bands)
    }

    /// Keeps the arrows in flight apart: it divides the time into slots, each with one message per link and kind.
    pub(super) fn thin_out(&self, messages: &mut Vec<DrawnMessage>) {
        const SLOT_PIXELS: f64 = 16.0;
        let micros_per_pixel =
            self.window.end.since(self.window.start).0 as f64 / (self.across.end - self.across.start);
        let slot_micros = ((micros_per_pixel * SLOT_PIXELS) as u64).max(1);

        let mut taken_slots = Vec::new();
        messages.retain(|DrawnMessage { trip, progress, .. }| {
            if !matches!(progress, Progress::InFlight(_)) {
                return true;
            }
            let slot = (trip.from, trip.to, trip.kind, trip.sent.0 / slot_micros);
            let is_free = !taken_slots.contains(&slot);
            if is_free {
                taken_slots.push(slot);
            }
            is_free
        });
    }

    /// Returns the tail and the tip of a message's arrow; `None` if it ends before the window or lacks a line.
    pub fn arrow(&self, trip: &Trip, at: Time, progress: Progress) -> Option<(Point, Point)> {
        let sender_y = self.place(trip.from)?;
        let receiver_y = self.place(trip.to)?;
        let share = match progress {
            Progress::Arrived => 1.0,
            Progress::Lost => LOST_AT,
            Progress::InFlight(share) => share,
        };
        let tip = Point { x: self.x(at), y: sender_y + (receiver_y - sender_y) * share };

        let left_edge = self.across.start;
        if tip.x <= left_edge {
            return None;
        }

        // The arrow of a message that was sent before the window starts at its edge.
        let sent_x = self.x(trip.sent);
        let hidden_share = if sent_x < left_edge { (left_edge - sent_x) / (tip.x - sent_x) } else { 0.0 };
        let tail = Point { x: sent_x.max(left_edge), y: sender_y + (tip.y - sender_y) * hidden_share };
        Some((tail, tip))
    }
}

//! The choice of messages for a picture that cannot show them all.
//!
//! Routine messages are left out first. The omissions are spread over the whole excerpt, because a cluster without
//! messages looks dead.

use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::world::event_log::{Record, Trip};
use raft_sim_scenario::text::Text;

use super::super::Excerpt;

pub(super) struct DrawnMessages {
    pub messages: Vec<DrawnMessage>,
    /// The remark about the other messages, if there are any.
    pub omission: Option<Text>,
}

/// A message with its times on the clock of the picture.
pub(super) struct DrawnMessage {
    pub trip: Trip,
    /// The time of its arrival or loss; `None` if the excerpt ends earlier.
    pub ended_at: Option<Time>,
    pub is_lost: bool,
}

/// The part of the routine messages that a picture has.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Routine {
    None,
    AsManyAsFit,
}

impl DrawnMessages {
    /// Chooses at most `max` messages of an excerpt. `records` are its records, on the clock of the picture.
    pub fn of(excerpt: &Excerpt, records: &[Record], max: usize, wanted: Routine) -> DrawnMessages {
        let ended = records.iter().filter_map(|record| {
            let (&trip, is_lost) = record.what.ended_trip()?;
            Some(DrawnMessage { trip, ended_at: Some(record.at), is_lost })
        });
        let undelivered = excerpt.undelivered().into_iter();
        let all = ended.chain(undelivered.map(|trip| DrawnMessage { trip, ended_at: None, is_lost: false }));
        let all: Vec<DrawnMessage> = all.collect();
        let total = all.len();

        let routine_ids = excerpt.idle_messages();
        let mut others = Sampler { total: total - routine_ids.len(), quota: max, seen: 0 };
        let room = if wanted == Routine::None { 0 } else { max.saturating_sub(others.total) };
        let mut routine = Sampler { total: routine_ids.len(), quota: room, seen: 0 };

        let mut messages = Vec::new();
        for message in all {
            let sampler = if routine_ids.contains(&message.trip.id) { &mut routine } else { &mut others };
            if sampler.keep_next() {
                messages.push(message);
            }
        }

        let left_out = total - messages.len();
        let omission = if excerpt.hidden_by_load() > 0 {
            Some(text!("under a load, only some messages are drawn"))
        } else if excerpt.left_out > 0 {
            Some(text!("only some messages are drawn"))
        } else if left_out == 0 {
            None
        } else if wanted == Routine::None && others.total <= max {
            Some(text!("routine heartbeats are not drawn"))
        } else {
            Some(text!("{n} of {all} messages are not drawn", n = left_out, all = total))
        };
        DrawnMessages { messages, omission }
    }
}

/// Keeps `quota` of `total` items, evenly spaced. For 2 of 6, it keeps the third and the sixth.
struct Sampler {
    total: usize,
    quota: usize,
    seen: usize,
}

impl Sampler {
    fn keep_next(&mut self) -> bool {
        self.seen += 1;
        let quota_of_first = |count: usize| count * self.quota / self.total;
        self.total <= self.quota || quota_of_first(self.seen) > quota_of_first(self.seen - 1)
    }
}

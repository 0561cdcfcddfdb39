//! The replay of a part on the clock of its [`Pace`](super::pace::Pace), for animations.

use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

use raft_core::Time;
use raft_sim_picture::Moment;

use super::Excerpt;
use super::figure::stop_caption;
use super::pace::{Beat, Cause};
use crate::storyboard::Walk;

/// The number of letters of a caption that a reader needs one beat for.
const LETTERS_IN_BEAT: usize = 12;

/// The least and the greatest number of beats for which a film rests at a stop.
const REST: (usize, usize) = (3, 12);

/// A position in the animation of a part.
#[derive(Debug)]
pub(super) struct Film {
    pub walk: Walk,
    /// The times of the whole film.
    pub span: Range<Time>,
    /// The caption that is visible now.
    pub caption: String,
    now: Time,
    /// The beats, each with its times in the film.
    beats: Vec<(Range<Time>, Beat)>,
    /// The moves that are still to come, by their numbers in the part.
    moves: Range<usize>,
}

impl Film {
    pub fn of(excerpt: &Excerpt) -> Film {
        let mut added = Time::ZERO;
        let mut beats = Vec::new();
        for beat in &excerpt.pace.beats {
            let length = excerpt.pace.time_of(match beat.cause {
                Cause::Stop(stop) => {
                    (stop_caption(&excerpt.end.stops()[stop]).len() / LETTERS_IN_BEAT).clamp(REST.0, REST.1)
                }
                _ => 1,
            });
            beats.push((beat.at + added..beat.at + added + length, *beat));
            added = added + length;
        }
        Film {
            beats,
            moves: 0..excerpt.moves,
            ..Film::in_real_time(excerpt.start.clone(), excerpt.from..excerpt.to + added)
        }
    }

    pub fn in_real_time(walk: Walk, span: Range<Time>) -> Film {
        Film { walk, now: span.start, span, caption: String::new(), beats: Vec::new(), moves: 0..usize::MAX }
    }

    /// Returns the number of beats that are over at a time of the film.
    fn beats_over(&self, time: Time) -> usize {
        self.beats.partition_point(|(times, _)| times.end <= time)
    }

    /// Returns the time of the run at a time of the film.
    pub fn real_time(&self, time: Time) -> Time {
        let begun = &self.beats[..self.beats.partition_point(|(times, _)| times.start <= time)];
        begun.last().map_or(time, |(times, beat)| beat.at + time.since(times.end))
    }

    /// Advances to a time of the film. Returns false if that takes more than `budget` moves.
    pub fn advance(&mut self, time: Time, budget: usize) -> bool {
        let real = self.real_time(time);
        let end = self.beats.get(self.beats_over(time)).map_or(self.moves.end, |(_, beat)| beat.next_move);
        self.now = time;
        for _ in 0..budget {
            if self.moves.start >= end || self.walk.next_due().is_none_or(|due| due > real) {
                self.walk.pass_time(real);
                return true;
            }
            let Some(made) = self.walk.next() else { break };
            self.moves.start += 1;
            match made.stop.map(|stop| stop_caption(&self.walk.stops()[stop])) {
                Some(caption) if !caption.is_empty() => self.caption = caption.into(),
                // The film has rested for the caption, which the next move can make false.
                None if !made.is_remark && !self.beats.is_empty() => self.caption.clear(),
                _ => {}
            }
        }
        false
    }

    /// Returns the time of the film at which a later time of the run comes, or at which a beat begins or ends before.
    pub fn next_time(&self, real: Time) -> Time {
        let unpaused = self.now + real.since(self.walk.world().now()).max(Time(1));
        match self.beats.get(self.beats_over(self.now)) {
            Some((times, _)) if times.start <= self.now => times.end,
            Some((times, _)) => unpaused.min(times.start),
            None => unpaused.min(self.span.end),
        }
    }

    /// Returns the content of the picture.
    pub fn moment(&self) -> Moment<'_> {
        let mut moment = self.walk.moment_in_motion();
        if !self.beats.is_empty() {
            // A timer would seem to run during the beats.
            moment.servers.iter_mut().for_each(|server| server.timer = None);
        }
        let index = self.beats_over(self.now);
        let Some((times, beat)) = self.beats.get(index).filter(|(times, _)| times.start <= self.now) else {
            return moment;
        };
        // The messages of the move just before this beat have yet to leave their senders.
        let previous = self.beats[..index].last().filter(|(earlier, _)| earlier.end == times.start);
        let first_new = previous.map_or(u64::MAX, |(_, earlier)| earlier.next_message);
        for message in &mut moment.messages {
            let arrives = beat.cause == Cause::Delivery(message.id);
            let leaves = message.id >= first_new && (message.is_held || arrives);
            if arrives || leaves && !matches!(beat.cause, Cause::Stop(_)) {
                let shares = if leaves { 0.0 } else { message.share }..if arrives { 1.0 } else { message.share };
                message.travel(shares, self.now.since(times.start), times.end.since(times.start));
            }
        }
        moment
    }
}

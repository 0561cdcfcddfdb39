//! Replays an [`Excerpt`] for an animation.
//!
//! A move by hand, such as `deliver S1->S2`, takes no simulated time, so nobody could watch it. A film therefore has
//! two clocks: *run time*, and *film time*, which adds a *pause* for each [`Beat`]. During a pause, run time stands
//! still while a message travels or the reader reads a caption.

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

/// A Chinese, Japanese or Korean character takes about as long to read as this number of letters.
const LETTERS_IN_CJK_CHARACTER: usize = 3;

/// The limits for the pause at a stop, in beats.
const MIN_READING_BEATS: usize = 3;
const MAX_READING_BEATS: usize = 12;

/// A position in the animation of an excerpt. Its times are film times.
#[derive(Debug)]
pub(super) struct Film {
    pub walk: Walk,
    /// The times of the whole film.
    pub span: Range<Time>,
    /// The caption that is visible now.
    pub caption: String,
    now: Time,
    pauses: Vec<Pause>,
    /// The moves that are still to come, by their numbers in the excerpt.
    moves: Range<usize>,
}

#[derive(Debug)]
struct Pause {
    start: Time,
    end: Time,
    beat: Beat,
}

impl Film {
    pub fn of(excerpt: &Excerpt) -> Film {
        let mut total_pause = Time::ZERO;
        let mut pauses = Vec::new();
        for &beat in &excerpt.pace.beats {
            let length_in_beats = match beat.cause {
                Cause::Stop(stop) => reading_beats(&stop_caption(&excerpt.end.stops()[stop])),
                _ => 1,
            };
            let length = excerpt.pace.time_of(length_in_beats);
            let start = beat.at + total_pause;
            pauses.push(Pause { start, end: start + length, beat });
            total_pause = total_pause + length;
        }

        let span = excerpt.from..excerpt.to + total_pause;
        Film { pauses, moves: 0..excerpt.moves, ..Film::without_pauses(excerpt.start.clone(), span) }
    }

    pub fn without_pauses(walk: Walk, span: Range<Time>) -> Film {
        Film { walk, now: span.start, span, caption: String::new(), pauses: Vec::new(), moves: 0..usize::MAX }
    }

    pub fn length(&self) -> Time {
        self.span.end.since(self.span.start)
    }

    pub fn run_time(&self, film_time: Time) -> Time {
        let begun = &self.pauses[..self.pauses.partition_point(|pause| pause.start <= film_time)];
        // Inside a pause, `since` returns zero.
        begun.last().map_or(film_time, |pause| pause.beat.at + film_time.since(pause.end))
    }

    /// Makes the moves up to a time. Returns false if the budget of moves or the walk ends first.
    pub fn advance(&mut self, film_time: Time, budget: usize) -> bool {
        self.now = film_time;
        let run_time = self.run_time(film_time);
        // The moves around a pause can have the same run time, so their numbers decide which ones must wait.
        let first_waiting_move = self.unfinished_pause().map_or(self.moves.end, |pause| pause.beat.next_move);

        for _ in 0..budget {
            let is_move_due = self.walk.next_due().is_some_and(|due| due <= run_time);
            if self.moves.start >= first_waiting_move || !is_move_due {
                self.walk.pass_time(run_time);
                return true;
            }

            let Some(step) = self.walk.next() else { break };
            self.moves.start += 1;
            match step.stop.map(|stop| stop_caption(&self.walk.stops()[stop])) {
                Some(caption) if !caption.is_empty() => self.caption = caption.into(),
                // In a film with pauses, the reader has had time for the caption, and this move can make it false.
                None if !step.is_remark && !self.pauses.is_empty() => self.caption.clear(),
                _ => {}
            }
        }
        false
    }

    /// Returns the film time of a later run time, or the next start or end of a pause if that comes first.
    pub fn next_time(&self, run_time: Time) -> Time {
        // At least one microsecond passes, so that the caller's loop makes progress.
        let unpaused = self.now + run_time.since(self.walk.world().now()).max(Time(1));
        match self.unfinished_pause() {
            Some(pause) if pause.start <= self.now => pause.end,
            Some(pause) => unpaused.min(pause.start),
            None => unpaused.min(self.span.end),
        }
    }

    /// Returns the content of the picture.
    pub fn moment(&self) -> Moment<'_> {
        let mut moment = self.walk.moment_in_motion();

        // A timer would seem to run during the pauses.
        if !self.pauses.is_empty() {
            for server in &mut moment.servers {
                server.timer = None;
            }
        }

        if let Some(pause) = self.unfinished_pause()
            && pause.start <= self.now
        {
            self.animate_messages(&mut moment, pause);
        }
        moment
    }

    /// Moves messages during a pause: the delivered one to its receiver, and those just sent out of their senders.
    fn animate_messages(&self, moment: &mut Moment<'_>, pause: &Pause) {
        // Nothing moves while the reader reads a caption.
        if matches!(pause.beat.cause, Cause::Stop(_)) {
            return;
        }

        // Messages that were sent between two adjacent pauses have had no film time to leave their senders.
        let adjacent_pause = self.finished_pauses().last().filter(|previous| previous.end == pause.start);
        let first_new_id = adjacent_pause.map_or(u64::MAX, |previous| previous.beat.next_message);

        for message in &mut moment.messages {
            let is_new = message.id >= first_new_id;
            let is_delivered = pause.beat.cause == Cause::Delivery(message.id);

            // A share of 0 is at the sender, and 1 is at the receiver.
            let shares = match (is_new, is_delivered) {
                (true, true) => 0.0..1.0,
                (false, true) => message.share..1.0,
                (true, false) if message.is_held => 0.0..message.share,
                _ => continue,
            };
            message.travel(shares, self.now.since(pause.start), pause.end.since(pause.start));
        }
    }

    fn finished_pauses(&self) -> &[Pause] {
        &self.pauses[..self.pauses.partition_point(|pause| pause.end <= self.now)]
    }

    /// Returns the current pause, or else the next one.
    fn unfinished_pause(&self) -> Option<&Pause> {
        self.pauses.get(self.finished_pauses().len())
    }
}

fn reading_beats(caption: &str) -> usize {
    let letters: usize = caption.chars().map(|c| if is_cjk(c) { LETTERS_IN_CJK_CHARACTER } else { 1 }).sum();
    (letters / LETTERS_IN_BEAT).clamp(MIN_READING_BEATS, MAX_READING_BEATS)
}

fn is_cjk(c: char) -> bool {
    // From CJK punctuation to Hangul, the full-width forms, and the rare ideographs.
    matches!(c, '\u{3000}'..='\u{d7ff}' | '\u{ff00}'..='\u{ffef}' | '\u{20000}'..='\u{3ffff}')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_reading_time_of_a_caption_counts_letters_and_not_bytes() {
        for (letter, count) in [("a", 60), ("é", 60), ("ж", 60), ("ệ", 60), ("→", 60), ("票", 20), ("，", 20)] {
            assert_eq!(reading_beats(&letter.repeat(count)), 5, "{letter}");
        }
    }
}

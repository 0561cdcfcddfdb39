//! Replays an [`Excerpt`] for an animation.
//!
//! A move by hand, such as `deliver S1->S2`, takes no simulated time, and neither does a caption. A film therefore has
//! two clocks: *run time*, and *film time*, which adds a *pause* for each [`Beat`]. During a pause, run time stands
//! still while a message travels or the reader reads. The pause at a stop is a [`Rest`], which lasts for the reading
//! time of its caption at any speed of the film. A question has a second rest, for its answer.

use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

use raft_core::Time;
use raft_sim_picture::Moment;
use raft_sim_scenario::text::Text;

use super::Excerpt;
use super::figure::printed_caption;
use super::pace::{Beat, Cause};
use super::quiz::answer_at;
use crate::storyboard::Walk;

/// The time in which a reader reads one letter of a caption, which makes about three words a second.
const TIME_PER_LETTER: Time = Time::millis(70);

/// A Chinese, Japanese or Korean character takes about as long to read as this number of letters.
const LETTERS_IN_CJK_CHARACTER: usize = 3;

/// The time for a look at the picture, and the limit for the whole rest.
const LOOKING_TIME: Time = Time::millis(1_500);
const MAX_READING_TIME: Time = Time::seconds(20);

/// A position in the animation of an excerpt. Its times are film times.
#[derive(Debug)]
pub(super) struct Film {
    pub walk: Walk,
    /// The times of the whole film.
    pub span: Range<Time>,
    pub translate: fn(Text) -> String,
    /// True while the caption of the latest rest is visible.
    has_caption: bool,
    has_moves_by_hand: bool,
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
    /// The words of a rest, in the reader's language.
    caption: String,
}

impl Pause {
    fn is_rest(&self) -> bool {
        matches!(self.beat.cause, Cause::Stop(_))
    }
}

/// The pause at a stop.
pub(super) struct Rest<'f> {
    pub span: Range<Time>,
    pub caption: &'f str,
    /// The time that passes for the reader.
    pub reading_time: Time,
}

impl Film {
    /// Returns the film of an excerpt, which is to be played slower than film time by a factor of at least 1.
    pub fn of(excerpt: &Excerpt, slowdown: u64) -> Film {
        let has_moves_by_hand = !excerpt.pace.is_real_time();

        let mut total_pause = Time::ZERO;
        let mut pauses = Vec::new();
        for &beat in if has_moves_by_hand { &excerpt.pace.beats } else { &excerpt.pace.rests } {
            for (caption, length) in pauses_of(beat, excerpt, slowdown) {
                let start = beat.at + total_pause;
                pauses.push(Pause { start, end: start + length, beat, caption });
                total_pause = total_pause + length;
            }
        }

        let unpaused = Film::without_pauses(excerpt.start.clone(), excerpt.from..excerpt.to + total_pause);
        Film { translate: excerpt.translate, has_moves_by_hand, pauses, moves: 0..excerpt.moves, ..unpaused }
    }

    fn without_pauses(walk: Walk, span: Range<Time>) -> Film {
        Film {
            walk,
            now: span.start,
            span,
            translate: String::from,
            has_caption: false,
            has_moves_by_hand: false,
            pauses: Vec::new(),
            moves: 0..usize::MAX,
        }
    }

    pub fn length(&self) -> Time {
        self.span.end.since(self.span.start)
    }

    /// Returns the length without the rests.
    pub fn length_in_motion(&self) -> Time {
        self.rests().fold(self.length(), |length, rest| length.since(rest.span.end.since(rest.span.start)))
    }

    pub fn rests(&self) -> impl Iterator<Item = Rest<'_>> {
        let rests = self.pauses.iter().filter(|pause| pause.is_rest());
        rests.map(|Pause { start, end, caption, .. }| Rest {
            span: *start..*end,
            caption,
            reading_time: reading_time(caption),
        })
    }

    /// Returns the time at which the present rest ends, or else the next one starts, or else the film ends.
    pub fn end_of_phase(&self) -> Time {
        match self.pauses[self.finished_pauses().len()..].iter().find(|pause| pause.is_rest()) {
            Some(rest) if rest.start <= self.now => rest.end,
            Some(rest) => rest.start,
            None => self.span.end,
        }
    }

    /// Returns the caption that is visible now; it can be empty.
    pub fn caption(&self) -> &str {
        match self.begun_pauses(self.now).iter().rfind(|pause| pause.is_rest()) {
            Some(rest) if self.has_caption => &rest.caption,
            _ => "",
        }
    }

    pub fn run_time(&self, film_time: Time) -> Time {
        // Inside a pause, `since` returns zero.
        self.begun_pauses(film_time).last().map_or(film_time, |pause| pause.beat.at + film_time.since(pause.end))
    }

    /// Makes the moves up to a time. Returns false if the walk ends first.
    pub fn advance(&mut self, film_time: Time) -> bool {
        self.now = film_time;
        let run_time = self.run_time(film_time);
        // The moves around a pause can have the same run time, so their numbers decide which ones must wait.
        let first_waiting_move = self.unfinished_pause().map_or(self.moves.end, |pause| pause.beat.next_move);

        loop {
            let is_move_due = self.walk.next_due().is_some_and(|due| due <= run_time);
            if self.moves.start >= first_waiting_move || !is_move_due {
                self.walk.pass_time(run_time);
                return true;
            }

            let Some(step) = self.walk.next() else { return false };
            self.moves.start += 1;

            // The reader has had time for the caption, and a move can make it false. As in the viewer, the conclusion
            // stays while the last messages arrive.
            let is_aftermath = step.line.is_none() && self.walk.next_stop().is_none();
            self.has_caption = step.stop.is_some() || (self.has_caption && (step.is_remark || is_aftermath));
        }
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

    /// Returns the content of the moving picture.
    pub fn moment(&self) -> Moment<'_> {
        let mut moment = self.with_true_timers(self.walk.moment_in_motion());
        if let Some(pause) = self.unfinished_pause()
            && pause.start <= self.now
            && !pause.is_rest()
        {
            self.animate_messages(&mut moment, pause);
        }
        moment
    }

    /// Returns the content of the picture during a rest. As on a slide, it has the messages that the stop is about.
    pub fn still(&self) -> Option<Moment<'_>> {
        let pause = self.unfinished_pause()?;
        if pause.start > self.now || !pause.is_rest() {
            return None;
        }

        let mut moment = self.with_true_timers(self.walk.moment());
        if self.walk.present_stop().is_some_and(|stop| stop.question.is_some()) {
            moment.hide_verdicts();
        }
        Some(moment)
    }

    /// Removes the timers if they would seem to run while a message is delivered by hand.
    fn with_true_timers<'m>(&self, mut moment: Moment<'m>) -> Moment<'m> {
        if self.has_moves_by_hand {
            for server in &mut moment.servers {
                server.timer = None;
            }
        }
        moment
    }

    /// Moves messages during a pause: the delivered one to its receiver, and those just sent out of their senders.
    fn animate_messages(&self, moment: &mut Moment<'_>, pause: &Pause) {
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

    fn begun_pauses(&self, film_time: Time) -> &[Pause] {
        &self.pauses[..self.pauses.partition_point(|pause| pause.start <= film_time)]
    }

    fn finished_pauses(&self) -> &[Pause] {
        &self.pauses[..self.pauses.partition_point(|pause| pause.end <= self.now)]
    }

    /// Returns the current pause, or else the next one.
    fn unfinished_pause(&self) -> Option<&Pause> {
        self.pauses.get(self.finished_pauses().len())
    }
}

/// Returns the caption and the film time of each pause that a beat has.
fn pauses_of(beat: Beat, excerpt: &Excerpt, slowdown: u64) -> Vec<(String, Time)> {
    let Cause::Stop(index) = beat.cause else { return Vec::from([(String::new(), excerpt.pace.time_of(1))]) };
    let stop = &excerpt.end.stops()[index];
    let mut captions = Vec::from([printed_caption(stop, &|text| excerpt.say(text))]);

    let answer = answer_at(excerpt.story(), index, stop);
    if let Some(quiz) = &stop.question
        && !answer.is_empty()
    {
        captions.push(excerpt.say(Text::sentences([quiz.question.clone().into(), answer])));
    }

    let with_length = |caption: String| {
        let length = Time(reading_time(&caption).0.div_ceil(slowdown));
        (caption, length)
    };
    captions.into_iter().map(with_length).collect()
}

fn reading_time(caption: &str) -> Time {
    let letters: usize = caption.chars().map(|c| if is_cjk(c) { LETTERS_IN_CJK_CHARACTER } else { 1 }).sum();
    (LOOKING_TIME + Time(TIME_PER_LETTER.0 * letters as u64)).min(MAX_READING_TIME)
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
            assert_eq!(reading_time(&letter.repeat(count)), Time::millis(5_700), "{letter}");
        }
    }
}

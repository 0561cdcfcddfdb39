//! An animation of the ring as a sequence of pictures at moments of simulated time.
//!
//! The pictures *in motion* are spread evenly over the film without its rests. A rest is one picture with a long delay
//! in a GIF, and many equal ones in a folder of frames, where all have the same delay.

use alloc::string::String;
use alloc::vec::Vec;
use core::iter;

use raft_core::Time;
use raft_sim_picture::motion::Motion;

use super::Excerpt;
use super::film::Film;
use super::svg::{caption_height, frame};

/// The maximum number of pictures.
pub const MOST_FRAMES: u64 = 300;

/// The time for which a picture is shown.
pub const FRAME: Time = Time::millis(80);

/// The pictures in motion that rests must leave, unless a rest would then have less than a second.
const RESERVED_MOTION_FRAMES: u64 = 100;
const FRAMES_IN_SECOND: u64 = Time::seconds(1).0.div_ceil(FRAME.0);

/// The first and the last picture.
const MIN_MOTION_FRAMES: u64 = 2;

/// The run of an animation at the moment of its next picture.
#[derive(Debug)]
pub struct Reel {
    film: Film,
    motion: Motion,
    caption_height: i64,
    /// The number of pictures.
    pub frames: u64,
    shots: Vec<Shot>,
    next_index: usize,
    is_faster: bool,
    /// The time to which the longer rests are shortened.
    rest_limit: Option<Time>,
}

/// The plan for one picture.
#[derive(Clone, Copy, Debug)]
struct Shot {
    film_time: Time,
    /// The time for which it is shown.
    delay: Time,
}

impl Reel {
    /// Creates the animation of a part, with its names, its captions and its moves by hand. Each picture is shown for
    /// the time [`FRAME`].
    pub fn of(excerpt: &Excerpt, slower: u64) -> Reel {
        let slowdown = slower.max(1);
        let film = Film::of(excerpt, slowdown);
        let wanted: Vec<u64> = film.rests().map(|rest| rest.reading_time.0.div_ceil(FRAME.0)).collect();
        let limit = max_frames_of_rest(&wanted, motion_frames(&film, slowdown));

        let rests = wanted.iter().map(|frames| alloc::vec![FRAME; limit.min(*frames) as usize]).collect();
        let rest_limit = wanted.iter().any(|frames| *frames > limit).then_some(Time(FRAME.0 * limit));
        Reel { rest_limit, ..Reel::of_film(film, slowdown, rests) }
    }

    /// Creates the same animation for a format in which each picture has its own delay.
    pub fn with_delays(excerpt: &Excerpt, slower: u64) -> Reel {
        let slowdown = slower.max(1);
        let film = Film::of(excerpt, slowdown);
        let rests = film.rests().map(|rest| Vec::from([rest.reading_time])).collect();
        Reel::of_film(film, slowdown, rests)
    }

    /// `rests` has the delays of the pictures of each rest.
    fn of_film(film: Film, slowdown: u64, rests: Vec<Vec<Time>>) -> Reel {
        let wanted = motion_frames(&film, slowdown);
        let room = MOST_FRAMES.saturating_sub(rests.iter().map(|delays| delays.len() as u64).sum());
        let in_motion = wanted.min(room).max(MIN_MOTION_FRAMES);
        let shots = shots(&film, in_motion, rests);

        Reel {
            caption_height: caption_height(&film),
            film,
            motion: Motion::default(),
            frames: shots.len() as u64,
            shots,
            next_index: 0,
            is_faster: in_motion < wanted,
            rest_limit: None,
        }
    }

    /// Returns the time of picture `n`.
    pub fn moment(&self, n: u64) -> Time {
        let shot = usize::try_from(n).ok().and_then(|index| self.shots.get(index));
        self.film.run_time(shot.map_or(self.film.span.end, |shot| shot.film_time))
    }

    /// Returns the time for which each picture is shown.
    pub fn delays(&self) -> impl Iterator<Item = Time> + '_ {
        self.shots.iter().map(|shot| shot.delay)
    }

    /// Returns true if it has too few pictures for the wanted speed.
    pub fn is_faster(&self) -> bool {
        self.is_faster
    }

    /// Returns the time to which it shortens its rests, if it has too few pictures for their reading times.
    pub fn rest_limit(&self) -> Option<Time> {
        self.rest_limit
    }

    /// Returns the next picture; `None` at the end.
    pub fn next_frame(&mut self) -> Option<String> {
        let shot = *self.shots.get(self.next_index)?;
        self.next_index += 1;
        if !self.film.advance(shot.film_time) {
            return None;
        }
        Some(frame(&self.film, &mut self.motion, self.caption_height))
    }
}

/// Returns the number of pictures in motion that a film needs at its speed.
fn motion_frames(film: &Film, slowdown: u64) -> u64 {
    (film.length_in_motion().0.saturating_mul(slowdown) / FRAME.0 + 1).max(MIN_MOTION_FRAMES)
}

/// Returns the most pictures that a rest can have, if the rests want these numbers of them.
fn max_frames_of_rest(wanted: &[u64], motion_frames: u64) -> u64 {
    let room = MOST_FRAMES - motion_frames.min(RESERVED_MOTION_FRAMES);
    let fits = |limit: &u64| wanted.iter().map(|frames| frames.min(limit)).sum::<u64>() <= room;
    let with_motion = (0..=MOST_FRAMES).rev().find(fits).unwrap_or(0);

    let without_motion = (MOST_FRAMES - MIN_MOTION_FRAMES) / wanted.len().max(1) as u64;
    with_motion.max(without_motion.min(FRAMES_IN_SECOND))
}

/// Plans the pictures in motion, of which the first is at the film's start and the last at its end, and the rests.
fn shots(film: &Film, in_motion: u64, rests: Vec<Vec<Time>>) -> Vec<Shot> {
    let length = u128::from(film.length_in_motion().0);
    let mut rests = iter::zip(film.rests(), rests).peekable();

    let mut shots = Vec::new();
    let mut rested = Time::ZERO;
    for index in 0..in_motion {
        let elapsed = length * u128::from(index) / u128::from(in_motion - 1);
        let unrested = film.span.start + Time(u64::try_from(elapsed).expect("a part of a time"));

        while let Some((rest, delays)) = rests.next_if(|(rest, _)| rest.span.start <= unrested + rested) {
            shots.extend(delays.into_iter().map(|delay| Shot { film_time: rest.span.start, delay }));
            rested = rested + rest.span.end.since(rest.span.start);
        }
        shots.push(Shot { film_time: unrested + rested, delay: FRAME });
    }
    shots
}

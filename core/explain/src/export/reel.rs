//! An animation of the ring as a sequence of pictures at moments of simulated time.

use alloc::string::String;
use alloc::sync::Arc;

use raft_core::Time;
use raft_sim_picture::motion::Motion;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::labels::Labelled;

use super::Excerpt;
use super::film::Film;
use super::svg::frame;
use crate::storyboard::Walk;

/// The maximum number of pictures.
pub const MOST_FRAMES: u64 = 300;

/// The time for which a picture is shown.
pub const FRAME: Time = Time::millis(80);

/// The run of an animation at the moment of its next picture.
#[derive(Debug)]
pub struct Reel {
    film: Film,
    motion: Motion,
    /// True if the pictures have room for a caption.
    has_captions: bool,
    /// The number of pictures.
    pub frames: u64,
    next_index: u64,
    /// The maximum number of moves between two pictures.
    budget: usize,
}

impl Reel {
    /// Creates an animation of the part between two times, slowed down by a factor. It is faster if it would have more
    /// than [`MOST_FRAMES`] pictures. `budget` limits the events between two pictures.
    pub fn new(scenario: Arc<Scenario>, from: Time, to: Time, slower: u64, budget: usize) -> Reel {
        let walk = Walk::new(&Labelled::plain(scenario)).with_max_events(u64::MAX).endless();
        Reel::of_film(Film::without_pauses(walk, from.min(to)..to), slower, budget)
    }

    /// Creates the animation of a part, with its names, its captions and its moves by hand.
    #[doc(hidden)]
    pub fn of(excerpt: &Excerpt, slower: u64) -> Reel {
        let has_captions = excerpt.records.iter().any(|record| record.what.is_text());
        Reel { has_captions, ..Reel::of_film(Film::of(excerpt), slower, usize::MAX) }
    }

    fn of_film(film: Film, slowdown: u64, budget: usize) -> Reel {
        let playing_time = film.length().0.saturating_mul(slowdown.max(1));
        let frames = playing_time / FRAME.0 + 1;
        Reel {
            film,
            motion: Motion::default(),
            has_captions: false,
            frames: frames.clamp(2, MOST_FRAMES),
            next_index: 0,
            budget,
        }
    }

    /// Returns the time of picture `n`.
    pub fn moment(&self, n: u64) -> Time {
        self.film.run_time(self.time_in_film(n))
    }

    /// Spreads the pictures evenly over the film, with the first at its start and the last at its end.
    fn time_in_film(&self, index: u64) -> Time {
        let elapsed = u128::from(self.film.length().0) * u128::from(index) / u128::from(self.frames - 1);
        self.film.span.start + Time(u64::try_from(elapsed).expect("a part of a time"))
    }

    /// Returns the next picture; `None` at the end, or if it needs too many events.
    pub fn next_frame(&mut self) -> Option<String> {
        if self.next_index == self.frames {
            return None;
        }

        let time = self.time_in_film(self.next_index);
        self.next_index += 1;
        if !self.film.advance(time, self.budget) {
            return None;
        }
        Some(frame(&self.film, &mut self.motion, self.has_captions))
    }
}

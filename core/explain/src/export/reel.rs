//! An animation of the ring as a sequence of pictures at moments of simulated time.

use alloc::string::String;
use alloc::sync::Arc;

use raft_core::Time;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::Scenario;

use super::Excerpt;
use super::svg::frame;

/// The maximum number of pictures.
pub const MOST_FRAMES: u64 = 300;

/// The time for which a picture is shown.
pub const FRAME: Time = Time::millis(80);

/// The run of an animation at the moment of its next picture.
#[derive(Debug)]
pub struct Reel {
    excerpt: Excerpt,
    /// The number of pictures.
    pub frames: u64,
    next: u64,
    budget: usize,
}

impl Reel {
    /// Creates an animation of the part between two times, slowed down by a factor. It is faster if it would have more
    /// than [`MOST_FRAMES`] pictures. `budget` limits the events between two pictures.
    pub fn new(scenario: Arc<Scenario>, from: Time, to: Time, slower: u64, budget: usize) -> Reel {
        let from = from.min(to);
        let frames = to.since(from).0.saturating_mul(slower.max(1)) / FRAME.0 + 1;
        let run = Run::new(scenario, &mut Trace::new());
        let excerpt = Excerpt::empty(run, from, Some(to));
        Reel { excerpt, frames: frames.clamp(2, MOST_FRAMES), next: 0, budget }
    }

    /// Returns the time of picture `n`.
    pub fn moment(&self, n: u64) -> Time {
        let span = u128::from(self.excerpt.to.since(self.excerpt.from).0);
        let passed = span * u128::from(n) / u128::from(self.frames - 1);
        Time(self.excerpt.from.0 + u64::try_from(passed).expect("a part of a time"))
    }

    /// Returns the next picture; `None` at the end, or if it needs too many events.
    pub fn next_frame(&mut self) -> Option<String> {
        if self.next == self.frames {
            return None;
        }
        let (at, mut trace) = (self.moment(self.next), Trace::new());
        let there = self.excerpt.run.advance(at, self.budget, &mut trace);
        self.excerpt.take(&mut trace);
        // A frame tells no story.
        self.excerpt.records.clear();
        self.next += 1;
        let end = core::mem::replace(&mut self.excerpt.to, at);
        let picture = there.then(|| frame(&self.excerpt));
        self.excerpt.to = end;
        picture
    }
}

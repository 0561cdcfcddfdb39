//! The replay that fills an excerpt. It first skips to the start of the part, and then stores each move.

use alloc::sync::Arc;

use raft_core::Time;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_scenario::Scenario;

use super::{Excerpt, Until, has_set_up, moves_before_first_stop};
use crate::storyboard::{Ending, Walk};

/// An unfinished [`Excerpt`], which a caller that must not block fills one move at a time.
#[derive(Debug)]
pub struct ExcerptReplay {
    excerpt: Excerpt,
    from: Time,
    until: Until,
    /// True until the replay has reached `from`.
    is_skipping: bool,
    /// True if the part includes the records of the world's creation.
    has_creation: bool,
}

impl ExcerptReplay {
    /// Begins the work of [`Excerpt::for_programs`].
    pub fn for_programs(scenario: &Scenario, from: Time, until: Until, budget: usize) -> ExcerptReplay {
        ExcerptReplay::from_start(&Arc::new(scenario.without_labels()), from, until, budget)
    }

    /// Begins the work of [`Excerpt::of_story`].
    pub fn of_story(story: &Arc<Scenario>, from: Option<Time>, until: Until, budget: usize) -> ExcerptReplay {
        let mut walk = until.prepare(Walk::new(story), budget);
        if from.is_none() && story.is_drawn() {
            let skipped = moves_before_first_stop(walk.clone(), until);
            walk.by_ref().take(skipped).for_each(drop);
        }

        let from = from.unwrap_or(walk.world().now());
        let excerpt = Excerpt { hides_set_up: has_set_up(story), ..Excerpt::at(walk) };
        ExcerptReplay { excerpt, from, until, is_skipping: true, has_creation: false }
    }

    pub(super) fn from_start(scenario: &Arc<Scenario>, from: Time, until: Until, budget: usize) -> ExcerptReplay {
        let excerpt = Excerpt::at(until.prepare(Walk::from_start(scenario), budget));
        ExcerptReplay { excerpt, from, until, is_skipping: true, has_creation: from == Time::ZERO }
    }

    /// Makes the next move. Returns its time, or `None` at the end.
    pub fn step(&mut self) -> Option<Time> {
        if self.is_skipping {
            let is_early = self.excerpt.end.next_due().is_some_and(|due| due < self.from);
            if is_early && let Some(skipped) = self.excerpt.advance(self.until) {
                return Some(skipped.at);
            }
            self.excerpt.start = self.excerpt.end.clone();
            self.is_skipping = false;
        }

        let step = self.excerpt.advance(self.until)?;
        let at = step.at;
        self.excerpt.store(step);
        Some(at)
    }

    /// Makes the remaining steps, and returns the excerpt; `None` if the budget of events runs out before its end.
    pub fn finish(mut self) -> Option<Excerpt> {
        while self.step().is_some() {}

        let ExcerptReplay { mut excerpt, from, until, has_creation, .. } = self;
        let is_over_budget = excerpt.end.ending() == Some(Ending::TooLong);
        if is_over_budget && !until.is_reached(&excerpt.end) {
            return None;
        }

        excerpt.set_time_range(from, until);
        excerpt.pace.finish(excerpt.from..excerpt.to, excerpt.moves);

        // The first move also returns the records of the world's creation. Without a move, a new world supplies them.
        if has_creation && excerpt.moves == 0 {
            let mut trace = Trace::new();
            World::new(excerpt.story(), &mut trace);
            excerpt.records.extend(trace.drain());
        }
        Some(excerpt)
    }
}

//! A moment inside a step of the scenario, such as a caption that announces the crash in its next line.
//!
//! A step is one event, so the timeline's run has always executed all of it. An *open step* only hides the rest: it has
//! the world at that moment, and the number of records that lead there. It lasts until the timeline moves.

use super::Timeline;
use crate::world::World;
use crate::world::run::by_move::RunByMove;

/// The part of a step that has happened.
#[derive(Clone, Debug)]
pub(super) struct OpenStep {
    position: RunByMove,
    /// The number of the step's records up to this position.
    records: usize,
}

impl Timeline {
    /// Moves to a position of the same scenario, which may be inside a step. `records` counts the records of its event
    /// so far.
    pub fn seek_position(&mut self, position: &RunByMove, records: usize) {
        let world = position.run().world();
        self.seek_event(world.events());
        self.pass_time(world.now());

        if position.is_inside_step() && self.events() == world.events() {
            self.open_step = Some(OpenStep { position: position.clone(), records });
        }
    }

    /// Returns the position if it is inside a step.
    pub fn open_step(&self) -> Option<&RunByMove> {
        self.open_step.as_ref().map(|open| &open.position)
    }

    /// Returns the world at the present moment. Inside a step, [`Timeline::run`] is ahead of it.
    pub fn world(&self) -> &World {
        self.open_step().map_or(&self.run, RunByMove::run).world()
    }

    /// Returns the number of stored records up to the present moment.
    pub(super) fn stored_until_now(&self) -> usize {
        match &self.open_step {
            Some(open) => self.recent.until(self.events() - 1) + open.records,
            None => self.recent.until(self.events()),
        }
    }
}

//! A run that the user moves by hand, as on the whiteboard: the clock is paused, and each move is a step of the
//! scenario.
//!
//! Such a run has a *manual* network, which delivers a message only when a step says so. A *drawn* story is one that
//! was made on the whiteboard, and a *stop* is a moment with a caption.

use raft_sim_classroom::whiteboard::caption_of;
use raft_sim_picture::moment::Pointed;
use raft_sim_scenario::Network;

use super::{Drive, Playback, Seek};

impl Playback {
    /// Returns true on the whiteboard.
    pub fn is_by_hand(&self) -> bool {
        matches!(self.drive, Drive::ByHand)
    }

    /// Returns true if a drawn story has become a live run at the present moment: its messages travel by themselves.
    pub fn is_drawn_story_live(&self) -> bool {
        self.labels().says_drawn && !self.is_by_hand() && self.world().settings().network() != Network::Manual
    }

    /// Goes to the moment after a number of steps, or before the first impossible one.
    pub fn show_steps(&mut self, steps: usize) {
        self.start_seek(Seek::Steps(steps));
    }

    /// Returns the thing that the stop at the present moment points at.
    pub fn pointed(&self) -> Option<Pointed> {
        let (step, _) = self.caption_here()?;
        let pointer = self.scenario().steps[step].pointer()?;
        Pointed::of(self.world(), pointer)
    }

    /// Goes to the first stop, or to the moment after the first step if there is no stop.
    pub fn show_first_stop(&mut self) {
        let steps = &self.scenario().steps;
        let first = steps.iter().position(|step| caption_of(step).is_some());
        self.show_steps(first.map_or(steps.len().min(1), |step| step + 1));
    }
}

#[cfg(test)]
mod tests;

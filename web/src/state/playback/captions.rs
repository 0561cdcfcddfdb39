//! The captions of the run, for the views that list and edit them. A *stop* is a moment with a caption.

use raft_sim_classroom::whiteboard::caption_of;
use raft_sim_explain::storyboard::{Line, late_stop};
use raft_sim_scenario::Step;

use super::Playback;

impl Playback {
    /// Returns the text of each `note` and `stop`, in the order of the script.
    pub fn captions(&self) -> Vec<(Line, String)> {
        let mut captions = Vec::new();
        for (step, Step { actions, .. }) in self.scenario().steps.iter().enumerate() {
            for (index, action) in actions.iter().enumerate() {
                if let Some(text) = action.caption() {
                    captions.push((Line::new(step, index), text.to_owned()));
                }
            }
        }
        captions
    }

    /// Returns the step and the caption of the stop at the present moment.
    pub fn caption_here(&self) -> Option<(usize, &str)> {
        let step = self.step_with_text_here()?;
        Some((step, caption_of(self.scenario().steps.get(step)?)?))
    }

    /// Returns the step that has just shown a text, such as a `stop` or a `note`.
    pub fn step_with_text_here(&self) -> Option<usize> {
        let step = self.run().steps_done().checked_sub(1)?;
        // The stop is over as soon as the clock moves on, or another event happens.
        if self.records().last()?.at != self.now() {
            return None;
        }

        let mut of_this_event = self.records().iter().rev().take_while(|record| record.event == self.timeline.events());
        of_this_event.any(|record| record.what.is_text()).then_some(step)
    }

    /// Returns true if the run has a stop so late that the viewer ends the story before it. This plays the story.
    pub fn has_stop_beyond_viewer(&self) -> bool {
        late_stop(self.scenario()).is_some()
    }
}

//! The warning about a stop that no reader reaches, because the viewer ends a story after a number of events.

use raft_sim_engine::world::run::Run;
use raft_sim_explain::storyboard::{Ending, MAX_STORY_EVENTS, Walk, is_story};

use super::Warning;
use crate::input::Loaded;

/// Returns the warning for the first such stop. `run` has been played to its last step.
pub fn warning(loaded: &Loaded, run: &Run) -> Option<Warning> {
    if run.world().events() <= MAX_STORY_EVENTS || !is_story(&loaded.labelled) {
        return None;
    }

    let walk = Walk::at_stop(&loaded.labelled, usize::MAX);
    let stop = walk.next_stop()?;
    if walk.ending() != Some(Ending::TooLong) {
        return None;
    }

    let text = format!(
        "no reader reaches this stop: the viewer ends a story after {MAX_STORY_EVENTS} events, here at {}",
        walk.world().now()
    );
    Some(Warning { line: Some(loaded.lines.action(stop.line.step, stop.line.action)), text })
}

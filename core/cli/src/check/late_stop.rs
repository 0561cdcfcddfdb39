//! The warning about a stop that no reader reaches, because the viewer ends a story after a number of events.

use raft_sim_engine::world::run::Run;
use raft_sim_explain::storyboard::{MAX_STORY_EVENTS, late_stop};

use super::Warning;
use crate::input::Loaded;

/// Returns the warning for the first such stop. `run` has been played to its last step.
pub fn warning(loaded: &Loaded, run: &Run) -> Option<Warning> {
    if run.world().events() <= MAX_STORY_EVENTS {
        return None;
    }

    let line = late_stop(&loaded.story)?;
    let text = format!("no reader reaches this stop: the viewer ends a story after {MAX_STORY_EVENTS} events");
    Some(Warning { line: Some(loaded.lines.action(line.step, line.action)), text: text.into() })
}

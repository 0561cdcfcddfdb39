//! The `&stop=` of a link to a story. The viewer goes to it by its number, and any other embed by its moment.

use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::{MAX_LINKED_EVENT, Route};
use raft_sim_explain::storyboard::{Walk, is_story, stops_in};
use raft_sim_scenario::labels::Labelled;

use super::refusal::Refusal;
use crate::state::activity::{has_moment, stop_position};

/// Returns the position in the story that a route names, or else its beginning.
pub(super) fn linked_position(route: &Route, story: &Labelled) -> Result<usize, Refusal> {
    let stops = stops_in(story).len();
    let stop = route.stop.as_deref().unwrap_or("0");
    stop_position(stop, stops).ok_or_else(|| Refusal::Stop { found: stop.into(), stops })
}

/// Gives a route the time and the event of its stop, unless it names a moment of its own.
pub(super) fn add_moment(route: &mut Route, run: &Labelled) -> Result<(), Refusal> {
    if has_moment(&route.view) || !is_story(run) {
        return Ok(());
    }
    let position = linked_position(route, run)?;
    if position == 0 {
        return Ok(());
    }

    let mut walk = Walk::new(run).with_max_events(MAX_LINKED_EVENT);
    for step in walk.by_ref() {
        if step.stop == Some(position - 1) {
            break;
        }
    }

    route.view = View { at: Some(walk.world().now()), event: Some(walk.world().events()), ..route.view };
    Ok(())
}

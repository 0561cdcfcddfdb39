//! The `&stop=` of a link to a story. Every embed opens there, with the viewer or with other controls.

use std::sync::Arc;

use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::Route;
use raft_sim_explain::storyboard::{Walk, stops_in};
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::state::page::Page;
use crate::state::place::activity::{has_moment, stop_position};

/// A linked stop that its story does not have.
pub(super) struct UnknownStop {
    found: String,
    /// The number of stops in the story.
    stops: usize,
}

impl UnknownStop {
    pub(super) fn advice(&self) -> Text {
        text!("The story has no such stop. Write a number up to {stops}, or “end”.", stops = self.stops)
    }

    /// Returns the offending part of the link.
    pub(super) fn quote(&self) -> String {
        ["stop=", &self.found].concat()
    }

    /// Shows a notice beside a run that has opened all the same. It is no error, because published pages rely on the
    /// success of the command `load` with such a link.
    pub(super) fn show_as_ignored(&self, page: Page) {
        let head = text!("This embed ignores the stop in its link.");
        page.inform_with_quote(head, self.advice(), self.quote());
    }
}

/// Returns the position in the story that a route names, or else its beginning.
pub(super) fn linked_position(route: &Route, story: &Arc<Scenario>) -> Result<usize, UnknownStop> {
    let stops = stops_in(story).len();
    let stop = route.stop.as_deref().unwrap_or("0");
    stop_position(stop, stops).ok_or_else(|| UnknownStop { found: stop.into(), stops })
}

/// Plays a story to the stop of a route, and gives the route its time and event. Returns `None` for the beginning, and
/// for a route that names a moment of its own.
pub(super) fn add_moment(route: &mut Route, run: &Arc<Scenario>) -> Result<Option<Walk>, UnknownStop> {
    if has_moment(&route.view) {
        return Ok(None);
    }
    let position = linked_position(route, run)?;
    if position == 0 {
        return Ok(None);
    }

    let walk = Walk::at_stop(run, position);
    route.view = View { at: Some(walk.world().now()), event: Some(walk.world().events()), ..route.view };
    Ok(Some(walk))
}

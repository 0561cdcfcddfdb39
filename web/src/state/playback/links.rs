//! The present moment in a link, a URL and an export, and the way from a link back to it.
//!
//! Several events can have one time, which is then an *instant*. A time alone means the moment after all of them, or
//! at zero the one before them, so any other moment also needs the number of its event. A *digest* is a hash of the
//! world, with which the page that opens a link can detect that its replay differs.

use raft_core::Time;
use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::{Frame, Place, Route};
use raft_sim_explain::export::Until;

use super::Playback;
use super::long_seek::Seek;

impl Playback {
    /// Returns true if the present time alone would open at another event.
    fn is_within_instant(&self) -> bool {
        let now = self.now();
        if now == Time::ZERO { self.world().events() > 0 } else { !self.run().has_reached(Some(now)) }
    }

    /// Returns the time, and the event if it is needed. An unfinished seek counts as finished.
    fn view_of_moment(&self, needs_event: bool) -> View {
        if let Some(View { at, event, .. }) = self.unfinished_seek().map(Seek::view)
            && (at.is_some() || event.is_some())
        {
            return View { at, event, ..View::default() };
        }
        View { at: Some(self.now()), event: needs_event.then(|| self.world().events()), ..View::default() }
    }

    /// Returns the moment for the page's own URL. A reload also waits at the same text or question.
    pub fn url_view(&self) -> View {
        self.view_of_moment(self.is_within_instant() || self.halt().is_some() || self.is_by_hand())
    }

    /// Returns the moment for a share link, with its digest.
    pub fn link_view(&self) -> View {
        // No link contains the user's program, and a link by time opens after a whole step.
        let is_replayed = !self.scenario().programs.are_needed() && self.stop_inside_step().is_none();
        let digest = (is_replayed && !self.is_seeking()).then(|| self.world().digest());
        View { digest, ..self.view_of_moment(self.is_within_instant()) }
    }

    /// Returns the route that opens the run in Auto at a moment.
    pub fn route_to(&self, view: View) -> Route {
        // The bare link of a drawn story opens on the whiteboard, where this run would stand still.
        let frame = self.is_drawn_story_live().then_some(Frame::Tools);
        let needs_program = self.scenario().programs.are_needed();
        Route { view, frame, needs_program, ..Place::Scenario(self.linked_scenario()).into() }
    }

    /// Returns the route that opens the present moment on the whiteboard.
    pub fn route_to_whiteboard(&self) -> Route {
        let view = self.view_of_moment(true);
        let needs_program = self.scenario().programs.are_needed();
        Route { view, needs_program, frame: Some(Frame::Board), ..Place::Scenario(self.linked_scenario()).into() }
    }

    /// Returns the route that opens the present moment in the present mode.
    pub fn route_to_moment(&self) -> Route {
        if self.is_by_hand() { self.route_to_whiteboard() } else { self.route_to(self.link_view()) }
    }

    /// Returns a route to this run as other people get it. Without a sample solution, the run has other events.
    pub fn shared_route(&self, route: Route) -> Route {
        if !self.scenario().has_sample_solution() {
            return route;
        }
        let view = View { event: None, digest: None, ..route.view };
        Route { place: Place::Scenario(self.shared_scenario()), view, ..route }
    }

    /// Returns the present moment as the end of an export. An unfinished seek counts as finished.
    pub fn until_present(&self) -> Until {
        match self.unfinished_seek().map(Seek::view) {
            Some(View { at: Some(at), event: Some(event), .. }) => return Until::Moment { at, event },
            Some(View { at: Some(at), .. }) => return Until::Time(at),
            _ => {}
        }

        let now = self.now();
        match self.stop_inside_step() {
            Some((_, line)) => Until::Stop(line),
            None if self.run().has_reached(Some(now)) => Until::Time(now),
            None => Until::Moment { at: now, event: self.world().events() },
        }
    }

    /// Goes to the moment of a link or a URL, in a run that has just been opened.
    pub fn open_view(&mut self, view: View) {
        if view.event.is_some() || view.at.is_some_and(|time| time > Time::ZERO) {
            self.start_seek(Seek::Link(view));
        }
    }
}

//! The conversion between an activity and its route, which is the parsed form of a URL.
//!
//! The place of a route names the content, such as `#demo=terms`. Its frame, such as `&in=board`, names the layout,
//! and is left out where the place implies it. [`Activity::complete`] is the inverse of [`Activity::of_run`].

use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::{Frame, Overlay, Place, Route};

use super::{Activity, Layout, Sandbox};

/// The position after the last stop of a story. It is a marker, because counting the stops needs a simulation.
pub const END: usize = usize::MAX;

/// The name of the answer that is the description of the open scenario.
pub const ABOUT: &str = "about";

/// The facts about a run that decide in which layouts it can appear.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RunKind {
    /// The cluster of the home page, with only faults that Raft survives.
    Home,
    /// A scenario with a goal: a condition to reach, or a rule to write.
    Exercise,
    /// A story as the whiteboard draws it, which opens there.
    DrawnStory,
    /// Any other run.
    Other,
}

impl Activity {
    /// Returns the activity for the route of a run. `sandbox` has the library scenario and the answer that the route
    /// names, and is in the viewer if the run opens there.
    pub fn of_run(route: &Route, mut sandbox: Sandbox, run: RunKind, is_embed: bool) -> Activity {
        sandbox.saved_story = route.saved_story.clone();
        sandbox.back = route.back.clone();
        if sandbox.is_in_viewer() {
            return sandbox.into();
        }

        sandbox.typed_rule = route.typed_rule.clone();
        if opens_on_whiteboard(route, &sandbox, run) {
            sandbox = sandbox.on_whiteboard();
        }

        let is_task_on_page = run == RunKind::Exercise && !is_embed;
        let hides_tools = match route.frame {
            // The URL does not say to which layout "Auto" leads from the whiteboard.
            Some(Frame::Board) => is_task_on_page,
            Some(frame) => frame != Frame::Tools,
            None if route.place == Place::Home => true,
            None => is_task_on_page && sandbox.library_scenario.is_some(),
        };

        let activity = Activity::from(sandbox);
        if hides_tools {
            // Not every run has a layout without the tools.
            return activity.without_tools(run).unwrap_or(activity);
        }
        activity
    }

    /// Adds the parts to the route of a run that [`Activity::of_run`] needs to arrive here, and no others.
    pub fn complete(&self, mut route: Route, run: RunKind) -> Route {
        let sandbox = self.sandbox().cloned().unwrap_or_default();
        let frame = match self.layout(false) {
            Layout::Start => Frame::Home,
            Layout::Exercise => Frame::Exercise,
            Layout::Answer => Frame::Answer,
            Layout::Whiteboard => Frame::Board,
            _ => Frame::Tools,
        };

        // The viewer has no frame: a story opens there unless its URL asks for something else.
        let is_implied = sandbox.is_in_viewer() || implied_frame(&route, &sandbox, run) == Some(frame);
        route.frame = if is_implied { None } else { Some(frame) };

        if library_scenario(&route) != sandbox.library_scenario {
            // An empty name says that there is none, although the place would imply one.
            route.library_scenario = Some(sandbox.library_scenario.unwrap_or_default().into());
        }
        if !matches!(route.place, Place::Trial(_)) {
            route.trial = sandbox.trial.map(|trial| trial.name.into());
        }

        route.saved_story = sandbox.saved_story;
        route.answer = sandbox.answer.map(|answer| answer.name);
        route.typed_rule = sandbox.typed_rule;
        route.back = sandbox.back;
        route
    }
}

fn opens_on_whiteboard(route: &Route, sandbox: &Sandbox, run: RunKind) -> bool {
    match route.frame {
        Some(frame) => frame == Frame::Board,
        None if matches!(route.place, Place::Board(_)) => true,
        // A scenario of the library can pass for a drawn story, but its texts are written for the tools.
        None => run == RunKind::DrawnStory && sandbox.library_scenario.is_none(),
    }
}

/// Returns the frame that a URL can leave out; `None` if it must name its frame. The comments say how the URL would
/// be misread without one.
fn implied_frame(route: &Route, sandbox: &Sandbox, run: RunKind) -> Option<Frame> {
    let is_of_library = sandbox.library_scenario.is_some();
    match route.place {
        // It would be a share link, which runs the built-in Raft in place of the missing program.
        _ if route.needs_program => None,
        // It would be a share link, and the next action would offer a way back to it.
        Place::Scenario(_) => None,
        // The plain link to a task opens without the tools on the page, and with them in an embed.
        _ if is_of_library && run == RunKind::Exercise => None,
        // A link to a moment shows only the run, without the library's texts around it.
        _ if is_of_library && has_moment(&route.view) => None,
        Place::Board(_) => Some(Frame::Board),
        // It would open on the whiteboard or with the tools, depending on where it comes from.
        _ if run == RunKind::DrawnStory => None,
        Place::Home => Some(Frame::Home),
        _ => Some(Frame::Tools),
    }
}

/// Returns the scenario of the library that a route works on. A share link to a moment of one only shows its run.
pub fn library_scenario(route: &Route) -> Option<&str> {
    match (&route.library_scenario, &route.place) {
        (Some(name), _) if name.is_empty() => None,
        (Some(name), _) => Some(name.as_str()),
        (None, Place::Demo(name)) => {
            let has_task = matches!(route.frame, Some(Frame::Tools | Frame::Exercise | Frame::Board));
            (has_task || !has_moment(&route.view)).then_some(name)
        }
        _ => None,
    }
}

/// Returns true if a link opens paused at a moment.
pub fn has_moment(view: &View) -> bool {
    view.at.is_some() || view.event.is_some()
}

/// Returns true if a route opens the viewer, provided that its run is a story.
pub fn asks_for_story(route: &Route) -> bool {
    let View { select, speed, compare, .. } = route.view;
    // A comparison that was opened in the viewer names the stop behind its dialog.
    let compares_in_viewer = route.stop.is_some() && route.overlay == Some(Overlay::CompareSettings);
    let compares_in_sandbox = compare.is_some() && !compares_in_viewer;
    let needs_tools = select.is_some() || speed.is_some() || compares_in_sandbox || route.needs_program;

    let allows_viewer = match route.answer.as_deref() {
        Some(answer) => answer == ABOUT && route.frame.is_none_or(|frame| frame == Frame::Answer),
        None => route.frame.is_none(),
    };
    allows_viewer && !needs_tools && !has_moment(&route.view) && !matches!(route.place, Place::Board(_))
}

/// Returns true if a way back leads to the viewer.
pub fn is_stop_of_story(route: &Route) -> bool {
    route.stop.is_some() && matches!(route.place, Place::Demo(_) | Place::Scenario(_))
}

/// Returns the value of `&stop=` for a position in a story.
pub fn stop_name(position: usize) -> String {
    if position == END { "end".into() } else { position.to_string() }
}

/// Returns the position for a value of `&stop=`, in a story with this many stops.
pub fn stop_position(name: &str, stops: usize) -> Option<usize> {
    if name == stop_name(END) {
        return Some(END);
    }
    name.parse().ok().filter(|position| *position <= stops)
}

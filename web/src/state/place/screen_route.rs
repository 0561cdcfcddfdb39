//! Computes the URL from what is on the screen. `app/url.rs` does the reverse.
//!
//! A `Route` is a parsed URL fragment. Its `Place` names the content, its `Frame` the layout, its `View` the moment and
//! other options, and its `Overlay` the open dialog.

use std::sync::Arc;

use raft_core::Time;
use raft_sim_engine::share_link::route::{Frame, Overlay, Place, Route};
use raft_sim_engine::share_link::{MAX_LINK, View};
use raft_sim_scenario::hasher::Digest;
use raft_sim_scenario::{Scenario, Speed, format, parse};

use crate::host;
use crate::signal::*;
use crate::state::page::{Dialog, Model, Page};
use crate::state::place::activity::{Layout, asks_for_story, stop_name};
use crate::state::place::navigation::Origin;
use crate::state::playback::{Pace, Playback, Reader, is_story};
use crate::state::run::first_run;
use crate::state::run::open_run::Servers;

/// The occasion for which a route is computed. It matters for an unchanged run that is playing.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Occasion {
    /// The run keeps its plain link.
    Staying,
    /// The route includes the moment, so that Back returns to it.
    Leaving,
}

/// Returns the open dialog if it has a URL of its own, and subscribes to it.
pub fn overlay(page: Page) -> Option<Overlay> {
    match page.dialog.get()? {
        Dialog::Teach => Some(Overlay::Teach),
        Dialog::Trace => Some(Overlay::ServerLogs),
        Dialog::Grade => Some(Overlay::Grade),
        Dialog::GradeExam => Some(Overlay::GradeExam),
        Dialog::Practice => Some(Overlay::Practice),
        dialog => page.dialog_content.get().filter(|content| dialog_of(content) == Some(dialog)),
    }
}

/// Returns the dialog that shows an overlay. The library is a page, and logs open on the whiteboard.
pub fn dialog_of(overlay: &Overlay) -> Option<Dialog> {
    Some(match overlay {
        Overlay::Map | Overlay::Solved(_) => Dialog::Levels,
        Overlay::Teach => Dialog::Teach,
        Overlay::ServerLogs => Dialog::Trace,
        Overlay::Grade => Dialog::Grade,
        Overlay::GradeExam => Dialog::GradeExam,
        Overlay::CompareSettings
        | Overlay::CompareBranch
        | Overlay::CompareProgram
        | Overlay::CompareRules
        | Overlay::CompareModes(_) => Dialog::Compare,
        Overlay::MakeExam | Overlay::Exam(_) => Dialog::Exam,
        Overlay::Sheet(_) => Dialog::Sheet,
        Overlay::Practice => Dialog::Practice,
        Overlay::Library | Overlay::Problems | Overlay::PossibleLogs(_) => return None,
    })
}

/// Returns the route that reopens the screen.
pub fn route(page: Page, overlay: Option<Overlay>, occasion: Occasion) -> Route {
    let activity = page.activity();
    if let Some(route) = activity.fixed_route() {
        return Route { overlay, ..route };
    }

    let run = page.scenario();
    let mut route = page.with(|model| {
        let mut route = route_of_run(model, &run, overlay.as_ref(), occasion);
        if let Some(contrast) = page.contrast.get()
            && overlay == Some(Overlay::CompareSettings)
        {
            route.view.compare = Some(contrast);
            route.compared_until = comparison_end(model, &route.view);
        }
        // A presentation has the URL of the layout behind it.
        if activity.layout(false) == Layout::Tools {
            route.view.speed = chosen_speed(&model.playback, &run);
        }
        activity.complete(route, first_run::kind_of(&run))
    });

    // Without a frame, this URL would reopen in the viewer.
    if !page.is_in_viewer() && asks_for_story(&route) && is_story(&run) {
        route.frame = Some(Frame::Tools);
    }
    // The plain home page needs no fragment.
    if route == Place::Home.into() {
        route.place = Place::Start;
    }
    route.overlay = overlay;
    route.diagram = page.diagram_for_link();

    // Only a view and a stop can follow the URL of a linked file. Any other route must contain the run itself.
    if matches!(route.place, Place::Src(_)) {
        let expressible = Route { view: route.view, stop: route.stop.clone(), ..route.place.clone().into() };
        if route != expressible {
            route.place = Place::Scenario(page.read(Playback::linked_scenario));
        }
    }
    route
}

/// Returns the route that the URL shows in place of that of the screen, if others must not get that one. People hand
/// out and hand in what their address bar has.
pub(super) fn stand_in(page: Page, route: &Route) -> Option<Route> {
    untrack(|| page.activity()).sandbox()?;

    let mut shown = route.clone();
    shown.back.take_if(|back| has_sample_solution(&back.place));

    // The name of a library's exercise is a part of the route.
    let has_own_run = matches!(route.place, Place::Scenario(_) | Place::Text(_)) && route.library_scenario.is_none();
    if page.scenario().has_sample_solution() {
        shown = Route { typed_rule: None, ..page.read(|playback| playback.shared_route(shown)) };
    } else if has_own_run && let Some(attempt) = page.read(Playback::attempt_behind_counterexample) {
        shown.place = Place::Scenario(attempt);
    }
    (shown != *route).then_some(shown)
}

fn has_sample_solution(place: &Place) -> bool {
    match place {
        Place::Scenario(run) => run.has_sample_solution(),
        Place::Text(text) => parse(text).is_ok_and(|parsed| parsed.scenario.has_sample_solution()),
        _ => false,
    }
}

/// Returns the fragment for a route, which fits into a URL, and the text that it leaves out.
pub(in crate::state) fn fitted(mut route: Route) -> (String, String) {
    let fragment = route.to_string();
    if host::url_without_fragment().len() + fragment.len() <= MAX_LINK {
        return (fragment, String::new());
    }

    // The back link can contain a second whole run, which matters less than the open one.
    if route.back.take_if(|back| matches!(back.place, Place::Scenario(_) | Place::Text(_))).is_some() {
        return fitted(route);
    }

    let text = match &route.place {
        Place::Scenario(run) => format(run),
        Place::Text(text) => text.clone(),
        _ => return (fragment, String::new()),
    };
    (Route { place: Place::Large(id_of(&text)), ..route }.to_string(), text)
}

/// Returns a route with only the run, and its present stop or moment.
fn route_of_run(model: &Model, run: &Arc<Scenario>, overlay: Option<&Overlay>, occasion: Occasion) -> Route {
    let playback = &model.playback;
    // The link that opened the run describes it only until the user changes the scenario.
    let origin = model.origin.as_ref().filter(|origin| Arc::ptr_eq(&origin.scenario, run));
    let mut route = plain_route(playback, run, origin);

    // The URL of an unchanged scenario omits a moment that the user has not chosen: the run is as it opened, is only
    // the backdrop of a dialog, or is still playing.
    let is_behind_dialog = overlay.is_some() && matches!(route.place, Place::Home | Place::FreePlay);
    let keeps_playing = playback.is_playing() && occasion == Occasion::Staying;
    let keeps_plain_link = origin.is_some() && (model.is_untouched || is_behind_dialog || keeps_playing);

    if let Some(bookmark) = playback.reader().map(Reader::bookmark) {
        // Without its stop, a comparison would reopen in the sandbox.
        let names_stop = !bookmark.is_first || overlay == Some(&Overlay::CompareSettings);
        route.stop = names_stop.then(|| stop_name(bookmark.position));
    } else if !keeps_plain_link {
        let View { at, event, .. } = playback.url_view();
        route.view = View { at, event, ..route.view };
    }
    route
}

/// Returns the route of a run without a moment.
fn plain_route(playback: &Playback, run: &Arc<Scenario>, origin: Option<&Origin>) -> Route {
    let is_recording = playback.servers() == Servers::Recording;
    let mut route = if is_recording {
        Route::from(Place::Recording(id_of(&format(&run.without_labels()))))
    } else if let Some(origin) = origin {
        let View { seed, servers, .. } = origin.route.view;
        Route { view: View { seed, servers, ..View::default() }, ..origin.route.place.clone().into() }
    } else {
        Route::from(Place::Scenario(playback.linked_scenario()))
    };
    route.needs_program = run.programs.are_needed() && !is_recording;
    route
}

/// Returns the time up to which a comparison measures its runs, if that is after the view's moment.
fn comparison_end(model: &Model, view: &View) -> Option<Time> {
    let (_, run_end) = model.moment_and_end();
    let end = run_end.max(model.linked_end);
    (end > view.at.unwrap_or_default()).then_some(end)
}

/// Returns the speed, unless it is automatic or the scenario's own.
fn chosen_speed(playback: &Playback, scenario: &Scenario) -> Option<Speed> {
    let Pace { simulated, real } = playback.pace?;
    if playback.pace == Pace::of_scenario(scenario) {
        return None;
    }
    Speed::parse(&format!("{simulated}/{real}"))
}

/// Returns a name for a text that stays out of the URL. The browser reports Back only between different URLs.
pub fn id_of(text: &str) -> String {
    format!("{:08x}", Digest::of(&text) as u32)
}

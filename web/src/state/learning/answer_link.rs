//! The routes to the answers of the library, and to the moments that show them.

use raft_core::Time;
use raft_library::answers::Answer;
use raft_library::scenarios;
use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::{Frame, Place, Route};

/// Returns the route to a moment of a scenario. If the library has a run with its fix, the user can compare the two.
pub fn moment_route(scenario: &str, at: Time) -> Route {
    let has_fix = scenarios::fix_name(scenario).is_some();
    let library_scenario = has_fix.then(|| scenario.into());
    let view = View { at: Some(at), ..View::default() };
    Route { view, library_scenario, ..Place::Demo(scenario.into()).into() }
}

/// Returns the route to an answer, beside the moment that shows it.
pub fn route(answer: &Answer) -> Route {
    with_answer(answer.name, moment_route(answer.moment.scenario, answer.moment.at))
}

/// Returns the route that shows an answer beside a run.
pub fn with_answer(name: &str, run: Route) -> Route {
    Route { answer: Some(name.into()), frame: Some(Frame::Answer), ..run }
}

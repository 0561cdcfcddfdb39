//! The moment at which a shared run opens. The link, the iframe, the component, the code block and their preview are
//! all written from this one value, so none of them can open elsewhere.

#[cfg(test)]
mod tests;

use raft_core::Time;
use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::Route;
use raft_sim_explain::export::Until;
use raft_sim_explain::storyboard::{MAX_STORY_EVENTS, is_story, stops_in};
use raft_sim_scenario::Scenario;

use crate::state::place::activity::stop_name;
use crate::state::playback::Playback;

/// A moment as a link addresses it. It contains no scenario, because the author can still change the title.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LinkedMoment {
    /// The beginning of a story or a chapter.
    Beginning,
    /// A stop of a story, from 1, or its end. Only such a link shows the author's caption.
    Stop(usize),
    /// A time of a run in Auto.
    Auto(View),
    /// A move on the whiteboard.
    ByHand(View),
}

impl LinkedMoment {
    /// Returns "This moment". An author who `edits_story` and is at a stop means that stop, as a reader does.
    pub fn present(playback: &Playback, edits_story: bool) -> LinkedMoment {
        // The present moment can belong to a sample solution, which the recipient does not get.
        if playback.scenario().has_sample_solution() {
            return LinkedMoment::Beginning;
        }
        if playback.is_by_hand() {
            return LinkedMoment::ByHand(playback.route_to_whiteboard().view);
        }

        let position = match (playback.reader(), playback.stop_inside_step()) {
            (Some(reader), _) => Some(reader.bookmark().position),
            (None, Some((number, _))) => Some(number),
            (None, None) if edits_story => stop_of_last_step(playback),
            (None, None) => None,
        };
        match position {
            Some(0) => LinkedMoment::Beginning,
            Some(position) => LinkedMoment::Stop(position),
            None => LinkedMoment::Auto(playback.link_view()),
        }
    }

    /// Returns the moment after all events of a time, or the start of the run for zero.
    pub fn at(time: Time) -> LinkedMoment {
        LinkedMoment::Auto(View { at: Some(time), ..View::default() })
    }

    /// Returns the route that opens the run of a playback at this moment.
    pub fn route(self, playback: &Playback) -> Route {
        let story = || Route::from(playback.route_to(View::default()).place);
        playback.shared_route(match self {
            LinkedMoment::Beginning => story(),
            LinkedMoment::Stop(position) => Route { stop: Some(stop_name(position)), ..story() },
            LinkedMoment::Auto(view) => playback.route_to(view),
            LinkedMoment::ByHand(view) => Route { view, ..playback.route_to_whiteboard() },
        })
    }

    /// Returns the position that its route opens, for a preview.
    pub fn until(self, run: &Scenario) -> Until {
        match self {
            LinkedMoment::Beginning if run.is_drawn() || run.opens_at_first_stop() => Until::FirstStop,
            LinkedMoment::Beginning => Until::Event(0),
            LinkedMoment::Stop(position) => {
                stops_in(run).get(position - 1).map_or(Until::End, |stop| Until::Stop(stop.line))
            }
            LinkedMoment::Auto(view) | LinkedMoment::ByHand(view) => match (view.at, view.event) {
                (Some(at), Some(event)) => Until::Moment { at, event },
                (Some(at), None) if at > Time::ZERO => Until::Time(at),
                (_, event) => Until::Event(event.unwrap_or(0)),
            },
        }
    }
}

/// Returns the number of the last stop in the step that has just happened, if the viewer can show it.
fn stop_of_last_step(playback: &Playback) -> Option<usize> {
    let step = playback.step_with_text_here()?;
    if playback.is_seeking() || playback.world().events() >= MAX_STORY_EVENTS || !is_story(playback.scenario()) {
        return None;
    }

    let stops = stops_in(playback.scenario());
    let index = stops.iter().rposition(|stop| (stop.first_line.step..=stop.line.step).contains(&step))?;
    Some(index + 1)
}

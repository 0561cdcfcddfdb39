//! The *cover* of a story: the picture of its subject, which the viewer shows until the story begins.
//!
//! It is the picture of one *position*: 0 is the beginning, and n is the nth stop (a captioned moment).

use raft_sim_explain::storyboard::{StopText, Walk};
use raft_sim_picture::stop::StopPicture;
use raft_sim_picture::{Arrangement, Moment};
use raft_sim_scenario::text::Text;

use crate::stories::Story;

/// The picture of a story before it begins.
#[derive(Clone, Copy, Debug)]
pub struct Cover<'a> {
    /// The story at the pictured position.
    pub walk: &'a Walk,
    /// The pictured position.
    pub position: usize,
}

impl<'a> Cover<'a> {
    /// Chooses the position for the story that begins here. Returns `None` if its author wants it to open at a stop.
    pub fn position_for(beginning: &Walk) -> Option<usize> {
        let story = beginning.story();
        if story.labels.starts_at_stop || story.opens_at_first_stop() {
            return None;
        }

        // Given logs are the subject only if the introduction describes them. That of an unknown story probably does.
        let known = Story::told_by(story);
        let has_given_logs = beginning.world().servers().iter().any(|server| server.log().last_index().0 > 0);
        let has_introduction = !story.about.is_empty();
        if known.map_or(has_given_logs && has_introduction, Story::introduces_logs) {
            return Some(0);
        }

        // A later stop of an unknown story could give its ending away.
        let wanted = known.map_or(1, |story| story.key_stop);
        Some(wanted.min(stops_until_question(beginning.stops())))
    }

    /// Returns the content of the picture.
    pub fn moment(self) -> Moment<'a> {
        let mut moment = self.walk.moment();
        if self.has_open_question() {
            moment.hide_verdicts();
        }
        moment
    }

    /// Returns the choices for drawing [`Cover::moment`].
    pub fn picture(self, arrangement: Arrangement, translate: fn(Text) -> String) -> StopPicture<'a> {
        StopPicture { has_open_question: self.has_open_question(), ..self.walk.stop_picture(arrangement, translate) }
    }

    /// Returns true if the story asks anything. A verdict can also answer a later question, as in Figure 6, which asks
    /// about the logs with which it begins.
    fn has_open_question(self) -> bool {
        self.walk.stops().iter().any(|stop| stop.question.is_some())
    }
}

/// Returns the number of stops that give no answer away: all up to and including the first question.
pub fn stops_until_question(stops: &[StopText]) -> usize {
    stops.iter().position(|stop| stop.question.is_some()).map_or(stops.len(), |index| index + 1)
}

//! The lesson that the reader has open, and the place in it.

use std::sync::Arc;

use raft_sim_classroom::lesson::{LessonScript, LessonStop};
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_scenario::text::Text;

/// An open lesson.
#[derive(Clone, Debug)]
pub struct OpenLesson {
    /// Its number in the course, from 1; `None` for a file of the reader.
    pub number: Option<usize>,
    /// Its name in the course, or the text of its file.
    pub source: Place,
    /// Its number and its name.
    pub title: Text,
    /// Its stops.
    pub script: Arc<LessonScript>,
    /// The stop at which the run waits, or to which it moves, from 0. The summary of the course follows the last stop.
    pub place: usize,
    /// The answer to the question of the stop before.
    pub answer: Option<usize>,
}

impl OpenLesson {
    /// Returns the route to its stop.
    pub fn route(&self) -> Route {
        // The stop also tells the text of a lesson from that of a level.
        let names_stop = self.place > 0 || self.number.is_none();
        Route { stop: names_stop.then(|| (self.place + 1).to_string()), ..self.source.clone().into() }
    }

    /// Returns its stop. The summary stays at the last one.
    pub fn stop(&self) -> &LessonStop {
        let stops = self.script.stops();
        &stops[self.place.min(stops.len() - 1)]
    }

    /// Returns the stop before.
    pub fn previous(&self) -> Option<&LessonStop> {
        self.script.stops().get(self.place.checked_sub(1)?)
    }

    /// Returns true at the last stop, and after it.
    pub fn is_at_end(&self) -> bool {
        self.place + 1 >= self.script.stops().len()
    }

    /// Returns true after the last stop.
    pub fn is_summary(&self) -> bool {
        self.place == self.script.stops().len()
    }

    /// Returns true in its last run, which has the final rule.
    pub fn has_rule(&self) -> bool {
        self.script.stops().last().is_some_and(|last| Arc::ptr_eq(&last.run, &self.stop().run))
    }

    /// Returns the same lesson at another stop.
    #[must_use]
    pub fn at(&self, place: usize, answer: Option<usize>) -> OpenLesson {
        OpenLesson { place, answer, ..self.clone() }
    }
}

impl PartialEq for OpenLesson {
    fn eq(&self, other: &OpenLesson) -> bool {
        Arc::ptr_eq(&self.script, &other.script) && (self.place, self.answer) == (other.place, other.answer)
    }
}

//! The open lesson, and the user's position in it.
//!
//! A lesson is a list of stops: moments of a run with a caption, and sometimes a question. A stop can offer detours,
//! each of which tries a wrong rule in stops of its own and then returns. Before returning, the user may watch the
//! detour's control run, in which the right rule meets the same faults.
//!
//! The lesson's own stops can belong to several runs: the first lacks the chapter's rule, and the last has it. Stops of
//! the same run share its `Arc`.

use std::sync::Arc;

use raft_sim_classroom::lesson::{Detour, LessonScript, LessonStop};
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_scenario::text::Text;

/// An open lesson.
#[derive(Clone, Debug, Default)]
pub struct OpenLesson {
    /// Its number in the course, from 1; `None` for a file of the user.
    pub number: Option<usize>,
    /// Its name in the course, or the text of its file.
    pub source: Place,
    /// Its number and its name.
    pub title: Text,
    /// Its stops.
    pub script: Arc<LessonScript>,
    /// The wrong rule that the user is trying, with the index of the stop that offers it.
    pub detour: Option<Box<(usize, Detour)>>,
    /// The stop at which the run waits, or to which it moves, from 0. In a detour, it is one of the detour's stops. The
    /// summary of the course follows the last stop.
    pub stop_index: usize,
    /// The answer to the question of the stop before.
    pub answer: Option<usize>,
    /// The names of the detours that the user has followed to their end.
    pub tried: Vec<String>,
}

impl OpenLesson {
    /// Returns the route to its stop.
    pub fn route(&self) -> Route {
        // The URL of a user's file always names a stop, because that distinguishes a lesson from a level.
        let names_stop = self.stop_index > 0 || self.number.is_none();
        Route {
            detour: self.detour.as_deref().map(|(_, detour)| detour.name.clone()),
            stop: names_stop.then(|| (self.stop_index + 1).to_string()),
            ..self.source.clone().into()
        }
    }

    /// Returns true for a user's lesson that has only texts and buttons, and so needs no more room than a story.
    pub fn is_plain(&self) -> bool {
        self.number.is_none()
            && self.script.stops().iter().all(|stop| stop.question.is_none() && stop.options.is_empty())
    }

    /// Returns the stops that [`OpenLesson::stop_index`] counts.
    pub fn stops(&self) -> &[LessonStop] {
        self.detour.as_deref().map_or(self.script.stops(), |(_, detour)| detour.stops())
    }

    /// Returns its stop. The summary stays at the last one.
    pub fn stop(&self) -> &LessonStop {
        &self.stops()[self.stop_index.min(self.stops().len() - 1)]
    }

    /// Returns the stop before.
    pub fn previous(&self) -> Option<&LessonStop> {
        self.stops().get(self.stop_index.checked_sub(1)?)
    }

    /// Returns the stop from which the run moves to this one; `None` at the first stop of a run, and in the summary.
    pub fn start_of_motion(&self) -> Option<&LessonStop> {
        let stop = self.stop();
        self.previous().filter(|previous| Arc::ptr_eq(&previous.run, &stop.run) && previous.event < stop.event)
    }

    /// Returns the number of chapters whose rules the user has learned by this stop; `None` for a file of the user.
    pub fn passed_chapters(&self) -> Option<usize> {
        let knows_rule = self.has_rule() || self.is_in_control_run();
        self.number.map(|number| if knows_rule { number } else { number - 1 })
    }

    /// Returns the number of chapters in which the reader has tried a rule, right or wrong.
    pub fn tried_chapters(&self) -> Option<usize> {
        let is_first_run = self.script.stops().first().is_some_and(|first| Arc::ptr_eq(&first.run, &self.stop().run));
        self.number.map(|number| if is_first_run { number - 1 } else { number })
    }

    /// Returns true at the last stop of the lesson, and after it.
    pub fn is_at_end(&self) -> bool {
        self.detour.is_none() && self.stop_index + 1 >= self.stops().len()
    }

    /// Returns true at a stop that leads back to the choice: the last one of a wrong rule, or of its control run.
    pub fn ends_detour(&self) -> bool {
        let is_last_stop = self.stop_index + 1 == self.stops().len();
        self.finished_rule().is_some() || (self.is_in_control_run() && is_last_stop)
    }

    /// Returns the detour whose rule has its last stop here.
    pub fn finished_rule(&self) -> Option<&Detour> {
        let (_, detour) = self.detour.as_deref()?;
        (self.stop_index + 1 == detour.script.stops().len()).then_some(detour)
    }

    /// Returns true if a control run begins at the next stop.
    pub fn offers_control_run(&self) -> bool {
        self.finished_rule().is_some_and(|detour| !detour.control_stops().is_empty())
    }

    /// Returns true at a stop of a control run.
    pub fn is_in_control_run(&self) -> bool {
        self.detour.as_deref().is_some_and(|(_, detour)| self.stop_index >= detour.script.stops().len())
    }

    /// Returns the words of the rule that the run of a detour follows.
    pub fn rule_in_detour(&self) -> Option<&str> {
        let (choice, detour) = self.detour.as_deref()?;
        if self.is_in_control_run() { self.script.stops()[*choice].switch() } else { Some(&detour.words) }
    }

    /// Returns true after the last stop.
    pub fn is_summary(&self) -> bool {
        self.stop_index == self.stops().len()
    }

    /// Returns true in its last run, which has the final rule.
    pub fn has_rule(&self) -> bool {
        self.script.stops().last().is_some_and(|last| Arc::ptr_eq(&last.run, &self.stop().run))
    }

    /// Returns the same lesson at another stop.
    #[must_use]
    pub fn at(&self, stop_index: usize, answer: Option<usize>) -> OpenLesson {
        OpenLesson { stop_index, answer, ..self.clone() }
    }

    /// Returns the same lesson at the first stop of a detour; `None` if no detour has this name.
    pub fn trying(&self, name: &str) -> Option<OpenLesson> {
        let (choice, detour) = self.script.detours().find(|(_, detour)| detour.name == name)?;
        Some(OpenLesson { detour: Some(Box::new((choice, detour.clone()))), ..self.at(0, None) })
    }

    /// Returns the same lesson at the stop that offers its detour; `None` outside a detour.
    pub fn at_choice(&self) -> Option<OpenLesson> {
        let (choice, detour) = self.detour.as_deref()?;
        let mut lesson = OpenLesson { detour: None, ..self.at(*choice, None) };
        if self.ends_detour() || self.is_in_control_run() {
            lesson.tried.push(detour.name.clone());
        }
        Some(lesson)
    }
}

impl PartialEq for OpenLesson {
    fn eq(&self, other: &OpenLesson) -> bool {
        // Stops are shared and never change, so comparing their address is enough.
        std::ptr::eq(self.stops(), other.stops())
            && self.stop_index == other.stop_index
            && self.answer == other.answer
            && self.tried == other.tried
    }
}

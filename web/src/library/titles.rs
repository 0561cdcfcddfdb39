//! The titles that the library prints besides those of its stories and answers, which its own search knows: sections,
//! chapters, rules to write, levels and trials. A query finds one of these by repeating it, in either language.

use raft_library::search::{opening_question, wording};
use raft_library::stories::TOPICS;
use raft_library::trials::TRIALS;
use raft_library::{levels, scenarios};
use raft_sim_engine::share_link::route::Place;
use raft_sim_scenario::text::Text;

use super::search::{Offer, Opens, trial_offer};
use super::{Section, practice, title_in};
use crate::state::learning::course::Course;
use crate::state::learning::lesson_text;

/// A query that may repeat a title.
pub(super) struct TitleQuery {
    wording: String,
    translate: fn(Text) -> String,
}

impl TitleQuery {
    pub(super) fn new(query: &str, translate: fn(Text) -> String) -> TitleQuery {
        TitleQuery { wording: wording(query), translate }
    }

    /// Returns a row for each place whose title or question the query repeats.
    pub(super) fn places(&self) -> Vec<Offer> {
        let mut rows = Vec::new();
        for trial in &TRIALS {
            if self.repeats(trial.title.into()) || self.repeats(trial.about.into()) {
                rows.push(trial_offer(trial));
            }
        }

        for section in Section::all() {
            let (title, about) = section.words();
            if self.repeats(title.into()) || self.repeats(about.into()) {
                rows.push(Offer::new(title.into(), about.into(), Opens::Place(section.place())));
            }
        }

        let course = Course::first();
        for (chapter, number) in course.chapters.iter().zip(1..) {
            let heading = lesson_text::title(&course, number);
            if self.repeats(heading.clone()) || self.repeats((&chapter.title).into()) {
                rows.push(row(heading, Place::Lesson(chapter.scenario.clone())));
            }
        }

        // A rule to write has one title as a step of its course, and another as an exercise.
        for step in Course::rules().chapters {
            if self.repeats((&step.title).into())
                && let Some(exercise) = scenarios::find(&step.scenario)
            {
                rows.push(row(title_in(exercise.text).into(), Place::Demo(step.scenario)));
            }
        }
        for (title, place) in TOPICS.into_iter().flat_map(practice) {
            if self.repeats(title.clone()) {
                rows.push(row(title, place));
            }
        }
        rows
    }

    /// Returns the level whose title the query repeats without its number. Such a title, like "Raft" or "Figure 8", can
    /// also be the subject of a question.
    pub(super) fn level(&self) -> Option<Offer> {
        let is_named = |name: &str| levels::source(name).is_some_and(|source| self.repeats(title_in(source).into()));
        let mut all = TOPICS.into_iter().flat_map(practice);
        let (title, place) = all.find(|(_, place)| matches!(place, Place::Level(name) if is_named(name)))?;
        Some(row(title, place))
    }

    /// Returns true if the query repeats a text, or the question with which this text begins.
    fn repeats(&self, text: Text) -> bool {
        let is_same = |printed: &str| wording(printed) == self.wording;
        let versions = [text.to_string(), (self.translate)(text)];
        versions.iter().any(|printed| is_same(printed) || opening_question(printed).is_some_and(is_same))
    }
}

fn row(title: Text, place: Place) -> Offer {
    Offer::new(title, Text::default(), Opens::Place(place))
}

#[cfg(test)]
mod tests;

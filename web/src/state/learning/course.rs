//! The table of contents of a course: its parts, their chapters, and the optional extras after them.
//!
//! Its source is a text file (docs/authoring.md), so that teachers can edit it. That file calls a chapter `lesson`.

mod parser;
mod completion;

use std::ops::Range;

use raft_sim_classroom::lesson::LessonScript;
use raft_sim_classroom::mistake::LineMistake;
use raft_sim_engine::share_link::route::Workload;

use super::progress::Done;

pub use completion::Watch;

/// The source of the page's course.
pub const FIRST: &str = include_str!("../../../../www/course/first.txt");

/// The source of the course in which the user writes rules.
pub const RULES: &str = include_str!("../../../../www/course/rules.txt");

/// A list of lessons.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Course {
    /// Its name.
    pub title: String,
    /// Its description.
    pub about: String,
    /// The lessons: the chapters, and then the extras.
    pub chapters: Vec<Chapter>,
    /// The groups of chapters. The first one has the name and the description of the course.
    pub parts: Vec<Part>,
}

/// Chapters that end with a summary of their rules.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Part {
    /// Its name.
    pub title: String,
    /// Its description.
    pub about: String,
    /// The text of its summary, which says what is still missing.
    pub end: String,
    /// The indexes of its chapters in [`Course::chapters`].
    pub chapters: Range<usize>,
}

/// A chapter or an extra.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Chapter {
    /// Its name.
    pub title: String,
    /// True if it follows the chapters as an extra.
    pub is_extra: bool,
    /// The name of its scenario, which is also its name in a URL.
    pub scenario: String,
    /// The scenarios that follow the first one.
    pub further: Vec<String>,
    /// The earlier lessons whose URLs and progress it takes over.
    pub was: Vec<String>,
    /// The words that it introduces.
    pub words: Vec<String>,
    /// The rule that the user finds in it.
    pub rule: String,
    /// The place and the words of this rule in the paper.
    pub paper: String,
    /// The level of the game that breaks this rule; empty if none does.
    pub level: String,
    /// The story that shows why its rule is enough; empty if none does.
    pub proof: String,
    /// The load under which its end compares the replication modes.
    pub comparison: Option<Workload>,
    /// The hints, from a first thought to nearly the solution.
    pub hints: Vec<String>,
    /// The question after a right rule.
    pub nearly: Nearly,
}

impl Chapter {
    /// Returns true if the user has completed it, or a lesson that it replaces.
    pub fn is_done(&self, done: &Done) -> bool {
        done.has(&self.scenario) || self.was.iter().any(|name| done.has(name))
    }

    /// Returns its stops. `text` returns the text of a scenario.
    pub fn script(&self, text: &dyn Fn(&str) -> Option<String>) -> Result<LessonScript, LineMistake> {
        let read = |name: &str| LessonScript::read(&text(name).unwrap_or_default());
        let mut script = read(&self.scenario)?;
        for name in &self.further {
            script.append(read(name)?);
        }
        Ok(script)
    }
}

/// A question about a rule that is nearly right: which run fails with it?
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Nearly {
    /// The expression of the rule; empty if there is no question.
    pub rule: String,
    /// The runs. Only the first one fails.
    pub runs: Vec<String>,
    /// The reason for the failure.
    pub because: String,
}

impl Course {
    /// Returns the number of lessons that are no extras.
    pub fn chapter_count(&self) -> usize {
        self.chapters.iter().filter(|chapter| !chapter.is_extra).count()
    }

    /// Returns the part of a chapter, from 1; `None` for an extra.
    pub fn part_of(&self, number: usize) -> Option<&Part> {
        self.parts.iter().find(|part| number <= part.chapters.end)
    }

    /// Returns true if a summary follows this lesson, from 1.
    pub fn ends_part(&self, number: usize) -> bool {
        self.parts.iter().any(|part| part.chapters.end == number)
    }

    /// Returns the chapter with which the user continues, from 0; `None` if all are completed. A user who has begun a
    /// later part finishes it before the gaps of an earlier one.
    pub fn next(&self, done: &Done) -> Option<usize> {
        let is_done = |index: usize| self.chapters[index].is_done(done);
        let latest_begun_part = self.parts.iter().rfind(|part| part.chapters.clone().any(is_done));
        let start = latest_begun_part.map_or(0, |part| part.chapters.start);
        (start..self.chapter_count()).chain(0..start).find(|index| !is_done(*index))
    }

    /// Returns true if the chapter with this scenario is one of the first `count`.
    pub fn is_among_first(&self, scenario: &str, count: usize) -> bool {
        self.chapters.iter().take(count).any(|chapter| chapter.scenario == scenario)
    }

    /// Returns the number of completed chapters.
    pub fn chapters_done(&self, done: &Done) -> usize {
        self.chapters.iter().filter(|chapter| !chapter.is_extra && chapter.is_done(done)).count()
    }

    /// Returns the course of the page.
    pub fn first() -> Course {
        Course::read(FIRST).unwrap_or_default()
    }

    /// Returns the course in which the user writes rules.
    pub fn rules() -> Course {
        Course::read(RULES).unwrap_or_default()
    }

    /// Returns a lesson, from 1.
    pub fn chapter(&self, number: usize) -> Option<&Chapter> {
        self.chapters.get(number.checked_sub(1)?)
    }

    /// Returns the number of the lesson that has or replaces this scenario, from 1.
    pub fn number(&self, scenario: &str) -> Option<usize> {
        let has_scenario =
            |chapter: &Chapter| chapter.scenario == scenario || chapter.was.iter().any(|name| name == scenario);
        self.chapters.iter().position(has_scenario).map(|index| index + 1)
    }
}

#[cfg(test)]
mod tests;

//! A course: lessons in order, and the reader's progress. Its source is a text file (docs/authoring.md), so that teachers can
//! edit it.

mod completion;

use std::ops::Range;

use raft_library::levels;
use raft_sim_classroom::lesson::LessonScript;
use raft_sim_classroom::mistake::LineMistake;
use raft_sim_engine::share_link::route::Workload;

use super::progress::Done;
use super::{lesson_files, scenarios};

pub use completion::Watch;

/// The source of the page's course.
pub const FIRST: &str = include_str!("../../../www/course/first.txt");

/// The source of the course in which the reader writes rules.
pub const RULES: &str = include_str!("../../../www/course/rules.txt");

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
    /// The indexes of its chapters in [`Course::lessons`].
    pub chapters: Range<usize>,
}

/// A lesson.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Chapter {
    /// Its name.
    pub title: String,
    /// True if it follows the chapters as an extra.
    pub is_extra: bool,
    /// The name of its scenario, which is also its address.
    pub scenario: String,
    /// The scenarios that follow the first one.
    pub further: Vec<String>,
    /// The earlier lessons whose addresses and progress it takes over.
    pub was: Vec<String>,
    /// The words that it introduces.
    pub words: Vec<String>,
    /// The rule that the reader finds in it.
    pub rule: String,
    /// The place and the words of this rule in the paper.
    pub paper: String,
    /// The level of the game that breaks this rule; empty if none does.
    pub level: String,
    /// The load under which its end compares the replication modes.
    pub comparison: Option<Workload>,
    /// The hints, from a first thought to nearly the solution.
    pub hints: Vec<String>,
    /// The question after a right rule.
    pub nearly: Nearly,
}

impl Chapter {
    /// Returns true if the reader has completed it, or a lesson that it replaces.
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
    /// Parses a course. An error contains its line.
    pub fn read(text: &str) -> Result<Course, String> {
        let mut course = Course::default();
        let mut part = Part::default();
        let mut begun = false;
        for (line, number) in text.lines().map(str::trim).zip(1..) {
            if line.is_empty() || line.starts_with('#') {
                continue;
            }
            let (word, rest) = line.split_once(' ').unwrap_or((line, ""));
            let rest = rest.trim();
            let wrong = |why: &str| Err(format!("line {number}: {why}: {line}"));
            if rest.is_empty() {
                return wrong("nothing is said after the first word");
            }
            match (word, course.chapters.last_mut()) {
                ("course", _) if !begun && rest == "1" => begun = true,
                _ if !begun => return wrong("a course begins with `course 1`"),
                ("title", None) => part.title = rest.into(),
                ("about", _) if part.chapters.is_empty() => part.about = rest.into(),
                ("end", _) if part.chapters.is_empty() => part.end = rest.into(),
                ("lesson" | "part", Some(last)) if last.is_extra => return wrong("the extras follow all lessons"),
                ("part", _) if !part.chapters.is_empty() => {
                    let chapters = part.chapters.end..part.chapters.end;
                    course
                        .parts
                        .push(std::mem::replace(&mut part, Part { title: rest.into(), chapters, ..Part::default() }));
                }
                ("lesson" | "extra", _) => {
                    part.chapters.end += usize::from(word == "lesson");
                    course.chapters.push(Chapter {
                        title: rest.into(),
                        is_extra: word == "extra",
                        ..Chapter::default()
                    });
                }
                ("scenario", _) if !lesson_files::exists(rest) && scenarios::name(rest).is_none() => {
                    return wrong("no scenario has this name");
                }
                ("scenario", Some(lesson)) if lesson.scenario.is_empty() => lesson.scenario = rest.into(),
                ("scenario", Some(lesson)) => lesson.further.push(rest.into()),
                ("was", Some(lesson)) => lesson.was.push(rest.into()),
                ("words", Some(lesson)) => lesson.words.extend(rest.split(',').map(|word| word.trim().to_owned())),
                ("rule", Some(lesson)) => lesson.rule = rest.into(),
                ("paper", Some(lesson)) => lesson.paper = rest.into(),
                ("level", _) if !levels::NAMES.contains(&rest) => return wrong("no level has this name"),
                ("level", Some(lesson)) => lesson.level = rest.into(),
                ("compare", Some(lesson)) if rest == "large-entries" => {
                    lesson.comparison = Some(Workload::LargeEntries)
                }
                ("compare", _) => return wrong("write `compare large-entries`"),
                ("hint", Some(lesson)) => lesson.hints.push(rest.into()),
                ("nearly", Some(lesson)) => lesson.nearly.rule = rest.into(),
                ("run", Some(lesson)) => lesson.nearly.runs.push(rest.into()),
                ("because", Some(lesson)) => lesson.nearly.because = rest.into(),
                _ => return wrong("no such word here"),
            }
        }
        course.parts.push(part);
        course.title.clone_from(&course.parts[0].title);
        course.about.clone_from(&course.parts[0].about);
        match course.chapters.iter().find(|lesson| lesson.scenario.is_empty()) {
            Some(lesson) => Err(format!("lesson `{}` has no scenario", lesson.title)),
            None if course.parts.iter().any(|part| part.chapters.is_empty()) => {
                Err("each part of a course has lessons".into())
            }
            None => Ok(course),
        }
    }

    /// Returns the number of lessons that are no extras.
    pub fn chapter_count(&self) -> usize {
        self.chapters.iter().filter(|lesson| !lesson.is_extra).count()
    }

    /// Returns the part of a chapter, from 1; `None` for an extra.
    pub fn part_of(&self, number: usize) -> Option<&Part> {
        self.parts.iter().find(|part| number <= part.chapters.end)
    }

    /// Returns true if a summary follows this lesson, from 1.
    pub fn ends_part(&self, number: usize) -> bool {
        self.parts.iter().any(|part| part.chapters.end == number)
    }

    /// Returns the chapter with which the reader continues, from 0; `None` if all are completed. A reader who has begun a
    /// later part finishes it before the gaps of an earlier one.
    pub fn next(&self, done: &Done) -> Option<usize> {
        let is_done = |index: usize| self.chapters[index].is_done(done);
        let begun = self.parts.iter().rfind(|part| part.chapters.clone().any(is_done));
        let start = begun.map_or(0, |part| part.chapters.start);
        (start..self.chapter_count()).chain(0..start).find(|index| !is_done(*index))
    }

    /// Returns the number of completed chapters.
    pub fn chapters_done(&self, done: &Done) -> usize {
        self.chapters.iter().filter(|lesson| !lesson.is_extra && lesson.is_done(done)).count()
    }

    /// Returns the course of the page.
    pub fn first() -> Course {
        Course::read(FIRST).unwrap_or_default()
    }

    /// Returns the course in which the reader writes rules.
    pub fn rules() -> Course {
        Course::read(RULES).unwrap_or_default()
    }

    /// Returns a lesson, from 1.
    pub fn chapter(&self, number: usize) -> Option<&Chapter> {
        self.chapters.get(number.checked_sub(1)?)
    }

    /// Returns the number of the lesson that has or replaces this scenario, from 1.
    pub fn number(&self, scenario: &str) -> Option<usize> {
        let is_its = |lesson: &Chapter| lesson.scenario == scenario || lesson.was.iter().any(|name| name == scenario);
        self.chapters.iter().position(is_its).map(|place| place + 1)
    }
}

#[cfg(test)]
mod tests;

//! A course: lessons in order, each with a scenario of the library, and the reader's progress. Its source is a text
//! file (docs/course.md), so that teachers can edit it.

use raft_sim_classroom::exercise::Exercise;
use raft_sim_scenario::rule::EditedRule;
use raft_sim_scenario::{self as scenario, Scenario};

use crate::state::progress::Done;
use crate::state::scenarios;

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
    /// The lessons.
    pub lessons: Vec<Lesson>,
}

/// A lesson.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Lesson {
    /// Its name.
    pub title: String,
    /// The reader's knowledge after the lesson.
    pub goal: String,
    /// The name of its scenario.
    pub scenario: String,
    /// The tasks, in order.
    pub tasks: Vec<String>,
    /// The hints, from a first thought to nearly the solution.
    pub hints: Vec<String>,
    /// The sentence to remember, at its end.
    pub remember: String,
    /// The question after a right rule.
    pub nearly: Nearly,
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
            match (word, course.lessons.last_mut()) {
                ("course", _) if !begun && rest == "1" => begun = true,
                _ if !begun => return wrong("a course begins with `course 1`"),
                ("title", None) => course.title = rest.into(),
                ("about", None) => course.about = rest.into(),
                ("lesson", _) => course.lessons.push(Lesson { title: rest.into(), ..Lesson::default() }),
                ("goal", Some(lesson)) => lesson.goal = rest.into(),
                ("scenario", Some(lesson)) => lesson.scenario = rest.into(),
                ("do", Some(lesson)) => lesson.tasks.push(rest.into()),
                ("hint", Some(lesson)) => lesson.hints.push(rest.into()),
                ("remember", Some(lesson)) => lesson.remember = rest.into(),
                ("nearly", Some(lesson)) => lesson.nearly.rule = rest.into(),
                ("run", Some(lesson)) => lesson.nearly.runs.push(rest.into()),
                ("because", Some(lesson)) => lesson.nearly.because = rest.into(),
                _ => return wrong("no such word here"),
            }
        }
        match course.lessons.iter().find(|lesson| scenarios::name(&lesson.scenario).is_none()) {
            Some(lesson) => Err(format!("lesson `{}` has no scenario that there is", lesson.title)),
            None if course.lessons.is_empty() => Err("a course has lessons".into()),
            None => Ok(course),
        }
    }

    /// Returns the first lesson that is not completed, from 0; `None` if all are completed.
    pub fn next(&self, done: &Done) -> Option<usize> {
        self.lessons.iter().position(|lesson| !done.has(&lesson.scenario))
    }

    /// Returns the number of completed lessons.
    pub fn lessons_done(&self, done: &Done) -> usize {
        self.lessons.iter().filter(|lesson| done.has(&lesson.scenario)).count()
    }

    /// Returns the course of the page.
    pub fn first() -> Course {
        Course::read(FIRST).unwrap_or_default()
    }

    /// Returns the course in which the reader writes rules.
    pub fn rules() -> Course {
        Course::read(RULES).unwrap_or_default()
    }

    /// Returns the name of the scenario of a lesson, from 1.
    pub fn scenario_of(&self, lesson: usize) -> Option<&'static str> {
        scenarios::name(&self.lessons.get(lesson.checked_sub(1)?)?.scenario)
    }

    /// Returns the number of the lesson with this scenario, from 1.
    pub fn number(&self, scenario: &str) -> Option<usize> {
        self.lessons.iter().position(|lesson| lesson.scenario == scenario).map(|place| place + 1)
    }
}

/// The scenarios of the lessons in their first order. Old links name a lesson by its number there.
const FIRST_ORDER: [&str; 10] = [
    "terms",
    "first-election",
    "leader-crash",
    "split-vote",
    "write-and-commit",
    "minority-leader-and-heal",
    "longer-log",
    "figure-7",
    "figure-8",
    "one-term-two-leaders",
];

/// Returns the number of the lesson in a link, from 1: `#lesson=split-vote`, or `#lesson=4` in an old link. Characters
/// after the name are ignored.
pub fn in_link(link: &str) -> Option<usize> {
    let (_, after) = link.split_once("#lesson=")?;
    let end = after.find(|c: char| !c.is_ascii_alphanumeric() && c != '-').unwrap_or(after.len());
    let name = &after[..end];
    match name.parse::<usize>() {
        Ok(old) => {
            let scenario = old.checked_sub(1).and_then(|place| FIRST_ORDER.get(place));
            scenario.map_or(Some(old), |scenario| Course::first().number(scenario))
        }
        Err(_) => Course::first().number(name),
    }
}

/// Decides when a scenario of the library is completed: the run has ended without an action of the reader, or, in an
/// exercise, the goal is reached.
#[derive(Clone, Debug)]
pub struct Watch {
    scenario: Scenario,
    exercise: Option<Exercise>,
    reached: usize,
    /// The number of steps in the last graded run, and its rules.
    judged: (usize, Vec<EditedRule>),
}

impl Watch {
    /// Starts with a scenario of the library.
    pub fn of(scenario: Scenario) -> Watch {
        let exercise = Exercise::new(scenario.clone());
        Watch { scenario, exercise, reached: 0, judged: Default::default() }
    }

    /// Returns true if the scenario is an exercise.
    pub fn is_exercise(&self) -> bool {
        self.exercise.is_some()
    }

    /// Checks the current run. Returns true if the scenario is now completed.
    pub fn looks(&mut self, run: &raft_sim_engine::world::run::Run) -> bool {
        let Some(exercise) = &self.exercise else { return run.is_over() && **run.scenario() == self.scenario };
        while let Some(goal) = exercise.scenario().goals.get(self.reached) {
            if !run.world().holds(&goal.predicate) {
                return false;
            }
            self.reached += 1;
        }
        // The whole solution is graded, like by a teacher, and only after each action.
        let (steps, rules) = (run.scenario().steps.len(), &run.scenario().rules);
        if self.judged.0 == steps && self.judged.1 == *rules {
            return false;
        }
        self.judged = (steps, rules.clone());
        let text = scenario::format(run.scenario());
        scenario::parse(&text).is_ok_and(|parsed| exercise.judge(&parsed.scenario, &parsed.lines).is_solved())
    }
}

#[cfg(test)]
mod tests;

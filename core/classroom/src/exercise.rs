//! Exercises: a scenario with a goal, and the verdict on a solution.
//!
//! The goal is a condition that the run reaches, or a rule of Raft that the reader writes.
//!
//! A solution is the unchanged scenario of the exercise with further steps. [`Exercise::grade`] needs only the exercise
//! and the solution, so everyone gets the same verdict. Solutions are untrusted: each is read completely or refused,
//! compared with the exercise before it runs, and limited to [`MOST_EVENTS`].

#[cfg(test)]
mod tests;
mod written;

use alloc::format;
use alloc::string::{String, ToString};
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::fmt;

use raft_core::Time;
use raft_sim_engine::share_link;
use raft_sim_engine::share_link::{Link, LinkError, Source, View};
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::run::{PATIENCE, Run};
use raft_sim_scenario::budget::{Budget, Fault};
use raft_sim_scenario::document::Document;
use raft_sim_scenario::rule::{Comparison, Rule};
use raft_sim_scenario::{
    Action, Answers, Change, Lines, Predicate, Remark, Scenario, Set, Step, Trigger, format_action, format_predicate,
    format_step,
};

pub use written::Written;

/// The maximum number of events in a solution. One minute with five servers has about ten thousand.
pub const MOST_EVENTS: usize = 500_000;

/// A scenario with a goal.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Exercise {
    scenario: Scenario,
    /// The lines of the header that a solution must contain. Other lines are not allowed.
    setup: Vec<String>,
}

/// The verdict on a solution.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Verdict {
    /// The last goal is reached at this time.
    Solved(Time),
    /// The rules that the reader has written give the paper's answers.
    RulesRight,
    /// A rule that the reader has written gives other answers than the paper's.
    RuleWrong {
        /// The rule, as the reader has written it.
        rule: String,
        /// The difference from the paper's rule.
        why: String,
    },
    /// The link is incomplete, damaged, or no share link; or the text is no scenario.
    Unreadable(LinkError),
    /// The link names a scenario of the page or a file, and contains no solution.
    Elsewhere,
    /// The run differs from the exercise.
    Other(Difference),
    /// The solution changes a setting.
    Forbidden {
        /// The line in the text of the solution.
        line: u32,
        /// The action.
        action: String,
    },
    /// The solution has more faults or steps than the exercise allows.
    OverBudget {
        /// The line in the text of the solution.
        line: u32,
        /// The action.
        action: String,
        /// The limit that it exceeds: `1 crash`.
        allowed: String,
    },
    /// A goal is not reached in time.
    NotReached {
        /// The number of the goal, from 1.
        goal: usize,
        /// The number of goals.
        of: usize,
        /// The predicate of the goal.
        wanted: String,
        /// The time limit.
        until: Time,
        /// The state at that time.
        found: String,
        /// The failure of the step that stopped the solution, if there is one.
        failed: Option<String>,
    },
    /// The run has too many events.
    TooLong,
}

/// The first difference between a run and the exercise.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Difference {
    /// This line of the exercise is missing.
    Missing(String),
    /// This line is not in the exercise.
    Added(String),
    /// This step of the exercise is missing or changed.
    Step(String),
}

/// A graded solution.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Graded {
    /// The author that the solution names.
    pub author: Option<String>,
    /// The verdict.
    pub verdict: Verdict,
    /// The run without title, author and notes: equal runs have equal texts. `None` if the solution adds no step to
    /// the exercise.
    pub run: Option<String>,
    /// The reader's answers and explanations.
    pub written: Written,
}

impl Graded {
    /// Returns the verdict on a link or text without a run.
    fn without_run(verdict: Verdict) -> Graded {
        Graded { author: None, verdict, run: None, written: Written::default() }
    }
}

impl Exercise {
    /// Returns the exercise of a scenario, or `None` if it has no goal.
    pub fn new(scenario: Scenario) -> Option<Exercise> {
        let setup = setup(&scenario, &scenario.rules_to_write);
        let has_goal = !scenario.goals.is_empty() || !scenario.rules_to_write.is_empty();
        has_goal.then_some(Exercise { scenario, setup })
    }

    /// The scenario.
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// Judges the run in a link.
    pub fn grade(&self, link: &str) -> Graded {
        match share_link::decode_ignoring_labels(link) {
            Ok(Link { source: Source::Scenario(solution, lines), view }) => self.graded(*solution, &lines, &view),
            Ok(_) => Graded::without_run(Verdict::Elsewhere),
            Err(error) => Graded::without_run(Verdict::Unreadable(error)),
        }
    }

    /// Judges the run in the text of a scenario.
    pub fn grade_text(&self, text: &str) -> Graded {
        match Document::read_ignoring_labels(text) {
            Ok(parsed) => self.graded(parsed.scenario, &parsed.lines, &View::default()),
            Err(mut mistakes) => {
                let error = LinkError::Scenario(mistakes.swap_remove(0));
                Graded::without_run(Verdict::Unreadable(error))
            }
        }
    }

    fn graded(&self, solution: Scenario, lines: &Lines, view: &View) -> Graded {
        let verdict = match view_changes(&solution, view) {
            Some(part) => Verdict::Other(Difference::Added(part)),
            None => self.judge(&solution, lines),
        };
        let run = (solution.steps.len() > self.scenario.steps.len()).then(|| bare(&solution));
        let written = Written::of(&self.scenario, &solution);
        Graded { author: solution.author, verdict, run, written }
    }

    /// Returns the questions that the reader answers with a text.
    pub fn questions(&self) -> Vec<String> {
        written::questions(&self.scenario).map(|(question, _)| question.to_string()).collect()
    }

    /// Judges a run.
    pub fn judge(&self, solution: &Scenario, lines: &Lines) -> Verdict {
        if let Some(difference) = self.difference(solution) {
            return Verdict::Other(difference);
        }
        if let Some(verdict) = self.refuses(solution, lines).or_else(|| self.wrong_rule(solution)) {
            return verdict;
        }
        if self.scenario.goals.is_empty() { Verdict::RulesRight } else { self.play(solution) }
    }

    /// Compares the rules that the reader must write with the paper's.
    fn wrong_rule(&self, solution: &Scenario) -> Option<Verdict> {
        self.scenario.rules_to_write.iter().find_map(|wanted| {
            let Some(written) = solution.rules.iter().find(|edited| edited.rule == *wanted) else {
                return Some(Verdict::Other(Difference::Missing(format!("rule {} = …", wanted.name()))));
            };
            let comparison = written.compare();
            let wrong = || Verdict::RuleWrong { rule: written.to_string(), why: comparison.text(*wanted).into() };
            (comparison != Comparison::Same).then(wrong)
        })
    }

    fn difference(&self, solution: &Scenario) -> Option<Difference> {
        let theirs = setup(solution, &self.scenario.rules_to_write);
        let missing = self.setup.iter().find(|line| !theirs.contains(line)).cloned().map(Difference::Missing);
        let added = || theirs.iter().find(|line| !self.setup.contains(line)).cloned().map(Difference::Added);
        // The lines are the same, in another order or repeated. If a setting is repeated, the last line applies.
        let moved = || {
            let (ours, _) = self.setup.iter().zip(&theirs).find(|(ours, theirs)| ours != theirs)?;
            Some(Difference::Missing(ours.clone()))
        };
        let longer = || theirs.get(self.setup.len()).cloned().map(Difference::Added);
        let step = || {
            let mut given = self.scenario.steps.iter().enumerate();
            let same = |theirs: &Step, ours: &Step| without_texts(theirs) == without_texts(ours);
            let (_, step) = given.find(|(n, step)| solution.steps.get(*n).is_none_or(|theirs| !same(theirs, step)))?;
            Some(Difference::Step(format_step(step).trim_end().replace("\n ", " /")))
        };
        missing.or_else(added).or_else(moved).or_else(longer).or_else(step)
    }

    /// Finds an action that the exercise does not allow.
    fn refuses(&self, solution: &Scenario, lines: &Lines) -> Option<Verdict> {
        let mut budget = self.scenario.allow.map(Budget::of_exercise);
        let own = solution.steps.iter().enumerate().skip(self.scenario.steps.len());
        let actions = own.flat_map(|(n, step)| step.actions.iter().enumerate().map(move |(m, action)| (n, m, action)));
        for (step, place, action) in actions {
            let (line, text) = (lines.action(step, place), || format_action(action));
            match action {
                action if action.is_remark() => {}
                Action::Set(Set { change: Change::Speed(_), .. }) => {}
                Action::Set(_) => return Some(Verdict::Forbidden { line, action: text() }),
                action => {
                    if let Some(over) = budget.as_mut().and_then(|left| spend(left, self.scenario.allow, action)) {
                        return Some(Verdict::OverBudget { line, action: text(), allowed: over });
                    }
                }
            }
        }
        None
    }

    /// Runs the solution until the goals are reached, one after another.
    fn play(&self, solution: &Scenario) -> Verdict {
        let mut trace = Trace::silent();
        let mut run = Run::new(Arc::new(solution.clone()), &mut trace);
        let goals = &self.scenario.goals;
        let (mut reached, mut since, mut acted) = (0, None, Time::ZERO);
        for _ in 0..MOST_EVENTS {
            if since.is_none() && run.steps_done() >= self.scenario.steps.len() {
                since = Some(run.world().now());
            }
            if let Some(since) = &mut since {
                while run.world().holds(&goals[reached].predicate) {
                    reached += 1;
                    *since = run.world().now();
                    if reached == goals.len() {
                        return Verdict::Solved(*since);
                    }
                }
            }
            // Without a time limit, the reader takes as long as necessary. The run then goes on after the last step.
            let within = goals[reached].within;
            let acts = within.is_none() && run.steps_done() < solution.steps.len() && !run.is_halted();
            if acts {
                acted = run.world().now();
            }
            let from = since.map_or(run.world().now(), |since| since.max(acted));
            let until = from + within.unwrap_or(PATIENCE);
            let stuck = since.is_none() && run.is_halted();
            let is_late = !acts && run.next_due().is_none_or(|due| due > until);
            if stuck || is_late || !run.step(&mut trace) {
                return self.not_reached(reached, until, &run);
            }
        }
        Verdict::TooLong
    }

    fn not_reached(&self, goal: usize, until: Time, run: &Run) -> Verdict {
        let predicate: &Predicate = &self.scenario.goals[goal].predicate;
        Verdict::NotReached {
            goal: goal + 1,
            of: self.scenario.goals.len(),
            wanted: format_predicate(predicate),
            until,
            found: run.world().finding(predicate).into(),
            failed: run.failures().iter().find(|_| run.is_halted()).map(|failure| failure.what.clone()),
        }
    }
}

/// Returns a step with empty texts. Solutions of an exercise stay valid when its texts change.
fn without_texts(step: &Step) -> Step {
    let mut step = step.clone();
    step.actions.retain(|action| !matches!(action.remark(), Some(Remark::Reason(_) | Remark::Messages(_))));
    for action in &mut step.actions {
        if let Action::Note(text) | Action::Stop(text) | Action::Mark(text) = action {
            text.clear();
        }
        remove_answer(action);
    }
    step
}

/// Removes the reader's answer from a question.
fn remove_answer(action: &mut Action) {
    if let Action::Ask(quiz) = action
        && let Answers::Text(answer) = &mut quiz.answers
    {
        answer.clear();
    }
}

/// Returns the lines of a header that a solution must keep. Its title, author, text and these rules are free. Its goals
/// and limits are free, too: those of the exercise count, so a solution stays valid when they change.
fn setup(scenario: &Scenario, free: &[Rule]) -> Vec<String> {
    let mut header = Scenario { steps: Vec::new(), ..scenario.clone() };
    header.rules.retain(|edited| !free.contains(&edited.rule));
    bare(&header).lines().map(ToString::to_string).collect()
}

/// Returns the text of a scenario without title, author, texts, goals, limits, notes and answers.
fn bare(scenario: &Scenario) -> String {
    let mut bare = Scenario { title: String::new(), author: None, lang: None, ..scenario.clone() };
    bare.about.clear();
    bare.goals.clear();
    bare.allow = None;
    for step in &mut bare.steps {
        step.actions
            .retain(|action| matches!(action.remark(), None | Some(Remark::Question(_) | Remark::Expectation(..))));
        step.actions.iter_mut().for_each(remove_answer);
    }
    // A time without actions matters only if the next step counts from it.
    let waits: Vec<bool> = bare.steps.iter().skip(1).map(|step| matches!(step.trigger, Trigger::After(_))).collect();
    let mut waits = waits.into_iter();
    bare.steps.retain(|step| {
        waits.next() == Some(true) || !step.actions.is_empty() || !matches!(step.trigger, Trigger::At(_))
    });
    raft_sim_scenario::format(&bare)
}

/// Returns the part of a link that changes its own run.
fn view_changes(solution: &Scenario, view: &View) -> Option<String> {
    let seed = view.seed.filter(|seed| *seed != solution.seed).map(|seed| format!("seed {seed}"));
    let count = |servers: &u32| *servers as usize != solution.servers.len();
    seed.or_else(|| view.servers.filter(count).map(|servers| format!("servers {servers}")))
}

/// Spends an action of the budget. Returns the limit that it exceeds.
fn spend(left: &mut Budget, allowed: Option<Budget>, action: &Action) -> Option<String> {
    if left.spend(action) {
        return None;
    }
    let kind = Fault::of(action).filter(|kind| left.left(*kind) == 0).unwrap_or(Fault::Step);
    Some(kind.counted(allowed.map_or(0, |budget| budget.left(kind))))
}

impl Verdict {
    /// Returns true if the goal is reached.
    pub fn is_solved(&self) -> bool {
        matches!(self, Verdict::Solved(_) | Verdict::RulesRight)
    }

    /// Returns the word for programs.
    pub fn word(&self) -> &'static str {
        match self {
            Verdict::Solved(_) | Verdict::RulesRight => "solved",
            Verdict::Unreadable(_) => "unreadable",
            Verdict::Elsewhere | Verdict::Other(_) => "other-run",
            Verdict::Forbidden { .. } => "forbidden",
            Verdict::OverBudget { .. } => "over-budget",
            Verdict::NotReached { .. } | Verdict::RuleWrong { .. } => "not-reached",
            Verdict::TooLong => "too-long",
        }
    }
}

/// The reason.
impl fmt::Display for Verdict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Verdict::Solved(at) => write!(f, "at {at}"),
            Verdict::RulesRight => f.write_str("the rule gives the paper's answers"),
            Verdict::RuleWrong { rule, why } => write!(f, "`{rule}`: {why}"),
            Verdict::Unreadable(error) => error.fmt(f),
            Verdict::Elsewhere => f.write_str("the link contains no solution: share the run after your own steps"),
            Verdict::Other(Difference::Missing(line)) => write!(f, "the line `{line}` of the exercise is missing"),
            Verdict::Other(Difference::Added(line)) => write!(f, "`{line}` is not in the exercise"),
            Verdict::Other(Difference::Step(step)) => {
                write!(f, "the step `{step}` of the exercise is missing or changed: add your steps after it")
            }
            Verdict::Forbidden { line, action } => {
                write!(f, "line {line}: `{action}`: settings must stay as in the exercise")
            }
            Verdict::OverBudget { line, action, allowed } => {
                write!(f, "line {line}: `{action}`: the exercise allows {allowed}")
            }
            Verdict::NotReached { goal, of, wanted, until, found, failed } => {
                if *of > 1 {
                    write!(f, "goal {goal} of {of}: ")?;
                }
                write!(f, "`{wanted}` does not hold by {until}: {found}")?;
                match failed {
                    Some(what) => write!(f, "; a step failed: {what}"),
                    None => Ok(()),
                }
            }
            Verdict::TooLong => write!(f, "the run has more than {MOST_EVENTS} events"),
        }
    }
}

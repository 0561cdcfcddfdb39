//! Exercises: a scenario with a goal, and the verdict on a solution.
//!
//! The goal is a condition that the run reaches, or a rule of Raft that the reader writes.
//!
//! A solution is the unchanged scenario of the exercise with further steps. [`Exercise::grade`] needs only the exercise
//! and the solution, so everyone gets the same verdict. It never trusts what a solution says about its exercise, whereas
//! the page has only that: see [`Verdict::of_attempt`]. Solutions are untrusted: each is read completely or refused,
//! compared with the exercise before it runs, and limited to [`MOST_EVENTS`].

mod demands;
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
use raft_sim_engine::world::run::{PATIENCE, Run};
use raft_sim_scenario::budget::{Budget, Fault};
use raft_sim_scenario::rule::{Comparison, EditedRule, Rule};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{
    Action, Change, Lines, Predicate, Scenario, Set, format_action, format_predicate, format_step,
};

use demands::Demands;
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
    /// The run lacks the exercise's line for a rule that the reader must write. They may have deleted it, but release
    /// 0.2.0 has also written an answer in the paper's own words this way.
    RulesLeftOut,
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
    /// The run does not fit its own `given` line.
    Given,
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
    /// Returns the exercise of a scenario, or `None` if it has no goal. Steps after the given ones are left out.
    pub fn new(scenario: Scenario) -> Option<Exercise> {
        if !scenario.is_exercise() {
            return None;
        }

        let mut scenario = scenario.with_implied_demands();
        scenario.steps.truncate(scenario.given_steps());
        // The steps that are gone may have hidden a question about the future.
        scenario.hide_outdated_texts();
        let setup = required_header(&scenario, &scenario.rules_to_write);
        Some(Exercise { scenario, setup })
    }

    /// The scenario.
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// Judges the run in a link.
    pub fn grade(&self, link: &str) -> Graded {
        match share_link::decode(link) {
            Ok(Link { source: Source::Scenario(solution, lines), view }) => self.graded(*solution, &lines, &view),
            Ok(_) => Graded::without_run(Verdict::Elsewhere),
            Err(error) => Graded::without_run(Verdict::Unreadable(error)),
        }
    }

    /// Judges the run in the text of a scenario.
    pub fn grade_text(&self, text: &str) -> Graded {
        match raft_sim_scenario::read(text) {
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
        let run = (solution.steps.len() > self.scenario.steps.len()).then(|| solution.normalised_text());
        let written = Written::of(&self.scenario, &solution);
        Graded { author: solution.author, verdict, run, written }
    }

    /// Returns the questions that the reader answers with a text.
    pub fn questions(&self) -> Vec<String> {
        written::questions(&self.scenario).map(|(question, _)| question.to_string()).collect()
    }

    /// Judges a run by its text, which its link contains.
    pub fn judge_run(&self, run: &Scenario) -> Verdict {
        match raft_sim_scenario::parse(&raft_sim_scenario::format(run)) {
            Ok(parsed) => self.judge(&parsed.scenario, &parsed.lines),
            Err(mistake) => Verdict::Unreadable(LinkError::Scenario(mistake)),
        }
    }

    /// Judges a run. `lines` are its line numbers, for the verdict.
    pub fn judge(&self, solution: &Scenario, lines: &Lines) -> Verdict {
        if let Some(difference) = self.header_difference(solution).or_else(|| self.step_difference(solution)) {
            return Verdict::Other(difference);
        }
        if let Some(verdict) = self.refused_action(solution, lines).or_else(|| self.wrong_rule(solution)) {
            return verdict;
        }
        if self.scenario.goals.is_empty() { Verdict::RulesRight } else { self.play(solution) }
    }

    /// Compares the rules that the reader must write with the paper's.
    fn wrong_rule(&self, solution: &Scenario) -> Option<Verdict> {
        let mut written = Vec::new();
        for wanted in &self.scenario.rules_to_write {
            written.push(match solution.edited_rule(*wanted) {
                Some(edited) => edited.clone(),
                None if self.scenario.edited_rule(*wanted).is_some() => return Some(Verdict::RulesLeftOut),
                None => return Some(Verdict::Other(Difference::Missing(format!("rule {} = …", wanted.name())))),
            });
        }

        let (wrong, why) = first_wrong_rule(&written)?;
        Some(Verdict::RuleWrong { rule: wrong.to_string(), why: why.into() })
    }

    fn header_difference(&self, solution: &Scenario) -> Option<Difference> {
        let theirs = required_header(solution, &self.scenario.rules_to_write);
        if let Some(line) = self.setup.iter().find(|line| !theirs.contains(line)) {
            return Some(Difference::Missing(line.clone()));
        }
        if let Some(line) = theirs.iter().find(|line| !self.setup.contains(line)) {
            return Some(Difference::Added(line.clone()));
        }

        // The same lines can be in another order or repeated. That matters, because the last line of a setting applies.
        if let Some((line, _)) = self.setup.iter().zip(&theirs).find(|(ours, theirs)| ours != theirs) {
            return Some(Difference::Missing(line.clone()));
        }
        let missing = self.setup.get(theirs.len()).cloned().map(Difference::Missing);
        missing.or_else(|| theirs.get(self.setup.len()).cloned().map(Difference::Added))
    }

    fn step_difference(&self, solution: &Scenario) -> Option<Difference> {
        for (index, step) in self.scenario.steps.iter().enumerate() {
            if !solution.steps.get(index).is_some_and(|theirs| theirs.eq_without_texts(step)) {
                return Some(Difference::Step(format_step(step).trim_end().replace("\n ", " /")));
            }
        }
        None
    }

    /// Finds an action that the exercise does not allow.
    fn refused_action(&self, solution: &Scenario, lines: &Lines) -> Option<Verdict> {
        let mut budget = self.scenario.allow.map(Budget::of_exercise);
        for (step_index, step) in solution.steps.iter().enumerate().skip(self.scenario.steps.len()) {
            for (action_index, action) in step.actions.iter().enumerate() {
                if action.is_remark() || matches!(action, Action::Set(Set { change: Change::Speed(_), .. })) {
                    continue;
                }

                let line = lines.action(step_index, action_index);
                if let Action::Set(_) = action {
                    return Some(Verdict::Forbidden { line, action: format_action(action) });
                }
                if let Some(left) = &mut budget
                    && let Err(allowed) = spend(left, self.scenario.allow, action)
                {
                    return Some(Verdict::OverBudget { line, action: format_action(action), allowed });
                }
            }
        }
        None
    }

    /// Runs the solution until the goals are reached, one after another. A goal without `within` has `PATIENCE` as its
    /// time limit.
    fn play(&self, solution: &Scenario) -> Verdict {
        let demands = Demands::of(&self.scenario);
        let mut trace = demands.trace();
        let mut run = Run::new(Arc::new(solution.clone()), &mut trace);
        let goals = &self.scenario.goals;
        let mut progress = GoalProgress { reached: 0, clock_start: None, demands };

        for _ in 0..MOST_EVENTS {
            let now = run.world().now();
            progress.demands.observe(&mut trace, run.world());
            self.update_progress(&mut progress, &run);
            let Some(goal) = goals.get(progress.reached) else { return Verdict::Solved(now) };

            // Without a time limit, the reader takes as long as necessary: the clock restarts until the last step.
            let is_acting = goal.within.is_none() && run.steps_done() < solution.steps.len() && !run.is_halted();
            if is_acting && let Some(clock_start) = &mut progress.clock_start {
                *clock_start = now;
            }

            let deadline = progress.clock_start.unwrap_or(now) + goal.within.unwrap_or(PATIENCE);
            let is_late = !is_acting && run.next_due().is_none_or(|due| due > deadline);
            let given_step_failed = progress.clock_start.is_none() && run.is_halted();
            if given_step_failed || is_late || !run.step(&mut trace) {
                return self.not_reached(&progress, deadline, &run);
            }
        }
        Verdict::TooLong
    }

    /// Passes the next goals that hold now. No goal counts before the exercise's own steps are done.
    fn update_progress(&self, progress: &mut GoalProgress, run: &Run) {
        if run.steps_done() < self.scenario.steps.len() {
            return;
        }

        let now = run.world().now();
        progress.clock_start.get_or_insert(now);
        while let Some(goal) = self.scenario.goals.get(progress.reached)
            && run.world().holds(&goal.predicate)
            && progress.demands.unmet(progress.reached, run.world()).is_none()
        {
            progress.reached += 1;
            progress.clock_start = Some(now);
        }
    }

    fn not_reached(&self, progress: &GoalProgress, until: Time, run: &Run) -> Verdict {
        let goal = progress.reached;
        let predicate: &Predicate = &self.scenario.goals[goal].predicate;
        let condition = format_predicate(predicate);
        let (wanted, found) = match progress.demands.unmet(goal, run.world()) {
            Some(demand) => (format!("{condition}, {}", demands::wanted(demand)), demands::found(demand)),
            None => (condition, run.world().finding(predicate).into()),
        };

        let failure = if run.is_halted() { run.failures().first() } else { None };
        Verdict::NotReached {
            goal: goal + 1,
            of: self.scenario.goals.len(),
            wanted,
            until,
            found,
            failed: failure.map(|failure| failure.what.clone()),
        }
    }
}

/// Returns the first rule that gives other answers than the paper's, and the difference in words.
pub fn first_wrong_rule(written: &[EditedRule]) -> Option<(&EditedRule, Text)> {
    written.iter().find_map(|edited| match edited.compare() {
        Comparison::Same => None,
        comparison => Some((edited, comparison.text(edited.rule))),
    })
}

struct GoalProgress {
    /// The number of reached goals, and so the index of the next one.
    reached: usize,
    /// The time from which the next goal's limit counts; `None` during the exercise's own steps.
    clock_start: Option<Time>,
    demands: Demands,
}

/// Returns the lines of a header that a solution must keep. The rules in `free` are the reader's.
fn required_header(scenario: &Scenario, free: &[Rule]) -> Vec<String> {
    scenario.required_header(free).lines().map(ToString::to_string).collect()
}

/// Returns the option of a link that overrides the seed or the number of servers of its scenario.
fn view_changes(solution: &Scenario, view: &View) -> Option<String> {
    match (view.seed, view.servers) {
        (Some(seed), _) if seed != solution.seed => Some(format!("seed {seed}")),
        (_, Some(servers)) if servers as usize != solution.servers.len() => Some(format!("servers {servers}")),
        _ => None,
    }
}

/// Spends an action of the budget. The error is the exceeded limit, such as `1 crash`.
fn spend(left: &mut Budget, allowed: Option<Budget>, action: &Action) -> Result<(), String> {
    if left.spend(action) {
        return Ok(());
    }
    // If the action's own kind of fault has some budget left, the limit of steps was the exceeded one.
    let kind = Fault::of(action).filter(|kind| left.left(*kind) == 0).unwrap_or(Fault::Step);
    Err(kind.counted(allowed.map_or(0, |budget| budget.left(kind))))
}

impl Verdict {
    /// Judges a run by the exercise that it describes itself. Returns `None` if it has no goal.
    pub fn of_attempt(run: &Scenario) -> Option<Verdict> {
        let exercise = Exercise::new(run.clone())?;
        Some(if run.is_intact() { exercise.judge_run(run) } else { Verdict::Other(Difference::Given) })
    }

    /// Returns true if the goal is reached at this time or earlier.
    pub fn is_solved_by(&self, now: Time) -> bool {
        if let Verdict::Solved(at) = self { *at <= now } else { self.is_solved() }
    }

    /// Returns true if the goal is reached.
    pub fn is_solved(&self) -> bool {
        matches!(self, Verdict::Solved(_) | Verdict::RulesRight)
    }

    /// Returns the verdict's name in machine-readable output.
    pub fn word(&self) -> &'static str {
        match self {
            Verdict::Solved(_) | Verdict::RulesRight => "solved",
            Verdict::Unreadable(_) => "unreadable",
            Verdict::Elsewhere | Verdict::Other(_) => "other-run",
            Verdict::Forbidden { .. } => "forbidden",
            Verdict::OverBudget { .. } => "over-budget",
            Verdict::NotReached { .. } | Verdict::RuleWrong { .. } | Verdict::RulesLeftOut => "not-reached",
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
            Verdict::RulesLeftOut => f.write_str(
                "the link has no `rule` line with an answer: ask the student for their rule, because they have deleted the line, or version 0.2.0 has left out the paper's own words",
            ),
            Verdict::RuleWrong { rule, why } => write!(f, "`{rule}`: {why}"),
            Verdict::Unreadable(error) => error.fmt(f),
            Verdict::Elsewhere => f.write_str("the link contains no solution: share the run after your own steps"),
            Verdict::Other(Difference::Missing(line)) => write!(f, "the line `{line}` of the exercise is missing"),
            Verdict::Other(Difference::Added(line)) => write!(f, "`{line}` is not in the exercise"),
            Verdict::Other(Difference::Step(step)) => {
                write!(f, "the step `{step}` of the exercise is missing or changed: add your steps after it")
            }
            Verdict::Other(Difference::Given) => f.write_str("the header or a given step of the exercise is changed"),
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

//! The state of an exercise on the page. `raftlab grade` uses the same rules.
//!
//! An exercise is a scenario with goals and some *given* steps. A solution starts with these steps, and adds the
//! reader's own. The run's text says all of this, so the verdict depends on nothing else.

pub(crate) mod step;
pub(crate) mod rule_work;
pub(crate) mod current;
pub mod hand_in;
pub mod rule_task;
pub mod rule_text;
pub mod text;
pub mod writing_text;
pub(crate) mod chunks;
#[cfg(target_arch = "wasm32")]
pub(crate) mod counterfactual;
#[cfg(target_arch = "wasm32")]
pub(crate) mod quiz_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod rule_view;
#[cfg(target_arch = "wasm32")]
mod step_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod writing_view;

use std::iter::repeat;
use std::sync::Arc;

use raft_core::{Term, Time};
use raft_sim_classroom::exercise::{Difference, Exercise, Verdict};
use raft_sim_engine::world::World;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::exercise::Given;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Answers, Compare, Field, Predicate, Scenario, format_predicate};

use self::text as texts;

/// The line `given` and the goal of `two-leaders`, the only built-in exercise whose task asks a question.
const TWO_LEADERS: Given = Given { steps: 1, digest: Some(656_484_866) };
const TWO_LEADERS_GOAL: &str = "leader and not one leader and safe";

/// A run of an exercise, with its verdict.
#[derive(Debug)]
pub struct Attempt {
    run: Arc<Scenario>,
    verdict: Verdict,
    /// The run without the reader's steps; `None` if the reader has changed the rest too, and it is known no more.
    start: Option<Scenario>,
}

/// A result that the reader must know.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Standing {
    /// The exercise is solved, in these words.
    Reached(Text),
    /// This run cannot be a solution any more, for this reason.
    Beyond(Text),
}

impl Attempt {
    /// Judges a run. Returns `None` if it is not an exercise.
    pub fn of(run: &Arc<Scenario>) -> Option<Attempt> {
        Some(Attempt::with_verdict(run, Verdict::of_attempt(run)?))
    }

    fn with_verdict(run: &Arc<Scenario>, verdict: Verdict) -> Attempt {
        let start = if run.is_intact() { start_of(Scenario::clone(run)) } else { None };
        Attempt { run: run.clone(), verdict, start }
    }

    /// Returns the attempt after a change of the run. It does not judge again if only a text has changed.
    pub fn follow(self, run: &Arc<Scenario>) -> Option<Attempt> {
        let mut next =
            if self.run.eq_without_texts(run) { Attempt::with_verdict(run, self.verdict) } else { Attempt::of(run)? };
        // The author's answers must not return with the start of an attempt.
        if !self.run.has_sample_solution() {
            next.recall(self.start);
        }
        Some(next)
    }

    /// Returns true if it is the attempt of this version of a run.
    pub fn is_of(&self, run: &Arc<Scenario>) -> bool {
        Arc::ptr_eq(&self.run, run)
    }

    /// Completes its start from an exercise, if that is the one which the run's `given` line describes. The run no
    /// longer has the rules that the reader has replaced, and can have lost more.
    pub fn recall(&mut self, exercise: Option<Scenario>) {
        let described = exercise.filter(|exercise| self.run.given == Some(exercise.given_line()));
        let Some(exercise) = described.and_then(start_of) else { return };
        match &mut self.start {
            Some(start) => start.rules.clone_from(&exercise.rules),
            None => self.start = Some(exercise),
        }
    }

    /// Returns the run without the reader's steps, but with their written answers.
    pub fn start(&self) -> Option<&Scenario> {
        self.start.as_ref()
    }

    /// Returns the answer to the question in its task, which a win shows.
    pub fn answer(&self) -> Option<Text> {
        let has_its_goal =
            matches!(&self.run.goals[..], [goal] if format_predicate(&goal.predicate) == TWO_LEADERS_GOAL);
        (has_its_goal && self.run.given_line() == TWO_LEADERS).then(|| texts::TWO_LEADERS.into())
    }

    /// Returns the reason why the next goal is out of reach.
    pub fn missed(&self, world: &World) -> Option<Standing> {
        let Verdict::NotReached { goal, until, .. } = self.verdict else { return None };
        self.missed_term(world).or_else(|| {
            let limit = self.run.goals[goal - 1].within?;
            (world.now() > until).then(|| Standing::Beyond(texts::time_over(limit, until)))
        })
    }

    /// Returns the reason why the exercise's only goal is out of reach: the term that it names is over or has a leader.
    fn missed_term(&self, world: &World) -> Option<Standing> {
        let [goal] = &self.run.goals[..] else { return None };
        let Predicate::And(parts) = &goal.predicate else { return None };

        // The goal must ask for a server to be in a certain term.
        let (server, term) = parts.iter().find_map(|part| match *part {
            Predicate::Number { who, field: Field::Term, compare: Compare::Eq, value } => {
                Some((world.server(world.resolve(who).ok()?)?, Term(value)))
            }
            _ => None,
        })?;

        // A goal that splits the votes among several candidates is missed as soon as one of them wins the term.
        let is_split_vote = |part: &Predicate| matches!(part, Predicate::Votes(Compare::Eq, votes) if votes.len() > 1);
        if let Some(leader) = world.leading()
            && leader.term() == term
            && parts.iter().any(is_split_vote)
        {
            return Some(Standing::Beyond(texts::won(leader.id, term)));
        }

        (server.term() > term).then(|| Standing::Beyond(texts::term_over(server.id, term)))
    }

    /// Returns true if the reader can add a caption: a solution starts with all steps of the exercise.
    pub fn takes_caption(&self, run: &Run) -> bool {
        let is_readers_turn = !self.run.goals.is_empty() && run.steps_done() >= self.run.given_steps();
        is_readers_turn && !matches!(self.verdict, Verdict::Other(_))
    }

    /// Returns the result at a moment; `None` while the task is open.
    pub fn at(&self, now: Time) -> Option<Standing> {
        if self.reached_after(now).is_some() { None } else { self.outcome() }
    }

    /// Returns the time at which the run reaches its goal, if that is later.
    pub fn reached_after(&self, now: Time) -> Option<Time> {
        if let Verdict::Solved(at) = self.verdict { (at > now).then_some(at) } else { None }
    }

    /// Returns the result of the whole run; `None` if further steps or another rule can still solve the task.
    fn outcome(&self) -> Option<Standing> {
        Some(match &self.verdict {
            Verdict::Solved(at) => Standing::Reached(texts::reached(*at)),
            Verdict::RulesRight => Standing::Reached(texts::rules_right(&self.written_rules())),
            Verdict::OverBudget { action, allowed, .. } => Standing::Beyond(texts::over(action, allowed)),
            Verdict::Forbidden { action, .. } => Standing::Beyond(texts::forbidden(action)),
            // A run has the header of its own exercise, so it can only lack a rule that the reader has yet to write.
            Verdict::Other(Difference::Missing(_)) | Verdict::RulesLeftOut => return None,
            Verdict::Other(_) | Verdict::Unreadable(_) | Verdict::Elsewhere => Standing::Beyond(texts::OTHER.into()),
            Verdict::NotReached { .. } | Verdict::RuleWrong { .. } | Verdict::TooLong => return None,
        })
    }

    /// Returns the sentence about a rule that the reader has yet to correct.
    pub fn wrong_rule(&self) -> Option<Text> {
        match &self.verdict {
            Verdict::RuleWrong { rule, .. } => Some(texts::rule_wrong(rule)),
            _ if self.run.is_attempt() && !self.run.has_all_written_rules() => Some(texts::RULE_MISSING.into()),
            _ => None,
        }
    }

    /// Returns true if the run has work of the reader, and does not reach its goal.
    pub fn misses_goal(&self) -> bool {
        matches!(self.verdict, Verdict::NotReached { .. }) && self.run.has_solution()
    }

    /// Returns the step and the words of the first question that still needs a written answer.
    pub fn open_question(&self) -> Option<(usize, &str)> {
        // A counterexample has the questions of no exercise.
        let run = if self.run.is_intact() { &self.run } else { self.start()? };
        let mut actions = run.steps.iter().enumerate().flat_map(|(index, step)| repeat(index).zip(&step.actions));
        actions.find_map(|(step, action)| match action {
            Action::Ask(quiz) if quiz.answers == Answers::Text(String::new()) => Some((step, quiz.question.as_str())),
            _ => None,
        })
    }

    /// Returns the sentence about the reader's rules, if the run counts and they are right.
    pub fn right_rules(&self) -> Option<Text> {
        let is_past_rules = matches!(
            self.verdict,
            Verdict::RulesRight | Verdict::Solved(_) | Verdict::NotReached { .. } | Verdict::TooLong
        );
        is_past_rules.then(|| texts::rules_right(&self.written_rules()))
    }

    fn written_rules(&self) -> String {
        self.run.written_rules().iter().map(ToString::to_string).collect::<Vec<_>>().join("; ")
    }
}

/// Returns an exercise without the steps after the given ones.
fn start_of(exercise: Scenario) -> Option<Scenario> {
    let mut start = Exercise::new(exercise)?.scenario().clone();
    // With a digest, the given rules count as the reader's. Without it, their answers would count as the author's.
    if !start.rules_to_write.is_empty() && !start.has_solution() {
        start.given = start.given.map(|given| Given { digest: None, ..given });
    }
    Some(start)
}

/// Returns true if a run is an attempt at an exercise, or that exercise itself, and not at an edited copy of it.
pub fn is_about(run: &Scenario, exercise: &Scenario) -> bool {
    let given = if run.is_attempt() { run.given } else { Some(run.given_line()) };
    // A solution of an earlier release can lack the demands of the goals.
    let conditions =
        |run: &Scenario| Vec::from_iter(run.goals.iter().map(|goal| (goal.predicate.clone(), goal.within)));
    given == Some(exercise.given_line()) && run.allow == exercise.allow && conditions(run) == conditions(exercise)
}

impl Standing {
    /// Returns the result in words.
    pub fn says(&self) -> Text {
        let (Standing::Reached(words) | Standing::Beyond(words)) = self;
        words.clone()
    }
}

#[cfg(test)]
mod tests;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view_chunks;

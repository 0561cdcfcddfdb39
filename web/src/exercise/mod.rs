//! The state of an exercise on the page. `raftlab grade` uses the same rules.
//!
//! An exercise is a scenario with goals and some *given* steps. A solution starts with these steps, and adds the
//! reader's own.

pub mod text;
pub mod writing_text;
#[cfg(target_arch = "wasm32")]
pub(crate) mod chunks;
#[cfg(target_arch = "wasm32")]
pub(crate) mod counterfactual;
#[cfg(target_arch = "wasm32")]
pub(crate) mod quiz_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod writing_view;

use std::sync::Arc;

use raft_core::{Term, Time};
use raft_sim_classroom::exercise::{Exercise, Verdict};
use raft_sim_classroom::whiteboard::caption_of;
use raft_sim_engine::share_link::route::MAX_LINKED_EVENT;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Compare, Field, Predicate, Scenario, Trigger, format, parse};

use self::text as texts;
use crate::state::scenarios;

/// An exercise with the current verdict.
#[derive(Debug)]
pub struct Attempt {
    exercise: Exercise,
    /// The name of a built-in exercise.
    name: Option<&'static str>,
    /// The run that `verdict` is about.
    judged: Scenario,
    verdict: Verdict,
}

/// A result that the reader must know.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Standing {
    /// The last goal was reached at this time.
    Reached(Time),
    /// This run cannot be a solution any more, for this reason.
    Beyond(Text),
}

impl Attempt {
    /// Returns the exercise of a run: one of the page, or the one in the run's own header. Returns `None` if the run is
    /// not an exercise.
    pub fn of(opened: &Scenario) -> Option<Attempt> {
        let own = Exercise::new(opened.clone())?;
        // The title identifies an exercise, as in `regrade`. The built-in text has priority, because in `own` all steps
        // of the run count as given, even those of a solution.
        let shipped = scenarios::EXERCISES.iter().find_map(|shipped| {
            let exercise = Exercise::new(parse(shipped.text).ok()?.scenario)?;
            (exercise.scenario().title == opened.title).then_some((Some(shipped.name), exercise))
        });

        let (name, exercise) = shipped.unwrap_or((None, own));
        Some(Attempt { verdict: judge(&exercise, opened), exercise, name, judged: opened.clone() })
    }

    /// Returns the run without the reader's actions, and the event at which the reader takes over.
    pub fn start(&self) -> (Arc<Scenario>, u64) {
        let given = self.exercise.scenario();
        // The reader's copy of the given steps has the written answers, so it is preferred while it is intact.
        let is_other_run = matches!(self.verdict, Verdict::Other(_));
        let mut start = if is_other_run { given } else { &self.judged }.clone();
        start.steps.truncate(given.steps.len());
        let start = Arc::new(start);

        let trace = &mut Trace::silent();
        let mut run = Run::new(start.clone(), trace);
        let is_preparing = |run: &Run| run.steps_done() < start.steps.len() && !run.is_halted();
        while is_preparing(&run) && run.world().events() < MAX_LINKED_EVENT && run.step(trace) {}
        (start, run.world().events())
    }

    /// Returns the number of steps that the exercise gives.
    pub fn given_steps(&self) -> usize {
        self.exercise.scenario().steps.len()
    }

    /// Returns true if a run has only as many steps as the exercise gives.
    pub fn is_untouched(&self, run: &Scenario) -> bool {
        run.steps.len() == self.given_steps()
    }

    /// Returns the answer to the question in its task, which a win shows.
    pub fn answer(&self) -> Option<Text> {
        texts::answer(self.name?)
    }

    /// Returns true if the last verdict is about this run. Another run can have the same number of steps.
    pub fn is_of(&self, run: &Scenario) -> bool {
        self.judged == *run
    }

    /// Grades the run after another action. Returns false if the run belongs to another exercise.
    pub fn regrade(&mut self, run: &Scenario) -> bool {
        if run.title != self.exercise.scenario().title {
            return false;
        }

        self.verdict = judge(&self.exercise, run);
        self.judged = run.clone();
        true
    }

    /// Returns the reason why the exercise's only goal is out of reach: the term that it names is over or has a leader.
    pub fn missed(&self, world: &World) -> Option<Standing> {
        let Verdict::NotReached { .. } = self.verdict else { return None };
        let [goal] = &self.exercise.scenario().goals[..] else { return None };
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
        let given = &self.exercise.scenario().steps;
        if run.steps_done() < given.len() || matches!(self.verdict, Verdict::Other(_)) {
            return false;
        }

        // The reader cannot replace the exercise's own caption of this moment.
        let now = Trigger::At(run.world().now());
        let has_given_caption = given.last().is_some_and(|step| caption_of(step).is_some() && step.trigger == now);
        let has_own_steps = run.steps_done() > given.len();
        has_own_steps || !has_given_caption
    }

    /// Returns the result at a moment.
    pub fn at(&self, now: Time) -> Option<Standing> {
        match &self.verdict {
            Verdict::Solved(at) if *at <= now => Some(Standing::Reached(*at)),
            Verdict::OverBudget { action, allowed, .. } => Some(Standing::Beyond(texts::over(action, allowed))),
            Verdict::Forbidden { action, .. } => Some(Standing::Beyond(texts::forbidden(action))),
            Verdict::Other(_) => Some(Standing::Beyond(texts::OTHER.into())),
            _ => None,
        }
    }
}

/// Grades the text of a run, which its link contains.
fn judge(exercise: &Exercise, run: &Scenario) -> Verdict {
    match parse(&format(run)) {
        Ok(parsed) => exercise.judge(&parsed.scenario, &parsed.lines),
        Err(_) => Verdict::Elsewhere,
    }
}

impl Standing {
    /// Returns the result in words.
    pub fn says(&self) -> Text {
        match self {
            Standing::Reached(at) => texts::reached(*at),
            Standing::Beyond(reason) => reason.clone(),
        }
    }
}

#[cfg(test)]
mod tests {
    use raft_core::ServerId;
    use raft_sim_scenario::{Action, Who};

    use super::*;
    use crate::state::playback::Playback;

    fn shipped(name: &str) -> Scenario {
        let found = scenarios::EXERCISES.iter().find(|shipped| shipped.name == name).expect("an exercise");
        parse(found.text).expect("shipped").scenario
    }

    #[test]
    fn a_scenario_without_a_goal_is_not_an_exercise() {
        assert!(Attempt::of(&scenarios::first()).is_none());
    }

    #[test]
    fn the_page_and_the_grader_agree_about_a_reached_goal() {
        let mut playback = Playback::new(shipped("two-leaders"));
        let mut attempt = Attempt::of(playback.scenario()).expect("an exercise");
        assert!(playback.seek(Time::seconds(1)));
        assert_eq!(attempt.at(playback.now()), None);
        let led = playback.world().leader().expect("a leader");
        let others = playback.world().servers().iter().map(|server| server.id).filter(|id| *id != led);
        let others: Vec<Who> = others.map(Who::Server).collect();
        playback.act(Action::Partition(vec![vec![Who::Server(led)], others])).expect("an action");
        assert!(attempt.regrade(playback.scenario()));
        assert_eq!(attempt.at(playback.now()), None, "not yet");
        let end = Time::seconds(4);
        let Some(Standing::Reached(at)) = attempt.at(end) else { panic!("{attempt:?}") };
        assert!(at > playback.now() && at < end, "{at}");
        // The link of this solution gives the same result.
        assert_eq!(Attempt::of(playback.scenario()).expect("the exercise").at(end), Some(Standing::Reached(at)));
    }

    #[test]
    fn an_action_beyond_the_limits_is_reported_at_once() {
        let mut playback = Playback::new(shipped("two-leaders"));
        assert!(playback.seek(Time::seconds(1)));
        let mut attempt = Attempt::of(playback.scenario()).expect("an exercise");
        playback.act(Action::Crash(Who::Server(ServerId(1)))).expect("an action");
        assert!(attempt.regrade(playback.scenario()));
        let said = attempt.at(playback.now()).expect("a word").says();
        assert_eq!(said, "“crash S1” is not allowed. This exercise allows only: 0 crashes.");
    }

    #[test]
    fn an_action_before_the_given_steps_is_reported() {
        let mut playback = Playback::new(shipped("two-leaders"));
        let mut attempt = Attempt::of(playback.scenario()).expect("an exercise");
        playback.act(Action::Crash(Who::Server(ServerId(1)))).expect("an action");
        assert!(attempt.regrade(playback.scenario()));
        assert_eq!(attempt.at(playback.now()), Some(Standing::Beyond(texts::OTHER.into())));
    }

    #[test]
    fn each_task_with_a_question_has_an_answer() {
        for exercise in scenarios::EXERCISES.iter().map(|exercise| shipped(exercise.name)) {
            let answer = Attempt::of(&exercise).and_then(|attempt| attempt.answer());
            assert_eq!(answer.is_some(), exercise.about.concat().contains('?'), "{}", exercise.title);
        }
    }

    #[test]
    fn starting_over_restores_the_exercise_after_an_early_or_a_late_action() {
        let untouched = Attempt::of(&shipped("two-leaders")).expect("an exercise").start();
        assert!(*untouched.0 == shipped("two-leaders") && untouched.1 > 0);
        for at in [Time::ZERO, Time::seconds(1)] {
            let mut playback = Playback::new(shipped("two-leaders"));
            playback.seek(at);
            playback.act(Action::Crash(Who::Server(ServerId(1)))).expect("an action");
            assert_eq!(Attempt::of(playback.scenario()).expect("an exercise").start(), untouched);
        }
    }

    #[test]
    fn another_run_does_not_belong_to_this_exercise() {
        let mut attempt = Attempt::of(&shipped("two-leaders")).expect("an exercise");
        assert!(!attempt.regrade(&shipped("even-votes")));
    }
}

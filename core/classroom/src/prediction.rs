//! The answer to `ask "QUESTION" = PREDICATE`, which the run itself determines.

use raft_core::Time;
use raft_sim_engine::world::event_log::{Trace, What};
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::Predicate;

/// The answer of a run, and its moment.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Prediction {
    /// True if the condition became true.
    pub yes: bool,
    /// The time at which it became true, or the time at which the search ended.
    pub at: Time,
    /// The number of events until then.
    pub event: u64,
}

/// Returns whether a condition becomes true before the next stop or question, or before the end of the script. Returns
/// `None` if this is unknown after `budget` events.
pub fn predict(run: &Run, predicate: &Predicate, budget: usize) -> Option<Prediction> {
    let mut run = run.clone();
    let mut trace = Trace::new();
    for _ in 0..budget {
        let yes = run.world().holds(predicate);
        let is_at_stop = trace.drain().any(|record| matches!(record.what, What::Stops(_) | What::Poses(_)));
        if yes || is_at_stop || run.is_over() || !run.step(&mut trace) {
            return Some(Prediction { yes, at: run.world().now(), event: run.world().events() });
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use alloc::sync::Arc;

    use super::*;
    use raft_sim_scenario::{Action, Answers, parse};

    /// Returns the answer of the run to its first question.
    fn told(text: &str) -> Option<Prediction> {
        let scenario = Arc::new(parse(text).expect("a scenario").scenario);
        let mut run = Run::new(scenario.clone(), &mut Trace::silent());
        let mut actions = scenario.actions();
        let predicate = actions.find_map(|action| match action {
            Action::Ask(quiz) => match &quiz.answers {
                Answers::Run(predicate) => Some(predicate),
                _ => None,
            },
            _ => None,
        });
        while run.steps_done() == 0 {
            run.step(&mut Trace::silent());
        }
        predict(&run, predicate.expect("a question"), 10_000)
    }

    #[test]
    fn the_run_answers_until_the_next_stop() {
        let text = |more: &str| alloc::format!("raft 1\nat 0ms ask \"Will there be one?\" = leader\n{more}");
        let early = told(&text("at 20ms stop Not yet.\nat 3s expect leader\n")).expect("an answer");
        assert_eq!((early.yes, early.at), (false, Time::millis(20)));
        let late = told(&text("at 3s expect leader\n")).expect("an answer");
        assert!(late.yes && late.at > Time::millis(150));
        let over = told(&text("")).expect("an answer");
        assert_eq!((over.yes, over.at), (false, Time::ZERO));
    }
}

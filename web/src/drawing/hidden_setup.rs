//! Differences between two runs that lie in the hidden set-up of a drawn story.
//!
//! A story is *drawn* if it comes from the whiteboard. Its *set-up* is a first step at time 0 that leads to the start
//! that the author drew.

use std::sync::Arc;

use raft_core::Time;
use raft_sim_engine::timeline::compare::Divergence;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::run::Run;
use raft_sim_explain::storyboard::hidden_steps;
use raft_sim_scenario::Scenario;

/// The text in place of a first difference that the reader cannot see.
pub const IN_SETUP: &str = "The runs already differ in the hidden steps that set up the drawn start.";

/// Returns true if two runs diverge within the set-up of a drawn story, whose events no reader sees.
pub fn is_in_setup(divergence: &Divergence, story: &Arc<Scenario>) -> bool {
    if divergence.at > Time::ZERO || hidden_steps(story) == 0 {
        return false;
    }

    // The set-up is the first step. Replay the events that both runs share, and see if it is still unfinished.
    let mut trace = Trace::silent();
    let mut run = Run::new(story.clone(), &mut trace);
    while run.steps_done() == 0 && run.world().events() < divergence.same {
        if !run.step(&mut trace) {
            break;
        }
    }
    run.steps_done() == 0
}

#[cfg(test)]
mod tests {
    use raft_sim_engine::timeline::compare::Pair;
    use raft_sim_scenario::parse;

    use super::*;

    #[test]
    fn only_a_difference_before_the_first_move_is_in_the_setup() {
        let story = |header: &str, first_move: &str| {
            let setup = "at 0ms timeout S1\nsettle\nwrite _=_ to S1\ndrop all";
            let text = format!("raft 1\nservers 3\nset network manual\n{header}\n{setup}\nat 0ms {first_move}\n");
            Arc::new(parse(&text).expect("a scenario").scenario)
        };
        let own = story("", "crash S2");
        for (other, expected) in [(story("set pre-vote on", "crash S2"), true), (story("", "crash S3"), false)] {
            let mut pair = Pair::new([own.clone(), other]);
            pair.approach(Time::ZERO, 100);
            assert_eq!(is_in_setup(pair.divergence().expect("the runs differ"), &own), expected);
        }
    }
}

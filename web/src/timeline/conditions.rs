//! The conditions that a search can wait for.

use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Predicate, Scenario, Step, Trigger};
use raft_sim_suite::refused;

/// Returns the reason why the servers of a run cannot tell whether a condition holds. A program reports less than the
/// built-in Raft, so a search refuses the conditions that a `when` may not have.
pub fn refusal(run: &Scenario, predicate: &Predicate) -> Option<Text> {
    if !run.programs.are_needed() {
        return None;
    }

    let step = Step { trigger: Trigger::When { predicate: predicate.clone(), within: None }, actions: Vec::new() };
    let waiting = Scenario { steps: vec![step], ..Scenario::default() };
    refused(&waiting).map(|refusal| Text::verbatim(refusal.reason))
}

#[cfg(test)]
mod tests {
    use raft_sim_scenario::parse_condition;
    use raft_sim_scenario::programs::answers::Answers;

    use super::*;

    #[test]
    fn a_condition_that_no_program_reports_is_refused_only_in_the_run_of_a_program() {
        let built_in = Scenario::default();
        let of_program = Scenario { programs: Answers::none(), ..Scenario::default() };

        for (condition, is_reported) in
            [("leader", true), ("not safe", true), ("joint", false), ("commit >= 2 on all", false)]
        {
            let (predicate, _) = parse_condition(condition, &built_in).expect("a condition");
            assert!(refusal(&built_in, &predicate).is_none(), "{condition}");
            assert_eq!(refusal(&of_program, &predicate).is_none(), is_reported, "{condition}");
        }
    }
}

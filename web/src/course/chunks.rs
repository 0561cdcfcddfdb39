//! The split points of this feature: the code that it loads on demand.

use leptos::prelude::*;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::rule::EditedRule;

use super::rule_course_view;
use crate::dom::loading::split_points;
use crate::state::app_state::Page;
use crate::state::course::Watch;

split_points! {
    /// The card of a step of "Write Raft", and the grading of an exercise.
    pub(super) static COURSE: CourseCards in Course {
        rule_step: fn() -> AnyView = || rule_course_view::RuleStep().into_any();
        is_solved: fn(&mut Watch, &Run) -> bool = Watch::is_solved;
    }
}

split_points! {
    /// The search for a counterexample to a rule.
    pub(super) static TOOLS: CourseTools in Tools {
        check_rule: fn(Page, &'static str, Scenario, EditedRule) = rule_course_view::check;
    }
}

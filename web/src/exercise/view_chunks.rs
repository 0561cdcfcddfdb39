//! The split points of this feature's views.

use leptos::prelude::*;
use raft_sim_engine::programs::checks::Problem;
use raft_sim_scenario::text::Text;

use super::counterfactual::{self, SearchStage};
use super::rule_view;
use super::view::AttemptCard;
use crate::host::loading::split_points;
use crate::state::learning::quiz::{Counterfactual, ProgramHalt};
use crate::state::learning::quiz_text;
use crate::state::page::Page;

split_points! {
    /// The cards of an exercise.
    pub(super) static CARDS: ExerciseCards in Course {
        attempt: fn() -> AnyView = || AttemptCard().into_any();
        rule_task: fn() -> AnyView = || rule_view::RuleTask().into_any();
    }
}

split_points! {
    /// The search for a run in which a wrong answer is correct, and the words about a user's program.
    pub(super) static TOOLS: QuizTools in Tools {
        start_search: fn(Page, RwSignal<SearchStage>, Counterfactual, u64) = counterfactual::start_search;
        program_halt: fn(&ProgramHalt, Option<&Problem>) -> Text = quiz_text::program_halt;
    }
}

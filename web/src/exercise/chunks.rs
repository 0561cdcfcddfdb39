//! The split points of this feature: the code that it loads on demand.

use leptos::prelude::*;
use raft_sim_engine::programs::checks::Problem;
use raft_sim_scenario::rule::EditedRule;
use raft_sim_scenario::text::Text;

use super::counterfactual::{self, SearchStage};
use super::rule_view;
use super::view::{self, AttemptCard};
use crate::host::loading::split_points;
use crate::state::learning::quiz::{Counterfactual, ProgramHalt};
use crate::state::learning::quiz_text;
use crate::state::page::Page;
use crate::state::sharing::shared_run::Shared;

split_points! {
    /// The cards of an exercise, and the verdict for the share dialog.
    pub(super) static COURSE: ExerciseCards in Course {
        attempt: fn() -> AnyView = || AttemptCard().into_any();
        rule_task: fn() -> AnyView = || rule_view::RuleTask().into_any();
        shared: fn(Page) -> Option<Shared> = view::judge_link;
    }
}

split_points! {
    /// The search for a run in which a wrong answer is correct or a rule fails, and the words about a user's program.
    pub(super) static TOOLS: ExerciseTools in Tools {
        start_search: fn(Page, RwSignal<SearchStage>, Counterfactual, u64) = counterfactual::start_search;
        check_rules: fn(Page, Vec<EditedRule>) = rule_view::check;
        program_halt: fn(&ProgramHalt, Option<&Problem>) -> Text = quiz_text::program_halt;
    }
}

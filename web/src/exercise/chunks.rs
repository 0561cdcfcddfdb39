//! The split points of this feature's logic: the code that it loads on demand.

use raft_sim_scenario::rule::EditedRule;

use super::{current, rule_work};
use crate::host::loading::split_points;
use crate::state::page::Page;
use crate::state::sharing::shared_run::Shared;

split_points! {
    /// The work on a rule, and the verdict for the share dialog.
    pub(super) static COURSE: ExerciseWork in Course {
        follow_task: fn(Page) = rule_work::follow_task;
        shared: fn(Page) -> Option<Shared> = current::judge_link;
    }
}

split_points! {
    /// The search for a run in which a rule fails.
    pub(super) static TOOLS: ExerciseTools in Tools {
        check_rules: fn(Page, Vec<EditedRule>) = rule_work::check;
    }
}

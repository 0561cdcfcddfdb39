//! The split points of this feature: the code that its cards and the search field load on demand.

use leptos::prelude::*;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::rule::EditedRule;

use super::counterfactual::{self, RunSearch};
use super::question::{Offer, Opens};
use super::question_view::{self, Inquiry, SearchResults};
use super::{exercise_view, own_cluster_view, rule_course_view};
use crate::dom::loading::split_points;
use crate::state::app_state::Page;
use crate::state::quiz::Counterfactual;

split_points! {
    /// The cards of exercises.
    pub(super) static COURSE: LearnCourse in Course {
        rule_step: fn() -> AnyView = || rule_course_view::RuleStep().into_any();
        attempt: fn() -> AnyView = || exercise_view::AttemptCard().into_any();
    }
}

split_points! {
    /// The searches: in the library, for a counterexample, and for another run.
    pub(super) static TOOLS: LearnTools in Tools {
        results: fn(RwSignal<Inquiry>, &'static str) -> AnyView = |asked, id| view! { <SearchResults asked id /> }.into_any();
        offers: fn(Page, &str) -> Vec<Offer> = question_view::offers_for;
        open_offer: fn(Page, RwSignal<Inquiry>, Opens) = question_view::open;
        own_cluster: fn() -> AnyView = || own_cluster_view::OwnClusterForm().into_any();
        check_rule: fn(Page, &'static str, Scenario, EditedRule) = rule_course_view::check;
        otherwise: fn(Page, RwSignal<RunSearch>, Counterfactual, u64) = counterfactual::look;
    }
}

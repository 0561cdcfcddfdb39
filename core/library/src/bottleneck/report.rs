//! The answer as data, which the page and `raftlab` share.

use std::ops::Range;

use raft_core::Time;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Scenario};

use super::factors::Cause;
use super::figures::Figures;

/// The first part of the answer: the run's figures and their cause.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Diagnosis {
    /// The offered writes per second.
    pub load: u64,
    /// The measured period.
    pub period: Range<Time>,
    /// The run's figures in that period; `None` if it is too busy to be measured.
    pub figures: Option<Figures>,
    /// True if the cluster commits all of the load, without a backlog.
    pub keeps_up: bool,
    /// The causes; none for a healthy cluster.
    pub causes: Vec<Cause>,
    /// The first sentence.
    pub headline: Text,
    /// The sentences that support it.
    pub evidence: Vec<Text>,
    /// The sentence about a backlog that drains.
    pub recovering: Option<Text>,
}

/// The whole answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Report {
    /// The figures and their cause.
    pub diagnosis: Diagnosis,
    /// The run without its later steps.
    pub scenario: Scenario,
    /// Its figures, measured in the same way as those of the changes.
    pub unchanged: Option<Figures>,
    /// The changes that help, the best first.
    pub suggestions: Vec<Suggestion>,
    /// True if the cluster recovers from its faults, so that the figures of the changes come from a replay.
    pub is_replayed: bool,
    /// The names of the changes that help too, but are not among the best.
    pub also_helpful: Vec<Text>,
    /// The names of the changes that did not help alone.
    pub without_effect: Vec<Text>,
    /// The names of the changes whose experiments were cut short.
    pub not_measured: Vec<Text>,
    /// The names of the changes that were not in effect when they were to be measured, such as a cancelled transfer.
    pub not_in_effect: Vec<Text>,
    /// True if a limit of events ended an experiment.
    pub is_cut_short: bool,
    /// The number of events of all experiments.
    pub events: u64,
}

/// A change that helps.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Suggestion {
    /// Its name, such as "512 entries per message".
    pub name: Text,
    /// The step that applies it to the present run.
    pub actions: Vec<Action>,
    /// The figures of the run with this change.
    pub figures: Figures,
    /// That run.
    pub scenario: Scenario,
    /// The time in which it was measured.
    pub period: Range<Time>,
    /// Its side effect, or the reason why its figures are no promise.
    pub warning: Option<Text>,
}

impl Report {
    pub(super) fn without_cures(diagnosis: Diagnosis, scenario: Scenario) -> Report {
        Report {
            diagnosis,
            scenario,
            unchanged: None,
            suggestions: Vec::new(),
            is_replayed: false,
            also_helpful: Vec::new(),
            without_effect: Vec::new(),
            not_measured: Vec::new(),
            not_in_effect: Vec::new(),
            is_cut_short: false,
            events: 0,
        }
    }
}

//! Explains a missed expectation of a lab, by a server that has applied too little or by a client that still waits.

use std::collections::BTreeMap;

use raft_core::{Index, ServerId};
use raft_sim_engine::programs::checks::{PossibleCause, cause_sentence};
use raft_sim_suite::{Effect, Input};

use super::effects::applied_indexes;
use super::evidence::{Evidence, Suspect};
use super::message::LabMessage;
use super::steps::{LabStep, Variable};

/// A missed expectation.
pub struct Stall<'a> {
    /// The expectation, such as `C1 got ok within 5s`.
    condition: &'a str,
    /// The highest index that any server has applied.
    highest: Index,
    /// The server with the lowest ID among those that the expectation names, and that have applied less.
    lagging: Option<(ServerId, Progress)>,
}

/// The progress of a server since its last start.
#[derive(Clone, Copy, Default)]
struct Progress {
    applied: Index,
    /// The number of requests that it has rejected since it reached `applied`.
    rejections: usize,
}

impl<'a> Stall<'a> {
    /// Reads a run. `found` describes the state instead, and contains `S3 has …` if a value on S3 was expected.
    pub fn new(steps: &[LabStep], condition: &'a str, found: &str) -> Stall<'a> {
        let mut servers: BTreeMap<ServerId, Progress> = BTreeMap::new();
        for step in steps {
            servers.entry(step.server).or_default().update(step);
        }

        let highest = steps.iter().flat_map(|step| applied_indexes(&step.answer)).max().unwrap_or_default();
        // This relies on the wording in the engine's `checks/predicates.rs`.
        let is_awaited = |server: ServerId| found.contains(&format!("{server} has "));
        let lagging = servers.into_iter().find(|(server, progress)| progress.applied < highest && is_awaited(*server));
        Stall { condition, highest, lagging }
    }

    /// Describes the problem by the lagging server, if there is one.
    pub fn text(&self, cause: Option<&PossibleCause>) -> Option<String> {
        let Stall { condition, highest, lagging } = *self;
        let (server, Progress { applied, rejections }) = lagging?;

        let rejected = if rejections > 0 { format!(" and rejected {rejections} requests") } else { String::new() };
        let cause = cause_sentence(cause);
        Some(format!(
            "{server} applied {applied} of {highest} entries{rejected}. The scenario expects \"{condition}\".{cause}"
        ))
    }

    /// Returns the lines to look at, the most likely one first.
    pub fn suspects(&self, evidence: &Evidence) -> Vec<Suspect> {
        let leader = evidence.leader();
        let on_leader = |variable| evidence.last_change(leader?, variable);
        let is_about_client = self.condition.starts_with('C');

        let candidates = match self.lagging {
            Some((server, Progress { rejections: 0, .. })) => {
                vec![
                    evidence.last_change(server, Variable::Commit),
                    evidence.last_handler(server),
                    on_leader(Variable::Next),
                ]
            }
            Some((server, _)) => vec![on_leader(Variable::Next), evidence.last_handler(server)],
            None if is_about_client => vec![on_leader(Variable::Next), on_leader(Variable::Commit)],
            None => Vec::new(),
        };
        candidates.into_iter().flatten().collect()
    }
}

impl Progress {
    fn update(&mut self, step: &LabStep) {
        if matches!(step.input, Input::Start(_)) {
            *self = Progress::default();
        }

        for effect in &step.answer.effects {
            match effect {
                Effect::Apply { index, .. } | Effect::Restore { index, .. } => {
                    *self = Progress { applied: *index, rejections: 0 };
                }
                Effect::Send { body, .. } if LabMessage::read(body).is_rejection() => self.rejections += 1,
                _ => {}
            }
        }
    }
}

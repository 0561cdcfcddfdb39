//! Election timeouts that are too long for the time limits of the scenarios.
//!
//! The timers of a lab are invisible, so its timeout is estimated from *waits*: the times from the last reason to reset
//! an election timer to the next election, or to the server's last step.

use std::collections::BTreeMap;

use raft_core::{RoleName, ServerId, Time};
use raft_sim_scenario::programs::extensions::ELECTION;
use raft_sim_suite::{Input, Report};

use super::effects::requests;
use super::message::LabMessage;
use super::steps::LabStep;

/// The longest election timeout for which the scenarios leave time.
const MAX_TIMEOUT: Time = Time::seconds(1);

/// The time at the end of a run in which a late election can explain a stall.
const RECENT: Time = Time::seconds(5);

/// The time for which a server had no reason to reset its election timer.
pub struct ElectionWait<'a> {
    /// The last step of this time.
    pub step: &'a LabStep<'a>,
    length: Time,
    /// True if this step starts an election, and false if it is the server's last one.
    ends_in_election: bool,
}

impl<'a> ElectionWait<'a> {
    /// Returns the typical wait of a run, if it is too long and servers still waited near the end.
    pub fn too_long(steps: &'a [LabStep<'a>]) -> Option<ElectionWait<'a>> {
        let end = steps.last()?.at;
        let mut waits = waits(steps);
        if !waits.iter().any(|wait| end.since(wait.step.at) < RECENT) {
            return None;
        }

        // An unfinished wait is only a lower bound.
        if waits.iter().any(|wait| wait.ends_in_election) {
            waits.retain(|wait| wait.ends_in_election);
        }

        // The median ignores a single server that was paused, or whose clock was slow.
        waits.sort_by_key(|wait| wait.length);
        let median = waits.swap_remove((waits.len() - 1) / 2);
        (median.length > MAX_TIMEOUT).then_some(median)
    }

    /// Returns the sentences for a report.
    pub fn explanation(&self) -> String {
        let server = self.step.server;
        let length = self.length.0 / 1_000;
        let result = if self.ends_in_election { "before it starts an election" } else { "and starts no election" };
        format!(
            "The election timeout may be too long: {server} hears no leader for {length} ms {result}. The scenarios \
             leave time for timeouts of up to {MAX_TIMEOUT}, because an election can need several rounds."
        )
    }
}

/// Returns the wait before each election that a timer started, and the long waits that are unfinished at the end.
fn waits<'a>(steps: &'a [LabStep<'a>]) -> Vec<ElectionWait<'a>> {
    let mut timers: BTreeMap<ServerId, ElectionTimer> = BTreeMap::new();
    let mut waits = Vec::new();
    let mut unfinished = BTreeMap::new();
    for step in steps {
        let timer = timers.entry(step.server).or_default();
        if let Some(length) = timer.update(step) {
            waits.push(ElectionWait { step, length, ends_in_election: true });
        }

        let length = step.at.since(timer.last_reset);
        unfinished.insert(step.server, ElectionWait { step, length, ends_in_election: false });
    }

    waits.extend(unfinished.into_values().filter(|wait| wait.length > MAX_TIMEOUT));
    waits
}

/// The presumed election timer of a server.
#[derive(Default)]
struct ElectionTimer {
    state: Report,
    last_reset: Time,
}

impl ElectionTimer {
    /// Follows a step of the server. If the timer has expired in this step, returns for how long it ran.
    fn update(&mut self, step: &LabStep) -> Option<Time> {
        let Report { term: old_term, vote: old_vote, role: old_role, .. } = self.state;
        self.state.update(&step.answer.report);

        let input_resets = match step.input {
            Input::Start(_) => true,
            // This is the scenario's action `timeout`, and not the lab's own timer.
            Input::Timer(timer) => &**timer == ELECTION,
            Input::Message { body, .. } => LabMessage::read(body).is_of_leader(),
            _ => false,
        };
        let starts_election = self.state.term > old_term && self.state.vote == Some(Some(step.server));
        let timeout = (starts_election && !input_resets).then(|| step.at.since(self.last_reset));

        // A pre-vote changes no term, so only its requests show it.
        let asks_for_votes = requests(&step.answer).any(|request| request.is_vote());
        let has_new_term_or_vote = (old_term, old_vote) != (self.state.term, self.state.vote);
        if input_resets || asks_for_votes || has_new_term_or_vote || old_role == Some(RoleName::Leader) {
            self.last_reset = step.at;
        }
        timeout
    }
}

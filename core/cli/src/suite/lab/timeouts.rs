//! Election timeouts that are too long for the time limits of the scenarios.

use std::collections::BTreeMap;

use raft_core::{RoleName, ServerId, Time};
use raft_sim_scenario::programs::extensions::ELECTION;
use raft_sim_suite::{Input, Report};

use super::contract::requests;
use super::message::LabMessage;
use super::steps::LabStep;

/// The longest election timeout for which the scenarios leave time.
const LONGEST: Time = Time::seconds(1);

/// The time at the end of a run in which a late election can explain a stall.
const RECENT: Time = Time::seconds(5);

/// The time for which a server had no reason to reset its election timer.
pub struct ElectionWait<'a> {
    /// The last step of this time.
    pub step: &'a LabStep<'a>,
    length: Time,
    /// True if this step starts an election, and false if it is the server's last one.
    is_over: bool,
}

impl<'a> ElectionWait<'a> {
    /// Returns the typical wait of a run, if it is too long and servers still waited near the end.
    pub fn too_long(steps: &'a [LabStep<'a>]) -> Option<ElectionWait<'a>> {
        let end = steps.last()?.at;
        let mut waits = waits(steps);
        waits.iter().find(|wait| end.since(wait.step.at) < RECENT)?;
        if waits.iter().any(|wait| wait.is_over) {
            waits.retain(|wait| wait.is_over);
        }
        // The median ignores a single server that was paused, or whose clock was slow.
        waits.sort_by_key(|wait| wait.length);
        Some(waits.swap_remove((waits.len() - 1) / 2)).filter(|wait| wait.length > LONGEST)
    }

    /// Returns the sentences for a report.
    pub fn explanation(&self) -> String {
        let (server, length) = (self.step.server, self.length.0 / 1_000);
        let result = if self.is_over { "before it starts an election" } else { "and starts no election" };
        format!(
            "The election timeout may be too long: {server} hears no leader for {length} ms {result}. The scenarios \
             leave time for timeouts of up to {LONGEST}, because an election can need several rounds."
        )
    }
}

/// Returns the wait before each election that a timer started, and the long waits that the run leaves open.
fn waits<'a>(steps: &'a [LabStep<'a>]) -> Vec<ElectionWait<'a>> {
    let mut servers: BTreeMap<ServerId, (Report, Time)> = BTreeMap::new();
    let (mut waits, mut open) = (Vec::new(), BTreeMap::new());
    for step in steps {
        let (known, since) = servers.entry(step.server).or_default();
        let (term, vote, role) = (known.term, known.vote, known.role);
        known.update(&step.extended.answer.report);
        let is_reset = match step.input {
            Input::Start(_) => true,
            Input::Timer(timer) => &**timer == ELECTION,
            Input::Message { body, .. } => LabMessage::read(body).is_of_leader(),
            _ => false,
        };
        let is_over = !is_reset && known.term > term && known.vote == Some(Some(step.server));
        waits.extend(is_over.then(|| ElectionWait { step, length: step.at.since(*since), is_over }));
        // A pre-vote changes no term.
        let asks = requests(&step.extended.answer).any(|request| request.is_vote());
        if is_reset || asks || (term, vote) != (known.term, known.vote) || role == Some(RoleName::Leader) {
            *since = step.at;
        }
        open.insert(step.server, ElectionWait { step, length: step.at.since(*since), is_over: false });
    }
    waits.extend(open.into_values().filter(|wait| wait.length > LONGEST));
    waits
}

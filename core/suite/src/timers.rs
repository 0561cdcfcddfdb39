//! Timers that do not fit the role of their server. They are the usual reason why a cluster has no leader, or keeps
//! changing it.
//!
//! A program may use its timers in another way, so this is never a verdict: it only explains a run that has failed.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::format;

use raft_core::{RoleName, ServerId};
use raft_sim_engine::programs::checks::PossibleCause;
use raft_sim_scenario::programs::contract::{Answer, Effect, Input};

use super::records::{Record, What};

/// Describes the first timer of a run that is missing, or that fires in the wrong role.
pub(crate) fn first_timer_mistake(records: &[Record]) -> Option<PossibleCause> {
    let mut programs: BTreeMap<ServerId, ProgramTimers> = BTreeMap::new();
    for Record { at, what } in records {
        let What::Step { server, input, answer: Some(answer) } = what else { continue };
        match input {
            // A single server needs no heartbeats, and one that is no voter needs no timer.
            Input::Start(start) if start.voters.len() < 2 => return None,
            Input::Change { .. } => return None,
            _ => {}
        }

        let timers = programs.entry(*server).or_default();
        let old_role = timers.role;
        timers.update(input, answer);

        let Some(role) = timers.role else { continue };
        if let Some(mistake) = leftover_timer(input, answer, old_role, role).or(timers.missing_timer(role)) {
            return Some(PossibleCause { at: *at, clause: format!("at {at}, {server} {mistake}") });
        }
    }
    None
}

/// Describes a step in which a server acts on the timer of another role. `role` is its role after the step.
fn leftover_timer(input: &Input, answer: &Answer, old_role: Option<RoleName>, role: RoleName) -> Option<&'static str> {
    let Input::Timer(timer) = input else { return None };
    let was_leader = old_role == Some(RoleName::Leader);
    let sends = answer.effects.iter().any(|effect| matches!(effect, Effect::Send { .. }));

    match &**timer {
        "election" if was_leader && role == RoleName::Candidate => {
            Some("gives up its own term, because its election timer expires. A new leader stops this timer")
        }
        "heartbeat" if !was_leader && role != RoleName::Leader && sends => {
            Some("sends heartbeats, although it is not the leader. A leader that steps down stops this timer")
        }
        _ => None,
    }
}

/// The role and the timers of a program since its last start.
#[derive(Default)]
struct ProgramTimers<'r> {
    role: Option<RoleName>,
    running: BTreeSet<&'r str>,
    /// The ID of the last unfinished write that has one.
    pending_write: Option<u64>,
}

impl<'r> ProgramTimers<'r> {
    fn update(&mut self, input: &Input, answer: &'r Answer) {
        match input {
            Input::Start(_) => *self = ProgramTimers::default(),
            Input::Timer(timer) => _ = self.running.remove(&**timer),
            Input::Written(done) if self.pending_write.is_some_and(|id| id <= *done) => self.pending_write = None,
            _ => {}
        }

        for effect in &answer.effects {
            match effect {
                Effect::SetTimer { timer, .. } => _ = self.running.insert(timer),
                Effect::StopTimer(timer) => _ = self.running.remove(&**timer),
                Effect::Write { id: Some(id), .. } => self.pending_write = Some(*id),
                _ => {}
            }
        }
        self.role = answer.report.role.or(self.role);
    }

    fn missing_timer(&self, role: RoleName) -> Option<&'static str> {
        // The program may start its timer when the write is on disk.
        if self.pending_write.is_some() {
            return None;
        }

        // A program chooses the names of its timers, so any timer counts except that of the other role.
        let has_at_most = |name: &str| self.running.iter().all(|timer| *timer == name);
        if role == RoleName::Leader {
            has_at_most("election").then_some(
                "is the leader and has no heartbeat timer. A timer expires once, so a leader starts it again each time",
            )
        } else {
            has_at_most("heartbeat").then_some(
                "is not the leader and has no election timer. Followers and candidates always need one (§5.2)",
            )
        }
    }
}

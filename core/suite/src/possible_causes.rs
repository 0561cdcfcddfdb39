//! The possible cause of a failed expectation: steps of the run that show a typical mistake.
//!
//! Each program has its own message format, so a cause is a guess: it only explains a run that has already failed.

mod disks;
mod elections;
mod replication;

use alloc::collections::BTreeMap;
use alloc::vec::Vec;

use raft_core::{Position, RoleName, ServerId, Term, Time};
use raft_sim_engine::programs::checks::PossibleCause;
use raft_sim_engine::world::World;
use raft_sim_scenario::programs::contract::{Effect, Input, Report, Terms, kind};
use raft_sim_scenario::programs::extensions::Extensions;
use raft_sim_scenario::{MessageKind, Predicate, State, Who};

use super::records::{Record, What};
use super::timers::first_timer_mistake;

/// Describes the possible cause of a condition that does not hold at the end of a run.
pub(crate) fn possible_cause(condition: &Predicate, world: &World, records: &[Record]) -> Option<PossibleCause> {
    let steps = program_steps(records);
    match condition {
        // The scenario forbids something that has happened, as in `expect not C1 got ok`.
        Predicate::Not(forbidden) => match **forbidden {
            Predicate::Is(Who::Server(server), State::Candidate) => elections::ignored_leader(&steps, server),
            Predicate::Is(_, State::Leader) => disks::early_reply(&steps, world),
            Predicate::Got(..) => disks::early_reply(&steps, world).or_else(|| disks::early_commit(&steps, world)),
            _ => None,
        },
        Predicate::NoLeader => None,
        _ => cause_of_stall(&steps, world, records),
    }
}

fn cause_of_stall(steps: &[ProgramStep], world: &World, records: &[Record]) -> Option<PossibleCause> {
    // A program that keeps its own time needs no timers.
    let has_timers = world.extensions() == Extensions::default();
    if has_timers && let Some(mistake) = first_timer_mistake(records) {
        return Some(mistake);
    }

    match world.leader() {
        Some(leader) => world.up().find_map(|follower| replication::stuck_log(steps, world, leader, follower)),
        None => elections::same_timeouts(steps, world).or_else(|| elections::refused_votes(steps)),
    }
}

/// An input of a program, with its effects and the states around it.
struct ProgramStep<'r> {
    at: Time,
    server: ServerId,
    input: &'r Input,
    effects: &'r [Effect],
    before: ReportedState,
    after: ReportedState,
    /// The sender of a message, with its state when the message arrives.
    sender: Option<(ServerId, ReportedState)>,
}

/// The state of a server, as far as its program reports it.
#[derive(Clone, Copy, Default)]
struct ReportedState {
    role: Option<RoleName>,
    term: Option<Term>,
    /// `Some(None)` if the server reports that it has not voted.
    vote: Option<Option<ServerId>>,
    log_end: Option<Position>,
}

impl ProgramStep<'_> {
    /// Returns the kind that the name of the arriving message resembles.
    fn message_kind(&self) -> Option<MessageKind> {
        let Input::Message { body, .. } = self.input else { return None };
        Some(MessageKind::like(&kind(body)))
    }

    /// Returns the leader of the server's term, if the input is its AppendEntries.
    fn appending_leader(&self) -> Option<(ServerId, ReportedState)> {
        let (sender, state) = self.sender?;
        if state.role != Some(RoleName::Leader) || state.term != self.after.term {
            return None;
        }
        matches!(self.message_kind(), Some(MessageKind::Append | MessageKind::Heartbeat)).then_some((sender, state))
    }
}

fn program_steps(records: &[Record]) -> Vec<ProgramStep<'_>> {
    let state = |report: &Report| ReportedState {
        role: report.role,
        term: report.term,
        vote: report.vote,
        log_end: report.log.as_ref().and_then(Terms::end),
    };

    let mut reports: BTreeMap<ServerId, Report> = BTreeMap::new();
    let mut steps = Vec::new();
    for Record { at, what } in records {
        let What::Step { server, input, answer: Some(answer) } = what else { continue };
        let sender = match input {
            Input::Message { from, .. } => reports.get(from).map(|report| (*from, state(report))),
            _ => None,
        };

        let report = reports.entry(*server).or_default();
        if matches!(input, Input::Start(_)) {
            *report = Report::default();
        }
        let before = state(report);
        report.update(&answer.report);
        let after = state(report);
        steps.push(ProgramStep { at: *at, server: *server, input, effects: &answer.effects, before, after, sender });
    }
    steps
}

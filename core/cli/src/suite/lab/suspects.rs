//! The lines of a lab's code that tend to cause each kind of problem. `stall` has those of a missed expectation.

use raft_core::{ServerId, Term, Time};
use raft_sim_engine::programs::checks::{Problem, Unchecked};
use raft_sim_engine::programs::fields::LostValue;
use raft_sim_suite::watch::{IDLE_TERM, REPLACED_APPLIED};
use raft_sim_suite::{Fault, Input};

use super::contract::Rule;
use super::effects::requests;
use super::evidence::{Evidence, Suspect};
use super::message::LabMessage;
use super::steps::{LabStep, Variable, WRITE, brief};
use super::terms::SnapshotTerm;
use super::watch::{BAD_MESSAGE, WRONG_START};
use crate::lab::UnsentField;

/// The shortest election timeout of the paper (§5.2). An election sooner after a heartbeat shows a missing reset.
const SHORTEST_TIMEOUT: Time = Time::millis(150);

impl Evidence<'_> {
    /// Returns the lines to look at for a problem, the most likely one first.
    pub fn suspects(&self, problem: &Problem) -> Vec<Suspect> {
        use Problem as P;
        use Variable as V;

        let candidates = match *problem {
            P::Program { server, ref fault } if fault.kind == IDLE_TERM => self.suspects_of_needless_election(server),
            P::Program { server, ref fault } => vec![self.suspect_of_fault(server, fault)],
            P::TermDecreased { server, .. } => vec![self.last_change(server, V::Term)],
            P::VoteChanged { server, term, .. } => {
                vec![self.vote_reset(server, term), self.last_change(server, V::Vote), self.last_handler(server)]
            }
            P::VoteKept { server, .. } => vec![self.last_change(server, V::Term)],
            P::VoteForOldLog { server, .. } => {
                vec![self.last_change(server, V::Vote).or_else(|| self.last_handler(server))]
            }
            P::TwoLeaders { second: server, .. } | P::NotElected { server, .. } => {
                vec![self.last_change(server, V::Role)]
            }
            P::LogsDiffer { server, .. } | P::RemovedApplied { server, .. } => {
                vec![self.last_change(server, V::Log).or_else(|| self.last_handler(server))]
            }
            P::NotCommitted { server, cause: Some(Unchecked::OfFollower { from, .. }), .. } => {
                vec![self.last_change(server, V::Match), self.last_change(server, V::Commit), self.last_handler(from)]
            }
            P::NotCommitted { server, copies, need, .. } if copies < need && self.leads(server) => {
                vec![self.last_change(server, V::Commit), self.last_change(server, V::Match), self.last_apply(server)]
            }
            // The other command was applied too early or lost since, and this leader need not have done either.
            P::AppliedDifferently { server, .. } if self.leads(server) => Vec::new(),
            P::NotCommitted { server, .. } | P::AppliedDifferently { server, .. } => {
                vec![self.last_change(server, V::Commit), self.last_change(server, V::Log), self.last_apply(server)]
            }
            P::AppliedAgain { server, .. } | P::Skipped { server, .. } | P::UnknownCommand { server, .. } => {
                vec![
                    self.last_apply(server),
                    self.last_change(server, V::Applied),
                    self.last_handler_named(server, "snap"),
                ]
            }
            P::RestoredOld { server, .. } | P::UnknownSnapshot { server, .. } => {
                vec![self.last_handler_named(server, "snap"), self.last_apply(server)]
            }
            P::NotRestored { server, .. } => {
                vec![self.method("Snapshot", "gets the snapshot"), self.last_effect(server, WRITE, "saves")]
            }
            P::Storm(ref storm) => vec![self.last_call(storm.server)],
            _ => Vec::new(),
        };
        candidates.into_iter().flatten().collect()
    }

    fn suspect_of_fault(&self, server: ServerId, fault: &Fault) -> Option<Suspect> {
        let leader = self.leader().unwrap_or(server);
        match Rule::of_fault(fault.kind) {
            Some(Rule::Indexes) => self.changes(leader, Variable::Log).next().and_then(Suspect::of_change),
            Some(Rule::IdleRpcs | Rule::BurstRpcs) => self.last_call(server),
            Some(Rule::Backtracking) => self.last_change(leader, Variable::Next).or_else(|| self.last_call(leader)),
            Some(Rule::Trimming) => self.method("Snapshot", "has to trim the log"),
            None if fault.kind == SnapshotTerm::FAULT => self.method("Snapshot", "has to keep the term of this entry"),
            None if fault.kind == REPLACED_APPLIED => {
                self.last_change(server, Variable::Log).or_else(|| self.last_handler(server))
            }
            None if fault.kind == WRONG_START => self.method("Start", "returns this result"),
            None => Some(Suspect { location: first_location(&fault.text)?, action: String::new(), record: None }),
        }
    }

    /// Returns the handler that ignored a heartbeat, or else the leader's last call, and the start of the election.
    fn suspects_of_needless_election(&self, server: ServerId) -> Vec<Option<Suspect>> {
        let end = self.steps.last().map_or(Time::ZERO, |step| step.at);
        let has_heartbeat = self
            .steps_of(server)
            .filter(|step| end.since(step.at) < SHORTEST_TIMEOUT)
            .any(|step| matches!(step.input, Input::Message { body, .. } if LabMessage::read(body).is_of_leader()));

        let first =
            if has_heartbeat { self.last_handler(server) } else { self.leader().and_then(|id| self.last_call(id)) };
        vec![first, self.last_change(server, Variable::Term)]
    }

    /// Returns the fields in lower case that can have caused a problem.
    pub fn unsent_fields(&self, problem: &Problem) -> Vec<&UnsentField> {
        // labgob panics at such a field of a reply, even if nothing reads it.
        let is_in_gob = |text| first_location(text).is_some_and(|location| location.starts_with("labgob/"));
        let is_of_gob = match problem {
            Problem::Program { fault, .. } => fault.kind == BAD_MESSAGE || is_in_gob(&fault.text),
            _ => false,
        };
        let is_called = |method: &str| {
            self.steps.iter().flat_map(|step| requests(&step.answer)).any(|request| request.method == method)
        };

        let fields = self.lab.unsent_fields.iter();
        fields.filter(|field| is_of_gob || field.is_needed && is_called(&field.method)).collect()
    }

    /// Explains the last restart that lost the value of a variable, on one server or on any.
    pub fn loss(&self, variable: Variable, server: Option<ServerId>) -> Option<Vec<Suspect>> {
        let mut steps = self.steps.iter().rev().filter(|step| server.is_none_or(|server| server == step.server));
        let (restart, LostValue { before: field, after, .. }) = steps.find_map(|step| {
            let lost = step.lost.iter().find(|lost| Variable::of(&lost.before) == Some(variable))?;
            Some((step, lost))
        })?;
        let name = &field.name;
        let after = brief(after);

        // The mistake depends on whether the server saved between the last change and the crash.
        let before_restart = || self.steps_of(restart.server).filter(|step| step.record < restart.record);
        let change = before_restart().rfind(|step| step.changes.iter().any(|changed| changed.name == *name))?;
        let save = before_restart().rfind(|step| step.record >= change.record && step.saves_after(name));

        let assignment = Suspect::of_change((change, field));
        match save {
            Some(save) => {
                let action =
                    format!("saves, but restarts with {name} {after}: persist() or readPersist() leaves it out");
                Some(Suspect::of_step(save, save.source(WRITE), &action).into_iter().chain(assignment).collect())
            }
            None => {
                let mut assignment = assignment?;
                assignment.action +=
                    &format!(", and does not call persist() before it crashes. It restarts with {after}");
                Some(vec![assignment])
            }
        }
    }

    /// Returns the line that cleared the vote within its term, between the two votes.
    fn vote_reset(&self, server: ServerId, term: Term) -> Option<Suspect> {
        let votes = |step: &&LabStep| {
            let report = &step.answer.report;
            report.term == Some(term) && report.vote.flatten().is_some()
        };
        let first_vote = self.steps_of(server).find(votes)?.record;

        // The last change is the second vote itself.
        let (step, field) = self.changes(server, Variable::Vote).nth_back(1)?;
        if step.record > first_vote { Suspect::of_change((step, field)) } else { None }
    }
}

/// Returns the first line of the student's code that the text of a fault names below its heading. Both
/// `raft.go:80: in (*Raft).Start` and `raft.go:80 in Start: …` give `raft.go:80 in Start`.
fn first_location(text: &str) -> Option<String> {
    text.lines().skip(1).find_map(|line| {
        let (location, rest) = line.trim().split_once(": ")?;
        let (_file, number) = location.split(" in ").next()?.rsplit_once(".go:")?;
        number.parse::<u32>().ok()?;

        Some(match rest.strip_prefix("in ") {
            Some(function) => format!("{location} in {}", function.replace("(*Raft).", "")),
            None => location.to_owned(),
        })
    })
}

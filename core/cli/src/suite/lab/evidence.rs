//! Looks up facts in the run of a lab, such as the line of the student's code that last changed a variable.

use raft_core::{RoleName, ServerId, Term};
use raft_sim_engine::programs::fields::ProgramField;
use raft_sim_explain::export::millis;
use raft_sim_suite::Input;

use super::message::LabMessage;
use super::steps::{APPLY, LabStep, SEND, Variable, brief, with_me};
use crate::lab::Lab;

/// A failed run, and the lab that played it.
pub struct Evidence<'a> {
    pub lab: &'a Lab,
    pub steps: &'a [LabStep<'a>],
}

/// A step, and a field with the value that this step gave it.
type Change<'a> = (&'a LabStep<'a>, &'a ProgramField);

/// A line of the student's code, and what it did.
#[derive(Clone)]
pub struct Suspect {
    /// The file, the line and the function, perhaps with those of the caller.
    pub location: String,
    /// The sentence. It is empty if the text of the problem names the line already.
    pub action: String,
    /// The [`LabStep::record`] of its step.
    pub record: Option<usize>,
}

impl Evidence<'_> {
    pub fn steps_of(&self, server: ServerId) -> impl DoubleEndedIterator<Item = &LabStep<'_>> {
        self.steps.iter().filter(move |step| step.server == server)
    }

    fn leader_steps(&self) -> impl Iterator<Item = &LabStep<'_>> {
        self.steps.iter().filter(|step| step.answer.report.role == Some(RoleName::Leader))
    }

    pub fn leader_of(&self, term: Term) -> Option<ServerId> {
        self.leader_steps().find(|step| step.answer.report.term == Some(term)).map(|step| step.server)
    }

    /// Returns the leader of the highest term, if it still leads at the end.
    pub fn leader(&self) -> Option<ServerId> {
        let newest = self.leader_steps().max_by_key(|step| step.answer.report.term)?;
        self.leads(newest.server).then_some(newest.server)
    }

    pub fn leads(&self, server: ServerId) -> bool {
        self.steps_of(server).rev().find_map(|step| step.answer.report.role) == Some(RoleName::Leader)
    }

    /// Returns the changes of a variable on a server, the oldest first.
    pub fn changes(&self, server: ServerId, variable: Variable) -> impl DoubleEndedIterator<Item = Change<'_>> {
        self.steps_of(server).filter_map(move |step| {
            let field = step.changes.iter().find(|field| Variable::of(field) == Some(variable))?;
            Some((step, field))
        })
    }

    pub fn last_change(&self, server: ServerId, variable: Variable) -> Option<Suspect> {
        self.changes(server, variable).next_back().and_then(Suspect::of_change)
    }

    /// Returns the handler of the last request that a server got.
    pub fn last_handler(&self, server: ServerId) -> Option<Suspect> {
        self.last_handler_named(server, "")
    }

    /// Returns the handler of the last request whose method, in lower case, contains a word.
    pub fn last_handler_named(&self, server: ServerId, word: &str) -> Option<Suspect> {
        self.steps_of(server).rev().find_map(|step| {
            let Input::Message { from, body } = step.input else { return None };
            let message = LabMessage::read(body);
            if !message.is_request || !message.method.to_lowercase().contains(word) {
                return None;
            }

            let location = self.lab.location_of(&message.method);
            Suspect::of_step(step, location.as_deref(), &format!("handles the request of {from}"))
        })
    }

    pub fn last_apply(&self, server: ServerId) -> Option<Suspect> {
        self.last_effect(server, APPLY, "sends on applyCh")
    }

    pub fn last_call(&self, server: ServerId) -> Option<Suspect> {
        self.last_effect(server, SEND, "sends a request")
    }

    pub fn last_effect(&self, server: ServerId, effect: &str, action: &str) -> Option<Suspect> {
        self.steps_of(server).rev().find_map(|step| Suspect::of_step(step, step.source(effect), action))
    }

    /// Returns the first line of a method of the Raft.
    pub fn method(&self, name: &str, action: &str) -> Option<Suspect> {
        Some(Suspect { location: self.lab.location_of(name)?, action: action.into(), record: None })
    }
}

impl Suspect {
    /// Returns `None` if the line is unknown.
    pub fn of_step(step: &LabStep, location: Option<&str>, action: &str) -> Option<Suspect> {
        let action = format!("at {}, {} {action}", millis(step.at), with_me(step.server));
        Some(Suspect { location: location?.into(), action, record: Some(step.record) })
    }

    pub fn of_change((step, field): Change) -> Option<Suspect> {
        let (old, new) = (brief(field.previous.as_deref()?), brief(&field.value));
        let values = if old == new { String::new() } else { format!(" from {old} to {new}") };
        Suspect::of_step(step, field.source.as_deref(), &format!("changes {}{values}", field.name))
    }

    /// Returns the location without its caller, which `adapter/host/sources.go` appends.
    pub fn line(&self) -> &str {
        self.location.split(", called at ").next().unwrap_or_default()
    }
}

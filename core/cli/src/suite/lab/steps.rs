//! The steps of an inspected run: what each one changed in the student's `Raft`, and by which line.

use std::collections::BTreeMap;
use std::sync::Arc;

use raft_core::{ServerId, Time};
use raft_sim_engine::programs::fields::{LostValue, ProgramField, ProgramFields};
use raft_sim_scenario::programs::extensions::{ExtendedAnswer, InputContext};
use raft_sim_suite::failure::Answered;
use raft_sim_suite::{Input, Record, What, protocol};

use super::contract::saved_states;

/// One input of a server, with its results.
pub struct LabStep<'a> {
    /// Its index among the records of the run.
    pub record: usize,
    /// The simulated time.
    pub at: Time,
    /// The server.
    pub server: ServerId,
    /// The input.
    pub input: &'a Input,
    /// The answer, also if it broke the lab's contract. It is empty if the program failed.
    pub extended: ExtendedAnswer,
    /// The fields that got a new value.
    pub changes: Vec<ProgramField>,
    /// The values that the restart of this step did not bring back, although each save had reached the disk.
    pub lost: Vec<LostValue>,
}

/// Returns the steps of a run.
pub fn steps(run: &Answered) -> Vec<LabStep<'_>> {
    let mut lines = run.answers.iter();
    let mut fields: BTreeMap<ServerId, ProgramFields> = BTreeMap::new();
    let mut saved: BTreeMap<ServerId, Arc<str>> = BTreeMap::new();
    let mut steps = Vec::new();
    for (record, Record { at, what }) in run.played.records.iter().enumerate() {
        let What::Step { server, input, .. } = what else { continue };
        let read = |line: &String| protocol::extended_answer_to(input, InputContext::default(), line).ok();
        let extended = lines.next().and_then(read).unwrap_or_default();
        let known = fields.entry(*server).or_default();
        let mut has_all_saves = false;
        if let Input::Start(start) = input {
            known.restart(*at);
            let on_disk = start.disk.iter().find(|(key, _)| &**key == "raftstate").map(|(_, state)| state.clone());
            has_all_saves = on_disk.as_ref() == saved.get(server);
            saved.extend(on_disk.map(|state| (*server, state)));
        }
        known.update(*at, &extended);
        saved.extend(saved_states(&extended.answer).last().map(|state| (*server, state.into())));
        let changes =
            known.fields.iter().filter(|field| field.is_new && !extended.fields.is_empty()).cloned().collect();
        let lost = if has_all_saves { known.lost.clone() } else { Vec::new() };
        steps.push(LabStep { record, at: *at, server: *server, input, extended, changes, lost });
    }
    steps
}

impl LabStep<'_> {
    /// Returns true if the step saves, unless it is known to do so only before it changes a field.
    pub fn saves_after(&self, field: &str) -> bool {
        let position = |name: &str| self.extended.sources.iter().position(|(of, _)| &**of == name);
        match position("(write)") {
            Some(save) => position(field).is_none_or(|change| change < save),
            None => saved_states(&self.extended.answer).next().is_some(),
        }
    }

    /// Returns the line that caused an effect, such as `(apply)`.
    pub fn source(&self, effect: &str) -> Option<&str> {
        self.extended.sources.iter().find(|(of, _)| &**of == effect).map(|(_, place)| &**place)
    }
}

/// A variable of Figure 2.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Variable {
    /// `currentTerm`
    Term,
    /// `votedFor`
    Vote,
    /// `log`
    Log,
    /// Follower, candidate or leader.
    Role,
    /// `commitIndex`
    Commit,
    /// `lastApplied`
    Applied,
    /// `nextIndex`
    Next,
    /// `matchIndex`
    Match,
}

impl Variable {
    /// Returns the variable that a field of the student seems to be. The guess only chooses the lines to show.
    pub fn of(field: &ProgramField) -> Option<Variable> {
        let name = field.name.rsplit('.').next()?.to_lowercase();
        let has = |part| name.contains(part);
        Some(match &*name {
            _ if is_time(field) || field.name.to_lowercase().contains("snap") => return None,
            _ if has("vote") && (has("for") || has("to") && !has("total")) => Variable::Vote,
            _ if name == "term" || has("cur") && has("term") => Variable::Term,
            _ if has("next") => Variable::Next,
            _ if has("match") => Variable::Match,
            _ if field.value.starts_with("len ") && (has("log") || has("entr")) => Variable::Log,
            _ if has("commit") => Variable::Commit,
            _ if has("applied") => Variable::Applied,
            _ if has("state") || has("role") || has("status") => Variable::Role,
            _ => return None,
        })
    }
}

/// Returns true for a point in time, which most steps change.
pub fn is_time(field: &ProgramField) -> bool {
    let name = field.name.to_lowercase();
    field.value.contains("Make + ") || name.contains("time") || name.contains("tick") || name.contains("elapsed")
}

/// Returns a value in a few characters: of a long list, only its length.
pub fn brief(value: &str) -> String {
    match value.split_once(':') {
        Some((length, _)) if value.starts_with("len ") => length.to_owned(),
        _ => protocol::shown(value, 40),
    }
}

/// Returns both names of a server: the scenario's and the student's.
pub fn with_me(server: ServerId) -> String {
    format!("{server} (me={})", server.0 - 1)
}

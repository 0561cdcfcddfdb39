//! The steps of a lab's run: what each one changed in the student's `Raft`, and by which line.
//!
//! Only an *inspected* run has these facts (`Program::inspect`). The adapter then reports each field as text: a list
//! like `[1 2]`, or `len 3: […]` if it is long or has structs, and a time like `Make + 1.5s`.

use std::collections::BTreeMap;
use std::sync::Arc;

use raft_core::{ServerId, Time};
use raft_sim_engine::programs::fields::{LostValue, ProgramField, ProgramFields};
use raft_sim_scenario::programs::extensions::InputContext;
use raft_sim_suite::failure::Answered;
use raft_sim_suite::{Answer, Input, Record, What, protocol};

use super::effects::{STATE_KEY, saved_states};

// The names of effects among the sources of an answer, as in `adapter/host/sources.go`.
pub const SEND: &str = "(send)";
pub const WRITE: &str = "(write)";
pub const APPLY: &str = "(apply)";

const MAX_VALUE_CHARACTERS: usize = 40;

/// One input of a server, with its results.
pub struct LabStep<'a> {
    /// Its index among the records of the run.
    pub record: usize,
    /// The simulated time.
    pub at: Time,
    pub server: ServerId,
    pub input: &'a Input,
    /// The answer, also if it broke the lab's contract. It is empty if the program failed.
    pub answer: Answer,
    /// The fields that got a new value.
    pub changes: Vec<ProgramField>,
    /// The values that the restart of this step did not bring back, although each save had reached the disk.
    pub lost: Vec<LostValue>,
}

/// Returns the steps of a run.
pub fn steps(run: &Answered) -> Vec<LabStep<'_>> {
    // There is one line for each step, unless the program failed before it answered.
    let mut lines = run.answers.iter();
    let mut servers: BTreeMap<ServerId, ServerState> = BTreeMap::new();
    let mut steps = Vec::new();
    for (record, Record { at, what }) in run.played.records.iter().enumerate() {
        let What::Step { server, input, .. } = what else { continue };
        let read = |line: &String| protocol::answer_to(input, InputContext::default(), line).ok();
        let answer = lines.next().and_then(read).unwrap_or_default();

        let mut step =
            LabStep { record, at: *at, server: *server, input, answer, changes: Vec::new(), lost: Vec::new() };
        servers.entry(*server).or_default().annotate(&mut step);
        steps.push(step);
    }
    steps
}

#[derive(Default)]
struct ServerState {
    variables: ProgramFields,
    /// The Raft state that the server last saved or started with.
    saved: Option<Arc<str>>,
}

impl ServerState {
    /// Follows the server's next step, and fills in its `changes` and `lost`.
    fn annotate(&mut self, step: &mut LabStep) {
        let mut restarts_with_last_save = false;
        if let Input::Start(start) = step.input {
            self.variables.restart(step.at);
            let on_disk = start.disk.iter().find(|(key, _)| &**key == STATE_KEY).map(|(_, state)| state.clone());
            restarts_with_last_save = on_disk == self.saved;
            self.saved = on_disk.or(self.saved.take());
        }

        self.variables.update(step.at, &step.answer);
        if let Some(state) = saved_states(&step.answer).last() {
            self.saved = Some(state.into());
        }

        // After an answer without fields, `is_new` still marks the changes of an earlier step.
        if !step.answer.fields.is_empty() {
            step.changes = self.variables.fields.iter().filter(|field| field.is_new).cloned().collect();
        }
        // A save that a crash interrupted is not the student's mistake.
        if restarts_with_last_save {
            step.lost = self.variables.lost.clone();
        }
    }
}

impl LabStep<'_> {
    /// Returns true if the step saves, unless it is known to do so only before it changes a field.
    pub fn saves_after(&self, field: &str) -> bool {
        // `sources` has only the latest line for each field and effect, in the order of their execution.
        let position = |name: &str| self.answer.sources.iter().position(|(of, _)| &**of == name);
        match position(WRITE) {
            Some(save) => position(field).is_none_or(|change| change < save),
            None => saved_states(&self.answer).next().is_some(),
        }
    }

    /// Returns the line that caused an effect, such as [`APPLY`].
    pub fn source(&self, effect: &str) -> Option<&str> {
        self.answer.sources.iter().find(|(of, _)| &**of == effect).map(|(_, location)| &**location)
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
        if is_time(field) || field.name.to_lowercase().contains("snap") {
            return None;
        }

        // The first rule that fits wins.
        let name = field.name.rsplit('.').next()?.to_lowercase();
        let has = |part| name.contains(part);
        let rules = [
            // `votedFor` and `voteTo`, but not `totalVotes`.
            (Variable::Vote, has("vote") && (has("for") || has("to") && !has("total"))),
            (Variable::Term, name == "term" || has("cur") && has("term")),
            (Variable::Next, has("next")),
            (Variable::Match, has("match")),
            (Variable::Log, field.value.starts_with("len ") && (has("log") || has("entr"))),
            (Variable::Commit, has("commit")),
            (Variable::Applied, has("applied")),
            (Variable::Role, has("state") || has("role") || has("status")),
        ];
        rules.into_iter().find_map(|(variable, fits)| fits.then_some(variable))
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
        _ => protocol::shown(value, MAX_VALUE_CHARACTERS),
    }
}

/// Returns both names of a server: the scenario's and the student's.
pub fn with_me(server: ServerId) -> String {
    format!("{server} (me={})", server.0 - 1)
}

//! Turns the verdict of the linearizability check (§8) into a *proof* that a reader can follow.
//!
//! If the history is linearizable, the proof gives each operation a time at which it takes effect. It prefers the
//! order of the log, because the reader sees the logs beside it. If there is no order, the proof lists the *conflict*, the
//! operations that no order explains, and blames the one that was answered last.

use raft_core::{Time, compact};
use raft_sim_engine::checks::linearizability::{Asked, Check, Verdict, known_at, log_order};
use raft_sim_engine::world::kv_store::{ClientId, Outcome};

/// The maximum amount of work for the check.
pub const MAX_WORK: usize = 200_000;

/// The amount of work between two looks at the clock.
pub const WORK_PER_PIECE: usize = 500;

/// The maximum number of visible operations.
const MAX_STEPS: usize = 40;

/// The number of values that are tried as the answer to a conflicting read.
const MAX_CANDIDATES: usize = 12;
const MAX_WORK_PER_CANDIDATE: usize = 2_000;

/// The position of an operation in the linearization, or its part in a conflict.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Placement {
    /// It takes effect at this moment.
    At(Time),
    /// It need not have taken effect.
    Never,
    /// Its answer contradicts every order.
    Impossible,
    /// It belongs to the conflict.
    InConflict,
}

/// An operation in the picture of the proof.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Step {
    /// The client. It is `None` for an operation that was in the logs from the start.
    pub client: Option<ClientId>,
    /// The operation, as text.
    pub operation: String,
    /// The time of the request.
    pub from: Time,
    /// The time of the answer, and the answer.
    pub response: Option<(Time, Outcome)>,
    /// Its part in the proof.
    pub placement: Placement,
}

impl Step {
    /// Returns the moment at which it takes effect, if it has one.
    pub fn at(&self) -> Option<Time> {
        if let Placement::At(at) = self.placement { Some(at) } else { None }
    }
}

/// The result of the check.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Answer {
    /// One order explains all answers.
    Yes,
    /// None does.
    No,
    /// The check reached its limit without a result.
    Unknown,
}

/// The proof of the result as a picture.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Proof {
    /// The result of the check.
    pub answer: Answer,
    /// The end of the checked part of the run.
    pub until: Time,
    /// The number of all operations.
    pub operation_count: usize,
    /// The last operations in the order of the linearization, or the conflicting ones in the order of their requests.
    pub steps: Vec<Step>,
    /// Other answers to the conflicting read that would be linearizable.
    pub valid_answers: Vec<Outcome>,
    /// The time at which each operation takes effect, for marks in the space-time diagram.
    pub effect_times: Vec<(ClientId, Time)>,
}

/// Returns the proof of a verdict.
pub fn prove(check: &Check, verdict: &Verdict, until: Time) -> Proof {
    let history = check.history();
    let mut proof = Proof {
        answer: Answer::Unknown,
        until,
        operation_count: history.len(),
        steps: Vec::new(),
        valid_answers: Vec::new(),
        effect_times: Vec::new(),
    };

    match verdict {
        Verdict::GaveUp => {}
        Verdict::Linearizable(order) => {
            proof.answer = Answer::Yes;
            let effects = log_order(history).unwrap_or_else(|| earliest_effects(history, order));
            proof.steps = linearized_steps(history, &effects);
            proof.effect_times = proof.steps.iter().filter_map(|step| Some((step.client?, step.at()?))).collect();
        }
        Verdict::Broken(conflict) => {
            proof.answer = Answer::No;
            proof.steps = conflict_steps(conflict);
            proof.valid_answers = valid_answers(history, conflict);
        }
    }

    proof.steps.drain(..proof.steps.len().saturating_sub(MAX_STEPS));
    proof
}

fn step(asked: &Asked, placement: Placement) -> Step {
    let Asked { client, operation, invoked, told, .. } = asked;
    Step { client: *client, operation: operation.to_string(), from: *invoked, response: told.clone(), placement }
}

/// Returns the earliest time for each operation of an order that the search has found, sorted by these times. `order` has
/// indexes into `history`, one key after another.
fn earliest_effects(history: &[Asked], order: &[usize]) -> Vec<(Time, usize)> {
    // An operation takes effect at its request, but not before the previous one on its key.
    let mut effects: Vec<(Time, usize)> = Vec::new();
    for &index in order {
        let asked = &history[index];
        let mut at = asked.invoked;
        if let Some(&(previous_at, previous)) = effects.last()
            && history[previous].operation.key() == asked.operation.key()
        {
            at = at.max(previous_at);
        }
        effects.push((at, index));
    }

    // The operations of one key are already in order, and a stable sort keeps it.
    compact::sort_by_key(&mut effects, |(at, _)| *at);
    effects
}

/// Returns the operations in the order of their effects, followed by those that have none.
fn linearized_steps(history: &[Asked], effects: &[(Time, usize)]) -> Vec<Step> {
    let mut steps: Vec<Step> = history.iter().map(|asked| step(asked, Placement::Never)).collect();
    let mut sorted = Vec::new();
    for &(at, index) in effects {
        steps[index].placement = Placement::At(at);
        sorted.push(steps[index].clone());
    }

    // An entry of the initial logs has no client, and is irrelevant if it has no effect.
    sorted.extend(steps.into_iter().filter(|step| step.placement == Placement::Never && step.client.is_some()));
    sorted
}

fn conflict_steps(conflict: &[Asked]) -> Vec<Step> {
    let mut steps: Vec<Step> = conflict.iter().map(|asked| step(asked, Placement::InConflict)).collect();
    let Some(blamed) = last_answered(conflict) else { return steps };
    steps[blamed].placement = Placement::Impossible;

    // Only the last steps are shown, and the blamed one must be among them.
    if blamed + MAX_STEPS < steps.len() {
        let step = steps.remove(blamed);
        steps.push(step);
    }
    steps
}

/// Returns the index of the operation with the last answer. Before it, an order existed.
fn last_answered(conflict: &[Asked]) -> Option<usize> {
    let answer_times = conflict.iter().enumerate().filter_map(|(index, asked)| Some((asked.told.as_ref()?.0, index)));
    answer_times.max().map(|(_, index)| index)
}

/// Returns the answers that would resolve the conflict, if the blamed operation is a read.
fn valid_answers(history: &[Asked], conflict: &[Asked]) -> Vec<Outcome> {
    let Some(blamed) = last_answered(conflict).map(|index| &conflict[index]) else { return Vec::new() };

    // The conflict lacks the reads that the wrong answer does not contradict, but another answer can.
    let known = known_at_answer(history, blamed);
    let Some(read) = known.iter().position(|asked| asked == blamed && asked.operation.is_read()) else {
        return Vec::new();
    };

    // The candidates are "no value", and the values of the latest writes.
    let mut candidates = vec![None];
    for asked in known.iter().rev() {
        // The value that this operation would leave in a key that has none.
        let (value, _) = asked.operation.on(None);
        if !asked.operation.is_read() && !candidates.contains(&value) && candidates.len() < MAX_CANDIDATES {
            candidates.push(value);
        }
    }

    let mut answers = Vec::new();
    for answer in candidates.into_iter().map(Outcome::Value) {
        if is_linearizable_with(&known, read, &answer) {
            answers.push(answer);
        }
    }
    answers
}

/// Returns the requests for the key of an operation up to its answer, without the later answers.
fn known_at_answer(history: &[Asked], last: &Asked) -> Vec<Asked> {
    let end = last.told.as_ref().map_or(last.invoked, |(at, _)| *at);
    let mut of_key =
        Vec::from_iter(history.iter().filter(|asked| asked.operation.key() == last.operation.key()).cloned());
    compact::sort_by_key(&mut of_key, |asked| asked.invoked);

    let position = of_key.iter().position(|asked| asked == last).unwrap_or(of_key.len());
    known_at(&of_key, (end, position))
}

/// Checks a history again, with another answer to the operation at `index`.
fn is_linearizable_with(history: &[Asked], index: usize, answer: &Outcome) -> bool {
    let mut history = history.to_vec();
    if let Some((_, outcome)) = &mut history[index].told {
        *outcome = answer.clone();
    }

    let verdict = Check::new(history, MAX_WORK_PER_CANDIDATE).go(MAX_WORK_PER_CANDIDATE + 1);
    matches!(verdict, Some(Verdict::Linearizable(_)))
}

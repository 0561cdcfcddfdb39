//! The search for an order of the operations on one key.
//!
//! It is the depth-first search of Wing and Gong, with Lowe's cache of visited states. Each step extends a *prefix* of
//! the order by an operation that no remaining one must precede, and whose answer fits the current value. The search
//! succeeds once the prefix has all answered operations. These rules keep it short:
//!
//! - An operation whose answer shows that it changed nothing, such as a read or a refused compare-and-set, comes next
//!   as soon as its answer is correct.
//! - An unanswered operation may take effect at any later time or never. The search tries it only where it changes the
//!   value to one that some operation *observes*, and never overwrites that value at once. Anywhere else, the order
//!   without it explains the same answers.
//! - If two such operations are equal, the search tries one of them.
//!
//! An operation's *position* refers to the history, and its *index* to the list `answered` or `unanswered`.

use alloc::collections::BTreeSet;
use alloc::sync::Arc;
use alloc::vec;
use alloc::vec::Vec;

use raft_core::Time;
use raft_core::compact::{self, SortedSet};

use super::Asked;
use super::observed::{Observed, ignores_value};
use crate::world::kv_store::{Operation, Outcome};

/// A search that can pause and continue.
pub(super) struct OrderSearch {
    /// In the order of their requests.
    answered: Vec<Answered>,
    unanswered: Vec<Unanswered>,
    observed: Observed,
    /// The last one is tried first.
    untried: Vec<Branch>,
    visited: BTreeSet<PrefixState>,
    /// The positions of the operations in the current prefix.
    prefix: Vec<usize>,
}

pub(super) enum SearchResult {
    /// The positions of the operations, in an order that explains all answers.
    Found(Vec<usize>),
    NoOrder,
    /// The whole budget is used up.
    GaveUp,
    /// The slice is used up, and the search can continue.
    Paused,
}

struct Answered {
    position: usize,
    request: Asked,
    answered_at: Time,
    outcome: Outcome,
}

struct Unanswered {
    position: usize,
    request: Asked,
}

/// The operations in a prefix, by their indexes, and the value that they leave.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Default)]
struct PrefixState {
    /// The first answered operation that is not in the prefix.
    first_missing: usize,
    /// Later answered operations that are in the prefix.
    ahead: SortedSet<usize>,
    unanswered: SortedSet<usize>,
    value: Option<Arc<str>>,
    /// True if the last operation is an unanswered one.
    ends_unanswered: bool,
}

/// A way to continue: go back to the first `prefix_len` operations, and append one.
struct Branch {
    prefix_len: usize,
    /// `None` at the start of the search.
    next_position: Option<usize>,
    /// The state after the appended operation.
    state: PrefixState,
}

impl OrderSearch {
    pub(super) fn new<'a>(history: impl Iterator<Item = &'a Asked> + Clone) -> OrderSearch {
        let observed = Observed::in_history(history.clone());
        let mut answered = Vec::new();
        let mut unanswered = Vec::new();
        for (position, request) in history.cloned().enumerate() {
            match request.told.clone() {
                Some((answered_at, outcome)) => answered.push(Answered { position, request, answered_at, outcome }),
                None if observed.may_depend_on(&request.operation) => unanswered.push(Unanswered { position, request }),
                None => {}
            }
        }
        compact::sort_by_key(&mut answered, |operation| operation.request.invoked);

        let start = Branch { prefix_len: 0, next_position: None, state: PrefixState::default() };
        let untried = vec![start];
        OrderSearch { answered, unanswered, observed, untried, visited: BTreeSet::new(), prefix: Vec::new() }
    }

    /// Continues the search, and subtracts its work from both limits: it gives up at the end of `budget`, and pauses at
    /// the end of `slice`.
    pub(super) fn run(&mut self, budget: &mut usize, slice: &mut usize) -> SearchResult {
        while *slice > 0 {
            let Some(Branch { prefix_len, next_position, mut state }) = self.untried.pop() else {
                return SearchResult::NoOrder;
            };
            self.prefix.truncate(prefix_len);
            self.prefix.extend(next_position);

            let candidates = self.append_read_only(&mut state);
            if state.first_missing == self.answered.len() {
                return SearchResult::Found(core::mem::take(&mut self.prefix));
            }
            if self.visited.contains(&state) {
                continue;
            }

            let work = 1 + self.unanswered.len();
            if work > *budget {
                return SearchResult::GaveUp;
            }
            *budget -= work;
            *slice = slice.saturating_sub(work);

            self.branch_on_unanswered(&state);
            self.branch_on_answered(&state, &candidates);
            self.visited.insert(state);
        }
        SearchResult::Paused
    }

    /// Appends all candidates whose answers are correct now and show that they changed nothing. Returns the other
    /// candidates. A write of the current value is not appended yet, because it may be needed later.
    fn append_read_only(&mut self, state: &mut PrefixState) -> Vec<usize> {
        loop {
            let candidates = self.candidates(state);
            let read_only = candidates.iter().find(|index| self.answered[**index].only_reads(state.value.as_ref()));
            let Some(&index) = read_only else { return candidates };

            self.prefix.push(self.answered[index].position);
            state.add_answered(index);
        }
    }

    /// Returns the indexes of the answered operations that can come next, because no other one must precede them.
    fn candidates(&self, state: &PrefixState) -> Vec<usize> {
        let mut candidates = Vec::new();
        let mut earlier: Vec<&Answered> = Vec::new();
        for (index, operation) in self.remaining(state) {
            // An answer before this request is also before all later requests.
            if earlier.iter().any(|other| other.answered_at < operation.request.invoked) {
                break;
            }
            if !earlier.iter().any(|other| precedes(&other.request, other.answered_at, &operation.request)) {
                candidates.push(index);
            }
            earlier.push(operation);
        }
        candidates
    }

    /// Returns the answered operations outside a prefix, with their indexes.
    fn remaining(&self, state: &PrefixState) -> impl Iterator<Item = (usize, &Answered)> {
        self.answered.iter().enumerate().skip(state.first_missing).filter(|(index, _)| !state.ahead.contains(index))
    }

    /// Adds a branch for each distinct unanswered operation that can come next and changes the value.
    fn branch_on_unanswered(&mut self, state: &PrefixState) {
        let mut tried: Vec<&Operation> = Vec::new();
        for (index, Unanswered { position, request }) in self.unanswered.iter().enumerate().rev() {
            let (value, _) = request.operation.on(state.value.as_ref());
            let is_redundant =
                state.unanswered.contains(&index) || value == state.value || tried.contains(&&request.operation);
            let is_useless = state.is_wasted_by(&request.operation) || !self.observed.includes(value.as_deref());
            if is_redundant || is_useless || self.must_wait(request, state) {
                continue;
            }
            tried.push(&request.operation);

            let mut state = PrefixState { value, ends_unanswered: true, ..state.clone() };
            state.unanswered.insert(index);
            self.untried.push(Branch { prefix_len: self.prefix.len(), next_position: Some(*position), state });
        }
    }

    /// Returns true if an answered operation outside the prefix must precede a request.
    fn must_wait(&self, request: &Asked, state: &PrefixState) -> bool {
        self.remaining(state)
            .take_while(|(_, other)| other.request.invoked <= request.invoked)
            .any(|(_, other)| precedes(&other.request, other.answered_at, request))
    }

    /// Adds a branch for each candidate whose answer fits the value. The earliest request is tried first.
    fn branch_on_answered(&mut self, state: &PrefixState, candidates: &[usize]) {
        for &index in candidates.iter().rev() {
            let Answered { position, request, outcome, .. } = &self.answered[index];
            let (value, correct_outcome) = request.operation.on(state.value.as_ref());
            if correct_outcome == *outcome && !state.is_wasted_by(&request.operation) {
                let mut state = PrefixState { value, ..state.clone() };
                state.add_answered(index);
                self.untried.push(Branch { prefix_len: self.prefix.len(), next_position: Some(*position), state });
            }
        }
    }
}

impl Answered {
    /// Returns true if the answer reports no write, and is correct for this value.
    fn only_reads(&self, value: Option<&Arc<str>>) -> bool {
        if self.outcome == Outcome::Done {
            return false;
        }
        let (_, correct_outcome) = self.request.operation.on(value);
        correct_outcome == self.outcome
    }
}

impl PrefixState {
    /// Returns true if an operation would overwrite the value of an unanswered one before anybody has seen it.
    fn is_wasted_by(&self, operation: &Operation) -> bool {
        self.ends_unanswered && ignores_value(operation)
    }

    fn add_answered(&mut self, index: usize) {
        self.ends_unanswered = false;
        self.ahead.insert(index);
        while self.ahead.remove(&self.first_missing) {
            self.first_missing += 1;
        }
    }
}

/// Returns true if the first operation, answered at this time, must precede the second. If an answer and a request have
/// the same time, either order is possible, except for two requests of one client, and for a key's initial value.
pub(super) fn precedes(first: &Asked, answered_at: Time, second: &Asked) -> bool {
    let is_same_client = first.client.is_some() && first.client == second.client;
    let wins_tie = is_same_client || first.is_initial_value();
    answered_at < second.invoked || (wins_tie && answered_at <= second.invoked)
}

//! Checks linearizability (§8): one order of all operations must explain every answer, and each operation takes effect
//! at one moment between its request and its answer.
//!
//! Keys do not depend on each other, so each key has its own order. The search is the algorithm of Wing and Gong with
//! Lowe's cache of visited states. Three rules keep it short:
//!
//! - An operation whose answer shows that it changed nothing, such as a read or a refused compare-and-set, comes next
//!   as soon as its answer is correct.
//! - An operation with an unknown outcome may take effect at any later time or never. The search tries it only where it
//!   changes the value.
//! - If two such operations are equal, the search tries one of them.

mod asked;

use alloc::collections::BTreeSet;
use alloc::format;
use alloc::sync::Arc;
use alloc::vec;
use alloc::vec::Vec;
use core::fmt;

use raft_core::Time;
use raft_core::compact::{self, SortedMap, SortedSet};
use raft_sim_scenario::text::Text;

pub use self::asked::Asked;
use crate::world::World;
use crate::world::client::{Call, Client, Verdict as Told};
use crate::world::expiry::Removal;
use crate::world::kv_store::{Operation, Outcome};

/// The work after which the check of a world gives up. It bounds time and memory, also for a history that was made to
/// be hard.
pub const MOST_WORK: usize = 1_000_000;

/// The maximum number of operations in the text about a history without an order. The last ones conflict.
const MOST_WORDS: usize = 12;

/// The result of a check.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Verdict {
    /// The answers are correct in this order of the operations, one key after another. Operations that are missing in
    /// the list did not take effect.
    Linearizable(Vec<usize>),
    /// No order exists. One of these answers is wrong; the operations are in the order of their requests.
    Broken(Vec<Asked>),
    /// The check reached its limit without a result.
    GaveUp,
}

/// Searches for an order that explains a history. The operations of each client must be in the order of its requests.
/// The work is at most `most`: one for each visited state, and one for each operation with an unknown outcome that
/// could come next in it.
pub fn check(history: &[Asked], most: usize) -> Verdict {
    Check::new(history.to_vec(), most).go(usize::MAX).expect("a slice without end ends the check")
}

/// A check that runs in slices, so that its caller can do other work in between.
pub struct Check {
    history: Vec<Asked>,
    /// The requests for each key that is not finished, as positions in the history.
    keys: Vec<Vec<usize>>,
    search: Option<OrderSearch>,
    order: Vec<usize>,
    most: usize,
    left: usize,
}

impl Check {
    /// Creates a check of this history that gives up after `most` units of work.
    pub fn new(history: Vec<Asked>, most: usize) -> Check {
        let mut keys: SortedMap<&Arc<str>, Vec<usize>> = SortedMap::new();
        for (place, asked) in history.iter().enumerate() {
            keys.get_or_default(asked.operation.key()).push(place);
        }
        let keys = keys.into_values().rev().collect();
        Check { history, keys, search: None, order: Vec::new(), most, left: most }
    }

    /// Returns the checked requests.
    pub fn history(&self) -> &[Asked] {
        &self.history
    }

    /// Continues for about `slice` units of work. Returns `None` while the search is not finished.
    pub fn go(&mut self, slice: usize) -> Option<Verdict> {
        let mut now = slice;
        while let Some(places) = self.keys.last() {
            let of_key = || places.iter().map(|place| &self.history[*place]);
            let search = self.search.get_or_insert_with(|| OrderSearch::new(of_key()));
            match search.run(&mut self.left, &mut now)? {
                Ok(found) => self.order.extend(found.into_iter().map(|n| places[n])),
                Err(SearchFailure::GaveUp) => return Some(Verdict::GaveUp),
                Err(SearchFailure::NoOrder) => {
                    let all: Vec<&Asked> = of_key().collect();
                    // A short list is easier to read. A caller with small slices gets a list that is nearly minimal.
                    return Some(Verdict::Broken(shortest(&all, self.most.min(slice.saturating_mul(8)))));
                }
            }
            self.search = None;
            self.keys.pop();
        }
        Some(Verdict::Linearizable(self.order.clone()))
    }
}

/// Returns the shortest prefix of a history that still has no order, without irrelevant reads. If the work is too much,
/// the result is only nearly minimal.
fn shortest(history: &[&Asked], mut budget: usize) -> Vec<Asked> {
    let mut broken = |asked: &[Asked]| {
        matches!(
            OrderSearch::new(asked.iter()).run(&mut budget, &mut { usize::MAX }),
            Some(Err(SearchFailure::NoOrder))
        )
    };
    let mut answers: Vec<Time> = history.iter().filter_map(|asked| asked.told.as_ref().map(|(at, _)| *at)).collect();
    compact::sort(&mut answers);
    // If a prefix has no order, every longer prefix has none. A binary search therefore finds the first answer that
    // makes it impossible.
    let cut = answers.partition_point(|at| !broken(&beginning(history, *at)));
    let mut short = beginning(history, answers.get(cut).copied().unwrap_or(Time(u64::MAX)));
    compact::sort_by_key(&mut short, |asked| asked.invoked);
    let mut place = 0;
    while place < short.len() && short.len() <= 1_000 {
        let mut fewer = short.clone();
        let gone = fewer.remove(place);
        let changed = gone.told.is_some_and(|(_, outcome)| outcome == Outcome::Done);
        if !changed && broken(&fewer) {
            short = fewer;
        } else {
            place += 1;
        }
    }
    short
}

/// Returns the part of a history that was known at a time.
fn beginning(history: &[&Asked], until: Time) -> Vec<Asked> {
    let asked = history.iter().filter(|asked| asked.invoked <= until);
    let known =
        asked.map(|asked| Asked { told: asked.told.clone().filter(|(at, _)| *at <= until), ..(*asked).clone() });
    known.collect()
}

enum SearchFailure {
    NoOrder,
    GaveUp,
}

/// The progress of the search for one key.
struct OrderSearch {
    /// The operations with an answer, in the order of their requests, with their positions in the history.
    told: Vec<(usize, Asked, Time, Outcome)>,
    /// The operations without an answer.
    open: Vec<(usize, Asked)>,
    /// The branches that the search has not tried yet.
    stack: Vec<UntriedBranch>,
    seen: BTreeSet<PrefixState>,
    order: Vec<usize>,
}

/// The state after a prefix of an order.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct PrefixState {
    /// All answered operations before this position are in the prefix.
    low: usize,
    /// Later answered operations that are in the prefix, too.
    ahead: SortedSet<usize>,
    /// The operations without an answer that are in the prefix.
    open: SortedSet<usize>,
    value: Option<Arc<str>>,
}

/// A branch that the search has not tried yet: a prefix, and the operation that comes next.
struct UntriedBranch {
    length: usize,
    place: Option<usize>,
    state: PrefixState,
}

impl OrderSearch {
    fn new<'a>(history: impl Iterator<Item = &'a Asked>) -> OrderSearch {
        let (mut told, mut open) = (Vec::new(), Vec::new());
        for (place, asked) in history.enumerate() {
            match asked.told.clone() {
                Some((at, outcome)) => told.push((place, asked.clone(), at, outcome)),
                None => open.push((place, asked.clone())),
            }
        }
        compact::sort_by_key(&mut told, |(_, asked, ..)| asked.invoked);
        let start = PrefixState { low: 0, ahead: SortedSet::default(), open: SortedSet::default(), value: None };
        let stack = vec![UntriedBranch { length: 0, place: None, state: start }];
        OrderSearch { told, open, stack, seen: BTreeSet::new(), order: Vec::new() }
    }

    /// Continues until the slice is used up.
    fn run(&mut self, left: &mut usize, slice: &mut usize) -> Option<Result<Vec<usize>, SearchFailure>> {
        while *slice > 0 {
            let Some(UntriedBranch { length, place, mut state }) = self.stack.pop() else {
                return Some(Err(SearchFailure::NoOrder));
            };
            let mut order = core::mem::take(&mut self.order);
            order.truncate(length);
            order.extend(place);
            let candidates = self.settle(&mut state, &mut order);
            if state.low == self.told.len() {
                return Some(Ok(order));
            }
            self.order = order;
            if self.seen.contains(&state) {
                continue;
            }
            let work = 1 + self.open.len();
            let Some(rest) = left.checked_sub(work) else { return Some(Err(SearchFailure::GaveUp)) };
            *left = rest;
            *slice = slice.saturating_sub(work);
            let mut stack = core::mem::take(&mut self.stack);
            self.branch(&state, &candidates, self.order.len(), &mut stack);
            self.stack = stack;
            self.seen.insert(state);
        }
        None
    }

    /// Adds all operations that can come next and changed nothing according to their answers. Returns the other
    /// operations that can come next. A write of the current value is not added yet, because it may be needed later.
    fn settle(&self, state: &mut PrefixState, order: &mut Vec<usize>) -> Vec<usize> {
        loop {
            let candidates = self.candidates(state);
            let idle = candidates.iter().find(|n| {
                let (_, asked, _, outcome) = &self.told[**n];
                *outcome != Outcome::Done && asked.operation.on(state.value.as_ref()).1 == *outcome
            });
            let Some(n) = idle else { return candidates };
            order.push(self.told[*n].0);
            state.take(*n);
        }
    }

    /// Returns the answered operations that can come next, because no other operation must precede them.
    fn candidates(&self, state: &PrefixState) -> Vec<usize> {
        let mut candidates = Vec::new();
        let mut waiting: Vec<(&Asked, Time)> = Vec::new();
        let rest = self.told.iter().enumerate().skip(state.low).filter(|(n, _)| !state.ahead.contains(n));
        for (n, (_, asked, answered, _)) in rest {
            if waiting.iter().any(|(_, before)| *before < asked.invoked) {
                break;
            }
            if !waiting.iter().any(|(other, before)| precedes(other, *before, asked)) {
                candidates.push(n);
            }
            waiting.push((asked, *answered));
        }
        candidates
    }

    /// Pushes the possible next operations onto the stack. The last one is tried first.
    fn branch(&self, state: &PrefixState, candidates: &[usize], length: usize, stack: &mut Vec<UntriedBranch>) {
        let mut tried: Vec<&Operation> = Vec::new();
        for (n, (place, asked)) in self.open.iter().enumerate().rev() {
            let rest = self.told.iter().enumerate().skip(state.low).filter(|(n, _)| !state.ahead.contains(n));
            let mut before = rest.take_while(|(_, (_, other, ..))| other.invoked <= asked.invoked);
            let (value, _) = asked.operation.on(state.value.as_ref());
            let idle = state.open.contains(&n) || value == state.value || tried.contains(&&asked.operation);
            if idle || before.any(|(_, (_, other, answered, _))| precedes(other, *answered, asked)) {
                continue;
            }
            tried.push(&asked.operation);
            let mut state = PrefixState { value, ..state.clone() };
            state.open.insert(n);
            stack.push(UntriedBranch { length, place: Some(*place), state });
        }
        for n in candidates.iter().rev() {
            let (place, asked, _, outcome) = &self.told[*n];
            let (value, gives) = asked.operation.on(state.value.as_ref());
            if gives == *outcome {
                let mut state = PrefixState { value, ..state.clone() };
                state.take(*n);
                stack.push(UntriedBranch { length, place: Some(*place), state });
            }
        }
    }
}

/// Returns true if the first operation, answered at this time, must precede the second. If an answer and a request have
/// the same time, either order is possible, except for two requests of one client.
fn precedes(first: &Asked, answered: Time, second: &Asked) -> bool {
    let one_client = first.client.is_some() && first.client == second.client;
    answered < second.invoked || (one_client && answered <= second.invoked)
}

impl PrefixState {
    /// Adds the answered operation at this position to the prefix.
    fn take(&mut self, n: usize) {
        self.ahead.insert(n);
        while self.ahead.remove(&self.low) {
            self.low += 1;
        }
    }
}

impl Verdict {
    /// Returns the result as a clause.
    pub fn text(&self) -> Text {
        match self {
            Verdict::Linearizable(_) => "one order of the requests explains all answers".into(),
            Verdict::GaveUp => "there are too many orders of the requests to check".into(),
            Verdict::Broken(asked) => {
                let earlier = asked.len().saturating_sub(MOST_WORDS);
                let requests = asked[earlier..].iter().map(Asked::text);
                let requests = requests.reduce(|all, next| text!("{all}; {next}", all, next)).unwrap_or_default();
                match earlier {
                    0 => text!("no order of the requests explains {requests}", requests),
                    count => text!(
                        "after {count} earlier requests, no order of the requests explains {requests}",
                        count,
                        requests
                    ),
                }
            }
        }
    }
}

impl fmt::Display for Verdict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text())
    }
}

impl Asked {
    /// Returns the request and its answer: `C1 read x from 10ms to 30ms: 1`.
    pub fn text(&self) -> Text {
        let request = match self.client {
            Some(client) => Text::verbatim(format!("{client} {}", self.operation)),
            None => Text::verbatim(&self.operation),
        };
        let start = Text::verbatim(self.invoked);
        let Some((end, outcome)) = &self.told else {
            return text!("{request} from {start}: unknown", request, start);
        };
        let answer = match outcome {
            Outcome::Done | Outcome::Token(_) => "done".into(),
            Outcome::Value(Some(value)) => Text::verbatim(value),
            Outcome::Value(None) => "no value".into(),
            Outcome::Mismatch(Some(value)) => text!("failed, the value is {value}", value = Text::verbatim(value)),
            Outcome::Mismatch(None) | Outcome::Expired | Outcome::OldToken => "failed".into(),
        };
        text!("{request} from {start} to {end}: {answer}", request, start, end = Text::verbatim(end), answer)
    }
}

impl fmt::Display for Asked {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text())
    }
}

impl World {
    /// Returns the requests of the clients and their answers, one entry for each request. Requests that certainly had
    /// no effect are left out.
    pub fn history(&self) -> Vec<Asked> {
        let given = self.checker.given().map(|request| Asked {
            client: None,
            operation: request.operation,
            invoked: Time::ZERO,
            told: None,
        });
        let given = given.filter(|asked| !matches!(asked.operation, Operation::Expire { .. }));
        let removed = self.removals.iter().map(|Removal { key, written, proposed, applied }| Asked {
            client: None,
            operation: Operation::Expire { key: key.clone(), written: *written },
            invoked: *proposed,
            told: applied.map(|at| (at, Outcome::Done)),
        });
        given.chain(removed).chain(self.clients.iter().flat_map(asked_by)).collect()
    }

    /// Checks the answers that clients received so far.
    pub fn linearize(&self) -> Verdict {
        check(&self.history(), MOST_WORK)
    }
}

/// Returns the requests of a client. A manual retry belongs to the first call with its serial number. If it received
/// another answer, it took effect again and counts as its own request.
fn asked_by(client: &Client) -> Vec<Asked> {
    let calls: Vec<&Call> = client.history().collect();
    let mut all = Vec::new();
    for same in calls.chunk_by(|a, b| a.serial == b.serial) {
        let entry = |call: &Call, told| Asked {
            client: Some(client.id),
            operation: call.operation.clone(),
            invoked: call.invoked,
            told,
        };
        let mut answers = same.iter().filter_map(|call| match &call.result {
            // The number of a token is no property of the value.
            Some((at, Told::Ok(Outcome::Token(_)))) => Some((*call, (*at, Outcome::Done))),
            Some((at, Told::Ok(outcome))) => Some((*call, (*at, outcome.clone()))),
            _ => None,
        });
        match answers.next() {
            // A write that was rejected for its token changed nothing, unless an earlier attempt was applied.
            Some((call, (_, Outcome::OldToken))) if call.tries == 1 => {}
            Some((_, (_, Outcome::OldToken))) => all.push(entry(same[0], None)),
            Some((_, told)) => {
                let others: Vec<Asked> = answers
                    .filter(|(_, (_, outcome))| *outcome != told.1)
                    .map(|(call, told)| entry(call, Some(told)))
                    .collect();
                all.push(entry(same[0], Some(told)));
                all.extend(others);
            }
            None if same.iter().all(|call| matches!(call.result, Some((_, Told::Failed)))) => {}
            None => all.push(entry(same[0], None)),
        }
    }
    all
}

#[cfg(test)]
mod tests;

//! Checks linearizability (§8): one order of all operations must explain every answer, and each operation takes effect
//! at one moment between its request and its answer.
//!
//! Keys do not depend on each other, so each key has its own order. `history.rs` collects the operations of a world,
//! and `search.rs` searches for the order of one key. If there is none, this file shrinks the key's history to a short
//! counterexample. Most histories have many orders, and `log_order.rs` finds the one that the servers have used.

mod asked;
mod given;
mod history;
mod log_order;
mod observed;
mod search;

use alloc::format;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::fmt;

use raft_core::Time;
use raft_core::compact::{self, SortedMap};
use raft_sim_scenario::text::Text;

pub use self::asked::{Asked, Commit};
pub(crate) use self::given::GivenCommands;
pub use self::log_order::log_order;
use self::observed::Observed;
use self::search::{OrderSearch, SearchResult};
use crate::world::World;
use crate::world::kv_store::Outcome;

/// The work after which the check of a world gives up. It bounds time and memory, also for a history that was made to
/// be hard.
pub const MOST_WORK: usize = 1_000_000;

/// The maximum number of operations in the text about a history without an order. The last ones conflict.
const MAX_LISTED_OPERATIONS: usize = 12;

/// The work for shrinking a counterexample, as a multiple of the caller's slice.
const SLICES_FOR_SHRINKING: usize = 8;

/// The maximum length of a counterexample from which single operations are removed. Each removal costs a search.
const MAX_SHRINKABLE_OPERATIONS: usize = 1_000;

/// The result of a check.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Verdict {
    /// The answers are correct in this order of the operations, one key after another. Operations that are missing in
    /// the list did not take effect.
    Linearizable(Vec<usize>),
    /// No order exists. The latest of these answers is wrong; the operations are in the order of their requests.
    Broken(Vec<Asked>),
    /// The check reached its limit without a result.
    GaveUp,
}

/// Searches for an order that explains a history. The operations of each client must be in the order of its requests.
/// The work is at most `max_work`: one for each visited state, and one for each operation with an unknown outcome that
/// could come next in it.
pub fn check(history: &[Asked], max_work: usize) -> Verdict {
    Check::new(history.to_vec(), max_work).go(usize::MAX).expect("a slice without end ends the check")
}

/// A check that runs in slices, so that its caller can do other work in between.
pub struct Check {
    history: Vec<Asked>,
    /// The requests for each key that is not finished, as positions in the history. The current key is the last.
    keys: Vec<Vec<usize>>,
    search: Option<OrderSearch>,
    /// The order of the finished keys.
    order: Vec<usize>,
    max_work: usize,
    work_left: usize,
}

impl Check {
    /// Creates a check of this history that gives up after `max_work` units of work.
    pub fn new(history: Vec<Asked>, max_work: usize) -> Check {
        let mut keys: SortedMap<&Arc<str>, Vec<usize>> = SortedMap::new();
        for (position, asked) in history.iter().enumerate() {
            keys.get_or_default(asked.operation.key()).push(position);
        }

        let keys = keys.into_values().rev().collect();
        Check { history, keys, search: None, order: Vec::new(), max_work, work_left: max_work }
    }

    /// Returns the checked requests.
    pub fn history(&self) -> &[Asked] {
        &self.history
    }

    /// Continues for about `slice` units of work. Returns `None` while the search is not finished.
    pub fn go(&mut self, slice: usize) -> Option<Verdict> {
        let mut slice_left = slice;
        while let Some(positions) = self.keys.last() {
            let key_history = || positions.iter().map(|position| &self.history[*position]);
            let search = self.search.get_or_insert_with(|| OrderSearch::new(key_history()));

            match search.run(&mut self.work_left, &mut slice_left) {
                SearchResult::Found(order) => self.order.extend(order.into_iter().map(|in_key| positions[in_key])),
                SearchResult::Paused => return None,
                SearchResult::GaveUp => return Some(Verdict::GaveUp),
                SearchResult::NoOrder => {
                    let counterexample = key_history().cloned().collect();
                    let prefix = up_to_wrong_answer(counterexample, self.max_work);
                    let budget = self.max_work.min(slice.saturating_mul(SLICES_FOR_SHRINKING));
                    return Some(Verdict::Broken(shrink(prefix, budget)));
                }
            }

            self.search = None;
            self.keys.pop();
        }
        Some(Verdict::Linearizable(self.order.clone()))
    }
}

/// Returns the shortest prefix of a history that has no order. It has one without its last answer, so that answer is
/// the wrong one. If the budget runs out, the prefix can be longer.
fn up_to_wrong_answer(mut history: Vec<Asked>, mut budget: usize) -> Vec<Asked> {
    compact::sort_by_key(&mut history, |asked| asked.invoked);
    let answer = |(position, asked): (usize, &Asked)| Some((asked.told.as_ref()?.0, position));
    let mut answers: Vec<(Time, usize)> = history.iter().enumerate().filter_map(answer).collect();
    compact::sort(&mut answers);

    // If a prefix has no order, every longer prefix has none. A binary search therefore finds the first answer that
    // makes it impossible.
    let first_wrong = answers.partition_point(|answer| !has_no_order(&known_at(&history, *answer), &mut budget));
    match answers.get(first_wrong) {
        Some(answer) => known_at(&history, *answer),
        None => history,
    }
}

/// Removes the operations that do not matter for the conflict. If the budget runs out, some of them stay.
///
/// A write stays if any answer may depend on it, even without an answer of its own: a correct read of its value would
/// look wrong without it. So no removal makes another answer wrong, and the wrong one cannot be removed.
fn shrink(mut conflict: Vec<Asked>, mut budget: usize) -> Vec<Asked> {
    if conflict.len() > MAX_SHRINKABLE_OPERATIONS {
        return conflict;
    }

    let mut index = 0;
    while index < conflict.len() {
        let mut shorter = conflict.clone();
        let changed_nothing = matches!(shorter.remove(index).told, Some((_, outcome)) if outcome != Outcome::Done);
        if changed_nothing && has_no_order(&shorter, &mut budget) {
            conflict = shorter;
        } else {
            index += 1;
        }
    }

    let observed = Observed::in_history(conflict.iter());
    conflict.retain(|asked| asked.told.is_some() || observed.may_depend_on(&asked.operation));
    conflict
}

/// Returns true if a search within the budget proves that the history of one key has no order.
fn has_no_order(history: &[Asked], budget: &mut usize) -> bool {
    let mut endless_slice = usize::MAX;
    matches!(OrderSearch::new(history.iter()).run(budget, &mut endless_slice), SearchResult::NoOrder)
}

/// Returns a history without the requests and answers after the answer to the operation at a position. Answers of the
/// same time count in the order of their positions.
pub fn known_at(history: &[Asked], (time, last_position): (Time, usize)) -> Vec<Asked> {
    let mut known = Vec::new();
    for (position, asked) in history.iter().enumerate().filter(|(_, asked)| asked.invoked <= time) {
        let told = asked.told.clone().filter(|(answered_at, _)| (*answered_at, position) <= (time, last_position));
        known.push(Asked { told, ..asked.clone() });
    }
    known
}

impl Verdict {
    /// Returns the result as a clause.
    pub fn text(&self) -> Text {
        match self {
            Verdict::Linearizable(_) => "one order of the requests explains all answers".into(),
            Verdict::GaveUp => "linearizability was not checked, because the requests have too many orders".into(),
            Verdict::Broken(asked) => {
                let earlier = asked.len().saturating_sub(MAX_LISTED_OPERATIONS);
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
            None if self.is_initial_value() => {
                return text!("{write} from the start", write = Text::verbatim(&self.operation));
            }
            None => Text::verbatim(&self.operation),
        };
        let start = Text::verbatim(self.invoked);
        let Some((end, outcome)) = &self.told else {
            return text!("{request} from {start}: unknown", request, start);
        };

        let answer = match outcome {
            Outcome::Done | Outcome::Token(_) => "done".into(),
            Outcome::Value(Some(value)) => Text::literal(value),
            Outcome::Value(None) => "no value".into(),
            Outcome::Mismatch(Some(value)) => text!("failed, the value is {value}", value = Text::literal(value)),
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
    /// Checks the answers that clients received so far.
    pub fn linearize(&self) -> Verdict {
        check(&self.history(), MOST_WORK)
    }
}

#[cfg(test)]
mod tests;

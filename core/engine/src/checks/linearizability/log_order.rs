//! The order of the operations that the log gives.
//!
//! An operation with a committed entry takes effect at that commit, even if its client has stopped waiting. A read that
//! bypasses the log takes effect as soon as its key has the value that it returns. It is *open* from its request until
//! then.

use alloc::sync::Arc;
use alloc::vec;
use alloc::vec::Vec;

use raft_core::Time;
use raft_core::compact::{self, SortedMap};

use super::Asked;
use super::search::precedes;

/// Returns the operations in the order of the log: the time at which each takes effect, and its position in the history.
///
/// Returns `None` if this order does not explain all answers. Another order still can, for example if a broken rule
/// has lost a write that nobody reads.
pub fn log_order(history: &[Asked]) -> Option<Vec<(Time, usize)>> {
    let mut committed = Vec::new();
    let mut outside_log = Vec::new();
    for (position, asked) in history.iter().enumerate() {
        match asked.commit {
            Some(commit) => committed.push((commit, position)),
            None if asked.told.is_none() => {}
            None if asked.operation.is_read() || asked.is_initial_value() => outside_log.push(position),
            None => return None,
        }
    }
    compact::sort_by_key(&mut committed, |(commit, _)| commit.index);
    // The sort is stable, so the initial values stay in front.
    compact::sort_by_key(&mut outside_log, |position| history[*position].invoked);

    let mut order =
        Order { history, effects: Vec::new(), has_effect: vec![false; history.len()], values: SortedMap::new() };
    let mut later = outside_log.into_iter().peekable();
    let mut open = Vec::new();
    for (commit, position) in committed {
        while let Some(read) = later.next_if(|read| history[*read].invoked <= commit.at) {
            open.push(read);
        }
        open = order.append_reads(open);

        if !order.try_append(position, commit.at) {
            return None;
        }
    }

    open.extend(later);
    order.append_reads(open).is_empty().then_some(order.effects)
}

/// The start of an order.
struct Order<'a> {
    history: &'a [Asked],
    effects: Vec<(Time, usize)>,
    /// True for each position of the history that `effects` has.
    has_effect: Vec<bool>,
    /// The values that these operations leave.
    values: SortedMap<Arc<str>, Option<Arc<str>>>,
}

impl Order<'_> {
    /// Appends the reads that are correct now, and returns the others.
    fn append_reads(&mut self, open: Vec<usize>) -> Vec<usize> {
        let mut still_open = Vec::new();
        for read in open {
            let now = self.effects.last().map_or(Time::ZERO, |(at, _)| *at);
            if !self.try_append(read, now.max(self.history[read].invoked)) {
                still_open.push(read);
            }
        }
        still_open
    }

    /// Lets an operation take effect at a time. Returns false and changes nothing if that contradicts what a client saw.
    fn try_append(&mut self, position: usize, at: Time) -> bool {
        if self.must_wait(position) {
            return false;
        }

        let Asked { operation, told, .. } = &self.history[position];
        let value = self.values.get_or_default(operation.key().clone());
        let (new_value, correct_outcome) = operation.on(value.as_ref());
        if told.as_ref().is_some_and(|(answered_at, outcome)| *answered_at < at || *outcome != correct_outcome) {
            return false;
        }

        *value = new_value;
        self.has_effect[position] = true;
        self.effects.push((at, position));
        true
    }

    /// Returns true if the previous answer to the same client is not in the order yet. The times alone do not show this,
    /// because they can be equal. The history lists the operations of a client together.
    fn must_wait(&self, position: usize) -> bool {
        let asked = &self.history[position];
        let earlier = self.history[..position].iter().enumerate().rev();
        let mut of_client = earlier.take_while(|(_, other)| other.client.is_some() && other.client == asked.client);

        let answered = of_client.find_map(|(previous, other)| Some((previous, other.told.as_ref()?.0)));
        answered.is_some_and(|(previous, answered_at)| {
            !self.has_effect[previous] && precedes(&self.history[previous], answered_at, asked)
        })
    }
}

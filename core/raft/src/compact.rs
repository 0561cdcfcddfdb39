//! A map, a set and a sort that compile to little code. They have nothing to do with log compaction.
//!
//! The standard B-tree and sort add several kilobytes of WebAssembly for each item type. These collections are sorted
//! vectors instead. Insertion and removal take linear time, so use a B-tree for a collection that grows large in random
//! order.

use alloc::vec::Vec;
use core::borrow::Borrow;
use core::cmp::Ordering;
use core::fmt::{self, Debug};
use core::ops::Deref;

/// A map as a list in the order of its keys.
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct SortedMap<K, V>(Vec<(K, V)>);

impl<K, V> SortedMap<K, V> {
    /// Creates an empty map.
    pub const fn new() -> Self {
        SortedMap(Vec::new())
    }

    /// Returns the values in the order of their keys.
    pub fn values(&self) -> impl DoubleEndedIterator<Item = &V> {
        self.0.iter().map(|(_, value)| value)
    }

    /// Returns the values, to change them.
    pub fn values_mut(&mut self) -> impl Iterator<Item = &mut V> {
        self.0.iter_mut().map(|(_, value)| value)
    }

    /// Takes the values.
    pub fn into_values(self) -> impl DoubleEndedIterator<Item = V> {
        self.0.into_iter().map(|(_, value)| value)
    }

    /// Keeps the pairs for which a function is true.
    pub fn retain(&mut self, mut is_kept: impl FnMut(&K, &V) -> bool) {
        self.0.retain(|(key, value)| is_kept(key, value));
    }

    /// Removes the pair with the lowest key.
    pub fn pop_first(&mut self) -> Option<(K, V)> {
        if self.0.is_empty() { None } else { Some(self.0.remove(0)) }
    }
}

impl<K: Ord, V> SortedMap<K, V> {
    fn position_of<Q: Ord + ?Sized>(&self, key: &Q) -> Result<usize, usize>
    where
        K: Borrow<Q>,
    {
        self.0.binary_search_by(|(own, _)| own.borrow().cmp(key))
    }

    /// Returns the value of a key.
    pub fn get<Q: Ord + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        self.position_of(key).ok().map(|position| &self.0[position].1)
    }

    /// Returns the value of a key, to change it.
    pub fn get_mut<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<&mut V>
    where
        K: Borrow<Q>,
    {
        self.position_of(key).ok().map(|position| &mut self.0[position].1)
    }

    /// Returns the value of a key. A new key gets the result of `new` first.
    pub fn get_or_insert_with(&mut self, key: K, new: impl FnOnce() -> V) -> &mut V {
        let position = self.position_of(&key).unwrap_or_else(|position| {
            self.0.insert(position, (key, new()));
            position
        });
        &mut self.0[position].1
    }

    /// Returns the value of a key. A new key gets the default first.
    pub fn get_or_default(&mut self, key: K) -> &mut V
    where
        V: Default,
    {
        self.get_or_insert_with(key, V::default)
    }

    /// Sets the value of a key, and returns the old one.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        match self.position_of(&key) {
            Ok(position) => Some(core::mem::replace(&mut self.0[position].1, value)),
            Err(position) => {
                self.0.insert(position, (key, value));
                None
            }
        }
    }

    /// Removes a key, and returns its value.
    pub fn remove<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<V>
    where
        K: Borrow<Q>,
    {
        self.position_of(key).ok().map(|position| self.0.remove(position).1)
    }
}

impl<K, V> Default for SortedMap<K, V> {
    fn default() -> Self {
        SortedMap::new()
    }
}

impl<K, V> Deref for SortedMap<K, V> {
    type Target = [(K, V)];

    fn deref(&self) -> &[(K, V)] {
        &self.0
    }
}

impl<K: Debug, V: Debug> Debug for SortedMap<K, V> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.debug_map().entries(self.iter().map(|(key, value)| (key, value))).finish()
    }
}

/// A set as a list in ascending order.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SortedSet<T>(Vec<T>);

impl<T: Ord> SortedSet<T> {
    /// Returns true if the set has this item.
    pub fn contains<Q: Ord + ?Sized>(&self, item: &Q) -> bool
    where
        T: Borrow<Q>,
    {
        self.0.binary_search_by(|own| own.borrow().cmp(item)).is_ok()
    }

    /// Adds an item. Returns true if it is new.
    pub fn insert(&mut self, item: T) -> bool {
        let Err(position) = self.0.binary_search(&item) else { return false };
        self.0.insert(position, item);
        true
    }

    /// Removes an item. Returns true if it was there.
    pub fn remove(&mut self, item: &T) -> bool {
        let Ok(position) = self.0.binary_search(item) else { return false };
        self.0.remove(position);
        true
    }

    /// Removes the items below this one.
    pub fn remove_below(&mut self, lowest: &T) {
        self.0.drain(..self.0.partition_point(|own| own < lowest));
    }

    /// Returns the highest item that is not above this one.
    pub fn highest_up_to(&self, limit: &T) -> Option<&T> {
        self.0[..self.0.partition_point(|own| own <= limit)].last()
    }
}

impl<T> Default for SortedSet<T> {
    fn default() -> Self {
        SortedSet(Vec::new())
    }
}

impl<T: Ord> Extend<T> for SortedSet<T> {
    fn extend<I: IntoIterator<Item = T>>(&mut self, items: I) {
        for item in items {
            self.insert(item);
        }
    }
}

impl<T: Ord> FromIterator<T> for SortedSet<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        let mut set = SortedSet::default();
        set.extend(items);
        set
    }
}

impl<T> Deref for SortedSet<T> {
    type Target = [T];

    fn deref(&self) -> &[T] {
        &self.0
    }
}

impl<T: Debug> Debug for SortedSet<T> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.debug_set().entries(self.iter()).finish()
    }
}

/// Sorts a list in ascending order.
pub fn sort<T: Ord>(items: &mut [T]) {
    sort_by(items, T::cmp);
}

/// Sorts a list by a key. Items with equal keys keep their order.
pub fn sort_by_key<T, K: Ord>(items: &mut [T], key: impl Fn(&T) -> K) {
    sort_by(items, |one, other| key(one).cmp(&key(other)));
}

/// Sorts a list by a comparison. Equal items keep their order.
pub fn sort_by<T>(items: &mut [T], compare: impl Fn(&T, &T) -> Ordering) {
    let compare_at = |one: usize, other: usize| compare(&items[one], &items[other]);
    for (position, other) in swaps(items.len(), &compare_at).iter().enumerate() {
        items.swap(position, *other);
    }
}

/// Returns the swaps that sort a list: for each position in turn, the one to swap it with. The function is not generic,
/// so all sorts share its code.
fn swaps(count: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let is_sorted = (1..count).all(|position| compare(position - 1, position).is_le());
    if is_sorted {
        return Vec::new();
    }

    // `sources[i]` is the position of the item that belongs at `i`. Breaking ties by position makes the sort stable.
    let mut sources: Vec<usize> = (0..count).collect();
    sources.sort_unstable_by(|one, other| compare(*one, *other).then(one.cmp(other)));

    // The swap at an earlier position `p` has moved its item to `sources[p]`, so follow the item there.
    // For [c, a, b], the sources [1, 2, 0] become the swaps [1, 2, 2].
    for position in 0..count {
        while sources[position] < position {
            sources[position] = sources[sources[position]];
        }
    }
    sources
}

#[cfg(test)]
mod tests {
    use alloc::collections::{BTreeMap, BTreeSet};

    use super::*;

    fn numbers(seed: u64, below: u64) -> impl Iterator<Item = u64> {
        let next = |n: &u64| Some(n.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1));
        core::iter::successors(Some(seed), next).skip(2).map(move |n| (n >> 33) % below)
    }

    #[test]
    fn the_sort_agrees_with_the_stable_sort_of_the_library() {
        for count in 0..200 {
            let mut ours: Vec<_> = numbers(count as u64, 20).zip(0..count).collect();
            let mut theirs = ours.clone();
            sort_by_key(&mut ours, |(key, _)| *key);
            theirs.sort_by_key(|(key, _)| *key);
            assert_eq!(ours, theirs);
        }
    }

    #[test]
    fn the_map_agrees_with_a_b_tree() {
        let (mut ours, mut theirs) = (SortedMap::new(), BTreeMap::new());
        for (n, (key, action)) in numbers(1, 30).zip(numbers(2, 6)).take(2_000).enumerate() {
            match action {
                0 | 1 => assert_eq!(ours.insert(key, n), theirs.insert(key, n)),
                2 => assert_eq!(ours.get_or_default(key), theirs.entry(key).or_default()),
                3 => assert_eq!(ours.remove(&key), theirs.remove(&key)),
                4 => assert_eq!(ours.pop_first(), theirs.pop_first()),
                _ => assert_eq!(ours.get(&key), theirs.get(&key)),
            }
            assert_eq!(alloc::format!("{ours:?}"), alloc::format!("{theirs:?}"));
        }
    }

    #[test]
    fn the_set_agrees_with_a_b_tree() {
        let (mut ours, mut theirs) = (SortedSet::default(), BTreeSet::new());
        for (item, action) in numbers(3, 30).zip(numbers(4, 8)).take(2_000) {
            match action {
                0 => assert_eq!(ours.remove(&item), theirs.remove(&item)),
                1 => assert_eq!(ours.contains(&item), theirs.contains(&item)),
                2 => assert_eq!(ours.highest_up_to(&item), theirs.range(..=item).next_back()),
                3 => {
                    ours.remove_below(&item);
                    theirs = theirs.split_off(&item);
                }
                _ => assert_eq!(ours.insert(item), theirs.insert(item)),
            }
            assert_eq!(alloc::format!("{ours:?}"), alloc::format!("{theirs:?}"));
        }
    }
}

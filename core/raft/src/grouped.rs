//! The list in which [`Chunked`](crate::Chunked) keeps its chunks.
//!
//! A long log has many chunks, and cloning a `Vec` would touch each of them. This list stores them in groups that
//! clones share. Like the log, it can be truncated (§5.3) and drop its start (§7).
//!
//! An item's *index* counts from the first item of the list. Its *offset* also counts the removed items that the first
//! group still holds.

use alloc::sync::Arc;
use alloc::vec::Vec;

/// The number of items that share one allocation.
const GROUP_LEN: usize = 32;

/// A list whose full groups of items are shared between its clones.
#[derive(Clone, Debug)]
pub(crate) struct GroupedList<T> {
    /// Full groups.
    sealed: Vec<Arc<[T]>>,
    /// The last items, fewer than [`GROUP_LEN`].
    open: Vec<T>,
    /// The number of removed items that the first group still holds. A group is freed only as a whole.
    forgotten: usize,
}

impl<T> Default for GroupedList<T> {
    fn default() -> Self {
        GroupedList { sealed: Vec::new(), open: Vec::new(), forgotten: 0 }
    }
}

impl<T> GroupedList<T> {
    /// Returns the offset of the first item in `open`.
    fn open_start(&self) -> usize {
        self.sealed.len() * GROUP_LEN
    }

    pub(crate) fn len(&self) -> usize {
        self.open_start() + self.open.len() - self.forgotten
    }

    pub(crate) fn get(&self, index: usize) -> Option<&T> {
        let offset = index + self.forgotten;
        match self.sealed.get(offset / GROUP_LEN) {
            Some(group) => group.get(offset % GROUP_LEN),
            None => self.open.get(offset - self.open_start()),
        }
    }

    pub(crate) fn last(&self) -> Option<&T> {
        self.open.last().or_else(|| self.sealed.last()?.last())
    }

    /// Returns the number of leading items for which a condition is true.
    pub(crate) fn partition_point(&self, is_before: impl Fn(&T) -> bool) -> usize {
        // The point is in the last group whose first item meets the condition.
        let offset = if self.open.first().is_some_and(&is_before) {
            self.open_start() + self.open.partition_point(&is_before)
        } else {
            let next_group = self.sealed.partition_point(|group| group.first().is_some_and(&is_before));
            let Some(group) = next_group.checked_sub(1) else { return 0 };
            group * GROUP_LEN + self.sealed[group].partition_point(&is_before)
        };
        offset.saturating_sub(self.forgotten)
    }
}

impl<T: Clone> GroupedList<T> {
    pub(crate) fn get_mut(&mut self, index: usize) -> Option<&mut T> {
        let offset = index + self.forgotten;
        let open_start = self.open_start();
        match self.sealed.get_mut(offset / GROUP_LEN) {
            Some(group) => Arc::make_mut(group).get_mut(offset % GROUP_LEN),
            None => self.open.get_mut(offset - open_start),
        }
    }

    pub(crate) fn push(&mut self, item: T) {
        self.open.push(item);
        if self.open.len() == GROUP_LEN {
            self.sealed.push(self.open.drain(..).collect());
        }
    }

    pub(crate) fn truncate(&mut self, len: usize) {
        let end = (len + self.forgotten).min(self.open_start() + self.open.len());
        match end.checked_sub(self.open_start()) {
            Some(open_len) => self.open.truncate(open_len),
            // The list now ends in a sealed group, whose remaining items become the open ones.
            None => {
                self.open = self.sealed[end / GROUP_LEN][..end % GROUP_LEN].to_vec();
                self.sealed.truncate(end / GROUP_LEN);
            }
        }
    }

    /// Removes a number of items from the front.
    pub(crate) fn forget(&mut self, count: usize) {
        self.forgotten += count.min(self.len());

        let unused_groups = (self.forgotten / GROUP_LEN).min(self.sealed.len());
        self.sealed.drain(..unused_groups);
        self.forgotten -= unused_groups * GROUP_LEN;

        if self.sealed.is_empty() {
            self.open.drain(..self.forgotten);
            self.forgotten = 0;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_is_a_list() {
        let mut plain: Vec<usize> = Vec::new();
        let mut list = GroupedList::default();
        for n in 0..3_000 {
            if n % 97 == 0 {
                let keep = plain.len() - plain.len() * (n % 5) / 9;
                plain.truncate(keep);
                list.truncate(keep);
            }
            if n % 61 == 0 {
                let forgotten = plain.len() * (n % 3) / 17;
                plain.drain(..forgotten);
                list.forget(forgotten);
            }
            for m in 0..n % 7 {
                plain.push(n * 10 + m);
                list.push(n * 10 + m);
            }
            assert_eq!((list.len(), list.last()), (plain.len(), plain.last()));
            let offset = plain.len() * (n % 13) / 12;
            assert_eq!(list.get(offset), plain.get(offset));
            let wanted = plain.get(offset).copied().unwrap_or(usize::MAX);
            assert_eq!(list.partition_point(|item| *item <= wanted), plain.partition_point(|item| *item <= wanted));
            assert_eq!(list.get_mut(offset), plain.get_mut(offset));
        }
        assert!(plain.len() > 4 * GROUP_LEN);
    }
}

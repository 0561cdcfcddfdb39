//! The list in which [`Chunked`](crate::Chunked) keeps its chunks.
//!
//! A long log has many chunks, and cloning a `Vec` would touch each of them. This list stores them in groups that
//! clones share. Like the log, it can be truncated (§5.3) and drop its start (§7).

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
    pub(crate) fn len(&self) -> usize {
        self.sealed.len() * GROUP_LEN + self.open.len() - self.forgotten
    }

    pub(crate) fn get(&self, number: usize) -> Option<&T> {
        let offset = number + self.forgotten;
        match self.sealed.get(offset / GROUP_LEN) {
            Some(group) => group.get(offset % GROUP_LEN),
            None => self.open.get(offset - self.sealed.len() * GROUP_LEN),
        }
    }

    pub(crate) fn last(&self) -> Option<&T> {
        self.open.last().or_else(|| self.sealed.last()?.last())
    }

    /// Returns the number of leading items for which a condition is true.
    pub(crate) fn partition_point(&self, before: impl Fn(&T) -> bool) -> usize {
        let inside = |items: &[T]| items.partition_point(&before);
        let offset = match self.open.first() {
            Some(first) if before(first) => self.sealed.len() * GROUP_LEN + inside(&self.open),
            _ => {
                let next = self.sealed.partition_point(|group| group.first().is_some_and(&before));
                let Some(last) = next.checked_sub(1) else { return 0 };
                last * GROUP_LEN + inside(&self.sealed[last])
            }
        };
        offset.saturating_sub(self.forgotten)
    }
}

impl<T: Clone> GroupedList<T> {
    pub(crate) fn get_mut(&mut self, number: usize) -> Option<&mut T> {
        let offset = number + self.forgotten;
        let sealed = self.sealed.len() * GROUP_LEN;
        match self.sealed.get_mut(offset / GROUP_LEN) {
            Some(group) => Arc::make_mut(group).get_mut(offset % GROUP_LEN),
            None => self.open.get_mut(offset - sealed),
        }
    }

    pub(crate) fn push(&mut self, item: T) {
        self.open.push(item);
        if self.open.len() == GROUP_LEN {
            self.sealed.push(self.open.drain(..).collect());
        }
    }

    pub(crate) fn truncate(&mut self, len: usize) {
        let end = (len + self.forgotten).min(self.sealed.len() * GROUP_LEN + self.open.len());
        match end.checked_sub(self.sealed.len() * GROUP_LEN) {
            Some(open) => self.open.truncate(open),
            None => {
                self.open = self.sealed[end / GROUP_LEN][..end % GROUP_LEN].to_vec();
                self.sealed.truncate(end / GROUP_LEN);
            }
        }
    }

    /// Removes a number of items from the front.
    pub(crate) fn forget(&mut self, items: usize) {
        self.forgotten += items.min(self.len());
        let whole = (self.forgotten / GROUP_LEN).min(self.sealed.len());
        self.sealed.drain(..whole);
        self.forgotten -= whole * GROUP_LEN;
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

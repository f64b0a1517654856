//! A list of the newest items, by index.

use std::collections::VecDeque;

/// The maximum number of items in each list of recent entries. Older ones are forgotten, and
/// a check that needs them is undecided.
pub const MAX_REMEMBERED: usize = 65_536;

/// Up to [`MAX_REMEMBERED`] items with consecutive indexes.
#[derive(Clone, Debug)]
pub(super) struct RecentItems<T> {
    /// The index before the first item.
    base: u64,
    /// The last index that was dropped for lack of room, unless it has been removed since.
    forgotten: u64,
    items: VecDeque<T>,
}

impl<T> Default for RecentItems<T> {
    fn default() -> Self {
        Self {
            base: 0,
            forgotten: 0,
            items: VecDeque::new(),
        }
    }
}

impl<T> RecentItems<T> {
    /// The index before the first item.
    pub(super) fn base(&self) -> u64 {
        self.base
    }

    /// The index of the last item; the base if there is none.
    pub(super) fn last(&self) -> u64 {
        self.base + self.items.len() as u64
    }

    /// Whether the item at an index was dropped for lack of room.
    pub(super) fn has_forgotten(&self, index: u64) -> bool {
        (1..=self.forgotten).contains(&index)
    }

    pub(super) fn get(&self, index: u64) -> Option<&T> {
        let offset = index.checked_sub(self.base + 1)?;
        self.items.get(usize::try_from(offset).ok()?)
    }

    /// The index of the last item that meets a condition; the base if there is none. The items
    /// that meet it have to come first.
    pub(super) fn last_where(&self, condition: impl FnMut(&T) -> bool) -> u64 {
        self.base + self.items.partition_point(condition) as u64
    }

    /// Appends an item. Returns the oldest item if it had to be dropped.
    pub(super) fn push(&mut self, item: T) -> Option<T> {
        let is_full = self.items.len() >= MAX_REMEMBERED;
        let oldest = is_full.then(|| self.items.pop_front()).flatten();
        if oldest.is_some() {
            self.base += 1;
            self.forgotten = self.base;
        }
        self.items.push_back(item);
        oldest
    }

    /// Removes the items from `index` on, which has to be greater than the base.
    pub(super) fn truncate(&mut self, index: u64) {
        let kept = index.saturating_sub(self.base + 1);
        self.items
            .truncate(usize::try_from(kept).unwrap_or(usize::MAX));
    }

    /// Removes the items before `index`, which has to be greater than the base.
    pub(super) fn drop_before(&mut self, index: u64) {
        let dropped = usize::try_from(index - self.base - 1).unwrap_or(usize::MAX);
        self.items.drain(..dropped.min(self.items.len()));
        self.base = index - 1;
        self.forgotten = 0;
    }

    /// Removes all items. The next one will have the index `base + 1`.
    pub(super) fn reset(&mut self, base: u64) {
        self.base = base;
        self.forgotten = self.forgotten.min(base);
        self.items.clear();
    }
}

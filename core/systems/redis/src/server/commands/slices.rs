//! Places in lists, strings and sorted sets. They count from the end if they are negative.

use std::ops::Range;

/// The place of one element; `None` if there is none.
pub(super) fn place(length: usize, place: i64) -> Option<usize> {
    let place = from_start(length, place);
    let place = usize::try_from(place).ok();
    place.filter(|place| *place < length)
}

/// The elements from one place to another, both included.
pub(super) fn range(length: usize, first: i64, last: i64) -> Range<usize> {
    let first = usize::try_from(from_start(length, first)).unwrap_or(0);
    let end = usize::try_from(from_start(length, last).saturating_add(1))
        .unwrap_or(0)
        .min(length);
    first.min(end)..end
}

fn from_start(length: usize, place: i64) -> i64 {
    let length = i64::try_from(length).unwrap_or(i64::MAX);
    if place < 0 {
        length.saturating_add(place)
    } else {
        place
    }
}

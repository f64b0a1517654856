//! When each part of a lecture is planned to begin.

use std::ops::Range;

/// The longest lecture, in seconds.
const MAX_SECONDS: u64 = 24 * 60 * 60;

/// How long a part takes, in seconds.
#[derive(Clone, Copy, Debug)]
pub(super) enum Length {
    /// The length that the author has given.
    Fixed(u32),
    /// The length that a part of this kind usually has.
    Usual(u32),
}

/// The planned times of the parts. If the lecture has a `total` length, the usual lengths are scaled to fill it.
pub(super) fn schedule(lengths: &[Length], total: Option<u32>) -> Result<Vec<Range<u32>>, String> {
    let sums = lengths.iter().scan((0, 0), |(fixed, usual), length| {
        match *length {
            Length::Fixed(seconds) => *fixed += u64::from(seconds),
            Length::Usual(seconds) => *usual += u64::from(seconds),
        }
        Some((*fixed, *usual))
    });
    let (all_fixed, all_usual): (u64, u64) = sums.clone().last().unwrap_or_default();
    let whole = total.map_or(all_fixed + all_usual, u64::from);
    if whole > MAX_SECONDS {
        return Err("a lecture can last at most 24 hours".to_owned());
    }
    let Some(rest) = whole.checked_sub(all_fixed) else {
        let minutes = all_fixed.div_ceil(60);
        return Err(format!(
            "the times in the headings add up to {minutes} minutes, which is more than the lecture has"
        ));
    };
    let mut start = 0;
    let ranges = sums.map(|(fixed, usual)| {
        let end = u32::try_from(fixed + usual * rest / all_usual.max(1)).unwrap_or(u32::MAX);
        std::mem::replace(&mut start, end)..end
    });
    Ok(ranges.collect())
}

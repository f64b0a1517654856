//! Reads the date of a hand-in, as far as that is needed to put two of them in order.

use std::cmp::Ordering;

use crate::review::without_accents;

/// How the names of the months begin, in the languages of the app and in Dutch.
const MONTHS: [&str; 12] = [
    "jan ene",
    "feb fev",
    "mar maa mrt",
    "apr abr avr",
    "may mai mei",
    "jun juin",
    "jul juil",
    "aug ago aou",
    "sep set",
    "oct okt out",
    "nov",
    "dec dez dic",
];

/// The longest text that can be a date.
const MAX_DATE_BYTES: usize = 64;

/// The year, month, day, hour, minute and second.
pub(crate) type Date = [u32; 6];

/// Reads a date. Returns `None` for any other text, and for `1/2/2026`, which can be in January or in February.
pub(super) fn read(text: &str) -> Option<Date> {
    of_rows(&[vec![text]])[0]
}

/// The first date among the cells of each row. One such as `1/15/2026` settles the order of day and month for all.
pub(super) fn of_rows(rows: &[Vec<&str>]) -> Vec<Option<Date>> {
    let [day_first, month_first] = [false, true].map(|order| {
        Vec::from_iter(
            rows.iter()
                .map(|cells| cells.iter().find_map(|cell| in_order(cell, order))),
        )
    });
    match day_first
        .iter()
        .flatten()
        .count()
        .cmp(&month_first.iter().flatten().count())
    {
        Ordering::Greater => day_first,
        Ordering::Less => month_first,
        Ordering::Equal => day_first
            .into_iter()
            .zip(month_first)
            .map(|(one, other)| if one == other { one } else { None })
            .collect(),
    }
}

fn in_order(text: &str, is_month_first: bool) -> Option<Date> {
    if text.len() > MAX_DATE_BYTES || !text.contains("20") {
        return None;
    }
    let small = without_accents(&text.to_lowercase());
    let numbers: Vec<&str> = small
        .split(|sign: char| !sign.is_ascii_digit())
        .filter(|digits| !digits.is_empty())
        .collect();
    let values: Vec<u32> = numbers
        .iter()
        .map(|digits| digits.parse().ok())
        .collect::<Option<_>>()?;
    let words = || small.split(|sign: char| !sign.is_alphabetic());
    let month_of = |word: &str| {
        (1..)
            .zip(MONTHS)
            .find(|(_, starts)| starts.split(' ').any(|start| word.starts_with(start)))
    };
    // The name of a weekday, such as `mardi`, comes before that of the month.
    let named = words().rev().find_map(month_of).map(|(month, _)| month);
    let (year, month, day) = match (named, &values[..]) {
        (Some(month), &[day, year, ..]) => (year, month, day),
        (None, &[month @ 0..2000, day, year, ..]) if is_month_first && small.contains('/') => {
            (year, month, day)
        }
        (None, &[year @ 2000..2100, month, day, ..] | &[day, month, year, ..]) => {
            (year, month, day)
        }
        _ => return None,
    };
    let used = if named.is_some() { 2 } else { 3 };
    let part = |at: usize| values.get(used + at).copied().unwrap_or(0);
    // The name of a file cannot contain a colon, so 9:15 becomes `915`.
    let is_joined = numbers.get(used).is_some_and(|digits| digits.len() > 2);
    let (hour, minute, second) = if is_joined {
        (part(0) / 100, part(0) % 100, 0)
    } else {
        (part(0), part(1), part(2))
    };
    let has_mark = |marks: &str| {
        words().any(|word| {
            marks
                .split(' ')
                .any(|mark| word == mark || !mark.is_ascii() && word.contains(mark))
        })
    };
    // Spanish has `a. m.` and `p. m.`.
    let is_morning = has_mark("am 午前 上午") || has_mark("a") && has_mark("m");
    let half = if has_mark("pm p 午後 下午") {
        Some(12)
    } else {
        is_morning.then_some(0)
    };
    let is_valid =
        (2000..2100).contains(&year) && (1..=12).contains(&month) && (1..=31).contains(&day);
    is_valid.then(|| {
        [
            year,
            month,
            day,
            half.map_or(hour, |start| hour % 12 + start),
            minute,
            second,
        ]
    })
}

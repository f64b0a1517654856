//! Times, with their units and the signs within their digits.

use glassraft_base::text::parse_decimal;
use glassraft_base::{Micros, Wording, shorten, wording};

use super::words::{Spot, ambiguous, is_number, is_one_of, words};
use crate::timing::question::PRECISION_US;

/// The longest timeout or delay.
const MAX_TIME_US: Micros = 60_000_000;

/// The unit at the end of a list also belongs to the numbers that are at most this many times the last one.
const MAX_SPREAD: u128 = 10;

pub(super) const SECONDS: &str = "s sec second seconds";
pub(super) const MILLISECONDS: &str = "ms msec millisecond milliseconds";

/// Whether a space may belong to a number, as in `1 200, 1 500`.
fn has_spaced_digits(clause: &str) -> bool {
    let has_digits = |word: &str, count| word.len() == count && word.parse::<u16>().is_ok();
    let all = words(clause);
    let groups = all.windows(3).filter(|three| {
        !is_one_of(three[0], "node server process - > –")
            && has_digits(three[1], 1)
            && has_digits(three[2], 3)
    });
    // Among numbers that only spaces separate, a single pair is more likely two timeouts.
    groups.count() > usize::from(!clause.contains([',', '\u{a0}', '\u{2009}', '\u{202f}']))
}

/// The clause with a point for each decimal comma. It is refused if a comma or a space may or may not be part of a number.
pub(super) fn with_decimal_points(clause: &str) -> Result<String, Wording> {
    let is_numeric = |sign: char| sign.is_ascii_digit() || ",.".contains(sign);
    let mut plain = String::new();
    let mut pairs = 0;
    let mut is_unclear = has_spaced_digits(clause);
    for piece in clause.split_inclusive(|sign| !is_numeric(sign)) {
        let digits = piece.trim_end_matches(|sign: char| !sign.is_ascii_digit());
        if let [left, right] = digits.split(',').collect::<Vec<_>>()[..]
            && !left.is_empty()
            && !digits.contains('.')
            && !plain.ends_with(char::is_alphabetic)
        {
            if right.len() == 1 || left == "0" || (left.len(), right.len()) == (1, 2) {
                plain += &piece.replacen(',', ".", 1);
                continue;
            }
            pairs += 1;
            is_unclear |= left.len() == 1 || right.len() < left.len() || right.starts_with('0');
        }
        plain += piece;
    }
    if is_unclear || pairs > 1 {
        return Err(wording!(
            "“{text}” cannot be read, because a comma or a space may be part of a number. Write numbers like 1200 and 7.5, with a space after each comma between them.",
            text = shorten(clause, 40)
        ));
    }
    Ok(plain)
}

/// The time that a word gives, if it is a number.
pub(super) fn time(spot: Spot<'_>) -> Result<Option<Micros>, Wording> {
    let word = spot.near(0);
    let Some(as_ms) = parse_decimal(word, 1_000) else {
        return Ok(None);
    };
    let is_range = spot.has(1, "- – ~ to") && is_number(spot.near(2))
        || spot.has(1, MILLISECONDS) && spot.has(2, "- – ~ to") && is_number(spot.near(3))
        || spot.has(-1, "between");
    if is_range {
        return Err(range());
    }
    let mut last = spot;
    while is_number(last.beyond(1, ", and").near(0)) {
        last = last.beyond(1, ", and");
    }
    let is_seconds = last.has(1, SECONDS)
        && parse_decimal(last.near(0), 1_000).is_some_and(|end| as_ms / MAX_SPREAD <= end);
    if !is_seconds
        && !last.has(1, MILLISECONDS)
        && spot.all.iter().any(|other| is_one_of(other, SECONDS))
    {
        return Err(unclear_unit(word));
    }
    // Many countries write 1500 as `1.500`.
    if let Some((thousands, rest)) = word.trim_end_matches('.').split_once('.')
        && !is_seconds
        && rest.len() == 3
        && thousands
            .parse()
            .is_ok_and(|count: u8| (1..=60).contains(&count))
    {
        let fraction = word
            .trim_end_matches('.')
            .trim_end_matches('0')
            .trim_end_matches('.');
        return Err(ambiguous(&[
            format!("{thousands}{rest}"),
            fraction.to_owned(),
        ]));
    }
    let us = parse_decimal(word, if is_seconds { 1_000_000 } else { 1_000 });
    checked(us.unwrap_or(u128::MAX), word).map(Some)
}

pub(super) fn range() -> Wording {
    wording!(
        "A range leaves the answer to chance. Give the exact times instead, as in “timeouts 160 190 240; delay 15”."
    )
}

pub(super) fn unclear_unit(text: &str) -> Wording {
    wording!(
        "The unit of “{text}” is unclear. Write “s” or “ms” after each time.",
        text = shorten(text, 40)
    )
}

fn checked(us: u128, text: &str) -> Result<Micros, Wording> {
    let fits = |time: &Micros| *time <= MAX_TIME_US && time.is_multiple_of(PRECISION_US);
    us.try_into()
        .ok()
        .filter(fits)
        .ok_or_else(|| out_of_range(text))
}

pub(super) fn out_of_range(text: &str) -> Wording {
    wording!(
        "“{text}” is out of range. Times go up to 60 s in steps of 0.1 ms, and only a delay can be less than 1 ms.",
        text = shorten(text, 20)
    )
}

//! Times and shares. Measured times are in milliseconds, so that a column can be compared at a glance.

use glassraft_base::Micros;
use glassraft_experiments::Span;

use crate::texts::{common, experiment, numbers};

fn number(us: Micros) -> String {
    let whole = numbers::grouped(us / 1_000);
    match format!("{:03}", us % 1_000).trim_end_matches('0') {
        "" => whole,
        rest => format!("{whole}{}{rest}", common::decimal_point()),
    }
}

/// A time to the microsecond.
pub fn exact_time(us: Micros) -> String {
    common::milliseconds(number(us)).text()
}

/// The time after which a trial is given up. Whole seconds keep the table narrow enough for a projector.
pub(super) fn time_limit(us: Micros) -> String {
    if us.is_multiple_of(1_000_000) {
        common::seconds(numbers::grouped(us / 1_000_000)).text()
    } else {
        exact_time(us)
    }
}

/// A time with about three digits.
pub fn rounded_time(us: Micros) -> String {
    let unit_us = match us {
        0..1_000 => 1,
        1_000..100_000 => 100,
        _ => 1_000,
    };
    exact_time((us + unit_us / 2) / unit_us * unit_us)
}

/// A range with both ends, even if they are equal, as the paper writes its timeouts.
pub(super) fn range(span: Span) -> String {
    common::milliseconds(format!("{}–{}", number(span.min_us), number(span.max_us))).text()
}

pub(super) fn time_or_range(span: Span) -> String {
    if span.min_us == span.max_us {
        exact_time(span.min_us)
    } else {
        range(span)
    }
}

/// A share, which is 0 % only for none and 100 % only for all.
pub fn percent(part: u32, whole: u32) -> String {
    let share = 100.0 * f64::from(part) / f64::from(whole.max(1));
    let digits = match share {
        _ if share.fract() == 0.0 => 0,
        0.1..=99.9 => 1,
        _ => 2,
    };
    experiment::percent(numbers::decimal(share, digits)).text()
}

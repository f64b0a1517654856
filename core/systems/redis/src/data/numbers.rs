//! Numbers as Redis reads and writes them.

/// A whole number: without a plus sign, blanks or leading zeros.
pub(crate) fn parse(text: &[u8]) -> Option<i64> {
    let text = std::str::from_utf8(text).ok()?;
    let number: i64 = text.parse().ok()?;
    (number.to_string() == text).then_some(number)
}

/// A number with decimals, or `inf`.
pub(crate) fn parse_float(text: &[u8]) -> Option<f64> {
    let number: f64 = std::str::from_utf8(text).ok()?.parse().ok()?;
    (!number.is_nan()).then_some(number)
}

/// The result of adding decimals. Redis adds with more digits than it shows, and we show fewer than we add
/// with, so that 0.1 and 0.2 are 0.3 in both.
pub(crate) fn sum_text(sum: f64) -> String {
    let rounded: f64 = format!("{sum:.14e}").parse().unwrap_or(sum);
    rounded.to_string()
}

/// A score. Redis shows 17 digits of it, so 1.1 is `1.1000000000000001`.
pub(crate) fn score_text(score: f64) -> String {
    const DIGITS: i32 = 17;
    // Up to here, every whole number is exact, and Redis writes it without an exponent.
    const MAX_WHOLE: f64 = 4_503_599_627_370_496.0;
    if score.is_infinite() || score.fract() == 0.0 && score.abs() < MAX_WHOLE {
        // A negative zero keeps its sign, and so does an infinite score.
        return score.to_string();
    }
    let text = format!("{score:.16e}");
    let (digits, power) = text.split_once('e').unwrap_or((&text, "0"));
    let exponent: i32 = power.parse().unwrap_or_default();
    let trimmed = |number: &str| {
        if number.contains('.') {
            number
                .trim_end_matches('0')
                .trim_end_matches('.')
                .to_owned()
        } else {
            number.to_owned()
        }
    };
    if (-4..DIGITS).contains(&exponent) {
        let decimals = usize::try_from(DIGITS - 1 - exponent).unwrap_or_default();
        return trimmed(&format!("{score:.decimals$}"));
    }
    let sign = if exponent < 0 { '-' } else { '+' };
    format!("{}e{sign}{:02}", trimmed(digits), exponent.abs())
}

//! Durations with their units.

use glassraft_base::Micros;

use super::common;

/// A duration as one reads it aloud: `1.9 s`, `45 ms`.
pub fn duration(us: Micros) -> String {
    let text = match us {
        0..1_000 => common::microseconds(us),
        1_000..1_000_000 => common::milliseconds(rounded(us, 1_000)),
        _ => common::seconds(rounded(us, 1_000_000)),
    };
    text.text()
}

/// The number of units in a duration, with a digit after the point if there are less than ten.
fn rounded(us: Micros, unit_us: Micros) -> String {
    let tenths = (10 * us + unit_us / 2) / unit_us;
    match (tenths / 10, tenths % 10) {
        (whole @ 0..10, rest @ 1..) => format!("{whole}{}{rest}", common::decimal_point()),
        (whole, rest) => (whole + rest / 5).to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_are_rounded() {
        let read = [1_888_755, 45_300, 1_500, 40, 2_000_000, 59_960_000].map(duration);
        assert_eq!(read, ["1.9 s", "45 ms", "1.5 ms", "40 µs", "2 s", "60 s"]);
    }
}

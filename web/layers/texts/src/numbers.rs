//! Numbers as the language writes them.

use glassraft_base::Micros;

use super::common;

/// Seconds with up to 6 digits after the point.
pub fn seconds(at: Micros, digits: usize) -> String {
    let whole = grouped(at / 1_000_000);
    let point = common::decimal_point();
    let rest = format!("{:06}", at % 1_000_000);
    format!("{whole}{point}{}", &rest[..digits.min(6)])
}

/// A number, rounded to `digits` decimal places.
pub fn decimal(number: f64, digits: usize) -> String {
    format!("{number:.digits$}").replace('.', common::decimal_point())
}

/// A number in groups of three digits.
pub fn grouped(number: u64) -> String {
    match number {
        0..1_000 => number.to_string(),
        _ => common::grouped(number).text(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn negative_and_huge_numbers_keep_their_digits() {
        for ttl in [-5, i64::MIN, i64::MAX] {
            let text = crate::panel::lease_grant(ttl).text();
            assert!(text.contains(&ttl.to_string()), "{text}");
        }
    }

    #[test]
    fn numbers_are_grouped() {
        assert_eq!(grouped(0), "0");
        assert_eq!(grouped(1_204), "1\u{202f}204");
        assert_eq!(grouped(123_456_789), "123\u{202f}456\u{202f}789");
        assert_eq!(seconds(8_412_345, 3), "8.412");
    }
}

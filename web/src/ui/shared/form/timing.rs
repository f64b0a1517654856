//! Timeouts, their spread, delay and loss, in milliseconds and per cent. A value may also have its unit.

use glassraft_base::Micros;
use glassraft_console::notation;
use glassraft_world::DurationRange;

const MILLION: u64 = 1_000_000;

/// The limits of the fields, which keep the longest timeout below the simulation's limit of an hour. The fields' hints repeat them.
const MAX_TIME_US: Micros = 60_000_000;
const MAX_SPREAD_PPM: u64 = 10 * MILLION;

pub(super) fn milliseconds(us: Micros) -> String {
    (us as f64 / 1_000.0).to_string()
}

pub(super) fn percent(ppm: u32) -> String {
    (f64::from(ppm) / 10_000.0).to_string()
}

pub(super) fn span(min_us: Micros, max_us: Micros) -> String {
    let mut ends = vec![milliseconds(min_us), milliseconds(max_us)];
    ends.dedup();
    ends.join("..")
}

/// By how many per cent the longest timeout exceeds the shortest.
pub(super) fn spread(range: DurationRange) -> String {
    let ppm = (range.max_us - range.min_us) * MILLION / range.min_us.max(1);
    percent(u32::try_from(ppm).unwrap_or(u32::MAX))
}

/// Adds the unit to a bare number, and removes the blank before any other.
fn with_unit(text: &str, unit: &str) -> String {
    let number = text.trim_end_matches(|letter: char| !letter.is_ascii_digit());
    match text[number.len()..].trim() {
        "" => format!("{}{unit}", number.trim()),
        own => format!("{}{own}", number.trim()),
    }
}

pub(super) fn read_timeout_us(text: &str) -> Option<Micros> {
    notation::parse_time_us(&with_unit(text, "ms")).filter(|us| (1_000..=MAX_TIME_US).contains(us))
}

/// Parses a spread in per cent, and returns the range of timeouts that begins at `min_us`.
pub(super) fn read_spread(text: &str, min_us: Micros) -> Option<DurationRange> {
    let ppm = u64::from(notation::parse_ppm(&with_unit(text, "%"))?);
    let max_us = min_us + min_us * ppm / MILLION;
    (ppm <= MAX_SPREAD_PPM).then_some(DurationRange { min_us, max_us })
}

pub(super) fn read_delay(text: &str) -> Option<DurationRange> {
    let dotted = text.replace(['-', '–'], "..");
    let ends: Vec<&str> = dotted.split("..").map(str::trim).collect();
    let range = notation::parse_range(&with_unit(&ends.join(".."), "ms"))?;
    (range.min_us > 0 && range.max_us <= MAX_TIME_US).then_some(range)
}

pub(super) fn read_loss_ppm(text: &str) -> Option<u32> {
    notation::parse_ppm(&with_unit(text, "%")).filter(|ppm| u64::from(*ppm) <= MILLION)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_are_read_with_or_without_their_unit() {
        assert_eq!(
            ["150", "150 ms", "0.15s"].map(read_timeout_us),
            [Some(150_000); 3]
        );
        let range = read_spread("50 %", 40_000).expect("it is valid");
        assert_eq!(
            (spread(range), span(range.min_us, range.max_us)),
            ("50".into(), "40..60".into())
        );
        assert_eq!(
            ["40..60", "40 - 60 ms", "40ms..60ms"].map(read_delay),
            [Some(range); 3]
        );
        assert_eq!(read_loss_ppm("0.5"), Some(5_000));
    }

    #[test]
    fn anything_else_is_refused() {
        for text in ["", "soon", "-5", "1 50", "1,5", "60001", "9..1", "5 ticks"] {
            assert_eq!(
                (read_timeout_us(text), read_loss_ppm(text)),
                (None, None),
                "{text}"
            );
            assert_eq!(
                (read_delay(text), read_spread(text, 1_000)),
                (None, None),
                "{text}"
            );
        }
    }
}

//! How values are typed: `40ms`, `5%`, `10kB`.
//!
//! The app's forms show values in this notation and pass the user's input to the console, so
//! both accept the same. Everything is an integer; no floating-point number is involved.

use glassraft_base::text::{decimal_seconds, parse_decimal};
use glassraft_base::{Configuration, MAX_TIME_US, Micros, NodeId, ReadMode};
use glassraft_world::{DurationRange, Latency, LatencyShape};

/// A duration such as `40ms`, in the largest unit that needs no fraction.
#[must_use]
pub fn time(us: Micros) -> String {
    let units = [
        (60_000_000, "m"),
        (1_000_000, "s"),
        (1_000, "ms"),
        (1, "us"),
    ];
    in_largest_unit(us, &units).unwrap_or_else(|| "0ms".to_owned())
}

fn in_largest_unit(value: u64, units: &[(u64, &str)]) -> Option<String> {
    let (unit, name) = units
        .iter()
        .find(|(unit, _)| value > 0 && value.is_multiple_of(*unit))?;
    Some(format!("{}{name}", value / unit))
}

/// A range such as `40ms..120ms`, or one duration if both ends are equal.
#[must_use]
pub fn span(range: DurationRange) -> String {
    if range.min_us == range.max_us {
        time(range.min_us)
    } else {
        format!("{}..{}", time(range.min_us), time(range.max_us))
    }
}

/// The range of a latency, without its distribution.
#[must_use]
pub fn latency(latency: Latency) -> String {
    span(DurationRange {
        min_us: latency.min_us,
        max_us: latency.max_us,
    })
}

/// The distribution of a latency.
#[must_use]
pub fn shape(shape: LatencyShape) -> &'static str {
    match shape {
        LatencyShape::Even => "even",
        LatencyShape::Bell => "bell",
        LatencyShape::LongTail => "long-tail",
    }
}

/// Parts per million as a percentage, such as `5%` or `0.1%`.
#[must_use]
pub fn share(ppm: u32) -> String {
    let text = format!("{}.{:04}", ppm / 10_000, ppm % 10_000);
    format!("{}%", text.trim_end_matches('0').trim_end_matches('.'))
}

/// The drift of a clock, such as `+20%`.
#[must_use]
pub fn rate(ppm: i32) -> String {
    let sign = match ppm {
        0 => "",
        ..0 => "-",
        1.. => "+",
    };
    format!("{sign}{}", share(ppm.unsigned_abs()))
}

/// A size such as `1MiB` or `10kB`, in the largest unit that needs no fraction.
#[must_use]
pub fn size(bytes: u64) -> String {
    let units = [
        (1 << 30, "GiB"),
        (1_000_000_000, "GB"),
        (1 << 20, "MiB"),
        (1_000_000, "MB"),
        (1 << 10, "KiB"),
        (1_000, "kB"),
    ];
    in_largest_unit(bytes, &units).unwrap_or_else(|| format!("{bytes}B"))
}

/// A bandwidth such as `10kB/s`; 0 is `unlimited`.
#[must_use]
pub fn bandwidth(bytes_per_s: u32) -> String {
    match bytes_per_s {
        0 => "unlimited".to_owned(),
        bytes => format!("{}/s", size(bytes.into())),
    }
}

/// How a leader makes sure that a linearizable read is current.
#[must_use]
pub fn read_mode(mode: ReadMode) -> &'static str {
    match mode {
        ReadMode::ReadIndex => "read-index",
        ReadMode::Lease => "lease",
    }
}

/// Nodes, such as `n1 n2`.
#[must_use]
pub fn nodes(nodes: &[NodeId]) -> String {
    let names: Vec<String> = nodes.iter().map(NodeId::to_string).collect();
    names.join(" ")
}

/// The voters of a configuration: `n1 n2`, or `n1 n2 + n2 n3` with the old ones first.
pub(crate) fn members(configuration: &Configuration) -> String {
    match (&configuration.outgoing[..], &configuration.voters[..]) {
        ([], []) => "-".to_owned(),
        ([], voters) => nodes(voters),
        (old, new) => format!("{} + {}", nodes(old), nodes(new)),
    }
}

/// The groups of a partition, such as `n1 n2 | n3`.
#[must_use]
pub fn groups(groups: &[Vec<NodeId>]) -> String {
    let groups: Vec<String> = groups.iter().map(|group| nodes(group)).collect();
    groups.join(" | ")
}

/// The terms of a log: `1124`, `[9,10,10]` if a term has several digits, or `-` if it is empty.
#[must_use]
pub fn log(terms: &[u64]) -> String {
    let texts: Vec<String> = terms.iter().map(u64::to_string).collect();
    match terms.iter().max() {
        None => "-".to_owned(),
        Some(..=9) => texts.concat(),
        Some(_) => format!("[{}]", texts.join(",")),
    }
}

/// Parses the terms of a log, as [`log`] writes them. Terms with commas between them need no brackets.
pub(crate) fn parse_log(text: &str) -> Option<Vec<u64>> {
    let inside = text
        .strip_prefix('[')
        .and_then(|rest| rest.strip_suffix(']'));
    let terms: Option<Vec<u64>> = match inside.or(text.contains(',').then_some(text)) {
        Some("") => Some(Vec::new()),
        Some(list) => list
            .split(',')
            .map(|term| term.trim().parse().ok())
            .collect(),
        None if text == "-" => Some(Vec::new()),
        None => text
            .chars()
            .map(|digit| digit.to_digit(10).map(u64::from))
            .collect(),
    };
    terms.filter(|all| !all.contains(&0))
}

/// Seconds without trailing zeros: `1.5 s`.
pub(crate) fn short_seconds(us: Micros) -> String {
    format!("{} s", trimmed_seconds(us))
}

/// A time since the start of a run, as a condition shows it: `1.5s`.
pub(crate) fn run_time(us: Micros) -> String {
    format!("{}s", trimmed_seconds(us))
}

fn trimmed_seconds(us: Micros) -> String {
    let text = decimal_seconds(us);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// Parses a duration such as `40ms`, of a day at most.
pub fn parse_time_us(text: &str) -> Option<Micros> {
    parse_run_time_us(text).filter(|us| *us <= MAX_TIME_US)
}

/// Parses a time since the start of a run. A run may last longer than a day.
pub(crate) fn parse_run_time_us(text: &str) -> Option<Micros> {
    let (number, unit) = split_unit(text);
    let unit_us = match unit {
        "us" | "µs" | "μs" => 1,
        "ms" => 1_000,
        "s" => 1_000_000,
        "m" | "min" => 60_000_000,
        "h" => 3_600_000_000,
        _ => return None,
    };
    parse_scaled(number, unit_us)
}

/// Parses a duration as GNU `sleep` and `timeout` do: in seconds, or with a unit of one letter.
pub(crate) fn parse_gnu_time_us(text: &str) -> Option<Micros> {
    let (number, unit) = split_unit(text);
    let unit_us = match unit {
        "" | "s" => 1_000_000,
        "m" => 60_000_000,
        "h" => 3_600_000_000,
        "d" => 86_400_000_000,
        _ => return None,
    };
    parse_scaled(number, unit_us)
}

/// Parses a range such as `40ms..120ms` or `40..120ms`, or one duration for both ends.
#[must_use]
pub fn parse_range(text: &str) -> Option<DurationRange> {
    let Some((min, max)) = text.split_once("..") else {
        let us = parse_time_us(text)?;
        return Some(DurationRange {
            min_us: us,
            max_us: us,
        });
    };
    let max_us = parse_time_us(max)?;
    let (_, unit) = split_unit(max);
    let min_us = parse_time_us(min).or_else(|| parse_time_us(&format!("{min}{unit}")))?;
    (min_us <= max_us).then_some(DurationRange { min_us, max_us })
}

/// Parses a percentage such as `5%` or `0.1%` into parts per million.
pub fn parse_ppm(text: &str) -> Option<u32> {
    let ppm = parse_scaled(text.strip_suffix('%')?, 10_000)?;
    u32::try_from(ppm).ok()
}

/// Parses a whole percentage of 100% at most.
pub(crate) fn parse_percent(text: &str) -> Option<u32> {
    let number = text.strip_suffix('%')?.parse().ok()?;
    (number <= 100).then_some(number)
}

/// Parses a signed percentage such as `+20%` or `-5%` into parts per million.
pub(crate) fn parse_signed_ppm(text: &str) -> Option<i32> {
    let (sign, text) = match text.strip_prefix('-') {
        Some(text) => (-1, text),
        None => (1, text.strip_prefix('+').unwrap_or(text)),
    };
    Some(sign * i32::try_from(parse_ppm(text)?).ok()?)
}

/// Parses a size such as `512B`, `10kB` or `1MiB`.
pub(crate) fn parse_bytes(text: &str) -> Option<u64> {
    let (number, unit) = split_unit(text);
    let unit_bytes = match unit {
        "B" => 1,
        "kB" | "KB" => 1_000,
        "KiB" => 1 << 10,
        "MB" => 1_000_000,
        "MiB" => 1 << 20,
        "GB" => 1_000_000_000,
        "GiB" => 1 << 30,
        _ => return None,
    };
    parse_scaled(number, unit_bytes)
}

fn split_unit(text: &str) -> (&str, &str) {
    let is_unit = |c: char| !c.is_ascii_digit() && c != '.';
    text.split_at(text.find(is_unit).unwrap_or(text.len()))
}

fn parse_scaled(text: &str, unit: u64) -> Option<u64> {
    u64::try_from(parse_decimal(text, unit)?).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formatted_values_can_be_parsed() {
        for us in [
            1,
            999,
            1_000,
            1_500,
            40_000,
            1_500_000,
            60_000_000,
            3_600_000_000,
        ] {
            assert_eq!(parse_time_us(&time(us)), Some(us), "{}", time(us));
        }
        for (min_us, max_us) in [(1, 1), (40_000, 120_000), (1_500, 2_000_000)] {
            let range = DurationRange { min_us, max_us };
            assert_eq!(parse_range(&span(range)), Some(range), "{}", span(range));
        }
        for ppm in [0, 1, 1_000, 50_000, 123_456, 1_000_000] {
            assert_eq!(parse_ppm(&share(ppm)), Some(ppm), "{}", share(ppm));
        }
        for ppm in [-900_000, -1, 0, 1, 200_000, 9_000_000] {
            assert_eq!(parse_signed_ppm(&rate(ppm)), Some(ppm), "{}", rate(ppm));
        }
        for bytes in [0, 1, 1_000, 1_024, 1_500, 1 << 20, 64 << 20, 10_000_000] {
            assert_eq!(parse_bytes(&size(bytes)), Some(bytes), "{}", size(bytes));
        }
    }

    #[test]
    fn values_are_formatted_in_the_largest_unit() {
        assert_eq!(time(40_000), "40ms");
        assert_eq!(time(1_500_000), "1500ms");
        assert_eq!(share(1_000), "0.1%");
        assert_eq!(rate(-500_000), "-50%");
        assert_eq!(bandwidth(10_000), "10kB/s");
        assert_eq!(size(1 << 20), "1MiB");
    }

    #[test]
    fn values_are_parsed_with_their_units() {
        let range = |min_us, max_us| Some(DurationRange { min_us, max_us });
        assert_eq!(parse_time_us("40ms"), Some(40_000));
        assert_eq!(parse_time_us("1.5s"), Some(1_500_000));
        assert_eq!(parse_time_us("0.0000015s"), Some(1));
        assert_eq!(parse_time_us("2m"), Some(120_000_000));
        assert_eq!(parse_gnu_time_us("2.5"), Some(2_500_000));
        assert_eq!(parse_gnu_time_us(".5m"), Some(30_000_000));
        assert_eq!(parse_range("40ms..120ms"), range(40_000, 120_000));
        assert_eq!(parse_range("40..120ms"), range(40_000, 120_000));
        assert_eq!(parse_range("200ms..2s"), range(200_000, 2_000_000));
        assert_eq!(parse_range("10ms"), range(10_000, 10_000));
        assert_eq!(parse_ppm("5%"), Some(50_000));
        assert_eq!(parse_ppm("0.1%"), Some(1_000));
        assert_eq!(parse_percent("50%"), Some(50));
        assert_eq!(parse_signed_ppm("+20%"), Some(200_000));
        assert_eq!(parse_signed_ppm("-0.5%"), Some(-5_000));
        assert_eq!(parse_bytes("10kB"), Some(10_000));
        assert_eq!(parse_bytes("1MiB"), Some(1_048_576));
        assert_eq!(parse_bytes("0.5KiB"), Some(512));
    }

    #[test]
    fn invalid_values_are_refused() {
        for text in [
            "",
            "5",
            "ms",
            "-1s",
            "1.2.3s",
            "1e3s",
            "25h",
            "99999999999999999999s",
        ] {
            assert_eq!(parse_time_us(text), None, "{text}");
        }
        for text in ["120ms..40ms", "..", "1s..", "40..120"] {
            assert_eq!(parse_range(text), None, "{text}");
        }
        for text in ["5", "%", "-5%", "x%"] {
            assert_eq!(parse_ppm(text), None, "{text}");
        }
        assert_eq!(parse_percent("101%"), None);
        assert_eq!(parse_bytes("10"), None);
        assert_eq!(parse_gnu_time_us("1ms"), None);
    }

    #[test]
    fn times_are_printed_in_seconds() {
        assert_eq!(short_seconds(60_000_000), "60 s");
        assert_eq!(short_seconds(1_250_000), "1.25 s");
        assert_eq!(run_time(1_250_000), "1.25s");
        assert_eq!(parse_run_time_us("25h"), Some(90_000_000_000));
    }
}

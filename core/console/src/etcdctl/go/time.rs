//! Durations as Go's `time` package parses and prints them: `1.5s`, `500ms`, `1m30s`.

use glassraft_base::go::parse_duration_ns;
use glassraft_base::{MAX_TIME_US, Micros};

/// Parses a duration (`time.ParseDuration`). A negative one counts as 0, and one of more than a
/// day as a day.
pub fn parse_duration_us(text: &str) -> Result<Micros, String> {
    let total_ns = parse_duration_ns(text)?;
    let total_us = Micros::try_from(total_ns / 1_000).unwrap_or(MAX_TIME_US);
    Ok(total_us.min(MAX_TIME_US))
}

/// Prints a duration (`Duration.String`): `1.5s`, `10.335ms`, `1m0s`.
pub(crate) fn format_duration(us: Micros) -> String {
    let decimal = |whole: u64, fraction: u64, digits: usize, unit: &str| {
        let text = format!("{whole}.{fraction:0digits$}");
        format!("{}{unit}", text.trim_end_matches('0').trim_end_matches('.'))
    };
    match us {
        0 => "0s".to_owned(),
        1..1_000 => format!("{us}µs"),
        1_000..1_000_000 => decimal(us / 1_000, us % 1_000, 3, "ms"),
        _ => {
            let seconds = decimal(us / 1_000_000 % 60, us % 1_000_000, 6, "s");
            let minutes = us / 60_000_000;
            match minutes {
                0 => seconds,
                1..60 => format!("{minutes}m{seconds}"),
                _ => format!("{}h{}m{seconds}", minutes / 60, minutes % 60),
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{format_duration, parse_duration_us};

    #[test]
    fn durations_are_parsed_as_in_go() {
        let parse = parse_duration_us;
        assert_eq!(parse("5s"), Ok(5_000_000));
        assert_eq!(parse("1m30s"), Ok(90_000_000));
        assert_eq!(parse("1.5ms"), Ok(1_500));
        assert_eq!(parse("0"), Ok(0));
        assert_eq!(parse("-3s"), Ok(0));
        assert_eq!(parse("9999999h"), Ok(86_400_000_000));
        assert_eq!(parse("99999999999999999999999h"), Ok(86_400_000_000));
        assert_eq!(parse("1.5us1500ns"), Ok(3));
        assert_eq!(parse(".5ms"), Ok(500));
    }

    #[test]
    fn errors_are_those_of_go() {
        let error = |text| parse_duration_us(text).unwrap_err();
        assert_eq!(error("5"), "time: missing unit in duration \"5\"");
        assert_eq!(error("5x"), "time: unknown unit \"x\" in duration \"5x\"");
        assert_eq!(error("s"), "time: invalid duration \"s\"");
        assert_eq!(error("1.2.3s"), "time: invalid duration \"1.2.3s\"");
        assert_eq!(error(""), "time: invalid duration \"\"");
    }

    #[test]
    fn durations_are_printed_as_in_go() {
        assert_eq!(format_duration(0), "0s");
        assert_eq!(format_duration(12), "12µs");
        assert_eq!(format_duration(1_592), "1.592ms");
        assert_eq!(format_duration(10_000), "10ms");
        assert_eq!(format_duration(1_001_219), "1.001219s");
        assert_eq!(format_duration(60_000_000), "1m0s");
        assert_eq!(format_duration(3_661_500_000), "1h1m1.5s");
    }
}

//! Durations as Go's `time` package parses and prints them: `1.5s`, `500ms`, `1m30s`.

use glassraft_base::text::parse_decimal;
use glassraft_base::{MAX_TIME_US, Micros};

use super::raw::hex;

/// Parses a duration (`time.ParseDuration`). A negative one counts as 0, and one of more than a
/// day as a day.
pub fn parse_duration_us(text: &str) -> Result<Micros, String> {
    let (is_negative, mut rest) = match text.strip_prefix('-') {
        Some(rest) => (true, rest),
        None => (false, text.strip_prefix('+').unwrap_or(text)),
    };
    let shown = quote(text);
    let invalid = || format!("time: invalid duration {shown}");
    if rest == "0" {
        return Ok(0);
    }
    if rest.is_empty() {
        return Err(invalid());
    }
    let is_numeric = |c: char| c.is_ascii_digit() || c == '.';
    let mut total_ns: u128 = 0;
    while !rest.is_empty() {
        let number_end = rest.find(|c: char| !is_numeric(c)).unwrap_or(rest.len());
        let (number, after) = rest.split_at(number_end);
        let (unit, after) = after.split_at(after.find(is_numeric).unwrap_or(after.len()));
        if parse_decimal(number, 1).is_none() {
            return Err(invalid());
        }
        let unit_ns = match unit {
            "" => return Err(format!("time: missing unit in duration {shown}")),
            "ns" => 1,
            "us" | "µs" | "μs" => 1_000,
            "ms" => 1_000_000,
            "s" => 1_000_000_000,
            "m" => 60_000_000_000,
            "h" => 3_600_000_000_000,
            _ => {
                let unit = quote(unit);
                return Err(format!("time: unknown unit {unit} in duration {shown}"));
            }
        };
        let part_ns = parse_decimal(number, unit_ns).ok_or_else(invalid)?;
        total_ns = total_ns.saturating_add(part_ns);
        rest = after;
    }
    if is_negative {
        return Ok(0);
    }
    let total_us = Micros::try_from(total_ns / 1_000).unwrap_or(MAX_TIME_US);
    Ok(total_us.min(MAX_TIME_US))
}

/// Quotes a text as the errors of the `time` package do.
fn quote(text: &str) -> String {
    let mut quoted = String::from("\"");
    for character in text.chars() {
        match character {
            '"' | '\\' => quoted.extend(['\\', character]),
            ' '..='\u{7f}' => quoted.push(character),
            _ => quoted.push_str(&hex(character.encode_utf8(&mut [0; 4]).as_bytes())),
        }
    }
    quoted + "\""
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

//! Durations as Go writes them: `15s`, `1m30s`.

use glassraft_base::go::parse_duration_ns;
use glassraft_base::{Behaviour, Change};

const UNITS: [&str; 4] = ["ms", "s", "m", "h"];

/// Reads a duration that a user has given, and rounds it up to whole ms. Nothing in Consul takes a negative one.
pub(super) fn parse_ms(text: &str, behaviour: Behaviour) -> Result<u64, String> {
    if !behaviour.has(Change::ConsulPathsAndDurations) {
        return parse_whole_ms(text);
    }
    match i64::try_from(parse_duration_ns(text)?) {
        Ok(ns) if !text.starts_with('-') => Ok(ns.cast_unsigned().div_ceil(1_000_000)),
        _ => Err(format!("time: invalid duration {text:?}")),
    }
}

/// Reads a duration that [`parse_ms`] has accepted, under whichever behaviour.
pub(super) fn accepted_ms(text: &str) -> Option<u64> {
    parse_ms(text, Behaviour::PRESENT)
        .or_else(|_| parse_whole_ms(text))
        .ok()
}

/// Reads a duration in whole units, in ms. Older runs depend on which texts it refuses.
pub(super) fn parse_whole_ms(text: &str) -> Result<u64, String> {
    let is_digit = |character: char| character.is_ascii_digit();
    let with_units = text
        .strip_suffix('0')
        .filter(|rest| rest.ends_with(char::is_alphabetic));
    let is_whole = text
        .split(is_digit)
        .all(|unit| unit.is_empty() || UNITS.contains(&unit))
        && text
            .split(|it| !is_digit(it))
            .all(|number| number.is_empty() || number.parse::<u64>().is_ok());
    match parse_duration_ns(with_units.unwrap_or(text)) {
        Ok(ns) if is_whole => Ok(u64::try_from(ns / 1_000_000).unwrap_or(u64::MAX)),
        _ => Err(format!("time: invalid duration {text:?}")),
    }
}

#[cfg(test)]
mod tests {
    use super::parse_whole_ms as parse_ms;

    #[test]
    fn older_runs_read_whole_units() {
        assert_eq!(parse_ms("15s"), Ok(15_000));
        assert_eq!(parse_ms("1m30s500ms"), Ok(90_500));
        assert_eq!(parse_ms("0"), Ok(0));
        assert_eq!(parse_ms("5s0"), Ok(5_000));
        for invalid in ["", "5", "s", "5 s", "5x", "5s00", "-5s", "1.5s", "5us"] {
            assert!(parse_ms(invalid).is_err(), "{invalid}");
        }
    }
}

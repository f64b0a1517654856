//! Durations as Go writes them: `15s`, `1m30s`.

/// The units with their length in ms.
const UNITS: [(&str, u64); 4] = [("ms", 1), ("s", 1_000), ("m", 60_000), ("h", 3_600_000)];

/// Reads a duration in whole units, in ms. The error is Go's.
pub(super) fn parse_ms(text: &str) -> Result<u64, String> {
    let invalid = || format!("time: invalid duration {text:?}");
    let is_digit = |character: char| character.is_ascii_digit();
    let mut rest = text;
    let mut total_ms: u64 = 0;
    while !rest.is_empty() && rest != "0" {
        let digits = rest.find(|character| !is_digit(character));
        let (number, unit) = rest.split_at(digits.ok_or_else(invalid)?);
        let (unit, left) = unit.split_at(unit.find(is_digit).unwrap_or(unit.len()));
        let known = UNITS.iter().find(|(name, _)| *name == unit);
        let unit_ms = known.ok_or_else(invalid)?.1;
        let count: u64 = number.parse().map_err(|_| invalid())?;
        total_ms = total_ms.saturating_add(count.saturating_mul(unit_ms));
        rest = left;
    }
    if text.is_empty() {
        Err(invalid())
    } else {
        Ok(total_ms)
    }
}

#[cfg(test)]
mod tests {
    use super::parse_ms;

    #[test]
    fn durations_are_read_as_in_go() {
        assert_eq!(parse_ms("15s"), Ok(15_000));
        assert_eq!(parse_ms("1m30s500ms"), Ok(90_500));
        assert_eq!(parse_ms("0"), Ok(0));
        for invalid in ["", "5", "s", "5 s", "5x"] {
            assert!(parse_ms(invalid).is_err(), "{invalid}");
        }
    }
}

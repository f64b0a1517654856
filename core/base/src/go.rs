//! Durations and flags as Go's standard library reads them, for the programs of etcd and Consul.

use crate::text::parse_decimal;

/// A flag that a program defines.
#[derive(Clone, Copy, Debug)]
pub struct Flag<'a> {
    /// The name of the flag, without its dashes.
    pub name: &'a str,
    /// Whether the flag needs no value.
    pub is_switch: bool,
}

/// Reads `-name`, `-name=value` or `-name value`, whose value is then the first of `rest`. `find` looks up what was typed,
/// and `shown` writes it in an error. Returns the flag's name and its value.
///
/// # Errors
/// Those of Go's `flag` package.
pub fn read_flag<'a, 'n>(
    word: &'a str,
    rest: &mut dyn Iterator<Item = &'a String>,
    find: impl FnOnce(&'a str) -> Option<Flag<'n>>,
    shown: fn(&str) -> String,
) -> Result<(&'n str, &'a str), String> {
    let mut parts = word.trim_start_matches('-').splitn(2, '=');
    let typed = parts.next().unwrap_or_default();
    let Flag { name, is_switch } =
        find(typed).ok_or_else(|| format!("flag provided but not defined: -{}", shown(typed)))?;
    let value = parts
        .next()
        .or(is_switch.then_some("true"))
        .or_else(|| rest.next().map(String::as_str));
    Ok((
        name,
        value.ok_or_else(|| format!("flag needs an argument: -{name}"))?,
    ))
}

/// Parses a duration such as `1.5s` or `1m30s`. A negative one counts as 0.
///
/// # Errors
/// Those of `time.ParseDuration`.
pub fn parse_duration_ns(text: &str) -> Result<u128, String> {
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
    Ok(if is_negative { 0 } else { total_ns })
}

/// Quotes a text as the errors of the `time` package do.
fn quote(text: &str) -> String {
    let mut quoted = String::from("\"");
    for character in text.chars() {
        match character {
            '"' | '\\' => quoted.extend(['\\', character]),
            ' '..='\u{7f}' => quoted.push(character),
            _ => quoted.extend(
                character
                    .to_string()
                    .bytes()
                    .map(|byte| format!("\\x{byte:02x}")),
            ),
        }
    }
    quoted + "\""
}

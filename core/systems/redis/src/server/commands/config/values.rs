//! The spellings and ranges that Redis accepts for the values of its settings.

use crate::data;

pub(super) const NOT_AN_INTEGER: &str = "argument couldn't be parsed into an integer";

const EVENT_LETTERS: &str = "Ag$lshzxeKEtmdn";

/// The classes of keyspace events for which `A` stands.
const ALL_CLASSES: &str = "g$lshzxetd";

/// The usual spelling of a value, or what is wrong with it. The default reveals the type of most settings.
pub(super) fn parse(name: &str, default: &str, text: &str) -> Result<String, String> {
    let lowercase = text.to_lowercase();
    match (name, default) {
        ("notify-keyspace-events", _) => event_classes(text),
        ("repl-backlog-size", _) => match size_in_bytes(&lowercase) {
            Some(size) => Ok(size.to_string()),
            None => Err("argument must be a memory value".to_owned()),
        },
        ("repl-timeout" | "repl-ping-replica-period", _) => integer(text, 1),
        (_, "yes" | "no") if !matches!(&*lowercase, "yes" | "no") => {
            Err("argument must be 'yes' or 'no'".to_owned())
        }
        _ if default.parse::<u64>().is_ok() => integer(text, 0),
        _ => Ok(lowercase),
    }
}

fn integer(text: &str, min: i64) -> Result<String, String> {
    let number = data::parse(text.as_bytes()).ok_or(NOT_AN_INTEGER)?;
    let max = i64::from(i32::MAX);
    if !(min..=max).contains(&number) {
        return Err(format!(
            "argument must be between {min} and {max} inclusive"
        ));
    }
    Ok(number.to_string())
}

fn size_in_bytes(text: &str) -> Option<u64> {
    let digits = text.trim_end_matches(char::is_alphabetic);
    let unit = match &text[digits.len()..] {
        "" | "b" => 1,
        "k" => 1_000,
        "kb" => 1 << 10,
        "m" => 1_000_000,
        "mb" => 1 << 20,
        "g" => 1_000_000_000,
        "gb" => 1 << 30,
        _ => return None,
    };
    digits.parse::<u64>().ok()?.checked_mul(unit)
}

fn event_classes(text: &str) -> Result<String, String> {
    if !text.chars().all(|letter| EVENT_LETTERS.contains(letter)) {
        return Err(format!(
            "Invalid event class character. Use '{EVENT_LETTERS}'."
        ));
    }
    Ok(text.to_owned())
}

/// The letters of `notify-keyspace-events` as `CONFIG GET` lists them.
pub(super) fn listed_event_classes(text: &str) -> String {
    let chosen = |letters: &str| -> String {
        letters
            .chars()
            .filter(|letter| text.contains(*letter))
            .collect()
    };
    let classes = chosen(ALL_CLASSES);
    if text.contains('A') || classes == ALL_CLASSES {
        format!("A{}", chosen("KEm"))
    } else {
        classes + &chosen("nKEm")
    }
}

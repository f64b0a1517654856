//! What a lecturer types or chooses, as texts and as lines of the console.

use glassraft_world::SystemKind;

use crate::model::{Draft, DraftError};
use crate::texts::{Phrase, Piece, lecture};

use super::systems::write_line;

pub fn error(error: DraftError) -> Phrase {
    match error {
        DraftError::NoValue => lecture::no_value().into(),
        DraftError::NoKey => lecture::no_key().into(),
        DraftError::NoNode => lecture::no_node().into(),
        DraftError::Character(character) => lecture::character(Piece::Code(crate::readable(
            character.to_string().as_bytes(),
            1,
        ))),
        DraftError::NeedsSlash => lecture::needs_slash(),
        DraftError::HasSlash => lecture::has_slash(),
    }
}

/// The console line that writes a typed value. `is_new` says that the key does not exist.
pub fn line(system: SystemKind, draft: &Draft, is_new: bool) -> Result<String, DraftError> {
    let (key, value) = (draft.key.trim(), draft.value.trim());
    let first = |word: &str, marks: &str| word.chars().next().filter(|c| marks.contains(*c));
    let option = first(key, "-").or(first(value, "-@"));
    let end_of_options = match (system, option) {
        _ if key.is_empty() => return Err(DraftError::NoKey),
        (SystemKind::ZooKeeper, _) if !key.starts_with('/') => return Err(DraftError::NeedsSlash),
        (SystemKind::Consul, _) if key.starts_with('/') => return Err(DraftError::HasSlash),
        _ if value.is_empty() => return Err(DraftError::NoValue),
        (SystemKind::Etcd, Some('-')) => "-- ",
        (SystemKind::ZooKeeper, Some(mark @ '-')) | (SystemKind::Consul, Some(mark)) => {
            return Err(DraftError::Character(mark));
        }
        _ => "",
    };
    let quoted_key = format!("{end_of_options}{}", quoted(key)?);
    Ok(write_line(system, &quoted_key, &quoted(value)?, is_new))
}

/// A word as the clients of all systems read it. They differ in what a backslash means, and in what is special
/// between double quotes.
pub(crate) fn quoted(word: &str) -> Result<String, DraftError> {
    let is_plain = |letter: char| letter.is_alphanumeric() || "/_-.:".contains(letter);
    let (quote, special) = if word.contains('\'') {
        ('"', "\\\"$`")
    } else {
        ('\'', "\\")
    };
    match word
        .chars()
        .find(|letter| special.contains(*letter) || letter.is_control())
    {
        Some(letter) => Err(DraftError::Character(letter)),
        None if word.chars().all(is_plain) => Ok(word.to_owned()),
        None => Ok(format!("{quote}{word}{quote}")),
    }
}

#[cfg(test)]
mod tests {
    use glassraft_console::BlockingConsole;
    use glassraft_run::systems;
    use glassraft_world::Setup;

    use crate::systems::first_key;

    use super::*;

    #[test]
    fn a_typed_value_arrives_as_it_is_or_is_refused() {
        let values = [
            "pizza",
            "war and peace",
            "it's",
            "\"quoted\"",
            "$HOME",
            "#1",
            "a&b",
            "5 €",
            "拉面",
            "-5",
            "@me",
            "{\"a\":1}",
            "a;b|c",
            "a\\b",
            "it's $5",
        ];
        for system in systems::all() {
            let mut console =
                BlockingConsole::new(Setup::of_system(system), 7).expect("it is valid");
            console.run_line("until leader");
            let key = first_key(system);
            let mut refused = Vec::new();
            for (place, value) in values.into_iter().enumerate() {
                let draft = Draft {
                    key: format!(" {key} "),
                    value: value.to_owned(),
                };
                let Ok(typed) = line(system, &draft, place == 0) else {
                    refused.push(value);
                    continue;
                };
                let leader = console.run().frame().leader().expect("there is one").node;
                let output = console.run_line(&format!("{leader}$ {typed}"));
                let frame = console.run().frame();
                let held = frame.leader().and_then(|node| node.held(key.as_bytes()));
                assert_eq!(held.as_deref(), Some(value.as_bytes()), "{output:?}");
            }
            assert!((2..=4).contains(&refused.len()), "{system:?}: {refused:?}");
        }
    }
}

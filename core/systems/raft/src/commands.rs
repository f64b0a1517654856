//! What a user types at the client program, and what it prints.

use glassraft_world::{KeyAccess, Meaning, Outcome, Output, raft_log};

use crate::store::{Command, MAX_TEXT_BYTES, Response};

pub(crate) const PROGRAM: &str = "kv";

const USAGE: &str = "the commands are `put KEY VALUE', `get KEY', `append KEY VALUE' and `del KEY'";

/// The flag after `get KEY` that asks for the node's own copy, which may be stale.
const LOCAL: &str = "--local";

/// What `get` prints for a key that does not exist. Values are printed in quotes.
const NO_VALUE: &str = "(nil)";

/// The words of a line. Quotes keep blanks in a word.
pub(crate) fn split_line(line: &str) -> Result<Vec<String>, String> {
    let mut words = Vec::new();
    let mut word = None::<String>;
    let mut quote = None;
    for character in line.chars() {
        match (quote, character) {
            (None, '"' | '\'') if word.is_none() => {
                quote = Some(character);
                word = Some(String::new());
            }
            (None, _) if character.is_whitespace() => words.extend(word.take()),
            _ if quote == Some(character) => quote = None,
            _ => word.get_or_insert_default().push(character),
        }
    }
    words.extend(word);
    match quote {
        Some(quote) => Err(format!("Error: the closing {quote} is missing")),
        None => Ok(words),
    }
}

/// Whether the client has a command with this name.
#[must_use]
pub fn is_request_name(word: &str) -> bool {
    matches!(word, "put" | "append" | "get" | "del")
}

/// The command of a line, or else what the client prints.
pub(crate) fn parse(words: &[String]) -> Result<Command, Output> {
    let refusal = |text: String| Err(Output::response(text, Outcome::Refused));
    if words.iter().any(|word| word.len() > MAX_TEXT_BYTES) {
        return refusal(too_long());
    }
    let name = words.first().map_or("", String::as_str);
    Ok(match (name, words.get(1..).unwrap_or_default()) {
        ("put", [key, value]) => Command::Put(key.clone(), value.clone()),
        ("append", [key, value]) => Command::Append(key.clone(), value.clone()),
        ("get", [key]) => Command::Get(key.clone()),
        ("get", [key, _]) if is_local_read(words) => Command::Get(key.clone()),
        ("del", [key]) => Command::Del(key.clone()),
        ("put" | "append", _) => return refusal(format!("Error: {name} takes a key and a value")),
        ("get" | "del", _) => return refusal(format!("Error: {name} takes a key")),
        _ => {
            let text = format!("Error: unknown command `{name}'; {USAGE}");
            return Err(Output::unknown_command(text));
        }
    })
}

/// Whether a command is `get KEY --local`, which the client's own node answers from its store in any role.
#[must_use]
pub fn is_local_read(words: &[String]) -> bool {
    matches!(words, [name, _, flag] if name == "get" && flag == LOCAL)
}

/// The command in a client's words, as its entry shows it; `None` if it is not valid.
#[must_use]
pub fn command_in(words: &[String]) -> Option<raft_log::Command> {
    Some(parse(words).ok()?.shown())
}

fn too_long() -> String {
    format!("Error: a key or a value can have at most {MAX_TEXT_BYTES} bytes")
}

/// What a command does, for the checks.
pub(crate) fn operation(words: &[String]) -> Option<KeyAccess> {
    Some(match parse(words).ok()? {
        // A client that reads locally accepts a stale value.
        Command::Get(_) if is_local_read(words) => return None,
        Command::Get(key) => KeyAccess::Read(key),
        Command::Put(key, value) => KeyAccess::Write(key, value),
        Command::Append(key, end) => KeyAccess::Append(key, end),
        Command::Del(key) => KeyAccess::Delete(key),
    })
}

/// What the program prints for a response.
pub(crate) fn printed(response: &Response) -> Output {
    let (text, meaning) = match response {
        Response::Done => ("OK".to_owned(), Meaning::Confirmation),
        Response::Value(None) => (NO_VALUE.to_owned(), Meaning::Found(None)),
        Response::Value(Some(value)) => (
            format!("\"{value}\""),
            Meaning::Found(Some(value.to_string())),
        ),
        Response::TooLong => return Output::response(too_long(), Outcome::Refused),
    };
    Output::response(text, Outcome::Done).with_meaning(meaning)
}

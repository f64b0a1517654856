//! From a command line to a program, and what the line means to those who judge it.

use crate::http::DATACENTER;
use glassraft_base::{Behaviour, NodeId};
use glassraft_world::KeyAccess;

use super::import::Import;
use super::input::Stop;
use super::task::Task;
use super::{catalog, curl, help, kv, lock, watch};

/// Prepares the program of a command line, and finds the node whose agent it asks. `input` is what it reads, if it
/// has to.
pub(super) fn program(
    words: &[String],
    beside: NodeId,
    input: Option<&str>,
    behaviour: Behaviour,
) -> Result<(NodeId, Box<dyn Task>), Stop> {
    let (name, rest) = words.split_first().ok_or("")?;
    if name == "curl" {
        let command = curl::parse(rest, input)?;
        return Ok((command.node, Box::new(command)));
    }
    help::check(rest)?;
    let (subcommand, rest) = rest.split_first().ok_or("")?;
    let command = match subcommand.as_str() {
        "kv" if rest.first().is_some_and(|word| word == "import") => {
            let import = Import::parse(&rest[1..], beside, input)?;
            return Ok((import.node, Box::new(import)));
        }
        "kv" => kv::parse(rest, beside, input, behaviour)?,
        "services" => catalog::services(rest, beside)?,
        "catalog" => catalog::catalog(rest, beside)?,
        "members" => catalog::members(rest, beside)?,
        "operator" => catalog::operator(rest, beside)?,
        "lock" => {
            let lock = lock::Lock::parse(rest, beside, behaviour)?;
            return Ok((lock.node, Box::new(lock)));
        }
        _ => {
            let watch = watch::Watch::parse(rest, beside)?;
            return Ok((watch.node, Box::new(watch)));
        }
    };
    Ok((command.node, Box::new(command)))
}

/// Why the console does not start `consul` with these arguments: it would not do what they say.
pub fn refusal(arguments: &[String]) -> Option<String> {
    // Flags follow the names of the command, and end at its first argument.
    let names = if arguments
        .first()
        .is_some_and(|name| ["kv", "catalog", "services"].contains(&name.as_str()))
    {
        2
    } else {
        1
    };
    let rest = arguments
        .get(names..)
        .filter(|rest| rest.first().is_some_and(|word| word.starts_with('-')));
    let mut words = rest
        .into_iter()
        .flatten()
        .flat_map(|word| word.splitn(2, '='));
    let is_flag = |word: &str| ["-datacenter", "--datacenter"].contains(&word);
    match words.by_ref().find(|word| is_flag(word)).and(words.next()) {
        None | Some("" | DATACENTER) => {
            lock::refusal(arguments).or_else(|| catalog::refusal(arguments))
        }
        Some(name) => Some(format!(
            "The simulation has no data centre {name}, only {DATACENTER}"
        )),
    }
}

/// The node whose agent a command line with input asks.
pub(super) fn node(words: &[String], beside: NodeId, behaviour: Behaviour) -> NodeId {
    // Any text stands for the input, and an empty list is valid JSON, too.
    let program = program(words, beside, Some("[]"), behaviour);
    program.map_or(beside, |(node, _)| node)
}

/// The words of a program that say what it does, with its input in the place of `-`.
pub(super) fn typed(words: &[String], input: Option<&str>) -> Vec<String> {
    // The words of `curl` need its name to be understood.
    let words = match words[0].as_str() {
        "consul" => &words[1..],
        _ => words,
    };
    let word = |word: &String| match (word.as_str(), input) {
        ("-", Some(input)) => input.to_owned(),
        _ => word.clone(),
    };
    words.iter().map(word).collect()
}

/// What a command does with keys. `consul lock` writes only keys of its own.
pub(crate) fn operation(words: &[String]) -> Option<KeyAccess> {
    let texts: Vec<&str> = words.iter().map(String::as_str).collect();
    match texts[..] {
        ["kv", "get", key] if !key.starts_with('-') && !key.ends_with(lock::KEY_SUFFIX) => {
            Some(KeyAccess::Read(key.to_owned()))
        }
        ["kv", "put", key, value] => Some(KeyAccess::Write(key.to_owned(), value.to_owned())),
        ["kv", "delete", key] => Some(KeyAccess::OtherWrite(Some(key.to_owned()))),
        ["kv", "put" | "delete" | "import", ..] => Some(KeyAccess::OtherWrite(None)),
        ["curl", ..] => curl::key_access(&words[1..]),
        _ => None,
    }
}

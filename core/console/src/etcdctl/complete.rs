//! Completes the words of a line for etcdctl or etcdutl.

use super::command_line::{all_flags, find_command};
use super::commands::Tool;
use super::flags::{HELP, Kind, word_count};

/// The candidates for the next word.
#[derive(Debug, Default)]
pub(crate) struct Candidates {
    pub(crate) words: Vec<String>,
    /// Whether keys are candidates.
    pub(crate) keys: bool,
    /// Whether endpoints are candidates.
    pub(crate) endpoints: bool,
}

/// The candidates after the words in `typed`, for a word that starts with `word`.
pub(crate) fn candidates(tool: Tool, typed: &[String], word: &str) -> Candidates {
    let (command, rest) = find_command(tool, typed);
    let flags = all_flags(tool, command);
    let last = typed.last().filter(|last| word_count(&flags, last) == 2);
    let without_value = last.and_then(|last| {
        let mut flags = flags.iter().filter(|flag| flag.name != HELP.name);
        flags.find(|flag| match last.strip_prefix("--") {
            Some(name) => flag.name == name,
            None => flag.shorthand == last.chars().nth(1),
        })
    });
    let mut candidates = Candidates::default();
    if let Some(flag) = without_value {
        let values: &[&str] = match flag.name {
            "write-out" => &["simple", "json", "fields", "table", "protobuf"],
            "consistency" => &["l", "s"],
            "order" => &["ASCEND", "DESCEND"],
            "sort-by" => &["CREATE", "KEY", "MODIFY", "VALUE", "VERSION"],
            "load" => &["s", "m"],
            _ => &[],
        };
        candidates.words = values.iter().map(|value| (*value).to_owned()).collect();
        candidates.endpoints = flag.name == "endpoints";
    } else if word.starts_with('-') {
        let flags = flags.iter().map(|flag| match flag.kind {
            Kind::Bool => format!("--{}", flag.name),
            _ => format!("--{}=", flag.name),
        });
        candidates.words = flags.collect();
    } else if command.is_group() {
        let children = command.children().map(|child| child.name().to_owned());
        candidates.words = children.collect();
    } else {
        let takes_key = matches!(
            command.path,
            "get" | "put" | "del" | "watch" | "lock" | "elect"
        );
        candidates.keys = takes_key && rest.iter().all(|other| other.starts_with('-'));
    }
    candidates
}

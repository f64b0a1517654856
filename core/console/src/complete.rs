//! Completion of a line: commands, flags, keys and nodes.

use std::collections::BTreeSet;

use glassraft_run::Frame;
use glassraft_world::SystemKind;

use super::etcdctl::{Tool, candidates};
use super::lab;

/// The maximum number of keys that are offered.
const MAX_KEYS: usize = 50;

/// Returns the lines that a line can be completed to. There are none inside quotes.
#[must_use]
pub fn complete(frame: &Frame, line: &str) -> Vec<String> {
    let word_start = line.rfind(char::is_whitespace).map_or(0, |at| at + 1);
    let (before, prefix) = line.split_at(word_start);
    if before.contains(['\'', '"', '\\']) {
        return Vec::new();
    }
    let command = before.rsplit([';', '&', '(']).next().unwrap_or(before);
    let mut typed: Vec<String> = command.split_whitespace().map(str::to_owned).collect();
    // Whatever precedes a tool runs it, as in `sudo ETCDCTL_API=3 etcdctl`.
    let tool_at = typed.iter().position(|word| Tool::parse(word).is_some());
    typed.drain(..tool_at.unwrap_or(usize::from(typed == ["sudo"])));
    // Another command follows, as in `timeout 2`.
    while typed.len() >= 2 && lab::RUN_ANOTHER.contains(&&*typed[0]) {
        typed.drain(..2);
    }
    let nodes = || frame.nodes.iter().map(|node| node.node.to_string());
    // A frame does not name its system, and only etcd and the paper's Raft differ in what is worth offering.
    let system = if frame.nodes.iter().any(|node| node.has_paper_raft()) {
        SystemKind::Raft
    } else {
        SystemKind::Etcd
    };
    let commands = || lab::names(system).map(str::to_owned);
    let mut words: Vec<String> = match typed.split_first() {
        None if system == SystemKind::Raft => {
            let requests = ["put", "get", "del", "append"].map(str::to_owned);
            requests.into_iter().chain(commands()).collect()
        }
        None => {
            let tools = Tool::ALL.iter().map(|tool| tool.name().to_owned());
            tools.chain(commands()).collect()
        }
        Some((first, _)) if first == "help" => commands().collect(),
        Some((name, rest)) => match (Tool::parse(name), lab::completions(system, name, rest)) {
            (Some(tool), _) => complete_etcdctl(frame, tool, rest, prefix),
            (None, words) if words.is_empty() => Vec::new(),
            (None, words) => nodes()
                .chain(words.into_iter().map(str::to_owned))
                .collect(),
        },
    };
    words.retain(|word| word.starts_with(prefix));
    let lines = words.iter().map(|word| {
        let blank = if word.ends_with('=') { "" } else { " " };
        format!("{before}{word}{blank}")
    });
    lines.collect()
}

fn complete_etcdctl(frame: &Frame, tool: Tool, typed: &[String], prefix: &str) -> Vec<String> {
    // `--flag=value` completes the value.
    let (flag, value) = match prefix.find('=') {
        Some(at) if prefix.starts_with('-') => prefix.split_at(at + 1),
        _ => ("", prefix),
    };
    let mut typed = typed.to_vec();
    if !flag.is_empty() {
        typed.push(flag.trim_end_matches('=').to_owned());
    }
    let found = candidates(tool, &typed, value);
    let mut words = found.words;
    if found.endpoints {
        words.extend(frame.nodes.iter().map(|node| node.node.to_string()));
    }
    if found.keys {
        words.extend(keys(frame, value));
    }
    words.iter().map(|word| format!("{flag}{word}")).collect()
}

/// The keys of all nodes with a prefix that need no quotes.
fn keys(frame: &Frame, prefix: &str) -> BTreeSet<String> {
    let is_plain = |key: &&str| {
        let is_plain = |c: char| c.is_alphanumeric() || "/_-.,:@+=%".contains(c);
        !key.is_empty() && !key.starts_with('-') && key.chars().all(is_plain)
    };
    let versions = frame.nodes.iter().flat_map(|node| node.keyspace.values());
    let mut found = BTreeSet::new();
    for version in versions {
        let key = std::str::from_utf8(&version.kv.key)
            .ok()
            .filter(is_plain)
            .filter(|key| key.starts_with(prefix));
        found.extend(key.map(str::to_owned));
        if found.len() == MAX_KEYS {
            break;
        }
    }
    found
}

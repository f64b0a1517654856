//! What all formats of histories have in common.

use std::fmt;

use anyhow::{Context as _, ensure};
use clojure_reader::edn::Edn;

/// A client starts an operation, or learns how it ended.
#[derive(Debug)]
pub(super) struct Event<'a> {
    /// The line of the file, from 1.
    pub(super) line: usize,
    /// The client, which has one operation in progress at a time.
    pub(super) process: u64,
    pub(super) kind: EventKind,
    /// The name of the operation, without its colon.
    pub(super) operation: String,
    /// The key, if it has a field of its own.
    pub(super) key: Option<Edn<'a>>,
    /// The value, if there is one; `nil` is a value, too.
    pub(super) value: Option<Edn<'a>>,
    /// Whether the event says why the operation did not succeed.
    pub(super) has_error: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum EventKind {
    Invoke,
    Ok,
    /// The operation did not happen, and never will.
    Fail,
    /// The operation may happen at any later moment, or never.
    Info,
}

const KINDS: [(EventKind, &str); 4] = [
    (EventKind::Invoke, "invoke"),
    (EventKind::Ok, "ok"),
    (EventKind::Fail, "fail"),
    (EventKind::Info, "info"),
];

/// Refuses a process that is no number, unless it is the test's own, which causes faults: `:nemesis`.
pub(super) fn check_named_process(name: &str) -> anyhow::Result<()> {
    ensure!(
        name.contains("nemesis"),
        "the process `{name}' is neither a whole number nor :nemesis"
    );
    Ok(())
}

impl EventKind {
    /// Reads a name without its colon.
    pub(super) fn parse(name: &str) -> anyhow::Result<Self> {
        let known = KINDS.iter().find(|(_, known)| *known == name);
        let error = || format!("the type `:{name}' is not one of :invoke, :ok, :fail, :info");
        Ok(known.with_context(error)?.0)
    }
}

impl fmt::Display for EventKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let known = KINDS.iter().find(|(kind, _)| kind == self);
        write!(f, ":{}", known.map_or("", |(_, name)| name))
    }
}

//! Options in the notation of Go's `flag` package: `-name`, `-name=value` or `-name value`.

use std::collections::BTreeMap;

use crate::address;
use glassraft_base::NodeId;
use glassraft_base::go::{Flag, read_flag};

/// The options of all commands that have a value.
const COMMON: [&str; 3] = ["http-addr", "token", "datacenter"];

/// A command line: options, then arguments.
#[derive(Clone, Debug, Default)]
pub(super) struct Flags {
    values: BTreeMap<String, Vec<String>>,
    pub(super) arguments: Vec<String>,
}

impl Flags {
    /// Reads the words after the command's name. `switches` have no value, and `options` have one.
    pub(super) fn parse(
        words: &[String],
        switches: &[&str],
        options: &[&str],
    ) -> Result<Self, String> {
        let mut flags = Self::default();
        let mut words = words.iter().peekable();
        while let Some(word) = words.next_if(|word| word.starts_with('-') && word.len() > 1) {
            if word == "--" {
                break;
            }
            let find = |name| {
                let is_switch = switches.contains(&name) || name == "stale";
                (is_switch || options.contains(&name) || COMMON.contains(&name))
                    .then_some(Flag { name, is_switch })
            };
            let (name, value) = read_flag(word, &mut words, find, str::to_owned)?;
            let values = flags.values.entry(name.to_owned()).or_default();
            values.push(value.to_owned());
        }
        flags.arguments = words.cloned().collect();
        Ok(flags)
    }

    pub(super) fn has(&self, name: &str) -> bool {
        self.values.contains_key(name) && !matches!(self.get(name), "false" | "0")
    }

    /// The last value of an option, empty if it is not given.
    pub(super) fn get(&self, name: &str) -> &str {
        self.all(name).last().copied().unwrap_or_default()
    }

    /// The values of an option that can be given several times.
    pub(super) fn all(&self, name: &str) -> Vec<&str> {
        let values = self.values.get(name).into_iter().flatten();
        values.map(String::as_str).collect()
    }

    /// The value of an option that is a number, 0 if it is not given.
    pub(super) fn number(&self, name: &str) -> Result<u64, String> {
        if !self.values.contains_key(name) {
            return Ok(0);
        }
        let value = self.get(name);
        let number = value.parse();
        number.map_err(|_| format!("invalid value {value:?} for flag -{name}: parse error"))
    }

    /// The node whose agent is asked: by default that beside which the program runs.
    pub(super) fn node(&self, beside: NodeId) -> Result<NodeId, String> {
        match self.get("http-addr") {
            "" => Ok(beside),
            address => address::at_http(address).ok_or_else(|| {
                format!("Error connecting to Consul agent: no agent at {address:?}")
            }),
        }
    }
}

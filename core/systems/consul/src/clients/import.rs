//! `consul kv import`.

use std::collections::VecDeque;

use serde::Deserialize;

use crate::http::Request;
use crate::state::base64_text;
use glassraft_base::NodeId;
use glassraft_world::{Outcome, Output};

use super::flags::Flags;
use super::input::{Stop, resolve};
use super::kv::{put_request, read};
use super::task::{CallResult, Purpose, Steps, Task, body, outcome};

/// A key as `consul kv export` writes it.
#[derive(Deserialize)]
struct Entry {
    key: String,
    #[serde(default)]
    flags: u64,
    value: String,
}

/// A running `consul kv import`, which writes one key after the other.
#[derive(Clone, Debug)]
pub(super) struct Import {
    pub(super) node: NodeId,
    /// The keys that are left, with their requests.
    left: VecDeque<(String, Request)>,
}

impl Import {
    /// Reads the words after `kv import`.
    pub(super) fn parse(
        words: &[String],
        beside: NodeId,
        input: Option<&str>,
    ) -> Result<Self, Stop> {
        let flags = Flags::parse(words, &[], &[])?;
        let node = flags.node(beside)?;
        let data = match flags.arguments.as_slice() {
            [] => return Err("Error! Missing DATA argument".into()),
            [data] if data.is_empty() => return Err("Error! Empty DATA argument".into()),
            [data] => resolve(data, input)?,
            more => {
                let count = more.len();
                let problem = format!("Error! Too many arguments (expected 1, got {count})");
                return Err(problem.into());
            }
        };
        let parsed: Result<Vec<Entry>, String> = read(&data);
        let entries = parsed.map_err(|error| format!("Cannot unmarshal data: {error}"))?;
        let left = entries.into_iter().map(|entry| {
            let key = entry.key;
            let value = base64_text::decode(&entry.value)
                .map_err(|error| format!("Error base 64 decoding value for key {key}: {error}"))?;
            let request = put_request(&key, value, entry.flags);
            Ok((key, request))
        });
        Ok(Self {
            node,
            left: left.collect::<Result<_, String>>()?,
        })
    }

    /// Writes the next key, or ends.
    fn go_on(&self, steps: &mut Steps) {
        match self.left.front() {
            Some((_, request)) => steps.call(Purpose::Command, request.clone()),
            None => steps.exit(0),
        }
    }
}

impl Task for Import {
    fn start(&mut self, steps: &mut Steps) {
        self.go_on(steps);
    }

    fn on_response(&mut self, _: Purpose, result: CallResult, steps: &mut Steps) {
        let Some((key, request)) = self.left.pop_front() else {
            return;
        };
        let outcome = outcome(&result);
        match body(&request, self.node, result) {
            Ok(_) => {
                let is_last = self.left.is_empty();
                let text = format!("Imported: {key}");
                if is_last {
                    steps.print_response(Output::response(text, Outcome::Done));
                } else {
                    steps.print(text);
                }
                self.go_on(steps);
            }
            Err(error) => {
                let text = format!("Error! Failed writing data for key {key}: {error}");
                steps.print_response(Output::response(text, outcome));
                steps.exit(1);
            }
        }
    }
}

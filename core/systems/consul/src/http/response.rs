//! Responses.

use serde::Serialize;

use crate::state::CommandResult;

use super::json::{pairs, to_json};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Response {
    /// The status, such as 200.
    pub(crate) status: u16,
    pub(crate) body: String,
    /// The header `X-Consul-Index`.
    pub(crate) index: Option<u64>,
    /// The header `X-Consul-KnownLeader`.
    pub(crate) known_leader: Option<bool>,
    /// The header `X-Consul-LastContact`, in ms.
    pub(crate) last_contact_ms: u64,
    /// Whether the body says what the simulation lacks, where a real agent would have answered.
    pub(crate) is_about_simulation: bool,
}

/// An operation of a transaction that has failed.
#[derive(Serialize)]
#[serde(rename_all = "PascalCase")]
struct Problem {
    op_index: usize,
    what: String,
}

impl Response {
    pub(crate) fn new(status: u16, body: impl Into<String>) -> Self {
        Self {
            status,
            body: body.into(),
            ..Self::default()
        }
    }

    pub(crate) fn ok(body: impl Into<String>) -> Self {
        Self::new(200, body)
    }

    /// An error of the server.
    pub(crate) fn error(problem: impl Into<String>) -> Self {
        Self::new(500, problem)
    }

    /// The refusal of something that only the simulation lacks.
    pub(crate) fn about_simulation(status: u16, problem: String) -> Self {
        Self {
            is_about_simulation: true,
            ..Self::new(status, problem)
        }
    }

    /// Whether the simulation lacks the whole endpoint, which no option of a client may hide.
    pub(crate) fn is_unsimulated(&self) -> bool {
        self.status == 501
    }

    pub(crate) fn is_ok(&self) -> bool {
        self.status == 200
    }
}

/// The response to a write.
pub(crate) fn write_response(reply: Result<CommandResult, String>) -> Response {
    match reply {
        Ok(CommandResult::Done(has_effect)) => Response::ok(has_effect.to_string()),
        Ok(CommandResult::Session(id)) => Response::ok(format!("{{\"ID\":\"{id}\"}}")),
        Ok(CommandResult::Transaction(found)) => {
            let results = pairs(&found)
                .iter()
                .map(|pair| format!("{{\"KV\":{}}}", to_json(pair)))
                .collect::<Vec<_>>()
                .join(",");
            Response::ok(format!("{{\"Results\":[{results}],\"Errors\":null}}"))
        }
        Ok(CommandResult::Prevented(problems)) => {
            let problems = problems
                .into_iter()
                .map(|(op_index, what)| Problem { op_index, what });
            let problems = to_json(&problems.collect::<Vec<_>>());
            Response::new(409, format!("{{\"Results\":null,\"Errors\":{problems}}}"))
        }
        Err(problem) => Response::error(problem),
    }
}

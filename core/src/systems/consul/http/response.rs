//! Responses.

use serde::Serialize;

use crate::systems::consul::state::CommandResult;

use super::json::{pairs, to_json};

/// The response to a request.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(in crate::systems::consul) struct Response {
    /// The status, such as 200.
    pub(in crate::systems::consul) status: u16,
    /// The body.
    pub(in crate::systems::consul) body: String,
    /// The header `X-Consul-Index`.
    pub(in crate::systems::consul) index: Option<u64>,
    /// The header `X-Consul-KnownLeader`.
    pub(in crate::systems::consul) known_leader: Option<bool>,
    /// The header `X-Consul-LastContact`, in ms.
    pub(in crate::systems::consul) last_contact_ms: u64,
}

/// An operation of a transaction that has failed.
#[derive(Serialize)]
#[serde(rename_all = "PascalCase")]
struct Problem {
    op_index: usize,
    what: String,
}

impl Response {
    pub(in crate::systems::consul) fn new(status: u16, body: impl Into<String>) -> Self {
        Self {
            status,
            body: body.into(),
            ..Self::default()
        }
    }

    pub(in crate::systems::consul) fn ok(body: impl Into<String>) -> Self {
        Self::new(200, body)
    }

    /// An error of the server.
    pub(in crate::systems::consul) fn error(problem: impl Into<String>) -> Self {
        Self::new(500, problem)
    }

    pub(in crate::systems::consul) fn is_ok(&self) -> bool {
        self.status == 200
    }
}

/// The response to a write.
pub(in crate::systems::consul) fn write_response(reply: Result<CommandResult, String>) -> Response {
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

//! The HTTP interface of an agent: requests, what they mean, and responses.

mod json;
mod parse;
mod query;
mod request;
mod response;
mod validation;

pub(super) use json::{KeyPair, NodeHealth, Peer, Peers, indented, to_json};
pub(super) use parse::{AgentCall, ServiceDefinition, Target};
pub(super) use query::read_response;
pub(super) use request::{Method, Request};
pub(super) use response::{Response, write_response};
pub(super) use validation::{DATACENTER, target};

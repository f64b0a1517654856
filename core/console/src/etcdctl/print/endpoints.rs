//! Tables about endpoints.

use serde_json::{Value, json};

use crate::etcdctl::go::humanize;
use crate::etcdctl::go::strconv::quote;
use glassraft_base::etcd_api::{HashKvResponse, Response, StatusResponse, go_json};

use super::fields::{field, header};
use super::{Format, Formatted, Printer, table};

/// The status (`epStatus`) or the hash (`epHashKV`) of an endpoint.
#[derive(Clone, Debug)]
pub(crate) struct EndpointResponse {
    pub(crate) endpoint: String,
    pub(crate) response: Response,
}

/// The health of an endpoint (`epHealth`).
#[derive(Clone, Debug)]
pub(crate) struct EndpointHealth {
    pub(crate) endpoint: String,
    /// The latency. Empty if no request was sent.
    pub(crate) took: String,
    /// Why the endpoint is unhealthy; empty if it is healthy.
    pub(crate) error: String,
}

const STATUS: &[&str] = &[
    "ENDPOINT",
    "ID",
    "VERSION",
    "STORAGE VERSION",
    "DB SIZE",
    "IN USE",
    "PERCENTAGE NOT IN USE",
    "QUOTA",
    "IS LEADER",
    "IS LEARNER",
    "RAFT TERM",
    "RAFT INDEX",
    "RAFT APPLIED INDEX",
    "ERRORS",
    "DOWNGRADE TARGET VERSION",
    "DOWNGRADE ENABLED",
];
const HASH: &[&str] = &["ENDPOINT", "HASH", "HASH REVISION"];
const HEALTH: &[&str] = &["ENDPOINT", "HEALTH", "TOOK", "ERROR"];

impl Printer {
    pub(crate) fn endpoint_status(self, responses: &[EndpointResponse]) -> Formatted {
        self.endpoints(responses, STATUS, "Status")
    }

    pub(crate) fn endpoint_hashes(self, responses: &[EndpointResponse]) -> Formatted {
        self.endpoints(responses, HASH, "HashKV")
    }

    fn endpoints(
        self,
        responses: &[EndpointResponse],
        headings: &[&str],
        json_name: &str,
    ) -> Formatted {
        let rows = || responses.iter().map(row).collect::<Vec<_>>();
        Ok(match self.format {
            Format::Simple => table::comma_separated(&rows()),
            Format::Table => table::draw(headings, &rows()),
            Format::Fields => responses
                .iter()
                .map(|endpoint| fields(endpoint, self.hex))
                .collect(),
            Format::Json => {
                let endpoints = responses.iter().map(|endpoint| {
                    let response = go_json::response(&endpoint.response);
                    json!({"Endpoint": endpoint.endpoint, json_name: response})
                });
                match responses {
                    [] => "null".to_owned(),
                    _ => endpoints.collect::<Value>().to_string(),
                }
            }
            Format::Protobuf => return Err(self.format.unsupported()),
        })
    }

    pub(crate) fn health(self, results: &[EndpointHealth]) -> Formatted {
        Ok(match self.format {
            Format::Simple => results.iter().map(health_text).collect(),
            Format::Table => {
                let rows: Vec<_> = results.iter().map(health_row).collect();
                table::draw(HEALTH, &rows)
            }
            Format::Fields => results.iter().map(health_fields).collect(),
            Format::Json => results
                .iter()
                .map(health_json)
                .collect::<Value>()
                .to_string(),
            Format::Protobuf => return Err(self.format.unsupported()),
        })
    }
}

fn row(endpoint: &EndpointResponse) -> Vec<String> {
    let address = endpoint.endpoint.clone();
    match &endpoint.response {
        Response::Status(response) => {
            let downgrade = response.downgrade_info.clone().unwrap_or_default();
            let id = response
                .header
                .as_ref()
                .map_or(0, |header| header.member_id);
            vec![
                address,
                format!("{id:x}"),
                response.version.clone(),
                response.storage_version.clone(),
                humanize::bytes(response.db_size),
                humanize::bytes(response.db_size_in_use),
                format!(
                    "{}%",
                    100 - response.db_size_in_use * 100 / response.db_size.max(1)
                ),
                humanize::bytes(response.db_size_quota),
                (response.leader == id).to_string(),
                response.is_learner.to_string(),
                response.raft_term.to_string(),
                response.raft_index.to_string(),
                response.raft_applied_index.to_string(),
                response.errors.join(", "),
                downgrade.target_version,
                downgrade.enabled.to_string(),
            ]
        }
        Response::HashKv(response) => vec![
            address,
            response.hash.to_string(),
            response.hash_revision.to_string(),
        ],
        _ => vec![address],
    }
}

fn fields(endpoint: &EndpointResponse, hex: bool) -> String {
    let mut text = String::new();
    header(&mut text, endpoint.response.header(), hex);
    match &endpoint.response {
        Response::Status(response) => {
            status_fields(&mut text, response, &endpoint.endpoint);
        }
        Response::HashKv(HashKvResponse {
            hash,
            hash_revision,
            ..
        }) => {
            field(&mut text, "Endpoint", quote(endpoint.endpoint.as_bytes()));
            field(&mut text, "Hash", hash);
            field(&mut text, "HashRevision", hash_revision);
        }
        _ => {}
    }
    text.push('\n');
    text
}

fn status_fields(text: &mut String, response: &StatusResponse, endpoint: &str) {
    let quoted = |value: &str| quote(value.as_bytes());
    let downgrade = response.downgrade_info.clone().unwrap_or_default();
    field(text, "Version", quoted(&response.version));
    field(text, "StorageVersion", quoted(&response.storage_version));
    field(text, "DBSize", response.db_size);
    field(text, "DBSizeInUse", response.db_size_in_use);
    field(text, "DBSizeQuota", response.db_size_quota);
    field(text, "Leader", response.leader);
    field(text, "IsLearner", response.is_learner);
    field(text, "RaftIndex", response.raft_index);
    field(text, "RaftAppliedIndex", response.raft_applied_index);
    field(
        text,
        "Errors",
        format_args!("[{}]", response.errors.join(" ")),
    );
    field(text, "Endpoint", quoted(endpoint));
    field(
        text,
        "DowngradeTargetVersion",
        quoted(&downgrade.target_version),
    );
    field(text, "DowngradeEnabled", downgrade.enabled);
}

fn health_text(health: &EndpointHealth) -> String {
    let EndpointHealth {
        endpoint,
        took,
        error,
    } = health;
    match error.as_str() {
        "" => format!("{endpoint} is healthy: successfully committed proposal: took = {took}\n"),
        _ => format!("{endpoint} is unhealthy: failed to commit proposal: {error}\n"),
    }
}

fn health_json(health: &EndpointHealth) -> Value {
    let EndpointHealth {
        endpoint,
        took,
        error,
    } = health;
    match error.as_str() {
        "" => json!({"endpoint": endpoint, "health": true, "took": took}),
        _ => json!({"endpoint": endpoint, "health": false, "took": took, "error": error}),
    }
}

fn health_row(health: &EndpointHealth) -> Vec<String> {
    vec![
        health.endpoint.clone(),
        health.error.is_empty().to_string(),
        health.took.clone(),
        health.error.clone(),
    ]
}

fn health_fields(health: &EndpointHealth) -> String {
    let mut text = String::new();
    field(&mut text, "Endpoint", quote(health.endpoint.as_bytes()));
    field(&mut text, "Health", health.error.is_empty());
    field(&mut text, "Took", &health.took);
    field(&mut text, "Error", &health.error);
    text.push('\n');
    text
}

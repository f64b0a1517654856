//! What monitoring asks a node: its health, its version, and its metrics
//! (`server/etcdserver/api/etcdhttp/health.go`).

use std::fmt::Write as _;

use axum::Router;
use axum::extract::{Path, RawQuery, State};
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse as _, Response as HttpResponse};
use axum::routing::get;
use glassraft_base::etcd_api::{
    CLUSTER_VERSION, Error, RangeRequest, Request, StatusResponse, VERSION,
};
use serde_json::json;

use super::cluster::{Caller, Refusal};
use super::endpoint::Node;
use super::json::refused;

/// The checks of `/livez` and `/readyz`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Check {
    DataCorruption,
    SerializableRead,
    LinearizableRead,
    NonLearner,
}

const LIVEZ: &[(&str, Check)] = &[("serializable_read", Check::SerializableRead)];
const READYZ: &[(&str, Check)] = &[
    ("data_corruption", Check::DataCorruption),
    ("serializable_read", Check::SerializableRead),
    ("linearizable_read", Check::LinearizableRead),
    ("non_learner", Check::NonLearner),
];

pub(super) fn routes() -> Router<Node> {
    let livez = |State(node): State<Node>, RawQuery(query): RawQuery| run_all(node, LIVEZ, query);
    let readyz = |State(node): State<Node>, RawQuery(query): RawQuery| run_all(node, READYZ, query);
    let one_of_livez =
        |State(node): State<Node>, Path(name): Path<String>, RawQuery(query): RawQuery| {
            run_one(node, LIVEZ, name, query)
        };
    let one_of_readyz =
        |State(node): State<Node>, Path(name): Path<String>, RawQuery(query): RawQuery| {
            run_one(node, READYZ, name, query)
        };
    Router::new()
        .route("/version", get(version))
        .route("/health", get(health))
        .route("/livez", get(livez))
        .route("/livez/{name}", get(one_of_livez))
        .route("/readyz", get(readyz))
        .route("/readyz/{name}", get(one_of_readyz))
        .route("/metrics", get(metrics))
}

async fn version(State(node): State<Node>) -> HttpResponse {
    node.cluster.until_resumed(node.id).await;
    let versions = json!({
        "etcdserver": VERSION,
        "etcdcluster": CLUSTER_VERSION,
        "storage": CLUSTER_VERSION,
    });
    let headers = [(header::CONTENT_TYPE, "application/json")];
    (headers, versions.to_string()).into_response()
}

/// What the node says of itself. Monitoring needs no user.
pub(super) async fn status(node: &Node) -> Result<StatusResponse, Refusal> {
    let id = node.id;
    node.cluster.until_resumed(id).await;
    let status = node.cluster.query(move |run| run.member_status(id)).await;
    status.flatten().ok_or_else(|| Error::Stopped.into())
}

/// Reads a key. etcd does so as the user `root`, even on a learner. Here, the errors about a missing user and about a
/// learner prove that the node has handled the read. A learner can read if it has a leader.
async fn read(node: &Node, serializable: bool) -> Result<(), Refusal> {
    let caller = Caller {
        node: node.id,
        token: None,
        requires_leader: false,
    };
    let read = Request::Range(RangeRequest {
        key: "health".into(),
        limit: 1,
        keys_only: true,
        serializable,
        ..RangeRequest::default()
    });
    match node.cluster.request(caller, read, None).await {
        Err(refusal) if refusal.message == Error::NotSupportedForLearner.message() => {
            match status(node).await?.leader {
                0 => Err(Error::NoLeader.into()),
                _ => Ok(()),
            }
        }
        Err(refusal) if refusal.message != Error::UserEmpty.message() => Err(refusal),
        _ => Ok(()),
    }
}

/// The active alarms, which the status names as errors.
async fn alarms(node: &Node) -> Result<Vec<&'static str>, Refusal> {
    let errors = status(node).await?.errors;
    let mut names = vec!["NOSPACE", "CORRUPT"];
    names.retain(|name| {
        errors
            .iter()
            .any(|error| error.ends_with(&format!("alarm:{name}")))
    });
    Ok(names)
}

/// The values of a parameter of a query such as `exclude=NOSPACE&serializable=true`.
fn values<'a>(query: &'a str, name: &'a str) -> impl Iterator<Item = &'a str> {
    query.split('&').filter_map(move |part| {
        let (found, value) = part.split_once('=').unwrap_or((part, ""));
        (found == name).then_some(value)
    })
}

/// `/health`: the alarms, the leader, and a read.
async fn health(State(node): State<Node>, RawQuery(query): RawQuery) -> HttpResponse {
    let query = query.unwrap_or_default();
    let serializable = values(&query, "serializable").any(|value| value == "true");
    let reason = match check_health(&node, &query, serializable).await {
        Ok(reason) => reason,
        Err(Refusal { message, .. }) => format!("RANGE ERROR:{message}"),
    };
    let is_healthy = reason.is_empty();
    let status = if is_healthy {
        StatusCode::OK
    } else {
        StatusCode::SERVICE_UNAVAILABLE
    };
    let body = json!({"health": is_healthy.to_string(), "reason": reason}).to_string();
    text(status, body)
}

/// Why the node is not healthy; empty if it is.
async fn check_health(node: &Node, query: &str, serializable: bool) -> Result<String, Refusal> {
    let alarms = alarms(node).await?;
    let mut counted = alarms
        .iter()
        .filter(|alarm| values(query, "exclude").all(|excluded| excluded != **alarm));
    if let Some(alarm) = counted.next() {
        return Ok(format!("ALARM {alarm}"));
    }
    if !serializable && status(node).await?.leader == 0 {
        return Ok("RAFT NO LEADER".to_owned());
    }
    read(node, serializable).await?;
    Ok(String::new())
}

async fn run_one(
    node: Node,
    checks: &'static [(&'static str, Check)],
    name: String,
    query: Option<String>,
) -> HttpResponse {
    match checks.iter().position(|(known, _)| *known == name) {
        Some(place) => run_all(node, &checks[place..=place], query).await,
        None => text(StatusCode::NOT_FOUND, "404 page not found\n".to_owned()),
    }
}

async fn run_all(
    node: Node,
    checks: &'static [(&'static str, Check)],
    query: Option<String>,
) -> HttpResponse {
    let query = query.unwrap_or_default();
    let is_wanted = |(name, _): &&(&str, Check)| values(&query, "exclude").all(|out| out != *name);
    let wanted: Vec<_> = checks.iter().filter(is_wanted).copied().collect();
    run(&node, &wanted, values(&query, "verbose").next().is_some()).await
}

/// Runs the checks. The response lists them if one fails.
async fn run(node: &Node, checks: &[(&str, Check)], is_verbose: bool) -> HttpResponse {
    let mut list = String::new();
    let mut status = StatusCode::OK;
    for (name, check) in checks {
        let _infallible = match check.run(node).await {
            Ok(()) => writeln!(list, "[+]{name} ok"),
            Err(why) => {
                status = StatusCode::SERVICE_UNAVAILABLE;
                writeln!(list, "[-]{name} failed: {why}")
            }
        };
    }
    if status != StatusCode::OK {
        text(status, list + "\n")
    } else if is_verbose {
        text(status, list + "ok\n")
    } else {
        text(status, "ok\n".to_owned())
    }
}

impl Check {
    async fn run(self, node: &Node) -> Result<(), String> {
        let failed = |refusal: Refusal| refusal.message;
        match self {
            Self::SerializableRead => read(node, true).await.map_err(failed),
            Self::LinearizableRead => read(node, false).await.map_err(failed),
            Self::DataCorruption => {
                if alarms(node).await.map_err(failed)?.contains(&"CORRUPT") {
                    Err("alarm activated: CORRUPT".to_owned())
                } else {
                    Ok(())
                }
            }
            Self::NonLearner => {
                if status(node).await.map_err(failed)?.is_learner {
                    Err("not supported for learner".to_owned())
                } else {
                    Ok(())
                }
            }
        }
    }
}

/// A plain text, which browsers do not interpret as anything else.
fn text(status: StatusCode, body: String) -> HttpResponse {
    let headers = [
        (header::CONTENT_TYPE, "text/plain; charset=utf-8"),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
    ];
    (status, headers, body).into_response()
}

/// What Prometheus reads.
async fn metrics(State(node): State<Node>) -> HttpResponse {
    match status(&node).await {
        Ok(status) => text(
            StatusCode::OK,
            node.cluster.metrics.of(node.id).text(&status),
        ),
        Err(refusal) => refused(&refusal),
    }
}

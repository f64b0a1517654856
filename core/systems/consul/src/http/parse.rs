//! What a request means.

use serde::{Deserialize, Deserializer};

use crate::call::{Call, Mode, Query, Read};
use crate::duration;
use crate::state::{
    Check, CheckStatus, Command, KeyOperation, SERF_HEALTH, Service, Session, Verb,
};
use glassraft_base::NodeId;

use super::request::{Method, Request};
use super::response::Response;

const MAX_VALUE_BYTES: usize = 512 * 1024;

/// The maximum number of operations in a transaction.
const MAX_OPERATIONS: usize = 64;

/// The default and the maximum wait time of a blocking query, in ms.
const WAIT_MS: u64 = 5 * 60_000;
const MAX_WAIT_MS: u64 = 10 * 60_000;

/// A lock delay below this number is meant in seconds, all others in ns.
const MIN_LOCK_DELAY_NS: u64 = 1_000;

/// The default lock delay, in ns.
const LOCK_DELAY_NS: u64 = 15_000_000_000;

/// What handles a request.
#[derive(Debug)]
pub(crate) enum Target {
    /// The servers.
    Servers(Call),
    /// The agent itself.
    Agent(AgentCall),
}

/// A call to the agent itself.
#[derive(Debug)]
pub(crate) enum AgentCall {
    Register(ServiceDefinition),
    Deregister(String),
    /// Sets the state of a TTL check.
    Update {
        check: String,
        status: CheckStatus,
        note: String,
    },
    Services,
    Members,
    Leader,
    Peers,
}

/// A service to register, perhaps with a check.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(rename_all = "PascalCase", default)]
pub(crate) struct ServiceDefinition {
    #[serde(rename = "ID")]
    pub(crate) id: String,
    pub(crate) name: String,
    pub(crate) tags: Vec<String>,
    pub(crate) address: String,
    pub(crate) port: u16,
    pub(crate) check: Option<CheckDefinition>,
}

/// A check that the service itself keeps passing.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(rename_all = "PascalCase", default)]
pub(crate) struct CheckDefinition {
    #[serde(rename = "TTL")]
    pub(crate) ttl: String,
    pub(crate) status: CheckStatus,
}

/// The body of a request for a session.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase", default)]
struct SessionDefinition {
    #[serde(flatten)]
    session: Session,
    #[serde(deserialize_with = "lock_delay")]
    lock_delay: u64,
    checks: Option<Vec<String>>,
}

impl Default for SessionDefinition {
    fn default() -> Self {
        Self {
            session: Session::default(),
            lock_delay: LOCK_DELAY_NS,
            checks: None,
        }
    }
}

/// An operation of a transaction.
#[derive(Deserialize)]
struct TransactionOperation {
    #[serde(rename = "KV")]
    key: KeyOperation,
}

/// Reads a lock delay, a number or a duration, in ns.
fn lock_delay<'de, D: Deserializer<'de>>(deserializer: D) -> Result<u64, D::Error> {
    #[derive(Deserialize)]
    #[serde(untagged)]
    enum Delay {
        Number(u64),
        Text(String),
    }
    let delay = match Delay::deserialize(deserializer)? {
        Delay::Number(number) => number,
        Delay::Text(text) => {
            let parsed = duration::parse_whole_ms(&text);
            parsed.map_err(serde::de::Error::custom)? * 1_000_000
        }
    };
    Ok(if delay < MIN_LOCK_DELAY_NS {
        delay * 1_000_000_000
    } else {
        delay
    })
}

/// Finds out what a request to the agent of `node` means.
pub(crate) fn parse(request: &Request, node: NodeId) -> Result<Target, Response> {
    let path = request.path.strip_prefix("/v1/").unwrap_or_default();
    let (area, rest) = path.split_once('/').unwrap_or((path, ""));
    match (request.method, area) {
        (Method::Get, "kv") => parse_key_read(request, rest),
        (_, "kv") => parse_key_write(request, rest),
        (Method::Put, "txn") => parse_transaction(request),
        (_, "session") => parse_session(request, rest, node),
        (_, "agent") => parse_agent(request, rest),
        (Method::Get, _) => {
            if (area, rest) == ("status", "leader") {
                return Ok(Target::Agent(AgentCall::Leader));
            }
            let query = parse_catalog(request, area, rest).ok_or_else(not_found)?;
            read(request, query)
        }
        _ => Err(not_found()),
    }
}

fn not_found() -> Response {
    Response::new(404, "")
}

fn bad(problem: impl Into<String>) -> Response {
    Response::new(400, problem)
}

/// A read with the options of its request.
fn read(request: &Request, query: Query) -> Result<Target, Response> {
    let has = |name| request.parameter(name).is_some();
    let mode = match (has("stale"), has("consistent")) {
        (true, true) => {
            let problem = "Cannot specify ?stale with ?consistent, conflicting semantics.";
            return Err(bad(problem));
        }
        (true, false) => Mode::Stale,
        (false, true) => Mode::Consistent,
        (false, false) => Mode::Default,
    };
    let after = request.parameter("index").unwrap_or("0").parse();
    let wait = request.parameter("wait").map(duration::parse_whole_ms);
    Ok(Target::Servers(Call::Read(Read {
        query,
        mode,
        after: after.map_err(|_| bad("Invalid index"))?,
        wait_ms: match wait.transpose().map_err(|_| bad("Invalid wait time"))? {
            None | Some(0) => WAIT_MS,
            Some(wait_ms) => wait_ms.min(MAX_WAIT_MS),
        },
    })))
}

fn parse_key_read(request: &Request, key: &str) -> Result<Target, Response> {
    let has = |name| request.parameter(name).is_some();
    let query = match key {
        _ if has("keys") => Query::KeyNames {
            prefix: key.to_owned(),
            separator: request.parameter("separator").unwrap_or("").to_owned(),
        },
        _ if has("recurse") => Query::Tree(key.to_owned()),
        "" => return Err(bad("Missing key name")),
        _ => Query::Key {
            key: key.to_owned(),
            is_raw: has("raw"),
        },
    };
    read(request, query)
}

fn parse_key_write(request: &Request, key: &str) -> Result<Target, Response> {
    let number = |name| match request.parameter(name).map(str::parse) {
        None => Ok(None),
        Some(Ok(number)) => Ok(Some(number)),
        Some(Err(_)) => {
            let text = request.parameter(name).unwrap_or_default();
            let problem = format!("strconv.ParseUint: parsing {text:?}: invalid syntax");
            Err(Response::error(problem))
        }
    };
    let cas: Option<u64> = number("cas")?;
    let acquire = request.parameter("acquire");
    let release = request.parameter("release");
    let is_tree = request.parameter("recurse").is_some();
    let is_delete = request.method == Method::Delete;
    let options = [cas.is_some(), acquire.is_some(), release.is_some(), is_tree];
    if options.into_iter().filter(|is_given| *is_given).count() > 1 {
        return Err(bad("Conflicting flags"));
    }
    if key.is_empty() && !is_tree {
        return Err(bad("Missing key name"));
    }
    if request.body.len() > MAX_VALUE_BYTES {
        let size = request.body.len();
        let limit = MAX_VALUE_BYTES;
        let problem = format!("Request body({size} bytes) too large, max size: {limit} bytes.");
        return Err(Response::new(413, problem));
    }
    let verb = match (is_delete, cas, acquire, release) {
        (true, Some(_), ..) => Verb::DeleteCas,
        (true, None, ..) if is_tree => Verb::DeleteTree,
        (true, None, ..) => Verb::Delete,
        (false, Some(_), ..) => Verb::Cas,
        (false, None, Some(_), _) => Verb::Lock,
        (false, None, None, Some(_)) => Verb::Unlock,
        (false, None, None, None) => Verb::Set,
    };
    Ok(Target::Servers(Call::Write(Command::Key(KeyOperation {
        verb,
        key: key.to_owned(),
        value: request.body.clone(),
        flags: number("flags")?.unwrap_or(0),
        index: cas.unwrap_or(0),
        session: acquire.or(release).unwrap_or_default().to_owned(),
    }))))
}

fn parse_transaction(request: &Request) -> Result<Target, Response> {
    let operations: Vec<TransactionOperation> = serde_json::from_str(&request.body)
        .map_err(|error| bad(format!("Failed to parse body: {error}")))?;
    let count = operations.len();
    if count > MAX_OPERATIONS {
        let problem =
            format!("Transaction contains too many operations ({count} > {MAX_OPERATIONS})");
        return Err(Response::new(413, problem));
    }
    let on_keys = operations.into_iter().map(|operation| operation.key);
    let command = Command::Transaction(on_keys.collect());
    Ok(Target::Servers(Call::Write(command)))
}

fn parse_session(request: &Request, rest: &str, node: NodeId) -> Result<Target, Response> {
    let (verb, id) = rest.split_once('/').unwrap_or((rest, ""));
    let id_or = || match id {
        "" => Err(bad("Missing session")),
        id => Ok(id.to_owned()),
    };
    match (request.method, verb) {
        (Method::Put, "create") => {
            let definition: SessionDefinition = match request.body.as_str() {
                "" => SessionDefinition::default(),
                body => serde_json::from_str(body)
                    .map_err(|error| bad(format!("Request decode failed: {error}")))?,
            };
            let mut session = definition.session;
            session.lock_delay = definition.lock_delay;
            if session.node.is_empty() {
                session.node = node.to_string();
            }
            if let Some(checks) = definition.checks {
                session.node_checks = checks;
            } else if session.node_checks.is_empty() {
                session.node_checks.push(SERF_HEALTH.to_owned());
            }
            let command = Command::CreateSession(session);
            Ok(Target::Servers(Call::Write(command)))
        }
        (Method::Put, "destroy") => {
            let command = Command::DestroySession(id_or()?);
            Ok(Target::Servers(Call::Write(command)))
        }
        (Method::Put, "renew") => Ok(Target::Servers(Call::Renew(id_or()?.into()))),
        (Method::Get, "info") => read(request, Query::Session(id_or()?)),
        (Method::Get, "node") => read(request, Query::Sessions(Some(id.to_owned()))),
        (Method::Get, "list") => read(request, Query::Sessions(None)),
        _ => Err(not_found()),
    }
}

fn parse_catalog(request: &Request, area: &str, rest: &str) -> Option<Query> {
    let (name, argument) = rest.split_once('/').unwrap_or((rest, ""));
    Some(match (area, name) {
        ("catalog", "nodes") => Query::Nodes,
        ("catalog", "node") => Query::Node(argument.to_owned()),
        ("catalog", "services") => Query::Services,
        ("catalog" | "health", "service") => Query::Health {
            service: argument.to_owned(),
            is_passing: request.parameter("passing").is_some(),
            tag: request.parameter("tag").map(str::to_owned),
        },
        ("health", "checks") => Query::ServiceChecks(argument.to_owned()),
        ("health", "node") => Query::NodeHealth(argument.to_owned()),
        ("health", "state") => Query::Checks(match argument {
            "any" => None,
            "passing" => Some(CheckStatus::Passing),
            "warning" => Some(CheckStatus::Warning),
            "critical" => Some(CheckStatus::Critical),
            _ => return None,
        }),
        ("operator", "raft") if argument == "configuration" => Query::Peers,
        _ => return None,
    })
}

fn parse_agent(request: &Request, rest: &str) -> Result<Target, Response> {
    let call = match (request.method, rest) {
        (Method::Get, "members") => AgentCall::Members,
        (Method::Get, "services") => AgentCall::Services,
        (Method::Put, "service/register") => {
            let definition: ServiceDefinition = serde_json::from_str(&request.body)
                .map_err(|error| bad(format!("Request decode failed: {error}")))?;
            if definition.name.is_empty() {
                return Err(bad("Missing service name"));
            }
            AgentCall::Register(definition)
        }
        (Method::Put, _) => {
            if let Some(id) = rest.strip_prefix("service/deregister/") {
                AgentCall::Deregister(id.to_owned())
            } else {
                let update = rest
                    .strip_prefix("check/")
                    .and_then(|rest| rest.split_once('/'));
                let (verb, check) = update.ok_or_else(not_found)?;
                AgentCall::Update {
                    check: check.to_owned(),
                    status: match verb {
                        "pass" => CheckStatus::Passing,
                        "warn" => CheckStatus::Warning,
                        "fail" => CheckStatus::Critical,
                        _ => return Err(not_found()),
                    },
                    note: request.parameter("note").unwrap_or_default().to_owned(),
                }
            }
        }
        _ => return Err(not_found()),
    };
    Ok(Target::Agent(call))
}

impl ServiceDefinition {
    /// The service for the catalog. Its identifier is the name unless it has one.
    pub(crate) fn service(&self) -> Service {
        Service {
            id: if self.id.is_empty() {
                self.name.clone()
            } else {
                self.id.clone()
            },
            service: self.name.clone(),
            tags: self.tags.clone(),
            address: self.address.clone(),
            port: self.port,
            ..Service::default()
        }
    }

    /// The service's check for the catalog, and its time to live in ms.
    pub(crate) fn check(&self) -> Option<(Check, u64)> {
        let definition = self.check.as_ref()?;
        let ttl_ms = duration::parse_whole_ms(&definition.ttl).ok()?;
        let service = self.service();
        let check = Check {
            id: format!("service:{}", service.id),
            name: format!("Service '{}' check", service.service),
            status: definition.status,
            service_id: service.id,
            service_name: service.service,
            ..Check::default()
        };
        Some((check, ttl_ms))
    }
}

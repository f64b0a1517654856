//! A real etcd and a simulated one that receive the same requests.

use std::collections::BTreeMap;
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Result, bail, ensure};
use glassraft_base::etcd_api::member_id;
use serde_json::{Value, json};

use crate::ending::{MARGIN, SHORT_TTL};
use crate::etcd::Etcd;
use crate::here::{Here, Transport};
use crate::program::{Request, Step};
use crate::users::{AUTHENTICATE, CLIENTS, INVALID_TOKEN, PASSWORDS, WATCH};

/// A difference between the responses.
#[derive(Debug)]
pub(crate) struct Difference {
    /// The index of the step. `None` for the comparison after the program.
    pub(crate) step: Option<usize>,
    /// The request and both responses.
    pub(crate) text: String,
}

/// The result of a program.
enum ProgramResult {
    Same,
    Differs(Difference),
    /// This machine was too slow for the program's leases.
    TooSlow,
}

/// Both servers. Invariant: they have the same history.
pub(crate) struct Pair {
    etcd: Etcd,
    here: Here,
    /// The clients' tokens at etcd and at the simulated cluster. An empty token means none.
    tokens: [(String, String); CLIENTS],
    /// The current revision of both.
    revision: i64,
    /// The revision of the last compaction.
    compacted: i64,
    /// The earliest time at which etcd can revoke each lease with a short TTL.
    expiries: BTreeMap<i64, Instant>,
    /// Whether auth is enabled and no known password can disable it.
    is_auth_stuck: bool,
}

/// All keys.
const EVERYTHING: &str = r#""key":"AA==","range_end":"AA==""#;

/// The client that authenticates as `root` after a program.
const ROOT_CLIENT: usize = 1;

/// The client with an invalid token.
const INVALID_CLIENT: usize = CLIENTS - 1;

impl Pair {
    /// Starts both servers.
    fn start(transport: Transport) -> Result<Self> {
        let mut tokens: [(String, String); CLIENTS] = Default::default();
        tokens[INVALID_CLIENT] = (INVALID_TOKEN.to_owned(), INVALID_TOKEN.to_owned());
        Ok(Self {
            etcd: Etcd::start()?,
            here: Here::start(transport)?,
            tokens,
            revision: 1,
            compacted: 0,
            expiries: BTreeMap::new(),
            is_auth_stuck: false,
        })
    }

    /// Runs a program on a pair, or on a new one if there is none, and returns the first
    /// difference. Removes the pair if it cannot be used again. If the machine was too slow for a
    /// lease, the program runs again on a new pair. A program that crashes etcd is not compared
    /// further. Calls `on_start` before each start.
    pub(crate) fn run_on(
        pair: &mut Option<Self>,
        transport: Transport,
        program: &[Step],
        mut on_start: impl FnMut(),
    ) -> Result<Option<Difference>> {
        const ATTEMPTS: u32 = 10;
        for _ in 0..ATTEMPTS {
            if pair.is_none() {
                on_start();
            }
            let mut both = match pair.take() {
                Some(both) => both,
                None => Self::start(transport)?,
            };
            let result = match both.run(program) {
                Err(error) => match both.etcd.crash()? {
                    // Up to there, the responses were the same.
                    Some(log) => {
                        println!("this program crashes etcd: {log}");
                        return Ok(None);
                    }
                    None => return Err(error),
                },
                Ok(result) => result,
            };
            match result {
                ProgramResult::Same => {
                    *pair = Some(both).filter(|both| !both.is_auth_stuck);
                    return Ok(None);
                }
                ProgramResult::Differs(difference) => return Ok(Some(difference)),
                ProgramResult::TooSlow => {}
            }
        }
        bail!("this machine is too slow for leases with a TTL of a few seconds");
    }

    fn run(&mut self, program: &[Step]) -> Result<ProgramResult> {
        let first = self.revision + 1;
        for (index, step) in program.iter().enumerate() {
            let difference = match step {
                Step::Request(request) => self.compare(request)?,
                Step::AwaitExpiry(lease) => self.await_expiry(*lease)?,
            };
            let now = Instant::now();
            if self.expiries.values().any(|end| *end < now + MARGIN) {
                return Ok(ProgramResult::TooSlow);
            }
            if let Some(text) = difference {
                return Ok(ProgramResult::Differs(Difference {
                    step: Some(index),
                    text,
                }));
            }
        }
        Ok(match self.compare_final_state(first)? {
            Some(text) => ProgramResult::Differs(Difference { step: None, text }),
            None => ProgramResult::Same,
        })
    }

    /// Compares the state after the program, and disables auth again.
    fn compare_final_state(&mut self, first: i64) -> Result<Option<String>> {
        let response = self.etcd.call("", "/v3/auth/user/list", "{}")?;
        let is_open = serde_json::from_str::<Value>(&response)?
            .get("header")
            .is_some();
        if !is_open && let Some(difference) = self.disable_auth()? {
            return Ok(Some(difference));
        }
        if let Some(difference) = self.compare_users()? {
            return Ok(Some(difference));
        }
        for tokens in &mut self.tokens[..INVALID_CLIENT] {
            *tokens = Default::default();
        }
        let all = self.compare_without_token("/v3/kv/range", &format!("{{{EVERYTHING}}}"))?;
        if all.is_some() || self.is_auth_stuck {
            return Ok(all);
        }
        match self.compare_hashes()? {
            Some(difference) => Ok(Some(difference)),
            None => self.compare_history(first),
        }
    }

    /// Compares the responses to a request without a token.
    fn compare_without_token(&mut self, path: &'static str, body: &str) -> Result<Option<String>> {
        self.compare(&Request {
            client: 0,
            path,
            body: serde_json::from_str(body)?,
        })
    }

    /// Compares the responses to a request.
    fn compare(&mut self, request: &Request) -> Result<Option<String>> {
        let path = request.path;
        let body = request.body_at(self.revision);
        let since = Instant::now();
        let (there, here) = &self.tokens[request.client];
        let (etcd, here) = if path == WATCH {
            (
                self.etcd.first_watch_response(there, &body)?,
                self.here.first_watch_response(here, &body)?,
            )
        } else {
            (
                serde_json::from_str(&self.etcd.call(there, path, &body)?)?,
                serde_json::from_str(&self.here.call(here, path, &body)?)?,
            )
        };
        self.remember(request, &body, since, &etcd, &here)?;
        let etcd = without_masked_fields(etcd);
        let here = without_masked_fields(here);
        Ok((etcd != here).then(|| format!("{path} {body}\n  etcd {etcd}\n  here {here}")))
    }

    /// Remembers the parts of the responses that later steps depend on.
    fn remember(
        &mut self,
        request: &Request,
        body: &str,
        since: Instant,
        etcd: &Value,
        here: &Value,
    ) -> Result<()> {
        if let Some(revision) = number(&etcd["header"]["revision"]) {
            self.revision = revision;
        }
        let request_body: Value = serde_json::from_str(body)?;
        match request.path {
            "/v3/kv/compaction" if etcd.get("header").is_some() => {
                self.compacted = number(&request_body["revision"]).unwrap_or(0);
            }
            AUTHENTICATE => {
                if let (Some(there), Some(here)) = (etcd["token"].as_str(), here["token"].as_str())
                {
                    self.tokens[request.client] = (there.to_owned(), here.to_owned());
                }
            }
            "/v3/lease/grant" => self.update_expiry(etcd, since),
            "/v3/lease/keepalive" => self.update_expiry(&etcd["result"], since),
            "/v3/lease/revoke" if etcd.get("header").is_some() => {
                self.expiries
                    .remove(&number(&request_body["ID"]).unwrap_or(0));
            }
            _ => {}
        }
        Ok(())
    }

    /// Updates the expiry of a lease that was granted or kept alive.
    fn update_expiry(&mut self, granted: &Value, since: Instant) {
        let (Some(id), Some(ttl)) = (number(&granted["ID"]), number(&granted["TTL"])) else {
            return;
        };
        if let Ok(seconds) = u64::try_from(ttl)
            && ttl < SHORT_TTL
        {
            self.expiries
                .insert(id, since + Duration::from_secs(seconds));
        }
    }

    /// Waits until both servers have revoked a lease.
    fn await_expiry(&mut self, lease: u64) -> Result<Option<String>> {
        const POLL_INTERVAL: Duration = Duration::from_millis(20);
        const LIMIT: Duration = Duration::from_secs(30);
        const LEASES: &str = "/v3/lease/leases";
        let has = |answer: &str| -> Result<bool> {
            let answer: Value = serde_json::from_str(answer)?;
            let leases = answer["leases"].as_array();
            Ok(leases.is_some_and(|all| {
                all.iter()
                    .any(|one| number(&one["ID"]) == Some(lease.cast_signed()))
            }))
        };
        let since = Instant::now();
        while has(&self.etcd.call("", LEASES, "{}")?)? {
            ensure!(
                since.elapsed() < LIMIT,
                "etcd does not revoke lease {lease}"
            );
            thread::sleep(POLL_INTERVAL);
        }
        let mut passed = Duration::ZERO;
        while has(&self.here.call("", LEASES, "{}")?)? {
            if passed >= LIMIT {
                return Ok(Some(format!(
                    "etcd has revoked lease {lease}, the simulated cluster has not"
                )));
            }
            self.here.run_for(POLL_INTERVAL);
            passed += POLL_INTERVAL;
        }
        self.expiries.remove(&lease.cast_signed());
        Ok(None)
    }

    /// Disables auth for the next program. This succeeds if `root` has one of the known passwords.
    fn disable_auth(&mut self) -> Result<Option<String>> {
        let by_root = |path, body| Request {
            client: ROOT_CLIENT,
            path,
            body,
        };
        let authenticate =
            |password| by_root(AUTHENTICATE, json!({"name": "root", "password": password}));
        let mut asks: Vec<Request> = PASSWORDS.into_iter().map(authenticate).collect();
        asks.push(by_root("/v3/auth/disable", json!({})));
        // An authenticate request with an expired token would be refused.
        self.tokens[ROOT_CLIENT] = Default::default();
        for request in asks {
            if let Some(difference) = self.compare(&request)? {
                return Ok(Some(difference));
            }
        }
        Ok(None)
    }

    /// Compares all users and roles, and deletes them.
    fn compare_users(&mut self) -> Result<Option<String>> {
        const USERS: [&str; 3] = [
            "/v3/auth/user/list",
            "/v3/auth/user/get",
            "/v3/auth/user/delete",
        ];
        const ROLES: [&str; 3] = [
            "/v3/auth/role/list",
            "/v3/auth/role/get",
            "/v3/auth/role/delete",
        ];
        for (field, name, [list, get, delete]) in
            [("users", "name", USERS), ("roles", "role", ROLES)]
        {
            if let Some(difference) = self.compare_without_token(list, "{}")? {
                return Ok(Some(difference));
            }
            let response: Value = serde_json::from_str(&self.etcd.call("", list, "{}")?)?;
            self.is_auth_stuck = response.get("header").is_none();
            for one in response[field].as_array().into_iter().flatten() {
                let body = json!({ name: one }).to_string();
                for path in [get, delete] {
                    if let Some(difference) = self.compare_without_token(path, &body)? {
                        return Ok(Some(difference));
                    }
                }
            }
        }
        Ok(None)
    }

    /// Compares the hashes of all versions. etcd's gateway does not have them, but etcdctl does.
    ///
    /// etcd compacts in the background. Until that is complete, the hash can include versions that
    /// will be removed (`mvcc/kvstore.go`, `HashByRev`: with nothing to keep, the compaction is
    /// ignored). So the request is repeated for a while.
    fn compare_hashes(&mut self) -> Result<Option<String>> {
        const ATTEMPTS: u32 = 40;
        const PAUSE: Duration = Duration::from_millis(50);
        let here: Value =
            serde_json::from_str(&self.here.call("", "/v3/maintenance/hashkv", "{}")?)?;
        let of = |response: &Value| {
            let compacted = number(&response["compact_revision"]).unwrap_or(0);
            (number(&response["hash"]), compacted)
        };
        let mut etcd_hash = Value::Null;
        for _ in 0..ATTEMPTS {
            let etcd = self.etcd.etcdctl(&["endpoint", "hashkv", "-w", "json"])?;
            let etcd: Value = serde_json::from_str(etcd.trim())?;
            etcd_hash = etcd[0]["HashKV"].clone();
            if of(&etcd_hash) == of(&here) {
                return Ok(None);
            }
            thread::sleep(PAUSE);
        }
        Ok(Some(format!(
            "hash and compact revision\n  etcd {etcd_hash}\n  here {here}"
        )))
    }

    /// Compares all events of a watcher that starts at an old revision.
    fn compare_history(&mut self, first: i64) -> Result<Option<String>> {
        let start = first.max(self.compacted + 1);
        if start > self.revision {
            return Ok(None);
        }
        let body = format!(
            "{{\"create_request\":{{{EVERYTHING},\"start_revision\":{start},\"prev_kv\":true}}}}"
        );
        let last = self.revision;
        let is_last = |line: &Value| {
            let events = line["result"]["events"].as_array();
            let event = events.and_then(|events| events.last());
            let is_over =
                event.and_then(|event| number(&event["kv"]["mod_revision"])) == Some(last);
            is_over || line["result"]["canceled"] == true
        };
        let etcd = events(&self.etcd.watch(&body, is_last)?);
        let here = events(&self.here.watch(&body, is_last)?);
        let index =
            (0..etcd.len().max(here.len())).find(|&index| etcd.get(index) != here.get(index));
        Ok(index.map(|index| {
            let show = |list: &[Value]| {
                list.get(index)
                    .map_or("nothing".to_owned(), Value::to_string)
            };
            let etcd = show(&etcd);
            let here = show(&here);
            format!("watch {body}, event {index}\n  etcd {etcd}\n  here {here}")
        }))
    }
}

/// All events of a stream, in order. Their distribution over the responses depends on how fast
/// etcd's watcher catches up.
fn events(lines: &[Value]) -> Vec<Value> {
    let events = lines
        .iter()
        .filter_map(|line| line["result"]["events"].as_array());
    events.flatten().cloned().collect()
}

/// A number in the format of the gateway or of etcdctl.
fn number(value: &Value) -> Option<i64> {
    value.as_i64().or_else(|| value.as_str()?.parse().ok())
}

/// Fields whose values differ between clusters.
const MASKED: [&str; 13] = [
    "cluster_id",
    "member_id",
    "raft_term",
    "raftIndex",
    "raftTerm",
    "raftAppliedIndex",
    "dbSize",
    "dbSizeInUse",
    // A run in a browser has less space.
    "dbSizeQuota",
    // Some seconds after its start, etcd raises it from 3.5.0.
    "storageVersion",
    "peerURLs",
    "token",
    // The hash of `/v3/maintenance/hash` depends on the storage format.
    "hash",
];

fn without_masked_fields(mut value: Value) -> Value {
    mask(&mut value);
    value
}

fn mask(value: &mut Value) {
    match value {
        Value::Object(object) => {
            object.retain(|name, _| !MASKED.contains(&name.as_str()) && name != "clientURLs");
            // The remaining TTL depends on the time of the request.
            let is_lease = object.contains_key("grantedTTL");
            if is_lease && let Some(left) = object.get_mut("TTL") {
                *left = Value::Null;
            }
            // etcd returns the keys in random order (`lease/lessor.go`, `Keys`, iterates over a
            // map).
            if is_lease && let Some(Value::Array(keys)) = object.get_mut("keys") {
                keys.sort_by_key(Value::to_string);
            }
            // The ID of the only member.
            let is_member = object.get("name") == Some(&json!("n1"));
            if is_member && let Some(id) = object.get_mut("ID") {
                *id = json!(member_id(1).to_string());
            }
            if let Some(leader) = object.get_mut("leader") {
                *leader = json!(member_id(1).to_string());
            }
            object.values_mut().for_each(mask);
        }
        Value::Array(list) => list.iter_mut().for_each(mask),
        _ => {}
    }
}

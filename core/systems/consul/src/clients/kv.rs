//! `consul kv`.

use serde::Serialize;

use crate::http::{KeyPair, Method, Request, Response, indented, to_json};
use crate::state::base64_text;
use glassraft_base::{Behaviour, Change, NodeId};
use glassraft_world::Meaning;

use super::command::{Command, Printed};
use super::flags::Flags;
use super::input::{Stop, resolve};
use super::task::{CallResult, body};

/// A key in an export.
#[derive(Serialize)]
struct Exported {
    key: String,
    flags: u64,
    value: String,
}

/// Starts a subcommand of `consul kv`. `input` is what it reads, if it has to.
pub(super) fn parse(
    words: &[String],
    beside: NodeId,
    input: Option<&str>,
    behaviour: Behaviour,
) -> Result<Command, Stop> {
    let (name, rest) = words.split_first().ok_or("")?;
    match name.as_str() {
        "get" => Ok(get(rest, beside, behaviour)?),
        "put" => put(rest, beside, input),
        "delete" => Ok(delete(rest, beside)?),
        _ => Ok(export(rest, beside)?),
    }
}

fn path(key: &str) -> String {
    format!("/v1/kv/{key}")
}

/// The command's only argument, as a key without a leading slash. An empty key is an error unless `may_be_empty` is set.
fn only_key(flags: &Flags, may_be_empty: bool) -> Result<String, String> {
    let key = match flags.arguments.as_slice() {
        [] => "",
        [key] => key.strip_prefix('/').unwrap_or(key),
        more => {
            let count = more.len();
            return Err(format!("Too many arguments (expected 1, got {count})"));
        }
    };
    if key.is_empty() && !may_be_empty {
        Err("Error! Missing KEY argument".to_owned())
    } else {
        Ok(key.to_owned())
    }
}

fn get(words: &[String], beside: NodeId, behaviour: Behaviour) -> Result<Command, String> {
    let switches = ["base64", "detailed", "keys", "recurse"];
    let flags = Flags::parse(words, &switches, &["separator"])?;
    let names = flags.has("keys");
    let tree = flags.has("recurse");
    let key = only_key(&flags, names || tree)?;
    let node = flags.node(beside)?;
    let request = Request::get(path(&key)).flag("stale", flags.has("stale"));
    let request = if names {
        let separator = match flags.get("separator") {
            "" if !flags.has("separator") || !behaviour.has(Change::ConsulEmptySeparator) => "/",
            separator => separator,
        };
        request.flag("keys", true).with("separator", separator)
    } else if tree {
        request.flag("recurse", true)
    } else {
        request
    };
    let is_detailed = flags.has("detailed");
    let is_base64 = flags.has("base64");
    let print = move |sent: &Request, result: CallResult| -> Printed {
        let Some(json) = found(sent, node, result)? else {
            return if names || tree {
                Ok(String::new())
            } else {
                Err(format!("Error! No key exists at: {key}"))
            };
        };
        if names {
            let keys: Vec<String> = read(&json)?;
            return Ok(keys.join("\n"));
        }
        let pairs: Vec<KeyPair> = read(&json)?;
        let texts = pairs.iter().map(|pair| {
            let value = if is_base64 {
                base64_text::encode(&pair.value)
            } else {
                pair.value.clone()
            };
            if is_detailed {
                detailed(pair, &value)
            } else if tree {
                format!("{}:{value}", pair.key)
            } else {
                value
            }
        });
        let between = if is_detailed { "\n\n" } else { "\n" };
        Ok(texts.collect::<Vec<_>>().join(between))
    };
    let command = Command::new(node, request, print);
    Ok(if names {
        command
    } else if tree {
        command.with_meaning(pairs_in)
    } else {
        command.with_meaning(value_in)
    })
}

/// The value in the response to a read of one key.
fn value_in(response: &Response) -> Meaning {
    // The response for a missing key has no body.
    let mut pairs: Vec<KeyPair> = read(&response.body).unwrap_or_default();
    Meaning::Found(pairs.pop().map(|pair| pair.value))
}

/// The keys and values in the response to a read.
pub(super) fn pairs_in(response: &Response) -> Meaning {
    let pairs: Vec<KeyPair> = read(&response.body).unwrap_or_default();
    let listed = pairs.into_iter().map(|pair| (pair.key, pair.value));
    Meaning::Listed(listed.collect())
}

/// The body of a response to a read; `None` if there is no such key.
fn found(request: &Request, node: NodeId, result: CallResult) -> Result<Option<String>, String> {
    if matches!(&result, Ok(response) if response.status == 404) {
        return Ok(None);
    }
    let response = body(request, node, result)
        .map_err(|error| format!("Error querying Consul agent: {error}"))?;
    Ok(Some(response.body))
}

pub(super) fn read<T: serde::de::DeserializeOwned>(json: &str) -> Result<T, String> {
    serde_json::from_str(json).map_err(|error| error.to_string())
}

fn detailed(pair: &KeyPair, value: &str) -> String {
    let session = match pair.session.as_str() {
        "" => "-",
        session => session,
    };
    [
        ("CreateIndex", pair.create_index.to_string()),
        ("Flags", pair.flags.to_string()),
        ("Key", pair.key.clone()),
        ("LockIndex", pair.lock_index.to_string()),
        ("ModifyIndex", pair.modify_index.to_string()),
        ("Session", session.to_owned()),
        ("Value", value.to_owned()),
    ]
    .map(|(name, value)| format!("{name:17}{value}"))
    .join("\n")
}

/// A request that writes a key.
pub(super) fn put_request(key: &str, data: String, user_flags: u64) -> Request {
    let request = Request::put(path(key), data);
    match user_flags {
        0 => request,
        flags => request.with("flags", flags.to_string()),
    }
}

fn put(words: &[String], beside: NodeId, input: Option<&str>) -> Result<Command, Stop> {
    let switches = ["acquire", "base64", "cas", "release"];
    let flags = Flags::parse(words, &switches, &["flags", "modify-index", "session"])?;
    let (key, data) = match flags.arguments.as_slice() {
        [] => return Err("Error! Missing KEY argument".into()),
        [key] => (key.clone(), String::new()),
        [key, data] => (key.clone(), resolve(data, input)?),
        more => {
            let count = more.len();
            let problem = format!("Error! Too many arguments (expected 1 or 2, got {count})");
            return Err(problem.into());
        }
    };
    let data = if flags.has("base64") {
        base64_text::decode(&data)
            .map_err(|error| format!("Error! Cannot base 64 decode data: {error}"))?
    } else {
        data
    };
    if key.starts_with('/') {
        let problem = format!(
            "Error! Failed writing data: Invalid key. Key must not begin with a '/': {key}"
        );
        return Err(problem.into());
    }
    let session = flags.get("session");
    let acquires = flags.has("acquire");
    let releases = flags.has("release");
    if (acquires || releases) && session.is_empty() {
        return Err("Error! Missing -session (required with -acquire and -release)".into());
    }
    let node = flags.node(beside)?;
    let mut request = put_request(&key, data, flags.number("flags")?);
    let index = flags.number("modify-index")?;
    let cas = flags.has("cas");
    request = if cas {
        request.with("cas", index.to_string())
    } else if acquires {
        request.with("acquire", session)
    } else if releases {
        request.with("release", session)
    } else {
        request
    };
    let print = move |sent: &Request, result: CallResult| -> Printed {
        let response = body(sent, node, result).map_err(|error| {
            if cas {
                format!("Error! Did not write to {key}: {error}")
            } else {
                format!("Error! Failed writing data: {error}")
            }
        })?;
        if response.body != "true" {
            Err(not_written(&key, cas.then_some(index), acquires))
        } else if acquires && !cas {
            Ok(format!("Success! Lock acquired on: {key}"))
        } else if releases && !cas {
            Ok(format!("Success! Lock released on: {key}"))
        } else {
            Ok(format!("Success! Data written to: {key}"))
        }
    };
    Ok(Command::new(node, request, print).with_meaning(|_| Meaning::Confirmation))
}

/// Why a put had no effect: its check-and-set index, or its lock.
fn not_written(key: &str, cas: Option<u64>, acquires: bool) -> String {
    match cas {
        Some(0) => format!(
            "Error! Did not write to {key}: CAS performed with index=0 and key already exists."
        ),
        Some(_) => format!("Error! Did not write to {key}: CAS failed"),
        None if acquires => "Error! Did not acquire lock".to_owned(),
        None => "Error! Did not release lock".to_owned(),
    }
}

fn delete(words: &[String], beside: NodeId) -> Result<Command, String> {
    let flags = Flags::parse(words, &["cas", "recurse"], &["modify-index"])?;
    let cas = flags.has("cas");
    let tree = flags.has("recurse");
    let key = only_key(&flags, tree)?;
    let index = flags.number("modify-index")?;
    let problem = match (cas, tree, index) {
        (true, _, 0) => Some("Must specify -modify-index with -cas!"),
        (false, _, 1..) => Some("Cannot specify -modify-index without -cas!"),
        (true, true, _) => Some("Cannot specify both -cas and -recurse!"),
        _ => None,
    };
    if let Some(problem) = problem {
        return Err(problem.to_owned());
    }
    let node = flags.node(beside)?;
    let request = Request::new(Method::Delete, path(&key)).flag("recurse", tree);
    let request = if cas {
        request.with("cas", index.to_string())
    } else {
        request
    };
    let print = move |sent: &Request, result: CallResult| -> Printed {
        let response = body(sent, node, result).map_err(|error| {
            if tree {
                format!("Error! Did not delete prefix {key}: {error}")
            } else if cas {
                format!("Error! Did not delete key {key}: {error}")
            } else {
                format!("Error deleting key {key}: {error}")
            }
        })?;
        if response.body != "true" {
            Err(format!("Error! Did not delete key {key}: CAS failed"))
        } else if tree {
            Ok(format!("Success! Deleted keys with prefix: {key}"))
        } else {
            Ok(format!("Success! Deleted key: {key}"))
        }
    };
    Ok(Command::new(node, request, print).with_meaning(|_| Meaning::Confirmation))
}

fn export(words: &[String], beside: NodeId) -> Result<Command, String> {
    let flags = Flags::parse(words, &[], &[])?;
    let key = only_key(&flags, true)?;
    let node = flags.node(beside)?;
    let request = Request::get(path(&key))
        .flag("recurse", true)
        .flag("stale", flags.has("stale"));
    let print = move |sent: &Request, result: CallResult| -> Printed {
        let json = found(sent, node, result)?.unwrap_or_else(|| "[]".to_owned());
        let pairs: Vec<KeyPair> = read(&json)?;
        let exported = pairs.into_iter().map(|pair| Exported {
            value: base64_text::encode(&pair.value),
            flags: pair.flags,
            key: pair.key,
        });
        Ok(indented(&to_json(&exported.collect::<Vec<_>>()), "\t"))
    };
    Ok(Command::new(node, request, print).with_meaning(pairs_in))
}

//! What the commands of client programs do with keys.
//!
//! Each system describes its simplest reads and writes for the linearizability check. Students also use options and
//! other commands, which are added here.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use bytes::Bytes;
use serde_json::Value;

use crate::systems;
use glassraft_base::etcd_api::KeyRange;
use glassraft_world::{KeyAccess, Meaning, Output, SystemKind};

use super::intent::{Answer, Form, Intent, Item, ReadIntent, limited};
use super::redis::of_redis;

pub(super) fn intent(system: SystemKind, words: &[String]) -> Option<Intent> {
    let write = |item| Intent::Write(vec![item]);
    let vague = match (systems::info(system).operation)(words) {
        Some(KeyAccess::Read(key)) => return Some(read(&key, Form::Plain, false)),
        Some(KeyAccess::Write(key, value)) => return Some(write(Item::new(key, value))),
        Some(KeyAccess::Delete(key)) => Some(Item::deleted(key)),
        Some(KeyAccess::Replace(key, ..) | KeyAccess::Append(key, _)) => Some(Item::of_key(key)),
        Some(KeyAccess::OtherWrite(key)) => Some(key.map(Item::of_key).unwrap_or_default()),
        None => None,
    };
    let texts: Vec<&str> = words.iter().map(String::as_str).collect();
    let exact = match (system, &texts[..]) {
        (SystemKind::Redis, [name, rest @ ..]) if vague.is_some() => {
            of_redis(&name.to_lowercase(), rest)
        }
        (SystemKind::Redis, [name, key, ..]) if name.eq_ignore_ascii_case("mget") => {
            Some(read(key, Form::Opaque, false))
        }
        (SystemKind::ZooKeeper, [name, rest @ ..]) => of_zookeeper(name, rest),
        (SystemKind::Consul, ["kv", name, rest @ ..]) => of_consul(name, rest),
        (SystemKind::Consul, ["curl", rest @ ..]) => of_curl(rest, vague.is_some()),
        _ => None,
    };
    exact.or(vague.map(write))
}

fn read(key: &str, form: Form, wants_past: bool) -> Intent {
    let covers = vec![KeyRange::One(Bytes::copy_from_slice(key.as_bytes()))];
    Intent::Read(ReadIntent {
        covers,
        wants_past,
        form,
    })
}

/// A write whose value is known only if the response says that it was carried out.
fn conditional(item: Item) -> Intent {
    Intent::Either(vec![item.clone()], vec![item.uncertain()])
}

fn of_zookeeper(name: &str, arguments: &[&str]) -> Option<Intent> {
    let place = arguments.iter().position(|word| word.starts_with('/'))?;
    match (name, &arguments[place..]) {
        ("get", [path, ..]) => Some(read(path, Form::Plain, false)),
        ("delete", [path, ..]) => Some(Intent::Write(vec![Item::deleted(path)])),
        ("deleteall", [path, ..]) => Some(Intent::Write(vec![Item::under(path)])),
        ("set", [path, value, ..]) if !value.starts_with('-') => {
            Some(Intent::Write(vec![Item::new(path, value)]))
        }
        _ => None,
    }
}

fn of_consul(name: &str, arguments: &[&str]) -> Option<Intent> {
    let has = |flag: &str| {
        let mut flags = arguments.iter().filter(|word| word.starts_with('-'));
        flags.any(|word| word.trim_start_matches('-').trim_end_matches("=true") == flag)
    };
    let form = match (name, arguments) {
        ("put", [.., key, value]) if !key.starts_with('-') && !has("base64") => {
            let lifetime_us = has("acquire").then_some(0);
            return Some(Intent::Either(
                vec![Item {
                    lifetime_us,
                    ..Item::new(key, value)
                }],
                Vec::new(),
            ));
        }
        ("delete", [.., prefix]) if has("recurse") && !prefix.starts_with('-') => {
            return Some(Intent::Write(vec![Item::under(
                prefix.trim_start_matches('/'),
            )]));
        }
        ("delete", [.., key]) if !key.starts_with('-') => {
            return Some(conditional(Item::deleted(key)));
        }
        ("export", _) => Form::Json,
        ("get", _) if has("keys") || has("base64") => Form::Opaque,
        ("get", _) if has("detailed") => Form::Table,
        ("get", _) if has("recurse") => Form::Lines,
        ("get", _) => Form::Plain,
        _ => return None,
    };
    Some(read(arguments.last().unwrap_or(&""), form, has("stale")))
}

fn of_curl(arguments: &[&str], is_write: bool) -> Option<Intent> {
    let (_, address) = arguments
        .iter()
        .find_map(|word| word.split_once("/v1/kv/"))?;
    let (key, query) = address.split_once('?').unwrap_or((address, ""));
    let has = |name| {
        query
            .split('&')
            .any(|part| part.split('=').next() == Some(name))
    };
    if !is_write {
        // Other options can hide the value, or print something beside it.
        let is_quiet =
            |word: &&str| !word.starts_with('-') || ["-s", "-sS", "--silent", "-X"].contains(word);
        let form = match (
            has("raw") && !has("recurse"),
            arguments.iter().all(is_quiet),
        ) {
            (true, true) => Form::Plain,
            (true, false) => Form::Opaque,
            (false, _) => Form::Json,
        };
        return Some(read(key, form, has("stale")));
    }
    let flag = arguments
        .iter()
        .position(|word| *word == "-d" || word.starts_with("--data"))?;
    let item = Item {
        lifetime_us: has("acquire").then_some(0),
        ..Item::new(key, arguments.get(flag + 1)?)
    };
    let is_put = arguments.iter().any(|word| word.ends_with("PUT"));
    is_put.then(|| conditional(item))
}

/// What a program has printed as the successful response to a command.
pub(super) fn answer(intent: &Intent, output: &Output) -> Answer {
    let text = &output.text;
    let items = match intent {
        Intent::Read(reading) => returned(reading, output).unwrap_or_else(|| vec![Item::default()]),
        _ => Vec::new(),
    };
    let denials: &[&str] = match intent {
        // `SET NX GET` prints the old value, which can be any text.
        Intent::Either(success, _) if success.is_empty() => &["", "(nil)"],
        _ => &["", "(nil)", "0", "(integer) 0", "false"],
    };
    let is_denial = denials.contains(&text.lines().last().unwrap_or_default());
    // A command in a transaction can fail while the others are carried out.
    let has_error =
        text.starts_with("Error!") || text.contains("ERR ") || text.contains("WRONGTYPE ");
    Answer {
        items,
        has_held: output.meaning == Meaning::Confirmation || !is_denial && !has_error,
    }
}

/// The keys and values in the response to a read; `None` if its text cannot be understood.
fn returned(reading: &ReadIntent, output: &Output) -> Option<Vec<Item>> {
    let text = &output.text;
    let [KeyRange::One(asked)] = &reading.covers[..] else {
        return None;
    };
    let row = |name| {
        text.lines()
            .filter_map(move |line| Some(line.strip_prefix(name)?.trim_start()))
    };
    Some(match reading.form {
        Form::Opaque => return None,
        Form::Plain => limited(output.value().map(|value| Item::new(asked, value))),
        Form::Lines => limited(text.lines().map(|line| {
            // If a line has several colons, nothing tells where its key ends.
            let pair = line
                .split_once(':')
                .filter(|(_, value)| !value.contains(':'));
            pair.map_or_else(Item::default, |(key, value)| Item::new(key, value))
        })),
        Form::Table => limited(
            row("Key ")
                .zip(row("Value "))
                .map(|(key, value)| Item::new(key, value)),
        ),
        Form::Json => {
            let objects: Vec<Value> = serde_json::from_str(&text[text.find('[')?..]).ok()?;
            limited(
                objects
                    .iter()
                    .map(|object| item_in(object).unwrap_or_default()),
            )
        }
    })
}

/// The item in a JSON object of Consul. The HTTP API capitalises the names of the fields, and `kv export` does not.
fn item_in(object: &Value) -> Option<Item> {
    let field = |name: &str| {
        object
            .get(name)
            .or(object.get(name.to_lowercase()))?
            .as_str()
    };
    Some(Item::new(
        field("Key")?,
        STANDARD.decode(field("Value")?).ok()?,
    ))
}

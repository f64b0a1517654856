//! What the commands of client programs do with keys.
//!
//! Each system describes its simplest reads and writes for the linearizability check. Students also use options and
//! other commands, which are added here.

use bytes::Bytes;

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
        ("get", _) if has("keys") => Form::Opaque,
        ("get" | "export", _) => Form::Plain,
        _ => return None,
    };
    let key = arguments.last().unwrap_or(&"").trim_start_matches('/');
    Some(read(key, form, has("stale")))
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
        return Some(read(key, Form::Plain, has("stale")));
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

/// What the successful response to a command says.
pub(super) fn answer(intent: &Intent, output: &Output) -> Answer {
    let items = match (intent, &output.meaning) {
        (Intent::Read(_), Meaning::Listed(pairs)) => {
            limited(pairs.iter().map(|(key, value)| Item::new(key, value)))
        }
        (Intent::Read(reading), meaning) => match (&reading.covers[..], meaning) {
            ([KeyRange::One(key)], Meaning::Found(value)) => {
                limited(value.iter().map(|found| Item::new(key, found)))
            }
            _ => vec![Item::default()],
        },
        _ => Vec::new(),
    };
    let is_denial = matches!(
        output.meaning,
        Meaning::Found(None) | Meaning::Number(0) | Meaning::PartialFailure
    );
    Answer {
        items,
        has_held: !is_denial,
    }
}

//! What the writes of Redis do with keys.

use std::collections::BTreeMap;

use glassraft_base::Micros;

use super::intent::{Effect, Intent, Item, limited};

/// What a Redis command does with keys; `None` if nothing more is known about the write than its first key.
pub(super) fn of_redis(name: &str, arguments: &[&str]) -> Option<Intent> {
    let unless_denied = |items| Intent::Either(items, Vec::new());
    let expire = |key: &str, options: &[&str]| {
        Intent::Write(vec![Item {
            lifetime_us: lifetime_us(options),
            effect: Effect::SetLifetime,
            ..Item::of_key(key)
        }])
    };
    Some(match (name, arguments) {
        ("set" | "getset", [key, value, options @ ..]) => set(key, value, options),
        ("setnx", [key, value]) => set(key, value, &["nx"]),
        ("setex", [key, time, value]) => set(key, value, &["ex", time]),
        ("psetex", [key, time, value]) => set(key, value, &["px", time]),
        ("mset", _) => Intent::Write(pairs(arguments)?),
        ("msetnx", _) => unless_denied(pairs(arguments)?),
        ("del" | "unlink", _) => unless_denied(limited(arguments.iter().map(Item::deleted))),
        ("expire", [key, time, ..]) => expire(key, &["ex", time]),
        ("pexpire", [key, time, ..]) => expire(key, &["px", time]),
        ("expireat" | "pexpireat", [key, ..]) => expire(key, &["exat"]),
        ("getex" | "persist", [key, options @ ..]) => expire(key, options),
        ("copy", [_, to, ..]) => unless_denied(vec![Item::of_key(to)]),
        ("rename" | "renamenx" | "smove" | "lmove" | "rpoplpush", [from, to, ..]) => {
            Intent::Write(vec![Item::of_key(from), Item::of_key(to)])
        }
        _ => return None,
    })
}

fn set(key: &str, value: &str, options: &[&str]) -> Intent {
    let has = |option| options.iter().any(|word| word.eq_ignore_ascii_case(option));
    let item = Item {
        lifetime_us: lifetime_us(options),
        effect: if has("keepttl") {
            Effect::SetValue
        } else {
            Effect::Set
        },
        ..Item::new(key, value)
    };
    match (has("nx"), has("xx"), has("get")) {
        // The response is the old value, so the write was carried out if there is none.
        (true, _, true) => Intent::Either(Vec::new(), vec![item]),
        (true, ..) | (_, true, _) => Intent::Either(vec![item], Vec::new()),
        _ => Intent::Write(vec![item]),
    }
}

/// The keys and values of `MSET`. Of two values for one key, the later one stays.
fn pairs(arguments: &[&str]) -> Option<Vec<Item>> {
    let (whole, rest) = arguments.as_chunks();
    let last = BTreeMap::from_iter(whole.iter().map(|[key, value]| (key, value)));
    let items = last.iter().map(|(key, value)| Item::new(key, value));
    rest.is_empty().then(|| limited(items))
}

fn lifetime_us(options: &[&str]) -> Option<Micros> {
    options
        .iter()
        .enumerate()
        .rev()
        .find_map(|(index, option)| {
            let unit_us: Micros = match &*option.to_lowercase() {
                "ex" => 1_000_000,
                "px" => 1_000,
                "exat" | "pxat" => 0,
                _ => return None,
            };
            let amount = options.get(index + 1).and_then(|word| word.parse().ok());
            Some(unit_us.saturating_mul(amount.unwrap_or(0)))
        })
}

//! Strings.

use bytes::Bytes;

use crate::data::{Data, Stored};
use crate::reply::Reply;

use super::call::{Call, CommandResult, now, syntax_error, word, wrong_arity};

fn reply_of(text: Option<&Bytes>) -> Reply {
    text.map_or(Reply::Nil, |text| Reply::Bulk(text.clone()))
}

pub(super) fn get(call: &mut Call<'_>) -> CommandResult {
    now(reply_of(
        call.server.data.string(&call.arguments[1], call.now_ms)?,
    ))
}

pub(super) fn mget(call: &mut Call<'_>) -> CommandResult {
    let keys = call.arguments[1..].iter();
    let values = keys.map(|key| {
        let text = call.server.data.string(key, call.now_ms);
        reply_of(text.unwrap_or(None))
    });
    now(Reply::Array(values.collect()))
}

pub(super) fn strlen(call: &mut Call<'_>) -> CommandResult {
    let text = call.server.data.string(&call.arguments[1], call.now_ms)?;
    now(Reply::count(text.map_or(0, Bytes::len)))
}

#[derive(Default)]
struct SetOptions {
    only_if: Option<bool>,
    returns_old: bool,
    keeps_expiry: bool,
    expires_at_ms: Option<u64>,
}

impl SetOptions {
    fn parse(call: &Call<'_>) -> Result<Self, Reply> {
        let mut options = Self::default();
        let mut place = 3;
        while let Some(option) = call.arguments.get(place) {
            let name = String::from_utf8_lossy(option).to_uppercase();
            match &*name {
                "NX" if options.only_if != Some(true) => options.only_if = Some(false),
                "XX" if options.only_if != Some(false) => options.only_if = Some(true),
                "GET" => options.returns_old = true,
                "KEEPTTL" if options.expires_at_ms.is_none() => options.keeps_expiry = true,
                "EX" | "PX" | "EXAT" | "PXAT"
                    if options.expires_at_ms.is_none()
                        && !options.keeps_expiry
                        && call.arguments.len() > place + 1 =>
                {
                    place += 1;
                    options.expires_at_ms = Some(expiry(call, &name, place)?);
                }
                _ => return Err(syntax_error()),
            }
            place += 1;
        }
        Ok(options)
    }
}

/// When a string expires, from an option such as `EX` and the argument behind it.
fn expiry(call: &Call<'_>, option: &str, place: usize) -> Result<u64, Reply> {
    let span = u64::try_from(call.integer(place)?).ok();
    let Some(span) = span.filter(|span| *span > 0) else {
        let name = call.name();
        return Err(Reply::error(format!(
            "invalid expire time in '{name}' command"
        )));
    };
    let unit_ms = if option.starts_with('E') { 1_000 } else { 1 };
    let from_ms = if option.ends_with("AT") {
        0
    } else {
        call.now_ms
    };
    Ok(from_ms.saturating_add(span.saturating_mul(unit_ms)))
}

/// Sets a string, and tells the replicas.
fn store(call: &mut Call<'_>, key: &Bytes, value: &Bytes, expires_at_ms: Option<u64>) {
    let entry = Stored {
        value: Data::String(value.clone()),
        expires_at_ms,
    };
    call.server.data.set(key.clone(), entry);
    let mut words = vec![word("SET"), key.clone(), value.clone()];
    if let Some(at_ms) = expires_at_ms {
        words.extend([word("PXAT"), word(at_ms.to_string())]);
    }
    call.changed(words);
    call.notify("set", key);
}

pub(super) fn set(call: &mut Call<'_>) -> CommandResult {
    let options = SetOptions::parse(call)?;
    let key = &call.arguments[1];
    let value = &call.arguments[2];
    let data = &call.server.data;
    let old = if options.returns_old {
        reply_of(data.string(key, call.now_ms)?)
    } else {
        Reply::OK
    };
    let known = data.stored(key, call.now_ms);
    if options
        .only_if
        .is_some_and(|exists| exists != known.is_some())
    {
        return now(if options.returns_old { old } else { Reply::Nil });
    }
    let kept = known.and_then(|entry| entry.expires_at_ms);
    let expires_at_ms = match options.expires_at_ms {
        None if options.keeps_expiry => kept,
        given => given,
    };
    store(call, key, value, expires_at_ms);
    if options.expires_at_ms.is_some() {
        call.notify("expire", key);
    }
    now(old)
}

pub(super) fn setnx(call: &mut Call<'_>) -> CommandResult {
    let key = &call.arguments[1];
    let value = &call.arguments[2];
    let is_new = call.server.data.stored(key, call.now_ms).is_none();
    if is_new {
        store(call, key, value, None);
    }
    now(Reply::flag(is_new))
}

/// `SETEX` and `PSETEX`.
pub(super) fn setex(call: &mut Call<'_>) -> CommandResult {
    let key = &call.arguments[1];
    let value = &call.arguments[3];
    let option = if call.name().starts_with('p') {
        "PX"
    } else {
        "EX"
    };
    let expires_at_ms = expiry(call, option, 2)?;
    store(call, key, value, Some(expires_at_ms));
    call.notify("expire", key);
    now(Reply::OK)
}

pub(super) fn getset(call: &mut Call<'_>) -> CommandResult {
    let key = &call.arguments[1];
    let value = &call.arguments[2];
    let old = reply_of(call.server.data.string(key, call.now_ms)?);
    store(call, key, value, None);
    now(old)
}

/// `MSET`, and `MSETNX`, which sets all keys or none.
pub(super) fn mset(call: &mut Call<'_>) -> CommandResult {
    let rest = &call.arguments[1..];
    if !rest.len().is_multiple_of(2) {
        return Err(wrong_arity(&call.name()));
    }
    let pairs = rest.as_chunks::<2>().0;
    let only_new = call.name() == "msetnx";
    let is_known = |[key, _]: &[Bytes; 2]| call.server.data.stored(key, call.now_ms).is_some();
    if only_new && pairs.iter().any(is_known) {
        return now(Reply::Integer(0));
    }
    for [key, value] in pairs {
        let entry = Stored {
            value: Data::String(value.clone()),
            expires_at_ms: None,
        };
        call.server.data.set(key.clone(), entry);
        call.notify("set", key);
    }
    call.changed_as_typed();
    now(if only_new {
        Reply::Integer(1)
    } else {
        Reply::OK
    })
}

/// `GETEX`: reads a string, and changes when it expires.
pub(super) fn getex(call: &mut Call<'_>) -> CommandResult {
    let key = &call.arguments[1];
    let text = reply_of(call.server.data.string(key, call.now_ms)?);
    let option = call
        .arguments
        .get(2)
        .map(|option| option.to_ascii_uppercase());
    let expires_at_ms = match (option.as_deref(), call.arguments.len()) {
        (None, _) => return now(text),
        (Some(b"PERSIST"), 3) => None,
        (Some(option @ (b"EX" | b"PX" | b"EXAT" | b"PXAT")), 4) => {
            Some(expiry(call, &String::from_utf8_lossy(option), 3)?)
        }
        _ => return Err(syntax_error()),
    };
    if text != Reply::Nil {
        call.server.data.set_expiry(key, expires_at_ms);
        match expires_at_ms {
            Some(at_ms) => {
                call.changed([word("PEXPIREAT"), key.clone(), word(at_ms.to_string())]);
                call.notify("expire", key);
            }
            None => {
                call.changed([word("PERSIST"), key.clone()]);
                call.notify("persist", key);
            }
        }
    }
    now(text)
}

pub(super) fn getdel(call: &mut Call<'_>) -> CommandResult {
    let key = call.arguments[1].clone();
    let old = reply_of(call.server.data.string(&key, call.now_ms)?);
    if call.server.data.delete(&key) {
        call.changed([word("DEL"), key.clone()]);
        call.notify("del", &key);
    }
    now(old)
}

pub(super) fn append(call: &mut Call<'_>) -> CommandResult {
    let key = call.arguments[1].clone();
    let more = call.arguments[2].clone();
    let length = call.server.data.append(&key, &more, call.now_ms)?;
    call.changed_as_typed();
    call.notify("append", &key);
    now(Reply::count(length))
}

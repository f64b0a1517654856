//! Hashes.

use bytes::Bytes;

use crate::data::{Hash, parse, parse_float, sum_text};
use crate::reply::Reply;

use super::call::{Call, CommandResult, bulks, now, syntax_error, word, wrong_arity};

/// `HSET`, and `HMSET`, which does not count the new fields.
pub(super) fn hset(call: &mut Call<'_>) -> CommandResult {
    let key = &call.arguments[1];
    let rest = &call.arguments[2..];
    if !rest.len().is_multiple_of(2) {
        return Err(wrong_arity(&call.name()));
    }
    let pairs = rest.as_chunks::<2>().0.iter();
    let new = call.server.data.edit_hash(key, |fields| {
        let new = pairs.filter(|[name, value]| fields.insert(name, value.clone()));
        new.count()
    })?;
    call.edited("hset", key);
    now(if call.name() == "hmset" {
        Reply::OK
    } else {
        Reply::count(new)
    })
}

pub(super) fn hsetnx(call: &mut Call<'_>) -> CommandResult {
    let key = &call.arguments[1];
    let name = &call.arguments[2];
    let text = &call.arguments[3];
    if call.server.data.hash(key, call.now_ms)?.contains(name) {
        return now(Reply::Integer(0));
    }
    let add = |fields: &mut Hash| fields.insert(name, text.clone());
    call.server.data.edit_hash(key, add)?;
    call.edited("hset", key);
    now(Reply::Integer(1))
}

pub(super) fn hdel(call: &mut Call<'_>) -> CommandResult {
    let key = &call.arguments[1];
    let names = &call.arguments[2..];
    let deleted = call
        .server
        .data
        .edit_hash(key, |fields| fields.remove_all(names))?;
    if deleted > 0 {
        call.edited("hdel", key);
    }
    now(Reply::count(deleted))
}

pub(super) fn hget(call: &mut Call<'_>) -> CommandResult {
    let fields = call.server.data.hash(&call.arguments[1], call.now_ms)?;
    let found = fields.get(&call.arguments[2]).cloned();
    now(found.map_or(Reply::Nil, Reply::Bulk))
}

pub(super) fn hmget(call: &mut Call<'_>) -> CommandResult {
    let fields = call.server.data.hash(&call.arguments[1], call.now_ms)?;
    let names = call.arguments[2..].iter();
    let found = names.map(|name| fields.get(name).cloned());
    let replies = found.map(|value| value.map_or(Reply::Nil, Reply::Bulk));
    now(Reply::Array(replies.collect()))
}

pub(super) fn hgetall(call: &mut Call<'_>) -> CommandResult {
    let fields = call.server.data.hash(&call.arguments[1], call.now_ms)?;
    now(bulks(fields.iter().flat_map(|(name, value)| [name, value])))
}

pub(super) fn hkeys(call: &mut Call<'_>) -> CommandResult {
    let fields = call.server.data.hash(&call.arguments[1], call.now_ms)?;
    now(bulks(fields.names()))
}

pub(super) fn hvals(call: &mut Call<'_>) -> CommandResult {
    let fields = call.server.data.hash(&call.arguments[1], call.now_ms)?;
    now(bulks(fields.iter().map(|(_, value)| value)))
}

pub(super) fn hlen(call: &mut Call<'_>) -> CommandResult {
    let fields = call.server.data.hash(&call.arguments[1], call.now_ms)?;
    now(Reply::count(fields.len()))
}

pub(super) fn hexists(call: &mut Call<'_>) -> CommandResult {
    let fields = call.server.data.hash(&call.arguments[1], call.now_ms)?;
    now(Reply::flag(fields.contains(&call.arguments[2])))
}

pub(super) fn hstrlen(call: &mut Call<'_>) -> CommandResult {
    let fields = call.server.data.hash(&call.arguments[1], call.now_ms)?;
    let value = fields.get(&call.arguments[2]);
    now(Reply::count(value.map_or(0, Bytes::len)))
}

pub(super) fn hincrby(call: &mut Call<'_>) -> CommandResult {
    let key = &call.arguments[1];
    let name = &call.arguments[2];
    let by = call.integer(3)?;
    let number = match call.server.data.hash(key, call.now_ms)?.get(name) {
        None => 0,
        Some(text) => parse(text).ok_or_else(|| Reply::error("hash value is not an integer"))?,
    };
    let sum = number
        .checked_add(by)
        .ok_or_else(|| Reply::error("increment or decrement would overflow"))?;
    let change = |fields: &mut Hash| fields.insert(name, word(sum.to_string()));
    call.server.data.edit_hash(key, change)?;
    call.edited("hincrby", key);
    now(Reply::Integer(sum))
}

pub(super) fn hincrbyfloat(call: &mut Call<'_>) -> CommandResult {
    let [_, key, name, _] = call.arguments else {
        return Err(syntax_error());
    };
    let by = call.float(3)?;
    let number = match call.server.data.hash(key, call.now_ms)?.get(name) {
        None => 0.0,
        Some(text) => parse_float(text).ok_or_else(|| Reply::error("hash value is not a float"))?,
    };
    let sum = Some(number + by)
        .filter(|sum| sum.is_finite())
        .ok_or_else(|| Reply::error("increment would produce NaN or Infinity"))?;
    let text = word(sum_text(sum));
    let change = |fields: &mut Hash| fields.insert(name, text.clone());
    call.server.data.edit_hash(key, change)?;
    // Replicas copy the sum, because another machine might round in another way.
    call.changed([word("HSET"), key.clone(), name.clone(), text.clone()]);
    call.notify("hincrbyfloat", key);
    now(Reply::Bulk(text))
}

/// `HRANDFIELD KEY [COUNT [WITHVALUES]]`.
pub(super) fn hrandfield(call: &mut Call<'_>) -> CommandResult {
    let with_values = match call.arguments.len() {
        ..=3 => false,
        4 if call.is(3, "WITHVALUES") => true,
        _ => return Err(syntax_error()),
    };
    let hash = call.server.data.hash(&call.arguments[1], call.now_ms)?;
    let fields: Vec<_> = hash.iter().collect();
    if call.arguments.len() == 2 {
        let chosen = call.server.choose(&fields, 1).pop();
        return now(chosen.map_or(Reply::Nil, |(name, _)| Reply::Bulk(name.clone())));
    }
    let chosen = call.server.choose(&fields, call.integer(2)?);
    let words = chosen.into_iter().flat_map(|(name, value)| {
        let value = with_values.then_some(value);
        [name].into_iter().chain(value)
    });
    now(bulks(words))
}

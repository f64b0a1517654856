//! Commands for keys of any kind.

use bytes::Bytes;

use crate::data::Keyspace;
use crate::reply::Reply;
use crate::server::session;
use glassraft_base::Change;

use super::call::{Call, CommandResult, bulks, now, syntax_error, word};

pub(super) fn exists(call: &mut Call<'_>) -> CommandResult {
    let keys = call.arguments[1..].iter();
    let known = keys.filter(|key| call.server.data.stored(key, call.now_ms).is_some());
    now(Reply::count(known.count()))
}

pub(super) fn kind(call: &mut Call<'_>) -> CommandResult {
    let entry = call.server.data.stored(&call.arguments[1], call.now_ms);
    now(Reply::Status(
        entry.map_or("none", |entry| entry.value.kind()),
    ))
}

pub(super) fn keys(call: &mut Call<'_>) -> CommandResult {
    let pattern = &call.arguments[1];
    let keys = call.server.data.all_stored(call.now_ms).map(|(key, _)| key);
    now(bulks(keys.filter(|key| session::matches(pattern, key))))
}

pub(super) fn randomkey(call: &mut Call<'_>) -> CommandResult {
    let keys: Vec<Bytes> = call
        .server
        .data
        .all_stored(call.now_ms)
        .map(|(key, _)| key.clone())
        .collect();
    let key = call.server.choose(&keys, 1).pop();
    now(key.map_or(Reply::Nil, Reply::Bulk))
}

/// Counts the keys that are stored. On a replica, some may have expired.
pub(super) fn dbsize(call: &mut Call<'_>) -> CommandResult {
    now(Reply::count(call.server.data.len()))
}

pub(super) fn del(call: &mut Call<'_>) -> CommandResult {
    let mut deleted = Vec::new();
    for key in &call.arguments[1..] {
        if call.server.data.delete(key) {
            deleted.push(key.clone());
        }
    }
    let count = deleted.len();
    if count > 0 {
        call.changed([word("DEL")].into_iter().chain(deleted.iter().cloned()));
    }
    for key in &deleted {
        call.notify("del", key);
    }
    now(Reply::count(count))
}

/// `FLUSHALL` and `FLUSHDB`, of which only the first saves at once.
pub(super) fn flushall(call: &mut Call<'_>) -> CommandResult {
    let is_known = call.is(1, "ASYNC") || call.is(1, "SYNC");
    if call.arguments.len() > 1 && !(is_known && call.arguments.len() == 2) {
        return Err(syntax_error());
    }
    call.server.data = Keyspace::default();
    call.changed([word("FLUSHALL")]);
    let has_save_points = call
        .server
        .config
        .get("save")
        .is_some_and(|points| !points.is_empty());
    if call.name() == "flushall"
        && has_save_points
        && call.server.behaviour.has(Change::NothingIgnored)
    {
        call.server.save_to_disk(call.now_ms);
    }
    now(Reply::OK)
}

/// `RENAME`, and `RENAMENX`, which keeps a key that has the new name.
pub(super) fn rename(call: &mut Call<'_>) -> CommandResult {
    let from = &call.arguments[1];
    let to = &call.arguments[2];
    let keeps_other = call.name() == "renamenx";
    let data = &mut call.server.data;
    let Some(entry) = data.stored(from, call.now_ms).cloned() else {
        return Err(Reply::error("no such key"));
    };
    if keeps_other && data.stored(to, call.now_ms).is_some() {
        return now(Reply::Integer(0));
    }
    if from == to && call.server.behaviour.has(Change::RedisMoveWithinKey) {
        return now(Reply::OK);
    }
    data.delete(from);
    data.set(to.clone(), entry);
    call.changed_as_typed();
    call.notify("rename_from", from);
    call.notify("rename_to", to);
    now(if keeps_other {
        Reply::Integer(1)
    } else {
        Reply::OK
    })
}

/// `COPY FROM TO [DB 0] [REPLACE]`.
pub(super) fn copy(call: &mut Call<'_>) -> CommandResult {
    let from = &call.arguments[1];
    let to = &call.arguments[2];
    let mut replaces = false;
    let mut place = 3;
    while place < call.arguments.len() {
        if call.is(place, "REPLACE") {
            replaces = true;
        } else if call.is(place, "DB") && place + 1 < call.arguments.len() {
            place += 1;
            check_database(call.integer(place)?)?;
        } else {
            return Err(syntax_error());
        }
        place += 1;
    }
    if from == to {
        let problem = "source and destination objects are the same";
        return Err(Reply::error(problem));
    }
    let data = &mut call.server.data;
    let Some(entry) = data.stored(from, call.now_ms).cloned() else {
        return now(Reply::Integer(0));
    };
    if !replaces && data.stored(to, call.now_ms).is_some() {
        return now(Reply::Integer(0));
    }
    data.set(to.clone(), entry);
    call.changed_as_typed();
    call.notify("copy_to", to);
    now(Reply::Integer(1))
}

pub(super) fn select(call: &mut Call<'_>) -> CommandResult {
    check_database(call.integer(1)?)?;
    now(Reply::OK)
}

/// Refuses every database but 0, which is the only one in the simulation.
fn check_database(number: i64) -> Result<(), Reply> {
    match number {
        0 => Ok(()),
        1..16 => Err(Reply::error("the simulation has database 0 only")),
        _ => Err(Reply::error("DB index is out of range")),
    }
}

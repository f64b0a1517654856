//! Sets.

use bytes::Bytes;

use crate::data::{Data, Set, Stored, parse};
use crate::reply::Reply;
use glassraft_base::Change;

use super::call::{Call, CommandResult, bulks, now, syntax_error, word};

/// The members in the order in which Redis lists them: a set of whole numbers is sorted.
pub(super) fn listed(set: &Set) -> Vec<Bytes> {
    let mut members: Vec<Bytes> = set.names().cloned().collect();
    if members.iter().all(|member| parse(member).is_some()) {
        members.sort_by_key(|member| parse(member));
    }
    members
}

pub(super) fn sadd(call: &mut Call<'_>) -> CommandResult {
    let key = &call.arguments[1];
    let added = &call.arguments[2..];
    let new = call.server.data.edit_set(key, |members| {
        added
            .iter()
            .filter(|member| members.insert(member, ()))
            .count()
    })?;
    if new > 0 {
        call.edited("sadd", key);
    }
    now(Reply::count(new))
}

fn remove(call: &mut Call<'_>, key: &Bytes, removed: &[Bytes]) -> Result<usize, Reply> {
    Ok(call
        .server
        .data
        .edit_set(key, |members| members.remove_all(removed))?)
}

pub(super) fn srem(call: &mut Call<'_>) -> CommandResult {
    let key = &call.arguments[1];
    let members = &call.arguments[2..];
    let removed = remove(call, key, members)?;
    if removed > 0 {
        call.edited("srem", key);
    }
    now(Reply::count(removed))
}

pub(super) fn smembers(call: &mut Call<'_>) -> CommandResult {
    let members = call.server.data.members(&call.arguments[1], call.now_ms)?;
    now(bulks(&listed(&members)))
}

pub(super) fn sismember(call: &mut Call<'_>) -> CommandResult {
    let members = call.server.data.members(&call.arguments[1], call.now_ms)?;
    now(Reply::flag(members.contains(&call.arguments[2])))
}

pub(super) fn smismember(call: &mut Call<'_>) -> CommandResult {
    let members = call.server.data.members(&call.arguments[1], call.now_ms)?;
    let asked = call.arguments[2..].iter();
    let replies = asked.map(|member| Reply::flag(members.contains(member)));
    now(Reply::Array(replies.collect()))
}

pub(super) fn scard(call: &mut Call<'_>) -> CommandResult {
    let members = call.server.data.members(&call.arguments[1], call.now_ms)?;
    now(Reply::count(members.len()))
}

pub(super) fn smove(call: &mut Call<'_>) -> CommandResult {
    let [_, from, to, member] = call.arguments else {
        return Err(syntax_error());
    };
    let is_there = call
        .server
        .data
        .members(from, call.now_ms)?
        .contains(member);
    let changes_nothing = from == to || call.server.data.stored(from, call.now_ms).is_none();
    if changes_nothing && call.server.behaviour.has(Change::RedisMoveWithinKey) {
        return now(Reply::Integer(is_there.into()));
    }
    call.server.data.members(to, call.now_ms)?;
    if !is_there {
        return now(Reply::Integer(0));
    }
    remove(call, from, std::slice::from_ref(member))?;
    call.server
        .data
        .edit_set(to, |members| members.insert(member, ()))?;
    call.changed_as_typed();
    call.notify_edited("srem", from);
    call.notify("sadd", to);
    now(Reply::Integer(1))
}

/// Removes random members. Replicas are told which.
pub(super) fn spop(call: &mut Call<'_>) -> CommandResult {
    let key = &call.arguments[1];
    if call.arguments.len() > 3 {
        return Err(syntax_error());
    }
    let count = call.count(2)?;
    let members: Vec<Bytes> = call
        .server
        .data
        .members(key, call.now_ms)?
        .names()
        .cloned()
        .collect();
    let most = i64::try_from(count.unwrap_or(1)).unwrap_or(i64::MAX);
    let chosen = call.server.choose(&members, most);
    if !chosen.is_empty() {
        remove(call, key, &chosen)?;
        let words = [word("SREM"), key.clone()].into_iter();
        call.changed(words.chain(chosen.iter().cloned()));
        call.notify_edited("spop", key);
    }
    now(match (count, chosen.first()) {
        (None, None) => Reply::Nil,
        (None, Some(member)) => Reply::Bulk(member.clone()),
        (Some(_), _) => bulks(&chosen),
    })
}

/// Returns random members. With a negative count, members can repeat.
pub(super) fn srandmember(call: &mut Call<'_>) -> CommandResult {
    let members: Vec<Bytes> = call
        .server
        .data
        .members(&call.arguments[1], call.now_ms)?
        .names()
        .cloned()
        .collect();
    match call.arguments.len() {
        2 => {
            let chosen = call.server.choose(&members, 1).pop();
            return now(chosen.map_or(Reply::Nil, Reply::Bulk));
        }
        3 => {}
        _ => return Err(syntax_error()),
    }
    let count = call.integer(2)?;
    now(bulks(&call.server.choose(&members, count)))
}

/// The union, the intersection or the difference of sets, as the name of the command says.
fn combine(call: &Call<'_>, keys: &[Bytes]) -> Result<Set, Reply> {
    let name = call.name();
    let sets = keys
        .iter()
        .map(|key| call.server.data.members(key, call.now_ms))
        .collect::<Result<Vec<_>, _>>()?;
    let Some((first, others)) = sets.split_first() else {
        return Ok(Set::default());
    };
    let members = first.names();
    Ok(if name.starts_with("sunion") {
        sets.iter().flat_map(Set::names).collect()
    } else if name.starts_with("sinter") {
        members
            .filter(|member| others.iter().all(|other| other.contains(member)))
            .collect()
    } else {
        members
            .filter(|member| !others.iter().any(|other| other.contains(member)))
            .collect()
    })
}

pub(super) fn combination(call: &mut Call<'_>) -> CommandResult {
    let members = combine(call, &call.arguments[1..])?;
    now(bulks(&listed(&members)))
}

/// Replaces a key by a combination of sets.
pub(super) fn store_combination(call: &mut Call<'_>) -> CommandResult {
    let key = &call.arguments[1];
    let members = combine(call, &call.arguments[2..])?;
    let count = members.len();
    let existed = call.server.data.delete(key);
    if count > 0 {
        let entry = Stored {
            value: Data::Set(members),
            expires_at_ms: None,
        };
        call.server.data.set(key.clone(), entry);
    }
    if count > 0 || existed {
        call.changed_as_typed();
        let name = call.name();
        call.notify(if count > 0 { &name } else { "del" }, key);
    }
    now(Reply::count(count))
}

/// `SINTERCARD NUMKEYS KEY … [LIMIT n]`.
pub(super) fn sintercard(call: &mut Call<'_>) -> CommandResult {
    let count = parse(&call.arguments[1])
        .and_then(|count| usize::try_from(count).ok())
        .filter(|count| *count > 0)
        .ok_or_else(|| Reply::error("numkeys should be greater than 0"))?;
    let Some(keys) = call.arguments.get(2..2 + count) else {
        let problem = "Number of keys can't be greater than number of args";
        return Err(Reply::error(problem));
    };
    let limit = match call.arguments.len() - 2 - count {
        0 => 0,
        2 if call.is(2 + count, "LIMIT") => {
            let limit = usize::try_from(call.integer(3 + count)?);
            limit.map_err(|_| Reply::error("LIMIT can't be negative"))?
        }
        _ => return Err(syntax_error()),
    };
    let found = combine(call, keys)?.len();
    now(Reply::count(match limit {
        0 => found,
        limit => found.min(limit),
    }))
}

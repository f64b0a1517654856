//! Lists.

use std::collections::BTreeSet;

use bytes::Bytes;

use crate::data::List;
use crate::reply::Reply;
use glassraft_base::Change;

use super::call::{Call, CommandResult, bulks, not_an_integer, now, syntax_error, wrong_arity};
use super::slices::{place, range};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum End {
    Left,
    Right,
}

impl End {
    /// The end of the list that the command's first letter names, as in `LPUSH` and `RPUSH`.
    fn of(call: &Call<'_>) -> Self {
        if call.name().starts_with('l') {
            Self::Left
        } else {
            Self::Right
        }
    }

    /// The end that an argument names.
    fn at(call: &Call<'_>, place: usize) -> Result<Self, Reply> {
        if call.is(place, "LEFT") {
            Ok(Self::Left)
        } else if call.is(place, "RIGHT") {
            Ok(Self::Right)
        } else {
            Err(syntax_error())
        }
    }

    pub(super) fn add(self, list: &mut List, item: Bytes) {
        match self {
            Self::Left => list.push_front(item),
            Self::Right => list.push_back(item),
        }
    }

    /// Takes items, the outermost first.
    pub(super) fn take(self, list: &mut List, count: usize) -> Vec<Bytes> {
        let taken = (0..count).map_while(|_| match self {
            Self::Left => list.pop_front(),
            Self::Right => list.pop_back(),
        });
        taken.collect()
    }

    fn event(self, action: &str) -> String {
        let letter = if self == Self::Left { 'l' } else { 'r' };
        format!("{letter}{action}")
    }
}

pub(super) fn push(call: &mut Call<'_>) -> CommandResult {
    let key = &call.arguments[1];
    let items = &call.arguments[2..];
    let end = End::of(call);
    let is_missing = call.server.data.list(key, call.now_ms)?.is_empty();
    if call.name().ends_with('x') && is_missing {
        return now(Reply::Integer(0));
    }
    let length = call.server.data.edit_list(key, |list| {
        for item in items {
            end.add(list, item.clone());
        }
        list.len()
    })?;
    call.edited(&end.event("push"), key);
    now(Reply::count(length))
}

pub(super) fn pop(call: &mut Call<'_>) -> CommandResult {
    let key = &call.arguments[1];
    let end = End::of(call);
    if call.arguments.len() > 3 {
        return Err(wrong_arity(&call.name()));
    }
    let count = call.count(2)?;
    if call.server.data.list(key, call.now_ms)?.is_empty() {
        return now(Reply::Nil);
    }
    let take = |list: &mut List| end.take(list, count.unwrap_or(1));
    let items = call.server.data.edit_list(key, take)?;
    if !items.is_empty() {
        call.edited(&end.event("pop"), key);
    }
    now(match (count, items.first()) {
        (None, Some(item)) => Reply::Bulk(item.clone()),
        _ => bulks(&items),
    })
}

pub(super) fn llen(call: &mut Call<'_>) -> CommandResult {
    let list = call.server.data.list(&call.arguments[1], call.now_ms)?;
    now(Reply::count(list.len()))
}

pub(super) fn lrange(call: &mut Call<'_>) -> CommandResult {
    let first = call.integer(2)?;
    let last = call.integer(3)?;
    let list = call.server.data.list(&call.arguments[1], call.now_ms)?;
    now(bulks(list.range(range(list.len(), first, last))))
}

pub(super) fn lindex(call: &mut Call<'_>) -> CommandResult {
    let list = call.server.data.list(&call.arguments[1], call.now_ms)?;
    if list.is_empty() {
        return now(Reply::Nil);
    }
    let item = place(list.len(), call.integer(2)?).and_then(|place| list.get(place).cloned());
    now(item.map_or(Reply::Nil, Reply::Bulk))
}

pub(super) fn lset(call: &mut Call<'_>) -> CommandResult {
    let [_, key, _, item] = call.arguments else {
        return Err(syntax_error());
    };
    let length = call.server.data.list(key, call.now_ms)?.len();
    if length == 0 {
        return Err(Reply::error("no such key"));
    }
    let place =
        place(length, call.integer(2)?).ok_or_else(|| Reply::error("index out of range"))?;
    let set = |list: &mut List| list.set(place, item.clone());
    call.server.data.edit_list(key, set)?;
    call.edited("lset", key);
    now(Reply::OK)
}

/// Removes equal items: all of them, the first ones, or with a negative count the last ones.
pub(super) fn lrem(call: &mut Call<'_>) -> CommandResult {
    let key = &call.arguments[1];
    let item = &call.arguments[3];
    let wanted = call.integer(2)?;
    let most = match usize::try_from(wanted.unsigned_abs()) {
        Ok(0) | Err(_) => usize::MAX,
        Ok(count) => count,
    };
    let removed = call.server.data.edit_list(key, |list| {
        let places = list.places_of(item).into_iter();
        let found: Vec<usize> = if wanted < 0 {
            places.rev().take(most).collect()
        } else {
            places.take(most).collect()
        };
        let removed: BTreeSet<usize> = found.into_iter().collect();
        if !removed.is_empty() {
            let kept = list
                .iter()
                .enumerate()
                .filter(|(place, _)| !removed.contains(place));
            *list = kept.map(|(_, other)| other.clone()).collect();
        }
        removed.len()
    })?;
    if removed > 0 {
        call.edited("lrem", key);
    }
    now(Reply::count(removed))
}

pub(super) fn ltrim(call: &mut Call<'_>) -> CommandResult {
    let key = &call.arguments[1];
    let first = call.integer(2)?;
    let last = call.integer(3)?;
    if call.server.data.list(key, call.now_ms)?.is_empty() {
        return now(Reply::OK);
    }
    call.server.data.edit_list(key, |list| {
        let kept = range(list.len(), first, last);
        let surplus = list.len() - kept.end;
        End::Right.take(list, surplus);
        End::Left.take(list, kept.start);
    })?;
    call.edited("ltrim", key);
    now(Reply::OK)
}

pub(super) fn linsert(call: &mut Call<'_>) -> CommandResult {
    let [_, key, _, pivot, item] = call.arguments else {
        return Err(syntax_error());
    };
    let behind = if call.is(2, "BEFORE") {
        0
    } else if call.is(2, "AFTER") {
        1
    } else {
        return Err(syntax_error());
    };
    let list = call.server.data.list(key, call.now_ms)?;
    if list.is_empty() {
        return now(Reply::Integer(0));
    }
    let Some(place) = list.iter().position(|known| known == pivot) else {
        return now(Reply::Integer(-1));
    };
    let length = call.server.data.edit_list(key, |items| {
        let head = list.iter().take(place + behind);
        let tail = list.iter().skip(place + behind);
        *items = head.chain([item]).chain(tail).cloned().collect();
        items.len()
    })?;
    call.edited("linsert", key);
    now(Reply::count(length))
}

/// `LPOS KEY ITEM [RANK r] [COUNT n]`: the places of equal items.
pub(super) fn lpos(call: &mut Call<'_>) -> CommandResult {
    let mut rank = 1;
    let mut count = None;
    for option in (3..call.arguments.len()).step_by(2) {
        if call.arguments.len() == option + 1 {
            return Err(syntax_error());
        }
        let number = call.integer(option + 1)?;
        if call.is(option, "RANK") {
            rank = number;
        } else if call.is(option, "COUNT") {
            let number = usize::try_from(number);
            count = Some(number.map_err(|_| Reply::error("COUNT can't be negative"))?);
        } else {
            return Err(syntax_error());
        }
    }
    if rank == 0 {
        return Err(Reply::error(
            "RANK can't be zero: use 1 to start from the first match, 2 from the second ... or use \
             negative to start from the end of the list",
        ));
    }
    let list = call.server.data.list(&call.arguments[1], call.now_ms)?;
    let mut places = list.places_of(&call.arguments[2]);
    if rank < 0 {
        places.reverse();
    }
    let skipped = usize::try_from(rank.unsigned_abs() - 1).map_err(|_| not_an_integer())?;
    let mut replies = places.into_iter().skip(skipped).map(Reply::count);
    now(match count {
        None => replies.next().unwrap_or(Reply::Nil),
        Some(0) => Reply::Array(replies.collect()),
        Some(count) => Reply::Array(replies.take(count).collect()),
    })
}

/// `RPOPLPUSH`, `LMOVE` and their forms that wait: takes an item from one list and adds it to another.
pub(super) fn lmove(call: &mut Call<'_>) -> CommandResult {
    let from = &call.arguments[1];
    let to = &call.arguments[2];
    let (taken_at, added_at) = if call.name().ends_with("move") {
        (End::at(call, 3)?, End::at(call, 4)?)
    } else {
        (End::Right, End::Left)
    };
    if call.server.data.list(from, call.now_ms)?.is_empty() {
        return now(Reply::Nil);
    }
    // Nothing is taken if the other key holds something else.
    call.server.data.list(to, call.now_ms)?;
    let expires_at_ms = call
        .server
        .data
        .stored(from, call.now_ms)
        .and_then(|stored| stored.expires_at_ms);
    let take = |list: &mut List| taken_at.take(list, 1);
    let items = call.server.data.edit_list(from, take)?;
    let Some(item) = items.into_iter().next() else {
        return now(Reply::Nil);
    };
    let add = |list: &mut List| added_at.add(list, item.clone());
    call.server.data.edit_list(to, add)?;
    if from == to && call.server.behaviour.has(Change::RedisMoveWithinKey) {
        // Taking the only item has deleted the key, whereas Redis rotates the list in place.
        call.server.data.set_expiry(to, expires_at_ms);
    }
    // Replicas repeat the form that does not wait.
    let mut words: Vec<Bytes> = call.arguments.iter().take(5).cloned().collect();
    if call.name().ends_with("move") {
        words[0] = Bytes::from_static(b"LMOVE");
    } else {
        words.truncate(3);
        words[0] = Bytes::from_static(b"RPOPLPUSH");
    }
    call.changed(words);
    call.notify(&added_at.event("push"), to);
    call.notify_edited(&taken_at.event("pop"), from);
    now(Reply::Bulk(item))
}

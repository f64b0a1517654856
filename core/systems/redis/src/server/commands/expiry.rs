//! Keys that expire.

use crate::reply::Reply;

use super::call::{Call, CommandResult, now, word};

pub(super) fn ttl(call: &mut Call<'_>) -> CommandResult {
    let Some(entry) = call.server.data.stored(&call.arguments[1], call.now_ms) else {
        return now(Reply::Integer(-2));
    };
    let Some(at_ms) = entry.expires_at_ms else {
        return now(Reply::Integer(-1));
    };
    let left_ms = i64::try_from(at_ms.saturating_sub(call.now_ms)).unwrap_or(i64::MAX);
    now(Reply::Integer(if call.name().starts_with('p') {
        left_ms
    } else {
        (left_ms + 500) / 1_000
    }))
}

/// `EXPIRETIME` and `PEXPIRETIME`: when the key expires.
pub(super) fn expiretime(call: &mut Call<'_>) -> CommandResult {
    let Some(entry) = call.server.data.stored(&call.arguments[1], call.now_ms) else {
        return now(Reply::Integer(-2));
    };
    let Some(at_ms) = entry.expires_at_ms else {
        return now(Reply::Integer(-1));
    };
    let at_ms = i64::try_from(at_ms).unwrap_or(i64::MAX);
    now(Reply::Integer(if call.name().starts_with('p') {
        at_ms
    } else {
        at_ms / 1_000
    }))
}

/// When `EXPIRE` changes the expiry of a key.
#[derive(Default)]
struct Condition {
    without_expiry: bool,
    with_expiry: bool,
    if_later: bool,
    if_earlier: bool,
}

impl Condition {
    fn parse(call: &Call<'_>) -> Result<Self, Reply> {
        let mut condition = Self::default();
        for option in &call.arguments[3..] {
            let flag = match &*option.to_ascii_uppercase() {
                b"NX" => &mut condition.without_expiry,
                b"XX" => &mut condition.with_expiry,
                b"GT" => &mut condition.if_later,
                b"LT" => &mut condition.if_earlier,
                _ => {
                    let option = String::from_utf8_lossy(option);
                    return Err(Reply::error(format!("Unsupported option {option}")));
                }
            };
            *flag = true;
        }
        let compares = condition.if_later || condition.if_earlier;
        if condition.without_expiry && (condition.with_expiry || compares) {
            let problem = "NX and XX, GT or LT options at the same time are not compatible";
            return Err(Reply::error(problem));
        }
        if condition.if_later && condition.if_earlier {
            let problem = "GT and LT options at the same time are not compatible";
            return Err(Reply::error(problem));
        }
        Ok(condition)
    }

    /// Whether a key with this expiry gets the new one. A key without an expiry lives longest.
    fn holds(&self, current_ms: Option<u64>, new_ms: i64) -> bool {
        let current_ms = current_ms.map(|at_ms| i64::try_from(at_ms).unwrap_or(i64::MAX));
        let is_refused = self.without_expiry && current_ms.is_some()
            || self.with_expiry && current_ms.is_none()
            || self.if_later && current_ms.is_none_or(|at_ms| new_ms <= at_ms)
            || self.if_earlier && current_ms.is_some_and(|at_ms| new_ms >= at_ms);
        !is_refused
    }
}

pub(super) fn expire(call: &mut Call<'_>) -> CommandResult {
    let name = call.name();
    let condition = Condition::parse(call)?;
    let span = call.integer(2)?;
    let unit_ms = if name.starts_with('p') { 1 } else { 1_000 };
    let from_ms = if name.ends_with("at") {
        0
    } else {
        i64::try_from(call.now_ms).unwrap_or(i64::MAX)
    };
    let at_ms = span
        .checked_mul(unit_ms)
        .and_then(|span_ms| span_ms.checked_add(from_ms));
    let Some(at_ms) = at_ms else {
        return Err(Reply::error(format!(
            "invalid expire time in '{name}' command"
        )));
    };
    let key = call.arguments[1].clone();
    let entry = call.server.data.stored(&key, call.now_ms);
    if !entry.is_some_and(|entry| condition.holds(entry.expires_at_ms, at_ms)) {
        return now(Reply::Integer(0));
    }
    let later = u64::try_from(at_ms)
        .ok()
        .filter(|at_ms| *at_ms > call.now_ms);
    // A replica keeps a key until its primary deletes it.
    if later.is_none() && !call.server.is_replica() {
        call.server.data.delete(&key);
        call.changed([word("DEL"), key.clone()]);
        call.notify("del", &key);
        return now(Reply::Integer(1));
    }
    call.server.data.set_expiry(&key, u64::try_from(at_ms).ok());
    call.changed([word("PEXPIREAT"), key.clone(), word(at_ms.to_string())]);
    call.notify("expire", &key);
    now(Reply::Integer(1))
}

pub(super) fn persist(call: &mut Call<'_>) -> CommandResult {
    let key = call.arguments[1].clone();
    let entry = call.server.data.stored(&key, call.now_ms);
    let had_expiry = entry.is_some_and(|entry| entry.expires_at_ms.is_some());
    if had_expiry {
        call.server.data.set_expiry(&key, None);
        call.changed_as_typed();
        call.notify("persist", &key);
    }
    now(Reply::flag(had_expiry))
}

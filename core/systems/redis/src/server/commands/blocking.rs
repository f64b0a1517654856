//! Commands that wait until a list has an item.

use crate::data;
use crate::reply::Reply;
use crate::server::session::Blocked;

use super::admin::TIMEOUT_STEP_MS;
use super::call::{Call, CommandResult, now, word};
use super::lists::{End, lmove};

/// `BLPOP` and `BRPOP`: an item of the first list that has one, or later.
pub(super) fn pop(call: &mut Call<'_>) -> CommandResult {
    let until_ms = deadline(call)?;
    let (_, keys) = call.arguments[1..]
        .split_last()
        .unwrap_or((&call.arguments[0], &[]));
    let (end, name) = if call.name().starts_with("bl") {
        (End::Left, "LPOP")
    } else {
        (End::Right, "RPOP")
    };
    for key in keys {
        if call.server.data.list(key, call.now_ms)?.is_empty() {
            continue;
        }
        let take = |list: &mut data::List| end.take(list, 1);
        let items = call.server.data.edit_list(key, take)?;
        call.changed([word(name), key.clone()]);
        call.notify_edited(&name.to_lowercase(), key);
        let replies = [key.clone()].into_iter().chain(items).map(Reply::Bulk);
        return now(Reply::Array(replies.collect()));
    }
    wait(call, until_ms)
}

/// `BLMOVE` and `BRPOPLPUSH`.
pub(super) fn lmove_later(call: &mut Call<'_>) -> CommandResult {
    let until_ms = deadline(call)?;
    match lmove(call)? {
        Some(Reply::Nil) => wait(call, until_ms),
        reply => Ok(reply),
    }
}

/// When the client gives up; `None` for never. The last argument says it in seconds.
fn deadline(call: &Call<'_>) -> Result<Option<u64>, Reply> {
    let seconds = call
        .arguments
        .last()
        .and_then(|text| data::parse_float(text))
        .filter(|seconds| seconds.is_finite())
        .ok_or_else(|| Reply::error("timeout is not a float or out of range"))?;
    if seconds < 0.0 {
        return Err(Reply::error("timeout is negative"));
    }
    let span = std::time::Duration::try_from_secs_f64(seconds)
        .map_err(|_| Reply::error("timeout is out of range"))?;
    let span_ms = u64::try_from(span.as_millis()).unwrap_or(u64::MAX);
    let until_ms = call.now_ms.saturating_add(span_ms).saturating_add(1);
    let step = until_ms.checked_next_multiple_of(TIMEOUT_STEP_MS);
    Ok(if seconds > 0.0 { step } else { None })
}

/// Keeps the command until a list has an item.
fn wait(call: &mut Call<'_>, until_ms: Option<u64>) -> CommandResult {
    if !call.may_wait {
        return now(Reply::Nil);
    }
    let since = call.server.next_turn();
    let session = call.server.sessions.entry(call.session).or_default();
    session.blocked = Some(Blocked {
        since,
        command: call.arguments.into(),
        until_ms,
    });
    Ok(None)
}

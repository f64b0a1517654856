//! Transactions, and keys that are watched for them.

use crate::reply::Reply;
use crate::server::session::{Session, Transaction};

use super::call::{Call, CommandResult, now};

fn session<'a>(call: &'a mut Call<'_>) -> &'a mut Session {
    call.server.sessions.entry(call.session).or_default()
}

fn forget_watches(session: &mut Session) {
    session.watched.clear();
    session.is_watch_broken = false;
}

pub(super) fn multi(call: &mut Call<'_>) -> CommandResult {
    let session = session(call);
    if session.transaction.is_some() {
        return Err(Reply::error("MULTI calls can not be nested"));
    }
    session.transaction = Some(Transaction::default());
    now(Reply::OK)
}

pub(super) fn exec(call: &mut Call<'_>) -> CommandResult {
    let session = session(call);
    let Some(transaction) = session.transaction.take() else {
        return Err(Reply::error("EXEC without MULTI"));
    };
    let is_watch_broken = session.is_watch_broken;
    forget_watches(session);
    if transaction.is_broken {
        let text = "EXECABORT Transaction discarded because of previous errors.";
        return Err(Reply::Error(text.to_owned()));
    }
    if is_watch_broken {
        return now(Reply::Nil);
    }
    let mut replies = Vec::new();
    for arguments in &transaction.queue {
        let mut queued = Call {
            server: call.server,
            session: call.session,
            arguments,
            now_ms: call.now_ms,
            effects: call.effects,
            may_wait: false,
        };
        replies.push(queued.run().unwrap_or(Reply::Integer(0)));
    }
    now(Reply::Array(replies))
}

pub(super) fn discard(call: &mut Call<'_>) -> CommandResult {
    let session = session(call);
    if session.transaction.take().is_none() {
        return Err(Reply::error("DISCARD without MULTI"));
    }
    forget_watches(session);
    now(Reply::OK)
}

pub(super) fn watch(call: &mut Call<'_>) -> CommandResult {
    let keys = call.arguments[1..].to_vec();
    let session = session(call);
    if session.transaction.is_some() {
        return Err(Reply::error("WATCH inside MULTI is not allowed"));
    }
    session.watched.extend(keys);
    now(Reply::OK)
}

pub(super) fn unwatch(call: &mut Call<'_>) -> CommandResult {
    forget_watches(session(call));
    now(Reply::OK)
}

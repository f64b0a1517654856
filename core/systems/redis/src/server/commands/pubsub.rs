//! Publishing messages, and subscribing to them.

use std::collections::BTreeSet;

use bytes::Bytes;

use crate::reply::Reply;
use crate::server::session::matches;

use super::call::{Call, CommandResult, bulks, now, unknown_subcommand, wrong_arity};

pub(super) fn publish(call: &mut Call<'_>) -> CommandResult {
    let channel = &call.arguments[1];
    let message = &call.arguments[2];
    let count = call.server.publish(channel, message, call.effects);
    if !call.server.is_replica() {
        call.server.feed(call.arguments.to_vec());
    }
    now(Reply::count(count))
}

/// Confirms each subscription with a message. The last one is the reply.
pub(super) fn subscribe(call: &mut Call<'_>) -> CommandResult {
    let name = call.name();
    let mut last = None;
    for channel in &call.arguments[1..] {
        let session = call.server.sessions.entry(call.session).or_default();
        let known = if name.starts_with('p') {
            &mut session.patterns
        } else {
            &mut session.channels
        };
        if !known.contains(channel) {
            known.push(channel.clone());
        }
        let count = Reply::count(session.subscriptions());
        let push = vec![Reply::text(&name), Reply::Bulk(channel.clone()), count];
        if let Some(earlier) = last.replace(Reply::Array(push)) {
            call.effects.push(call.session, earlier);
        }
    }
    Ok(last)
}

/// `UNSUBSCRIBE` and `PUNSUBSCRIBE`, of some channels or of all.
pub(super) fn unsubscribe(call: &mut Call<'_>) -> CommandResult {
    let name = call.name();
    let session = call.server.sessions.entry(call.session).or_default();
    let known = if name.starts_with('p') {
        &mut session.patterns
    } else {
        &mut session.channels
    };
    let channels = match &call.arguments[1..] {
        [] => std::mem::take(known),
        channels => {
            known.retain(|channel| !channels.contains(channel));
            channels.to_vec()
        }
    };
    let count = Reply::count(session.subscriptions());
    let last = channels.last().cloned().map_or(Reply::Nil, Reply::Bulk);
    now(Reply::Array(vec![Reply::text(&name), last, count]))
}

/// `PUBSUB`: the channels and the number of their subscribers.
pub(super) fn pubsub(call: &mut Call<'_>) -> CommandResult {
    let action = String::from_utf8_lossy(&call.arguments[1]).to_lowercase();
    let sessions = call.server.sessions.values();
    match (&*action, &call.arguments[2..]) {
        ("channels", [] | [_]) => {
            let pattern = call.arguments.get(2);
            let channels = sessions
                .flat_map(|session| &session.channels)
                .filter(|channel| pattern.is_none_or(|pattern| matches(pattern, channel)));
            now(bulks(channels.collect::<BTreeSet<_>>()))
        }
        ("numsub", channels) => {
            let count = |channel: &Bytes| {
                let listeners = sessions
                    .clone()
                    .filter(|session| session.channels.contains(channel));
                Reply::count(listeners.count())
            };
            let rows = channels
                .iter()
                .flat_map(|channel| [Reply::Bulk(channel.clone()), count(channel)]);
            now(Reply::Array(rows.collect()))
        }
        ("numpat", []) => {
            let patterns = sessions.flat_map(|session| &session.patterns);
            now(Reply::count(patterns.collect::<BTreeSet<_>>().len()))
        }
        ("channels" | "numpat", _) => Err(wrong_arity(&format!("pubsub|{action}"))),
        _ => Err(unknown_subcommand(call)),
    }
}

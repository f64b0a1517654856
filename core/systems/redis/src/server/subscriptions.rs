//! What clients are told without asking.

use bytes::Bytes;

use crate::effects::Effects;
use crate::reply::Reply;
use glassraft_base::Change;

use super::session::matches;
use super::state::Server;

impl Server {
    /// Breaks the `WATCH` of each client that watches one of these written keys; `None` stands for all keys.
    pub(super) fn break_watches(&mut self, keys: Option<&[Bytes]>) {
        let is_written = |key: &Bytes| keys.is_none_or(|keys| keys.contains(key));
        for session in self.sessions.values_mut() {
            session.is_watch_broken |= session.watched.iter().any(is_written);
        }
    }

    /// Answers the clients of `WAIT` whose writes were acknowledged, or whose timeout has passed.
    pub(super) fn reply_to_waiting(&mut self, now_ms: u64, effects: &mut Effects) {
        let replication = &self.replication;
        for (id, session) in &mut self.sessions {
            let Some(waiting) = session.waiting else {
                continue;
            };
            let count = replication.count_acknowledged(waiting.offset);
            let is_over = waiting.until_ms.is_some_and(|until_ms| until_ms <= now_ms);
            if count >= waiting.replicas || is_over {
                session.waiting = None;
                effects.reply(*id, Reply::count(count));
            }
        }
    }

    /// Sends a message to the subscribers of a channel. Returns their number.
    pub(super) fn publish(&self, channel: &Bytes, message: &Bytes, effects: &mut Effects) -> usize {
        let text = |text: &'static str| Reply::Bulk(Bytes::from_static(text.as_bytes()));
        let bulk = |bytes: &Bytes| Reply::Bulk(bytes.clone());
        let mut count = 0;
        for (id, session) in &self.sessions {
            if session.channels.contains(channel) {
                let push = vec![text("message"), bulk(channel), bulk(message)];
                effects.push(*id, Reply::Array(push));
                count += 1;
            }
            let patterns = session.patterns.iter();
            for pattern in patterns.filter(|pattern| matches(pattern, channel)) {
                let push = vec![
                    text("pmessage"),
                    bulk(pattern),
                    bulk(channel),
                    bulk(message),
                ];
                effects.push(*id, Reply::Array(push));
                count += 1;
            }
        }
        count
    }

    /// Publishes an event of a key, if the configuration asks for it (`notify-keyspace-events`).
    pub(super) fn notify(&self, event: &str, key: &Bytes, effects: &mut Effects) {
        let flags = self
            .config
            .get("notify-keyspace-events")
            .unwrap_or_default();
        let is_wanted = |flag| flags.contains(flag);
        let classes = if self.behaviour.has(Change::NothingIgnored) {
            classes_of(event)
        } else {
            "Ag$lshzx"
        };
        if !flags.chars().any(|flag| classes.contains(flag)) {
            return;
        }
        let event = Bytes::copy_from_slice(event.as_bytes());
        if is_wanted('K') {
            let channel = [b"__keyspace@0__:", &key[..]].concat().into();
            self.publish(&channel, &event, effects);
        }
        if is_wanted('E') {
            let channel = [b"__keyevent@0__:", &event[..]].concat().into();
            self.publish(&channel, key, effects);
        }
    }
}

/// The letters that ask for an event (`redis.io/docs/latest/develop/pubsub/keyspace-notifications`).
fn classes_of(event: &str) -> &'static str {
    match event {
        "expired" => "Ax",
        "del" | "expire" | "persist" | "rename_from" | "rename_to" | "copy_to" => "Ag",
        "set" | "setrange" | "setbit" | "append" | "incrby" | "incrbyfloat" => "A$",
        _ if event.starts_with(['l', 'r']) => "Al",
        _ if event.starts_with('s') => "As",
        _ if event.starts_with('h') => "Ah",
        _ => "Az",
    }
}

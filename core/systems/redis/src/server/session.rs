//! The connection of a client.

use bytes::Bytes;

use crate::message::CommandLine;

/// What a server knows about a client.
#[derive(Clone, Debug, Default)]
pub(super) struct Session {
    /// The queued commands after `MULTI`.
    pub(super) transaction: Option<Transaction>,
    /// The keys of `WATCH`, and whether one of them was written since.
    pub(super) watched: Vec<Bytes>,
    pub(super) is_watch_broken: bool,
    /// The names of `SUBSCRIBE` and the patterns of `PSUBSCRIBE`.
    pub(super) channels: Vec<Bytes>,
    pub(super) patterns: Vec<Bytes>,
    /// The offset after the client's last command, for `WAIT`.
    pub(super) written: u64,
    pub(super) waiting: Option<Waiting>,
    /// The command that waits for an item of a list.
    pub(super) blocked: Option<Blocked>,
    /// The name of `CLIENT SETNAME`.
    pub(super) name: Option<Bytes>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Transaction {
    pub(super) queue: Vec<CommandLine>,
    /// Whether a command could not be queued.
    pub(super) is_broken: bool,
}

/// A client that waits for replicas.
#[derive(Clone, Copy, Debug)]
pub(super) struct Waiting {
    pub(super) replicas: usize,
    pub(super) offset: u64,
    /// When the client stops waiting; `None` if it waits for ever.
    pub(super) until_ms: Option<u64>,
}

/// A client that waits for an item of a list.
#[derive(Clone, Debug)]
pub(super) struct Blocked {
    /// A sequence number: the client that has waited longest has the smallest.
    pub(super) since: u64,
    pub(super) command: CommandLine,
    /// When the client stops waiting; `None` if it waits for ever.
    pub(super) until_ms: Option<u64>,
}

impl Session {
    pub(super) fn deadline(&self) -> Option<u64> {
        let waiting = self.waiting.and_then(|waiting| waiting.until_ms);
        let blocked = self.blocked.as_ref().and_then(|blocked| blocked.until_ms);
        waiting.into_iter().chain(blocked).min()
    }

    /// Whether the client waits for a reply.
    pub(super) fn is_blocked(&self) -> bool {
        self.waiting.is_some() || self.blocked.is_some()
    }

    pub(super) fn subscriptions(&self) -> usize {
        self.channels.len() + self.patterns.len()
    }
}

/// Whether a text matches a pattern with `*`, `?`, `[abc]` and `\`.
pub(super) fn matches(pattern: &[u8], text: &[u8]) -> bool {
    let mut pattern = pattern;
    let mut text = text;
    // The pattern after the last `*`, and the text that it was tried with. Only the last `*` needs backtracking.
    let mut last_star = None;
    loop {
        if let [b'*', rest @ ..] = pattern {
            last_star = Some((rest, text));
            pattern = rest;
        } else if let Some(rest) = match_one(pattern, text) {
            (pattern, text) = rest;
        } else if pattern.is_empty() && text.is_empty() {
            return true;
        } else {
            let Some((rest, [_, after @ ..])) = last_star else {
                return false;
            };
            last_star = Some((rest, after));
            pattern = rest;
            text = after;
        }
    }
}

/// Compares the first byte of a text. Returns what is left of the pattern and the text if it matches.
fn match_one<'a>(pattern: &'a [u8], text: &'a [u8]) -> Option<(&'a [u8], &'a [u8])> {
    let (first, rest) = pattern.split_first()?;
    let (byte, text) = text.split_first()?;
    let (is_match, rest) = match first {
        b'?' => (true, rest),
        b'[' if rest.contains(&b']') => {
            let end = rest.iter().position(|other| *other == b']').unwrap_or(0);
            (is_in_class(&rest[..end], *byte), &rest[end + 1..])
        }
        b'\\' if !rest.is_empty() => (rest[0] == *byte, &rest[1..]),
        first => (first == byte, rest),
    };
    is_match.then_some((rest, text))
}

/// Whether a byte is in `abc`, `a-z` or `^abc`.
fn is_in_class(class: &[u8], byte: u8) -> bool {
    let (is_negated, mut class) = match class.split_first() {
        Some((b'^', rest)) => (true, rest),
        _ => (false, class),
    };
    let mut is_member = false;
    while let Some((first, rest)) = class.split_first() {
        class = rest;
        if let [b'-', last, rest @ ..] = rest {
            is_member |= (*first..=*last).contains(&byte);
            class = rest;
        } else {
            is_member |= *first == byte;
        }
    }
    is_member != is_negated
}

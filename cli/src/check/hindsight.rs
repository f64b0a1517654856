//! Simplifies the operations on a key without changing whether they are linearizable.
//!
//! The checker judges a history while it grows, so it has to allow for anything that a later read might return. With
//! the whole history at hand, most of these possibilities can be ruled out in advance.

use std::collections::BTreeSet;

use aho_corasick::AhoCorasick;
use bytes::{Bytes, BytesMut};
use glassraft_core::check::{Effect, Step};
use glassraft_core::etcd_api::TargetUnion;

/// Stands for all values that nobody has seen. It is no value of a history, because no UTF-8 text contains this byte.
const UNSEEN: Bytes = Bytes::from_static(&[0xfe]);

/// An operation that has happened, or may have.
pub(super) struct Call {
    pub(super) start: u64,
    /// `None` if it may take effect at any later moment, or never.
    pub(super) end: Option<u64>,
    pub(super) effect: Effect,
}

impl Call {
    /// The text that it puts or appends, which is empty for a deletion.
    pub(super) fn written(&self) -> Option<Bytes> {
        match self.effect.0.last()? {
            Step::Put { pair, .. } => pair.value.clone(),
            Step::Appended { text, .. } => Some(text.clone()),
            Step::Deleted { .. } => Some(Bytes::new()),
            _ => None,
        }
    }

    /// The value that it reads or compares with, which is empty for a missing key.
    fn seen(&self) -> Option<Bytes> {
        let value = match self.effect.0.first()? {
            Step::Read { pairs, .. } => pairs.values().find_map(|pair| pair.value.clone()),
            Step::Compared { compares, .. } => match &compares.first()?.target_union {
                Some(TargetUnion::Value(value)) => Some(value.clone()),
                _ => None,
            },
            _ => return None,
        };
        Some(value.unwrap_or_default())
    }
}

pub(super) fn simplify(mut calls: Vec<Call>) -> Vec<Call> {
    // What starts after the last observation can take effect in any order.
    let observers = calls.iter().filter(|call| call.seen().is_some());
    let last_seen_at = observers.filter_map(|call| call.end).max();
    calls.retain(|call| Some(call.start) < last_seen_at);
    calls.sort_by_key(|call| call.start);
    if calls
        .iter()
        .any(|call| matches!(call.effect.0[..], [Step::Appended { .. }]))
    {
        drop_unread_writes(&mut calls);
        join_appends(&mut calls);
    } else {
        unify_unseen_puts(&mut calls);
    }
    calls
}

/// Drops the uncertain writes whose text is part of no read, since they explain nothing. This holds only because
/// histories with appends have no `:cas`, which such a write could have made fail.
fn drop_unread_writes(calls: &mut Vec<Call>) {
    let uncertain_text = |call: &Call| {
        call.written()
            .filter(|text| call.end.is_none() && !text.is_empty())
    };
    let mut unread: BTreeSet<Bytes> = calls.iter().filter_map(uncertain_text).collect();
    if unread.is_empty() {
        return;
    }
    let Ok(texts) = AhoCorasick::new(&unread) else {
        return;
    };
    for value in calls.iter().filter_map(Call::seen) {
        for found in texts.find_overlapping_iter(&value[..]) {
            unread.remove(&value[found.range()]);
        }
    }
    calls.retain(|call| uncertain_text(call).is_none_or(|text| !unread.contains(&text)));
}

/// Joins successive appends that overlap no other operation, because the checker copies the whole value for each one.
fn join_appends(calls: &mut Vec<Call>) {
    let mut rest = std::mem::take(calls).into_iter().peekable();
    let (mut busy_until, mut was_alone) = (0, false);
    while let Some(call) = rest.next() {
        let end = call.end.unwrap_or(u64::MAX);
        let is_alone = busy_until < call.start && rest.peek().is_some_and(|next| end < next.start);
        busy_until = busy_until.max(end);
        let previous = calls.last_mut().map(|last| &mut last.effect.0[..]);
        match (previous, &call.effect.0[..]) {
            (Some([Step::Appended { text, .. }]), [Step::Appended { text: more, .. }])
                if was_alone && is_alone =>
            {
                let mut joined = BytesMut::from(std::mem::take(text));
                joined.extend_from_slice(more);
                *text = joined.freeze();
            }
            _ => calls.push(call),
        }
        was_alone = is_alone;
    }
}

/// Gives the same value to the puts whose values nobody reads or compares with, so that one can stand in for another.
fn unify_unseen_puts(calls: &mut [Call]) {
    let seen: BTreeSet<Bytes> = calls.iter().filter_map(Call::seen).collect();
    for call in calls {
        if let [Step::Put { pair, .. }] = &mut call.effect.0[..]
            && let Some(value) = &mut pair.value
            && !seen.contains(value)
        {
            *value = UNSEEN;
        }
    }
}

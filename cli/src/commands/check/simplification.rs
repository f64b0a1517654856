//! Simplifies the operations on a key without changing whether they are linearizable.
//!
//! The checker judges a history while it grows, so it has to allow for anything that a later read might return. With
//! the whole history at hand, most of these possibilities can be ruled out in advance.

use std::collections::BTreeSet;

use aho_corasick::AhoCorasick;
use bytes::Bytes;
use glassraft_base::etcd_api::TargetUnion;
use glassraft_run::check::{Effect, Step};

/// Stands for all values that are never read. It is no value of a history, because no UTF-8 text contains this byte.
const UNSEEN: Bytes = Bytes::from_static(&[0xfe]);

/// An operation that has happened, or may have.
pub(super) struct Call {
    pub(super) start: u64,
    /// When the operation ended, or `None` if it may take effect at any later moment, or never.
    pub(super) end: Option<u64>,
    pub(super) effect: Effect,
}

impl Call {
    pub(super) fn is_append(&self) -> bool {
        matches!(self.effect.0[..], [Step::Appended { .. }])
    }

    /// The text that the operation puts or appends, which is empty for a deletion.
    pub(super) fn written(&self) -> Option<Bytes> {
        match self.effect.0.last()? {
            Step::Put { pair, .. } => pair.value.clone(),
            Step::Appended { text, .. } => Some(text.clone()),
            Step::Deleted { .. } => Some(Bytes::new()),
            _ => None,
        }
    }

    /// The value that the operation reads or compares with, which is empty for a missing key.
    pub(super) fn seen(&self) -> Option<Bytes> {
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
    if calls.iter().any(Call::is_append) {
        drop_unread_writes(&mut calls);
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

/// Gives the same value to the puts whose values are never read or compared, so that one can stand in for another.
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

//! Finds out whether a lab's lastLogIndex is an index or the length of a list.

use std::collections::BTreeMap;

use super::evidence::is_nearly_all;
use crate::entries::{Index, Term};
use crate::trace::{Request, Test, What};

/// What the lab may add to lastLogIndex. The value for an empty log suggests it, but may also be a special case.
pub(super) fn last_index_offsets(test: &Test) -> Vec<Index> {
    let suggested = test.habits.empty_log_index;
    if suggested == 0 {
        return vec![0];
    }
    // For each node and term, the highest index that it has accepted.
    let mut ends = BTreeMap::<(usize, Term), Index>::new();
    let mut scores = [(0, suggested), (0, 0)];
    for event in &test.events {
        let (call, is_sender) = match event.what {
            What::Send { call } => (call, true),
            What::Reply {
                call: Some(call),
                reply,
            } if reply.is_accepted != Some(false) => (call, false),
            _ => continue,
        };
        match test.calls[call].request {
            Request::Append {
                last: Some(last), ..
            } if last.index > 0 => {
                // A leader may have further entries that it has not sent.
                let reached = if is_sender { Index::MAX } else { last.index };
                let end = ends.entry((event.node, last.term)).or_default();
                *end = reached.max(*end);
            }
            Request::Vote {
                last: Some(last), ..
            } if is_sender => {
                for (hits, offset) in &mut scores {
                    *hits += usize::from(
                        ends.get(&(event.node, last.term)) == Some(&(last.index - *offset)),
                    );
                }
            }
            _ => {}
        }
    }
    let best = scores[0].0.max(scores[1].0);
    scores
        .iter()
        .filter(|(hits, _)| is_nearly_all(*hits, best))
        .map(|(_, offset)| *offset)
        .collect()
}

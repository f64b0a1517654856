//! What the messages prove about the nodes, for comparison with their saves.

use std::collections::BTreeSet;

use crate::entries::Term;
use crate::saved_state::Save;
use crate::trace::{Request, Test, What};

/// The share of the evidence, in percent, that an explanation must fit. A faulty lab contradicts even the right one.
const MIN_FIT_PERCENT: usize = 90;

pub(super) fn is_nearly_all(part: usize, all: usize) -> bool {
    part * 100 >= all * MIN_FIT_PERCENT
}

/// A term that a node has acted in, with its vote if that was the act, and the node's latest save.
pub(super) struct Act<'a> {
    pub(super) test: usize,
    pub(super) node: usize,
    pub(super) term: Term,
    pub(super) vote: Option<usize>,
    pub(super) save: Option<&'a Save>,
}

/// The saves of a test, each with its node.
pub(super) fn saves(test: &Test) -> impl Iterator<Item = (usize, &Save)> {
    test.events.iter().filter_map(|event| match event.what {
        What::Save { number } => Some((event.node, &test.saves[number])),
        _ => None,
    })
}

/// The first vote of each node in each term, and its first AppendEntries, whether sent or accepted.
pub(super) fn acts(tests: &[Test]) -> Vec<Act<'_>> {
    let mut acts = Vec::new();
    for (number, test) in tests.iter().enumerate() {
        let mut latest = vec![None; test.nodes];
        let mut seen = BTreeSet::new();
        for event in &test.events {
            let call = match event.what {
                What::Save { number: save } => {
                    latest[event.node] = Some(&test.saves[save]);
                    continue;
                }
                What::Send { call } => &test.calls[call],
                What::Reply {
                    call: Some(call),
                    reply,
                } if reply.is_accepted == Some(true) => &test.calls[call],
                _ => continue,
            };
            let vote = matches!(call.request, Request::Vote { .. }).then_some(call.from);
            if let Some(term) = call
                .request
                .term()
                .filter(|term| seen.insert((event.node, *term, vote)))
            {
                acts.push(Act {
                    test: number,
                    node: event.node,
                    term,
                    vote,
                    save: latest[event.node],
                });
            }
        }
    }
    acts
}

//! Finds the saved values that may be currentTerm.

use std::cmp::Reverse;

use super::evidence::{Act, is_nearly_all, saves};
use crate::trace::{Test, What};

/// The places that most often hold the term in which a node acts, beginning with the best. A tie goes to the place whose
/// value falls least often, because that reading blames the lab least.
pub(super) fn term_places(tests: &[Test], acts: &[Act<'_>], places: usize) -> Vec<usize> {
    let fits = |place| {
        acts.iter()
            .filter(|act| act.save.and_then(|save| save.number(place)) == Some(act.term))
            .count()
    };
    let falls = |place| -> usize {
        let in_test = |test: &Test| {
            let mut latest = vec![None; test.nodes];
            saves(test)
                .filter(|(node, save)| {
                    std::mem::replace(&mut latest[*node], save.number(place)) > save.number(place)
                })
                .count()
        };
        tests.iter().map(in_test).sum()
    };
    // A number that is saved before any node has reached that term is something else, such as an index.
    let is_plausible = |place: &usize| {
        tests.iter().all(|test| {
            let replied = test.events.iter().filter_map(|event| match event.what {
                What::Reply { reply, .. } => reply.term,
                _ => None,
            });
            let highest = test
                .calls
                .iter()
                .filter_map(|call| call.request.term())
                .chain(replied)
                .max();
            let too_high = test
                .saves
                .iter()
                .filter(|save| save.number(*place) > Some(highest.unwrap_or(0) + 2));
            highest.is_none() || too_high.count() * 10 <= test.saves.len()
        })
    };
    let mut scored: Vec<_> = (0..places)
        .filter(is_plausible)
        .map(|place| (Reverse(fits(place)), falls(place), place))
        .collect();
    scored.sort();
    let Some(&(Reverse(most), fewest, best)) = scored.first() else {
        return Vec::new();
    };
    let with_save = acts.iter().filter(|act| act.save.is_some()).count();
    let is_found = most * 2 > with_save || most > 0 && follows_terms(tests, best);
    scored.retain(|&(Reverse(hits), drops, _)| {
        is_found && is_nearly_all(hits, most) && drops <= fewest
    });
    scored.into_iter().map(|(.., place)| place).collect()
}

/// Whether a place nearly always holds the highest term that the node has seen, or the next. This recognises the term of a
/// lab that saves too rarely.
fn follows_terms(tests: &[Test], place: usize) -> bool {
    let mut fits = 0;
    let mut all = 0;
    for test in tests {
        let mut seen = vec![None; test.nodes];
        let mut replied = vec![None; test.calls.len()];
        for event in &test.events {
            let term = match event.what {
                What::Send { call } | What::Receive { call: Some(call) } => {
                    test.calls[call].request.term()
                }
                What::Reply {
                    call: Some(call),
                    reply,
                } => {
                    replied[call] = reply.term;
                    reply.term
                }
                What::Return {
                    call: Some(call),
                    has_reply: true,
                } => replied[call],
                What::Save { number } => {
                    let lead = test.saves[number]
                        .number(place)
                        .zip(seen[event.node])
                        .map(|(saved, highest)| saved - highest);
                    fits += usize::from(matches!(lead, None | Some(0 | 1)));
                    all += 1;
                    None
                }
                _ => None,
            };
            seen[event.node] = term.max(seen[event.node]);
        }
    }
    is_nearly_all(fits, all)
}

//! Infers what the unnamed values of a lab's saves mean, by comparing them with its messages.
//!
//! A short test often fits several readings: after one election, votedFor is as constant as an unused snapshot index.
//! All of them are kept, because only what they agree on may be blamed.

mod evidence;
mod last_index;
mod log;
mod term;
mod vote;

use crate::saved_state::{Givens, Interpretation, Save, Told, VotePlace};
use crate::trace::Test;

/// The maximum number of readings, since each costs a pass through the test. If more fit, the saved term and vote are not recognised.
const MAX_READINGS: usize = 12;

pub(crate) fn infer(tests: &mut [Test], givens: &Givens) {
    for test in &mut *tests {
        test.layout.log = match givens.log {
            Told::Nothing => log::log_place(test),
            Told::Absent => None,
            Told::At(place) => Some(place),
        };
    }
    let of_saves = readings_of_saves(tests, givens);
    for test in tests {
        let offsets = givens
            .last_index_offset
            .map_or_else(|| last_index::last_index_offsets(test), |given| vec![given]);
        let with_offset = |offset| {
            of_saves.iter().map(move |reading| Interpretation {
                last_index_offset: Some(offset),
                ..*reading
            })
        };
        test.layout.readings = offsets.into_iter().flat_map(with_offset).collect();
        test.layout.names.clone_from(&givens.names);
        test.layout.term = of_saves[0].term;
        test.layout.vote = of_saves[0].vote;
        (test.layout.first_indexes, test.layout.has_dummy) =
            log::first_indexes(test, givens.names.len(), givens.snapshot_index);
    }
}

/// The readings that fit the saves of a trace. There is always at least one.
fn readings_of_saves(tests: &[Test], givens: &Givens) -> Vec<Interpretation> {
    let acts = evidence::acts(tests);
    let places = givens.names.len();
    let terms = match givens.term {
        Told::Nothing => term::term_places(tests, &acts, places),
        Told::Absent => Vec::new(),
        Told::At(place) => vec![place],
    };
    let mut readings = Vec::new();
    for of_term in terms
        .into_iter()
        .filter(|place| givens.vote != Told::At(*place))
    {
        for vote in vote::Votes::new(tests, &acts, places, of_term).places(givens.vote) {
            let reading = Interpretation {
                term: Some(of_term),
                vote,
                last_index_offset: None,
            };
            if !readings
                .iter()
                .any(|other| are_alike(tests, reading, *other))
            {
                readings.push(reading);
            }
            if readings.len() > MAX_READINGS {
                return vec![Interpretation::default()];
            }
        }
    }
    // If node 1 wins term 1 and the lab saves only one of currentTerm and votedFor, the saved 1 may be either of them.
    let may_be_vote = givens.term == Told::Nothing
        && readings
            .iter()
            .all(|reading| reading.vote == VotePlace::Nowhere)
        && acts
            .iter()
            .all(|act| act.vote.is_none_or(|vote| vote as i64 == act.term));
    if readings.is_empty() || may_be_vote {
        readings.push(Interpretation::default());
    }
    readings
}

/// Whether two readings find the same term and vote in every save.
fn are_alike(tests: &[Test], one: Interpretation, other: Interpretation) -> bool {
    let read = |reading: Interpretation, save: &Save| {
        let vote = match reading.vote {
            VotePlace::At { place, offset } => Ok(save.number(place).map(|number| number - offset)),
            elsewhere => Err(elsewhere),
        };
        (reading.term.and_then(|place| save.number(place)), vote)
    };
    tests
        .iter()
        .flat_map(|test| &test.saves)
        .all(|save| read(one, save) == read(other, save))
}

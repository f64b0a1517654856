//! Infers what the unnamed values of a lab's saves mean, by comparing them with its messages.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use crate::entries::{CommandId, EntryId, Index, NULL_COMMAND, Term};
use crate::saved::{Item, ItemId, Layout, MAX_ITEM_NUMBERS, Save, VotePlace};
use crate::trace::{Request, Test, What};

/// The share of saves, in percent, that an explanation must fit.
const MIN_FIT_PERCENT: usize = 90;

/// A term that a node has acted in, with its vote if that was the act, and the node's latest save.
struct Act<'a> {
    test: usize,
    node: usize,
    term: Term,
    vote: Option<usize>,
    save: Option<&'a Save>,
}

pub(crate) fn infer(tests: &mut [Test]) {
    let acts = acts(tests);
    let places = tests
        .iter()
        .flat_map(|test| &test.saves)
        .map(|save| save.numbers.len())
        .max()
        .unwrap_or(0);
    let term = term_place(tests, &acts, places);
    let vote = term.map_or(VotePlace::Unknown, |of_term| {
        vote_place(tests, &acts, places, of_term)
    });
    for test in tests {
        test.layout = Layout {
            term,
            vote,
            log: log_place(test),
            ..Layout::default()
        };
        (test.layout.first_indexes, test.layout.has_dummy) = first_indexes(test, places);
    }
}

/// The saves of a test, each with its node.
fn saves(test: &Test) -> impl Iterator<Item = (usize, &Save)> {
    test.events.iter().filter_map(|event| match event.what {
        What::Save { number } => Some((event.node, &test.saves[number])),
        _ => None,
    })
}

/// The first vote of each node in each term, and its first AppendEntries, whether sent or accepted.
fn acts(tests: &[Test]) -> Vec<Act<'_>> {
    let mut acts = Vec::new();
    for (number, test) in tests.iter().enumerate() {
        let (mut latest, mut seen) = (vec![None; test.nodes], BTreeSet::new());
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

/// The place that most often holds the term in which a node acts. In a tie, the one that falls least accuses least.
fn term_place(tests: &[Test], acts: &[Act<'_>], places: usize) -> Option<usize> {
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
            let highest = test
                .calls
                .iter()
                .filter_map(|call| call.request.term())
                .max();
            let too_high = test
                .saves
                .iter()
                .filter(|save| save.number(*place) > Some(highest.unwrap_or(0) + 2));
            highest.is_none() || too_high.count() * 10 <= test.saves.len()
        })
    };
    let best = (0..places)
        .filter(is_plausible)
        .max_by_key(|place| (fits(*place), Reverse(falls(*place)), Reverse(*place)))?;
    let with_save = acts.iter().filter(|act| act.save.is_some()).count();
    let is_usual = fits(best) * 2 > with_save;
    (is_usual || fits(best) > 0 && follows_terms(tests, best)).then_some(best)
}

/// Whether a place nearly always holds the highest term that the node has seen, or the next. This recognises the term of a
/// lab that saves too rarely.
fn follows_terms(tests: &[Test], place: usize) -> bool {
    let (mut fits, mut all) = (0, 0);
    for test in tests {
        let (mut seen, mut replied) = (vec![None; test.nodes], vec![None; test.calls.len()]);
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
    fits * 100 >= all * MIN_FIT_PERCENT
}

/// The place that most often holds an announced vote at some time in its term.
fn vote_place(tests: &[Test], acts: &[Act<'_>], places: usize, of_term: usize) -> VotePlace {
    let votes: Vec<_> = acts
        .iter()
        .filter_map(|act| Some((act.test, act.node, act.term, i64::try_from(act.vote?).ok()?)))
        .collect();
    let nodes = tests
        .iter()
        .map(|test| test.nodes as i64)
        .max()
        .unwrap_or(0);
    let (mut scores, mut changes) = (Vec::new(), false);
    for place in (0..places).filter(|place| *place != of_term) {
        let held: BTreeSet<_> = tests
            .iter()
            .enumerate()
            .flat_map(|(number, test)| {
                saves(test).filter_map(move |(node, save)| {
                    Some((number, node, save.number(of_term)?, save.number(place)?))
                })
            })
            .collect();
        let values: BTreeSet<_> = held.iter().map(|of| of.3).collect();
        changes |= values.len() > 1;
        for offset in [0, 1] {
            let fits = votes
                .iter()
                .filter(|(test, node, term, vote)| {
                    held.contains(&(*test, *node, *term, vote + offset))
                })
                .count();
            // One value that names no node may mean "nobody". A constant field counts only if it matches every time.
            let strangers = values
                .iter()
                .filter(|value| !(0..nodes).contains(&(**value - offset)))
                .count();
            let share = if values.len() > 1 {
                fits * 3 > votes.len() * 2 || (fits * 3 > votes.len() && values.contains(&-1))
            } else {
                fits == votes.len()
            };
            if strangers <= 1 && share && fits > 0 {
                scores.push((
                    fits,
                    values.contains(&-1),
                    Reverse(values.len()),
                    Reverse(offset),
                    Reverse(place),
                ));
            }
        }
    }
    let candidates: BTreeSet<_> = votes.iter().map(|of| of.3).collect();
    let has_other_lists = tests
        .iter()
        .flat_map(|test| &test.saves)
        .any(|save| save.lists.len() > 1);
    match scores.into_iter().max() {
        Some((.., Reverse(offset), Reverse(place))) => VotePlace::At { place, offset },
        None if !changes && !has_other_lists && (places == 1 || candidates.len() > 1) => {
            VotePlace::Nowhere
        }
        None => VotePlace::Unknown,
    }
}

/// The list to which most entries are added.
fn log_place(test: &Test) -> Option<usize> {
    let entries = |place: usize| {
        let added = test
            .saves
            .iter()
            .filter_map(|save| save.lists.get(place)?.as_ref())
            .flat_map(|change| &change.add);
        added
            .filter(|id| test.items[**id as usize].term.is_some())
            .count()
    };
    let places = test.saves.iter().map(|save| save.lists.len()).max()?;
    (0..places)
        .max_by_key(|place| entries(*place))
        .filter(|place| entries(*place) > 0 || places == 1)
}

/// Where a lab keeps the index at which its saved log begins.
#[derive(Clone, Copy)]
enum Origin {
    /// It never compacts the log.
    Fixed,
    Saved(usize),
    /// In a field of the first item.
    InItem(usize),
}

impl Origin {
    fn read(self, save: &Save, first: Option<Item>) -> Option<Index> {
        match self {
            Self::Fixed => Some(0),
            Self::Saved(place) => save.number(place),
            Self::InItem(place) => first?.numbers[place].map(Index::from),
        }
    }
}

/// The start of a saved log.
struct Front<'a> {
    save: &'a Save,
    first: Option<Item>,
    /// An item that is no dummy and was also sent in a request, with its position.
    witness: Option<(Index, Term, CommandId)>,
}

fn fronts(test: &Test, place: usize) -> Vec<Option<Front<'_>>> {
    let sent: BTreeSet<_> = test
        .entries
        .all()
        .map(|(id, known)| (id.term, known.command))
        .collect();
    let mut logs: Vec<Vec<ItemId>> = vec![Vec::new(); test.nodes];
    saves(test)
        .map(|(node, save)| {
            save.change(place, &mut logs[node])?;
            let item = |at: usize| Some(test.items[*logs[node].get(at)? as usize]);
            let alone = item(0).filter(|first| first.command != NULL_COMMAND);
            let chosen = item(1)
                .map(|second| (1, second))
                .or(alone.map(|first| (0, first)));
            let witness = chosen.and_then(|(at, of)| Some((at, of.term?, of.command)));
            Some(Front {
                save,
                first: item(0),
                witness: witness.filter(|(_, term, command)| sent.contains(&(*term, *command))),
            })
        })
        .collect()
}

/// Tries every origin, and trusts the best ones where they agree with each other and with the requests.
/// Also returns whether every log begins with a dummy.
fn first_indexes(test: &Test, places: usize) -> (Vec<Option<Index>>, bool) {
    let Some(place) = test.layout.log else {
        return (vec![None; test.saves.len()], false);
    };
    let is_free = |at: &usize| {
        Some(*at) != test.layout.term
            && !matches!(test.layout.vote, VotePlace::At { place: of_vote, .. } if of_vote == *at)
    };
    let origins = std::iter::once(Origin::Fixed)
        .chain((0..places).filter(is_free).map(Origin::Saved))
        .chain((0..MAX_ITEM_NUMBERS).map(Origin::InItem));
    let all = fronts(test, place);
    let first_head = all.iter().flatten().find_map(|front| front.first?.term);
    let index = |(origin, offset): (Origin, Index), front: &Front<'_>| {
        // In a log that is never compacted, a dummy has index 0 and never changes.
        let head = front.first.and_then(|item| item.term);
        let is_refuted = match (origin, offset) {
            (Origin::Fixed, 0) => head.is_some() && head != first_head,
            (Origin::Fixed, _) => head.is_some_and(|term| term < test.habits.first_term),
            _ => false,
        };
        Some(origin.read(front.save, front.first)? + offset)
            .filter(|first| !is_refuted && (0..1 << 53).contains(first))
    };
    let fits = |first: Index, front: &Front<'_>| {
        front.witness.map(|(at, term, command)| {
            test.entries
                .get(EntryId {
                    term,
                    index: first + at,
                })
                .is_some_and(|known| known.command == command)
        })
    };
    let scored: Vec<_> = origins
        .flat_map(|origin| [(origin, 0), (origin, 1)])
        .map(|guess| {
            let hits = all.iter().flatten().filter(|front| {
                index(guess, front).and_then(|first| fits(first, front)) == Some(true)
            });
            (hits.count(), guess)
        })
        .collect();
    let best = scored.iter().map(|(hits, _)| *hits).max().unwrap_or(0);
    let witnesses = all
        .iter()
        .flatten()
        .filter(|front| front.witness.is_some())
        .count();
    let is_trusted = best > 0 && best * 100 >= witnesses * MIN_FIT_PERCENT;
    let guesses: Vec<_> = scored
        .iter()
        .filter(|(hits, _)| is_trusted && *hits == best)
        .map(|(_, guess)| *guess)
        .collect();
    let indexes: Vec<_> = all
        .iter()
        .map(|found| {
            let front = found.as_ref()?;
            let mut firsts = guesses.iter().filter_map(|guess| index(*guess, front));
            let first = firsts.next()?;
            (firsts.all(|other| other == first) && fits(first, front) != Some(false))
                .then_some(first)
        })
        .collect();
    // A log that begins just after its snapshot has a dummy only until the first one.
    let follows_snapshot = |guess: &(Origin, Index)| matches!(guess, (Origin::Saved(_), 1));
    let has_dummy = indexes.contains(&Some(0)) && !guesses.iter().all(follows_snapshot);
    (indexes, has_dummy)
}

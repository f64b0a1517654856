//! Finds the saved log, and the index at which it begins.

use std::collections::BTreeSet;

use super::evidence::{is_nearly_all, saves};
use crate::entries::{CommandId, EntryId, Index, NULL_COMMAND, Term};
use crate::saved_state::{Item, ItemId, MAX_ITEM_NUMBERS, Save, Told, VotePlace};
use crate::trace::Test;

/// The place of the log among the saved lists: the only list, or else the only one that holds entries.
pub(super) fn log_place(test: &Test) -> Option<usize> {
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
    let mut found = (0..places).filter(|place| places == 1 || entries(*place) > 0);
    found.next().filter(|_| found.next().is_none())
}

/// Where a lab keeps the index at which its saved log begins.
#[derive(Clone, Copy)]
enum Origin {
    /// The lab never compacts its log.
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
pub(super) fn first_indexes(test: &Test, places: usize, told: Told) -> (Vec<Option<Index>>, bool) {
    let Some(place) = test.layout.log else {
        return (vec![None; test.saves.len()], false);
    };
    let is_free =
        |at: &usize| {
            test.layout.readings.iter().any(|reading| Some(*at) != reading.term
            && !matches!(reading.vote, VotePlace::At { place: of_vote, .. } if of_vote == *at))
        };
    let origins = std::iter::once(Origin::Fixed)
        .chain((0..places).filter(is_free).map(Origin::Saved))
        .chain((0..MAX_ITEM_NUMBERS).map(Origin::InItem))
        .filter(|origin| match (told, origin) {
            (Told::At(given), _) => matches!(origin, Origin::Saved(at) if *at == given),
            (Told::Absent, Origin::Saved(_)) => false,
            _ => true,
        });
    let all = fronts(test, place);
    let first_head = all.iter().flatten().find_map(|front| front.first?.term);
    let index = |(origin, offset): (Origin, Index), front: &Front<'_>| {
        // Until a log is compacted, a dummy has index 0 and never changes.
        let head = front.first.and_then(|item| item.term);
        let first = origin.read(front.save, front.first)? + offset;
        let is_first_entry = |item: Item| {
            let sent = item
                .term
                .and_then(|term| test.entries.get(EntryId { term, index: 1 }));
            sent.is_some_and(|known| known.command == item.command)
        };
        let is_refuted = match (first, offset) {
            (0, _) => {
                head.is_some() && head != first_head || front.first.is_some_and(is_first_entry)
            }
            (1, 1) => head.is_some_and(|term| term < test.habits.first_term),
            _ => false,
        };
        (!is_refuted && (0..1 << 53).contains(&first)).then_some(first)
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
    // A lab may save the index of the entry after its dummy, which is never 0.
    let follows_dummy = |origin| matches!(origin, Origin::Saved(at) if test.saves.iter().all(|save| save.number(at) > Some(0)));
    let scored: Vec<_> = origins
        .flat_map(|origin| [(origin, -1), (origin, 0), (origin, 1)])
        .filter(|&(origin, offset)| offset >= 0 || follows_dummy(origin))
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
    let is_trusted = best > 0 && (matches!(told, Told::At(_)) || is_nearly_all(best, witnesses));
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

//! Gives a table the configurations that its text describes.

use std::collections::BTreeSet;

use glassraft_base::{Configuration, NodeId, Wording, wording};

use super::phrases::{Change, Members, Names};
use super::settings::Draft;
use crate::error::{Place, TableError};
use crate::membership::{is_joint, plain};
use crate::rank::{length, shared};
use crate::table::{Table, node};
use crate::violation::Cell;

pub(super) fn apply(draft: &Draft<'_>, mut table: Table) -> Result<Table, TableError> {
    let nodes = |names: &Names| -> Result<Vec<NodeId>, TableError> {
        let rows: BTreeSet<usize> = names
            .iter()
            .map(|name| draft.find(name))
            .collect::<Result<_, _>>()?;
        Ok(rows.into_iter().map(node).collect())
    };
    let given = |names: &Option<Names>| names.as_ref().map(nodes).transpose();
    let mut target = None;
    let mut entries = Vec::new();
    for (place, rows, said) in &draft.members {
        match said {
            Members::Lists(old, new) => {
                let first = given(old)?;
                if first.is_some() && table.members.is_some() && first != table.members {
                    return Err(incomplete(*place));
                }
                table.members = first.or(table.members);
                target = given(new)?.map(|list| (*place, list)).or(target);
            }
            Members::Entry(index, term, change) => {
                let entry = locate(&table, rows, *index, *term)
                    .map_err(|problem| TableError::at(*place, problem))?;
                entries.push((entry, *place, change));
            }
        }
    }
    if entries.is_empty()
        && let Some((place, _)) = target.as_ref()
    {
        return Err(incomplete(*place));
    }
    entries.sort_by_key(|entry| entry.0);
    if table.members.is_none() && !entries.is_empty() {
        // Undoing the changes, latest first, leaves the first members.
        let mut first: Vec<NodeId> = table.nodes().collect();
        for ((_, index), _, change) in entries.iter().rev() {
            match change {
                Change::Joint(Some(old), _) | Change::Old(Some(old)) => first = nodes(old)?,
                // A cluster may be started with its configuration as the first entry.
                Change::Plain(Some(own)) if *index == 1 => first = nodes(own)?,
                Change::Add(names) => {
                    let added = nodes(names)?;
                    first.retain(|member| !added.contains(member));
                }
                Change::Remove(names) => first.extend(nodes(names)?),
                Change::Joint(..) | Change::Plain(_) | Change::Old(None) => {}
            }
        }
        table = table.with_members(Some(first))?;
    }
    for ((term, index), place, change) in entries {
        // The entry must be there first, because it may decide the terms in a snapshot.
        let placed = table.with_configuration(index, term, Some(plain(vec![node(0)])))?;
        let mut logs = placed.whole_logs().into_iter().flatten();
        let log = logs
            .find(|log| index >= table.first_index && log.get(length(index - 1)) == Some(&term))
            .ok_or_else(|| TableError::at(place, no_entry(index)))?;
        let before = placed.membership().of(&log[..length(index - 1)]).clone();
        let or_target = |names| {
            given(names)?
                .or(target.clone().map(|found| found.1))
                .ok_or_else(|| incomplete(place))
        };
        let configuration = match change {
            Change::Joint(old, new) => Configuration {
                outgoing: given(old)?.unwrap_or(before.voters),
                ..plain(or_target(new)?)
            },
            Change::Old(old) => given(old)?.map_or(table.membership().first, plain),
            Change::Plain(None) if is_joint(&before) => plain(before.voters),
            Change::Plain(new) => plain(or_target(new)?),
            Change::Add(names) => plain([before.voters, nodes(names)?].concat()),
            Change::Remove(names) => {
                let removed = nodes(names)?;
                plain(
                    before
                        .voters
                        .into_iter()
                        .filter(|member| !removed.contains(member))
                        .collect(),
                )
            }
        };
        let next = table.with_configuration(index, term, Some(configuration))?;
        if table.changes.contains_key(&(term, length(index))) && next != table {
            return Err(TableError::at(
                place,
                wording!(
                    "Entry {index} of term {term} is the same in all logs, so it cannot hold two configurations.",
                    index = index,
                    term = term
                ),
            ));
        }
        table = next;
    }
    table.checked()
}

/// A remark on each configuration entry that changes nothing.
pub(super) fn repetitions(table: &Table) -> impl Iterator<Item = Wording> {
    let changes = table.membership().changes;
    let repeated = table
        .changes
        .keys()
        .filter(move |entry| !changes.contains_key(entry));
    repeated.map(|&(_, index)| wording!("Entry {index} only repeats the current members, so the answers and the nodes treat it as an ordinary entry.", index = index))
}

fn incomplete(place: Place) -> TableError {
    TableError::at(
        place,
        wording!(
            "Name the first members once, and each change with its entry, as in “members n1 n2 n3; entry 2 is joint n1 n2 n3 to n3 n4 n5”."
        ),
    )
}

fn no_entry(index: u64) -> Wording {
    wording!(
        "The logs show no such entry at index {index}.",
        index = index
    )
}

/// The term and the index of the entry that a setting about some rows means.
fn locate(
    table: &Table,
    rows: &[usize],
    stated: Option<u64>,
    term: Option<u64>,
) -> Result<(u64, u64), Wording> {
    let meant = || {
        table
            .nodes()
            .filter(|own| rows.is_empty() || rows.contains(&own.index()))
    };
    let logs = Vec::from_iter(meant().filter_map(|own| table.row(own)?.log()));
    let common = logs
        .iter()
        .map(|log| shared(log, logs[0]))
        .min()
        .unwrap_or(0);
    let index = stated.unwrap_or(table.first_index + common.saturating_sub(1) as u64);
    let terms = BTreeSet::from_iter(
        meant().filter_map(|node| term.or(table.term_at(Cell { node, index }))),
    );
    match terms.last() {
        None => Err(no_entry(index)),
        Some(&only) if terms.len() == 1 => Ok((only, index)),
        Some(&latest) => Err(wording!(
            "The logs have different entries at index {index}. Say which is meant, as in “entry {index} of term {term}”.",
            index = index,
            term = latest
        )),
    }
}

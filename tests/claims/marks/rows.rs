//! The rows of the logs: their indexes, what is never folded, and the emphasis on the subject of the caption.

use std::ops::RangeInclusive;

use glassraft_explanation::narration::Subject;
use glassraft_explanation::stop::{Highlight, Meter};
use glassraft_run::{Frame, NodeFrame};

use super::element::{attribute, ensure, inside, text};
use super::rendered::Rendered;

/// The indexes in each row. A row begins where the one above it ends.
pub(super) fn shown(rendered: &Rendered<'_>) -> Vec<RangeInclusive<u64>> {
    let logs = rendered.peek(".log-line");
    let cells = logs
        .iter()
        .take(1)
        .flat_map(|log| inside(*log, "[data-index]"));
    let ends = Vec::from_iter(cells.filter_map(|cell| attribute(cell, "data-index").parse().ok()));
    [0].iter()
        .chain(&ends)
        .zip(&ends)
        .map(|(before, last)| before + 1..=*last)
        .collect()
}

/// The newest index, and the first one at which each two logs have different terms.
pub(in crate::claims) fn never_folded(frame: &Frame) -> Vec<u64> {
    let nodes = || frame.nodes.iter();
    let conflict = |one: &NodeFrame, other: &NodeFrame| {
        let mut entries = one.log.iter();
        Some(
            entries
                .find(|own| {
                    other
                        .entry(own.index())
                        .is_some_and(|theirs| theirs.term() != own.term())
                })?
                .index(),
        )
    };
    let conflicts = nodes().flat_map(|one| nodes().filter_map(move |other| conflict(one, other)));
    conflicts
        .chain(
            nodes()
                .map(|node| node.last_index())
                .max()
                .filter(|last| *last > 0),
        )
        .collect()
}

pub(super) fn check(rendered: &Rendered<'_>) -> Result<(), String> {
    let rows = shown(rendered);
    for label in rendered.read(".names .index text") {
        let row = rows
            .iter()
            .find(|row| row.end().to_string() == attribute(label, "data-beside"));
        let (first, last) = row.ok_or("an index of no row")?.clone().into_inner();
        let said = text(label);
        let is_so = if first == last {
            said == last.to_string()
        } else {
            [format!("{first}–{last}"), format!("–{last}")].contains(&said)
        };
        ensure(is_so, || {
            format!("“{said}” stands beside {first} to {last}")
        })?;
    }
    if rows.is_empty() {
        return Ok(());
    }
    for index in never_folded(rendered.frame) {
        ensure(rows.contains(&(index..=index)), || {
            format!("{index} is folded in {rows:?}")
        })?;
    }
    check_subject(rendered)
}

/// Only the entry of a stop stands out, and the catalogs show the key that it writes or that a client reads.
fn check_subject(rendered: &Rendered<'_>) -> Result<(), String> {
    let mut framed = Vec::from_iter(
        rendered
            .peek(".subject-row")
            .into_iter()
            .map(|it| attribute(it, "data-beside")),
    );
    // A phone has an index beside each of its rows of nodes.
    framed.dedup();
    ensure(framed.len() <= 1, || format!("{framed:?} stand out"))?;
    // A snapshot is a block of several rows.
    for entry in rendered.peek(".chip.subject[data-entry-term]") {
        let index = attribute(entry, "data-index");
        ensure(framed == [index], || {
            format!("entry {index} stands out, but the index {framed:?}")
        })?;
    }
    if rendered.frame.has_kubernetes() {
        return Ok(());
    }
    let Some(stop) = rendered.view.stop() else {
        return Ok(());
    };
    let mut keys = Vec::new();
    if let Some(Meter::Entry(entry)) = &stop.meter {
        ensure(framed == [entry.index().to_string()], || {
            format!("the emphasis is at {framed:?}, not at {}", entry.index())
        })?;
        keys.extend(Subject::of_entry(entry).written_key().map(<[u8]>::to_vec));
    }
    for highlight in &stop.highlights {
        if let Highlight::Found(read) = highlight {
            keys.push(read.key.to_vec());
        }
    }
    let listed = Vec::from_iter(rendered.peek(".key-name title").into_iter().map(text));
    let is_listed = |key: &Vec<u8>| listed.iter().any(|name| name.as_bytes() == key);
    ensure(keys.iter().all(is_listed), || {
        format!("the key of the caption is not among {listed:?}")
    })
}

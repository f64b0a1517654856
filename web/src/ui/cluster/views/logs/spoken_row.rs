//! A row in sentences, for screen readers. It includes what a small picture leaves out.

use glassraft_base::NodeId;
use glassraft_lessons::paper::undiscarded;
use glassraft_lessons::visible_data::{first_conflict, first_where, is_contradicted};
use glassraft_run::NodeFrame;
use glassraft_world::raft_log::LogEntry;

use crate::texts::{self, Phrase, list, logs_view, phrase};
use crate::words;

use super::fields::Field;
use super::labels::label;
use super::layout::Layout;
use super::network::{cut_links, cut_text, side_of};

/// How many of the newest terms in a log are told.
const MAX_TERMS: usize = 6;

pub(super) fn row(layout: &Layout, node: &NodeFrame) -> String {
    let id = node.node;
    let term = node.term;
    let mut said = vec![match node.vote {
        Some(candidate) => phrase!(logs_view::Voted, node = id, term, candidate),
        None => phrase!(logs_view::NotVoted, node = id, term),
    }];
    said.extend(log(layout, node));
    said.push(match node.role() {
        Some(_) => phrase!(
            logs_view::Progress,
            commit = node.commit,
            applied = node.applied_index()
        ),
        None => logs_view::stored_commit(node.commit),
    });
    if let Some((leader, peer)) = layout
        .focus
        .leader
        .zip(layout.focus.progress(&layout.frame, id))
    {
        said.push(phrase!(
            logs_view::Believed,
            leader,
            next = peer.next_index(),
            matched = peer.match_index()
        ));
    }
    said.extend(network(layout, id));
    said.extend(
        layout
            .fields
            .iter()
            .filter_map(|placed| match &placed.field {
                Field::Membership(_) => Some(logs_view::member_of(placed.field.text(node))),
                Field::Configuration => Some(words::paper::configuration(id, &node.configuration)),
                Field::Catalog(_, of_key) => {
                    let value = &of_key.values[id.index()];
                    Some(logs_view::holds(words::views::spoken_value(
                        &of_key.name,
                        &value.text,
                        value.is_absent,
                    )))
                }
                _ => None,
            }),
    );
    let sentences: Vec<String> = said.iter().map(Phrase::text).collect();
    sentences.join(texts::common::sentence_gap())
}

fn log(layout: &Layout, node: &NodeFrame) -> Vec<Phrase> {
    let frame = &layout.frame;
    let last = node.last_index();
    let mut said = Vec::new();
    if node.first_index > 1 {
        said.push(logs_view::snapshot_hint(node.first_index - 1));
    }
    said.extend(undiscarded(node).map(texts::whole_paper::saved_hint));
    said.push(if node.log.is_empty() {
        logs_view::empty_log().into()
    } else {
        logs_view::has_entries(list(terms(node)))
    });
    let labelled = layout.columns.iter().filter(|column| column.is_labelled);
    said.extend(labelled.filter_map(|column| {
        let value = label(
            frame,
            node.entry(column.first)?,
            &layout.focus.named,
            &layout.known_keys,
            layout.key_chars,
        )?
        .to_string();
        Some(phrase!(logs_view::EntryIs, index = column.first, value))
    }));
    if node.synced < last && !node.log.is_empty() {
        said.push(logs_view::unsynced_from(
            node.first_index.max(node.synced + 1),
        ));
    }
    let conflict = frame.leader().and_then(|leader| {
        let index = first_conflict(node, leader)?;
        let is_struck = is_contradicted(frame, node, node.entry(index)?);
        is_struck.then(|| phrase!(logs_view::ConflictFrom, leader = leader.node, index))
    });
    said.extend(conflict);
    said
}

/// The entries of each term, the oldest first. Terms never fall within a log, so each boundary is found by halving.
fn terms(node: &NodeFrame) -> Vec<Phrase> {
    let mut runs = Vec::new();
    let mut last = node.last_index();
    while let Some(term) = node.entry(last).map(LogEntry::term) {
        if runs.len() == MAX_TERMS {
            runs.push(logs_view::older_entries(last));
            break;
        }
        let is_of_term = |index| node.entry(index).is_some_and(|entry| entry.term() >= term);
        let first = first_where(node.first_index..last, is_of_term);
        runs.push(if first == last {
            phrase!(logs_view::OneOfTerm, index = last, term)
        } else {
            phrase!(logs_view::SeveralOfTerm, first, last, term)
        });
        last = first - 1;
    }
    runs.reverse();
    runs
}

fn network(layout: &Layout, node: NodeId) -> Vec<Phrase> {
    let side = side_of(layout, node).map(|side| {
        let group = layout.sides.groups[side].iter().copied();
        let others: Vec<NodeId> = group.filter(|other| *other != node).collect();
        if others.is_empty() {
            logs_view::alone().into()
        } else {
            logs_view::same_side(list(others))
        }
    });
    let cuts = cut_links(layout).filter(|(from, to, _)| [*from, *to].contains(&node));
    side.into_iter()
        .chain(cuts.map(|link| cut_text(link).into()))
        .collect()
}

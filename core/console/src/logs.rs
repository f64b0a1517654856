//! The logs of a frame as terms, and as a table from which a new run can start.

use glassraft_base::{NodeId, Role, Wording, wording};
use glassraft_logs::{MAX_ENTRIES, MAX_FIRST_INDEX, MAX_ROWS, NodeStart, Row, Table, TableError};
use glassraft_raft::configuration_of;
use glassraft_run::{Frame, NodeFrame, NodeState};
use glassraft_world::SystemKind;
use glassraft_world::raft_log::LogEntry;

use crate::notation;

/// The terms of a node's entries from an index on; `None` if it has compacted some of them.
pub(crate) fn terms_from(node: &NodeFrame, first: u64) -> Option<impl Iterator<Item = u64>> {
    let entries = (first..=node.last_index()).filter_map(|index| node.entry(index));
    (first >= node.first_index).then(|| entries.map(LogEntry::term))
}

/// The first index from which the logs of these nodes fit a table.
pub(crate) fn first_shown<'a>(nodes: impl Iterator<Item = &'a NodeFrame>) -> u64 {
    let fitting = |node: &NodeFrame| (node.last_index() + 1).saturating_sub(MAX_ENTRIES as u64);
    let firsts = nodes.map(|node| fitting(node).max(node.first_index));
    firsts.max().unwrap_or(1)
}

/// `the log 124`, `an empty log`, or the end of a long log.
pub(crate) fn described_log(node: &NodeFrame) -> String {
    let first = first_shown([node].into_iter());
    let terms: Vec<u64> = terms_from(node, first).into_iter().flatten().collect();
    match first {
        1 if terms.is_empty() => "an empty log".to_owned(),
        1 => format!("the log {}", notation::log(&terms)),
        _ => format!("the log {} from index {first}", notation::log(&terms)),
    }
}

/// The logs, terms, votes, commit indexes, leaders and crashed nodes of a frame as a table. It names only the settings
/// that differ from a table's defaults. Long logs begin at a later index if the entries before it are committed on
/// all nodes. A table of the paper's Raft also has its candidates, snapshots and configurations, and one of Consul the latter.
///
/// # Errors
/// The system has no Raft log, or the cluster does not fit the limits of a table.
pub fn current_table(system: SystemKind, frame: &Frame) -> Result<Table, Wording> {
    if !system.has_raft_log() {
        return Err(wording!(
            "Only Raft, etcd and Consul have logs that fit a table."
        ));
    }
    if frame.nodes.len() > MAX_ROWS {
        return Err(wording!(
            "A table can have at most {most} nodes, but this cluster has {count}.",
            most = MAX_ROWS,
            count = frame.nodes.len()
        ));
    }
    let is_paper = system == SystemKind::Raft;
    let has_configurations = system != SystemKind::Etcd;
    if !has_configurations && let Some(node) = non_voter(frame) {
        return Err(wording!(
            "All nodes of a table are voters, but {node} is not.",
            node = node
        ));
    }
    let has_snapshots = is_paper && frame.nodes.iter().any(|node| node.snapshot_index > 0);
    let first_index = if has_snapshots {
        1
    } else {
        first_index(frame)?
    };
    let plain = frame.nodes.iter().map(|node| {
        // A table takes term 0 for one that a snapshot hides.
        let indexes = first_index..=node.last_index();
        let log = indexes
            .map(|index| node.term_at(index).unwrap_or(0))
            .collect();
        let leads = node.role() == Some(Role::Leader);
        let row = Row::new(Some(log))
            .with_leading(leads)
            .with_down(node.role().is_none());
        let named = row.with_term(leads.then_some(node.term));
        if is_paper {
            with_paper_state(named, node, frame)
        } else {
            named
        }
    });
    let table_of = |rows: &[Row]| {
        let table =
            Table::of_rows(rows.to_vec(), first_index).map_err(|error| error.wording().clone())?;
        if has_configurations {
            with_membership(&table, frame)
        } else {
            Ok(table)
        }
    };
    let mut rows: Vec<Row> = plain.collect();
    // The default of a vote depends on the terms, so naming one setting can change the default of another.
    loop {
        let table = table_of(&rows)?;
        let defaults = table.to_start().unwrap_or_default();
        let nodes = frame.nodes.iter().zip(&rows).enumerate();
        let named = nodes
            .map(|(at, (node, row))| with_differences(row, node, defaults.get(at), first_index));
        let next: Vec<Row> = named.collect();
        if next == rows {
            return if has_configurations {
                Ok(table)
            } else {
                with_fixed_members(table, frame)
            };
        }
        rows = next;
    }
}

/// A row with the node's snapshot and candidacy, and with its lastApplied if that lags. It has a leader's matchIndex only
/// if the run began with one, because that number would stand in the way of editing the logs.
fn with_paper_state(row: Row, node: &NodeFrame, frame: &Frame) -> Row {
    let stands = node.role() == Some(Role::Candidate);
    let lags = node.role().is_some() && node.applied < node.commit;
    let term = row.term().or(stands.then_some(node.term));
    let mut named = row
        .with_candidacy(stands)
        .with_term(term)
        .with_applied(lags.then_some(node.applied));
    if let Some(snapshot) = node
        .raft_contents()
        .and_then(|contents| contents.snapshot())
    {
        if node.term_at(snapshot.index) != Some(snapshot.term) {
            // The node has crashed before discarding its log, which it will do when it restarts.
            named = named.with_log(Some(
                (1..snapshot.index)
                    .map(|_| 0)
                    .chain([snapshot.term])
                    .collect(),
            ));
        }
        named = named.with_snapshot(snapshot.index);
    }
    if named.leads()
        && frame
            .loaded_rows()
            .iter()
            .any(|loaded| loaded.match_index.is_some())
    {
        for peer in frame.nodes.iter().filter(|peer| peer.node != node.node) {
            let progress = frame.progress(node.node, peer.node);
            named = named.with_match_index(peer.node, progress.map(|known| known.match_index()));
        }
    }
    named
}

/// A table with the configuration entries of the logs. If earlier ones are gone, it begins with the members that they
/// have led to, provided that each node then has its real configuration.
fn with_membership(plain: &Table, frame: &Frame) -> Result<Table, Wording> {
    let entries = frame.nodes.iter().flat_map(|node| node.log.iter());
    let changes =
        entries.filter_map(|entry| Some((entry.index(), entry.term(), configuration_of(entry)?)));
    let (hidden, shown): (Vec<_>, Vec<_>) =
        changes.partition(|(index, ..)| *index < plain.first_index());
    let starting_with = |members: Option<&[NodeId]>| -> Result<Table, TableError> {
        let start = plain.with_members(members.map(<[_]>::to_vec))?;
        shown.iter().try_fold(start, |table, (index, term, next)| {
            table.with_configuration(*index, *term, Some(next.clone()))
        })
    };
    let snapshots = frame
        .nodes
        .iter()
        .filter_map(|node| node.raft_contents()?.snapshot());
    let first_change = shown
        .iter()
        .map(|(index, ..)| *index)
        .min()
        .unwrap_or(u64::MAX);
    let saved = snapshots.map(|snapshot| (snapshot.index, &snapshot.configuration));
    let earlier = saved.chain(hidden.iter().map(|(index, _, next)| (*index, next)));
    let latest = earlier
        .filter(|(index, _)| *index < first_change)
        .max_by_key(|(index, _)| *index);
    let members = latest
        .map(|(_, known)| &known.voters[..])
        .or(frame.initial_members());
    let table = starting_with(members.filter(|all| all.len() < frame.nodes.len()))
        .map_err(|error| error.wording().clone())?;
    // A node with an empty log outside the cluster plays no part, whichever members it assumes.
    let differs = |node: &NodeFrame| {
        table.configuration_of(node.node).is_some_and(|own| {
            let is_idle = node.last_index() == 0
                && !own.is_voter(node.node)
                && !node.configuration.is_voter(node.node);
            let used = &node.configuration;
            let is_same = own.voters == used.voters && own.outgoing == used.outgoing;
            !is_same && node.role().is_some() && !is_idle
        })
    };
    match frame.nodes.iter().find(|node| differs(node)) {
        Some(node) => Err(wording!(
            "The configuration of {node} does not follow from the entries that are left, so a table cannot show it.",
            node = node.node
        )),
        None => Ok(table),
    }
}

/// Refuses a table that would be called impossible, if that may be only because its majorities were once smaller.
fn with_fixed_members(table: Table, frame: &Frame) -> Result<Table, Wording> {
    let mut entries = frame.nodes.iter().flat_map(|node| node.log.iter());
    if entries.any(LogEntry::is_conf_change) && table.to_start().is_err() {
        return Err(wording!(
            "The members of this cluster have changed, so its state does not fit a table, whose members are fixed."
        ));
    }
    Ok(table)
}

/// A row that also names each setting in which a node differs from its start. Without a start, it names them all.
fn with_differences(
    row: &Row,
    node: &NodeFrame,
    start: Option<&NodeStart>,
    first_index: u64,
) -> Row {
    let commit = node.commit.max(first_index - 1).max(row.snapshot());
    let mut named = row.clone();
    if start.is_none_or(|usual| usual.term() != node.term) {
        named = named.with_term(Some(node.term));
    }
    if start.is_none_or(|usual| usual.term() == node.term && usual.vote() != node.vote) {
        named = named.with_vote(Some(node.vote));
    }
    if start.is_none_or(|usual| usual.commit() != commit) {
        named = named.with_commit(Some(commit));
    }
    named
}

/// A node that was removed, or that the leader does not count as a voter.
fn non_voter(frame: &Frame) -> Option<NodeId> {
    let voters = frame.leader().map(|leader| &leader.configuration.voters);
    let listed = voters.filter(|all| !all.is_empty());
    let found = frame.nodes.iter().find(|node| {
        node.state == NodeState::Removed
            || node.configuration.learners.contains(&node.node)
            || listed.is_some_and(|all| !all.contains(&node.node))
    });
    found.map(|node| node.node)
}

/// The lowest index from which all logs fit. A table takes the entries before it to be equal and committed.
fn first_index(frame: &Frame) -> Result<u64, Wording> {
    let first = first_shown(frame.nodes.iter().map(|node| &**node));
    if first > MAX_FIRST_INDEX {
        return Err(wording!(
            "These logs are too long for a table, which has at most {most} entries and begins no later than index {index}.",
            most = MAX_ENTRIES,
            index = MAX_FIRST_INDEX
        ));
    }
    // Equal entries at the first index imply equal logs before it, and keep the ranks of the logs as they are.
    let term = |node: &NodeFrame| node.entry(first).map(LogEntry::term);
    let committer = frame
        .nodes
        .iter()
        .find(|node| node.commit >= first && term(node).is_some());
    let is_shared =
        committer.is_some_and(|one| frame.nodes.iter().all(|node| term(node) == term(one)));
    if first > 1 && !is_shared {
        return Err(wording!(
            "A table would have to begin at index {index} to hold these logs, but not all nodes have a committed entry there.",
            index = first
        ));
    }
    Ok(first)
}

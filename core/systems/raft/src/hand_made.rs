//! Fills in what a hand-made request leaves open: the commands of its entries, and the contents of its snapshot.

use std::rc::Rc;

use raft::eraftpb::Entry;

use crate::table_row::command_of;
use glassraft_base::NodeId;
use glassraft_world::World;
use glassraft_world::orders::Request;

use crate::log::Snapshot;
use crate::name::PaperRaft;
use crate::rpc::{Body, Rpc};
use crate::store::{Proposal, RaftContents, TABLE_KEYS};

pub(crate) fn rpc_of(world: &World<PaperRaft>, receiver: NodeId, request: &Request) -> Rpc {
    match *request {
        Request::RequestVote {
            term,
            last_log_index,
            last_log_term,
        } => Rpc::new(
            term,
            Body::RequestVote {
                last_log_index,
                last_log_term,
            },
        ),
        Request::InstallSnapshot {
            term,
            last_included_index,
            last_included_term,
        } => {
            let snapshot = snapshot_at(world, receiver, last_included_index, last_included_term);
            Rpc::new(term, Body::InstallSnapshot(Rc::new(snapshot)))
        }
        Request::AppendEntries {
            term,
            prev_log_index,
            prev_log_term,
            ref entries,
            leader_commit,
        } => {
            let terms = (prev_log_index + 1..).zip(entries);
            let made = terms.map(|(index, of_entry)| entry_at(world, index, *of_entry));
            let body = Body::AppendEntries {
                prev_log_index,
                prev_log_term,
                entries: made.collect(),
                leader_commit,
            };
            Rpc::new(term, body)
        }
    }
}

/// A hand-made entry. If a node has one with this index and term, Log Matching demands the same command.
fn entry_at(world: &World<PaperRaft>, index: u64, term: u64) -> Entry {
    let logs = world.members.iter().filter_map(|member| member.log());
    let mut entries = logs.filter_map(|log| log.entry(index));
    let data = match entries.find(|entry| entry.term() == term) {
        Some(known) => known.data().clone(),
        None => command_in_table(world, index, term).into(),
    };
    Entry {
        index,
        term,
        data,
        ..Entry::default()
    }
}

/// The command of an entry that no log holds. The table may have had a configuration there.
fn command_in_table(world: &World<PaperRaft>, index: u64, term: u64) -> Vec<u8> {
    let mut rows = world
        .members
        .iter()
        .filter_map(|member| member.machine()?.row.as_ref());
    match rows.find(|row| (1..).zip(&row.log).any(|entry| entry == (index, &term))) {
        Some(row) => command_of(row, index, term),
        None => Proposal::made_up(index, term).encode(),
    }
}

/// A hand-made snapshot. If a node has its last entry, Log Matching demands that node's state. Otherwise it continues
/// the receiver's state with made-up entries.
fn snapshot_at(world: &World<PaperRaft>, receiver: NodeId, index: u64, term: u64) -> Snapshot {
    let mut known = world.members.iter().filter_map(|member| {
        let log = member.log()?;
        let saved = log.snapshot_state().filter(|saved| saved.index == index);
        saved.map(|saved| (**saved).clone()).or(Snapshot::of_log(
            log,
            index,
            &member.machine()?.members,
        ))
    });
    if let Some(snapshot) = known.find(|snapshot| snapshot.term == term) {
        return snapshot;
    }
    let server = world.members[receiver.index()]
        .server
        .as_ref()
        .expect("only a running node is handed a request");
    let (mut store, applied) = if server.last_applied < index {
        (server.store.clone(), server.last_applied)
    } else {
        (RaftContents::default(), 0)
    };
    // Made-up entries write their keys in turn, so only the last few leave a trace.
    let overwritten = index.saturating_sub(TABLE_KEYS.len() as u64);
    for at in applied.max(overwritten) + 1..=index {
        store.apply_at(at, &Proposal::made_up(at, term));
    }
    let configuration = server
        .raft
        .configuration_at(index.min(server.raft.commit_index()));
    Snapshot::new(index, term, Rc::clone(configuration), store)
}

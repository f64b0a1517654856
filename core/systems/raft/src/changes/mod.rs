//! The ways to get a rule of the paper wrong on purpose. To read the correct algorithm, skip this folder.
//!
//! A change rewrites a message before the node decides about it, or corrects the node's state afterwards. The server
//! calls this module in a few places, and without changes none of those calls does anything. Where a change only drops
//! one condition of sections 6 to 8, it is named beside that condition.
//!
//! - `list.rs`, `set.rs`: the changes with their names, and sets of them;
//! - `real_bugs.rs`: the projects that have made these mistakes;
//! - `messages.rs`: the way of a message through a changed node, and the changes of terms;
//! - `follower.rs`, `election.rs`, `leader.rs`: the changes of each part of Figure 2;
//! - `disk.rs`: what a node forgets or keeps when it crashes;
//! - `clients.rs`: the changes of the state machine and of responses;
//! - `members.rs`, `snapshots.rs`: the changes of sections 6 and 7;
//! - `notes.rs`: how a node reports the changes that it comes to;
//! - `leftovers.rs`: the votes and indexes that a node keeps for too long;
//! - `raft_crate.rs`: what the changes do to the fields of the raft crate.

mod clients;
mod disk;
mod election;
mod follower;
mod leader;
mod leftovers;
mod members;
mod messages;
mod notes;
mod raft_crate;
mod set;
mod snapshots;

pub(crate) use disk::{AT_CRASH, AT_START, before_start, lose_in_crash, skips_disk};
pub(crate) use election::{
    AT_TIMEOUT, changes_timer, election_timeout, may_time_out, may_win_alone, reuses_terms,
    start_election, timer_settings,
};
pub(crate) use leader::{commit, on_commit, on_synced, sending};
pub use leftovers::Leftovers;
pub(crate) use messages::passes_for_current;
pub use set::RuleChanges;

use std::collections::BTreeMap;

use crate::client::ClientRequest;

/// What a running node remembers only because of a change.
#[derive(Clone, Debug, Default)]
pub(crate) struct Memory {
    /// Whether the node's log would have a gap, or ends before its commitIndex.
    pub(crate) is_stuck: bool,
    /// Whether a snapshot has taken the node's log backwards.
    has_rewound: bool,
    /// The request for which the node has appended an entry at each index that it has not applied yet.
    requests: BTreeMap<u64, ClientRequest>,
    /// Whether the node has ever cleared votedFor within a term.
    pub(crate) has_cleared_vote: bool,
    /// The numbers that the node has given to requests, by its term, their client and their serial number. Each has an entry.
    numbers: BTreeMap<(u64, String, u64), u64>,
    /// The numbered requests that the node has yet to answer, by the index and the term of their entry.
    numbered: BTreeMap<(u64, u64), ClientRequest>,
}

//! Copies a node of the raft crate, which does not implement `Clone`. Check this file when that crate is updated.

use raft::eraftpb::ConfState;
use raft::{Config, Raft, StateRole, Storage};

/// The options and the members of a new node that is to become a copy. They set the fields that are private.
pub fn blank_of<T: Storage>(original: &Raft<T>) -> (Config, ConfState) {
    let config = Config {
        id: original.id,
        election_tick: original.election_timeout(),
        heartbeat_tick: original.heartbeat_timeout(),
        ..Config::default()
    };
    let members = ConfState {
        voters: Vec::from_iter(original.promotable().then_some(original.id)),
        ..ConfState::default()
    };
    (config, members)
}

/// Completes a node that was made from [`blank_of`].
pub fn copy_raft<T: Storage + Clone>(original: &Raft<T>, copy: &mut Raft<T>) {
    // `heartbeat_elapsed` has no setter, and advances only when a leader ticks.
    copy.state = StateRole::Leader;
    for _ in 0..original.heartbeat_elapsed() {
        copy.tick();
    }
    copy.set_randomized_election_timeout(original.randomized_election_timeout());
    copy.mut_prs().clone_from(original.prs());
    copy.msgs.clone_from(&original.msgs);
    copy.read_states.clone_from(&original.read_states);
    copy.read_only.clone_from(&original.read_only);
    copy.term = original.term;
    copy.vote = original.vote;
    copy.state = original.state;
    copy.leader_id = original.leader_id;
    copy.lead_transferee = original.lead_transferee;
    copy.pending_conf_index = original.pending_conf_index;
    copy.pending_request_snapshot = original.pending_request_snapshot;
    copy.election_elapsed = original.election_elapsed;
    copy.max_inflight = original.max_inflight;
    copy.max_msg_size = original.max_msg_size;
    copy.check_quorum = original.check_quorum;
    copy.pre_vote = original.pre_vote;
    copy.priority = original.priority;

    let from = &original.raft_log;
    let to = &mut copy.raft_log;
    to.store.clone_from(&from.store);
    to.unstable.snapshot.clone_from(&from.unstable.snapshot);
    to.unstable.entries.clone_from(&from.unstable.entries);
    to.unstable.entries_size = from.unstable.entries_size;
    to.unstable.offset = from.unstable.offset;
    to.committed = from.committed;
    to.persisted = from.persisted;
    to.applied = from.applied;
}

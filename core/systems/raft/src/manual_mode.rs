//! What a node does only because a user, a table or a search tells it to.

use glassraft_base::NodeId;
use glassraft_world::NodeEvent;
use glassraft_world::orders::LoadedNode;
use glassraft_world::raft_log::Entries;

use crate::adjusted::Adjusted;
use crate::log::Shortening;
use crate::rpc::{Body, Rpc};
use crate::server::{Host, Server};
use crate::store::{Proposal, shown};

impl Server {
    /// Puts a node that has done nothing yet into the state of a table's row.
    pub(crate) fn load(&mut self, raft: Adjusted, row: &LoadedNode, host: &mut Host<'_>) {
        self.raft = raft;
        self.owes_commit = row.match_index.is_some();
        self.report_role(host);
        let entries: Entries = self.raft.log().entries().iter().map(shown).collect();
        if !entries.is_empty() {
            host.emit(NodeEvent::Appended { entries });
            let through = self.raft.last_index();
            host.emit(NodeEvent::Synced { through });
        }
        self.report_configuration(host);
        self.apply_through(row.last_applied(), host);
        if row.snapshot > 0
            && let Some(snapshot) = self.snapshot_through(row.snapshot)
        {
            self.raft.save_snapshot(&snapshot, Shortening::Prefix);
            self.raft.on_synced(1, false);
            self.report_compaction(host);
        }
        self.report_status(host);
        if self.is_leader() {
            self.reset_heartbeat_timer(host);
        } else if !self.raft.configuration().is_voter(self.machine.node) {
            self.report_timer(host);
        }
    }

    /// Appends entries for which no client waits.
    pub(crate) fn append_made_up(&mut self, count: u64, host: &mut Host<'_>) {
        let last = self.raft.last_index();
        let term = self.raft.term();
        let indexes = last + 1..=last + count;
        self.append(indexes.map(|index| Proposal::made_up(index, term)), host);
    }

    /// Appends an entry with another command than [`Self::append_made_up`] would give its index and term.
    pub(crate) fn append_rival(&mut self, host: &mut Host<'_>) {
        let proposal = Proposal::rival(self.raft.last_index() + 1, self.raft.term());
        self.append([proposal], host);
    }

    /// Starts an election because the user says so. The network loses the requests to the nodes for which `reaches` is false.
    pub(crate) fn stand(&mut self, reaches: impl Fn(NodeId) -> bool, host: &mut Host<'_>) {
        self.campaign(false, reaches, host);
    }

    /// Lets a candidate send the requests of its present election, for the first time if it comes from a table.
    pub(crate) fn ask_again(&mut self, reaches: impl Fn(NodeId) -> bool, host: &mut Host<'_>) {
        let last_log_index = self.raft.last_index();
        let last_log_term = self.raft.log().term_at(last_log_index).unwrap_or(0);
        let body = Body::RequestVote {
            last_log_index,
            last_log_term,
        };
        self.ask_voters(&Rpc::new(self.raft.term(), body), reaches, host);
        self.count_own_vote(host);
    }

    /// Takes back a leader's latest commit, if the user has told it to put off committing.
    pub(crate) fn defer_commit_if_told(&mut self) {
        if self.machine.deferred.committing && self.is_leader() {
            self.raft.defer_commit(self.reported_commit);
            self.owes_commit = true;
        }
    }
}

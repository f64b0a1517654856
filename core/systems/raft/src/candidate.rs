//! How a candidate asks for votes.

use glassraft_base::{NodeId, Role};

use crate::changes;
use crate::rpc::{Body, Rpc};
use crate::server::{Host, Server};

impl Server {
    /// Starts an election. The network loses the requests to the nodes that it does not `reach`.
    pub(crate) fn stand(&mut self, reaches: impl Fn(NodeId) -> bool, host: &mut Host<'_>) {
        self.campaign(false, reaches, host);
    }

    /// Starts an election after a timeout, or because the user says so.
    pub(crate) fn campaign(
        &mut self,
        follows_timeout: bool,
        reaches: impl Fn(NodeId) -> bool,
        host: &mut Host<'_>,
    ) {
        let request = changes::start_election(&mut self.raft, self.machine.settings);
        self.settle(host);
        self.reset_timer(host);
        if let Some(mut rpc) = request {
            rpc.follows_timeout = follows_timeout;
            self.ask_voters(&rpc, reaches, host);
        }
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

    fn ask_voters(&mut self, request: &Rpc, reaches: impl Fn(NodeId) -> bool, host: &mut Host<'_>) {
        for peer in self.machine.peers() {
            if self.raft.configuration().is_voter(peer) {
                self.send_when_synced(peer, request.clone(), !reaches(peer), host);
            }
        }
    }

    /// In a configuration of one, a candidate's own vote is a majority.
    pub(crate) fn count_own_vote(&mut self, host: &mut Host<'_>) {
        if self.raft.role() == Role::Candidate
            && (self.raft.is_alone() || changes::may_win_alone(&self.machine))
        {
            let vote = Rpc::new(self.raft.term(), Body::Vote { is_granted: true });
            self.deliver(self.machine.node, vote, host);
        }
    }
}

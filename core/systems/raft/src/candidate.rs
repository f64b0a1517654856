//! How a candidate asks for votes. [`Server::deliver`] handles the requests at the voters, and the replies at the candidate.

use glassraft_base::{NodeId, Role};

use crate::changes;
use crate::rpc::{Body, Rpc};
use crate::server::{Host, Server};

impl Server {
    /// Starts an election: the node moves to the next term, votes for itself, restarts its timer and asks for votes (§5.2). `reaches` is
    /// true for all nodes, unless the user wants some requests to be lost.
    pub(crate) fn campaign(
        &mut self,
        follows_timeout: bool,
        reaches: impl Fn(NodeId) -> bool,
        host: &mut Host<'_>,
    ) {
        let request = changes::start_election(&mut self.raft, self.machine.settings);
        self.persist_and_apply(host);
        self.reset_timer(host);
        if let Some(mut rpc) = request {
            rpc.follows_timeout = follows_timeout;
            self.ask_voters(&rpc, reaches, host);
        }
    }

    /// Sends RequestVote to the other voters, once the candidate's term and vote are on its disk.
    pub(crate) fn ask_voters(
        &mut self,
        request: &Rpc,
        reaches: impl Fn(NodeId) -> bool,
        host: &mut Host<'_>,
    ) {
        for peer in self.machine.peers() {
            if self.raft.configuration().is_voter(peer) {
                self.send_when_synced(peer, request.clone(), !reaches(peer), host);
            }
        }
    }

    /// Lets a candidate win without any reply if its own vote is a majority, as in a configuration of one.
    pub(crate) fn count_own_vote(&mut self, host: &mut Host<'_>) {
        if self.raft.role() == Role::Candidate
            && (self.raft.is_alone() || changes::may_win_alone(&self.machine))
        {
            let vote = Rpc::new(self.raft.term(), Body::Vote { is_granted: true });
            self.deliver(self.machine.node, vote, host);
        }
    }
}

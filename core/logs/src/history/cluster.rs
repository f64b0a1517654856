//! Nodes that follow Figure 2. They know nothing of the search, so a history that they play is a proof.

use glassraft_base::NodeId;

use crate::deed::{Deed, Held};
use crate::rank::{majority, rank, shared};

#[derive(Clone, Debug)]
pub(super) struct Cluster {
    pub nodes: Vec<Held>,
    /// For each leader and each follower, the index before nextIndex, and matchIndex.
    progress: Vec<Vec<(usize, usize)>>,
    /// Each RequestVote so far: its sender, its term, and the rank of the sender's log.
    pub requests: Vec<(NodeId, u64, (u64, usize))>,
}

impl Cluster {
    pub(super) fn new(size: usize) -> Self {
        Self {
            nodes: vec![Held::default(); size],
            progress: vec![Vec::new(); size],
            requests: Vec::new(),
        }
    }

    /// The prevLogIndex of a leader's next request to a follower.
    pub(super) fn previous_index(&self, leader: usize, follower: usize) -> usize {
        self.progress[leader][follower].0
    }

    /// `None` if the deed cannot happen now.
    pub(super) fn play(&mut self, deed: &Deed) -> Option<()> {
        match *deed {
            Deed::Stand {
                node,
                term,
                ref asks,
                is_answered,
            } => {
                let own = self.up(node).filter(|own| !own.leads && own.term < term)?;
                (own.term, own.vote) = (term, Some(node));
                let last = rank(&own.log);
                self.requests.push((node, term, last));
                let mut votes = 1;
                for &voter in asks {
                    self.up(voter)
                        .filter(|other| other.term <= term && voter != node)?;
                    votes += usize::from(self.grants(voter, node, term, last) && is_answered);
                }
                self.nodes[node.index()].leads = votes >= majority(self.nodes.len());
                self.progress[node.index()] = vec![(last.1, 0); self.nodes.len()];
            }
            Deed::LateRequest {
                from,
                to,
                term,
                last,
            } => {
                self.up(from)?;
                // The election must be over, because the reply is not counted.
                let is_over = self.up(to)?.term > term
                    || self.nodes.iter().any(|own| own.leads && own.term == term);
                (is_over && self.requests.contains(&(from, term, last))).then_some(())?;
                self.grants(to, from, term, last);
                self.observe(from, self.nodes[to.index()].term);
            }
            Deed::Append { leader, count } => {
                let own = self.up(leader).filter(|own| own.leads)?;
                own.log.resize(own.log.len() + count, own.term);
                self.advance_commit(leader.index());
            }
            Deed::Replicate {
                leader,
                to,
                through,
                is_answered,
            } => self.replicate(leader, to, through, is_answered)?,
            Deed::Restart(node) => {
                let own = self.up(node)?;
                (own.leads, own.commit) = (false, 0);
            }
            Deed::Crash(node) => self.up(node)?.is_down = true,
        }
        Some(())
    }

    fn up(&mut self, node: NodeId) -> Option<&mut Held> {
        self.nodes.get_mut(node.index()).filter(|own| !own.is_down)
    }

    fn observe(&mut self, node: NodeId, term: u64) -> &mut Held {
        let own = &mut self.nodes[node.index()];
        if term > own.term {
            (own.term, own.vote, own.leads) = (term, None, false);
        }
        own
    }

    fn grants(&mut self, voter: NodeId, candidate: NodeId, term: u64, last: (u64, usize)) -> bool {
        let own = self.observe(voter, term);
        let grants = own.term == term && own.vote.is_none() && rank(&own.log) <= last;
        if grants {
            own.vote = Some(candidate);
        }
        grants
    }

    fn replicate(
        &mut self,
        leader: NodeId,
        to: NodeId,
        through: usize,
        is_answered: bool,
    ) -> Option<()> {
        let sender = self
            .up(leader)
            .filter(|own| own.leads && leader != to)?
            .clone();
        self.up(to).filter(|own| own.term <= sender.term)?;
        let previous = self.previous_index(leader.index(), to.index());
        let own = self.observe(to, sender.term);
        let matching = shared(&own.log, &sender.log);
        if previous > matching && !is_answered {
            return Some(());
        }
        let last = previous.min(matching).max(through);
        if last > matching {
            own.log = sender.log.get(..last)?.to_vec();
        }
        own.commit = own.commit.max(sender.commit.min(last));
        if is_answered {
            self.progress[leader.index()][to.index()] = (last, last);
            self.advance_commit(leader.index());
        }
        Some(())
    }

    fn advance_commit(&mut self, leader: usize) {
        let own = &mut self.nodes[leader];
        let mut matched: Vec<usize> = self.progress[leader].iter().map(|peer| peer.1).collect();
        matched[leader] = own.log.len();
        matched.sort_unstable();
        let index = matched[matched.len() - majority(matched.len())];
        if index > own.commit && own.log[index - 1] == own.term {
            own.commit = index;
        }
    }
}

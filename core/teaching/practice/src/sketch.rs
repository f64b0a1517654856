//! A random run that leads to logs of a certain shape.
//!
//! Playing runs until one happens to fit would take too long. So stories are first sketched on bare logs, which is much
//! faster, and real nodes play only the one that is chosen. The choice consults no changed rule, so the feedback can
//! improve without changing the questions that a seed gives.

use glassraft_base::{NodeId, invariant};

use crate::cluster::{Cluster, logs_of};
use crate::dice::Dice;
use crate::log::{MAX_LOG, TERMS, is_electable, shared};

/// The most stories that one search sketches.
const MAX_SKETCHES: usize = 4_000;

/// The most entries that a leader appends.
const MAX_APPENDED: usize = 5;

#[derive(Clone, Copy, Debug)]
enum Move {
    Stand(u64),
    Propose(u64),
    Replicate(NodeId, u64),
}

/// A story up to the end of a term.
#[derive(Debug)]
pub(crate) struct Sketch {
    /// The log of each node, by [`NodeId::index`].
    pub(crate) logs: Vec<Vec<u64>>,
    pub(crate) leader: NodeId,
    pub(crate) term: u64,
    nodes: Vec<NodeId>,
    moves: Vec<(NodeId, Move)>,
}

/// The end of a story on real nodes.
pub(crate) struct Played {
    /// The cluster, all of whose nodes are in the term of the last leader.
    pub(crate) cluster: Cluster,
    /// The commitIndex with which the last leader was elected.
    pub(crate) first_commit: u64,
}

impl Sketch {
    /// Sketches stories until `wanted` finds something in one, and lets real nodes play that one.
    pub(crate) fn search<T>(
        size: u8,
        dice: &mut Dice,
        wanted: impl Fn(&Self, &mut Dice) -> Option<T>,
    ) -> Option<(T, Played)> {
        let nodes: Vec<NodeId> = NodeId::first(size).collect();
        let mut sketch = Self {
            logs: vec![Vec::new(); nodes.len()],
            leader: nodes[dice.position(nodes.len())],
            term: 0,
            moves: Vec::new(),
            nodes,
        };
        for _ in 0..MAX_SKETCHES {
            sketch.logs.iter_mut().for_each(Vec::clear);
            sketch.moves.clear();
            sketch.term = 0;
            while sketch.term < TERMS && sketch.elect(dice) {
                sketch.lead(dice);
                if let Some(found) = wanted(&sketch, dice) {
                    return Some((found, sketch.play(size)));
                }
            }
        }
        None
    }

    pub(crate) fn log(&self, node: NodeId) -> &[u64] {
        &self.logs[node.index()]
    }

    /// The nodes other than the leader, which can all stand in the next term.
    pub(crate) fn followers(&self) -> impl Iterator<Item = NodeId> {
        self.nodes
            .iter()
            .copied()
            .filter(|node| *node != self.leader)
    }

    /// Chooses the leader of the next term, unless only the current one could win.
    fn elect(&mut self, dice: &mut Dice) -> bool {
        let can_win = |node: &NodeId| is_electable(self.log(*node), &self.logs);
        let Some(winner) = dice.pick(self.followers().filter(can_win)) else {
            return false;
        };
        self.leader = winner;
        self.term += 1;
        self.moves.push((winner, Move::Stand(self.term)));
        true
    }

    /// Lets the leader append entries and replicate them to some followers. The leader of term 1 reaches all, so that no log is empty.
    fn lead(&mut self, dice: &mut Dice) {
        let leader = self.leader;
        let is_first = self.term == 1;
        let mut own = std::mem::take(&mut self.logs[leader.index()]);
        let drawn = match dice.position(MAX_APPENDED + 1) {
            many if is_first => 1 + many / 2,
            // Short runs of entries leave room for more terms.
            many => many.min(1 + dice.position(MAX_APPENDED)),
        };
        let count = drawn.min(MAX_LOG - own.len());
        own.resize(own.len() + count, self.term);
        self.moves.push((leader, Move::Propose(count as u64)));
        for &to in self.nodes.iter().filter(|node| **node != leader) {
            let log = &mut self.logs[to.index()];
            let missing = own.len() - shared(log, &own);
            if missing > 0 && (is_first || dice.one_in(3)) {
                let withheld = dice.position(missing) * dice.position(2);
                let through = own.len() - withheld;
                log.clear();
                log.extend(&own[..through]);
                self.moves
                    .push((leader, Move::Replicate(to, through as u64)));
            }
        }
        self.logs[leader.index()] = own;
    }

    fn play(&self, size: u8) -> Played {
        let mut cluster = Cluster::new(size);
        let mut first_commit = 0;
        for &(node, next) in &self.moves {
            match next {
                Move::Stand(term) => {
                    first_commit = cluster.node(node).commit;
                    cluster.stand(node, term, |_| true);
                }
                Move::Propose(count) => cluster.propose(node, count),
                Move::Replicate(to, last) => _ = cluster.replicate(node, to, last),
            }
        }
        invariant!(logs_of(&cluster.state()) == self.logs, "{:?}", self.moves);
        Played {
            cluster,
            first_commit,
        }
    }
}

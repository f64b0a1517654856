//! Tells rounds that begin at a table. With configurations or snapshots they are told step by step, because a leader may
//! have to send its snapshot, complete a change of the members, or step down.

use glassraft_base::NodeId;

use super::cluster::Cluster;
use super::narrate::narrate;
use crate::example::{Example, Round};
use crate::history_step::{Duty, HistoryStep};
use crate::membership::{is_joint, plain};
use crate::rank::length;
use crate::table::{Table, node};

struct Sequel {
    cluster: Cluster,
    history_steps: Vec<HistoryStep>,
}

/// Builds an example that plays `rounds` from the table `start`. If the table has configurations or snapshots and the last leader
/// appends an entry, that leader keeps replicating until it has committed its whole log and left any joint configuration.
pub(crate) fn sequel(start: Table, rounds: Vec<Round>) -> Option<Example> {
    let mut passages = Vec::new();
    if start.has_membership() || start.has_snapshots() {
        let mut play = Sequel {
            cluster: Cluster::loaded(&start),
            history_steps: Vec::new(),
        };
        rounds.iter().try_for_each(|round| play.round(round))?;
        if let Some(last) = rounds.last().filter(|round| round.appends() > 0) {
            play.finish(last.leader().index())?;
        }
        passages = narrate(Cluster::loaded(&start), &play.history_steps, true)?;
    }
    Some(Example::new(start, rounds, passages))
}

impl Sequel {
    fn act(&mut self, history_step: HistoryStep) -> Option<()> {
        self.cluster.play(&history_step)?;
        self.history_steps.push(history_step);
        Some(())
    }

    fn round(&mut self, round: &Round) -> Option<()> {
        let leader = round.leader();
        if !self.cluster.may_stand(leader.index()) {
            self.act(HistoryStep::Restart(leader))?;
        }
        if is_joint(self.cluster.configuration(leader.index())) {
            self.act(HistoryStep::Defer(leader, Duty::Finishing))?;
        }
        self.act(HistoryStep::Stand {
            node: leader,
            term: round.term(),
            asks: round.voters().to_vec(),
            is_answered: true,
        })?;
        if round.appends() > 0 {
            self.act(HistoryStep::Append {
                leader,
                count: length(round.appends()),
            })?;
        }
        round
            .copies()
            .iter()
            .try_for_each(|&(to, last)| self.send(leader.index(), to.index(), length(last), false))
    }

    /// Replicates entries to a follower. Unless the leader `may_resign`, an acknowledgement that would commit its removal is lost.
    fn send(&mut self, leader: usize, row: usize, through: usize, may_resign: bool) -> Option<()> {
        let answered = HistoryStep::Replicate {
            leader: node(leader),
            to: node(row),
            through,
            is_answered: true,
        };
        let mut trial = self.cluster.clone();
        trial.play(&answered)?;
        if may_resign || trial.nodes[leader].leads {
            return self.act(answered);
        }
        self.cluster
            .unacknowledged(leader, row, through)
            .into_iter()
            .try_for_each(|history_step| self.act(history_step))
    }

    fn finish(&mut self, leader: usize) -> Option<()> {
        let latest = self.cluster.configuration(leader).clone();
        if is_joint(&latest) {
            self.act(
                self.cluster
                    .configuring(leader, &plain(latest.voters.clone())),
            )?;
        }
        let last = self.cluster.nodes[leader].log.len();
        // The first pass commits the log, and the second tells the followers so.
        for row in latest.voters.repeat(2).into_iter().map(NodeId::index) {
            if row != leader
                && self.cluster.nodes[leader].leads
                && self.cluster.nodes[row].commit < last
            {
                self.send(leader, row, last, true)?;
            }
        }
        Some(())
    }
}

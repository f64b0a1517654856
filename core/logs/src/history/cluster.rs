//! Nodes that follow Figure 2, §6 and §7. They know nothing of the search, so a history that they play is a proof.

use glassraft_base::{Configuration, NodeId};

use crate::history_step::{Duty, Held, HistoryStep};
use crate::membership::{Membership, difference, is_joint, is_member, is_quorum};
use crate::rank::{length, rank, shared};
use crate::table::{Table, node};

#[derive(Clone, Debug)]
pub(super) struct Cluster {
    pub nodes: Vec<Held>,
    /// For each leader and each follower, the index before nextIndex.
    previous: Vec<Vec<usize>>,
    /// The first configuration, and the configuration entries so far.
    pub membership: Membership,
    deferred: Vec<(NodeId, Duty)>,
    /// Each RequestVote so far: its sender, its term, and the rank of the sender's log.
    pub requests: Vec<(NodeId, u64, (u64, usize))>,
}

impl Cluster {
    /// The nodes of a table before anything has happened.
    pub(super) fn new(table: &Table) -> Self {
        let size = table.rows.len();
        let mut membership = table.membership();
        membership.changes.clear();
        Self {
            nodes: vec![Held::default(); size],
            previous: vec![Vec::new(); size],
            membership,
            deferred: Vec::new(),
            requests: Vec::new(),
        }
    }

    /// Followers with the logs of a table, in its highest term.
    pub(super) fn loaded(table: &Table) -> Self {
        let nodes = table
            .rows
            .iter()
            .zip(table.whole_logs())
            .map(|(row, log)| Held {
                log: log.unwrap_or_default(),
                term: table.highest_term(),
                commit: length(row.least_commit()).max(table.hidden()),
                snapshot: length(row.snapshot),
                is_down: row.is_down,
                ..Held::default()
            });
        Self {
            nodes: nodes.collect(),
            membership: table.membership(),
            ..Self::new(table)
        }
    }

    pub(super) fn defers(&self, row: usize, duty: Duty) -> bool {
        self.deferred.contains(&(node(row), duty))
    }

    pub(super) fn configuration(&self, row: usize) -> &Configuration {
        self.membership.of(&self.nodes[row].log)
    }

    pub(super) fn may_stand(&self, row: usize) -> bool {
        let own = &self.nodes[row];
        !own.leads && self.membership.may_stand(row, &own.log, own.commit)
    }

    /// The step with which a leader appends a configuration.
    pub(super) fn configuring(&self, leader: usize, new: &Configuration) -> HistoryStep {
        let old = self.configuration(leader);
        HistoryStep::Configure {
            leader: node(leader),
            configuration: new.clone(),
            single: if is_joint(new) {
                None
            } else {
                difference(&old.voters, &new.voters).pop()
            },
        }
    }

    /// The steps with which a follower gets entries, while its leader learns nothing of it.
    pub(super) fn unacknowledged(
        &self,
        leader: usize,
        row: usize,
        through: usize,
    ) -> Vec<HistoryStep> {
        let own = &self.nodes[leader];
        let matching = shared(&own.log, &self.nodes[row].log);
        let send = |last, is_answered| HistoryStep::Replicate {
            leader: node(leader),
            to: node(row),
            through: last,
            is_answered,
        };
        let count = self.previous[leader][row].saturating_sub(matching);
        let first = if matching < own.snapshot {
            Some(send(own.snapshot, true))
        } else {
            (count > 0).then(|| HistoryStep::BackUp {
                leader: node(leader),
                to: node(row),
                count,
            })
        };
        first.into_iter().chain([send(through, false)]).collect()
    }

    /// The prevLogIndex of a leader's next request to a follower.
    pub(super) fn previous_index(&self, leader: usize, follower: usize) -> usize {
        self.previous[leader][follower]
    }

    /// Plays a step; `None` if it cannot happen now.
    pub(super) fn play(&mut self, history_step: &HistoryStep) -> Option<()> {
        match *history_step {
            HistoryStep::Stand {
                node,
                term,
                ref asks,
                is_answered,
            } => self.stand(node, term, asks, is_answered)?,
            HistoryStep::LateRequest {
                from,
                to,
                term,
                last,
            } => {
                self.up(from)?;
                // The election must be over, because the reply is not counted.
                let is_over = self.up(to)?.term > term
                    || self.nodes.iter().any(|own| own.leads && own.term == term);
                if !is_over || !self.requests.contains(&(from, term, last)) {
                    return None;
                }
                if !is_member(self.configuration(from.index()), to.index()) {
                    return None;
                }
                self.grants(to, from, term, last);
                self.observe(from, self.nodes[to.index()].term);
            }
            HistoryStep::Append { leader, count } => {
                let own = self.up(leader).filter(|own| own.leads)?;
                own.log.resize(own.log.len() + count, own.term);
                self.advance_commit(leader.index());
            }
            HistoryStep::Replicate {
                leader,
                to,
                through,
                is_answered,
            } => self.replicate(leader, to, through, is_answered)?,
            HistoryStep::Restart(node) => {
                let own = self.up(node)?;
                own.leads = false;
                own.is_candidate = false;
                own.commit = own.snapshot;
            }
            HistoryStep::Crash(node) => self.up(node)?.is_down = true,
            HistoryStep::Configure {
                leader,
                ref configuration,
                ..
            } => {
                let own = self.up(leader).filter(|own| own.leads)?;
                own.log.push(own.term);
                let log = own.log.clone();
                let commit = own.commit;
                self.membership
                    .changes
                    .insert(rank(&log), configuration.clone());
                if commit < self.membership.precondition(&log) {
                    return None;
                }
                self.advance_commit(leader.index());
            }
            HistoryStep::BackUp { leader, to, count } => {
                for _ in 0..count {
                    self.replicate(leader, to, 0, false)?;
                    self.previous[leader.index()][to.index()] -= 1;
                }
            }
            HistoryStep::Snapshot(node, index) => {
                self.up(node)
                    .filter(|own| own.snapshot < index && index <= own.applied)?
                    .snapshot = index;
            }
            HistoryStep::Defer(node, duty) => self.deferred.push((node, duty)),
        }
        for own in &mut self.nodes {
            own.applied = own.commit;
            own.configurations = self.membership.held(&own.log);
        }
        for &(node, duty) in &self.deferred {
            if let Duty::Applying(last) = duty {
                let own = &mut self.nodes[node.index()];
                own.applied = own.commit.min(last).max(own.snapshot);
            }
        }
        Some(())
    }

    fn stand(
        &mut self,
        candidate: NodeId,
        term: u64,
        asks: &[NodeId],
        is_answered: bool,
    ) -> Option<()> {
        let row = candidate.index();
        let size = self.nodes.len();
        let is_allowed = self.may_stand(row)
            && asks
                .iter()
                .all(|&voter| self.configuration(row).is_voter(voter));
        let own = self
            .up(candidate)
            .filter(|own| is_allowed && own.term < term)?;
        own.term = term;
        own.vote = Some(candidate);
        own.matched = vec![0; size];
        let last = rank(&own.log);
        self.requests.push((candidate, term, last));
        let mut votes = vec![row];
        for &voter in asks {
            self.up(voter)
                .filter(|other| other.term <= term && voter != candidate)?;
            votes.extend(
                (self.grants(voter, candidate, term, last) && is_answered).then_some(voter.index()),
            );
        }
        let wins = is_quorum(self.configuration(row), &|voter| votes.contains(&voter));
        self.nodes[row].leads = wins;
        self.nodes[row].is_candidate = !wins;
        self.previous[row] = vec![last.1; size];
        Some(())
    }

    fn up(&mut self, node: NodeId) -> Option<&mut Held> {
        self.nodes.get_mut(node.index()).filter(|own| !own.is_down)
    }

    fn observe(&mut self, node: NodeId, term: u64) -> &mut Held {
        let own = &mut self.nodes[node.index()];
        if term > own.term {
            own.term = term;
            own.vote = None;
            own.leads = false;
            own.is_candidate = false;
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
        own.is_candidate = false;
        let matching = shared(&own.log, &sender.log);
        if previous > matching && !is_answered {
            return Some(());
        }
        if previous.min(matching) < sender.snapshot {
            // The entries that the follower needs are gone, so it gets InstallSnapshot first.
            own.snapshot = own.snapshot.max(sender.snapshot);
        }
        let last = previous.min(matching).max(through).max(sender.snapshot);
        if last > matching {
            own.log = sender.log.get(..last)?.to_vec();
        }
        own.commit = own.commit.max(sender.commit.min(last));
        if is_answered {
            self.previous[leader.index()][to.index()] = last;
            self.nodes[leader.index()].matched[to.index()] = last;
            self.advance_commit(leader.index());
        }
        Some(())
    }

    fn advance_commit(&mut self, leader: usize) {
        if self.defers(leader, Duty::Committing) {
            return;
        }
        let own = &mut self.nodes[leader];
        own.matched[leader] = own.log.len();
        let configuration = self.membership.of(&own.log);
        for &index in &own.matched {
            if index > own.commit
                && own.log[index - 1] == own.term
                && is_quorum(configuration, &|row| own.matched[row] >= index)
            {
                own.commit = index;
            }
        }
        own.leads = self.membership.may_stand(leader, &own.log, own.commit);
    }
}

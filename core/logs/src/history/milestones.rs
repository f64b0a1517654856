//! Plays a term in which a leader may have to commit between its changes of the members, and to end with a given
//! matchIndex.

use std::collections::BTreeSet;

use super::stage::Performance;
use super::term_plan::{Ballot, Learning, Plan, Reign};
use crate::history_step::{Duty, HistoryStep};
use crate::table::node;

/// Which acknowledgements may arrive, of those that the plan does not need.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Replies {
    All,
    /// The acknowledgements that leave the commit index as it is.
    Harmless,
    None,
}

impl Performance<'_> {
    /// Sends each follower its entries. If the leader `is_careful`, its commit index passes through each value that a
    /// follower is to learn, and that follower gets all it needs before the index rises further.
    pub(super) fn pass_milestones(
        &mut self,
        plan: &Plan,
        reign: Reign,
        copies: &[(usize, usize)],
        is_careful: bool,
    ) -> Option<()> {
        let leader = reign.leader;
        let tip = self.tree.logs[reign.tip];
        let base = self.tree.logs[reign.base].len();
        let mut waiting = copies.to_vec();
        waiting.sort_by_key(|&(row, _)| (is_careful && plan.parts[row].acknowledges, row));
        for milestone in &plan.milestones {
            let log = &tip[..milestone.length];
            self.append(leader, log)?;
            let demanded = plan
                .parts
                .iter()
                .map(|part| part.end.commit)
                .filter(|&index| is_careful && base < index && index < milestone.index);
            for level in BTreeSet::from_iter(demanded.chain([milestone.index])) {
                let resigns = !self.state.membership.may_stand(leader, log, level);
                let is_due = |copy: &mut (usize, usize)| {
                    is_careful && (resigns || plan.parts[copy.0].end.most_commit() < level)
                };
                for (row, through) in waiting.extract_if(.., is_due) {
                    self.serve(plan, leader, row, through, Replies::None)?;
                }
                for &(row, through) in waiting
                    .iter()
                    .filter(|copy| milestone.rows.contains(&copy.0))
                {
                    let most = self
                        .state
                        .matched(plan.term, row)
                        .unwrap_or(through)
                        .min(log.len());
                    if self.commit(leader) < level {
                        self.send(leader, row, if is_careful { level } else { most }, true)?;
                    }
                }
            }
        }
        self.append(leader, tip)?;
        let replies = if is_careful {
            Replies::Harmless
        } else {
            Replies::All
        };
        waiting
            .into_iter()
            .try_for_each(|(row, through)| self.serve(plan, leader, row, through, replies))?;
        copies
            .iter()
            .try_for_each(|&(row, _)| self.announce(plan, leader, row, replies))?;
        (self.cluster.nodes[leader].leads || self.state.leader_of(plan.term).is_none())
            .then_some(())
    }

    /// Sends a follower all that it is to get, and lets it acknowledge all that it must.
    fn serve(
        &mut self,
        plan: &Plan,
        leader: usize,
        row: usize,
        through: usize,
        replies: Replies,
    ) -> Option<()> {
        let state = self.state;
        let part = plan.parts[row];
        let own = &self.cluster.nodes[row];
        let counted = plan
            .milestones
            .iter()
            .rfind(|milestone| milestone.rows.contains(&row));
        let due = state
            .matched(plan.term, row)
            .or(counted.map(|milestone| milestone.index))
            .unwrap_or(0);
        let must_hear = due == 0
            && own.term < plan.term
            && (part.ballot == Ballot::Follows
                || own.leads
                || state.terms[row] == plan.term && state.must_reach_term(row));
        let matched = |play: &Self| play.cluster.nodes[leader].matched[row];
        if own.commit > part.end.most_commit() {
            self.restart(row)?;
        }
        if through > due.max(matched(self)) || must_hear {
            self.deliver(plan, leader, row, through, replies)?;
        }
        let commit = self.commit(leader);
        let is_fit = |play: &Self| replies != Replies::Harmless || play.commit(leader) == commit;
        if due > matched(self) && !self.tries(|play| play.send(leader, row, due, true), is_fit) {
            self.act(HistoryStep::Defer(node(leader), Duty::Committing))?;
            self.send(leader, row, due, true)?;
        }
        if replies == Replies::None && commit >= part.end.commit {
            self.announce(plan, leader, row, replies)?;
        }
        Some(())
    }

    /// Tells a follower the commit index that it is to learn in this term, unless it has it.
    fn announce(&mut self, plan: &Plan, leader: usize, row: usize, replies: Replies) -> Option<()> {
        let part = plan.parts[row];
        if part.learning != Learning::Nothing && self.commit(row) < part.end.commit {
            self.deliver(plan, leader, row, part.end.commit, replies)?;
        }
        Some(())
    }

    /// Sends entries, and loses the acknowledgement if it would raise matchIndex beyond the table's, or if `replies` rules it out.
    fn deliver(
        &mut self,
        plan: &Plan,
        leader: usize,
        row: usize,
        through: usize,
        replies: Replies,
    ) -> Option<()> {
        let commit = self.commit(leader);
        let named = self.state.matched(plan.term, row);
        let is_fit = |play: &Self| {
            let own = &play.cluster.nodes[leader];
            named.is_none_or(|index| own.matched[row] <= index)
                && (replies == Replies::All || own.commit == commit)
        };
        if replies != Replies::None
            && self.tries(|play| play.send(leader, row, through, true), is_fit)
        {
            return Some(());
        }
        self.cluster
            .unacknowledged(leader, row, through)
            .into_iter()
            .try_for_each(|history_step| self.act(history_step))
    }
}

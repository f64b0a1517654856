//! Turns the plans of all terms into steps, and accepts them only if they end in exactly the table.

use std::cmp::Reverse;

use super::cluster::Cluster;
use super::stage::Performance;
use super::term_plan::{Ballot, Learning, Plan, Reign};
use super::tree::{Tree, members};
use crate::example::{Move, Round};
use crate::history_step::{Duty, HistoryStep};
use crate::membership::{is_joint, is_member};
use crate::rank::{length, rank, shared};
use crate::state::State;
use crate::table::node;

/// The steps for some plans, of which the latest comes first, and a round for each term with a leader.
pub(super) fn perform(
    state: &State<'_>,
    tree: &Tree<'_>,
    plans: &[Plan],
) -> Option<(Vec<HistoryStep>, Vec<Round>)> {
    let attempt = |is_eager| {
        play_through(
            Performance {
                state,
                tree,
                cluster: Cluster::new(state.table),
                history_steps: Vec::new(),
                is_eager,
            },
            plans,
        )
    };
    attempt(false).or_else(|| state.table.has_snapshots().then(|| attempt(true))?)
}

fn play_through(
    mut play: Performance<'_>,
    plans: &[Plan],
) -> Option<(Vec<HistoryStep>, Vec<Round>)> {
    let state = play.state;
    for (at, row) in state.rows().filter(|(_, row)| row.applied != row.commit) {
        if let Some(index) = row.applied {
            play.act(HistoryStep::Defer(node(at), Duty::Applying(length(index))))?;
        }
    }
    let mut rounds = Vec::new();
    for plan in plans.iter().rev() {
        play.hold_elections(plan)?;
        if let Some(reign) = plan.reign {
            rounds.push(play.lead(plan, reign)?);
        }
        for row in plan.rows(|_, part| part.ballot == Ballot::IsTold) {
            let informed = play
                .cluster
                .nodes
                .iter()
                .position(|own| own.term == plan.term)?;
            play.deliver_request(row, informed)?;
        }
    }
    for (at, row) in state.rows() {
        play.compact(at)?;
        let own = &play.cluster.nodes[at];
        let must_step_down = own.leads && !row.leads && !row.is_down && state.table.has_settings();
        if must_step_down || own.commit > own.snapshot && state.commit(at) == Some(own.snapshot) {
            play.restart(at)?;
        }
        if row.is_down {
            play.act(HistoryStep::Crash(node(at)))?;
        }
    }
    state
        .is_met_by(&play.cluster.nodes)
        .then_some((play.history_steps, rounds))
}

impl Performance<'_> {
    /// Delivers the latest RequestVote of a node.
    fn deliver_request(&mut self, sender: usize, receiver: usize) -> Option<()> {
        let &(from, term, last) = self
            .cluster
            .requests
            .iter()
            .rfind(|request| request.0 == node(sender))?;
        self.act(HistoryStep::LateRequest {
            from,
            to: node(receiver),
            term,
            last,
        })
    }

    fn hold_elections(&mut self, plan: &Plan) -> Option<()> {
        let state = self.state;
        let term = plan.term;
        let leader = plan.reign.map(|reign| reign.leader);
        let mut candidates = plan.rows(|row, part| {
            let has_stood = self
                .cluster
                .requests
                .iter()
                .any(|request| request.0 == node(row));
            part.ballot == Ballot::Stands
                || part.ballot == Ballot::Open
                    && part.end.has_stood
                    && !has_stood
                    && is_member(self.cluster.configuration(row), row)
        });
        // The listeners must learn of the term, because they end in it, or have to step down without a restart.
        let listeners = plan.rows(|row, part| {
            let must_step_down = self.cluster.nodes[row].leads
                && part.start.commit.max(part.end.commit) > 0
                && state.has_reached(row, term);
            part.ballot == Ballot::Open
                && !candidates.contains(&row)
                && (must_step_down || state.is_dated && state.terms[row] == term)
        });
        if candidates.is_empty() && !listeners.is_empty() {
            let others = plan.rows(|row, _| {
                !listeners.contains(&row)
                    && is_member(self.cluster.configuration(row), row)
                    && state.may_vote(row, term, row)
            });
            candidates.extend(others.first());
        }
        candidates.sort_by_key(|&row| Some(row) == leader);
        for &candidate in &candidates {
            let is_leader = Some(candidate) == leader;
            let is_bound =
                |row: usize| is_leader || row == candidate && state.still_stands(row, term);
            let kept = plan.parts[candidate].start.commit;
            let knows_too_much = (kept == 0
                || kept == state.snapshot(candidate) && kept < self.commit(candidate))
                && (0..state.size())
                    .filter(|&row| is_bound(row))
                    .filter_map(|row| state.commit(row))
                    .any(|index| index < self.commit(candidate));
            if !self.cluster.may_stand(candidate) || knows_too_much {
                if kept > 0 {
                    self.compact(candidate)?;
                }
                self.act(HistoryStep::Restart(node(candidate)))?;
            }
            if is_leader
                && state.membership.all().any(is_joint)
                && !self.cluster.defers(candidate, Duty::Finishing)
            {
                self.act(HistoryStep::Defer(node(candidate), Duty::Finishing))?;
            }
            let is_last_to_ask = |row| {
                candidates
                    .iter()
                    .rfind(|&&other| is_member(self.cluster.configuration(other), row))
                    == Some(&candidate)
            };
            let asked = plan.rows(|row, part| match part.ballot {
                Ballot::Elects => is_leader,
                Ballot::Grants(chosen) => {
                    chosen == candidate && rank(self.log(row)) <= rank(self.log(candidate))
                }
                Ballot::Refuses(refused) => refused == candidate,
                _ => listeners.contains(&row) && is_last_to_ask(row),
            });
            let stand = |is_answered| HistoryStep::Stand {
                node: node(candidate),
                term,
                asks: asked.iter().copied().map(node).collect(),
                is_answered,
            };
            if !self.tries(
                |play| play.act(stand(true)),
                |play| play.cluster.nodes[candidate].leads == is_leader,
            ) {
                self.act(stand(false))?;
            }
        }
        leader
            .is_none_or(|row| self.cluster.nodes[row].leads)
            .then_some(())
    }

    fn lead(&mut self, plan: &Plan, reign: Reign) -> Option<Round> {
        let leader = reign.leader;
        let tip = self.tree.logs[reign.tip];
        let logs: Vec<Vec<u64>> = self
            .cluster
            .nodes
            .iter()
            .map(|own| own.log.clone())
            .collect();
        let appends = tip.len().checked_sub(logs[leader].len())?;
        self.append(
            leader,
            &tip[..plan
                .milestones
                .first()
                .map_or(tip.len(), |first| first.length)],
        )?;
        let mut copies = Vec::new();
        for row in plan.rows(|row, part| row != leader && part.learning != Learning::Unreached) {
            let late_vote = match plan.parts[row].ballot {
                Ballot::Grants(candidate) if self.cluster.nodes[row].term < plan.term => {
                    Some(candidate)
                }
                _ => None,
            };
            copies.push((row, self.due(plan, reign, row, late_vote.is_some())));
            if let Some(candidate) = late_vote {
                self.send(leader, row, shared(&logs[row], tip) + 1, true)?;
                self.deliver_request(candidate, row)?;
            }
        }
        // The leader's commit index only rises, so those who are to know least of it come first.
        copies.sort_by_key(|&(row, _)| match plan.parts[row].end.commit {
            0 if self.state.commit(row) != Some(0) => reign.commits,
            index => index,
        });
        let is_as_demanded = |play: &Self| {
            let fixed = play.state.final_commit_of_leader(plan.term);
            plan.rows(|row, part| {
                !(part.end.commit..=part.end.most_commit()).contains(&play.commit(row))
            })
            .is_empty()
                && fixed.is_none_or(|index| index == play.commit(leader))
        };
        if self.state.table.is_detailed() {
            if !self.tries(
                |play| play.pass_milestones(plan, reign, &copies, false),
                is_as_demanded,
            ) {
                self.pass_milestones(plan, reign, &copies, true)?;
            }
        } else if !self.tries(
            |play| play.replicate_plainly(plan, leader, &copies),
            is_as_demanded,
        ) {
            self.replicate_in_stages(plan, reign, &copies)?;
        }
        copies.sort();
        let planned = Move {
            leader,
            appends,
            copies,
        };
        Round::play(&self.state.membership, &logs, plan.term, &planned, |row| {
            plan.parts[row].ballot == Ballot::Elects
        })
    }

    /// The index up to which a follower gets the leader's log, or 0. It gets entries only if it must, or if they
    /// complete its log.
    fn due(&self, plan: &Plan, reign: Reign, row: usize, is_cut: bool) -> usize {
        let tree = self.tree;
        let allowed = plan.parts[row].end.logs;
        let own = tree.number(self.log(row));
        let goal = self.state.logs[row].as_deref().unwrap_or_default();
        let offered = members(allowed & tree.prefixes[reign.tip] & !tree.prefixes[own])
            .map(|log| tree.logs[log]);
        let best = offered.min_by_key(|log| Reverse(shared(log, goal)));
        best.filter(|log| is_cut || self.is_eager || allowed >> own & 1 == 0 || *log == goal)
            .map_or(0, <[u64]>::len)
    }

    /// Sends entries, and loses the acknowledgement if the leader would otherwise commit more than it should.
    fn send_within(&mut self, reign: Reign, row: usize, through: usize) -> Option<()> {
        let leader = reign.leader;
        let most = reign.commits.max(self.commit(reign.leader));
        if !self.tries(
            |play| play.send(leader, row, through, true),
            |play| play.commit(leader) <= most,
        ) {
            self.send(leader, row, through, false)?;
        }
        Some(())
    }

    /// Gives a follower the commit index that it is to learn in this term, unless it has it.
    fn inform(&mut self, plan: &Plan, leader: usize, row: usize) -> Option<()> {
        let part = plan.parts[row];
        let known = self.commit(row);
        if part.learning == Learning::Nothing || known == part.end.commit {
            return Some(());
        }
        if known > part.end.commit {
            self.act(HistoryStep::Restart(node(row)))?;
        }
        self.send(leader, row, part.end.commit, true)
    }

    /// Replicates without losing a reply.
    fn replicate_plainly(
        &mut self,
        plan: &Plan,
        leader: usize,
        copies: &[(usize, usize)],
    ) -> Option<()> {
        for &(row, through) in copies {
            if through > 0 || plan.parts[row].ballot == Ballot::Follows {
                self.send(leader, row, through, true)?;
            }
        }
        copies
            .iter()
            .try_for_each(|&(row, _)| self.inform(plan, leader, row))
    }

    /// Replicates so that the leader counts only the planned majority, and its commit index passes through each value
    /// that one of these nodes is to learn. The other followers learn theirs from a request that ends at it.
    fn replicate_in_stages(
        &mut self,
        plan: &Plan,
        reign: Reign,
        copies: &[(usize, usize)],
    ) -> Option<()> {
        let leader = reign.leader;
        let base = self.tree.logs[reign.base].len();
        let (counted, others): (Vec<_>, Vec<_>) = copies
            .iter()
            .copied()
            .partition(|&(row, _)| plan.parts[row].acknowledges);
        for &(row, through) in &others {
            let part = plan.parts[row];
            if part.learning != Learning::Nothing && part.end.commit != self.commit(leader) {
                if through > part.end.commit {
                    self.send(leader, row, through, false)?;
                }
                continue;
            }
            if through > base && reign.commits > 0 {
                self.send(leader, row, through, false)?;
            } else if through > 0 || part.ballot == Ballot::Follows {
                self.send_within(reign, row, through)?;
            }
            self.inform(plan, leader, row)?;
        }
        for (at, &(row, through)) in counted.iter().enumerate() {
            let index = plan.parts[row].end.commit;
            if index > base.max(self.commit(leader)) {
                counted[at..]
                    .iter()
                    .try_for_each(|&(next, _)| self.send(leader, next, index, true))?;
            }
            if through > self.cluster.previous_index(leader, row) {
                self.send_within(reign, row, through)?;
            }
            self.inform(plan, leader, row)?;
            if reign.commits > self.cluster.previous_index(leader, row) {
                self.send(leader, row, reign.commits, true)?;
            }
        }
        others
            .iter()
            .try_for_each(|&(row, _)| self.inform(plan, leader, row))
    }
}

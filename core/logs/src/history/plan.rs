//! Plans a history for a table with settings, backwards and one term at a time.
//!
//! Like the search for logs alone, it keeps for each node the set of logs from which it can still end as the table says.
//! It also keeps what else the later terms demand of the node. Each term is a series of [`Choice`]s, which either meet a
//! demand or pass it on to the term before. A new kind of setting needs a field in [`Demand`], and a choice that meets it.

use std::collections::{BTreeMap, BTreeSet};

use super::term_plan::{Ballot, Demand, Learning, Milestone, Part, Plan, Reign};
use super::tree::{Set, Tree, members, up_to};
use crate::membership::{is_member, sides};
use crate::rank::{before, shared};
use crate::state::{Rules, State};
use crate::table::node;

/// The decisions about a term, in their order.
#[derive(Clone, Copy, Debug)]
enum Choice {
    Leader,
    Commit,
    Learning(usize),
    /// The acknowledgements for a milestone, which is counted backwards from the last one.
    Acknowledgements(usize),
    Election,
    Vote(usize),
    Standing,
}

/// The number of terms that remain, and the demands on the nodes with their kinds.
type Position = (usize, Vec<(usize, Demand)>);

pub(super) struct Planner<'a> {
    state: &'a State<'a>,
    tree: &'a Tree<'a>,
    /// The terms in which something may happen, earliest first.
    terms: &'a [u64],
    rules: Rules,
    choices: Vec<Choice>,
    /// A number for each node, which is equal for nodes that the settings do not tell apart.
    kinds: Vec<usize>,
    /// For each dead end, how many spare leaders were not enough.
    failed: BTreeMap<Position, usize>,
    /// The terms that are planned, latest first.
    plans: Vec<Plan>,
    /// How many more steps the search may take.
    pub budget: usize,
}

/// Makes the result from the plans of all terms, latest first, or lets the search go on.
pub(super) type Finish<'a, T> = &'a dyn Fn(&[Plan]) -> Option<T>;

impl<'a> Planner<'a> {
    pub(super) fn new(
        state: &'a State<'a>,
        tree: &'a Tree<'a>,
        terms: &'a [u64],
        rules: Rules,
        budget: usize,
    ) -> Self {
        let mut choices = vec![Choice::Leader, Choice::Commit];
        let rows = 0..state.size();
        choices.extend(rows.clone().map(Choice::Learning));
        choices.extend((0..=state.table.changes.len()).map(Choice::Acknowledgements));
        choices.push(Choice::Election);
        choices.extend(
            rows.clone()
                .filter(|&row| state.vote(row).is_some())
                .map(Choice::Vote),
        );
        choices.extend(state.table.has_membership().then_some(Choice::Standing));
        let traits = |row: usize| {
            let is_chosen = rows
                .clone()
                .any(|voter| state.vote(voter) == Some(Some(node(row))));
            (
                is_chosen.then_some(row),
                state.terms[row],
                state.vote(row),
                state.table.rows[row].is_down,
                state.snapshot(row),
                Vec::from_iter(
                    state
                        .membership
                        .all()
                        .flat_map(sides)
                        .map(|side| side.contains(&node(row))),
                ),
                Vec::from_iter(
                    state
                        .table
                        .rows
                        .iter()
                        .filter_map(|leader| leader.match_index(node(row))),
                ),
            )
        };
        let all = Vec::from_iter(rows.clone().map(traits));
        let kind = |row: usize| {
            all.iter()
                .position(|other| *other == all[row])
                .unwrap_or(row)
        };
        Self {
            state,
            tree,
            terms,
            rules,
            choices,
            kinds: rows.clone().map(kind).collect(),
            failed: BTreeMap::new(),
            plans: Vec::new(),
            budget,
        }
    }

    /// Plans the remaining terms so that they meet these demands.
    pub(super) fn meet<T>(
        &mut self,
        demands: &[Demand],
        spare: usize,
        finish: Finish<'_, T>,
    ) -> Option<T> {
        let count = self.terms.len() - self.plans.len();
        let Some(&term) = self.terms[..count].last() else {
            let is_new = |own: &Demand| own.logs & 1 != 0 && own.commit == 0 && !own.has_stood;
            return demands.iter().all(is_new).then(|| finish(&self.plans))?;
        };
        let mut key: Position = (
            count,
            self.kinds
                .iter()
                .copied()
                .zip(demands.iter().copied())
                .collect(),
        );
        key.1.sort();
        if self.failed.get(&key).is_some_and(|&tried| tried >= spare) {
            return None;
        }
        let parts = demands.iter().enumerate().map(|(row, &end)| Part {
            start: end,
            end,
            ballot: if self.state.has_stood(row, term) {
                Ballot::Stands
            } else {
                Ballot::Open
            },
            learning: if self.state.still_stands(row, term) {
                Learning::Unreached
            } else {
                Learning::Nothing
            },
            ..Part::default()
        });
        let mut open = vec![(
            0,
            Plan {
                term,
                reign: None,
                parts: parts.collect(),
                milestones: Vec::new(),
                spare,
            },
        )];
        while let Some((made, plan)) = open.pop() {
            self.budget = self.budget.checked_sub(1)?;
            if plan
                .parts
                .iter()
                .any(|part| part.start.logs == 0 || part.end.logs == 0)
            {
                continue;
            }
            if let Some(&choice) = self.choices.get(made) {
                open.extend(
                    self.options(plan, choice)
                        .into_iter()
                        .rev()
                        .map(|next| (made + 1, next)),
                );
                continue;
            }
            let earlier: Vec<Demand> = plan.parts.iter().map(earlier_demand).collect();
            let left = plan.spare;
            self.plans.push(plan);
            let found = self.meet(&earlier, left, finish);
            self.plans.pop();
            if found.is_some() {
                return found;
            }
        }
        self.failed.insert(key, spare);
        None
    }

    /// The ways to make a choice, those with the plainest stories first.
    fn options(&self, plan: Plan, choice: Choice) -> Vec<Plan> {
        match (choice, plan.reign) {
            (Choice::Leader, _) => self.leaders(&plan),
            (Choice::Commit, Some(reign)) => self.commits(&plan, reign),
            (Choice::Learning(row), Some(reign))
                if row != reign.leader
                    && plan.parts[row].end.commit > 0
                    && plan.parts[row].learning != Learning::Unreached =>
            {
                self.learnings(&plan, reign, row)
            }
            (Choice::Acknowledgements(later), Some(reign)) if later < plan.milestones.len() => {
                self.acknowledgements(&plan, reign, plan.milestones.len() - 1 - later)
            }
            (Choice::Standing, _) => vec![self.standing(plan)],
            (Choice::Election, Some(reign)) => self.elections(plan, reign),
            (Choice::Election, None) => self.openers(plan),
            (Choice::Vote(row), _)
                if self.state.terms[row] == plan.term && plan.parts[row].ballot == Ballot::Open =>
            {
                match self.state.vote(row).flatten() {
                    Some(candidate) => self.votes(&plan, row, candidate.index()),
                    None => self.abstentions(&plan, row),
                }
            }
            _ => vec![plan],
        }
    }

    fn leaders(&self, plan: &Plan) -> Vec<Plan> {
        let state = self.state;
        let tree = self.tree;
        let term = plan.term;
        let named = state.leader_of(term);
        let written = tree.written_in(term);
        let is_optional = named.is_none() && written.is_none();
        let mut ways = Vec::from_iter(is_optional.then(|| plan.clone()));
        let Some(spare) = plan.spare.checked_sub(usize::from(is_optional)) else {
            return ways;
        };
        let mut rows = plan.rows(|row, part| {
            let own = &state.table.rows[row];
            // Within its term, only a restart or its own removal makes a leader a follower.
            let must_restart = part.end.stands_next
                || !state.has_reached(row, term + 1) && !own.leads && !own.is_down;
            let resigns = written.is_some_and(|tip| {
                !state
                    .membership
                    .may_stand(row, tree.logs[tip], part.end.commit)
            });
            named.is_none_or(|leader| leader == row)
                && state.may_back(row, term, row)
                && !state.still_stands(row, term)
                && (part.end.commit <= state.snapshot(row)
                    || !must_restart
                    || resigns
                    || self.rules.may_keep_commit())
        });
        rows.sort_by_key(|&row| plan.parts[row].end.logs.count_ones());
        for leader in rows {
            let end = plan.parts[leader].end;
            let may_lose = self.rules.may_send_early() && named.is_none() && end.commit == 0;
            for tip in members(written.map_or(end.logs, |log| 1 << log)) {
                let base = tree.number(before(tree.logs[tip], term));
                if !state.membership.may_stand(leader, tree.logs[base], 0) {
                    continue;
                }
                let kept = if may_lose {
                    tree.prefixes[tip] & tree.extensions[base]
                } else {
                    1 << tip
                };
                ways.push(Plan {
                    reign: Some(Reign {
                        leader,
                        base,
                        tip,
                        commits: 0,
                    }),
                    spare,
                    ..plan.with(leader, |part| {
                        part.end.logs &= kept;
                        part.ballot = Ballot::Stands;
                    })
                });
            }
        }
        ways
    }

    /// Chooses the commit index with which the leader is elected, and how far it commits.
    fn commits(&self, plan: &Plan, reign: Reign) -> Vec<Plan> {
        let [base, tip] = [reign.base, reign.tip].map(|log| self.tree.logs[log].len());
        let own = plan.parts[reign.leader].end.commit;
        let is_fixed = own > 0 && !plan.parts[reign.leader].end.is_least
            || self.state.final_commit_of_leader(plan.term).is_some();
        let learners =
            plan.rows(|row, part| part.end.commit > 0 && self.state.has_reached(row, plan.term));
        let demanded = || learners.iter().map(|&row| plan.parts[row].end.commit);
        let mut inherited: BTreeSet<usize> = demanded()
            .filter(|&index| index <= base)
            .chain([0])
            .collect();
        let membership = &self.state.membership;
        let log = self.tree.logs[reign.tip];
        // For each configuration that the leader appends, the length of its log before, and what it must have committed.
        let changes = Vec::from_iter(
            membership
                .entries(log)
                .into_iter()
                .filter(|entry| entry.0 > base)
                .map(|(index, _)| (index - 1, membership.precondition(&log[..index]))),
        );
        inherited.extend(
            changes
                .iter()
                .map(|change| change.1)
                .filter(|&index| index <= base),
        );
        let mut reached: BTreeSet<usize> = demanded()
            .map(|index| index.max(base + 1))
            .chain([0])
            .collect();
        if is_fixed && own <= base {
            inherited = [own].into();
            reached = [0].into();
        } else if is_fixed {
            reached = [own].into();
        }
        let mut ways = Vec::new();
        for &first in &inherited {
            let milestone = |index, length| Milestone {
                index,
                length,
                rows: Vec::new(),
            };
            let due = Vec::from_iter(
                changes
                    .iter()
                    .filter(|change| change.1 > first)
                    .map(|&(length, index)| milestone(index.max(base + 1), length)),
            );
            if due.iter().any(|step| step.index > step.length)
                || !membership.may_stand(reign.leader, &log[..base], first)
            {
                continue;
            }
            let least = due.last().map_or(0, |step| step.index);
            let is_exact =
                |&row: &usize| !plan.parts[row].end.is_least && plan.parts[row].end.commit == first;
            let is_least = first > 0
                && (first == self.state.snapshot(reign.leader) || !learners.iter().any(is_exact));
            let mut ends = reached.clone();
            ends.extend((!is_fixed).then_some(least));
            for &commits in ends
                .range(least..=tip)
                .filter(|&&commits| commits.max(first) >= own)
            {
                // The last commit may come before a change, and so go by an earlier configuration.
                let earlier = changes
                    .iter()
                    .map(|change| change.0)
                    .filter(|&length| commits > least && length >= commits);
                for length in [tip].into_iter().chain(earlier) {
                    let mut next = plan.with(reign.leader, |part| {
                        part.start.commit = first;
                        part.start.is_least = is_least;
                    });
                    next.reign = Some(Reign { commits, ..reign });
                    next.milestones = due
                        .iter()
                        .cloned()
                        .chain((commits > least).then(|| milestone(commits, length)))
                        .collect();
                    ways.push(next);
                }
            }
        }
        ways
    }

    /// The logs that agree with the leader's up to an index.
    fn sharing(&self, reign: Reign, index: usize) -> Set {
        let tip = self.tree.logs[reign.tip];
        self.tree.such_that(|log| shared(log, tip) >= index)
    }

    fn learnings(&self, plan: &Plan, reign: Reign, row: usize) -> Vec<Plan> {
        let index = plan.parts[row].end.commit;
        let inherited = plan.parts[reign.leader].start.commit;
        let base = self.tree.logs[reign.base].len();
        let learns = |learning| {
            plan.with(row, |part| {
                part.learning = learning;
                part.start.commit = 0;
                part.start.is_least = false;
                part.end.logs &= self.sharing(reign, index);
            })
        };
        let is_least = plan.parts[row].end.is_least;
        // A leader that commits its own removal steps down before it can tell anybody.
        let stays = index <= inherited
            || self.state.membership.may_stand(
                reign.leader,
                self.tree.logs[reign.tip],
                index.max(base + 1),
            );
        let can_learn = stays
            && self.state.has_reached(row, plan.term)
            && index <= inherited.max(reign.commits);
        if can_learn && (is_least || index > base || index == inherited) {
            return vec![learns(Learning::Whole)];
        }
        // By Leader Completeness, the leader was elected with whatever the node had committed.
        let keeps = (index <= base).then(|| {
            plan.with(row, |part| {
                part.end.logs &= self.sharing(reign, index);
                if inherited > index && !is_least {
                    part.learning = Learning::Unreached;
                }
            })
        });
        keeps
            .into_iter()
            .chain(can_learn.then(|| learns(Learning::Part)))
            .collect()
    }

    fn acknowledgements(&self, plan: &Plan, reign: Reign, at: usize) -> Vec<Plan> {
        let Milestone { index, length, .. } = plan.milestones[at];
        let wanted = self.sharing(reign, index);
        if plan.parts[reign.leader].end.logs & wanted == 0 {
            return Vec::new();
        }
        let rows = plan.rows(|row, part| {
            row != reign.leader
                && self.state.has_reached(row, plan.term)
                && part.end.logs & wanted != 0
                && self
                    .state
                    .matched(plan.term, row)
                    .is_none_or(|last| last >= index)
                && matches!(part.learning, Learning::Nothing | Learning::Whole)
        });
        plan.majorities(
            (
                reign.leader,
                self.state
                    .membership
                    .of(&self.tree.logs[reign.tip][..length]),
            ),
            rows,
            |part| (part.end.logs & !wanted).count_ones(),
            |next, row| {
                next.parts[row].end.logs &= wanted;
                next.parts[row].acknowledges = true;
                next.milestones[at].rows.push(row);
            },
        )
    }

    /// Derives the logs at the start of the term, and chooses the leader's voters.
    fn elections(&self, mut plan: Plan, reign: Reign) -> Vec<Plan> {
        let state = self.state;
        let tree = self.tree;
        let term = plan.term;
        for (row, part) in plan.parts.iter_mut().enumerate() {
            if !state.has_reached(row, term) {
                part.learning = Learning::Unreached;
            }
            let matched = state.matched(term, row).filter(|&index| index > 0);
            if let Some(index) = matched {
                if part.learning == Learning::Unreached {
                    return Vec::new();
                }
                part.end.logs &= self.sharing(reign, index);
            }
            let mut sources = tree.sources(part.end.logs, reign.tip);
            if let Some(index) = matched {
                // The first request that a follower accepts confirms all that it shares with the leader.
                sources &= !self.sharing(reign, index + 1);
            }
            part.start.logs = tree.older_than(term)
                & match part.learning {
                    _ if row == reign.leader => 1 << reign.base,
                    Learning::Unreached => part.end.logs,
                    // The leader backs up only as far as the follower refuses.
                    Learning::Part => sources & !self.sharing(reign, part.end.commit + 1),
                    Learning::Nothing | Learning::Whole => sources,
                };
            if part.start.commit > 0 {
                part.start.logs &= self.sharing(reign, part.start.commit);
            }
        }
        let wanted = up_to(reign.base);
        let rows = plan.rows(|row, part| {
            part.ballot == Ballot::Open
                && state.may_vote(row, term, reign.leader)
                && part.start.logs & wanted != 0
        });
        let cost =
            |part: &Part| (part.start.logs & !wanted).count_ones() + u32::from(part.end.has_stood);
        plan.majorities(
            (reign.leader, state.membership.of(tree.logs[reign.base])),
            rows,
            cost,
            |next, row| {
                next.parts[row].start.logs &= wanted;
                next.parts[row].ballot = Ballot::Elects;
            },
        )
    }

    /// Leaves each candidate the logs whose configuration lets it stand, and ask those who are to hear from it.
    fn standing(&self, mut plan: Plan) -> Plan {
        let state = self.state;
        let candidates = plan.rows(|_, part| part.ballot == Ballot::Stands);
        for &candidate in &candidates {
            let asked = plan.rows(|row, part| match part.ballot {
                Ballot::Grants(other) | Ballot::Refuses(other) => other == candidate,
                Ballot::Open => {
                    plan.reign.is_none()
                        && candidates.len() == 1
                        && state.terms[row] == plan.term
                        && state.must_reach_term(row)
                }
                _ => false,
            });
            let start = &mut plan.parts[candidate].start;
            start.logs &= self.tree.such_that(|log| {
                state.membership.may_stand(candidate, log, start.commit)
                    && asked
                        .iter()
                        .all(|&row| is_member(state.membership.of(log), row))
            });
        }
        plan
    }

    /// Chooses a candidate for a term without a leader, if a node is to end in that term.
    fn openers(&self, plan: Plan) -> Vec<Plan> {
        let is_final = self.state.is_dated && self.state.terms.contains(&plan.term);
        if !is_final || plan.parts.iter().any(|part| part.ballot == Ballot::Stands) {
            return vec![plan];
        }
        let rows = plan.rows(|row, _| self.state.may_vote(row, plan.term, row));
        rows.into_iter()
            .map(|row| plan.with(row, |part| part.ballot = Ballot::Stands))
            .collect()
    }

    fn votes(&self, plan: &Plan, row: usize, candidate: usize) -> Vec<Plan> {
        let tree = self.tree;
        let own = plan.parts[row];
        let ways = members(plan.parts[candidate].start.logs).map(|log| {
            let reign = if own.learning != Learning::Unreached {
                plan.reign
            } else {
                None
            };
            let after_a_cut = reign.and_then(|Reign { tip, .. }| {
                let longest = (own.end.logs & tree.prefixes[tip]).checked_ilog2()? as usize;
                Some(tree.sources(tree.prefixes[longest] & up_to(log), tip))
            });
            let mut next = plan.with(candidate, |part| part.start.logs &= !(up_to(log) >> 1));
            next.parts[row].start.logs &= up_to(log) | after_a_cut.unwrap_or(0);
            next.parts[row].ballot = Ballot::Grants(candidate);
            next
        });
        ways.collect()
    }

    /// The ways in which a node enters the term without voting.
    fn abstentions(&self, plan: &Plan, row: usize) -> Vec<Plan> {
        if plan.reign.is_some() && plan.parts[row].learning != Learning::Unreached {
            return vec![plan.with(row, |part| part.ballot = Ballot::Follows)];
        }
        let mut ways = Vec::new();
        let may_stand = |other, part: &Part| {
            part.ballot != Ballot::Elects && self.state.may_vote(other, plan.term, other)
        };
        for candidate in plan.rows(may_stand) {
            for log in members(plan.parts[candidate].start.logs) {
                let mut next = plan.with(candidate, |part| {
                    part.start.logs &= up_to(log);
                    part.ballot = Ballot::Stands;
                });
                next.parts[row].start.logs &= !up_to(log);
                next.parts[row].ballot = Ballot::Refuses(candidate);
                ways.push(next);
            }
        }
        ways.push(plan.with(row, |part| part.ballot = Ballot::IsTold));
        ways
    }
}

/// What a node's part in a term demands of the terms before.
fn earlier_demand(part: &Part) -> Demand {
    Demand {
        // A node can stand in any term in which its vote is not needed.
        has_stood: part.ballot == Ballot::IsTold
            || part.end.has_stood && part.ballot == Ballot::Elects,
        stands_next: part.ballot == Ballot::Stands && part.start.commit > 0,
        ..part.start
    }
}

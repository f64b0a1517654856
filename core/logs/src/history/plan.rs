//! Plans a history for a table with settings, backwards and one term at a time.
//!
//! Like the search for logs alone, it keeps for each node the set of logs from which it can still end as the table says.
//! It also keeps what else the later terms demand of the node. Each term is a series of [`Choice`]s, which either meet a
//! demand or pass it on to the term before. A new kind of setting needs a field in [`Demand`], and a choice that meets it.

use std::collections::{BTreeMap, BTreeSet};

use super::tree::{Set, Tree, members, up_to};
use crate::rank::{before, majority, shared};
use crate::state::{Rules, State};
use crate::table::node;

/// What must hold for a node between two terms.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Demand {
    pub logs: Set,
    /// Its commit index. Zero demands nothing, because a restart brings that about.
    pub commit: usize,
    /// Whether it has been a candidate, so that a late reply can tell it of a term.
    pub has_stood: bool,
    /// Whether it stands in the next term and keeps its commit index, which a leader cannot do.
    pub stands_next: bool,
}

/// What a follower has to do with the leader's commit index.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Learning {
    /// It keeps its own, or none is demanded of it.
    #[default]
    Nothing,
    /// It must not hear from the leader, whose commit index is too high.
    Unreached,
    /// It hears from the leader when that has the demanded commit index.
    Whole,
    /// It gets a request that ends at the demanded index, which is below the leader's.
    Part,
}

/// How a node takes part in the elections of a term.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Ballot {
    #[default]
    Open,
    Stands,
    /// It is in the majority that elects the leader.
    Elects,
    /// It votes for this candidate, if need be after the leader has cut its log.
    Grants(usize),
    Refuses(usize),
    /// It learns of the term from the leader.
    Follows,
    /// It learns of the term from the reply to an old request.
    IsTold,
}

/// The part of one node in one term.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Part {
    pub start: Demand,
    pub end: Demand,
    pub ballot: Ballot,
    pub learning: Learning,
    /// Whether the leader counts its acknowledgements in order to commit.
    pub acknowledges: bool,
}

/// The leader of a term. Its logs are numbers in the tree.
#[derive(Clone, Copy, Debug)]
pub(super) struct Reign {
    pub leader: usize,
    pub base: usize,
    pub tip: usize,
    /// The index of its own term up to which it commits, or 0.
    pub commits: usize,
}

/// What happens in one term.
#[derive(Clone, Debug)]
pub(super) struct Plan {
    pub term: u64,
    pub reign: Option<Reign>,
    pub parts: Vec<Part>,
    /// How many earlier terms may have a leader that the table does not show.
    spare: usize,
}

impl Plan {
    fn with(&self, row: usize, change: impl FnOnce(&mut Part)) -> Self {
        let mut plan = self.clone();
        change(&mut plan.parts[row]);
        plan
    }

    pub(super) fn rows(&self, fits: impl Fn(usize, &Part) -> bool) -> Vec<usize> {
        (0..self.parts.len())
            .filter(|&row| fits(row, &self.parts[row]))
            .collect()
    }

    /// Each way to `enlist` enough of some rows that they form a majority with the leader. A row whose `cost` is zero
    /// loses no option by it, and is always preferred.
    fn majorities(
        &self,
        mut rows: Vec<usize>,
        cost: impl Fn(&Part) -> u32,
        enlist: impl Fn(&mut Part),
    ) -> Vec<Self> {
        let needed = majority(self.parts.len()) - 1;
        rows.sort_by_key(|&row| cost(&self.parts[row]));
        let free = rows
            .partition_point(|&row| cost(&self.parts[row]) == 0)
            .min(needed);
        let fits = |chosen: &Set| {
            chosen.count_ones() as usize == needed && chosen.trailing_ones() as usize >= free
        };
        let ways = (0..1 << rows.len()).filter(fits).map(|chosen| {
            let mut plan = self.clone();
            members(chosen).for_each(|at| enlist(&mut plan.parts[rows[at]]));
            plan
        });
        ways.collect()
    }
}

/// The decisions about a term, in their order.
#[derive(Clone, Copy, Debug)]
enum Choice {
    Leader,
    Commit,
    Learning(usize),
    Acknowledgements,
    Election,
    Vote(usize),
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
    /// Equal for nodes that the settings do not tell apart.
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
        choices.extend([Choice::Acknowledgements, Choice::Election]);
        choices.extend(
            rows.clone()
                .filter(|&row| state.vote(row).is_some())
                .map(Choice::Vote),
        );
        let traits = |row: usize| {
            let is_chosen = rows
                .clone()
                .any(|voter| state.vote(voter) == Some(Some(node(row))));
            (
                is_chosen.then_some(row),
                state.terms[row],
                state.vote(row),
                state.table.rows[row].is_down,
            )
        };
        let kind = |row| {
            (0..row)
                .find(|&other| traits(other) == traits(row))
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
        key.1.sort_unstable();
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
            ..Part::default()
        });
        let mut open = vec![(
            0,
            Plan {
                term,
                reign: None,
                parts: parts.collect(),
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
                if row != reign.leader && plan.parts[row].end.commit > 0 =>
            {
                self.learnings(&plan, reign, row)
            }
            (Choice::Acknowledgements, Some(reign)) if reign.commits > 0 => {
                self.acknowledgements(&plan, reign)
            }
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
        let (state, tree, term) = (self.state, self.tree, plan.term);
        let (named, written) = (state.leader_of(term), tree.written_in(term));
        let is_optional = named.is_none() && written.is_none();
        let mut ways = Vec::from_iter(is_optional.then(|| plan.clone()));
        let Some(spare) = plan.spare.checked_sub(usize::from(is_optional)) else {
            return ways;
        };
        let mut rows = plan.rows(|row, part| {
            let own = &state.table.rows[row];
            // Within its term, only a restart makes a leader a follower.
            let must_restart = part.end.stands_next
                || !state.has_reached(row, term + 1) && !own.leads && !own.is_down;
            named.is_none_or(|leader| leader == row)
                && state.may_back(row, term, row)
                && (part.end.commit == 0 || !must_restart || self.rules.may_keep_commit())
        });
        rows.sort_by_key(|&row| plan.parts[row].end.logs.count_ones());
        for leader in rows {
            let end = plan.parts[leader].end;
            let may_lose = self.rules.may_send_early() && named.is_none() && end.commit == 0;
            for tip in members(written.map_or(end.logs, |log| 1 << log)) {
                let base = tree.number(before(tree.logs[tip], term));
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
        let is_fixed = own > 0 || self.state.final_commit_of_leader(plan.term).is_some();
        let learners =
            plan.rows(|row, part| part.end.commit > 0 && self.state.has_reached(row, plan.term));
        let demanded = || learners.iter().map(|&row| plan.parts[row].end.commit);
        let mut inherited: BTreeSet<usize> = demanded()
            .filter(|&index| index <= base)
            .chain([0])
            .collect();
        let mut reached: BTreeSet<usize> = demanded()
            .map(|index| index.max(base + 1))
            .chain([0])
            .collect();
        if is_fixed && own <= base {
            (inherited, reached) = ([own].into(), [0].into());
        } else if is_fixed {
            reached = [own].into();
        }
        let ways = inherited.iter().flat_map(|&first| {
            reached.range(..=tip).map(move |&commits| Plan {
                reign: Some(Reign { commits, ..reign }),
                ..plan.with(reign.leader, |part| part.start.commit = first)
            })
        });
        ways.collect()
    }

    /// The logs that agree with the leader's up to an index.
    fn sharing(&self, reign: Reign, index: usize) -> Set {
        let tip = self.tree.logs[reign.tip];
        self.tree.such_that(|log| shared(log, tip) >= index)
    }

    fn learnings(&self, plan: &Plan, reign: Reign, row: usize) -> Vec<Plan> {
        let (index, inherited) = (
            plan.parts[row].end.commit,
            plan.parts[reign.leader].start.commit,
        );
        let base = self.tree.logs[reign.base].len();
        let learns = |learning| {
            plan.with(row, |part| {
                (part.learning, part.start.commit) = (learning, 0);
                part.end.logs &= self.sharing(reign, index);
            })
        };
        let can_learn =
            self.state.has_reached(row, plan.term) && index <= inherited.max(reign.commits);
        if can_learn && (index > base || index == inherited) {
            return vec![learns(Learning::Whole)];
        }
        // By Leader Completeness, the leader was elected with whatever the node had committed.
        let keeps = (index <= base).then(|| {
            plan.with(row, |part| {
                part.end.logs &= self.sharing(reign, index);
                if inherited > index {
                    part.learning = Learning::Unreached;
                }
            })
        });
        keeps
            .into_iter()
            .chain(can_learn.then(|| learns(Learning::Part)))
            .collect()
    }

    fn acknowledgements(&self, plan: &Plan, reign: Reign) -> Vec<Plan> {
        let wanted = self.sharing(reign, reign.commits);
        if plan.parts[reign.leader].end.logs & wanted == 0 {
            return Vec::new();
        }
        let rows = plan.rows(|row, part| {
            row != reign.leader
                && self.state.has_reached(row, plan.term)
                && part.end.logs & wanted != 0
                && matches!(part.learning, Learning::Nothing | Learning::Whole)
        });
        plan.majorities(
            rows,
            |part| (part.end.logs & !wanted).count_ones(),
            |part| {
                part.end.logs &= wanted;
                part.acknowledges = true;
            },
        )
    }

    /// Derives the logs at the start of the term, and chooses the leader's voters.
    fn elections(&self, mut plan: Plan, reign: Reign) -> Vec<Plan> {
        let (state, tree, term) = (self.state, self.tree, plan.term);
        for (row, part) in plan.parts.iter_mut().enumerate() {
            if !state.has_reached(row, term) {
                part.learning = Learning::Unreached;
            }
            let sources = tree.sources(part.end.logs, reign.tip);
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
        plan.majorities(rows, cost, |part| {
            part.start.logs &= wanted;
            part.ballot = Ballot::Elects;
        })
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
        let (tree, own) = (self.tree, plan.parts[row]);
        let ways = members(plan.parts[candidate].start.logs).map(|log| {
            let reign = plan.reign.filter(|_| own.learning != Learning::Unreached);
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

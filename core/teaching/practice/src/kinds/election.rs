//! Who can win the next election?

use std::cmp::Reverse;
use std::rc::Rc;

use glassraft_base::{NodeId, Wording, wording};
use glassraft_logs::{Answers, Candidate, Row, Table, Verdict};
use glassraft_world::orders::{LoadedNode, RuleChange};

use super::delivery::sign;
use super::misconception;
use super::subject::{Case, Subject};
use super::vote::up_to_date_rule;
use crate::answer::{Answer, Input, Part, Value, joined};
use crate::cluster::{Cluster, State, highest_term, leads, named, restarted};
use crate::content::{Act, Content, Demonstration, Mistake, Reason, ShownNode};
use crate::dice::Dice;
use crate::log::rank;
use crate::sketch::Sketch;
use crate::topic::Topic;

/// Every possible choice of winners is about equally likely, so the lengths of the logs say nothing. Some choices weigh
/// less, because equal lengths or a node that is down often make another one look like them.
pub(super) const CASES: [(Winners, usize); 25] = [
    (Winners(5, 0b00111), 2),
    (Winners(5, 0b01011), 3),
    (Winners(5, 0b01101), 3),
    (Winners(5, 0b01110), 1),
    (Winners(5, 0b01111), 3),
    (Winners(5, 0b10011), 3),
    (Winners(5, 0b10101), 3),
    (Winners(5, 0b10110), 3),
    (Winners(5, 0b10111), 3),
    (Winners(5, 0b11001), 3),
    (Winners(5, 0b11010), 3),
    (Winners(5, 0b11011), 3),
    (Winners(5, 0b11100), 1),
    (Winners(5, 0b11101), 3),
    (Winners(5, 0b11110), 1),
    (Winners(4, 0b0011), 2),
    (Winners(4, 0b0101), 2),
    (Winners(4, 0b0110), 1),
    (Winners(4, 0b0111), 2),
    (Winners(4, 0b1001), 2),
    (Winners(4, 0b1010), 2),
    (Winners(4, 0b1011), 2),
    (Winners(4, 0b1100), 1),
    (Winners(4, 0b1101), 2),
    (Winners(4, 0b1110), 1),
];

const CHANGES: [RuleChange; 4] = [
    RuleChange::VoteForLongestLog,
    RuleChange::VoteByLastTerm,
    RuleChange::VoteForBetterLogOnly,
    RuleChange::VoteForAnyLog,
];

/// The number of nodes that are up, and those of them that can win, as a bit for each from the longest log to the
/// shortest.
#[derive(Clone, Copy, Debug)]
pub(super) struct Winners(usize, u8);

impl Winners {
    /// The last leader, if it is down.
    fn down(self, sketch: &Sketch) -> Option<NodeId> {
        (self.0 < sketch.logs.len()).then_some(sketch.leader)
    }

    /// Whether the logs of a sketch fit this case. `ties` lists all nodes, in the order that breaks ties between logs of equal length.
    fn fits(self, sketch: &Sketch, ties: &[NodeId]) -> bool {
        let up = ties.iter().filter(|it| Some(**it) != self.down(sketch));
        let logs = up.map(|node| sketch.log(*node));
        let votes = |own| logs.clone().filter(|log| rank(log) <= rank(own)).count();
        let judged = logs.clone().map(|log| (log, votes(log) > ties.len() / 2));
        let mut order: Vec<(&[u64], bool)> = judged.collect();
        order.sort_by_key(|(log, _)| Reverse(log.len()));
        let bits = order.iter().map(|(_, can_win)| u8::from(*can_win));
        let logs_that = |can_win| {
            order
                .iter()
                .filter(move |it| it.1 == can_win)
                .map(|it| it.0)
        };
        // Then comparing only the lengths, or only the last terms, gives a different answer.
        let misleads = |lost: &[u64]| {
            logs_that(true).any(|won| won.len() <= lost.len() || won.last() == lost.last())
        };
        bits.fold(0, |all, bit| all << 1 | bit) == self.1 && logs_that(false).any(misleads)
    }
}

impl Case for Winners {
    fn topic(self) -> Topic {
        Topic::UpToDate
    }

    fn find(self, dice: &mut Dice) -> Option<Rc<dyn Subject>> {
        let ties = dice.shuffled(NodeId::first(5));
        let (down, played) = Sketch::search(5, dice, |sketch, _| {
            (sketch.term > 2 && self.fits(sketch, &ties)).then(|| self.down(sketch))
        })?;
        let mut state = restarted(&played.cluster.state());
        if let Some(node) = down {
            state[node.index()].is_down = true;
        }
        let row = |it: &LoadedNode| Row::new(Some(it.log.clone())).with_down(it.is_down);
        let table = Table::of_rows(state.iter().map(row).collect(), 1).ok()?;
        let mut candidates = Answers::of(&table).candidates().to_vec();
        candidates.retain(|it| Some(it.node()) != down);
        Some(Rc::new(Election {
            state,
            table,
            down,
            candidates,
        }))
    }
}

#[derive(Debug)]
struct Election {
    state: State,
    table: Table,
    down: Option<NodeId>,
    /// The nodes that are up.
    candidates: Vec<Candidate>,
}

impl Election {
    fn nodes_where(&self, holds: impl Fn(&Candidate) -> bool) -> Vec<NodeId> {
        let found = self.candidates.iter().filter(|it| holds(it));
        found.map(Candidate::node).collect()
    }

    fn winners(&self) -> Vec<NodeId> {
        self.nodes_where(|it| it.can_win() == Verdict::Yes)
    }

    /// Four sets of the same size, in which the right one has no more in common with the others than any of them.
    fn options(&self, dice: &mut Dice) -> Vec<Value> {
        let winners = dice.shuffled(self.winners());
        let losers = dice.shuffled(self.nodes_where(|it| it.can_win() != Verdict::Yes));
        let swapped = |swaps: &[(usize, usize)]| {
            let mut nodes = winners.clone();
            for &(winner, loser) in swaps {
                nodes[winner] = losers[loser];
            }
            nodes.sort();
            nodes
        };
        let swaps: [&[(usize, usize)]; 4] = match losers.len() {
            1 => [&[], &[(0, 0)], &[(1, 0)], &[(2, 0)]],
            _ => [&[], &[(0, 0)], &[(1, 1)], &[(0, 0), (1, 1)]],
        };
        dice.shuffled(swaps.map(|each| Value::Nodes(swapped(each))))
    }

    /// The nodes from the most up-to-date to the least, as in `n2 > n1 = n5 > n3 > n4`.
    fn ranking(&self) -> String {
        let up = named(&self.state).filter(|(_, own)| !own.is_down);
        let ranked = up.map(|(node, own)| (Reverse(rank(&own.log)), node));
        let mut order: Vec<_> = ranked.collect();
        order.sort();
        let later = order.windows(2).map(|pair| {
            let relation = sign(pair[1].0, pair[0].0);
            format!(" {relation} {}", pair[1].1)
        });
        format!("{}{}", order[0].1, joined(later, ""))
    }
}

impl Subject for Election {
    fn content(&self, dice: &mut Dice) -> Content {
        let rows = named(&self.state).map(|(node, own)| ShownNode::plain(node, &own.log));
        let input = Input::Nodes(self.table.nodes().collect());
        let count = |it: &Candidate| format!("{}: {}/5", it.node(), it.voters().len() + 1);
        let votes = Reason::new(
            wording!("A candidate needs three of the five votes, including its own."),
            joined(self.candidates.iter().map(count), ", "),
        );
        Content::of_table(
            match self.down {
                Some(node) => wording!(
                    "{node} is down, and the other nodes restart with these logs.",
                    node = node
                ),
                None => wording!("All five nodes restart with these logs."),
            },
            rows.collect(),
            Part::new(wording!("Who can win the next election?"), input),
            self.options(dice),
            Value::Nodes(self.winners()),
            vec![Reason::new(up_to_date_rule(), self.ranking()), votes],
        )
    }

    fn mistakes(&self, _: &Answer) -> Vec<Mistake> {
        let term = highest_term(&self.state) + 1;
        let mut all = misconception::mistakes(&CHANGES, CHANGES[0], |change| {
            let winners = self.nodes_where(|candidate| {
                let mut cluster = Cluster::at(&self.state, Some(change));
                cluster.stand(candidate.node(), term, |_| true);
                leads(&cluster.node(candidate.node()))
            });
            Some(Value::Nodes(winners).into())
        });
        let best = self.nodes_where(|it| it.voters().len() + 1 == self.candidates.len());
        let waited = misconception::described(RuleChange::WaitForAllReplicas);
        all.push(Mistake::new(Value::Nodes(best), waited));
        all
    }

    fn demonstration(&self, _: &Answer) -> Demonstration {
        let acts = self.candidates.iter().enumerate().map(|(position, it)| {
            let node = it.node();
            let mut voters = [&[node], it.voters()].concat();
            voters.sort();
            let (text, result) = match (it.can_win(), Wording::Nodes(voters)) {
                (Verdict::Yes, all) => (
                    wording!(
                        "{node} stands, and wins with the votes of {voters}.",
                        node = node,
                        voters = all
                    ),
                    format!("leader {node}"),
                ),
                (_, all) => (
                    wording!(
                        "{node} stands, but only {voters} will vote for it.",
                        node = node,
                        voters = all
                    ),
                    "no leader".to_owned(),
                ),
            };
            let again = if position > 0 { "again\n" } else { "" };
            let lines = format!("{again}stand {node}\nexpect {result}");
            Act { text, lines }
        });
        Demonstration {
            start: self.table.to_string(),
            has_logs: true,
            acts: acts.collect(),
        }
    }
}

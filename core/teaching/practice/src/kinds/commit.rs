//! May the leader commit this entry?

use std::rc::Rc;

use glassraft_base::{NodeId, wording};
use glassraft_world::orders::RuleChange;

use super::misconception;
use super::subject::{Case, Subject};
use crate::answer::{Answer, Value, joined};
use crate::cluster::{Cluster, State, logs_of, named, table_of};
use crate::content::{Act, Content, Demonstration, Field, Mistake, Reason, ShownNode};
use crate::dice::Dice;
use crate::log::{length, shared, term_at};
use crate::sketch::Sketch;
use crate::topic::Topic;

/// The cases with their weights. Yes and no are equally likely, both for entries of the leader's term and for earlier ones.
pub(super) const CASES: [(Entry, usize); 4] = [
    (Entry::EarlierOnMajority, 1),
    (Entry::EarlierBelowCurrent, 1),
    (Entry::CurrentOnMinority, 1),
    (Entry::CurrentOnMajority, 1),
];

const CHANGES: [RuleChange; 4] = [
    RuleChange::CommitByCounting,
    RuleChange::StopAtOlderTerm,
    RuleChange::CommitWithFewerReplicas,
    RuleChange::WaitForAllReplicas,
];

const NODES: u8 = 5;
const MAJORITY: usize = 3;

/// The entry in question, by its term and its replicas.
#[derive(Clone, Copy, Debug)]
pub(super) enum Entry {
    EarlierOnMajority,
    /// A later entry from the leader's term is on a majority.
    EarlierBelowCurrent,
    CurrentOnMinority,
    CurrentOnMajority,
}

impl Entry {
    fn change(self) -> RuleChange {
        match self {
            Self::EarlierOnMajority => RuleChange::CommitByCounting,
            Self::EarlierBelowCurrent => RuleChange::StopAtOlderTerm,
            Self::CurrentOnMinority => RuleChange::CommitWithFewerReplicas,
            Self::CurrentOnMajority => RuleChange::WaitForAllReplicas,
        }
    }

    fn is_current(self) -> bool {
        matches!(self, Self::CurrentOnMinority | Self::CurrentOnMajority)
    }

    /// Finds an entry of the leader's term that lacks one replica, a follower that lacks it, and the index to ask about.
    fn choose(self, sketch: &Sketch, dice: &mut Dice) -> Option<(u64, NodeId, u64)> {
        let leader = sketch.leader;
        let own = sketch.log(sketch.leader);
        let first = own.iter().position(|term| *term == sketch.term)? as u64 + 1;
        let has = |node, index| shared(sketch.log(node), own) >= length(index);
        let (key, index) = if self.is_current() {
            dice.pick(first..=own.len() as u64).map(|it| (it, it))?
        } else {
            (first, dice.pick(2..first)?)
        };
        let follower = dice.pick(sketch.followers().filter(|it| !has(*it, key)))?;
        // An entry that all nodes store is safe whatever its term (§5.4.2), so a "no" would be open to dispute.
        let is_lacking = sketch
            .followers()
            .any(|it| it != follower && !has(it, index));
        let replicas = holders(&sketch.logs, leader, key).count();
        (sketch.term > 2 && replicas == MAJORITY - 1 && is_lacking)
            .then_some((key, follower, index))
    }
}

/// The nodes that store an entry of the leader.
fn holders(logs: &[Vec<u64>], leader: NodeId, index: u64) -> impl Iterator<Item = NodeId> {
    let own = &logs[leader.index()];
    NodeId::first(NODES).filter(move |node| shared(&logs[node.index()], own) >= length(index))
}

impl Case for Entry {
    fn topic(self) -> Topic {
        match self {
            Self::EarlierOnMajority | Self::EarlierBelowCurrent => Topic::EarlierTerms,
            Self::CurrentOnMinority | Self::CurrentOnMajority => Topic::Majority,
        }
    }

    fn find(self, dice: &mut Dice) -> Option<Rc<dyn Subject>> {
        let ((leader, (key, follower, index)), mut played) =
            Sketch::search(NODES, dice, |sketch, random| {
                Some((sketch.leader, self.choose(sketch, random)?))
            })?;
        // A single entry makes the difference between yes and no, so that the tables look alike.
        let is_withheld = matches!(self, Self::EarlierOnMajority | Self::CurrentOnMinority);
        played
            .cluster
            .replicate(leader, follower, key - u64::from(is_withheld));
        let mut state = played.cluster.state();
        let commit = played.first_commit.min(index - 1);
        // These are the same logs, but the news of the latest commits has yet to arrive.
        for (node, own) in NodeId::first(NODES).zip(&mut state) {
            own.commit = own.commit.min(commit);
            let next_index = vec![own.log.len() as u64 + 1; NODES.into()];
            own.next_index = (node == leader).then_some(next_index);
        }
        Some(Rc::new(Commit {
            entry: self,
            state,
            leader,
            index,
        }))
    }
}

#[derive(Debug)]
struct Commit {
    entry: Entry,
    state: State,
    leader: NodeId,
    index: u64,
}

impl Commit {
    /// The commitIndex of a real leader that has learnt from heartbeats what each follower stores.
    fn real_commit(&self, change: Option<RuleChange>) -> u64 {
        let mut cluster = Cluster::at(&self.state, change);
        for (to, _) in named(&self.state).filter(|(node, _)| *node != self.leader) {
            cluster.replicate(self.leader, to, 0);
        }
        cluster.node(self.leader).commit
    }

    /// The replicas of an entry.
    fn counted(&self, index: u64) -> String {
        let nodes: Vec<NodeId> = holders(&logs_of(&self.state), self.leader, index).collect();
        let count = nodes.len();
        format!("log[{index}]: {} ({count}/{NODES})", joined(nodes, ", "))
    }

    fn reasons(&self, commit: u64) -> Vec<Reason> {
        let own = &self.state[self.leader.index()];
        let majority = || {
            wording!(
                "A leader commits an entry from its own term once a majority stores it, including the leader."
            )
        };
        let index = self.index;
        let current = own.term;
        let term = term_at(&own.log, index).unwrap_or(0);
        if term == current {
            return vec![Reason::new(majority(), self.counted(index))];
        }
        let earlier = Reason::new(
            wording!(
                "An entry from an earlier term is committed only along with a later one from the leader's term."
            ),
            format!("log[{index}].term {term} < currentTerm {current}"),
        );
        let first_current = (1..).zip(&own.log).find(|(_, it)| **it == current);
        let later = first_current.map(|(first, _)| first.max(commit));
        let direct = later.map(|at| Reason::new(majority(), self.counted(at)));
        [earlier].into_iter().chain(direct).collect()
    }
}

impl Subject for Commit {
    fn content(&self, _: &mut Dice) -> Content {
        let commit = self.real_commit(None);
        let rows = named(&self.state).map(|(node, own)| {
            let mut row = ShownNode::plain(node, &own.log);
            if node == self.leader {
                row.is_leader = true;
                row.commit = Some(own.commit);
                let facts = [("currentTerm", own.term), ("commitIndex", own.commit)];
                row.facts = facts.map(|(name, value)| Field::new(name, value)).into();
            }
            row
        });
        Content::yes_or_no(
            wording!(
                "The leader, {leader}, learns which of its entries each follower stores.",
                leader = self.leader
            ),
            rows.collect(),
            wording!("May it commit entry {index}?", index = self.index),
            commit >= self.index,
            self.reasons(commit),
        )
    }

    fn mistakes(&self, _: &Answer) -> Vec<Mistake> {
        misconception::mistakes(&CHANGES, self.entry.change(), |change| {
            Some(Value::Flag(self.real_commit(Some(change)) >= self.index).into())
        })
    }

    fn demonstration(&self, _: &Answer) -> Demonstration {
        let leader = self.leader;
        let commit = self.real_commit(None);
        let followers = named(&self.state).map(|(node, _)| node);
        let others = joined(followers.filter(|node| *node != leader), " ");
        let act = Act {
            text: wording!(
                "{leader} sends heartbeats to find out what each follower stores. Its commitIndex is then {index}.",
                leader = leader,
                index = commit
            ),
            lines: format!(
                "replicate {leader} > {others} through 0\nexpect commit = {commit} on {leader}"
            ),
        };
        Demonstration {
            start: table_of(&self.state),
            has_logs: true,
            acts: vec![act],
        }
    }
}

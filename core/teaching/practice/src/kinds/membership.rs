//! Are these nodes enough while the configuration changes?

use std::rc::Rc;

use glassraft_base::{NodeId, Wording, wording};

use super::subject::{Case, Subject};
use crate::answer::{Answer, Value, joined};
use crate::content::{Act, Content, Demonstration, Field, Mistake, Reason, ShownNode};
use crate::dice::Dice;
use crate::log::random_log;
use crate::topic::Topic;

pub(super) const CASES: [(Stage, usize); 2] = [(Stage::Joint, 3), (Stage::New, 2)];

/// The most groups of nodes that are drawn in search of one with the chosen answer. At least one in fifteen has it.
const MAX_GROUPS: usize = 200;

/// The entries of a log as variables, from index 1.
const ENTRY_NAMES: [&str; 6] = ["log[1]", "log[2]", "log[3]", "log[4]", "log[5]", "log[6]"];

/// The latest configuration in the node's log, which the node does not know to be committed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Stage {
    Joint,
    New,
}

impl Case for Stage {
    fn topic(self) -> Topic {
        Topic::Configurations
    }

    fn find(self, dice: &mut Dice) -> Option<Rc<dyn Subject>> {
        let nodes = dice.shuffled(NodeId::first(5));
        let (old_size, new_size) = dice.pick([(3, 3), (3, 4), (4, 3)])?;
        let mut log = random_log(2 + dice.position(3), dice);
        log.extend([*log.last()?; 2]);
        let mut change = Change {
            stage: self,
            old: sorted(&nodes[..old_size]),
            new: sorted(&nodes[nodes.len() - new_size..]),
            log,
            leads: dice.one_in(2),
            group: Vec::new(),
        };
        let is_enough = dice.one_in(2);
        for _ in 0..MAX_GROUPS {
            change.group = dice.shuffled(NodeId::first(5))[..3].to_vec();
            if change.is_enough() == is_enough && change.is_worth_asking() {
                return Some(Rc::new(change));
            }
        }
        None
    }
}

fn sorted(nodes: &[NodeId]) -> Vec<NodeId> {
    let mut ordered = nodes.to_vec();
    ordered.sort();
    ordered
}

#[derive(Debug)]
struct Change {
    stage: Stage,
    old: Vec<NodeId>,
    new: Vec<NodeId>,
    /// The node's log, which ends with the configuration entries. All but its last entry are committed.
    log: Vec<u64>,
    /// Whether the node wants to commit its last entry, rather than win an election.
    leads: bool,
    /// The node, and then those that it reaches. They are always three of five, so their number says nothing.
    group: Vec<NodeId>,
}

impl Change {
    fn node(&self) -> NodeId {
        self.group[0]
    }

    fn term(&self) -> u64 {
        self.log[self.log.len() - 1]
    }

    fn joint_index(&self) -> usize {
        self.log.len() - usize::from(self.stage == Stage::New)
    }

    fn count_in(&self, members: &[NodeId]) -> usize {
        let counted = self.group.iter().filter(|node| members.contains(node));
        counted.count()
    }

    fn has_majority(&self, members: &[NodeId]) -> bool {
        self.count_in(members) > members.len() / 2
    }

    fn is_enough(&self) -> bool {
        self.has_majority(&self.new) && (self.stage == Stage::New || self.has_majority(&self.old))
    }

    /// Whether the situation makes a good question. A leader was elected under the old configuration, and the paper leaves
    /// open whether a node outside its own configuration stands. Under the new configuration, a group with both majorities
    /// would reveal no misconception.
    fn is_worth_asking(&self) -> bool {
        let is_joint = self.stage == Stage::Joint;
        let has_role = if self.leads {
            self.old.contains(&self.node())
        } else {
            is_joint || self.new.contains(&self.node())
        };
        has_role && (is_joint || !(self.is_enough() && self.has_majority(&self.old)))
    }

    /// How many members of each deciding configuration the group has, as in `C_old: 2/3, C_new: 1/3`.
    fn counts(&self) -> String {
        let deciding = [("C_old", &self.old), ("C_new", &self.new)]
            .map(|(name, members)| format!("{name}: {}/{}", self.count_in(members), members.len()));
        deciding[usize::from(self.stage == Stage::New)..].join(", ")
    }

    /// All five nodes. The followers of a leader still lack its last entry.
    fn table(&self) -> String {
        let node = self.node();
        let last = self.log.len();
        let term = self.term();
        let old = joined(&self.old, " ");
        let new = joined(&self.new, " ");
        let logs = NodeId::first(5).map(|other| {
            joined(
                &self.log[..last - usize::from(self.leads && other != node)],
                "",
            )
        });
        let mut clauses = vec![
            joined(logs, " "),
            format!("members {old}"),
            format!("entry {} is {old} + {new}", self.joint_index()),
            format!("commit {}", last - 1),
        ];
        clauses.extend((self.stage == Stage::New).then(|| format!("entry {last} is {new}")));
        clauses.extend(self.leads.then(|| format!("{node} leads term {term}")));
        clauses.join("; ")
    }
}

impl Subject for Change {
    fn content(&self, _: &mut Dice) -> Content {
        let node = self.node();
        let last = self.log.len();
        let others = Wording::Nodes(sorted(&self.group[1..]));
        let commit = last as u64 - 1;
        let (prompt, label) = if self.leads {
            (
                wording!(
                    "{node} leads during a membership change, but it can reach only {others}.",
                    node = node,
                    others = others
                ),
                wording!("Can {node} commit its last entry?", node = node),
            )
        } else {
            (
                wording!(
                    "{node} stands during a membership change. It can reach only {others}, which have the same log and term.",
                    node = node,
                    others = others
                ),
                wording!("Can {node} win the election?", node = node),
            )
        };
        let mut configurations = vec![(self.joint_index(), "C_old,new")];
        configurations.extend((self.stage == Stage::New).then_some((last, "C_new")));
        let entry = |(index, name): (usize, &str)| Field::new(ENTRY_NAMES[index - 1], name);
        let mut facts = vec![
            Field::new("C_old", format!("({})", joined(&self.old, " "))),
            Field::new("C_new", format!("({})", joined(&self.new, " "))),
        ];
        facts.extend(configurations.into_iter().map(entry));
        facts.push(Field::new("currentTerm", self.term()));
        facts.push(Field::new("commitIndex", commit));
        let row = ShownNode {
            commit: Some(commit),
            is_leader: self.leads,
            facts,
            ..ShownNode::plain(node, &self.log)
        };
        let latest = Reason {
            rule: wording!(
                "A node uses the latest configuration in its log, even before it is committed."
            ),
            check: None,
        };
        let rule = match self.stage {
            Stage::Joint => wording!(
                "C_old,new requires a majority of the old members and a majority of the new ones."
            ),
            Stage::New => {
                wording!("C_new requires a majority of the new members, and no other node counts.")
            }
        };
        let reasons = vec![latest, Reason::new(rule, self.counts())];
        Content::yes_or_no(prompt, vec![row], label, self.is_enough(), reasons)
    }

    fn mistakes(&self, _: &Answer) -> Vec<Mistake> {
        let wording = match (self.stage, self.is_enough()) {
            (Stage::Joint, true) => wording!(
                "You overlooked that a member of both configurations counts in both majorities."
            ),
            (Stage::Joint, false) => {
                wording!("You did not check each of the two majorities separately.")
            }
            (Stage::New, true) => {
                wording!("You kept using C_old,new, although C_new is already in the log.")
            }
            (Stage::New, false) => wording!("You counted a node that is not a member of C_new."),
        };
        vec![Mistake::new(Value::Flag(!self.is_enough()), wording)]
    }

    fn demonstration(&self, _: &Answer) -> Demonstration {
        let node = self.node();
        let is_enough = self.is_enough();
        let last = self.log.len();
        let mut asked = sorted(&self.group[1..]);
        asked.retain(|other| self.stage == Stage::Joint || self.new.contains(other));
        let mut lines = vec![format!("partition {} | rest", joined(&self.group, " "))];
        let text = if self.leads {
            let commit = last - usize::from(!is_enough);
            lines.extend(
                asked
                    .iter()
                    .map(|to| format!("replicate {to} through {last}")),
            );
            lines.push(format!("expect commit = {commit} on {node}"));
            wording!(
                "{node} replicates to the members that it can reach, and its commitIndex is then {commit}.",
                node = node,
                commit = commit
            )
        } else if is_enough {
            lines.push(format!("stand {node}\nexpect leader {node}"));
            asked.push(node);
            wording!(
                "{node} stands, and wins with the votes of {voters}.",
                node = node,
                voters = Wording::Nodes(sorted(&asked))
            )
        } else {
            lines.push(format!("stand {node}\nexpect {node} is candidate"));
            wording!(
                "{node} stands, but does not get the votes that it needs.",
                node = node
            )
        };
        Demonstration {
            start: self.table(),
            has_logs: true,
            acts: vec![Act {
                text,
                lines: lines.join("\n"),
            }],
        }
    }
}

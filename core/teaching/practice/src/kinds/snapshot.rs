//! What is left of your log after this InstallSnapshot?

use std::rc::Rc;

use glassraft_base::{NodeId, wording};
use glassraft_world::orders::RuleChange;

use super::delivery::term_reason;
use super::misconception;
use super::subject::{Case, Subject};
use crate::answer::{Answer, Input, Part, Value, joined};
use crate::content::{Act, Content, Demonstration, Field, Message, Mistake, Reason, ShownNode};
use crate::dice::Dice;
use crate::log::{MAX_LOG, random_log};
use crate::topic::Topic;

/// The cases with their weights, which make it equally likely that all, some or none of the entries remain.
pub(super) const CASES: [(Arrival, usize); 5] = [
    (Arrival::EarlierTerm, 1),
    (Arrival::Overtaken, 2),
    (Arrival::Matching, 3),
    (Arrival::Conflicting, 2),
    (Arrival::Beyond, 1),
];

/// How the snapshot relates to the receiver.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Arrival {
    /// The snapshot matches the log, but its sender has been deposed.
    EarlierTerm,
    /// The snapshot ends before the receiver's own snapshot does.
    Overtaken,
    Matching,
    Conflicting,
    /// The snapshot ends after the receiver's log does.
    Beyond,
}

impl Case for Arrival {
    fn topic(self) -> Topic {
        Topic::Snapshots
    }

    fn find(self, dice: &mut Dice) -> Option<Rc<dyn Subject>> {
        let nodes = dice.shuffled(NodeId::first(3));
        let log = random_log(MAX_LOG - dice.position(3), dice);
        let compacted = 2 + dice.position(2);
        let inner = dice.pick(compacted + 1..log.len())?;
        let next_term = log.last()? + 1;
        let mut senders = log.clone();
        match self {
            Self::EarlierTerm | Self::Overtaken | Self::Matching => {}
            Self::Conflicting => {
                senders.truncate(inner - 1);
                senders.push(next_term);
            }
            Self::Beyond => senders.push(next_term - dice.below(2)),
        }
        let term = next_term + 1;
        let own_term = match self {
            Self::EarlierTerm => term + 1,
            Self::Overtaken => term,
            _ => term - dice.below(2),
        };
        let index = match self {
            Self::Overtaken => compacted - 1,
            Self::Beyond => senders.len(),
            _ => inner,
        };
        senders.push(term);
        Some(Rc::new(Install {
            arrival: self,
            from: nodes[0],
            to: nodes[1],
            some: log.len() - inner,
            log,
            compacted,
            own_term,
            senders,
            term,
            index,
        }))
    }
}

#[derive(Debug)]
struct Install {
    arrival: Arrival,
    from: NodeId,
    to: NodeId,
    /// The receiver's log, including the entries in its snapshot.
    log: Vec<u64>,
    /// The last index in the receiver's snapshot, which is also its commitIndex.
    compacted: usize,
    own_term: u64,
    /// The log of the sender and of the third node, which is committed.
    senders: Vec<u64>,
    term: u64,
    /// The request's lastIncludedIndex.
    index: usize,
    /// The answer between none and all: the number of entries after `index`, if that lies within the log.
    some: usize,
}

fn number(count: usize) -> Value {
    Value::Number(count as u64)
}

impl Install {
    fn all(&self) -> usize {
        self.log.len() - self.compacted
    }

    /// The last index in the receiver's snapshot afterwards, and the number of entries that follow it.
    fn outcome(&self) -> (usize, usize) {
        match self.arrival {
            Arrival::EarlierTerm | Arrival::Overtaken => (self.compacted, self.all()),
            Arrival::Matching => (self.index, self.some),
            Arrival::Conflicting | Arrival::Beyond => (self.index, 0),
        }
    }

    fn fields(&self) -> Vec<Field> {
        vec![
            Field::new("lastIncludedIndex", self.index),
            Field::new("lastIncludedTerm", self.senders[self.index - 1]),
            Field::new("term", self.term),
        ]
    }

    /// The rule that decides once the term has been accepted.
    fn log_reason(&self) -> Option<Reason> {
        let index = self.index;
        let term = self.senders[self.index - 1];
        let compared = |sign| {
            format!(
                "log[{index}].term {} {sign} lastIncludedTerm {term}",
                self.log[index - 1]
            )
        };
        let discards =
            wording!("A follower that lacks the snapshot's last entry discards its whole log.");
        Some(match self.arrival {
            Arrival::EarlierTerm => return None,
            Arrival::Overtaken => Reason::new(
                wording!(
                    "A follower ignores a snapshot that is older than its own, because its state must not move backwards."
                ),
                format!("lastIncludedIndex {index} < {}", self.compacted),
            ),
            Arrival::Matching => Reason::new(
                wording!(
                    "A follower that has the snapshot's last entry keeps only the entries after it."
                ),
                compared('='),
            ),
            Arrival::Conflicting => Reason::new(discards, compared('≠')),
            Arrival::Beyond => Reason::new(
                discards,
                format!("lastIncludedIndex {index} > {}", self.log.len()),
            ),
        })
    }
}

impl Subject for Install {
    fn content(&self, _: &mut Dice) -> Content {
        let compacted = self.compacted as u64;
        let row = ShownNode {
            commit: Some(compacted),
            compacted: self.compacted,
            facts: vec![
                Field::new("currentTerm", self.own_term),
                Field::new("commitIndex", compacted),
            ],
            ..ShownNode::plain(self.to, &self.log)
        };
        let prompt = wording!(
            "You are {node}, and your snapshot has replaced entries 1 to {index}. A request arrives.",
            node = self.to,
            index = compacted
        );
        let options = [0, self.some, self.all()].map(number).to_vec();
        let label = wording!("How many entries remain in your log?");
        let part = Part::new(label, Input::Choice(options.clone()));
        let mut reasons = vec![term_reason(self.term, self.own_term)];
        reasons.extend(self.log_reason());
        Content {
            message: Some(Message {
                name: "InstallSnapshot",
                from: self.from,
                fields: self.fields(),
            }),
            ..Content::of_table(
                prompt,
                vec![row],
                part,
                options,
                number(self.outcome().1),
                reasons,
            )
        }
    }

    fn mistakes(&self, _: &Answer) -> Vec<Mistake> {
        let some = self.some;
        let all = self.all();
        let covered = wording!("You kept entries that the snapshot replaces.");
        let deposed = misconception::described(RuleChange::AcceptOldLeader);
        let older = wording!("You installed a snapshot that is older than your own.");
        let wrong = match self.arrival {
            Arrival::EarlierTerm => [(some, deposed.clone()), (0, deposed)],
            Arrival::Overtaken => [(0, older.clone()), (some, older)],
            Arrival::Matching => [
                (0, misconception::described(RuleChange::TruncateAlways)),
                (all, covered),
            ],
            Arrival::Conflicting => [
                (some, misconception::described(RuleChange::KeepTail)),
                (all, covered),
            ],
            Arrival::Beyond => [(all, covered.clone()), (some, covered)],
        };
        wrong
            .map(|(count, wording)| Mistake::new(number(count), wording))
            .to_vec()
    }

    fn demonstration(&self, _: &Answer) -> Demonstration {
        let from = self.from;
        let to = self.to;
        let (index, count) = self.outcome();
        let log_of = |node| joined(if node == to { &self.log } else { &self.senders }, "");
        let clauses = [
            joined(NodeId::first(3).map(log_of), " "),
            format!("{from} leads term {}", self.term),
            format!("{from} commit {}", self.senders.len()),
            format!("{from} snapshot {}", self.index.max(self.compacted)),
            format!("{to} term {}", self.own_term),
            format!("{to} snapshot {}", self.compacted),
        ];
        let act = Act {
            text: wording!(
                "Afterwards, the snapshot of {node} ends at index {index}, and the length of its remaining log is {count}.",
                node = to,
                index = index,
                count = count
            ),
            lines: format!(
                "hand {to} InstallSnapshot from {from} {}\nexpect first = {} on {to} and last = {} on {to} and no property is violated",
                joined(self.fields(), " "),
                index + 1,
                index + count
            ),
        };
        Demonstration {
            start: clauses.join("; "),
            has_logs: true,
            acts: vec![act],
        }
    }
}

//! The explanation of a step, and the record of checks from which it is made.

use std::ops::RangeInclusive;

use glassraft_base::{BrokenRule, NodeId};
use glassraft_raft::RuleChanges;
use glassraft_run::{NodeFrame, RaftStep};
use glassraft_world::{MessageKind, Packet, Ruling, Setup, SystemKind};

use super::remark::{Entries, Remark};
use super::rule::Rule;

/// A sentence names the values of entries only if there are this few.
const MAX_NAMED_ENTRIES: u64 = 3;

/// Why a node did what it did in a step. The app replaces each [`Remark`] with its words.
#[derive(Clone, Debug, PartialEq)]
pub struct Reasoning<Text = Remark> {
    /// What the step begins with. It does not tell the outcome.
    pub title: Text,
    /// The checks in the order in which the node made them. Each rule occurs at most once.
    pub checks: Vec<Check>,
    /// The rule of the check that settled the outcome; `None` if the node made no check.
    pub deciding: Option<Rule>,
    /// The outcome with its reason.
    pub sentence: Text,
    pub note: Option<Note<Text>>,
    /// The changes that have had a say. If there are any, the only check names a changed rule, and nothing is claimed
    /// about the other rules.
    pub changed: RuleChanges,
}

/// A rule that a node has checked or carried out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Check {
    pub rule: Rule,
    /// Comparisons and changes under the paper's names: `log[5].term 2 ≠ prevLogTerm 4`. They are
    /// the same in every language.
    pub values: Vec<String>,
}

/// How a step differs from the paper.
#[derive(Clone, Debug, PartialEq)]
pub enum Note<Text = Remark> {
    /// The system works this way, and the paper does not.
    Departure(Text),
    /// Figure 2 lacks this, but the paper need not contradict it. The section that describes it follows, if there is one.
    Addition(Text, Option<&'static str>),
    /// The raft crate works this way, whereas the real system does not.
    OfCrate(Text),
    /// The user has told the node to break a rule.
    Broken(Text),
}

impl<Text> Reasoning<Text> {
    /// The same reasoning, with another form of each of its texts.
    pub fn map<Other>(self, convert: impl Fn(Text) -> Other) -> Reasoning<Other> {
        Reasoning {
            title: convert(self.title),
            checks: self.checks,
            deciding: self.deciding,
            sentence: convert(self.sentence),
            note: self.note.map(|note| match note {
                Note::Departure(text) => Note::Departure(convert(text)),
                Note::Addition(text, section) => Note::Addition(convert(text), section),
                Note::OfCrate(text) => Note::OfCrate(convert(text)),
                Note::Broken(text) => Note::Broken(convert(text)),
            }),
            changed: self.changed,
        }
    }

    /// The check of a rule, if the node has made it.
    #[must_use]
    pub fn check(&self, rule: Rule) -> Option<&Check> {
        self.checks.iter().find(|check| check.rule == rule)
    }
}

/// A step, and what has been found out about it so far.
pub(super) struct Walk<'a> {
    pub(super) step: &'a RaftStep,
    pub(super) setup: &'a Setup,
    pub(super) node: NodeId,
    pub(super) before: &'a NodeFrame,
    pub(super) after: &'a NodeFrame,
    pub(super) checks: Vec<Check>,
    pub(super) deciding: Option<Rule>,
    pub(super) note: Option<Note>,
}

impl<'a> Walk<'a> {
    pub(super) fn new(step: &'a RaftStep, setup: &'a Setup) -> Self {
        Self {
            step,
            setup,
            node: step.node,
            before: &step.before,
            after: &step.after,
            checks: Vec::new(),
            deciding: None,
            note: None,
        }
    }

    /// Records a check after which the node went on.
    pub(super) fn pass(&mut self, rule: Rule, values: impl IntoIterator<Item = String>) {
        let values = values.into_iter().collect();
        self.checks.push(Check { rule, values });
    }

    /// Records the check that settled the outcome.
    pub(super) fn decide(&mut self, rule: Rule, values: impl IntoIterator<Item = String>) {
        self.pass(rule, values);
        self.deciding = Some(rule);
    }

    /// Whether the node runs the paper's Raft, in which the departures of the raft crate are undone.
    pub(super) fn is_paper(&self) -> bool {
        self.setup.system == SystemKind::Raft
    }

    pub(super) fn has_ruled(&self, ruling: Ruling) -> bool {
        self.step.rulings.contains(&ruling)
    }

    /// Notes how the raft crate differs from the paper. A step has room for only one note, so the first stays unless a rule is broken.
    pub(super) fn departs(&mut self, how: Remark) {
        if !self.is_paper() {
            self.note.get_or_insert(Note::Departure(how));
        }
    }

    /// Notes what a node does beyond Figure 2.
    pub(super) fn adds(&mut self, what: Remark) {
        self.note.get_or_insert(Note::Addition(what, None));
    }

    /// Notes what a node does beyond Figure 2, and the section of the paper that describes it.
    pub(super) fn adds_from(&mut self, section: &'static str, what: Remark) {
        self.note.get_or_insert(Note::Addition(what, Some(section)));
    }

    pub(super) fn breaks(&mut self, how: Remark) {
        self.note = Some(Note::Broken(how));
    }

    /// Whether the node breaks a rule according to the options of the run, and to those that it was given later. The
    /// latter hold from a restart on, and a step does not show whether that has happened.
    pub(super) fn options_break(&self, rule: BrokenRule) -> [bool; 2] {
        let first = &self.setup.options;
        let latest = self.after.next_options.as_deref().unwrap_or(first);
        [first.breaks(rule), latest.breaks(rule)]
    }

    /// The first message of a kind that the step produced, whether or not it still waits for the disk.
    pub(super) fn produced(&self, kind: MessageKind) -> Option<&'a Packet> {
        let messages = self.step.sent.iter().chain(&self.step.waiting);
        let mut packets = messages.map(|message| &message.packet);
        packets.find(|packet| packet.kind == kind)
    }
}

/// Formats a change as `commitIndex 3 → 5`; `None` if the value has not changed.
pub(super) fn change(name: &str, before: u64, after: u64) -> Option<String> {
    (before != after).then(|| format!("{name} {before} → {after}"))
}

/// Formats a comparison with the sign that holds, as in `N 4 > commitIndex 3`.
#[must_use]
pub fn compare(left: (&str, u64), right: (&str, u64)) -> String {
    let sign = match left.1.cmp(&right.1) {
        std::cmp::Ordering::Less => '<',
        std::cmp::Ordering::Equal => '=',
        std::cmp::Ordering::Greater => '>',
    };
    format!("{} {} {sign} {} {}", left.0, left.1, right.0, right.1)
}

/// Formats a range of the log as `log[6–10]`.
pub(super) fn slice(indexes: &RangeInclusive<u64>) -> String {
    match (indexes.start(), indexes.end()) {
        (first, last) if first == last => format!("log[{first}]"),
        (first, last) => format!("log[{first}–{last}]"),
    }
}

/// Formats a set as `{n1, n2}`.
pub fn set<T: ToString>(items: impl IntoIterator<Item = T>) -> String {
    let texts: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    format!("{{{}}}", texts.join(", "))
}

/// A node's vote, with the paper's word for none.
pub(super) fn vote_of(vote: Option<NodeId>) -> String {
    vote.map_or_else(|| "null".to_owned(), |node| node.to_string())
}

/// The lists of voters of which a decision needs a majority, each with what stands before its values.
pub(super) fn electorates(node: &NodeFrame) -> Vec<(&'static str, &[NodeId])> {
    let configuration = &node.configuration;
    match &configuration.outgoing[..] {
        [] => vec![("", &configuration.voters)],
        old => vec![("C_old: ", old), ("C_new: ", &configuration.voters)],
    }
}

/// A range of entries that a sentence names only by their indexes.
pub(super) fn entries(indexes: &RangeInclusive<u64>) -> Entries {
    Entries {
        indexes: indexes.clone(),
        contents: Vec::new(),
    }
}

/// A range of entries in a node's log, with their contents if they are few.
pub(super) fn named_entries(node: &NodeFrame, indexes: &RangeInclusive<u64>) -> Entries {
    let are_few = indexes.end().saturating_sub(*indexes.start()) < MAX_NAMED_ENTRIES;
    let contents = are_few.then(|| {
        indexes
            .clone()
            .map(|index| node.entry(index).cloned())
            .collect()
    });
    Entries {
        indexes: indexes.clone(),
        contents: contents.flatten().unwrap_or_default(),
    }
}

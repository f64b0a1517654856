//! What conditions count: nodes in a state now, and what has happened.

use std::collections::VecDeque;
use std::fmt;

use crate::lab::arguments::{Arguments, LabError};
use glassraft_base::{NodeId, Role};
use glassraft_redis::RedisContents;
use glassraft_run::check::{Access, Chronicle, Item};
use glassraft_run::{Frame, NodeFrame, NodeState};
use glassraft_world::EventId;

use super::cluster::is_quiet;

/// The part of a run's past that counts.
#[derive(Clone, Copy, Debug)]
pub struct Past<'a> {
    pub chronicle: &'a Chronicle,
    /// The first event that counts.
    pub since: EventId,
}

impl Past<'_> {
    pub(super) fn crashes(self) -> Vec<NodeId> {
        self.nodes_of(&self.chronicle.crashes)
    }

    pub(super) fn winners(self) -> Vec<NodeId> {
        self.nodes_of(&self.chronicle.elections)
    }

    /// The number of appends that a node, or any, has rejected.
    pub(super) fn rejections(self, of: Option<NodeId>) -> usize {
        let nodes = self.nodes_of(&self.chronicle.rejections).into_iter();
        nodes
            .filter(|node| of.is_none_or(|wanted| wanted == *node))
            .count()
    }

    fn nodes_of(self, records: &VecDeque<(EventId, NodeId)>) -> Vec<NodeId> {
        let recent = records.iter().filter(|(event, _)| *event >= self.since);
        recent.map(|(_, node)| *node).collect()
    }
}

/// What a condition can count.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Counted {
    Nodes(Group),
    /// The crashes of one node, or of all.
    Crashes(Option<NodeId>),
    /// The elections that any node has won.
    Elections,
    /// The appends that one node, or any, has rejected because its log did not match.
    Rejections(Option<NodeId>),
    Accesses(AccessFilter),
}

/// The nodes that are in some state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Group {
    /// The nodes that are running, including paused ones.
    Running,
    /// The nodes that consider themselves the leader and are not paused.
    Leaders,
    Candidates,
    Voters,
    Learners,
}

const GROUPS: [(&str, Group); 5] = [
    ("running", Group::Running),
    ("leaders", Group::Leaders),
    ("candidates", Group::Candidates),
    ("voters", Group::Voters),
    ("learners", Group::Learners),
];

/// Some of the reads, or some of the writes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct AccessFilter {
    pub(super) fate: Option<Fate>,
    pub(super) is_write: bool,
    pub(super) value: Option<String>,
    pub(super) node: Option<NodeId>,
}

/// What became of a read or a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Fate {
    Ok,
    /// The request has succeeded in the part of the past that counts, even if it began earlier.
    Completed,
    /// The client got an error or no answer. A write may have happened all the same.
    Failed,
    /// A write was confirmed, nothing has replaced it, and no node has it or can still apply it.
    Lost,
    /// A read has returned a value that a confirmed write had replaced before.
    Old,
}

/// The names of the fates. A condition is printed with the first name of its fate.
const FATES: [(&str, Fate); 6] = [
    ("ok", Fate::Ok),
    ("completed", Fate::Completed),
    ("failed", Fate::Failed),
    ("lost", Fate::Lost),
    ("stale", Fate::Old),
    ("old", Fate::Old),
];

impl Counted {
    /// Parses what is counted. Returns `None`, and takes no argument, if the next one begins something else.
    pub(super) fn parse(args: &mut Arguments<'_>) -> Result<Option<Self>, LabError> {
        if let Some((_, group)) = GROUPS.iter().find(|(name, _)| args.take(name)) {
            return Ok(Some(Self::Nodes(*group)));
        }
        if args.take("crashes") {
            let node = args.take("of").then(|| args.node()).transpose()?;
            return Ok(Some(Self::Crashes(node)));
        }
        if args.take("rejections") {
            let node = args.take("of").then(|| args.node()).transpose()?;
            return Ok(Some(Self::Rejections(node)));
        }
        if args.take("elections") {
            return Ok(Some(Self::Elections));
        }
        Ok(AccessFilter::parse(args)?.map(Self::Accesses))
    }

    pub(super) fn is_about_past(&self) -> bool {
        !matches!(self, Self::Nodes(_))
    }

    pub(super) fn count(&self, frame: &Frame, past: Past<'_>) -> usize {
        match self {
            Self::Nodes(group) => group.nodes(frame).len(),
            Self::Crashes(None) => past.crashes().len(),
            Self::Crashes(Some(node)) => past.crashes().iter().filter(|of| *of == node).count(),
            Self::Elections => past.winners().len(),
            Self::Rejections(node) => past.rejections(*node),
            Self::Accesses(filter) => filter.matching(frame, past).len(),
        }
    }
}

impl Group {
    pub(super) fn nodes(self, frame: &Frame) -> Vec<NodeId> {
        let all = frame.nodes.iter();
        let select = |is_wanted: fn(&NodeFrame) -> bool| {
            let wanted = all.clone().filter(|node| is_wanted(node));
            wanted.map(|node| node.node).collect()
        };
        let best_informed = frame
            .leader()
            .or_else(|| all.clone().max_by_key(|node| node.applied));
        let members = best_informed.map(|node| &node.configuration);
        match self {
            Self::Running => select(|node| node.role().is_some()),
            Self::Leaders => select(|node| node.state == NodeState::Up(Role::Leader)),
            Self::Candidates => select(|node| node.state == NodeState::Up(Role::Candidate)),
            Self::Voters => members.map_or_else(Vec::new, |known| known.voters.clone()),
            Self::Learners => members.map_or_else(Vec::new, |known| known.learners.clone()),
        }
    }
}

impl AccessFilter {
    /// `[ok|completed|failed|lost|stale] writes|reads [of VALUE] [at NODE]`.
    fn parse(args: &mut Arguments<'_>) -> Result<Option<Self>, LabError> {
        let named = FATES.iter().find(|(name, _)| args.take(name));
        let fate = named.map(|(_, fate)| *fate);
        let is_write = match (fate, args.peek()) {
            (
                None | Some(Fate::Ok | Fate::Completed | Fate::Failed | Fate::Lost),
                Some("writes"),
            ) => true,
            (None | Some(Fate::Ok | Fate::Completed | Fate::Failed | Fate::Old), Some("reads")) => {
                false
            }
            (None, _) => return Ok(None),
            (Some(Fate::Lost), _) => return Err(args.expected("`writes', as in `lost writes > 0'")),
            (Some(Fate::Old), _) => return Err(args.expected("`reads', as in `stale reads > 0'")),
            (Some(_), _) => return Err(args.expected("`writes' or `reads'")),
        };
        args.next();
        let value = args.take("of").then(|| args.word("a value")).transpose()?;
        Ok(Some(Self {
            fate,
            is_write,
            value: value.map(str::to_owned),
            node: args.take("at").then(|| args.node()).transpose()?,
        }))
    }

    /// The reads or writes that match, whatever became of them. The oldest is first.
    pub(super) fn attempts<'a>(&self, past: Past<'a>) -> impl Iterator<Item = &'a Access> {
        self.overlapping(past).filter(move |access| {
            access.started >= past.since || self.fate == Some(Fate::Completed)
        })
    }

    /// The reads or writes that match, including those that were already pending at the first event that counts.
    pub(super) fn overlapping<'a>(&self, past: Past<'a>) -> impl Iterator<Item = &'a Access> {
        past.chronicle.accesses.iter().filter(move |access| {
            access.end.is_none_or(|(end, _)| end >= past.since)
                && access.is_write == self.is_write
                && self.node.is_none_or(|node| node == access.node)
                && self
                    .value
                    .as_ref()
                    .is_none_or(|wanted| access.values().any(|value| value == wanted))
        })
    }

    pub(super) fn matching<'a>(&self, frame: &Frame, past: Past<'a>) -> Vec<&'a Access> {
        let has_fate = |access: &&Access| match self.fate {
            None => true,
            Some(Fate::Ok | Fate::Completed) => access.is_ok(),
            Some(Fate::Failed) => access.has_failed(),
            Some(Fate::Lost) => access
                .items()
                .any(|item| absence(access, item, frame, past.chronicle) == Some(Absence::Lost)),
            Some(Fate::Old) => access.is_old,
        };
        self.attempts(past).filter(has_fate).collect()
    }
}

/// Why no node has the value of an acknowledged write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Absence {
    Lost,
    MaybeReplaced,
    MaybeExpired,
}

/// Why no node has the value of a write; `None` if the value is unknown or unacknowledged, or if a node has it or can get it.
pub(super) fn absence(
    write: &Access,
    item: &Item,
    frame: &Frame,
    chronicle: &Chronicle,
) -> Option<Absence> {
    let key = item.key.as_ref()?;
    let value = item.value.as_ref()?;
    // A node that is down can bring the value back.
    let lacks_it = |node: &NodeFrame| match node.state {
        NodeState::Down => false,
        _ => node.value(key).as_deref() != Some(value.as_bytes()),
    };
    // Redis has no log from which the write could still be applied.
    let is_redis = |node: &NodeFrame| {
        let contents = node.contents.as_ref();
        contents.is_some_and(|held| held.get::<RedisContents>().is_some())
    };
    // A node can report its new contents after its response, within the same step.
    let is_absent = write.is_ok()
        && write.ended_at.is_some_and(|end| end < frame.at)
        && frame.nodes.iter().all(|node| lacks_it(node));
    if !is_absent {
        None
    } else if chronicle.rivals(write, key).next().is_some() {
        Some(Absence::MaybeReplaced)
    } else if chronicle.may_have_expired(write, key, frame.at) {
        Some(Absence::MaybeExpired)
    } else {
        (frame.nodes.iter().all(|node| is_redis(node)) || is_quiet(frame)).then_some(Absence::Lost)
    }
}

/// Prints what is counted as it is typed.
impl fmt::Display for Counted {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Nodes(group) => {
                let named = GROUPS.iter().find(|(_, known)| known == group);
                f.write_str(named.map_or("", |(name, _)| name))
            }
            Self::Crashes(None) => f.write_str("crashes"),
            Self::Crashes(Some(node)) => write!(f, "crashes of {node}"),
            Self::Elections => f.write_str("elections"),
            Self::Rejections(None) => f.write_str("rejections"),
            Self::Rejections(Some(node)) => write!(f, "rejections of {node}"),
            Self::Accesses(filter) => {
                if let Some((name, _)) = FATES.iter().find(|(_, fate)| Some(*fate) == filter.fate) {
                    write!(f, "{name} ")?;
                }
                f.write_str(if filter.is_write { "writes" } else { "reads" })?;
                if let Some(value) = &filter.value {
                    write!(f, " of {value}")?;
                }
                filter.node.map_or(Ok(()), |node| write!(f, " at {node}"))
            }
        }
    }
}

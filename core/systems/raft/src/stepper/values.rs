//! A node, its inputs and its messages as plain values, which a search can compare, copy and rename.

use glassraft_base::{NodeId, Role};
use glassraft_world::orders::Request;

use super::entries::{EntryId, Members, NodeSet, SnapshotId};
use crate::changes::Leftovers;
use crate::rpc::Body;

/// A node whose disk has synced.
///
/// Two nodes with equal states must react alike to all further inputs, so whatever a node learns to remember belongs here.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct NodeState {
    /// The node's name.
    pub node: NodeId,
    /// The node's entries, from index 1, including those that it has discarded after a snapshot.
    pub log: Vec<EntryId>,
    /// The node's currentTerm.
    pub term: u64,
    /// The node's votedFor.
    pub vote: Option<NodeId>,
    /// The node's role; `None` while it is down.
    pub role: Option<Role>,
    /// The node's commitIndex.
    pub commit: u64,
    /// The node's lastApplied.
    pub applied: u64,
    /// If the node leads, its nextIndex and matchIndex for each node, by [`NodeId::index`].
    pub progress: Vec<(u64, u64)>,
    /// If the node is a candidate, the nodes whose votes it has counted, in ascending order.
    pub voters: Vec<NodeId>,
    /// The configuration that the node uses; `None` while it is down.
    pub members: Option<Members>,
    /// The configurations that the node remembers, each with its index. With a changed rule, they can differ from those in its log.
    pub configurations: Vec<(u64, Members)>,
    /// The node's snapshot.
    pub snapshot: Option<Box<SnapshotId>>,
    /// The index before the first entry that the node still has, and the term that it remembers for that index.
    pub discarded: (u64, u64),
    /// What the node remembers only because of a changed rule.
    pub leftovers: Leftovers,
}

impl NodeState {
    /// The terms of the node's entries.
    #[must_use]
    pub fn terms(&self) -> Vec<u64> {
        self.log.iter().map(|entry| entry.term).collect()
    }

    /// The index of the node's last entry.
    #[must_use]
    #[inline]
    pub fn last_index(&self) -> u64 {
        self.log.len() as u64
    }

    /// The last index in the node's snapshot; 0 if it has none.
    #[must_use]
    pub fn snapshot_index(&self) -> u64 {
        self.snapshot.as_deref().map_or(0, SnapshotId::index)
    }

    /// The entries from which the node's state machine is built. With a changed rule, its log can contradict its snapshot.
    pub fn history(&self) -> impl Iterator<Item = EntryId> {
        let covered = self
            .snapshot
            .as_ref()
            .map_or(&[][..], |snapshot| &snapshot.entries);
        covered
            .iter()
            .chain(self.log.iter().skip(covered.len()))
            .copied()
    }

    /// Whether the node takes itself for the leader.
    #[must_use]
    #[inline]
    pub fn leads(&self) -> bool {
        matches!(self.role, Some(Role::Leader))
    }

    /// This state with other names for the nodes: each gets the one at its index in `names`.
    #[must_use]
    pub fn renamed(&self, names: &[NodeId]) -> Self {
        let mut renamed = self.clone();
        let named = renamed.voters.iter_mut().chain(&mut renamed.vote);
        for node in named.chain([&mut renamed.node]) {
            *node = names[node.index()];
        }
        renamed.voters.sort_unstable();
        renamed.leftovers = self.leftovers.renamed(names);
        renamed.members = self.members.map(|members| members.renamed(names));
        for (_, members) in &mut renamed.configurations {
            *members = members.renamed(names);
        }
        for entry in &mut renamed.log {
            entry.rename(names);
        }
        if let Some(snapshot) = &mut renamed.snapshot {
            snapshot.rename(names);
        }
        for (name, progress) in names.iter().zip(&self.progress) {
            renamed.progress[name.index()] = *progress;
        }
        renamed
    }
}

/// A message with its sender and its receiver.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Envelope {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The sender's term.
    pub term: u64,
    pub(super) body: Body<EntryId, SnapshotId>,
}

impl Envelope {
    /// Whether the message answers a request.
    #[must_use]
    pub fn is_reply(&self) -> bool {
        match self.body {
            Body::RequestVote { .. } | Body::AppendEntries { .. } | Body::InstallSnapshot(_) => {
                false
            }
            Body::Vote { .. }
            | Body::Accepted { .. }
            | Body::Rejected { .. }
            | Body::Installed { .. } => true,
        }
    }

    /// The snapshot, if the message is an InstallSnapshot.
    #[must_use]
    pub fn snapshot(&self) -> Option<&SnapshotId> {
        match &self.body {
            Body::InstallSnapshot(snapshot) => Some(snapshot),
            _ => None,
        }
    }

    /// An AppendEntries with the entries of a log after the first `skipped`, from the leader that created the last of them.
    #[must_use]
    pub fn with_entries(from: NodeId, to: NodeId, log: &[EntryId], skipped: usize) -> Self {
        let last_term = |entries: &[EntryId]| entries.last().map_or(0, |entry| entry.term);
        Self {
            from,
            to,
            term: last_term(log),
            body: Body::AppendEntries {
                prev_log_index: skipped as u64,
                prev_log_term: last_term(&log[..skipped]),
                entries: log[skipped..].to_vec(),
                leader_commit: 0,
            },
        }
    }

    /// The fields of the message, if it is an AppendEntries.
    #[must_use]
    pub fn append_entries(&self) -> Option<Request> {
        match self.body {
            Body::AppendEntries {
                prev_log_index,
                prev_log_term,
                ref entries,
                leader_commit,
            } => Some(Request::AppendEntries {
                term: self.term,
                prev_log_index,
                prev_log_term,
                entries: entries.iter().map(|entry| entry.term).collect(),
                leader_commit,
            }),
            _ => None,
        }
    }

    /// This message with other names for the nodes, as in [`NodeState::renamed`].
    #[must_use]
    pub fn renamed(&self, names: &[NodeId]) -> Self {
        let mut body = self.body.clone();
        match &mut body {
            Body::AppendEntries { entries, .. } => {
                entries.iter_mut().for_each(|entry| entry.rename(names));
            }
            Body::InstallSnapshot(snapshot) => snapshot.rename(names),
            _ => {}
        }
        Self {
            from: names[self.from.index()],
            to: names[self.to.index()],
            term: self.term,
            body,
        }
    }
}

/// Something that happens to a node.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Input {
    /// The node times out as often as it takes to reach this term. Only its last requests are sent.
    Stand(u64),
    /// As the leader, the node appends an entry.
    Propose,
    /// As the leader, the node appends an entry with another command than [`Self::Propose`] would. This is not among its moves, because it
    /// matters only if a term has two leaders.
    ProposeRival,
    /// As the leader, the node sends a follower one AppendEntries, with the entries up to this index.
    Replicate(NodeId, u64),
    /// The node crashes, unless it is down already, and starts again.
    Restart,
    /// A message arrives.
    Receive(Envelope),
    /// A message arrives, but the node crashes before its disk has synced, or between the two writes for a snapshot. It
    /// then starts again.
    ReceiveAndRestart(Envelope),
    /// As the leader, the node begins a change to these members by joint consensus.
    Reconfigure(NodeSet),
    /// As the leader, the node adds a single server.
    AddMember(NodeId),
    /// As the leader, the node removes a single server.
    RemoveMember(NodeId),
    /// The node takes a snapshot through this index.
    Snapshot(u64),
    /// The node takes a snapshot through this index, crashes between saving it and shortening its log, and starts again.
    SnapshotAndRestart(u64),
}

impl Input {
    /// The message that arrives.
    #[must_use]
    pub fn envelope(&self) -> Option<&Envelope> {
        match self {
            Self::Receive(message) | Self::ReceiveAndRestart(message) => Some(message),
            _ => None,
        }
    }

    /// This input with other names for the nodes, as in [`NodeState::renamed`].
    #[must_use]
    pub fn renamed(&self, names: &[NodeId]) -> Self {
        match self {
            Self::Stand(_)
            | Self::Propose
            | Self::ProposeRival
            | Self::Restart
            | Self::Snapshot(_)
            | Self::SnapshotAndRestart(_) => self.clone(),
            Self::Reconfigure(voters) => Self::Reconfigure(voters.renamed(names)),
            Self::AddMember(node) => Self::AddMember(names[node.index()]),
            Self::RemoveMember(node) => Self::RemoveMember(names[node.index()]),
            Self::Replicate(to, through) => Self::Replicate(names[to.index()], *through),
            Self::Receive(message) => Self::Receive(message.renamed(names)),
            Self::ReceiveAndRestart(message) => Self::ReceiveAndRestart(message.renamed(names)),
        }
    }
}

/// What a node has made of an input.
#[derive(Clone, Debug)]
pub struct Reaction {
    /// The node's state after the input.
    pub state: NodeState,
    /// If the node has crashed or halted, its state just before that.
    pub before_crash: Option<NodeState>,
    /// The messages that the node has sent.
    pub sent: Vec<Envelope>,
    /// Whether the node has written to its disk without making a message wait for that.
    pub has_unawaited_write: bool,
    /// Whether a crash in the middle of the reaction can have another effect than one before or after it.
    pub can_be_interrupted: bool,
}

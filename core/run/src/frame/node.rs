//! The state of one node, folded from its events.

use std::borrow::Cow;
use std::rc::Rc;

use glassraft_base::etcd_api::RestoreConfig;
use glassraft_base::kubernetes;
use glassraft_base::{Configuration, Contents, HaltReason, Micros, NodeId, NodeOptions, Role};
use glassraft_maelstrom::Report;
use glassraft_raft::RaftContents;
use glassraft_redis::RedisContents;
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{
    Action, ClockChange, DiskChange, DurableState, DurationRange, NodeEvent, RestoredState,
};
use serde::{Deserialize, Serialize};

use super::shared_keyspace::apply_all;
use super::{Keyspace, LeaseTimers, SharedKeyspace, SharedLog};

/// Whether a node is running.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum NodeState {
    /// The node is running in this role.
    Up(Role),
    /// The node has this role, but its process is paused.
    Paused(Role),
    /// The node has crashed or halted, or was never started.
    Down,
    /// The node was removed from the cluster. It will not start again.
    Removed,
}

impl NodeState {
    /// The role of a running node, or else the state.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Up(role) => role.name(),
            Self::Paused(_) => "paused",
            Self::Down => "down",
            Self::Removed => "removed",
        }
    }
}

/// A running election timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ElectionTimer {
    /// When the timer was last reset.
    pub reset_at: Micros,
    /// When the timer expires unless it is reset.
    pub expires_at: Micros,
}

impl ElectionTimer {
    /// The time from the last reset to expiry.
    #[must_use]
    pub fn duration(&self) -> Micros {
        self.expires_at.saturating_sub(self.reset_at)
    }

    /// The elapsed fraction of the duration at `now`, from 0 to 1.
    #[must_use]
    pub fn progress(&self, now: Micros) -> f64 {
        let duration = self.duration().max(1);
        let elapsed = now.saturating_sub(self.reset_at).min(duration);
        elapsed as f64 / duration as f64
    }
}

/// The settings of a node's machine that a user changed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Machine {
    /// Whether the disk is full.
    pub disk_full: bool,
    /// Whether the disk reports writes as synced that are not.
    pub disk_lies: bool,
    /// The duration of a sync; `None` as in the setup.
    pub sync_latency: Option<DurationRange>,
    /// How much faster than virtual time the clock runs, in parts per million.
    pub clock_ppm: i32,
}

/// The state of one node.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeFrame {
    pub node: NodeId,
    /// Whether the node is running, and its role.
    pub state: NodeState,
    /// The current term.
    pub term: u64,
    /// The candidate that got the node's vote in this term.
    pub vote: Option<NodeId>,
    /// For a candidate, the voters whose votes or pre-votes it has received, itself first.
    pub votes: Vec<NodeId>,
    /// The leader that the node knows.
    pub leader: Option<NodeId>,
    /// The commit index.
    pub commit: u64,
    /// The index of the last applied entry.
    pub applied: u64,
    /// The index of the last entry on the disk.
    pub synced: u64,
    /// The index of the first entry that is not compacted. The log may be empty.
    pub first_index: u64,
    /// The log. The entry at `first_index` comes first.
    pub log: SharedLog,
    /// The last index covered by the newest snapshot; 0 if there is none.
    pub snapshot_index: u64,
    /// The configuration of the cluster that the node uses.
    pub configuration: Rc<Configuration>,
    /// The election timer; `None` for leaders, learners and nodes that are down.
    pub election_timer: Option<ElectionTimer>,
    /// The revision of the catalog; 0 if the catalog of a real member is unknown.
    pub revision: i64,
    /// The keys in the catalog. While the node is down, this is what its disk has.
    pub keyspace: SharedKeyspace,
    /// Whether the disk has a database, with which the node will start.
    pub has_database: bool,
    /// Whether the node runs and does not serve clients yet.
    pub is_starting: bool,
    /// The lease timers; empty unless the node is the leader.
    pub lease_timers: LeaseTimers,
    /// What the program holds; `None` for etcd's members, whose keys are above.
    pub contents: Option<Contents>,
    /// The changed settings of the machine.
    pub machine: Machine,
    /// The options from the next start on, if a user changed them.
    pub next_options: Option<Rc<NodeOptions>>,
}

impl NodeFrame {
    pub(super) fn new(node: NodeId) -> Self {
        Self {
            node,
            state: NodeState::Down,
            term: 0,
            vote: None,
            votes: Vec::new(),
            leader: None,
            commit: 0,
            applied: 0,
            synced: 0,
            first_index: 1,
            log: SharedLog::default(),
            snapshot_index: 0,
            configuration: Rc::default(),
            election_timer: None,
            revision: 1,
            keyspace: SharedKeyspace::default(),
            has_database: false,
            is_starting: false,
            lease_timers: LeaseTimers::default(),
            contents: None,
            machine: Machine::default(),
            next_options: None,
        }
    }

    /// The role; `None` while the node is down.
    #[must_use]
    pub fn role(&self) -> Option<Role> {
        match self.state {
            NodeState::Up(role) | NodeState::Paused(role) => Some(role),
            NodeState::Down | NodeState::Removed => None,
        }
    }

    /// The index of the last entry in the log; 0 if the log has always been empty.
    #[must_use]
    pub fn last_index(&self) -> u64 {
        self.first_index - 1 + self.log.len() as u64
    }

    /// The entry at an index.
    #[must_use]
    pub fn entry(&self, index: u64) -> Option<&LogEntry> {
        self.log
            .get(usize::try_from(index.checked_sub(self.first_index)?).ok()?)
    }

    /// The value of a key on this node; `None` if the node is down or does not have the key.
    #[must_use]
    pub fn value(&self, key: &str) -> Option<Cow<'_, [u8]>> {
        self.role()?;
        self.held(key.as_bytes())
    }

    pub(super) fn apply(&mut self, now: Micros, event: &NodeEvent) {
        match event {
            NodeEvent::Started { term, vote, commit } => {
                self.state = NodeState::Up(Role::Follower);
                self.term = *term;
                self.vote = *vote;
                self.leader = None;
                self.commit = *commit;
                if !self.has_database {
                    self.applied = 0;
                    self.revision = 1;
                    self.keyspace = SharedKeyspace::default();
                }
                self.lease_timers.clear();
                // A student's program has reported nothing yet.
                let contents = self.contents.take();
                self.contents = contents.filter(|known| known.get::<Report>().is_none());
            }
            NodeEvent::Crashed(durable) => self.crash(durable),
            NodeEvent::TimedOut(_)
            | NodeEvent::Logged(_)
            | NodeEvent::Heard(_)
            | NodeEvent::Service(_) => {}
            NodeEvent::TimerReset { expires_at } => {
                self.election_timer = Some(ElectionTimer {
                    reset_at: now,
                    expires_at: *expires_at,
                });
            }
            NodeEvent::Became { role, term, leader } => self.become_role(*role, *term, *leader),
            NodeEvent::Voted { candidate, .. } => self.vote = Some(*candidate),
            NodeEvent::Appended { entries } => {
                if let Some(first) = entries.first() {
                    self.log.replace(first.index(), entries);
                    self.synced = self.synced.min(first.index() - 1);
                }
            }
            NodeEvent::Synced { through } => self.synced = *through,
            NodeEvent::Committed { index } => self.commit = *index,
            NodeEvent::Applied { index, changes } => {
                self.applied = *index;
                if let Some(newest) = changes.last() {
                    self.revision = newest.kv.mod_revision;
                    self.keyspace.change(changes);
                }
            }
            NodeEvent::LeasesTimed { deadlines } => self.lease_timers.update(now, deadlines),
            NodeEvent::Configured { configuration } => {
                self.set_configuration(Rc::clone(configuration));
            }
            NodeEvent::Compacted { snapshot, first } => {
                self.snapshot_index = *snapshot;
                self.compact_log(*first);
            }
            NodeEvent::Restored(restored) => self.restore(restored),
            NodeEvent::LogReset { before } => {
                self.reset_log(*before);
                self.applied = *before;
            }
            NodeEvent::ServesClients(serves) => self.is_starting = !serves,
            NodeEvent::Updated(contents) => {
                self.contents = Some(contents.clone());
                if contents.get().is_some_and(RaftContents::has_cleared_vote) {
                    self.vote = None;
                }
                // A running server of Redis has executed its whole log, including what it has loaded from its disk.
                let redis = contents.get::<RedisContents>();
                if redis.is_some_and(|own| own.server.is_some()) {
                    self.commit = self.commit.max(self.last_index());
                }
            }
            NodeEvent::Halted { reason } => {
                self.state = match reason {
                    HaltReason::Removed => NodeState::Removed,
                    HaltReason::DiskFull | HaltReason::LogLost => NodeState::Down,
                };
                self.leader = None;
                self.election_timer = None;
            }
        }
    }

    /// Applies the effects of an action for which the node emits no event.
    pub(super) fn apply_action(&mut self, action: &Action) {
        match action {
            Action::Pause { .. } => {
                if let NodeState::Up(role) = self.state {
                    self.state = NodeState::Paused(role);
                }
            }
            Action::Resume { .. } => {
                if let NodeState::Paused(role) = self.state {
                    self.state = NodeState::Up(role);
                }
            }
            Action::Disk { change, .. } => match *change {
                DiskChange::Sync(latency) => self.machine.sync_latency = Some(latency),
                DiskChange::Full(full) => self.machine.disk_full = full,
                DiskChange::Lies(lies) => self.machine.disk_lies = lies,
            },
            Action::Clock { change, .. } => match *change {
                ClockChange::Rate(ppm) => self.machine.clock_ppm = ppm,
                ClockChange::Jump(_) => {}
            },
            Action::Options { options, .. } => {
                self.next_options = Some(Rc::new((**options).clone()));
            }
            _ => {}
        }
    }

    pub(super) fn wipe(&mut self) {
        *self = Self {
            machine: self.machine,
            next_options: self.next_options.take(),
            ..Self::new(self.node)
        };
    }

    /// Fills the empty disk with the initial data of a member of a restored cluster.
    pub(super) fn bootstrap(&mut self, config: &RestoreConfig) {
        let index = config.index();
        self.term = RestoreConfig::TERM;
        self.vote = config.vote();
        self.commit = index;
        self.snapshot_index = index;
        self.synced = index;
        self.reset_log(index);
    }

    /// Whether kube-apiserver keeps its objects in this catalog.
    #[must_use]
    pub fn has_kubernetes(&self) -> bool {
        self.keyspace.get(kubernetes::DEFAULT_NAMESPACE).is_some()
    }

    /// Whether a student's program has said which role its node has.
    #[must_use]
    pub fn reports_role(&self) -> bool {
        let report = self.contents.as_ref().and_then(Contents::get::<Report>);
        self.term > 0 || report.is_some_and(|report| report.raft_role().is_some())
    }

    /// Whether a student's program reports, but not how many entries are committed.
    #[must_use]
    pub fn lacks_commit(&self) -> bool {
        let report = self.contents.as_ref().and_then(Contents::get::<Report>);
        self.commit == 0 && report.is_some_and(|report| report.commit.is_none())
    }

    /// Whether the node is down and has no data.
    #[must_use]
    pub fn has_empty_disk(&self) -> bool {
        self.state == NodeState::Down && self.term == 0 && self.last_index() == 0
    }

    /// Empties the log. The next entry will have the index `before + 1`.
    fn reset_log(&mut self, before: u64) {
        self.log.reset(before);
        self.first_index = before + 1;
    }

    fn compact_log(&mut self, first: u64) {
        self.log.drop_before(first);
        self.first_index = self.first_index.max(first);
    }

    fn restore(&mut self, restored: &RestoredState) {
        self.snapshot_index = restored.index;
        // After a restart, the snapshot and the log on the disk belong together. A snapshot from
        // the leader replaces the log, because the two do not agree.
        let continues = self.first_index == restored.index + 1;
        let agrees = self.entry(restored.index).map(LogEntry::term) == Some(restored.term);
        if !continues && !agrees {
            self.reset_log(restored.index);
            self.synced = 0;
        }
        self.commit = self.commit.max(restored.index);
        self.load_state(restored);
    }

    fn load_state(&mut self, restored: &RestoredState) {
        self.applied = restored.index;
        self.set_configuration(Rc::new(restored.configuration.clone()));
        self.revision = restored.revision;
        let mut keyspace = Keyspace::new();
        apply_all(&mut keyspace, &restored.versions);
        self.keyspace = SharedKeyspace::from(keyspace);
    }

    fn set_configuration(&mut self, configuration: Rc<Configuration>) {
        let is_voter = configuration.voters.contains(&self.node)
            || configuration.outgoing.contains(&self.node);
        if !is_voter {
            self.election_timer = None;
        }
        self.configuration = configuration;
    }

    /// Goes back to the state on the disk.
    fn crash(&mut self, durable: &DurableState) {
        self.term = durable.term;
        self.vote = durable.vote;
        self.commit = durable.commit;
        if durable.from < self.first_index {
            // A compaction was not synced: `restored` has the whole log. Or a server of Redis has loaded older data.
            self.reset_log(durable.from.saturating_sub(1));
        }
        // A snapshot may have been synced before the node learned of it.
        self.compact_log(durable.first);
        self.snapshot_index = durable.snapshot;
        self.log.replace(durable.from, &durable.restored);
        self.synced = self.last_index();
        self.has_database = durable.database.is_some();
        if let Some(database) = &durable.database
            && database.index != self.applied
        {
            self.load_state(database);
        }
        if self.state != NodeState::Removed {
            self.state = NodeState::Down;
        }
        self.leader = None;
        self.votes.clear();
        self.election_timer = None;
        self.lease_timers.clear();
        self.is_starting = false;
    }

    fn become_role(&mut self, role: Role, term: u64, leader: Option<NodeId>) {
        self.state = match self.state {
            // What a student's program printed before its pause can arrive later.
            NodeState::Paused(_) => NodeState::Paused(role),
            _ => NodeState::Up(role),
        };
        if term != self.term {
            self.vote = None;
        }
        self.term = term;
        self.leader = leader;
        match role {
            Role::Candidate | Role::PreCandidate => self.votes = vec![self.node],
            Role::Follower => self.votes.clear(),
            Role::Leader => {}
        }
        if role == Role::Leader {
            self.election_timer = None;
        } else {
            self.lease_timers.clear();
        }
    }
}

//! The current leader, and how long the cluster was without one.

use std::ops::RangeInclusive;
use std::rc::Rc;

use glassraft_base::{Configuration, Micros, NodeId};
use glassraft_reasons::working_in;
use glassraft_run::{Frame, NodeFrame};
use glassraft_world::SystemKind;

use super::finding::Finding;
use crate::fact::is_configuration;
use crate::narration::Subject;

/// The longest log whose writes are listed.
const MAX_LISTED: u64 = 64;

/// The working leader of a cluster, and how it came to be one.
#[derive(Clone, Debug, Default)]
pub(super) struct Leadership {
    pub(super) system: SystemKind,
    /// The working leader, with its term.
    pub(super) present: Option<(NodeId, u64)>,
    /// The term of the latest leader, even if it no longer works.
    pub(super) last_term: u64,
    /// When the last leader ceased to work, and when the present one began.
    lost_at: Micros,
    pub(super) gained_at: Micros,
    /// The highest commit index so far, and what it was when the last leader ceased to work.
    commit: u64,
    inherited: u64,
    /// The members as the last working leader knew them.
    pub(super) members: Option<Rc<Configuration>>,
}

impl Leadership {
    pub(super) fn new(system: SystemKind) -> Self {
        Self {
            system,
            ..Self::default()
        }
    }

    pub(super) fn working<'a>(&self, frame: &'a Frame) -> Option<&'a NodeFrame> {
        working_in(self.system, frame)
    }

    pub(super) fn has_changed(&self, frame: &Frame) -> bool {
        self.present != self.working(frame).map(|own| (own.node, own.term))
    }

    /// Looks at the end of a step.
    pub(super) fn update(&mut self, frame: &Frame) {
        let leader = self.working(frame);
        self.last_term = leader.map_or(self.last_term, |own| own.term);
        self.commit = self.commit.max(frame.max_commit());
        let is_changing = |own: &NodeFrame| {
            own.newest_entries()
                .take_while(|entry| entry.index() > self.commit)
                .any(is_configuration)
        };
        if let Some(own) = leader.filter(|own| !is_changing(own)) {
            self.members = Some(Rc::clone(&own.configuration));
        }
        let former = std::mem::replace(&mut self.present, leader.map(|own| (own.node, own.term)));
        if former == self.present {
            return;
        }
        if former.is_some() {
            self.lost_at = frame.at;
            self.inherited = self.commit;
        }
        self.gained_at = frame.at;
    }

    pub(super) fn takeover(&self, leader: NodeId) -> Finding {
        Finding::TookOver {
            leader,
            gap_us: self.gained_at - self.lost_at,
        }
    }

    /// The finding that the new leader has the committed writes; `None` if no write was committed before it took over.
    pub(super) fn survivors(&self, leader: &NodeFrame) -> Option<Finding> {
        if leader.first_index > 1 || self.inherited > MAX_LISTED {
            return Some(Finding::Survived(Vec::new()));
        }
        let mut writes = Vec::from_iter(self.writes(leader, 1..=self.inherited));
        writes.first()?;
        let lasting_deletion = writes.iter().rfind(|subject| {
            subject.is_deletion()
                && subject
                    .written_key()
                    .is_some_and(|key| leader.held(key).is_none())
        });
        if let Some(deletion) = lasting_deletion {
            return Some(Finding::DeletionSurvived(deletion.clone()));
        }
        // A client may have sent the same write twice.
        let has_repetition =
            (1..writes.len()).any(|place| writes[..place].contains(&writes[place]));
        // With a later write, no number is right: that write is committed too, but it may not have existed at the change of leader.
        let later = self.inherited + 1..=self.commit;
        let has_later = self.writes(leader, later).next().is_some();
        if has_repetition || has_later || writes.iter().any(Subject::is_deletion) {
            writes.clear();
        }
        Some(Finding::Survived(writes))
    }

    /// The writes among these entries of a node's log.
    fn writes(
        &self,
        node: &NodeFrame,
        indexes: RangeInclusive<u64>,
    ) -> impl Iterator<Item = Subject> {
        indexes
            .filter_map(|index| node.entry(index))
            .filter(|entry| entry.read_key().is_none() && !is_configuration(entry))
            .map(Subject::of_entry)
            .filter(|subject| {
                subject.written_key().is_some()
                    || self.system == SystemKind::Raft && matches!(subject, Subject::Command(_))
            })
    }
}

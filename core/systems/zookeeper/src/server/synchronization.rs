//! How a leader brings a follower up to date: with the changes that it lacks, without those that it alone
//! has, or with everything.

use std::rc::Rc;

use crate::effects::Effects;
use crate::ids::Zxid;
use crate::message::{Body, Start, Synchronization};
use glassraft_base::NodeId;

use super::state::{Phase, Progress, Server};

/// How many of the last changes a leader keeps in memory (`commitLogCount`).
const RECENT: u64 = 500;

impl Server {
    /// Sends a follower what it lacks, and the proposals that are under way.
    pub(super) fn synchronize(&mut self, node: NodeId, effects: &mut Effects) {
        let Phase::Leading(leading) = &mut self.phase else {
            return;
        };
        let Some(learner) = leading.learners.get_mut(&node) else {
            return;
        };
        let Progress::Accepted(has) = learner.progress else {
            return;
        };
        learner.progress = Progress::Synchronizing;
        let connection = learner.connection;
        let epoch = leading.epoch;
        let proposals = leading.outstanding.iter();
        let outstanding: Vec<_> = proposals
            .map(|proposal| Rc::clone(&proposal.change))
            .collect();
        let (start, after) = self.choose_start(node, has, effects);
        let committed = self
            .storage
            .files
            .after(after)
            .take_while(|change| change.zxid <= self.tree.zxid);
        let sync = Synchronization {
            changes: committed.cloned().collect(),
            zxid: self.tree.zxid,
            epoch,
            start,
        };
        match sync.start {
            Start::Snap(_) => self.statistics.snapshots += 1,
            Start::Diff | Start::Trunc(_) => self.statistics.diffs += 1,
        }
        effects.log(format!(
            "LearnerHandler: Sending NEWLEADER message to {}",
            node.number()
        ));
        effects.send(node, connection, Body::Synchronize(Box::new(sync)));
        for change in outstanding {
            effects.send(node, connection, Body::Proposal(change));
        }
    }

    /// Decides what a follower with this last change gets, and after which index its changes begin.
    fn choose_start(&self, node: NodeId, has: Zxid, effects: &mut Effects) -> (Start, u64) {
        let files = &self.storage.files;
        let own = self.tree.zxid;
        let last = self.tree.changes;
        let zxid_at = |index: u64| files.change(index).map(|change| change.zxid);
        let first = last.saturating_sub(RECENT).max(files.snapshot.changes + 1);
        let newest = zxid_at(last);
        let oldest = zxid_at(first);
        let server = node.number();
        effects.log(format!(
            "LearnerHandler: Synchronizing with Learner sid: {server} maxCommittedLog={} \
             minCommittedLog={} lastProcessedZxid={own} peerLastZxid={has}",
            newest.unwrap_or_default(),
            oldest.unwrap_or_default()
        ));
        let newest = newest.unwrap_or(own);
        let oldest = oldest.unwrap_or(own);
        // This number marks the start of a leader's epoch, and no entry of the log has it.
        let is_start_of_epoch = has.counter() == 0;
        if has == own {
            effects.log(format!(
                "LearnerHandler: Sending DIFF zxid={has} for peer sid: {server}"
            ));
            return (Start::Diff, last);
        }
        if has > newest && !is_start_of_epoch {
            effects.log(format!(
                "LearnerHandler: Sending TRUNC to follower zxidToSend={newest} for peer sid:{server}"
            ));
            return (Start::Trunc(newest), last);
        }
        if has >= oldest && has <= newest {
            effects.log(format!(
                "LearnerHandler: Using committedLog for peer sid: {server}"
            ));
        } else if has < oldest && files.has(has) {
            effects.log(format!(
                "LearnerHandler: Use txnlog and committedLog for peer sid: {server}"
            ));
        } else {
            effects.log(format!(
                "ZKDatabase: Unable to find proposals from txnlog for zxid: {has}"
            ));
            return (Start::Snap(self.tree.clone()), last);
        }
        self.start_within_log(node, has, newest, effects)
    }

    /// Decides for a follower whose last change lies between two that the log has.
    fn start_within_log(
        &self,
        node: NodeId,
        has: Zxid,
        newest: Zxid,
        effects: &mut Effects,
    ) -> (Start, u64) {
        let files = &self.storage.files;
        let server = node.number();
        let index = files.index_through(has);
        let common = files.change(index).map(|change| change.zxid);
        if common == Some(has) || has.counter() == 0 {
            effects.log(format!(
                "LearnerHandler: Sending DIFF zxid={newest}  for peer sid: {server}"
            ));
            return (Start::Diff, index);
        }
        // The follower has changes that never had a majority.
        let next = files.change(index + 1).map(|change| change.zxid.epoch());
        match common {
            Some(common) if next == Some(has.epoch()) => {
                effects.log(format!(
                    "LearnerHandler: Sending TRUNC zxid={common}  for peer sid: {server}"
                ));
                (Start::Trunc(common), index)
            }
            _ => {
                effects.log(format!(
                    "LearnerHandler: Cannot send TRUNC to peer sid: {server} peer zxid is from different epoch"
                ));
                (Start::Snap(self.tree.clone()), self.tree.changes)
            }
        }
    }
}

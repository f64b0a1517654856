//! Puts together the findings of an outcome, as each system needs them.

use glassraft_run::Frame;
use glassraft_world::SystemKind;

use super::episode::Episode;
use super::finding::{Finding, RedisFate};
use super::leadership::Leadership;
use super::redis_writes::RedisWrites;
use super::requests::Requests;
use super::rest::{leaderless, still_in_sight};
use crate::redis::can_fail_over;

/// All that has been observed of an episode.
pub(super) struct Summary<'a> {
    pub(super) episode: &'a Episode,
    pub(super) leadership: &'a Leadership,
    pub(super) requests: &'a Requests,
    pub(super) redis_writes: &'a RedisWrites,
}

impl Summary<'_> {
    pub(super) fn at_rest(&self, frame: &Frame) -> Vec<Finding> {
        let mut findings = self.of_cluster(frame);
        findings.extend(self.requests.is_waiting().then_some(Finding::ClientWaits));
        findings
    }

    fn of_cluster(&self, frame: &Frame) -> Vec<Finding> {
        if self.leadership.system == SystemKind::Redis {
            return [
                self.episode.findings_in_redis(self.leadership, frame),
                self.fates_in_redis(frame),
                self.requests.answers(frame),
            ]
            .concat();
        }
        let mut findings = self.episode.findings(self.leadership, self.requests, frame);
        if let Some(leader) = self.leadership.working(frame)
            && self.leadership.system.has_raft_log()
            && !self.requests.is_unsound
        {
            findings.extend(still_in_sight(&findings, frame, leader));
        }
        if self.leadership.system == SystemKind::ZooKeeper {
            let is_divided = findings.iter().any(|found| {
                matches!(
                    found,
                    Finding::Majority(_) | Finding::Unreached(..) | Finding::NoQuorum(_)
                )
            });
            let idle = Vec::from_iter(
                leaderless(frame, self.leadership.working(frame)).map(|own| own.node),
            );
            findings.retain(|found| !matches!(found, Finding::Minority(_)));
            findings.extend((is_divided && !idle.is_empty()).then_some(Finding::NotServing(idle)));
        }
        findings
    }

    /// The findings among simulated clients; `None` while a failover is still under way.
    pub(super) fn under_load(&self, frame: &Frame) -> Option<Vec<Finding>> {
        if self.leadership.system != SystemKind::Redis {
            return self.episode.findings_under_load(
                self.leadership,
                !self.requests.is_unsound,
                frame,
            );
        }
        if self.leadership.present.is_none() && can_fail_over(frame) {
            return Some(vec![self.episode.overdue(self.leadership, frame)?]);
        }
        let mut findings = self.at_rest(frame);
        findings.retain(|found| {
            matches!(
                found,
                Finding::TookOver { .. }
                    | Finding::NoPrimary
                    | Finding::Acknowledged(_, RedisFate::Lost)
            )
        });
        Some(findings)
    }

    fn fates_in_redis(&self, frame: &Frame) -> Vec<Finding> {
        self.redis_writes
            .fates(self.leadership.present.map(|(node, _)| node), frame)
    }

    /// What can be said of an episode that has not come to rest, after a `finding` that says so.
    pub(super) fn provisional(&self, finding: Finding, frame: &Frame) -> Vec<Finding> {
        let findings = [finding]
            .into_iter()
            .chain(self.requests.fates(frame))
            .chain(self.fates_in_redis(frame))
            .chain(self.episode.message())
            .chain(self.requests.answers(frame));
        findings.collect()
    }
}

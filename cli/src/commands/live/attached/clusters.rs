//! Works out which endpoints belong to the same cluster.
//!
//! Identifiers alone do not settle it, because etcd derives them from its flags: two containers with the default flags
//! have the same ones, and so do a cluster and a member that has left it with `--force-new-cluster`.

use std::collections::BTreeSet;

use glassraft_base::etcd_api::{MemberInfo, StatusResponse};
use glassraft_run::MemberReport;

/// What an endpoint has answered.
#[derive(Clone, Default)]
pub(super) struct Endpoint {
    /// The report on the member, which keeps its last ID while the endpoint is silent.
    pub(super) report: MemberReport,
    /// The cluster ID that the endpoint reported last, or 0.
    pub(super) cluster: u64,
    /// The term and the commit index that the endpoint reported last.
    pub(super) progress: (u64, u64),
    /// The members that the endpoint listed last.
    pub(super) listed: Vec<MemberInfo>,
    /// The places of the endpoints that have proved to be in another cluster with the same identifier.
    pub(super) strangers: BTreeSet<usize>,
}

impl Endpoint {
    /// Whether a status has the identifiers of this endpoint, but cannot be a later status of the same server.
    pub(super) fn contradicts(&self, later: &StatusResponse) -> bool {
        let ids = later
            .header
            .as_ref()
            .map(|it| (it.cluster_id, it.member_id));
        ids == Some((self.cluster, self.report.id))
            && self.report.status.as_ref().is_some_and(|earlier| {
                later.raft_term < earlier.raft_term || later.raft_index < earlier.raft_index
            })
    }

    fn leader(&self) -> Option<u64> {
        let voter = self
            .report
            .status
            .as_ref()
            .filter(|status| !status.is_learner)?;
        Some(voter.leader).filter(|id| *id != 0)
    }

    fn lists(&self, id: u64) -> bool {
        self.listed.iter().any(|member| member.id == id)
    }

    /// Whether the cluster of this member has no place for another, which still considers itself a member.
    fn excludes(&self, other: &Self) -> bool {
        let leaders = self.leader().zip(other.leader());
        if self.progress.0 == other.progress.0 && leaders.is_some_and(|(own, rival)| own != rival) {
            return true;
        }
        // A member can miss the addition of another, unless it leads or is needed for a majority.
        let voters = self.listed.iter().filter(|it| !it.is_learner).count();
        let is_informed = self.leader() == Some(self.report.id) || voters <= 2;
        (is_informed || leaders.is_some_and(|(own, _)| self.lists(own)))
            && self.lists(self.report.id)
            && other.lists(other.report.id)
            && !self.lists(other.report.id)
            && other.leader().is_none_or(|id| !self.lists(id))
    }
}

/// Compares the endpoints that are responding. Silence proves nothing, so what is known of the others remains.
pub(super) fn compare(endpoints: &mut [Endpoint]) {
    let responding =
        Vec::from_iter((0..endpoints.len()).filter(|place| endpoints[*place].report.is_current()));
    for &place in &responding {
        for &other in &responding {
            let own = &endpoints[place];
            let theirs = &endpoints[other];
            let is_stranger = if own.report.id == theirs.report.id {
                own.strangers.contains(&other) && own.progress != theirs.progress
            } else {
                own.excludes(theirs)
            };
            if is_stranger && own.cluster == theirs.cluster {
                endpoints[place].strangers.insert(other);
            } else {
                endpoints[place].strangers.remove(&other);
            }
        }
    }
}

/// The places of the endpoints of each cluster. Endpoints that have never answered are left out.
pub(super) fn group(endpoints: &[Endpoint]) -> Vec<Vec<usize>> {
    let are_strangers = |a: usize, b: usize| {
        endpoints[a].strangers.contains(&b) || endpoints[b].strangers.contains(&a)
    };
    let fits = |place: usize, group: &[usize]| {
        group.iter().all(|other| {
            endpoints[*other].cluster == endpoints[place].cluster && !are_strangers(place, *other)
        })
    };
    let distance = |own: &Endpoint, other: &Endpoint| {
        (
            !other.lists(own.report.id),
            own.progress.0.abs_diff(other.progress.0),
            own.progress.1.abs_diff(other.progress.1),
        )
    };
    let mut left =
        Vec::from_iter((0..endpoints.len()).filter(|place| endpoints[*place].report.id != 0));
    // Endpoints that have strangers are grouped first, so that the others can choose the group that they resemble most.
    left.sort_by_key(|place| !(0..endpoints.len()).any(|other| are_strangers(*place, other)));
    let mut groups: Vec<Vec<usize>> = Vec::new();
    while !left.is_empty() {
        let founder = left
            .iter()
            .position(|place| !groups.iter().any(|group| fits(*place, group)));
        let place = left.remove(founder.unwrap_or(0));
        let fitting = groups.iter_mut().filter(|group| fits(place, group));
        match fitting.min_by_key(|group| distance(&endpoints[place], &endpoints[group[0]])) {
            Some(group) => group.push(place),
            None => groups.push(vec![place]),
        }
    }
    groups
}

#[cfg(test)]
mod tests {
    use super::*;

    fn endpoint(id: u64, leader: u64, members: &[u64], progress: (u64, u64)) -> Endpoint {
        let listed = members.iter().map(|member| MemberInfo {
            id: *member,
            ..MemberInfo::default()
        });
        let status = Some(StatusResponse {
            leader,
            ..StatusResponse::default()
        });
        Endpoint {
            report: MemberReport {
                id,
                status,
                ..MemberReport::default()
            },
            cluster: 7,
            progress,
            listed: listed.collect(),
            strangers: BTreeSet::new(),
        }
    }

    /// Asserts that the endpoints form these groups, also while one endpoint after the other falls silent.
    #[track_caller]
    fn assert_groups(endpoints: &mut [Endpoint], expected: &[&[usize]]) {
        for place in 0..endpoints.len() {
            compare(endpoints);
            assert_eq!(group(endpoints), expected);
            endpoints[place].report.status = None;
        }
    }

    #[test]
    fn a_forced_cluster_is_separate_with_and_without_leaders() {
        for (new_leader, old_leader) in [(1, 2), (1, 0), (0, 2), (0, 0)] {
            let old = |id| endpoint(id, old_leader, &[1, 2, 3], (2, 9));
            assert_groups(
                &mut [endpoint(1, new_leader, &[1], (3, 12)), old(2), old(3)],
                &[&[0], &[1, 2]],
            );
        }
    }

    #[test]
    fn a_change_of_members_splits_no_cluster() {
        for (known, named) in [(0, 0), (0, 4), (2, 0), (2, 2), (4, 4)] {
            let lagging = endpoint(1, known, &[1, 2, 3], (2, 9));
            assert_groups(
                &mut [lagging, endpoint(4, named, &[1, 2, 3, 4], (2, 12))],
                &[&[0, 1]],
            );
        }
        let mut removed = endpoint(3, 3, &[1, 2, 3], (2, 9));
        removed.report.status = None;
        assert_groups(&mut [endpoint(1, 1, &[1, 2], (3, 12)), removed], &[&[0, 1]]);
    }

    #[test]
    fn clusters_with_the_same_identifiers_are_separate_in_any_order() {
        let mut endpoints = [(1, 9), (2, 50), (1, 9), (1, 51), (2, 8), (1, 51)]
            .map(|(id, index)| endpoint(id, 1, &[1, 2], (2, index)));
        for (place, ahead) in [(0, 3), (0, 5), (2, 3), (2, 5), (4, 1)] {
            endpoints[place].strangers.insert(ahead);
        }
        assert_groups(&mut endpoints, &[&[0, 2, 4], &[3, 1, 5]]);
    }
}

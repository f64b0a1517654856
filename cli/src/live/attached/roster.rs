//! Works out which members and clusters are behind the endpoints.
//!
//! Several endpoints can lead to one member, and a member can have none. Identifiers alone do not settle it, because
//! etcd derives them from its flags: two containers with the default flags have the same ones, and so do a cluster and
//! a member that has left it with `--force-new-cluster`.

use glassraft_core::base::MAX_NODES;
use glassraft_core::etcd_api::{MemberInfo, StatusResponse};
use glassraft_core::trace::MemberReport;

use super::address::Address;

/// The maximum number of a member's advertised addresses that are polled.
const MAX_ADDRESSES: usize = 4;

/// What an endpoint has answered.
#[derive(Clone, Default)]
pub(super) struct Endpoint {
    /// It keeps its last identifier while it is silent.
    pub(super) report: MemberReport,
    /// The last identifier of its cluster, or 0.
    pub(super) cluster: u64,
    /// Its last list of members.
    pub(super) listed: Vec<MemberInfo>,
    /// The places of the endpoints that have the same identifiers, but have proved to be other servers.
    pub(super) twins: Vec<usize>,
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
}

fn advertised(member: &MemberInfo) -> impl Iterator<Item = Address> {
    member
        .client_urls
        .iter()
        .flat_map(|url| Address::parse(url, false))
}

/// The addresses at which to poll a member. One that it shares with others is a last resort, as it can lead to any.
pub(super) fn addresses_of(member: &MemberInfo, all: &[MemberInfo]) -> Vec<Address> {
    let others = all.iter().filter(|other| other.id != member.id);
    let foreign: Vec<_> = others.flat_map(advertised).collect();
    let (shared, own): (Vec<_>, Vec<_>) = advertised(member).partition(|it| foreign.contains(it));
    let mut chosen = if own.is_empty() { shared } else { own };
    chosen.truncate(MAX_ADDRESSES);
    chosen
}

/// Returns each member once, and the places of the endpoints that speak for the first ones. The rest are not polled.
pub(super) fn members(answers: &[Endpoint]) -> (Vec<MemberReport>, Vec<usize>) {
    let mut endpoints = answers.to_vec();
    for (place, endpoint) in endpoints.iter_mut().enumerate() {
        endpoint.cluster = distinct_cluster(answers, place);
        if let Some(header) = endpoint
            .report
            .status
            .as_mut()
            .and_then(|status| status.header.as_mut())
        {
            header.cluster_id = endpoint.cluster;
        }
    }
    identify_silent(&mut endpoints);
    let places = speakers(&endpoints);
    let named = places.iter().map(|place| {
        let Endpoint {
            report, cluster, ..
        } = &endpoints[*place];
        let listed = newest_list(&endpoints, *cluster)
            .iter()
            .find(|it| it.id == report.id);
        listed.map_or_else(|| report.clone(), |it| described(it, report.clone()))
    });
    let mut reports: Vec<_> = named.collect();
    // An unknown endpoint could be any of the other members, and with several clusters these could not be told apart.
    let cluster = endpoints.first().map_or(0, |first| first.cluster);
    if endpoints
        .iter()
        .all(|it| it.report.id != 0 && it.cluster == cluster)
    {
        let listed = newest_list(&endpoints, cluster).iter();
        let others = listed.filter(|member| endpoints.iter().all(|it| it.report.id != member.id));
        reports.extend(others.map(|member| described(member, MemberReport::default())));
    }
    reports.truncate(MAX_NODES.into());
    (reports, places)
}

fn described(listed: &MemberInfo, report: MemberReport) -> MemberReport {
    MemberReport {
        id: listed.id,
        name: listed.name.clone(),
        is_learner: listed.is_learner,
        ..report
    }
}

/// The identifier of an endpoint's cluster, which is altered if a different cluster has the same one.
fn distinct_cluster(endpoints: &[Endpoint], place: usize) -> u64 {
    let own = &endpoints[place];
    let is_stranger = |other: &Endpoint| {
        other.cluster == own.cluster
            && !own.lists(other.report.id)
            && other.leader().is_some_and(|id| !own.lists(id))
    };
    let rival = own
        .leader()
        .filter(|id| own.lists(*id) && endpoints.iter().any(is_stranger));
    let is_twin =
        |other: &usize| own.twins.contains(other) || endpoints[*other].twins.contains(&place);
    let earlier_twins = (0..place).filter(is_twin).count();
    own.cluster ^ rival.unwrap_or(0) ^ earlier_twins as u64
}

/// Assigns each endpoint that has never answered to a member that advertises it, preferably one without an endpoint.
fn identify_silent(endpoints: &mut [Endpoint]) {
    for place in 0..endpoints.len() {
        let own = &endpoints[place].report;
        if own.id != 0 {
            continue;
        }
        let listed = endpoints
            .iter()
            .flat_map(|it| it.listed.iter().map(|member| (it.cluster, member)));
        let owners =
            listed.filter(|(_, member)| advertised(member).any(|it| it.to_string() == own.url));
        let owner = owners.min_by_key(|(_, member)| {
            (
                endpoints.iter().any(|it| it.report.id == member.id),
                member.client_urls.len(),
            )
        });
        if let Some(ids) = owner.map(|(cluster, member)| (cluster, member.id)) {
            (endpoints[place].cluster, endpoints[place].report.id) = ids;
        }
    }
}

/// For each member, the place of its first endpoint that responds, or else of its first endpoint.
fn speakers(endpoints: &[Endpoint]) -> Vec<usize> {
    let ids = |place: usize| (endpoints[place].cluster, endpoints[place].report.id);
    let responds = |place: usize| endpoints[place].report.status.is_some();
    let mut places = Vec::new();
    for (place, endpoint) in endpoints.iter().enumerate() {
        match places
            .iter_mut()
            .find(|known| endpoint.report.id != 0 && ids(**known) == ids(place))
        {
            Some(known) if responds(place) && !responds(*known) => *known = place,
            Some(_) => {}
            None => places.push(place),
        }
    }
    places
}

/// The list of the member that has applied the most entries.
fn newest_list(endpoints: &[Endpoint], cluster: u64) -> &[MemberInfo] {
    let informed = endpoints
        .iter()
        .filter(|it| it.cluster == cluster && !it.listed.is_empty());
    informed
        .max_by_key(|it| it.report.applied())
        .map_or(&[], |it| &it.listed)
}

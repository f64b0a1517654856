//! Works out which members are behind the endpoints. Several endpoints can lead to one member, and a member can have none.

use std::collections::BTreeMap;

use glassraft_base::MAX_NODES;
use glassraft_base::etcd_api::MemberInfo;
use glassraft_run::MemberReport;

use super::address::Address;
use super::clusters::{self, Endpoint};

/// The maximum number of a member's advertised addresses that are polled.
const MAX_ADDRESSES: usize = 4;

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
    let groups = clusters::group(answers);
    for (number, group) in (1..).zip(&groups) {
        for place in group {
            endpoints[*place].cluster = number;
        }
    }
    identify_silent(&mut endpoints);
    if groups.len() > 1 {
        number_clusters(&mut endpoints);
    }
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

/// Numbers the clusters as the app does, in the order of their first members.
fn number_clusters(endpoints: &mut [Endpoint]) {
    let mut numbers = BTreeMap::new();
    for endpoint in endpoints.iter_mut().filter(|it| it.cluster != 0) {
        let next = numbers.len() as u64 + 1;
        endpoint.report.cluster_number = Some(*numbers.entry(endpoint.cluster).or_insert(next));
    }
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
    let freshness = |place: usize| {
        let report = &endpoints[place].report;
        (report.is_current(), report.status.is_some())
    };
    let mut places = Vec::new();
    for (place, endpoint) in endpoints.iter().enumerate() {
        match places
            .iter_mut()
            .find(|known| endpoint.report.id != 0 && ids(**known) == ids(place))
        {
            Some(known) if freshness(place) > freshness(*known) => *known = place,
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

//! A write in a cluster that is spread over data centres, of which one may have failed.

use glassraft_base::NodeId;
use glassraft_world::Action;

use crate::cluster::{Cluster, FIRST_LEADER, Opening};
use crate::failover::Elections;
use crate::request;
use crate::settings::Settings;
use crate::summary::Measure;

/// The most sites. With three, any one can fail, and further ones teach nothing new.
pub(crate) const MAX_SITES: u8 = 3;

/// The nodes in each site, spread as evenly as possible. The first site is a largest one, and has the leader.
pub(crate) fn sizes(nodes: u8, sites: u8) -> Vec<u8> {
    (0..sites)
        .map(|site| (nodes - site).div_ceil(sites))
        .collect()
}

pub(crate) fn opening(settings: &Settings, sites: u8, failed: Option<u8>) -> Opening {
    let site_of: Vec<u8> = (0..)
        .zip(sizes(settings.nodes, sites))
        .flat_map(|(site, size)| vec![site; size.into()])
        .collect();
    let far = settings.delay.starting_at(settings.distance_us);
    let mut opening = request::opening(settings, |from, to| {
        if site_of[from.index()] == site_of[to.index()] {
            settings.delay
        } else {
            far
        }
    });
    let lost = NodeId::first(settings.nodes).filter(|node| Some(site_of[node.index()]) == failed);
    opening
        .actions
        .extend(lost.map(|node| Action::Crash { node }));
    opening
}

pub(crate) fn measure(failed: Option<u8>, opening: &Opening, cluster: &mut Cluster) -> Measure {
    if failed != Some(0) {
        return request::measure(opening, cluster, FIRST_LEADER, request::WRITE, 0);
    }
    let Some(victory) = Elections::default().await_victory(cluster, request::limit_us(opening))
    else {
        return Measure::default();
    };
    // An earlier write would wait for the replies to the new leader's first heartbeats.
    let settled_at = victory.at + opening.setup.options.tick_us;
    request::measure(opening, cluster, victory.node, request::WRITE, settled_at)
}

//! Finds the node and the data directory that a line with `etcd` means, since a guide's lines are for several machines.

use glassraft_base::NodeId;
use glassraft_world::MAX_NODES;

use super::flags::Flags;
use crate::machines::{Address, Fact, Machines, path};

/// The addresses in the flags, each as it was typed. A listening address counts only if none is advertised, because all
/// containers listen at the same one.
fn addresses(flags: &Flags) -> Vec<(&str, Address)> {
    let peers = flags
        .peer_urls()
        .or(flags.get("listen-peer-urls"))
        .unwrap_or_default();
    let clients = flags
        .get("advertise-client-urls")
        .or(flags.get("listen-client-urls"))
        .unwrap_or_default();
    let of_peers = peers
        .split(',')
        .filter_map(|url| Some((url, Address::of_peer(url)?)));
    of_peers
        .chain(
            clients
                .split(',')
                .filter_map(|url| Some((url, Address::of_client(url)?))),
        )
        .collect()
}

/// The data directory that real etcd would use.
fn typed_data_dir(flags: &Flags) -> String {
    let usual = format!("{}.etcd", flags.get("name").unwrap_or("default"));
    path::absolute(flags.get("data-dir").unwrap_or(&usual))
}

pub(super) fn node(machines: &mut Machines<'_>, flags: &Flags) -> Result<NodeId, String> {
    let name = flags.get("name");
    let own: Vec<Address> = addresses(flags)
        .into_iter()
        .map(|(_, address)| address)
        .filter(|it| !it.is_default())
        .collect();
    let member = path::member(&typed_data_dir(flags));
    let owner = machines.owner(&member);
    let is_awaited =
        |node: &NodeId| machines.awaiting(*node).is_some() && !machines.is_running(*node);
    let known = name
        .and_then(NodeId::parse)
        .or_else(|| own.iter().find_map(|address| machines.node_at(address)))
        .or_else(|| machines.node_named(name?))
        .or_else(|| {
            machines
                .directory(owner, &member)
                .filter(|it| it.is_restored)
                .map(|_| owner)
        })
        .or_else(|| {
            if !flags.is_existing() {
                return None;
            }
            NodeId::first(MAX_NODES).find(is_awaited)
        });
    if let Some(node) = known {
        return Some(node)
            .filter(|it| it.number() <= MAX_NODES)
            .ok_or_else(|| format!("the simulation has at most {MAX_NODES} nodes"));
    }
    if flags.is_existing() && (name.is_some() || !own.is_empty()) {
        return Err("error validating peerURLs: no running cluster has a member with this name or address\n\
            Add it with `etcdctl member add' first, or restart a member under its name, such as --name n2.".to_owned());
    }
    if !flags.cluster.is_empty() {
        return Ok(machines.founders(&flags.cluster)?[flags.own_place()?]);
    }
    if name.is_none() && own.is_empty() && owner == machines.here {
        machines.place_host()?;
        return Ok(machines.here);
    }
    if name.is_none() && own.is_empty()
        || owner != machines.here && machines.fact(owner, Fact::Name).is_none()
    {
        return Ok(owner);
    }
    let as_host = name.and_then(Address::of_client);
    let suggested = own.iter().chain(&as_host).find_map(Address::suggested_node);
    let best = machines.nodes().into_iter().min_by_key(|node| {
        let has_name = machines
            .fact(*node, Fact::Name)
            .is_some_and(|it| it != "default");
        (
            machines.is_removed(*node),
            has_name,
            machines.is_running(*node),
            Some(*node) != suggested,
            *node != machines.here,
        )
    });
    Ok(best.unwrap_or(owner))
}

/// The data directory from which a node starts. Without `--data-dir`, a known member keeps its directory, as if its service had the flag.
pub(super) fn data_dir(machines: &Machines<'_>, node: NodeId, flags: &Flags) -> String {
    let typed = typed_data_dir(flags);
    let is_renamed = flags
        .get("name")
        .is_some_and(|name| name != machines.name_of(node) && name != node.to_string());
    let is_restored = machines
        .directory(node, &path::member(&typed))
        .is_some_and(|it| it.is_restored);
    if flags.get("data-dir").is_some() || is_renamed || is_restored {
        typed
    } else {
        machines.data_dirs(node).swap_remove(0)
    }
}

/// Gives a node the addresses in the flags.
pub(super) fn give_addresses(
    machines: &mut Machines<'_>,
    node: NodeId,
    flags: &Flags,
) -> Result<(), String> {
    for (text, address) in addresses(flags) {
        machines.give(text, &address, node)?;
    }
    let is_own =
        |url: &&str| Address::of_client(url).is_some_and(|it| machines.node_at(&it) == Some(node));
    let advertised: Vec<&str> = flags
        .get("advertise-client-urls")
        .unwrap_or_default()
        .split(',')
        .filter(is_own)
        .collect();
    if !advertised.is_empty() {
        machines.set(node, Fact::ClientUrls, Some(&advertised.join(",")));
    }
    Ok(())
}

//! The nodes that the addresses in `--endpoints` stand for.
//!
//! Examples have the addresses of their own machines. `localhost` is therefore the node of the prompt, and its ports
//! 22379 and 32379 are those of etcd's `Procfile`. 10.0.0.2 is n2, and other IP addresses are the nodes at their places
//! in the list.

use glassraft_base::NodeId;

/// The node at an address, which has this place in the list.
pub(super) fn node_at(address: &str, place: usize, beside: NodeId) -> Option<NodeId> {
    let address = address.strip_prefix("http://").unwrap_or(address);
    let (host, port) = match address.strip_prefix('[') {
        Some(rest) => rest.split_once(']')?,
        None => address.split_at(address.find(':').unwrap_or(address.len())),
    };
    let (ipv4, ipv6) = (
        parse_ipv4(host.strip_prefix("::ffff:").unwrap_or(host)),
        parse_ipv6(host),
    );
    let is_local = host == "localhost"
        || ipv4 == Some([127, 0, 0, 1])
        || ipv6 == Some([0, 0, 0, 0, 0, 0, 0, 1]);
    match port {
        "" | ":2379" if is_local => Some(beside),
        ":22379" if is_local => NodeId::new(2),
        ":32379" if is_local => NodeId::new(3),
        "" | ":2379" => match (ipv4, ipv6) {
            (Some([10, 0, 0, node]), _) => NodeId::new(node),
            (None, None) => NodeId::parse(host),
            _ => NodeId::new(u8::try_from(place + 1).ok()?),
        },
        _ => None,
    }
}

fn parse_ipv4(host: &str) -> Option<[u8; 4]> {
    let parts: Option<Vec<u8>> = host.split('.').map(|part| part.parse().ok()).collect();
    parts?.try_into().ok()
}

/// Ignores a zone, as in `fe80::1%eth0`. The standard library's parser is in a module that the core must not use.
fn parse_ipv6(host: &str) -> Option<[u16; 8]> {
    let groups = |text: &str| -> Option<Vec<u16>> {
        let parts = text.split(':').filter(|_| !text.is_empty());
        parts
            .map(|group| u16::from_str_radix(group, 16).ok())
            .collect()
    };
    let ip = host.split('%').next()?;
    let Some((before, after)) = ip.split_once("::") else {
        return groups(ip)?.try_into().ok();
    };
    let (first, last) = (groups(before)?, groups(after)?);
    let zeros = vec![0; 8_usize.checked_sub(first.len() + last.len())?];
    [first, zeros, last].concat().try_into().ok()
}

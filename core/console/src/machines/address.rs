//! Addresses as guides write them. Nothing here looks up a name or opens a socket.

use core::net::Ipv6Addr;
use std::fmt;

use glassraft_base::NodeId;

const LOCAL: &str = "localhost";
const CLIENT_PORT: u16 = 2379;
const PEER_PORT: u16 = 2380;

/// The maximum length of a host name, as in DNS.
const MAX_HOST_BYTES: usize = 253;

/// An address without its scheme. All spellings of the same one are equal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Address {
    host: String,
    port: Port,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Port {
    /// A port for clients, which also stands for the peer port that belongs to it.
    Client(u16),
    /// A peer port whose number does not tell its client port.
    Peer(u16),
}

impl Port {
    fn is_peer(self) -> bool {
        matches!(self, Self::Peer(_))
    }

    /// The digits before and after 2379, if the port's number contains it.
    fn around_default(self) -> Option<(String, String)> {
        let (Self::Client(number) | Self::Peer(number)) = self;
        let digits = number.to_string();
        let (before, after) = digits.split_once(&CLIENT_PORT.to_string())?;
        Some((before.to_owned(), after.to_owned()))
    }
}

/// The form in which links contain an address.
impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.port {
            Port::Client(number) => write!(f, "{}:{number}", self.host),
            Port::Peer(number) => write!(f, "{}:peer{number}", self.host),
        }
    }
}

impl Address {
    /// An address for clients, whose scheme, host or port may be missing.
    pub(crate) fn of_client(text: &str) -> Option<Self> {
        let (scheme, rest) = text
            .trim()
            .split_once("://")
            .unwrap_or(("http", text.trim()));
        let address = rest.trim_end_matches('/');
        if address.is_empty()
            || !["http", "https", "unix", "unixs"].contains(&&*scheme.to_lowercase())
        {
            return None;
        }
        let (host, end) = match address.strip_prefix('[') {
            Some(bracketed) => bracketed.split_once(']')?,
            None => address.split_at(address.find(':').unwrap_or(address.len())),
        };
        let port = match end {
            "" => CLIENT_PORT,
            _ => end.strip_prefix(':')?.parse().ok()?,
        };
        Some(Self {
            host: normal_host(&host.to_lowercase())?,
            port: Port::Client(port),
        })
    }

    /// A peer URL. Port 2380 belongs to the same member as 2379, and 22380 to the same as 22379.
    pub(crate) fn of_peer(text: &str) -> Option<Self> {
        let Self {
            host,
            port: Port::Client(number) | Port::Peer(number),
        } = Self::of_client(text)?;
        let digits = number.to_string();
        let paired = digits.replace(&PEER_PORT.to_string(), &CLIENT_PORT.to_string());
        let port = if paired == digits {
            Port::Peer(number)
        } else {
            Port::Client(paired.parse().ok()?)
        };
        Some(Self { host, port })
    }

    /// Reads the form in which links contain an address.
    pub(super) fn from_link(text: &str) -> Option<Self> {
        let (host, end) = text.rsplit_once(':')?;
        let port = match end.strip_prefix("peer") {
            Some(number) => Port::Peer(number.parse().ok()?),
            None => Port::Client(end.parse().ok()?),
        };
        Some(Self {
            host: host.to_owned(),
            port,
        })
    }

    pub(super) fn host(&self) -> &str {
        &self.host
    }

    pub(super) fn has_peer_port(&self) -> bool {
        self.port == Port::Client(PEER_PORT)
    }

    /// Whether this is etcd's default, which every machine has.
    pub(crate) fn is_default(&self) -> bool {
        self.host == LOCAL && self.port == Port::Client(CLIENT_PORT)
    }

    /// The node that the address suggests: n2 for `etcd2`, 10.0.0.2, and the ports 22379 and 23792.
    pub(crate) fn suggested_node(&self) -> Option<NodeId> {
        let around = self.port.around_default();
        let digits = around
            .as_ref()
            .map(|(before, after)| (&before[..], &after[..]));
        let number = match (digits, parse_ipv4(&self.host)) {
            (Some((_, "")), _) if self.port.is_peer() => return None,
            (Some(("", rest) | (rest, "")), _) if !rest.is_empty() && !self.port.is_peer() => {
                rest.parse().ok()?
            }
            (_, Some([10 | 127, 0, 0, last])) => last,
            (_, None) if !self.is_ip() => {
                let label = self.machine().split('.').next()?;
                label
                    .rsplit(|it: char| !it.is_ascii_digit())
                    .next()?
                    .parse()
                    .ok()?
            }
            _ => return None,
        };
        NodeId::new(number)
    }

    /// The host without what kubeadm and Compose add to a name: `oak` for `etcd-oak`, and `etcd2` for `shop-etcd2-1`.
    fn machine(&self) -> &str {
        let host = self.host.as_str();
        let service = host
            .strip_suffix("-1")
            .or(host.strip_suffix("_1"))
            .filter(|rest| rest.ends_with(|last: char| last.is_ascii_digit()))
            .and_then(|rest| Some(&rest[rest.rfind("etcd").filter(|at| *at > 0)?..]));
        let name = service.unwrap_or(host);
        name.strip_prefix("etcd-")
            .filter(|rest| rest.starts_with(char::is_alphabetic))
            .unwrap_or(name)
    }

    /// Whether two addresses name one member, like `oak`, `oak.example` and its pod `etcd-oak`.
    pub(super) fn is_alias(&self, other: &Self) -> bool {
        self.port == other.port && differ_only_in_domain(self.machine(), other.machine())
    }

    /// Whether the host is the machine itself, with any port.
    pub(super) fn is_local(&self) -> bool {
        self.host == LOCAL
    }

    fn is_ip(&self) -> bool {
        self.host.contains(':') || parse_ipv4(&self.host).is_some()
    }

    /// Whether two addresses are both local, both IP addresses or both host names. A machine often has one of each.
    pub(super) fn is_same_kind(&self, other: &Self) -> bool {
        let kind = |it: &Self| (it.host == LOCAL, it.is_ip(), it.port.is_peer());
        kind(self) == kind(other)
    }

    /// Whether the two differ only in their numbers, like `etcd1` and `etcd2`, so that they must be different members.
    pub(super) fn is_same_series(&self, other: &Self) -> bool {
        let series = |it: &Self| {
            let host = match it.host.rsplit_once(['.', ':']) {
                Some((network, _)) if it.is_ip() => network.to_owned(),
                _ => it
                    .machine()
                    .replace(|digit: char| digit.is_ascii_digit(), ""),
            };
            let around = if it.port != Port::Client(CLIENT_PORT) {
                it.port.around_default()
            } else {
                None
            };
            (host, around.map(|(before, _)| before.len()))
        };
        let (host, port) = series(self);
        let (other_host, other_port) = series(other);
        self.is_same_kind(other)
            && port == other_port
            && differ_only_in_domain(&host, &other_host)
            && !self.is_alias(other)
    }
}

/// Whether two host names are equal as far as the shorter one goes.
fn differ_only_in_domain(one: &str, other: &str) -> bool {
    one.split('.').zip(other.split('.')).all(|(a, b)| a == b)
}

fn normal_host(typed: &str) -> Option<String> {
    let host = typed.strip_prefix("::ffff:").unwrap_or(typed);
    if host.contains(':') {
        return Some(match parse_ipv6(host)? {
            [0, 0, 0, 0, 0, 0, 0, 0 | 1] => LOCAL.to_owned(),
            groups => groups.map(|group| format!("{group:x}")).join(":"),
        });
    }
    if ["", "127.0.0.1", "0.0.0.0"].contains(&host) {
        return Some(LOCAL.to_owned());
    }
    let is_name = host.len() <= MAX_HOST_BYTES
        && !host.starts_with('-')
        && host.contains(|it: char| it.is_ascii_alphabetic())
        && host
            .chars()
            .all(|it| it.is_ascii_alphanumeric() || "-._".contains(it));
    (is_name || parse_ipv4(host).is_some()).then(|| host.trim_end_matches('.').to_owned())
}

/// Parses an IPv4 address. Unlike the standard library, this accepts leading zeros, which released links may contain.
fn parse_ipv4(host: &str) -> Option<[u8; 4]> {
    let parts: Option<Vec<u8>> = host.split('.').map(|part| part.parse().ok()).collect();
    parts?.try_into().ok()
}

/// Parses an IPv6 address, and ignores a zone as in `fe80::1%eth0`.
fn parse_ipv6(host: &str) -> Option<[u16; 8]> {
    Some(host.split('%').next()?.parse::<Ipv6Addr>().ok()?.segments())
}

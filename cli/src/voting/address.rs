//! Where phones can reach this machine.

use std::io;
use std::net::{IpAddr, Ipv4Addr, SocketAddr, UdpSocket};

use anyhow::Context as _;
use glassraft_hosting::local::bind_unused;
use tokio::net::TcpListener;

/// The usual port for phones.
pub(crate) const PHONES_PORT: u16 = 2378;

/// An address that is reserved for documentation (RFC 5737). The route to it shows the network of this machine.
const ELSEWHERE: (Ipv4Addr, u16) = (Ipv4Addr::new(192, 0, 2, 1), 9);

/// Where to listen for phones.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Listen {
    pub(crate) ip: IpAddr,
    /// The port to listen on. `None` stands for the usual port, or any free one if that is taken.
    pub(crate) port: Option<u16>,
}

impl Default for Listen {
    fn default() -> Self {
        Self {
            ip: Ipv4Addr::UNSPECIFIED.into(),
            port: None,
        }
    }
}

impl Listen {
    pub(super) fn bind(self) -> anyhow::Result<TcpListener> {
        let listener = self
            .bind_with(|port| bind_unused((self.ip, port).into()))
            .with_context(|| format!("cannot listen on {}", self.ip))?;
        listener.set_nonblocking(true)?;
        Ok(TcpListener::from_std(listener)?)
    }

    fn bind_with<L>(self, bind: impl Fn(u16) -> io::Result<L>) -> io::Result<L> {
        match self.port {
            Some(port) => bind(port),
            None => bind(PHONES_PORT).or_else(|_| bind(0)),
        }
    }

    /// The address for phones.
    pub(super) fn address(self, port: u16) -> SocketAddr {
        let ip = if self.ip.is_unspecified() {
            own_address()
        } else {
            self.ip
        };
        SocketAddr::new(ip, port)
    }
}

/// The address of this machine in its network, or the loopback address if it has none.
fn own_address() -> IpAddr {
    let socket = UdpSocket::bind((Ipv4Addr::UNSPECIFIED, 0));
    // This sends nothing.
    let routed = socket.and_then(|socket| {
        socket.connect(ELSEWHERE)?;
        socket.local_addr()
    });
    if let Ok(address) = routed {
        return address.ip();
    }
    // If this machine is the hotspot, it may have no route to other networks.
    let interfaces = if_addrs::get_if_addrs().unwrap_or_default();
    let mut addresses = interfaces.into_iter().map(|interface| interface.ip());
    let own = addresses.find(|ip| ip.is_ipv4() && !ip.is_loopback());
    own.unwrap_or(Ipv4Addr::LOCALHOST.into())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The port that the phones get while another program has `taken`.
    fn chosen(port: Option<u16>, taken: u16) -> Option<u16> {
        let bind = |number| Some(number).filter(|it| *it != taken);
        Listen {
            port,
            ..Listen::default()
        }
        .bind_with(|number| bind(number).ok_or(io::ErrorKind::AddrInUse.into()))
        .ok()
    }

    #[test]
    fn only_the_usual_port_is_replaced_if_it_is_taken() {
        assert_eq!(chosen(None, 9000), Some(2378));
        assert_eq!(chosen(None, 2378), Some(0));
        assert_eq!(chosen(Some(9000), 2378), Some(9000));
        assert_eq!(chosen(Some(9000), 9000), None);
    }
}

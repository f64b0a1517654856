//! The address at which this machine's own browser gets the app.

use std::io;
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::ops::Range;
use std::time::Duration;

use anyhow::{Context as _, Result};

/// The usual port. The browser keeps what users save by address, so it should stay the same.
pub const PORT: u16 = 8080;

/// The ports that stand in for the usual one, in this order. They are always the same, so that what users save there is found again.
const SPARE_PORTS: Range<u16> = 18080..18090;

/// How long another program on this machine may take to accept a connection. Windows needs seconds to refuse one.
const MAX_CONNECTING: Duration = Duration::from_millis(100);

/// Listens on the loopback address. The default is the usual port, or a spare one if that is taken.
pub fn listen(port: Option<u16>) -> Result<TcpListener> {
    listen_with(port, |number| {
        bind_unused((Ipv4Addr::LOCALHOST, number).into())
    })
}

/// Listens on an address unless another program already answers there.
///
/// Only on Linux does binding always tell: macOS lets `127.0.0.1` take over the local traffic of a program that listens on `0.0.0.0`.
pub fn bind_unused(address: SocketAddr) -> io::Result<TcpListener> {
    if !cfg!(target_os = "linux") && is_answered(address) {
        return Err(io::ErrorKind::AddrInUse.into());
    }
    TcpListener::bind(address)
}

fn is_answered(address: SocketAddr) -> bool {
    address.port() != 0 && TcpStream::connect_timeout(&address, MAX_CONNECTING).is_ok()
}

fn listen_with<L>(port: Option<u16>, bind: impl Fn(u16) -> io::Result<L>) -> Result<L> {
    match port {
        Some(port) => bind(port).with_context(|| format!("cannot serve the app on port {port}")),
        None => bind(PORT).or_else(|error| {
            eprintln!(
                "glassraft: port {PORT} is unavailable ({error}), so the app will use another one. Browsers \
                 store data separately for each port, so the sessions and progress that you saved will reappear once \
                 the app is back on port {PORT}"
            );
            let spare = SPARE_PORTS.into_iter().find_map(|number| bind(number).ok());
            spare.map_or_else(|| bind(0).context("cannot find a free port"), Ok)
        }),
    }
}

/// The app's URL without a fragment. `port` is the one that the user has asked for. If the usual one was taken, the URL says so, and the
/// app tells the user where their work is: the message in the terminal is soon hidden by the browser.
pub fn url(address: SocketAddr, port: Option<u16>) -> String {
    if port.is_none() && address.port() != PORT {
        format!("http://{address}/?usual-port={PORT}")
    } else {
        format!("http://{address}/")
    }
}

/// The lines that tell the user where the app is. Scripts read the first.
pub fn announcement(url: &str) -> String {
    format!("Glassraft is at {url}\nPress Ctrl-C to stop.")
}

/// Opens an address that has just been printed in the user's browser, or says that there is none. Returns whether one was started.
pub fn open_browser(url: &str) -> bool {
    let opened = open::that_detached(url);
    if let Err(error) = &opened {
        eprintln!("glassraft: cannot open a browser ({error}); open the URL above yourself");
    }
    opened.is_ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The port that the app gets while another program has `taken`.
    fn chosen(port: Option<u16>, taken: u16) -> Option<u16> {
        let bind = |number| Some(number).filter(|it| *it != taken);
        listen_with(port, |number| {
            bind(number).ok_or(io::ErrorKind::AddrInUse.into())
        })
        .ok()
    }

    #[test]
    fn a_port_that_answers_is_taken() {
        let other = listen(Some(0)).unwrap();
        let address = other.local_addr().unwrap();
        assert!(is_answered(address));
        assert_eq!(
            bind_unused(address).unwrap_err().kind(),
            io::ErrorKind::AddrInUse
        );
    }

    #[test]
    fn only_the_usual_port_is_replaced_if_it_is_taken() {
        assert_eq!(chosen(None, 9000), Some(8080));
        assert_eq!(chosen(None, 8080), Some(18080));
        assert_eq!(chosen(Some(9000), 8080), Some(9000));
        assert_eq!(chosen(Some(9000), 9000), None);
    }

    #[test]
    fn any_free_port_serves_if_the_spare_ones_are_taken_too() {
        let bind = |number| match number {
            0 => Ok(number),
            _ => Err(io::ErrorKind::AddrInUse.into()),
        };
        assert_eq!(listen_with(None, bind).unwrap(), 0);
    }

    #[test]
    fn the_url_names_the_usual_port_only_if_that_was_taken() {
        let at = |number, asked| url((Ipv4Addr::LOCALHOST, number).into(), asked);
        assert_eq!(at(8080, None), "http://127.0.0.1:8080/");
        assert_eq!(at(9000, Some(9000)), "http://127.0.0.1:9000/");
        assert_eq!(at(18080, None), "http://127.0.0.1:18080/?usual-port=8080");
    }
}

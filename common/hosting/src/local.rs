//! The address at which this machine's own browser gets the app.

use std::io;
use std::net::{Ipv4Addr, TcpListener};

use anyhow::{Context as _, Result};

/// The usual port. The browser keeps what users save by address, so it should stay the same.
pub const PORT: u16 = 8080;

/// Listens on the loopback address. The default is the usual port, or any free one if that is taken.
pub fn listen(port: Option<u16>) -> Result<TcpListener> {
    listen_with(port, |number| {
        TcpListener::bind((Ipv4Addr::LOCALHOST, number))
    })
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
            bind(0).context("cannot find a free port")
        }),
    }
}

/// The lines that tell the user where the app is. Scripts read the first.
pub fn announcement(url: &str) -> String {
    format!("Glassraft is at {url}\nPress Ctrl-C to stop.")
}

/// Opens the address of the [`announcement`] in the user's browser, or says that there is none.
pub fn open_browser(url: &str) {
    if let Err(error) = open::that_detached(url) {
        eprintln!("glassraft: cannot open a browser ({error}); open the URL above yourself");
    }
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
    fn only_the_usual_port_is_replaced_if_it_is_taken() {
        assert_eq!(chosen(None, 9000), Some(8080));
        assert_eq!(chosen(None, 8080), Some(0));
        assert_eq!(chosen(Some(9000), 8080), Some(9000));
        assert_eq!(chosen(Some(9000), 9000), None);
    }
}

//! The forms of endpoints that etcdctl accepts (`client/v3/internal/endpoint/endpoint.go`).

use std::fmt;

use anyhow::{Context as _, bail, ensure};

/// An endpoint. It is displayed as a URL that etcdctl understands.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Address {
    pub(super) socket: Socket,
    pub(super) has_tls: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Socket {
    /// A host without brackets, and a port.
    Tcp(String, u16),
    /// The path of a Unix domain socket.
    Unix(String),
}

impl Address {
    /// Parses an endpoint. `prefers_tls` decides whether it uses TLS if the scheme leaves that open.
    pub(super) fn parse(typed: &str, prefers_tls: bool) -> anyhow::Result<Self> {
        if let Some((scheme @ ("unix" | "unixs"), rest)) = typed.split_once(':') {
            let path = rest.strip_prefix("//").unwrap_or(rest);
            return Ok(Self {
                socket: Socket::Unix(path.to_owned()),
                has_tls: prefers_tls || scheme == "unixs",
            });
        }
        let (scheme, rest) = typed.split_once("://").unwrap_or(("", typed));
        let has_tls = match &*scheme.to_lowercase() {
            "http" => false,
            "https" => true,
            "" => prefers_tls,
            _ => bail!("`{typed}' starts with neither http:// nor https:// nor unix://"),
        };
        // As in etcdctl, a path and a user name have no effect.
        let with_user = rest.split(['/', '?', '#']).next().unwrap_or_default();
        let authority = with_user.rsplit('@').next().unwrap_or_default();
        let (host, digits) = match authority.rsplit_once(':') {
            Some(both) if !authority.ends_with(']') => both,
            _ => (authority, if has_tls { "443" } else { "80" }),
        };
        let bracketed = host
            .strip_prefix('[')
            .and_then(|inner| inner.strip_suffix(']'));
        let name = bracketed.unwrap_or(host);
        let is_allowed = |it: char| {
            it.is_ascii_alphanumeric()
                || "-._".contains(it)
                || bracketed.is_some() && ":%".contains(it)
        };
        ensure!(
            !authority.is_empty() && name.chars().all(is_allowed),
            "`{typed}' is not a valid URL; write HOST:PORT or [IPV6]:PORT, and separate endpoints with commas"
        );
        let port = digits
            .parse()
            .ok()
            .filter(|port| *port > 0)
            .with_context(|| format!("the port in `{typed}' must be a number from 1 to 65535"))?;
        let known = if name.is_empty() { "localhost" } else { name };
        Ok(Self {
            socket: Socket::Tcp(known.replace("%25", "%"), port),
            has_tls,
        })
    }

    /// The name that the member's certificate must have.
    pub(super) fn server_name(&self) -> &str {
        let name = match &self.socket {
            Socket::Tcp(host, _) => host.split('%').next(),
            Socket::Unix(path) => path
                .rsplit('/')
                .next()
                .and_then(|file| file.split(':').next()),
        };
        name.unwrap_or_default()
    }

    /// The host and the port, as HTTP requests name them.
    pub(super) fn authority(&self) -> String {
        match &self.socket {
            Socket::Tcp(host, port) if host.contains(':') => {
                format!("[{}]:{port}", host.replace('%', "%25"))
            }
            Socket::Tcp(host, port) => format!("{host}:{port}"),
            Socket::Unix(_) => "localhost".to_owned(),
        }
    }
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let secure = if self.has_tls { "s" } else { "" };
        match &self.socket {
            Socket::Tcp(..) => write!(f, "http{secure}://{}", self.authority()),
            Socket::Unix(path) => write!(f, "unix{secure}://{path}"),
        }
    }
}

//! The requests that the [`Server`](crate::Server) accepts.

use std::net::IpAddr;

use percent_encoding::percent_decode_str;

use crate::gzip;
use crate::response::Response;

/// What a client asks for.
#[derive(Debug)]
pub struct Request {
    /// The decoded path of the address, without its query.
    pub path: String,
    /// Whether the response may be compressed.
    pub accepts_gzip: bool,
    /// The entity tags of the copies that the client has.
    if_none_match: String,
}

impl Request {
    /// Interprets a complete head. The error is the response that refuses it.
    pub(crate) fn read(head: &httparse::Request<'_, '_>) -> Result<Self, Response> {
        if !matches!(head.method, Some("GET" | "HEAD")) {
            return Err(Response::bare("405 Method Not Allowed").with("Allow", "GET, HEAD"));
        }
        let header = |name: &str| {
            let found = head
                .headers
                .iter()
                .find(|it| it.name.eq_ignore_ascii_case(name))?;
            str::from_utf8(found.value).ok()
        };
        let (host, path) = host_and_path(head.path.unwrap_or_default());
        let is_http_1_0 = head.version == Some(0);
        match host.or_else(|| header("host")) {
            None if !is_http_1_0 => Err(Response::bare("400 Bad Request")),
            Some(host) if is_website(host) => Err(Response::bare(
                "403 Forbidden: use localhost or an IP address",
            )),
            _ => Ok(Self {
                path: percent_decode_str(path).decode_utf8_lossy().into_owned(),
                accepts_gzip: header("accept-encoding").is_some_and(gzip::is_accepted),
                if_none_match: header("if-none-match").unwrap_or_default().to_owned(),
            }),
        }
    }

    /// Whether the client already has the version of a file with this entity tag.
    pub(crate) fn has_version(&self, tag: &str) -> bool {
        self.if_none_match
            .split(',')
            .any(|known| [tag, "*"].contains(&known.trim()))
    }
}

/// Splits a request's target, which is usually a path, but may be a whole URL.
fn host_and_path(target: &str) -> (Option<&str>, &str) {
    let (target, _query) = target.split_once('?').unwrap_or((target, ""));
    let Some(url) = target.strip_prefix("http://") else {
        return (None, target);
    };
    let (host, path) = url
        .find('/')
        .map_or((url, "/"), |slash| url.split_at(slash));
    (Some(host), path)
}

/// Whether a host has a name that another website could point at this machine to read its responses (DNS rebinding).
fn is_website(host: &str) -> bool {
    let name = match host.strip_prefix('[') {
        Some(ipv6) => ipv6.split(']').next(),
        None => host.split(':').next(),
    };
    let name = name.unwrap_or_default().to_ascii_lowercase();
    name != "localhost" && !name.ends_with(".localhost") && name.parse::<IpAddr>().is_err()
}

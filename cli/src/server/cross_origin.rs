//! Keeps the pages of other websites away from the servers on this machine.

use std::net::IpAddr;

use axum::extract::Request;
use axum::http::uri::Authority;
use axum::http::{HeaderMap, StatusCode, header};
use axum::middleware::Next;
use axum::response::{IntoResponse as _, Response};

/// Whether a browser sends the request for a page of another website.
pub(crate) fn is_foreign(headers: &HeaderMap) -> bool {
    let text = |name| headers.get(name).and_then(|value| value.to_str().ok());
    let Some(origin) = text(header::ORIGIN) else {
        return false;
    };
    let host = origin.split_once("://").map(|(_, host)| host);
    host.is_none() || host != text(header::HOST)
}

/// The response to a request from another website's page.
pub(crate) fn foreign() -> Response {
    (
        StatusCode::FORBIDDEN,
        "requests from other websites are not allowed\n",
    )
        .into_response()
}

/// What containers and Prometheus ask for by the name of a service. It tells nothing of the keys, and `/lab` needs the token.
const OPEN_TO_NAMES: [&str; 6] = [
    "/health", "/livez", "/readyz", "/metrics", "/version", "/lab",
];

/// Refuses a browser that reaches this machine by the name of a website, whose pages could read all keys
/// then (DNS rebinding).
pub(super) async fn refuse_websites(request: Request, next: Next) -> Response {
    let value = request.headers().get(header::HOST);
    let host: Option<Authority> = value.and_then(|host| host.to_str().ok()?.parse().ok());
    let is_website = host.is_some_and(|host| {
        let name = host.host().trim_matches(['[', ']']);
        name != "localhost" && name.parse::<IpAddr>().is_err()
    });
    if is_website && !OPEN_TO_NAMES.contains(&request.uri().path()) {
        (
            StatusCode::FORBIDDEN,
            "this host name is not allowed; use localhost or an IP address\n",
        )
            .into_response()
    } else {
        next.run(request).await
    }
}

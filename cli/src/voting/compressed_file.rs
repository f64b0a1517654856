//! Responses that phones download compressed, because many do so at once over one Wi-Fi.

use axum::http::{HeaderMap, HeaderValue, header};
use axum::response::{IntoResponse, Response};
use glassraft_hosting::gzip::compress;

/// A file, compressed once for all phones.
#[derive(Clone, Debug)]
pub(super) struct Compressed {
    kind: &'static str,
    bytes: axum::body::Bytes,
}

impl Compressed {
    pub(super) fn new(kind: &'static str, bytes: &[u8]) -> Self {
        Self {
            kind,
            bytes: compress(bytes).into(),
        }
    }
}

impl IntoResponse for Compressed {
    fn into_response(self) -> Response {
        let mut headers = HeaderMap::new();
        for (name, value) in [
            (header::CONTENT_TYPE, self.kind),
            (header::CONTENT_ENCODING, "gzip"),
            // Phones would keep their connections open, and the number of connections is limited.
            (header::CONNECTION, "close"),
            (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
        ] {
            headers.insert(name, HeaderValue::from_static(value));
        }
        (headers, self.bytes).into_response()
    }
}

//! The responses of the [`Server`](crate::Server).

use std::io::{Result, Write};
use std::sync::Arc;
use std::time::SystemTime;

const NOT_MODIFIED: &str = "304 Not Modified";

/// What a client is sent.
#[derive(Debug)]
pub struct Response {
    status: &'static str,
    headers: Vec<(&'static str, String)>,
    body: Arc<[u8]>,
}

impl Response {
    /// A file with its media type.
    pub fn file(media_type: &'static str, content: impl Into<Arc<[u8]>>) -> Self {
        Self {
            status: "200 OK",
            headers: vec![("Content-Type", media_type.to_owned())],
            body: content.into(),
        }
    }

    /// Says that there is no such file.
    pub fn not_found() -> Self {
        Self::bare("404 Not Found")
    }

    /// Sends the client to another path.
    pub fn redirect(path: impl Into<String>) -> Self {
        Self::bare("307 Temporary Redirect").with("Location", path)
    }

    /// Adds a header.
    #[must_use]
    pub fn with(mut self, name: &'static str, value: impl Into<String>) -> Self {
        self.headers.push((name, value.into()));
        self
    }

    /// Marks the content as a stand-in for one that is not ready yet.
    #[must_use]
    pub fn unavailable(mut self) -> Self {
        self.status = "503 Service Unavailable";
        self.with("Retry-After", "5")
    }

    /// Tells the client to use the copy that it already has.
    pub(crate) fn not_modified() -> Self {
        Self {
            status: NOT_MODIFIED,
            headers: Vec::new(),
            body: Arc::default(),
        }
    }

    /// A response whose text only repeats its status.
    pub(crate) fn bare(status: &'static str) -> Self {
        let text = format!("{status}\n").into_bytes();
        Self {
            status,
            ..Self::file("text/plain", text)
        }
    }

    pub(crate) fn write_head(&self, mut client: impl Write) -> Result<()> {
        let date = httpdate::fmt_http_date(SystemTime::now());
        let mut head = format!("HTTP/1.1 {}\r\nDate: {date}\r\n", self.status);
        for (name, value) in &self.headers {
            head += &format!("{name}: {value}\r\n");
        }
        if self.status != NOT_MODIFIED {
            head += &format!("Content-Length: {}\r\n", self.body.len());
        }
        head += "Connection: close\r\n\r\n";
        client.write_all(head.as_bytes())
    }

    pub(crate) fn write_body(&self, mut client: impl Write) -> Result<()> {
        client.write_all(&self.body)
    }
}

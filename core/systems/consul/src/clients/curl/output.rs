//! What `curl` prints of a response.

use crate::clients::command::Printed;
use crate::http::{Method, Request, Response, indented};

/// What the command line wants to see.
#[derive(Clone, Debug)]
pub(super) struct Printer {
    /// The host of the URL, and what follows it.
    pub(super) host: String,
    pub(super) target: String,
    pub(super) shows_headers: bool,
    pub(super) shows_connection: bool,
    pub(super) hides_body: bool,
    pub(super) fails: bool,
    pub(super) write_out: String,
    pub(super) warning: String,
}

impl Printer {
    pub(super) fn print(&self, request: &Request, response: &Response) -> Printed {
        let mut parts = Vec::new();
        if !self.warning.is_empty() {
            parts.push(self.warning.clone());
        }
        if self.shows_connection {
            parts.push(self.connection(request, response));
        }
        let has_failed = self.fails && response.status >= 400;
        if !self.hides_body && !has_failed {
            parts.push(self.page(request, response));
        }
        let write_out = self.write_out(response);
        if !write_out.is_empty() {
            parts.push(write_out);
        }
        if response.is_unsimulated() && (self.hides_body || has_failed) {
            parts.push(response.body.clone());
        }
        if has_failed {
            parts.push(failed(response.status));
        }
        let text = parts.join("\n");
        if has_failed { Err(text) } else { Ok(text) }
    }

    fn page(&self, request: &Request, response: &Response) -> String {
        let is_json = response.body.starts_with(['{', '[']);
        let body = if request.parameter("pretty").is_some() && is_json {
            indented(&response.body, "    ")
        } else {
            response.body.clone()
        };
        if self.shows_headers {
            format!("{}\n\n{body}", headers(response).join("\n"))
        } else {
            body
        }
    }

    /// The text of `-v`: what was sent after `>`, and what has come after `<`.
    fn connection(&self, request: &Request, response: &Response) -> String {
        let (host, port) = self.host.split_once(':').unwrap_or((&self.host, "80"));
        let method = match request.method {
            Method::Get => "GET",
            Method::Put => "PUT",
            Method::Delete => "DELETE",
        };
        let mut lines = vec![
            format!("*   Trying 127.0.0.1:{port}..."),
            format!("* Connected to {host} (127.0.0.1) port {port} (#0)"),
            format!("> {method} {} HTTP/1.1", self.target),
            format!("> Host: {}", self.host),
            "> User-Agent: curl/7.88.1".to_owned(),
            "> Accept: */*".to_owned(),
        ];
        if !request.body.is_empty() {
            lines.push(format!("> Content-Length: {}", request.body.len()));
        }
        lines.push(">".to_owned());
        lines.extend(headers(response).iter().map(|line| format!("< {line}")));
        lines.push("<".to_owned());
        lines.push(format!("* Connection #0 to host {host} left intact"));
        lines.join("\n")
    }

    /// The text of `-w`, without the line end at its end.
    fn write_out(&self, response: &Response) -> String {
        let status = response.status.to_string();
        let text = self
            .write_out
            .replace("%{http_code}", &status)
            .replace("%{response_code}", &status)
            .replace("\\n", "\n")
            .replace("\\t", "\t");
        text.trim_end_matches('\n').to_owned()
    }
}

/// What `curl --fail` says about a status.
pub(super) fn failed(status: u16) -> String {
    format!("curl: (22) The requested URL returned error: {status}")
}

fn headers(response: &Response) -> Vec<String> {
    let reason = match response.status {
        200 => "OK",
        400 => "Bad Request",
        404 => "Not Found",
        501 => "Not Implemented",
        409 => "Conflict",
        413 => "Request Entity Too Large",
        429 => "Too Many Requests",
        _ => "Internal Server Error",
    };
    let mut headers = vec![format!("HTTP/1.1 {} {reason}", response.status)];
    if let Some(index) = response.index {
        headers.push(format!("X-Consul-Index: {index}"));
    }
    if let Some(known) = response.known_leader {
        let contact_ms = response.last_contact_ms;
        headers.push(format!("X-Consul-Knownleader: {known}"));
        headers.push(format!("X-Consul-Lastcontact: {contact_ms}"));
    }
    headers
}

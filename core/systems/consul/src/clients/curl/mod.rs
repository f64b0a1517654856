//! `curl`, as far as Consul's HTTP interface needs it.

mod options;
mod output;

use crate::address;
use crate::http::{Method, Request};
use glassraft_base::NodeId;
use glassraft_world::{KeyAccess, Meaning};

use super::command::{Command, Printed};
use super::input::Stop;
use super::kv::pairs_in;
use super::task::{Broken, CallResult};

use options::Options;
use output::{Printer, failed};

/// The exit statuses of `curl` for the failures of a request.
const COULD_NOT_CONNECT: i32 = 7;
const HTTP_ERROR: i32 = 22;
const EMPTY_REPLY: i32 = 52;

/// The paths below `/v1/` at which the real Consul accepts POST, by its `agent/http_register.go`. A name follows a final slash.
const POST_PATHS: &str = "acl/login acl/logout acl/templated-policy/preview/ agent/connect/authorize connect/intentions \
    discovery-chain/ internal/acl/authorize operator/keyring operator/raft/transfer-leader peering/establish peering/token query";

/// Why the console does not start `curl` with these arguments: only the real Consul would allow the request.
#[must_use]
pub fn curl_refusal(arguments: &[String]) -> Option<String> {
    let options = Options::parse(arguments, Some("")).ok()?;
    let (_, path) = options.url.split('?').next()?.split_once("/v1/")?;
    let is_real = POST_PATHS
        .split_whitespace()
        .any(|known| path == known || known.ends_with('/') && path.starts_with(known));
    (is_real && options.method_name() == "POST")
        .then(|| format!("glassraft: POST /v1/{path} is not simulated"))
}

impl<'a> Options<'a> {
    fn method_name(&self) -> &'a str {
        self.method.unwrap_or(match &self.body {
            Some(_) => "POST",
            None => "GET",
        })
    }

    /// The request and the address of its agent.
    fn request(&self) -> Result<(&'a str, Request), Stop> {
        let method = match self.method_name() {
            "GET" => Method::Get,
            "PUT" => Method::Put,
            "DELETE" => Method::Delete,
            // The agent refuses the method, which `curl` treats as an error only with `--fail`.
            method => {
                let problem = format!("method {method} not allowed");
                return Err(if self.fails {
                    Stop::new(failed(405), 22)
                } else {
                    Stop::new(problem, 0)
                });
            }
        };
        let url = self.url.strip_prefix("http://").unwrap_or(self.url);
        let (host, path) = url.split_at(url.find('/').unwrap_or(url.len()));
        let (path, query) = path.split_once('?').unwrap_or((path, ""));
        let mut request = Request::new(method, decoded(path));
        request.body = self.body.clone().unwrap_or_default();
        let parameters = query
            .split('&')
            .filter(|parameter| !parameter.is_empty())
            .map(|text| text.split_once('=').unwrap_or((text, "")));
        request.parameters = parameters
            .map(|(name, value)| (name.to_owned(), decoded(value)))
            .collect();
        Ok((host, request))
    }
}

/// Replaces `%20` and the like.
fn decoded(text: &str) -> String {
    let mut bytes = Vec::new();
    let mut rest = text.as_bytes();
    while let Some((first, after)) = rest.split_first() {
        let digits = if *first == b'%' { after.get(..2) } else { None };
        let code = digits.and_then(|code| std::str::from_utf8(code).ok());
        match code.and_then(|code| u8::from_str_radix(code, 16).ok()) {
            Some(byte) => {
                bytes.push(byte);
                rest = &after[2..];
            }
            None => {
                bytes.push(*first);
                rest = after;
            }
        }
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

/// Starts `curl` with the words after its name. `input` is what it reads, if it has to.
pub(super) fn parse(words: &[String], input: Option<&str>) -> Result<Command, Stop> {
    let options = Options::parse(words, input)?;
    let (host, request) = options.request()?;
    let hides_errors = options.hides_errors;
    let refused = move |address: &str| {
        let (name, port) = address.split_once(':').unwrap_or((address, "80"));
        format!(
            "curl: (7) Failed to connect to {name} port {port} after 0 ms: Couldn't connect to server"
        )
    };
    let node: NodeId = address::at_http(host).ok_or_else(|| {
        let problem = if hides_errors {
            String::new()
        } else {
            refused(host)
        };
        Stop::new(problem, COULD_NOT_CONNECT)
    })?;
    let printer = Printer {
        host: host.to_owned(),
        target: match options.url.split_once(host) {
            Some((_, "")) | None => "/".to_owned(),
            Some((_, target)) => target.to_owned(),
        },
        shows_headers: options.shows_headers,
        shows_connection: options.shows_connection,
        hides_body: options.hides_body,
        fails: options.fails,
        write_out: options.write_out.to_owned(),
        warning: options.warning.clone(),
    };
    let print = move |sent: &Request, result: CallResult| -> Printed {
        match result {
            Ok(response) => printer.print(sent, &response),
            Err(Broken::Refused) => Err(refused(&address::http(node))),
            Err(Broken::Closed) => Err("curl: (52) Empty reply from server".to_owned()),
        }
    };
    let is_raw = request.parameter("raw").is_some();
    let lists_pairs = request.method == Method::Get
        && request.path.starts_with("/v1/kv/")
        && request.parameter("keys").is_none()
        && (!is_raw || request.parameter("recurse").is_some());
    let status = |result: &CallResult| match result {
        Ok(_) => HTTP_ERROR,
        Err(Broken::Refused) => COULD_NOT_CONNECT,
        Err(Broken::Closed) => EMPTY_REPLY,
    };
    let mut command = Command::new(node, request, print);
    if lists_pairs && !options.hides_body {
        command = command.with_meaning(pairs_in);
    } else if is_raw {
        command = command.with_meaning(|response| {
            Meaning::Found((response.status != 404).then(|| response.body.clone()))
        });
    }
    Ok(command.with_status(status, hides_errors))
}

/// What a command does with keys. A read is judged only if it has both parameters `consistent` and `raw`.
pub(super) fn key_access(words: &[String]) -> Option<KeyAccess> {
    let (_, request) = Options::parse(words, None).ok()?.request().ok()?;
    let key = request.path.strip_prefix("/v1/kv/");
    if request.method != Method::Get {
        let is_write = key.is_some() || request.path.starts_with("/v1/txn");
        let key = if request.parameter("recurse").is_none() {
            key
        } else {
            None
        };
        return is_write.then(|| KeyAccess::OtherWrite(key.map(str::to_owned)));
    }
    let is_judged = request.parameter("consistent").is_some() && request.parameter("raw").is_some();
    if !is_judged {
        return None;
    }
    let read_key = key?;
    Some(KeyAccess::Read(read_key.to_owned()))
}

//! Calls of the JSON gateway, on clusters of three members and of one.

use std::fmt::Write as _;
use std::fs;
use std::io::ErrorKind;
use std::net::TcpStream;
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, ensure};
use glassraft_tests::real_etcd::{Member, RealEtcd};
use glassraft_tests::recorded::{
    Call, FAULTS, SEND_PAUSE_MS, STARTS, Start, pause_ms, read_time_ms,
};
use serde_json::{Value, json};
use tungstenite::client::IntoClientRequest as _;
use tungstenite::http::HeaderName;
use tungstenite::{Message, WebSocket};
use ureq::http::Request;

use super::file;
use crate::etcd::agent;

/// The longest time until a cluster serves a request.
const START_LIMIT: Duration = Duration::from_secs(30);

/// Makes all calls, and writes the responses.
pub(super) fn record() -> Result<()> {
    let mut lines = String::new();
    for start in STARTS {
        let mut recorder = Recorder::start(start)?;
        for call in start.calls() {
            let call = recorder.record(&call);
            writeln!(lines, "{}", call?)?;
        }
    }
    let path = file("native/etcd/recordings/golden.jsonl");
    println!("{}", path.display());
    Ok(fs::write(path, lines)?)
}

/// A cluster that receives the recorded calls again.
struct Recorder {
    cluster: RealEtcd,
    agent: ureq::Agent,
    /// IDs and tokens of the old recording, with those of this cluster.
    substitutions: Vec<(String, String)>,
}

impl Recorder {
    /// Starts a cluster whose first member leads.
    fn start(start: &Start) -> Result<Self> {
        let member = |name: &str, number: u16| Member {
            name: name.to_owned(),
            client: 23_790 + number,
            peer: 23_800 + number,
            peer_proxy: None,
        };
        let members = match start.members {
            1 => vec![member("one", 5)],
            _ => vec![member("m1", 1), member("m2", 2), member("m3", 3)],
        };
        let quota = start.quota_bytes.to_string();
        let cluster = RealEtcd::start_with(members, &["--quota-backend-bytes", &quota])?;
        let mut recorder = Self {
            cluster,
            agent: agent(),
            substitutions: Vec::new(),
        };
        recorder.wait_for_a_leader()?;
        let status = |url: &str| -> Result<Value> {
            let path = format!("{url}/v3/maintenance/status");
            let mut response = recorder.agent.post(path).send("{}")?;
            Ok(serde_json::from_str(
                &response.body_mut().read_to_string()?,
            )?)
        };
        let urls = &recorder.cluster.urls;
        let first = status(&urls[0])?["header"]["member_id"].clone();
        let mut substitutions = Vec::new();
        for (url, (_, recorded)) in urls.iter().zip(start.member_ids()) {
            let status = status(url)?;
            let id = status["header"]["member_id"].as_str().unwrap_or_default();
            substitutions.push((recorded, id.to_owned()));
            let leads = status["leader"] == status["header"]["member_id"];
            if leads && status["leader"] != first {
                let target = json!({"targetID": first}).to_string();
                let path = format!("{url}/v3/maintenance/transfer-leadership");
                recorder.agent.post(path).send(target)?;
            }
        }
        recorder.substitutions = substitutions;
        recorder.wait_for_a_leader()?;
        Ok(recorder)
    }

    /// Waits until each running member serves a linearizable read.
    fn wait_for_a_leader(&self) -> Result<()> {
        let since = Instant::now();
        for url in &self.cluster.urls {
            let read = || {
                let path = format!("{url}/v3/kv/range");
                let response = self.agent.post(path).send(r#"{"key": "eA=="}"#);
                response.is_ok_and(|response| response.status() == 200)
            };
            while !read() {
                ensure!(since.elapsed() < START_LIMIT, "{url} serves no request");
                thread::sleep(Duration::from_millis(50));
            }
        }
        Ok(())
    }

    fn translate(&self, recorded: &str) -> String {
        let substitutions = self.substitutions.iter();
        substitutions.fold(recorded.to_owned(), |text, (recorded, here)| {
            text.replace(recorded, here)
        })
    }

    /// Makes a call, and returns its new recording.
    fn record(&mut self, call: &Call) -> Result<Value> {
        self.apply_faults(call.seq)?;
        thread::sleep(Duration::from_millis(pause_ms(call)));
        let mut raw: Value = serde_json::from_str(&self.translate(&call.raw.to_string()))?;
        let address = format!("127.0.0.1:{}", call.port);
        let new = match call.raw["kind"].as_str() {
            Some("stream") => self.stream(call, &address, &mut raw),
            Some("websocket") => self.web_socket(call, &address, &mut raw),
            _ => self.unary(call, &address, &mut raw),
        };
        new.with_context(|| call.name.clone())?;
        Ok(raw)
    }

    fn apply_faults(&mut self, seq: u64) -> Result<()> {
        for (_, is_crash, members) in FAULTS.iter().filter(|(before, ..)| *before == seq) {
            for place in members.iter().map(|member| usize::from(*member) - 1) {
                if *is_crash {
                    self.cluster.kill(place)?;
                } else {
                    self.cluster.restart(place)?;
                }
            }
            if !is_crash {
                self.wait_for_a_leader()?;
            }
        }
        Ok(())
    }

    fn unary(&mut self, call: &Call, address: &str, raw: &mut Value) -> Result<()> {
        let mut request = Request::builder()
            .method(raw["method"].as_str().unwrap_or("POST"))
            .uri(format!("http://{address}{}", call.path));
        for (name, value) in headers(raw) {
            request = request.header(name, value);
        }
        let response = self.agent.run(request.body(self.translate(&call.request))?);
        let (status, text) = match response {
            Ok(mut response) => {
                let status = response.status().as_u16();
                (json!(status), response.body_mut().read_to_string()?)
            }
            Err(error) => (json!(-1), error.to_string()),
        };
        self.substitutions.extend(call.generated_id(&text));
        raw["status"] = status;
        raw["response_text"] = json!(text);
        Ok(())
    }

    /// Makes the calls that were made while a stream was open.
    fn side_call(&self, address: &str, path: &Value, body: &Value) -> Result<(u16, String)> {
        let url = format!("http://{address}{}", path.as_str().unwrap_or_default());
        let mut response = self.agent.post(url).send(body.to_string())?;
        let text = response.body_mut().read_to_string()?;
        Ok((response.status().as_u16(), text))
    }

    /// Opens a stream. Etcd reads and answers at the same time only on a WebSocket.
    fn connect(call: &Call, address: &str, raw: &Value) -> Result<Socket> {
        let connection = TcpStream::connect(address)?;
        connection.set_read_timeout(Some(Duration::from_millis(SEND_PAUSE_MS)))?;
        let mut request = format!("ws://{address}{}", call.path).into_client_request()?;
        for (name, value) in headers(raw) {
            // So a page in a browser sends its token, since it cannot choose the headers of a WebSocket.
            let (name, value) = match &*name {
                "Authorization" => (
                    "Sec-WebSocket-Protocol".to_owned(),
                    format!("Bearer, {value}"),
                ),
                _ => (name, value),
            };
            let name = HeaderName::try_from(name)?;
            request.headers_mut().insert(name, value.try_into()?);
        }
        Ok(tungstenite::client(request, connection)?.0)
    }

    /// Sends all messages of a stream, makes the calls beside it, and reads what comes.
    fn stream(&self, call: &Call, address: &str, raw: &mut Value) -> Result<()> {
        let mut socket = Self::connect(call, address, raw)?;
        let mut lines = Vec::new();
        for message in &call.stream {
            socket.send(Message::text(self.translate(message)))?;
            read_messages(&mut socket, &mut lines)?;
        }
        for made in raw["side_calls"].as_array_mut().into_iter().flatten() {
            let (status, text) = self.side_call(address, &made["path"], &made["request"])?;
            made["status"] = json!(status);
            made["response"] = json!(text);
        }
        let end = Instant::now() + Duration::from_millis(read_time_ms(call));
        while Instant::now() < end {
            read_messages(&mut socket, &mut lines)?;
        }
        raw["response_lines"] = lines.into();
        Ok(())
    }

    /// Repeats a conversation on a WebSocket.
    fn web_socket(&self, call: &Call, address: &str, raw: &mut Value) -> Result<()> {
        let mut socket = Self::connect(call, address, raw)?;
        let mut log = Vec::new();
        for entry in raw["log"].as_array().into_iter().flatten() {
            if let Some(message) = entry.get("send") {
                socket.send(Message::text(message.to_string()))?;
                log.push(entry.clone());
            } else if let Some(path) = entry.get("side") {
                let (_, text) = self.side_call(address, path, &entry["request"])?;
                let mut made = entry.clone();
                made["response"] = json!(text);
                log.push(made);
            } else {
                continue;
            }
            let mut received = Vec::new();
            read_messages(&mut socket, &mut received)?;
            log.extend(received.into_iter().map(|text| json!({"text": text})));
        }
        raw["log"] = log.into();
        Ok(())
    }
}

type Socket = WebSocket<TcpStream>;

/// Reads the messages that come before a pause.
fn read_messages(socket: &mut Socket, texts: &mut Vec<String>) -> Result<()> {
    loop {
        match socket.read() {
            Ok(Message::Text(text)) => texts.push(text.as_str().to_owned()),
            Ok(_) => {}
            // The server has ended the stream.
            Err(tungstenite::Error::ConnectionClosed | tungstenite::Error::Protocol(_)) => break,
            Err(tungstenite::Error::Io(error)) => match error.kind() {
                ErrorKind::WouldBlock | ErrorKind::TimedOut => break,
                _ => return Err(error.into()),
            },
            Err(error) => return Err(error.into()),
        }
    }
    Ok(())
}

fn headers(raw: &Value) -> Vec<(String, String)> {
    let headers = raw["req_headers"].as_object().into_iter().flatten();
    headers
        .map(|(name, value)| (name.clone(), value.as_str().unwrap_or_default().to_owned()))
        .collect()
}

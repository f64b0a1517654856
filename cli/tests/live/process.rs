//! A process of `glassraft live`.

use std::process::Command;
use std::time::{Duration, Instant};

use glassraft_tests::live_process::LiveProcess;

pub const PROGRAM: &str = env!("CARGO_BIN_EXE_glassraft");

/// The longest wait for a condition.
const LIMIT: Duration = Duration::from_secs(30);

const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// The token that callers need to act on the cluster.
const TOKEN: &str = "token-of-the-tests";

/// A cluster. Its process is stopped when this is dropped.
pub struct Live {
    process: LiveProcess,
    /// The addresses of the nodes, without `http://`.
    pub nodes: Vec<String>,
}

/// An answer of the process.
#[derive(Debug, PartialEq, Eq)]
pub struct Answer {
    pub status: u16,
    pub text: String,
}

impl Live {
    /// Starts a cluster with these options, and waits until it has printed its addresses.
    pub fn start(options: &[&str]) -> Self {
        // A later option has priority.
        Self::start_process(&[&["--network", "fast"], options].concat())
    }

    /// Continues the run in the file of an earlier process.
    pub fn start_again(record: &str) -> Self {
        Self::start_process(&["--record", record])
    }

    /// Continues a saved run.
    pub fn start_saved(file: &str) -> Self {
        Self::start_process(&[file])
    }

    /// Shows a real cluster in the app.
    pub fn start_attached(urls: &[String]) -> Self {
        Self::start_process(&["--attach", &urls.join(",")])
    }

    /// Returns why the program does not start with these options.
    pub fn fail(options: &[&str]) -> String {
        // Some options are refused only after the ports were taken. A later `--port` has priority.
        let mut program = Command::new(PROGRAM);
        program.args(["live", "--port", "0"]).args(options);
        let output = program.output().expect("the program starts");
        assert!(!output.status.success(), "it has succeeded: {options:?}");
        String::from_utf8(output.stderr).expect("the output is UTF-8")
    }

    /// Starts the program with exactly these options.
    pub fn start_process(options: &[&str]) -> Self {
        let process = LiveProcess::start(PROGRAM, &[&["--token", TOKEN], options].concat())
            .expect("the program starts");
        let nodes = process
            .nodes
            .iter()
            .map(|url| url.trim_start_matches("http://").to_owned());
        Self {
            nodes: nodes.collect(),
            process,
        }
    }

    /// The URLs of all nodes.
    pub fn urls(&self) -> Vec<String> {
        self.process.nodes.clone()
    }

    /// The flags with which `etcdctl` uses the certificates of `--tls`.
    pub fn etcdctl_flags(&self) -> Vec<String> {
        let words = self.process.tls.split_whitespace();
        words.skip(1).map(str::to_owned).collect()
    }

    /// Runs a console line, and returns its output and its exit status.
    pub fn lab(&self, line: &str) -> (String, i32) {
        let mut response = agent()
            .post(self.address("/lab"))
            .header("Authorization", format!("Bearer {TOKEN}"))
            .send(line)
            .expect("the process answers");
        let header = response.headers().get("X-Exit-Status");
        let exit = header.and_then(|exit| exit.to_str().ok()?.parse().ok());
        let text = response.body_mut().read_to_string().expect("a text");
        assert_eq!(response.status(), 200, "{line}: {text}");
        (text, exit.expect("an exit status"))
    }

    /// Runs a console line that succeeds.
    pub fn act(&self, line: &str) {
        let (output, exit) = self.lab(line);
        assert_eq!(exit, 0, "{line}: {output}");
    }

    /// Gets a file from the address of the app.
    pub fn get(&self, path: &str) -> Answer {
        get(&self.address(path), &[]).expect("the process answers")
    }

    /// Sends a request to the address of the app.
    pub fn post(&self, path: &str, headers: &[(&str, &str)], body: &str) -> Answer {
        post(&self.address(path), headers, body).expect("the process answers")
    }

    /// The address of a path beside the app.
    pub fn address(&self, path: &str) -> String {
        let (app, _) = self.process.act.split_once("/?").expect("there is a token");
        format!("{app}{path}")
    }

    /// The address of the stream from which the app learns of the cluster, for a tab with the token.
    pub fn stream(&self) -> String {
        let with_token = self.process.act.replace("/?", "/live?");
        with_token.replacen("http", "ws", 1)
    }
}

fn agent() -> ureq::Agent {
    ureq::Agent::config_builder()
        .timeout_global(Some(LIMIT))
        .http_status_as_error(false)
        // Proxies from the environment are not for the loopback interface.
        .proxy(None)
        .build()
        .into()
}

/// Gets an URL. `None` if the server refuses the connection.
pub fn get(url: &str, headers: &[(&str, &str)]) -> Option<Answer> {
    let mut request = agent().get(url);
    for (name, value) in headers {
        request = request.header(*name, *value);
    }
    read(request.call())
}

/// Posts a text. `None` if the server refuses the connection.
pub fn post(url: &str, headers: &[(&str, &str)], body: &str) -> Option<Answer> {
    let mut request = agent().post(url);
    for (name, value) in headers {
        request = request.header(*name, *value);
    }
    read(request.send(body))
}

fn read(response: Result<ureq::http::Response<ureq::Body>, ureq::Error>) -> Option<Answer> {
    let mut response = response.ok()?;
    Some(Answer {
        status: response.status().as_u16(),
        text: response.body_mut().read_to_string().ok()?,
    })
}

/// Waits until a condition holds.
pub fn wait_until(what: &str, mut condition: impl FnMut() -> bool) {
    let start = Instant::now();
    while !condition() {
        assert!(start.elapsed() < LIMIT, "timed out: {what}");
        std::thread::sleep(POLL_INTERVAL);
    }
}

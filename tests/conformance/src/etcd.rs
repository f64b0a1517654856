//! A real etcd with one member, on the loopback interface, in a temporary folder.

use std::io::{BufRead as _, BufReader};
use std::process::{Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use glassraft_tests::real_etcd::{Member, RealEtcd, free_members};
use serde_json::Value;
use ureq::Body;
use ureq::http::Response;

/// The longest time until etcd serves requests.
const START_LIMIT: Duration = Duration::from_secs(30);

/// The timeout of a request.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(20);

/// A running server. It is stopped when this is dropped.
#[derive(Debug)]
pub(crate) struct Etcd {
    server: RealEtcd,
    member: Member,
    agent: ureq::Agent,
}

impl Etcd {
    /// Starts a server, and waits until it serves requests. Another process can take the chosen
    /// ports first, so the start is attempted several times.
    pub(crate) fn start() -> Result<Self> {
        const ATTEMPTS: u32 = 3;
        // The cost of password hashes does not influence the comparison.
        const OPTIONS: [&str; 3] = ["--unsafe-no-fsync", "--bcrypt-cost", "4"];
        let start = || Self::start_at(free_members(1)?.remove(0), &OPTIONS);
        let mut started = start();
        for _ in 1..ATTEMPTS {
            if started.is_ok() {
                break;
            }
            started = start();
        }
        started
    }

    /// Starts a server at these ports, with these flags.
    pub(crate) fn start_at(member: Member, options: &[&str]) -> Result<Self> {
        let server = RealEtcd::start_with(vec![member.clone()], options).context(
            "etcd cannot be started: `cargo xtask conformance` has it on the search path",
        )?;
        let mut etcd = Self {
            server,
            member,
            agent: agent(),
        };
        etcd.wait_until_it_serves()?;
        Ok(etcd)
    }

    /// The last line that the server has written, if it has crashed. A watch with previous values can do that to
    /// etcd 3.7.4 while a compaction is deleting them ("range failed to find revision pair").
    pub(crate) fn crash(&mut self) -> Result<Option<String>> {
        // A connection breaks shortly before the process ends.
        const LIMIT: Duration = Duration::from_secs(2);
        const POLL_INTERVAL: Duration = Duration::from_millis(10);
        let since = Instant::now();
        while since.elapsed() < LIMIT {
            if let Some(log) = self.server.exited(0)? {
                let last = log.lines().last().unwrap_or_default();
                return Ok(Some(last.chars().take(200).collect()));
            }
            thread::sleep(POLL_INTERVAL);
        }
        Ok(None)
    }

    fn wait_until_it_serves(&mut self) -> Result<()> {
        const POLL_INTERVAL: Duration = Duration::from_millis(10);
        let since = Instant::now();
        loop {
            if let Some(log) = self.server.exited(0)? {
                bail!("etcd exited: {log}");
            }
            let health = format!("{}/health", self.member.client_url());
            let health = self.agent.get(health).call();
            if health.is_ok_and(|response| response.status() == 200) {
                return Ok(());
            }
            ensure!(
                since.elapsed() < START_LIMIT,
                "etcd does not serve requests in time"
            );
            thread::sleep(POLL_INTERVAL);
        }
    }

    /// Sends a request. An empty token means none.
    fn send(&self, token: &str, path: &str, body: &str) -> Result<Response<Body>> {
        let mut request = self
            .agent
            .post(format!("{}{path}", self.member.client_url()));
        if !token.is_empty() {
            request = request.header("Authorization", token);
        }
        let response = request.send(body);
        response.with_context(|| format!("etcd did not answer {path} {body}"))
    }

    /// Sends a request, and returns the body of the response.
    pub(crate) fn call(&self, token: &str, path: &str, body: &str) -> Result<String> {
        let mut response = self.send(token, path, body)?;
        Ok(response.body_mut().read_to_string()?.trim_end().to_owned())
    }

    /// Creates a watcher, and returns its responses up to the first one that meets the condition.
    pub(crate) fn watch(
        &self,
        body: &str,
        condition: impl FnMut(&Value) -> bool,
    ) -> Result<Vec<Value>> {
        self.read_watch("", body, condition)
    }

    /// Creates a watcher, and returns its first response.
    pub(crate) fn first_watch_response(&self, token: &str, body: &str) -> Result<Value> {
        let mut lines = self.read_watch(token, body, |_| true)?;
        Ok(lines.remove(0))
    }

    fn read_watch(
        &self,
        token: &str,
        body: &str,
        mut condition: impl FnMut(&Value) -> bool,
    ) -> Result<Vec<Value>> {
        let response = self.send(token, "/v3/watch", body)?;
        let mut reader = BufReader::new(response.into_body().into_reader());
        let mut lines = Vec::new();
        loop {
            let mut line = String::new();
            ensure!(reader.read_line(&mut line)? > 0, "etcd ended the stream");
            let value = serde_json::from_str(&line)?;
            let is_last = condition(&value);
            lines.push(value);
            if is_last {
                return Ok(lines);
            }
        }
    }

    /// Runs `etcdctl`, and returns its output.
    pub(crate) fn etcdctl(&self, words: &[&str]) -> Result<String> {
        let output = Command::new("etcdctl")
            .args(["--endpoints", &self.member.client_url()])
            .args(words)
            .output()
            .context(
                "etcdctl cannot be started: `cargo xtask conformance` has it on the search path",
            )?;
        Ok(String::from_utf8_lossy(&output.stdout).into_owned())
    }

    /// The addresses for clients and for members, like `127.0.0.1:2379`.
    pub(crate) fn addresses(&self) -> [String; 2] {
        [self.member.client, self.member.peer].map(|port| format!("127.0.0.1:{port}"))
    }

    /// Runs a shell line whose `etcdctl` uses this server. Returns the output, including errors,
    /// and the exit status.
    pub(crate) fn shell(&self, line: &str) -> Result<(String, i32)> {
        self.run(
            self.shell_command(line)
                .env("ETCDCTL_ENDPOINTS", &self.addresses()[0]),
        )
    }

    /// Runs a shell line as it is typed beside a server with the default ports.
    pub(crate) fn type_line(&self, line: &str) -> Result<(String, i32)> {
        self.run(&mut self.shell_command(line))
    }

    fn shell_command(&self, line: &str) -> Command {
        // More than any command needs that ends by itself.
        let mut command = Command::new("timeout");
        command.args(["90", "sh", "-c"]);
        command.arg(format!("exec 2>&1\n{line}\n"));
        command.current_dir(&self.server.folder);
        command.env("LC_ALL", "C").stdin(Stdio::null());
        command
    }

    fn run(&self, command: &mut Command) -> Result<(String, i32)> {
        let output = command.output().context("there is no shell")?;
        let exit = output.status.code().unwrap_or(-1);
        Ok((String::from_utf8_lossy(&output.stdout).into_owned(), exit))
    }
}

/// Sends requests to servers on this machine.
pub(crate) fn agent() -> ureq::Agent {
    ureq::Agent::config_builder()
        .timeout_global(Some(REQUEST_TIMEOUT))
        .http_status_as_error(false)
        // Proxies from the environment are not for the loopback interface.
        .proxy(None)
        .build()
        .into()
}

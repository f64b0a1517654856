//! `consul lock`: runs a command while it holds a lock (`command/lock/lock.go`, `api/lock.go`).
//!
//! The command itself only takes time: `sleep 30` takes 30 s, and `echo` none. The console refuses any other
//! ([`refusal`]), except in runs before behaviour 7, where it takes a second.

use serde::Deserialize;

use crate::duration;
use crate::http::{KeyPair, Method, Request, Response, to_json};
use glassraft_base::{Behaviour, Micros, NodeId};

use super::flags::Flags;
use super::kv::read;
use super::task::{CallResult, Purpose, Steps, Task, body};

const SECOND: Micros = 1_000_000;

/// The time to live of the session. It is renewed after half of that.
const TTL: &str = "15s";
const RENEW_US: Micros = 15 * SECOND / 2;

/// The flags by which all programs recognize a key that is a lock.
const LOCK_FLAGS: u64 = 0x2ddc_cbc0_58a5_0c18;

/// The end of the key that a lock has below its prefix.
pub(super) const KEY_SUFFIX: &str = "/.lock";

/// The pause before the next attempt after a refused one.
const RETRY_US: Micros = 5 * SECOND;

/// How often the program retries a failed check of its lock before the lock counts as lost.
const MONITOR_RETRIES: u32 = 3;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    /// The program waits for the lock.
    Waiting,
    /// The command runs.
    Holding,
    /// The program gives the lock back.
    Ending,
}

/// A running `consul lock`.
#[derive(Clone, Debug)]
pub(super) struct Lock {
    pub(super) node: NodeId,
    key: String,
    name: String,
    command: String,
    is_verbose: bool,
    phase: Phase,
    session: String,
    /// The index of the last look at the key.
    index: u64,
    failures: u32,
    renew_at: Option<Micros>,
    /// When the program looks at the key again.
    retry_at: Option<Micros>,
    ends_at: Option<Micros>,
    gives_up_at: Option<Micros>,
    timeout_us: Micros,
}

#[derive(Deserialize)]
struct Created {
    #[serde(rename = "ID")]
    id: String,
}

/// The body of a request for a session.
#[derive(serde::Serialize)]
#[serde(rename_all = "PascalCase")]
struct NewSession<'a> {
    name: &'a str,
    #[serde(rename = "TTL")]
    ttl: &'a str,
}

/// Why `consul` with these arguments would lock for a command that nothing would run.
pub(super) fn refusal(arguments: &[String]) -> Option<String> {
    let (_, rest) = arguments
        .split_first()
        .filter(|(first, _)| *first == "lock")?;
    let command = Lock::parse(rest, NodeId::new(1)?, Behaviour::PRESENT)
        .ok()?
        .command;
    let is_simulated = match command.split_whitespace().collect::<Vec<_>>()[..] {
        ["sleep", seconds] => seconds.parse::<u64>().is_ok(),
        ["echo", ..] => !command.contains(['$', '`', ';', '&', '|', '<', '>']),
        _ => false,
    };
    (!is_simulated).then(|| format!("The simulation cannot run `{command}' under a lock, only `sleep' for whole seconds and `echo TEXT'"))
}

impl Lock {
    /// Reads the words after `lock`.
    pub(super) fn parse(
        words: &[String],
        beside: NodeId,
        behaviour: Behaviour,
    ) -> Result<Self, String> {
        let switches = ["child-exit-code", "pass-stdin", "shell", "verbose"];
        let options = ["n", "name", "timeout", "try", "monitor-retry"];
        let flags = Flags::parse(words, &switches, &options)?;
        let [path, child @ ..] = flags.arguments.as_slice() else {
            return Err("Key prefix and child command must be specified".to_owned());
        };
        if child.is_empty() {
            return Err("Key prefix and child command must be specified".to_owned());
        }
        if !matches!(flags.get("n"), "" | "1") {
            return Err("Only locks with one holder are simulated".to_owned());
        }
        let prefix = path.trim_matches('/');
        let command = child.join(" ");
        let timeout = match flags.get("timeout") {
            "" => flags.get("try"),
            timeout => timeout,
        };
        let timeout_ms = match timeout {
            "" => 0,
            timeout => duration::parse_ms(timeout, behaviour)?,
        };
        Ok(Self {
            node: flags.node(beside)?,
            key: format!("{prefix}{KEY_SUFFIX}"),
            name: match flags.get("name") {
                "" => format!("Consul lock for '{command}' at '{prefix}'"),
                name => name.to_owned(),
            },
            command,
            is_verbose: flags.has("verbose"),
            phase: Phase::Waiting,
            session: String::new(),
            index: 0,
            failures: 0,
            renew_at: None,
            retry_at: None,
            ends_at: None,
            gives_up_at: None,
            timeout_us: timeout_ms * 1_000,
        })
    }

    fn say(&self, text: &str, steps: &mut Steps) {
        if self.is_verbose {
            steps.print(text);
        }
    }

    fn path(&self) -> String {
        format!("/v1/kv/{}", self.key)
    }

    /// Asks to destroy the session, and exits without waiting for the response.
    fn end(&self, status: i32, steps: &mut Steps) {
        if !self.session.is_empty() {
            let path = format!("/v1/session/destroy/{}", self.session);
            steps.call(Purpose::DestroySession, Request::put(path, ""));
        }
        steps.exit(status);
    }

    fn fail(&self, problem: &str, steps: &mut Steps) {
        steps.print(problem);
        self.end(1, steps);
    }

    /// Reads the lock's key with a blocking query, which returns when the key has changed or after 15 s.
    fn look(&self, steps: &mut Steps) {
        let request = Request::get(self.path())
            .with("wait", "15s")
            .with("index", self.index.to_string());
        steps.call(Purpose::Look, request);
    }

    /// Waits for a change of the lock's key, with a blocking query in the consistent mode.
    fn monitor(&self, steps: &mut Steps) {
        let request = Request::get(self.path())
            .flag("consistent", true)
            .with("index", self.index.to_string());
        steps.call(Purpose::Monitor, request);
    }

    /// The key of a response, and its index.
    fn pair(&self, result: CallResult) -> Result<(Option<KeyPair>, u64), String> {
        if let Ok(Response {
            status: 404, index, ..
        }) = &result
        {
            return Ok((None, index.unwrap_or(0)));
        }
        let response = body(&Request::get(self.path()), self.node, result)?;
        let pairs: Vec<KeyPair> = read(&response.body)?;
        Ok((pairs.into_iter().next(), response.index.unwrap_or(0)))
    }

    fn on_look(&mut self, result: CallResult, steps: &mut Steps) {
        let (pair, index) = match self.pair(result) {
            Ok(found) => found,
            Err(error) => {
                let problem = format!("Lock acquisition failed: failed to read lock: {error}");
                self.fail(&problem, steps);
                return;
            }
        };
        match pair {
            Some(pair) if pair.flags != LOCK_FLAGS => {
                let problem = "Lock acquisition failed: Existing key does not match lock use";
                self.fail(problem, steps);
            }
            Some(pair) if !pair.session.is_empty() => {
                self.index = index;
                self.look(steps);
            }
            _ => {
                let request = Request::put(self.path(), "").with("acquire", self.session.as_str());
                steps.call(
                    Purpose::Acquire,
                    request.with("flags", LOCK_FLAGS.to_string()),
                );
            }
        }
    }

    fn on_acquire(&mut self, result: CallResult, steps: &mut Steps) {
        match body(&Request::put(self.path(), ""), self.node, result) {
            Ok(response) if response.body == "true" => {
                self.phase = Phase::Holding;
                self.gives_up_at = None;
                self.say("Starting handler", steps);
                self.index = 0;
                self.monitor(steps);
                self.start_command(steps);
            }
            Ok(_) => self.retry_at = Some(steps.wake_after(RETRY_US)),
            Err(error) => {
                let problem = format!("Lock acquisition failed: failed to acquire lock: {error}");
                self.fail(&problem, steps);
            }
        }
    }

    fn start_command(&mut self, steps: &mut Steps) {
        let mut words = self.command.split_whitespace();
        let seconds = match (words.next(), words.next()) {
            (Some("sleep"), Some(seconds)) => seconds.parse().unwrap_or(0),
            (Some("echo"), _) => {
                steps.print(self.command["echo".len()..].trim());
                0
            }
            _ => 1,
        };
        self.ends_at = Some(steps.wake_after(SECOND.saturating_mul(seconds)));
    }

    fn on_monitor(&mut self, result: CallResult, steps: &mut Steps) {
        if self.phase != Phase::Holding {
            return;
        }
        match self.pair(result) {
            Ok((Some(pair), index)) if pair.session == self.session => {
                self.failures = 0;
                self.index = index;
                self.monitor(steps);
            }
            Err(_) if self.failures < MONITOR_RETRIES => {
                self.failures += 1;
                self.index = 0;
                self.retry_at = Some(steps.wake_after(SECOND));
            }
            _ => {
                self.say("Lock lost, killing child", steps);
                self.kill_command(steps);
            }
        }
    }

    /// Ends the command with SIGTERM, and gives the lock back.
    fn kill_command(&mut self, steps: &mut Steps) {
        self.say("Terminating child", steps);
        steps.print("Error running handler: signal: terminated");
        self.say("Child terminated", steps);
        self.release(steps);
    }

    fn release(&mut self, steps: &mut Steps) {
        self.phase = Phase::Ending;
        self.ends_at = None;
        self.retry_at = None;
        self.renew_at = None;
        let request = Request::put(self.path(), "").with("release", self.session.as_str());
        steps.call(
            Purpose::Release,
            request.with("flags", LOCK_FLAGS.to_string()),
        );
    }

    fn on_release(&mut self, result: CallResult, steps: &mut Steps) {
        match body(&Request::put(self.path(), ""), self.node, result) {
            Ok(_) => steps.call(Purpose::LookAgain, Request::get(self.path())),
            Err(error) => {
                let problem = format!("Lock release failed: failed to release lock: {error}");
                self.fail(&problem, steps);
            }
        }
    }

    fn on_look_again(&mut self, result: CallResult, steps: &mut Steps) {
        match self.pair(result) {
            Ok((Some(pair), _)) if pair.session.is_empty() => {
                let request = Request::new(Method::Delete, self.path());
                steps.call(
                    Purpose::Remove,
                    request.with("cas", pair.modify_index.to_string()),
                );
            }
            Ok((pair, _)) => self.clean_up(pair.is_none(), steps),
            Err(error) => {
                let problem = format!("Lock cleanup failed: failed to read lock: {error}");
                self.fail(&problem, steps);
            }
        }
    }

    fn clean_up(&mut self, is_removed: bool, steps: &mut Steps) {
        let text = if is_removed {
            "Cleanup succeeded"
        } else {
            "Cleanup aborted, lock in use"
        };
        self.say(text, steps);
        self.end(0, steps);
    }
}

impl Task for Lock {
    fn start(&mut self, steps: &mut Steps) {
        self.say(&format!("Setting up lock at path: {}", self.key), steps);
        self.say("Attempting lock acquisition", steps);
        if self.timeout_us > 0 {
            self.gives_up_at = Some(steps.wake_after(self.timeout_us));
        }
        let session = to_json(&NewSession {
            name: &self.name,
            ttl: TTL,
        });
        let request = Request::put("/v1/session/create", session);
        steps.call(Purpose::CreateSession, request);
    }

    fn on_response(&mut self, purpose: Purpose, result: CallResult, steps: &mut Steps) {
        match purpose {
            Purpose::CreateSession => {
                let request = Request::put("/v1/session/create", "");
                let created = body(&request, self.node, result)
                    .and_then(|response| read::<Created>(&response.body));
                match created {
                    Ok(created) => {
                        self.session = created.id;
                        self.renew_at = Some(steps.wake_after(RENEW_US));
                        self.look(steps);
                    }
                    Err(error) => {
                        let problem =
                            format!("Lock acquisition failed: failed to create session: {error}");
                        self.fail(&problem, steps);
                    }
                }
            }
            Purpose::Look => self.on_look(result, steps),
            Purpose::Acquire => self.on_acquire(result, steps),
            Purpose::Monitor => self.on_monitor(result, steps),
            Purpose::Release => self.on_release(result, steps),
            Purpose::LookAgain => self.on_look_again(result, steps),
            Purpose::Remove => {
                let is_removed = matches!(result, Ok(response) if response.body == "true");
                self.clean_up(is_removed, steps);
            }
            // If a session could not be renewed, the program notices that when it reads the lock's key.
            Purpose::RenewSession | Purpose::DestroySession | Purpose::Command => {}
        }
    }

    fn on_time(&mut self, steps: &mut Steps) {
        let now = steps.now;
        let is_due = |at: &mut Option<Micros>| at.take_if(|at| *at <= now).is_some();
        if is_due(&mut self.renew_at) {
            let path = format!("/v1/session/renew/{}", self.session);
            steps.call(Purpose::RenewSession, Request::put(path, ""));
            self.renew_at = Some(steps.wake_after(RENEW_US));
        }
        if is_due(&mut self.retry_at) {
            match self.phase {
                Phase::Waiting => self.look(steps),
                Phase::Holding => self.monitor(steps),
                Phase::Ending => {}
            }
        }
        if is_due(&mut self.gives_up_at) {
            let problem = "Shutdown triggered or timeout during lock acquisition";
            self.fail(problem, steps);
            return;
        }
        if is_due(&mut self.ends_at) {
            self.say("Child terminated, releasing lock", steps);
            self.release(steps);
        }
    }

    fn interrupt(&mut self, steps: &mut Steps) {
        match self.phase {
            Phase::Waiting => {
                let problem = "Shutdown triggered or timeout during lock acquisition";
                self.fail(problem, steps);
            }
            Phase::Holding => {
                self.say("Shutdown triggered, killing child", steps);
                self.kill_command(steps);
            }
            Phase::Ending => self.end(130, steps),
        }
    }
}

//! The command line of `redis-cli`.

use crate::address::{HOST, Process};
use crate::server::write_access;
use glassraft_base::NodeId;
use glassraft_world::KeyAccess;

use super::help;

/// What a command line asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Options {
    /// The program to connect to.
    pub(super) process: Process,
    pub(super) node: NodeId,
    /// Whether replies are printed as into a pipe.
    pub(super) is_raw: bool,
    /// Whether an error as a reply sets the exit status.
    pub(super) fails_on_errors: bool,
    /// The command; empty for a session that reads commands.
    pub(super) command: Vec<String>,
}

/// What the program does with its command line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Task {
    Connect(Options),
    /// The program prints a text, and ends.
    Print(String),
}

impl Options {
    /// Parses the words after the name of the program. Without an address, the client connects to the server on `node`.
    pub(super) fn parse(words: &[String], node: NodeId) -> Result<Task, String> {
        let mut options = Self {
            process: Process::Server,
            node,
            is_raw: false,
            fails_on_errors: false,
            command: Vec::new(),
        };
        let mut host = HOST;
        let mut port = options.process.port(node);
        let mut words = words.iter();
        while let Some(word) = words.next() {
            let mut value = || {
                let problem = || format!("Unrecognized option or bad number of args for: '{word}'");
                words.next().map(String::as_str).ok_or_else(problem)
            };
            match word.as_str() {
                "--help" => return Ok(Task::Print(help::usage())),
                "-v" | "--version" => return Ok(Task::Print(help::version())),
                "-h" => match value() {
                    Ok(name) => host = name,
                    Err(_) => return Ok(Task::Print(help::usage())),
                },
                "-p" => port = value()?.parse().unwrap_or(0),
                "-u" => (host, port) = parse_url(value()?)?,
                "-n" => {
                    if value()? != "0" {
                        return Err("The simulation has database 0 only.".to_owned());
                    }
                }
                "--raw" => options.is_raw = true,
                "--no-raw" => options.is_raw = false,
                "-e" => options.fails_on_errors = true,
                // The protocol, and where keys are in a cluster, make no difference here.
                "-2" | "-c" | "--no-auth-warning" => {}
                option if help::is_lacking(option) => {
                    return Err(format!("The simulation's redis-cli has no {option}."));
                }
                option if option.starts_with('-') => {
                    return Err(format!(
                        "Unrecognized option or bad number of args for: '{option}'"
                    ));
                }
                "help" => return Ok(Task::Print(help::commands())),
                _ => {
                    options.command.push(word.clone());
                    options.command.extend(words.by_ref().cloned());
                }
            }
        }
        if ![HOST, "localhost"].contains(&host) {
            return Err(format!(
                "Could not connect to Redis at {host}:{port}: Name or service not known"
            ));
        }
        (options.process, options.node) =
            Process::at_port(port).ok_or_else(|| refused(&format!("{HOST}:{port}")))?;
        Ok(Task::Connect(options))
    }

    pub(super) fn address(&self) -> String {
        self.process.address(self.node)
    }
}

/// The host and the port of `redis://HOST:PORT`.
fn parse_url(url: &str) -> Result<(&str, u16), String> {
    let address = url
        .strip_prefix("redis://")
        .ok_or("Invalid URI scheme")?
        .trim_end_matches("/0");
    let (host, port) = address.split_once(':').unwrap_or((address, "6379"));
    Ok((host, port.parse().unwrap_or(0)))
}

/// What the program prints if nothing listens at an address.
pub(super) fn refused(address: &str) -> String {
    format!("Could not connect to Redis at {address}: Connection refused")
}

/// What a command does with keys.
pub(crate) fn operation(words: &[String]) -> Option<KeyAccess> {
    let name = words.first()?.to_lowercase();
    match (name.as_str(), &words[1..]) {
        ("get", [key]) => Some(KeyAccess::Read(key.clone())),
        ("set", [key, value]) => Some(KeyAccess::Write(key.clone(), value.clone())),
        (_, arguments) => write_access(&name, arguments),
    }
}

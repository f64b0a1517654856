//! The options of `zkCli.sh`.

use crate::address::{self, HOST};
use glassraft_base::NodeId;

use super::arguments::{Mistake, number};

/// The timeout that the program asks for.
pub(super) const TIMEOUT_MS: u64 = 30_000;

/// What a command line asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Options {
    /// The addresses as the user wrote them, for the prompt.
    pub(super) addresses: String,
    /// The servers that the client may use.
    pub(super) servers: Vec<NodeId>,
    pub(super) timeout_ms: u64,
    /// The command; empty for a session that reads commands.
    pub(super) command: Vec<String>,
}

impl Options {
    /// Parses the words after the name of the program. Without an address, the client connects to the server on `node`.
    pub(super) fn parse(words: &[String], node: NodeId) -> Result<Self, String> {
        let mut options = Self {
            addresses: address::client_address(node),
            servers: vec![node],
            timeout_ms: TIMEOUT_MS,
            command: Vec::new(),
        };
        let mut words = words.iter();
        while let Some(word) = words.next() {
            let mut argument = || {
                let argument = words.next();
                argument.ok_or_else(|| format!("Error: no argument found for option {word}"))
            };
            match word.as_str() {
                "-server" => {
                    options.addresses = argument()?.clone();
                    options.servers = servers(&options.addresses)?;
                }
                "-timeout" => {
                    let number = number(argument()?).map_err(Mistake::into_text)?;
                    options.timeout_ms = u64::try_from(number).unwrap_or_default();
                }
                "-client-configuration" => {
                    return Err("the simulation's client has no configuration file".to_owned());
                }
                // The program ignores what it does not know, and `-help` is such an option.
                option if option.starts_with('-') => {}
                _ => {
                    options.command.push(word.clone());
                    options.command.extend(words.by_ref().cloned());
                }
            }
        }
        Ok(options)
    }
}

/// The servers at addresses that are separated by commas.
pub(super) fn servers(addresses: &str) -> Result<Vec<NodeId>, String> {
    let server = |address: &str| {
        let (host, port) = address.split_once(':').unwrap_or((address, "2181"));
        let server = port.parse().ok().and_then(address::server_at);
        let is_local = [HOST, "localhost"].contains(&host);
        match server {
            Some(node) if is_local => Ok(node),
            _ => Err(format!("Unable to resolve address: {address}")),
        }
    };
    addresses.split(',').map(server).collect()
}

//! What an administrator types around `etcdctl`: `etcd` itself, its service, and the commands for its files.
//!
//! `flags.rs` reads the flags of `etcd`, `identify.rs` finds the node that they mean, `launch.rs` prepares its disk, and
//! `server.rs` starts it and reports the outcome.

mod files;
mod flags;
mod identify;
mod launch;
mod server;
mod service;

use glassraft_base::stdio::CommandOutput;

use crate::context::{CommandContext, Started};
use crate::shell::error::NOT_FOUND;

/// The commands that the console of etcd has from this module, whatever their arguments are.
pub(crate) const NAMES: [&str; 13] = [
    "chmod",
    "chown",
    "cp",
    "etcd",
    "killall",
    "ls",
    "mkdir",
    "mv",
    "pkill",
    "rm",
    "scp",
    "service",
    "systemctl",
];

/// Whether a pasted line that begins with this name is a command, rather than output such as `etcd Version: 3.5.3`.
pub(crate) fn is_command(name: &str, argument: Option<&str>) -> bool {
    NAMES.contains(&name)
        && argument.is_some_and(|word| name != "etcd" || word.starts_with(['-', '\\']))
}

/// Starts an administrator's command; `None` if the words name no such command.
pub(crate) fn start(
    context: &mut CommandContext<'_>,
    name: &str,
    words: &[String],
) -> Option<Result<Started, CommandOutput>> {
    let started = match name {
        "etcd" => server::etcd(context, words),
        "systemctl" | "service" | "pkill" | "killall" => service::control(context, name, words),
        "docker" | "docker-compose" | "podman" => {
            let group = words
                .first()
                .filter(|it| ["compose", "container"].contains(&it.as_str()));
            let rest = &words[group.iter().len()..];
            match rest.first()?.as_str() {
                "cp" => files::run(context, "scp", &rest[1..]).map(Started::Ended),
                "start" | "stop" | "restart" | "kill" => service::containers(context, rest),
                _ => return None,
            }
        }
        _ if NAMES.contains(&name) => files::run(context, name, words).map(Started::Ended),
        _ => {
            let advice = service::instead_of_editing(context, name, words)?;
            return Some(Err(CommandOutput::failure(
                format!("{name}: {advice}"),
                NOT_FOUND,
            )));
        }
    };
    Some(started.map_err(|error| CommandOutput::failure(format!("{name}: {error}"), 1)))
}

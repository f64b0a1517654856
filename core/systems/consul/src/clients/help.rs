//! What `consul` says to a call for help, and to a command that it does not have.

use glassraft_world::Output;

use super::input::Stop;

/// The version that the simulation follows.
const VERSION: &str = "Consul v1.16.0";

/// The exit status if there is no such command.
const UNKNOWN_COMMAND: i32 = 127;

/// A command: its name, its arguments, and what it does.
type Entry = (&'static str, &'static str, &'static str);

/// The commands, each group before its members.
const COMMANDS: [Entry; 20] = [
    ("catalog", "<subcommand>", "Interact with the catalog"),
    (
        "catalog nodes",
        "[-detailed] [-service=NAME]",
        "List the nodes",
    ),
    (
        "catalog services",
        "[-tags] [-node=NAME]",
        "List the services",
    ),
    ("kv", "<subcommand>", "Interact with the key-value store"),
    (
        "kv delete",
        "[-recurse] [-cas -modify-index=N] KEY",
        "Remove a key, or all with a prefix",
    ),
    ("kv export", "[PREFIX]", "Print keys as JSON"),
    (
        "kv get",
        "[-detailed] [-keys] [-recurse] [-base64] [-separator=S] [KEY]",
        "Read a key, or all with a prefix",
    ),
    (
        "kv import",
        "DATA",
        "Write keys from JSON; - reads the input",
    ),
    (
        "kv put",
        "[-acquire|-release -session=ID] [-cas -modify-index=N] [-flags=N] [-base64] KEY [DATA]",
        "Write a key; - reads the input",
    ),
    (
        "lock",
        "[-timeout=TIME] [-name=NAME] [-verbose] PREFIX COMMAND...",
        "Run a command while it holds a lock",
    ),
    (
        "members",
        "[-status=STATUS]",
        "List the members of the cluster",
    ),
    ("operator", "<subcommand>", "Tools for operators"),
    ("operator raft", "<subcommand>", "Look at the Raft library"),
    ("operator raft list-peers", "", "List the servers"),
    ("services", "<subcommand>", "Interact with services"),
    ("services deregister", "-id=ID", "Remove a service"),
    (
        "services register",
        "-name=NAME [-id=ID] [-address=HOST] [-port=PORT] [-tag=TAG]...",
        "Add a service",
    ),
    ("version", "", "Print the version"),
    (
        "watch",
        "-type=key|keyprefix|services [-key=KEY] [-prefix=PREFIX] [cat]",
        "Print a value each time it changes",
    ),
    ("help", "", "Print this text"),
];

/// The commands of the real program that are not simulated.
const LACKING: [&str; 22] = [
    "acl",
    "agent",
    "config",
    "connect",
    "debug",
    "event",
    "exec",
    "force-leave",
    "info",
    "intention",
    "join",
    "keygen",
    "keyring",
    "leave",
    "login",
    "logout",
    "maint",
    "monitor",
    "peering",
    "reload",
    "rtt",
    "snapshot",
];

/// Checks that the words after `consul` are a command of the simulation, and not a call for help.
pub(super) fn check(words: &[String]) -> Result<(), Stop> {
    let is_help = |word: &&str| matches!(*word, "-h" | "-help" | "--help");
    let mut names = words.iter().map(String::as_str);
    let mut path = String::new();
    let mut group = true;
    while group {
        let Some(name) = names.next() else {
            // A group is no command.
            let status = if path.is_empty() { UNKNOWN_COMMAND } else { 1 };
            return Err(Stop::Ending(Output::unknown_command(usage(&path)), status));
        };
        if is_help(&name) || path.is_empty() && name == "help" {
            return Err(Stop::new(usage(&path), 0));
        }
        if path.is_empty() && matches!(name, "version" | "-v" | "-version" | "--version") {
            return Err(Stop::new(VERSION.to_owned(), 0));
        }
        if path.is_empty() && LACKING.contains(&name) {
            return Err(format!("the simulation has no consul {name}").into());
        }
        let joined = format!("{path} {name}");
        let longer = joined.trim_start();
        let Some((.., arguments, _)) = find(longer) else {
            let status = if path.is_empty() { UNKNOWN_COMMAND } else { 1 };
            return Err(Stop::Ending(Output::unknown_command(usage(&path)), status));
        };
        longer.clone_into(&mut path);
        group = arguments == "<subcommand>";
    }
    // The options of a command end with its first argument.
    let mut options = names.take_while(|word| word.starts_with('-'));
    if options.any(|word| is_help(&word)) {
        Err(Stop::new(usage(&path), 0))
    } else {
        Ok(())
    }
}

fn find(path: &str) -> Option<Entry> {
    COMMANDS.into_iter().find(|(name, ..)| *name == path)
}

/// The help for a command, or for a group with its members. The first group has no name.
fn usage(path: &str) -> String {
    let known = find(path);
    if let Some((name, arguments, what)) = known.filter(|(_, line, _)| *line != "<subcommand>") {
        let line = format!("Usage: consul {name} {arguments}");
        return format!("{}\n\n  {what}.", line.trim_end());
    }
    let (title, list, prefix) = match path {
        "" => (
            "<command> [<args>]".to_owned(),
            "Available commands are",
            String::new(),
        ),
        path => (
            format!("{path} <subcommand> [options] [args]"),
            "Subcommands",
            format!("{path} "),
        ),
    };
    let mut text = format!("Usage: consul {title}\n\n{list}:");
    for (name, _, what) in COMMANDS {
        let member = name
            .strip_prefix(&prefix)
            .filter(|name| !name.contains(' '));
        if let Some(member) = member {
            text += &format!("\n    {member:<12}{what}");
        }
    }
    text
}

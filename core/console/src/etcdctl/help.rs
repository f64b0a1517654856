//! Help texts in cobra's layout (`cobra/command.go`).

use std::fmt::Write as _;

use super::commands::{CommandSpec, Tool};
use super::flags::{Flag, HELP, Kind};

/// The least width of the column of command names (cobra's `minNamePadding`).
const MIN_NAME_WIDTH: usize = 11;

/// The groups in which `etcdctl --help` lists its commands (`etcdctl/ctlv3/command/groups.go`).
const GROUPS: [(&str, &[&str]); 5] = [
    (
        "Key-value commands",
        &["compaction", "del", "get", "lease", "put", "txn", "watch"],
    ),
    (
        "Cluster maintenance commands",
        &[
            "alarm",
            "defrag",
            "downgrade",
            "endpoint",
            "member",
            "move-leader",
            "snapshot",
        ],
    ),
    ("Concurrency commands", &["elect", "lock"]),
    ("Authentication commands", &["auth", "role", "user"]),
    (
        "Utility commands",
        &[
            "check",
            "completion",
            "help",
            "make-mirror",
            "options",
            "version",
        ],
    ),
];

/// The examples of `etcdctl snapshot` and `snapshot save`.
const SNAPSHOT_EXAMPLES: &str = "
Examples:
  # Save snapshot to a given file
  etcdctl snapshot save /backup/etcd-snapshot.db
  
  # Get snapshot from given address and save it to file
  etcdctl snapshot save --endpoints=127.0.0.1:3000 /backup/etcd-snapshot.db
  
  # Get snapshot from given address with certificates
  etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/etcd/ca.crt --cert=/etc/etcd/etcd.crt --key=/etc/etcd/etcd.key snapshot save /backup/etcd-snapshot.db
  
  # Get snapshot with certain user and password
  etcdctl --user=root --password=password123 snapshot save /backup/etcd-snapshot.db
  
  # Get snapshot from given address with timeout
  etcdctl --endpoints=https://127.0.0.1:2379 --dial-timeout=20s snapshot save /backup/etcd-snapshot.db
  
  # Save snapshot with desirable time format
  etcdctl snapshot save /mnt/backup/etcd/backup_$(date +%Y%m%d_%H%M%S).db
";

/// The help of a command: what it does, and its usage.
pub(crate) fn text(command: &CommandSpec) -> String {
    let usage = usage(command);
    if command.tool == Tool::Etcdutl {
        return usage;
    }
    let about = match command.description {
        "" => command.summary,
        description => description,
    };
    format!(
        "{about}\n\n{usage}\
         Use \"etcdctl options\" for a list of global command-line options (applies to all commands).\n"
    )
}

/// `etcdctl options`.
pub(crate) fn global_options(tool: Tool) -> String {
    let flags = flags(tool.global_flags().iter(), None);
    format!("The following options can be passed to any command:\n\n{flags}")
}

/// How to call a command, with its flags.
pub(crate) fn usage(command: &CommandSpec) -> String {
    usage_in(command.tool.name(), command, true)
}

/// The usage of the tool itself, as it follows an unknown name. It lacks the flag `--help`.
pub(crate) fn usage_without_help_flag(tool: Tool) -> String {
    usage_in(tool.name(), tool.root(), false)
}

/// The usage of a command in a line of a transaction, which has no tool.
pub(crate) fn usage_in_txn(command: &CommandSpec) -> String {
    usage_in("", command, true)
}

fn usage_in(tool: &str, command: &CommandSpec, has_help_flag: bool) -> String {
    let is_root = command.path.is_empty();
    let path = match command.path {
        "" => tool.to_owned(),
        path => format!("{tool} {path}"),
    };
    let name = if is_root { tool } else { command.name() };
    let mut text = format!("Usage:\n  {path}");
    match (command.is_group(), command.name(), command.arguments) {
        (true, ..) => text.push_str(" [command]\n"),
        (_, "completion", arguments) => text.push_str(&format!(" {arguments}\n")),
        (_, _, "") => text.push_str(" [flags]\n"),
        (_, _, arguments) => text.push_str(&format!(" {arguments} [flags]\n")),
    }
    if command.tool == Tool::Etcdctl && command.path.starts_with("snapshot") {
        text.push_str(SNAPSHOT_EXAMPLES);
    }
    if command.is_group() {
        text.push_str(&commands(command));
    }
    let help = format!("help for {name}");
    let help = has_help_flag.then_some(help.as_str());
    let (own, global): (&[Flag], &[Flag]) = match (command.tool, is_root) {
        (Tool::Etcdctl, true) => (&[], &[]),
        (Tool::Etcdctl, false) => (command.flags, command.inherited_flags()),
        (Tool::Etcdutl, true) => (command.tool.global_flags(), &[]),
        (Tool::Etcdutl, false) => (command.flags, command.tool.global_flags()),
    };
    if !(command.tool == Tool::Etcdctl && is_root) {
        let _ = write!(text, "\nFlags:\n{}", flags(own.iter(), help));
    }
    if !global.is_empty() {
        let _ = write!(text, "\nGlobal Flags:\n{}", flags(global.iter(), None));
    }
    if command.is_group() {
        let _ = writeln!(
            text,
            "\nUse \"{path} [command] --help\" for more information about a command."
        );
    }
    text
}

/// The commands of a group with their summaries.
fn commands(group: &CommandSpec) -> String {
    let lengths = group.children().map(|child| child.name().len());
    let width = lengths.max().unwrap_or(0).max(MIN_NAME_WIDTH);
    let line = |command: &CommandSpec| {
        let name = command.name();
        let summary = command.summary;
        format!("  {name:width$} {summary}\n")
    };
    if (group.tool, group.path) != (Tool::Etcdctl, "") {
        let commands: String = group.children().map(line).collect();
        return format!("\nAvailable Commands:\n{commands}");
    }
    let groups = GROUPS.iter().map(|(title, names)| {
        let commands = group
            .children()
            .filter(|command| names.contains(&command.name()));
        format!("\n{title}\n{}", commands.map(line).collect::<String>())
    });
    groups.collect()
}

/// A table of flags by name (`pflag/flag.go`, `FlagUsages`). `help` is the usage of `--help`.
fn flags(flags: impl Iterator<Item = &'static Flag>, help: Option<&str>) -> String {
    let mut flags: Vec<_> = flags
        .map(|flag| (flag, flag.usage))
        .chain(help.map(|help| (&HELP, help)))
        .collect();
    flags.sort_by_key(|(flag, _)| flag.name);
    let width = flags
        .iter()
        .map(|(flag, _)| spelled(flag).len())
        .max()
        .unwrap_or(0);
    let mut text = String::new();
    for (flag, usage) in flags {
        let default = match (flag.kind, flag.default) {
            (_, "") | (Kind::Bool | Kind::Int | Kind::Uint, "0" | "false") => String::new(),
            (Kind::Text, value) => format!(" (default {value:?})"),
            (Kind::List, value) => format!(" (default [{value}])"),
            (_, value) => format!(" (default {value})"),
        };
        let _ = writeln!(text, "{:width$}   {usage}{default}", spelled(flag));
    }
    text
}

/// A flag with the type of its value.
fn spelled(flag: &Flag) -> String {
    let name = match flag.shorthand {
        Some(short) => format!("  -{short}, --{}", flag.name),
        None => format!("      --{}", flag.name),
    };
    let kind = match flag.kind {
        Kind::Bool => return name,
        Kind::Int => "int",
        Kind::Uint => "uint",
        Kind::Text => "string",
        Kind::Duration => "duration",
        Kind::List => "strings",
    };
    format!("{name} {kind}")
}

//! etcd as a service, a container or a static pod: stopping it, and starting it as it ran before.

use glassraft_base::NodeId;
use glassraft_base::stdio::{CommandOutput, StdStream, displayed};

use super::flags::Flags;
use super::server::Server;
use crate::context::{CommandContext, Started};
use crate::machines::{Machines, path};

/// The exit status of `systemctl status` for a service that is not running.
const INACTIVE: i32 = 3;

/// The programs with which guides read or change etcd's configuration, and the files that hold it.
const EDITORS: [&str; 10] = [
    "cat", "emacs", "grep", "less", "more", "nano", "sed", "tee", "vi", "vim",
];
const CONFIGURATIONS: [&str; 6] = [
    "etcd.yaml",
    "etcd.yml",
    "etcd.service",
    "etcd.conf",
    "etcd.env",
    "default/etcd",
];

/// Starts a machine's service, unless it is running.
pub(super) fn start(machines: &mut Machines<'_>, node: NodeId) -> Result<Option<Server>, String> {
    if machines.is_running(node) {
        machines.say(format!("{node} is already running."));
        return Ok(None);
    }
    machines.load_waiting()?;
    let data_dir = machines.data_dirs(node).swap_remove(0);
    for item in machines.data_items(node) {
        if machines
            .directory(node, &item.path)
            .is_some_and(|it| it.is_restored)
        {
            let used = path::short(&data_dir);
            let unused = path::short(path::split(&item.path).0);
            machines.say(format!("{node} starts from {used} and not from the restored {unused}, which needs `etcd --data-dir {unused}'."));
        }
    }
    Server::start(machines, node, &Flags::default(), &data_dir).map(Some)
}

pub(super) fn stop(machines: &mut Machines<'_>, node: NodeId) -> Result<(), String> {
    let state = if machines.is_running(node) {
        "has stopped"
    } else {
        "is not running"
    };
    machines.say(format!("{node} {state}."));
    machines.stop(node)
}

/// Stops or starts the service on some machines, and waits for the last one.
fn apply(mut machines: Machines<'_>, verb: &str, nodes: &[NodeId]) -> Result<Started, String> {
    let mut last = None;
    for &node in nodes {
        if verb != "start" {
            stop(&mut machines, node)?;
        }
        if verb.ends_with("start") {
            last = start(&mut machines, node)?.or(last);
        }
    }
    let output = machines.finish()?;
    let Some(mut server) = last else {
        return Ok(Started::Ended(output));
    };
    server.printed = output.lines;
    Ok(Started::waiting(server))
}

fn operands(words: &[String]) -> Vec<&str> {
    words
        .iter()
        .map(String::as_str)
        .filter(|word| !word.starts_with('-'))
        .collect()
}

/// `systemctl VERB etcd`, `service etcd VERB`, `pkill etcd` and `killall etcd`.
pub(super) fn control(
    context: &mut CommandContext<'_>,
    name: &str,
    words: &[String],
) -> Result<Started, String> {
    let mut machines = Machines::of(context);
    machines.place_host()?;
    let node = machines.here;
    let only_ends = words
        .iter()
        .all(|word| ["etcd", "-f", "-x", "-9", "-15", "-KILL", "-TERM"].contains(&word.as_str()));
    let (verb, unit) = match (name, &operands(words)[..]) {
        ("systemctl", &["daemon-reload"]) => ("daemon-reload", "etcd"),
        ("systemctl", &[verb, unit]) | ("service", &[unit, verb]) => (verb, unit),
        ("pkill" | "killall", &[unit]) if only_ends => ("stop", unit),
        _ => return Err("this form is not simulated; use `systemctl stop etcd', or `start', `restart' or `status'".to_owned()),
    };
    if unit.trim_end_matches(".service") == "kubelet" && verb.ends_with("start") {
        return Err("kubelet is not simulated; if this step is meant to restart etcd, type `systemctl restart etcd'".to_owned());
    }
    if unit.trim_end_matches(".service") != "etcd" {
        return Err(format!(
            "{} is not simulated, so skip this step; the only service is etcd",
            displayed(unit)
        ));
    }
    let is_now = words.iter().any(|word| word == "--now");
    match verb {
        "start" | "stop" | "restart" | "kill" => apply(machines, verb, &[node]),
        "enable" if is_now => apply(machines, "start", &[node]),
        "disable" if is_now => apply(machines, "stop", &[node]),
        "daemon-reload" | "enable" | "disable" => {
            machines.say("Unit files are not simulated, so nothing has changed.");
            machines.finish().map(Started::Ended)
        }
        "status" | "is-active" => {
            let (state, detail, exit) =
                match machines.frame(node).filter(|_| machines.is_running(node)) {
                    Some(frame) if frame.is_starting => ("activating", "start", INACTIVE),
                    Some(_) => ("active", "running", 0),
                    None => ("inactive", "dead", INACTIVE),
                };
            let data_dir = machines.data_dirs(node).swap_remove(0);
            let status = format!(
                "etcd.service on {node}\n   Active: {state} ({detail})\n  Command: etcd --name={} --data-dir={data_dir}",
                machines.name_of(node)
            );
            let mut output = CommandOutput {
                exit,
                ..machines.finish()?
            };
            output.print(
                StdStream::Stdout,
                if verb == "status" { &status } else { state },
            );
            Ok(Started::Ended(output))
        }
        _ => Err(format!(
            "`{}' is not simulated; use start, stop, restart or status, or `etcd FLAGS' to change the flags",
            displayed(verb)
        )),
    }
}

/// `docker VERB CONTAINER…`.
pub(super) fn containers(
    context: &mut CommandContext<'_>,
    words: &[String],
) -> Result<Started, String> {
    let verb = &words[0];
    let names = &words[1..];
    if names.is_empty() || operands(names).len() < names.len() {
        return Err(format!(
            "only `docker {verb} CONTAINER…' is simulated, without options"
        ));
    }
    let mut machines = Machines::of(context);
    let nodes: Vec<NodeId> = names
        .iter()
        .map(|name| machines.container(name))
        .collect::<Result<_, _>>()?;
    apply(machines, verb, &nodes)
}

/// What to type instead of a command that reads or edits etcd's configuration; `None` for any other command.
pub(super) fn instead_of_editing(
    context: &mut CommandContext<'_>,
    name: &str,
    words: &[String],
) -> Option<String> {
    let is_configuration = |word: &&String| CONFIGURATIONS.iter().any(|file| word.contains(file));
    if !EDITORS.contains(&name) {
        return None;
    }
    let file = words.iter().rfind(is_configuration)?;
    let machines = Machines::of(context);
    let node = machines.here;
    let mut items = machines.data_items(node).into_iter();
    let restored = items.find(|item| {
        machines
            .directory(node, &item.path)
            .is_some_and(|it| it.is_restored)
    });
    let wanted = restored
        .as_ref()
        .map_or("DIRECTORY", |item| path::short(path::split(&item.path).0));
    Some(format!(
        "the contents of {} are not simulated. {node}'s data directory is {}, and certificates are not checked.\nA change of this file would restart etcd with other flags, so type that instead: etcd --data-dir {wanted}",
        displayed(file),
        path::short(&machines.data_dirs(node)[0]),
    ))
}

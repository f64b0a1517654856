//! `ls`, `mkdir`, `rm`, `mv`, `cp`, `chown` and `chmod`, as far as snapshots, data directories and the manifest need them.

use glassraft_base::stdio::{CommandOutput, StdStream};

use super::service;
use crate::context::CommandContext;
use crate::machines::{Fact, Item, Kind, MANIFEST, Machines, path};

/// The maximum number of paths in a command, and the length of each in bytes.
const MAX_PATHS: usize = 100;
const MAX_PATH_BYTES: usize = 4_096;

pub(super) fn run(
    context: &mut CommandContext<'_>,
    name: &str,
    words: &[String],
) -> Result<CommandOutput, String> {
    let (options, mut typed): (Vec<&str>, Vec<&str>) = words
        .iter()
        .map(String::as_str)
        .partition(|word| word.starts_with('-'));
    if typed.len() > MAX_PATHS
        || typed
            .iter()
            .any(|word| word.is_empty() || word.len() > MAX_PATH_BYTES)
    {
        return Err(format!(
            "a command takes at most {MAX_PATHS} paths of 1 to {MAX_PATH_BYTES} bytes"
        ));
    }
    let letters = letters(name, &options)?;
    let is_recursive = letters.contains(['r', 'R', 'a']);
    check_patterns(name, &typed)?;
    let mut machines = Machines::of(context);
    if name == "scp" {
        strip_hosts(&mut machines, &mut typed)?;
    } else {
        machines.place_host()?;
    }
    let paths: Vec<String> = typed
        .iter()
        .flat_map(|word| expand(&machines, word))
        .collect();
    let mut listing = String::new();
    match (name, &paths[..]) {
        ("ls", []) => listing = list(&machines, &[path::absolute(".")], &letters)?,
        ("ls", _) => listing = list(&machines, &paths, &letters)?,
        ("mkdir", [_, ..]) => {
            for folder in &paths {
                if machines.is_file(folder) || machines.is_folder(folder) && !letters.contains('p')
                {
                    return Err(format!(
                        "cannot create directory '{}': File exists",
                        path::short(folder)
                    ));
                }
                machines.make_folder(machines.here, folder);
            }
        }
        ("rm", [_, ..]) => {
            for target in &paths {
                remove(&mut machines, target, is_recursive, letters.contains('f'))?;
            }
        }
        ("chown" | "chmod", [_, targets @ ..]) if !targets.is_empty() => {
            list(&machines, targets, "")?;
            machines.say(
                "Owners and permissions are not simulated, so etcd can already use every file.",
            );
        }
        ("mv" | "cp" | "scp", [sources @ .., target]) if !sources.is_empty() => {
            let has_slash = typed.last().is_some_and(|word| word.ends_with('/'));
            let is_contents = typed[0].ends_with("/.");
            let is_folder = typed.len() > 2 || typed[0].contains('*') || machines.is_folder(target);
            for source in sources {
                let is_into = is_folder
                    || has_slash && (machines.is_file(source) || source.ends_with("/member"));
                let to = if is_into && !is_contents {
                    format!("{target}/{}", path::split(source).1)
                } else {
                    target.clone()
                };
                if name == "scp" && *source == to && machines.is_file(source) {
                    machines
                        .say("All nodes share the console's files, so this one is already there.");
                } else if name == "cp" && !is_recursive && machines.is_folder(source) {
                    return Err(format!(
                        "-r not specified; omitting directory '{}'",
                        path::short(source)
                    ));
                } else {
                    transfer(&mut machines, source, &to, name == "mv")?;
                }
            }
            machines.load_waiting()?;
        }
        _ => return Err("missing operand".to_owned()),
    }
    let mut output = machines.finish()?;
    output.print(StdStream::Stdout, &listing);
    Ok(output)
}

/// Refuses the path patterns that a real shell would expand differently: lists in braces, and a bare `*` except for `ls`.
fn check_patterns(name: &str, typed: &[&str]) -> Result<(), String> {
    if typed
        .iter()
        .any(|word| word.contains('{') && word.contains(','))
    {
        return Err("lists in braces are not simulated; write each path in full".to_owned());
    }
    if name != "ls" && typed.iter().any(|word| ["*", "./*"].contains(word)) {
        return Err("`cd' is not simulated, so write the folder before the `*', as in /etc/kubernetes/manifests/*".to_owned());
    }
    Ok(())
}

/// Removes `HOST:` from the paths of `scp` and `docker cp`. The host matters only for data directories, because all machines share the
/// other files.
fn strip_hosts(machines: &mut Machines<'_>, typed: &mut [&str]) -> Result<(), String> {
    let sources = typed.len().saturating_sub(1);
    for (index, word) in typed.iter_mut().enumerate() {
        if let Some((login, remote)) = word.split_once(':') {
            *word = remote;
            if index < sources && remote.contains("/member/") {
                machines.here = machines.container(login.rsplit('@').next().unwrap_or(login))?;
            }
        }
    }
    let mut paths = typed[..sources]
        .iter()
        .flat_map(|word| expand(machines, word));
    if paths.any(|source| machines.items(&source).iter().any(Item::is_data)) {
        return Err("copying a data directory to another machine is not simulated; restore a snapshot there, or use `cp -r' for a local copy".to_owned());
    }
    Ok(())
}

/// The options as one string of their short letters. Fails for an option that is not simulated.
fn letters(name: &str, options: &[&str]) -> Result<String, String> {
    let known = match name {
        "ls" => "1aAdhlrt",
        "mkdir" => "pv",
        "mv" => "fv",
        "cp" | "scp" => "afprRv",
        _ => "frRv",
    };
    let short = options.iter().map(|option| {
        let letters = if ["--force", "--parents", "--recursive", "--verbose"].contains(option) {
            &option[2..3]
        } else {
            &option[1..]
        };
        let is_known = letters.chars().all(|letter| known.contains(letter));
        is_known.then_some(letters).ok_or_else(|| {
            format!("the option {option} is not simulated; the options are -{known}")
        })
    });
    short.collect()
}

/// The absolute paths of a word, whose last part may have one `*`.
fn expand(machines: &Machines<'_>, word: &str) -> Vec<String> {
    let whole = path::absolute(word);
    let (folder, pattern) = path::split(&whole);
    let Some((start, end)) = pattern.split_once('*') else {
        return vec![whole];
    };
    let names = machines.children(folder).unwrap_or_default();
    let matching = names.iter().filter(|name| {
        name.strip_prefix(start)
            .is_some_and(|rest| rest.ends_with(end))
    });
    let found: Vec<String> = matching.map(|name| format!("{folder}/{name}")).collect();
    if found.is_empty() { vec![whole] } else { found }
}

fn missing(verb: &str, target: &str) -> String {
    format!(
        "cannot {verb} '{}': No such file or directory\nOnly snapshots, data directories and etcd's manifest are simulated.",
        path::short(target)
    )
}

fn list(machines: &Machines<'_>, paths: &[String], letters: &str) -> Result<String, String> {
    let line = |whole: &str, name: &str| match machines.read(whole) {
        _ if !letters.contains('l') => name.to_owned(),
        Some(bytes) => format!("{:>9} {name}", bytes.len()),
        None => format!("{:>9} {name}", "-"),
    };
    let mut lines = Vec::new();
    for target in paths {
        let names = machines
            .children(target)
            .ok_or_else(|| missing("access", target))?;
        if letters.contains('d') || machines.is_file(target) {
            lines.push(line(target, path::short(target)));
            continue;
        }
        if paths.len() > 1 {
            lines.push(format!("{}:", path::short(target)));
        }
        lines.extend(
            names
                .iter()
                .map(|name| line(&format!("{target}/{name}"), name)),
        );
    }
    Ok(lines.join("\n"))
}

/// The items at a path or below it, for a command that changes them.
fn whole_items(machines: &Machines<'_>, target: &str) -> Result<Vec<Item>, String> {
    let items = machines.items(target);
    if items.is_empty() && machines.is_inside_data(target) {
        return Err("the files of a data directory are not simulated one by one; name its whole folder `member'".to_owned());
    }
    Ok(items)
}

fn remove(
    machines: &mut Machines<'_>,
    target: &str,
    is_recursive: bool,
    is_forced: bool,
) -> Result<(), String> {
    let items = whole_items(machines, target)?;
    let shown = path::short(target);
    if items.is_empty() && is_forced {
        let node = machines.here;
        let data_dirs = machines.data_dirs(machines.here);
        machines.say(format!(
            "There was nothing to delete at {shown}. {node}'s data directory is {}.",
            path::short(&data_dirs[0])
        ));
    } else if items.is_empty() {
        return Err(missing("remove", target));
    } else if !is_recursive && !machines.is_file(target) {
        return Err(format!("cannot remove '{shown}': Is a directory"));
    } else if items.iter().any(|item| item.kind == Kind::Manifest) {
        return Err(
            "etcd's manifest could not be written again, so move it with `mv' instead".to_owned(),
        );
    }
    for item in &items {
        let node = item.node;
        machines.forget(item);
        machines.make_folder(node, path::split(target).0);
        if item.kind == Kind::Disk {
            let stopped = if machines.is_running(node) {
                ", so it has stopped"
            } else {
                ""
            };
            machines.say(format!("{node} has lost its data{stopped}."));
            machines.erase(node)?;
        }
    }
    Ok(())
}

/// Moves or copies whatever is at `source`, so that it is at `target`.
fn transfer(
    machines: &mut Machines<'_>,
    source: &str,
    target: &str,
    is_move: bool,
) -> Result<(), String> {
    let shown = path::short(target);
    if path::below(target, source).is_some() {
        return Err(format!(
            "'{shown}' is the same as '{}', or lies inside it",
            path::short(source)
        ));
    }
    if let Some(bytes) = machines.read(source)
        && !is_move
    {
        return machines
            .write(target, bytes)
            .map_err(|why| format!("{shown}: {why}"));
    }
    let items = whole_items(machines, source)?;
    if items.is_empty() {
        return Err(missing("stat", source));
    }
    let destination = |item: &Item| format!("{target}{}", &item.path[source.len()..]);
    for item in &items {
        if item.kind == Kind::Manifest && !is_move {
            return Err(
                "the contents of etcd's manifest are not simulated, so it needs no copy".to_owned(),
            );
        }
        let to = destination(item);
        if machines
            .data_items(item.node)
            .iter()
            .any(|other| path::below(&to, &other.path).is_some())
        {
            return Err(format!("cannot overwrite '{shown}': Directory not empty"));
        }
    }
    for item in &items {
        put(machines, item, &destination(item), is_move)?;
        if is_move {
            machines.forget(item);
            machines.make_folder(item.node, path::split(source).0);
        }
    }
    Ok(())
}

fn put(machines: &mut Machines<'_>, item: &Item, to: &str, is_move: bool) -> Result<(), String> {
    let node = item.node;
    match item.kind {
        Kind::File => {
            let bytes = machines.read(&item.path).unwrap_or_default();
            machines
                .write(to, bytes)
                .map_err(|why| format!("{}: {why}", path::short(to)))?;
        }
        Kind::Folder => machines.make_folder(node, to),
        Kind::Disk if is_move => machines.move_disk(node, to),
        Kind::Disk => {
            let copy = machines.copy_disk(node)?;
            machines.put_directory(node, to, &copy);
        }
        Kind::Directory => {
            let directory = machines
                .directory(node, &item.path)
                .ok_or_else(|| missing("stat", &item.path))?;
            machines.put_directory(node, to, &directory);
            if machines.is_running(node)
                && machines
                    .data_dirs(node)
                    .iter()
                    .any(|it| path::member(it) == to)
            {
                machines.say(format!(
                    "{node} keeps serving its old data until `{node}$ systemctl restart etcd'."
                ));
            }
        }
        Kind::Manifest => {
            machines.set(node, Fact::Manifest, (to != MANIFEST).then_some(to));
            // The kubelet reads every file of the folder, whatever its name.
            match [&item.path, to].map(|it| path::split(it).0 == path::split(MANIFEST).0) {
                [true, false] => service::stop(machines, node)?,
                [false, true] => {
                    service::start(machines, node)?;
                    if !machines.is_running(node) {
                        return Err(format!(
                            "{node} could not join its cluster yet; try `systemctl start etcd'"
                        ));
                    }
                    machines.say(format!("The manifest is back, so {node} is running again."));
                }
                _ => {}
            }
        }
    }
    Ok(())
}

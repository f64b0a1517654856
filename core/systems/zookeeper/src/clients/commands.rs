//! The commands of `zkCli.sh`.
//!
//! One of them is not in the real program: `multi 'create /a 1' 'delete /b'` sends several writes that happen
//! together or not at all, as client libraries can. Each operation is one word in quotes.

use crate::address::VERSION;
use crate::request::{CreateMode, Read, Request, WatchMode, Write};
use glassraft_world::KeyAccess;

use super::arguments::{Arguments, Mistake, number};
use super::options::servers;
use super::print::{Print, Then};

/// The permissions that every node has.
const PERMISSIONS: &str = "world:anyone:cdrwa";

/// How many nodes `deleteall` deletes at once, unless `-b` says it.
const BATCH: usize = 1_000;

/// What a command makes the program do.
#[derive(Debug)]
pub(super) enum Step {
    /// The program sends a request, and prints the response.
    Ask(Request, Print),
    /// The program prints a text.
    Say(String),
    /// The program runs an earlier command again.
    Redo(usize),
    History,
    /// The program shows whether it prints the events of watches, or changes that.
    PrintWatches(Option<bool>),
}

/// Reads a line.
///
/// # Errors
/// What the program prints if the line is no valid command.
pub(super) fn parse(line: &[String]) -> Result<Step, Mistake> {
    if let Some((name, operations)) = line.split_first()
        && name == "multi"
    {
        return parse_multi(operations);
    }
    let arguments = Arguments::parse(line)?;
    if let Some(write) = parse_write(&arguments)? {
        let print = match arguments.name {
            "create" => Print::Created,
            _ => Print::Stat(arguments.has("s")),
        };
        return Ok(Step::Ask(Request::Write(write), print));
    }
    if let Some((read, print)) = parse_read(&arguments)? {
        let is_watched = arguments.has("w");
        return Ok(Step::Ask(Request::Read(read, is_watched), print));
    }
    Ok(match arguments.name {
        "sync" => {
            arguments.path()?;
            Step::Ask(Request::Sync, Print::Synced)
        }
        "addWatch" => {
            let mode = match arguments.value("m") {
                None | Some("PERSISTENT_RECURSIVE") => WatchMode::Recursive,
                Some("PERSISTENT") => WatchMode::Persistent,
                Some(_) => return Err(arguments.usage().into()),
            };
            let request = Request::AddWatch(arguments.path()?, mode);
            Step::Ask(request, Print::Stat(false))
        }
        "removewatches" => {
            let request = Request::RemoveWatches(arguments.path()?);
            Step::Ask(request, Print::Stat(false))
        }
        "close" => Step::Ask(
            Request::Write(Write::CloseSession),
            Print::Closed(Then::Stay),
        ),
        "quit" => Step::Ask(
            Request::Write(Write::CloseSession),
            Print::Closed(Then::Quit),
        ),
        "connect" => {
            let addresses = arguments
                .words
                .first()
                .map_or("localhost:2181", String::as_str);
            let then = Then::Connect(addresses.to_owned(), servers(addresses)?);
            Step::Ask(Request::Write(Write::CloseSession), Print::Closed(then))
        }
        "history" => Step::History,
        "redo" if arguments.words.is_empty() => Step::Say(String::new()),
        "redo" => Step::Redo(usize::try_from(number(&arguments.words[0])?).unwrap_or(usize::MAX)),
        "printwatches" => Step::PrintWatches(arguments.words.first().map(|word| word == "on")),
        "version" => Step::Say(format!("ZooKeeper CLI version: {VERSION}")),
        "whoami" => Step::Say("Auth scheme: User\nip: 127.0.0.1".to_owned()),
        _ => return Err(arguments.usage().into()),
    })
}

fn parse_write(arguments: &Arguments) -> Result<Option<Write>, Mistake> {
    Ok(Some(match arguments.name {
        "create" if arguments.words.get(2).is_some_and(|acl| acl != PERMISSIONS) => {
            return Err("permissions are not simulated".to_owned().into());
        }
        "create" => {
            let mode = create_mode(arguments)?;
            let is_sequential = arguments.has("s");
            Write::Create {
                path: if is_sequential {
                    arguments.sequential_path()?
                } else {
                    arguments.path()?
                },
                data: arguments.data(),
                mode,
                is_sequential,
            }
        }
        "set" => {
            arguments.word(1)?;
            Write::SetData {
                path: arguments.path()?,
                data: arguments.data(),
                version: arguments.version()?,
            }
        }
        "delete" => Write::Delete {
            path: arguments.path()?,
            version: arguments.version()?,
        },
        "reconfig" => Write::Reconfigure,
        _ => return Ok(None),
    }))
}

fn create_mode(arguments: &Arguments) -> Result<CreateMode, Mistake> {
    let is_ephemeral = arguments.has("e");
    let is_sequential = arguments.has("s");
    if arguments.has("c") {
        let problem =
            "-c cannot be combined with -s or -e. Containers cannot be ephemeral or sequential.";
        return if is_ephemeral || is_sequential {
            Err(problem.to_owned().into())
        } else {
            Ok(CreateMode::Container)
        };
    }
    let Some(time) = arguments.value("t") else {
        return Ok(if is_ephemeral {
            CreateMode::Ephemeral
        } else {
            CreateMode::Persistent
        });
    };
    if is_ephemeral {
        let problem = "TTLs cannot be used with Ephemeral znodes";
        return Err(problem.to_owned().into());
    }
    match time.parse::<i64>() {
        Ok(_) => Ok(CreateMode::Ttl),
        Err(_) => Err("-t argument must be a long value".to_owned().into()),
    }
}

fn parse_read(arguments: &Arguments) -> Result<Option<(Read, Print)>, Mistake> {
    let has_stat = arguments.has("s");
    Ok(Some(match arguments.name {
        "get" => (Read::Data(arguments.path()?), Print::Data(has_stat)),
        "config" => {
            let path = "/zookeeper/config".into();
            (Read::Data(path), Print::Data(has_stat))
        }
        "stat" => (Read::Exists(arguments.path()?), Print::Stat(true)),
        "ls" if arguments.has("R") => (Read::Descendants(arguments.path()?), Print::Lines),
        "ls" => (Read::Children(arguments.path()?), Print::Children(has_stat)),
        "deleteall" => {
            let given = arguments
                .value("b")
                .map(str::parse::<i32>)
                .transpose()
                .map_err(|_| "-b argument must be an int value".to_owned())?;
            let batch = given.map_or(BATCH, |batch| usize::try_from(batch).unwrap_or(0));
            (Read::Descendants(arguments.path()?), Print::Found { batch })
        }
        "getAcl" => (
            Read::Exists(arguments.path()?),
            Print::Permissions(has_stat),
        ),
        "getAllChildrenNumber" => (Read::Descendants(arguments.path()?), Print::Count),
        "getEphemerals" => {
            let path = if arguments.words.is_empty() {
                "/".into()
            } else {
                arguments.path()?
            };
            (Read::Ephemerals(path), Print::List)
        }
        _ => return Ok(None),
    }))
}

/// `multi 'create /a 1' 'check /b 3' …`: the last word of a check is the expected version.
fn parse_multi(operations: &[String]) -> Result<Step, Mistake> {
    const USAGE: &str =
        "multi 'create path data' 'set path data' 'delete path' 'check path version' …";
    let parse_one = |operation: &String| {
        let words: Vec<String> = operation.split_whitespace().map(str::to_owned).collect();
        if let [name, path, version] = &words[..]
            && name == "check"
        {
            return Ok(Write::Check {
                path: path.as_str().into(),
                version: Some(version.parse().map_err(|_| USAGE.to_owned())?),
            });
        }
        let write = parse_write(&Arguments::parse(&words)?)?;
        write.ok_or_else(|| Mistake::Refused(USAGE.to_owned()))
    };
    let writes: Result<Vec<Write>, Mistake> = operations.iter().map(parse_one).collect();
    let writes = writes?;
    if writes.is_empty() {
        return Err(USAGE.to_owned().into());
    }
    let print = Print::Multi(operations.to_vec());
    Ok(Step::Ask(Request::Write(Write::Multi(writes)), print))
}

/// What a command does with keys.
pub(crate) fn operation(words: &[String]) -> Option<KeyAccess> {
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    match words[..] {
        ["get", path] if path.starts_with('/') => Some(KeyAccess::Read(path.to_owned())),
        ["set" | "create", path, value] if path.starts_with('/') => {
            Some(KeyAccess::Write(path.to_owned(), value.to_owned()))
        }
        ["create" | "set" | "delete", ..] => {
            let path = words.iter().find(|word| word.starts_with('/'));
            Some(KeyAccess::OtherWrite(path.map(|path| (*path).to_owned())))
        }
        ["deleteall" | "multi", ..] => Some(KeyAccess::OtherWrite(None)),
        _ => None,
    }
}

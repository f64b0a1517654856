//! What `zkCli.sh` prints.

use bytes::Bytes;

use crate::request::{ErrorCode, Response, WatchEvent};
use crate::tree::Path;
use glassraft_base::NodeId;
use glassraft_world::Outcome;

/// What stands for a node without data.
const NO_DATA: &str = "null";

/// How the response to a command is printed.
#[derive(Clone, Debug)]
pub(super) enum Print {
    Created,
    /// The data, and the numbers of the node if that was asked for.
    Data(bool),
    /// The numbers of the node, if that was asked for.
    Stat(bool),
    /// The names of the children, and the numbers of the node if that was asked for.
    Children(bool),
    /// Each path on a line.
    Lines,
    /// The paths between brackets.
    List,
    /// The number of nodes below the first.
    Count,
    /// Nothing is printed. The nodes that were found are deleted next, `batch` at a time.
    Found {
        batch: usize,
    },
    /// Whether all nodes were deleted.
    Deleted(Deletion),
    /// The permissions of the node, and its numbers if that was asked for.
    Permissions(bool),
    Synced,
    /// The result of each of these operations.
    Multi(Vec<String>),
    /// The event of a closed session.
    Closed(Then),
}

/// What `deleteall` has still to do.
#[derive(Clone, Debug)]
pub(super) struct Deletion {
    /// The nodes that are left, each before its children.
    pub(super) left: Vec<Path>,
    pub(super) batch: usize,
    /// Whether some nodes could not be deleted.
    pub(super) has_failed: bool,
}

/// What the program does after its session.
#[derive(Clone, Debug)]
pub(super) enum Then {
    /// The program waits for commands.
    Stay,
    Quit,
    /// The program opens another session at these addresses, which belong to these servers.
    Connect(String, Vec<NodeId>),
}

/// The text for a response.
pub(super) fn response(print: &Print, response: &Response) -> String {
    let text = |data: &Option<Bytes>| match data {
        Some(data) => String::from_utf8_lossy(data).into_owned(),
        None => NO_DATA.to_owned(),
    };
    match (print, response) {
        (_, Response::Created(path)) => format!("Created {path}"),
        (Print::Data(true), Response::Data(data, stat)) => format!("{}\n{stat}", text(data)),
        (_, Response::Data(data, _)) => text(data),
        (Print::Stat(true), Response::Stat(stat)) => stat.to_string(),
        (Print::Children(true), Response::Children(names, stat)) => {
            format!("{}\n{stat}", list(names))
        }
        (_, Response::Children(names, _)) => list(names),
        (Print::Lines, Response::Paths(paths)) => paths.join("\n"),
        (Print::Count, Response::Paths(paths)) => paths.len().saturating_sub(1).to_string(),
        (Print::List, Response::Paths(paths)) => list(paths),
        (Print::Multi(operations), Response::Multi(results)) => {
            let lines: Vec<String> = operations
                .iter()
                .zip(results)
                .map(|(operation, result)| format!("{operation:<34} -> {}", part(result)))
                .collect();
            lines.join("\n")
        }
        (Print::Permissions(has_stat), Response::Stat(stat)) => {
            let permissions = "'world,'anyone\n: cdrwa";
            if *has_stat {
                format!("{permissions}\n{stat}")
            } else {
                permissions.to_owned()
            }
        }
        (Print::Synced, _) => "Sync is OK".to_owned(),
        _ => String::new(),
    }
}

fn list(names: &[Path]) -> String {
    format!("[{}]", names.join(", "))
}

/// The result of an operation of a multi.
fn part(result: &Result<Response, ErrorCode>) -> String {
    match result {
        Ok(Response::Created(path)) => path.to_string(),
        Ok(Response::Stat(stat)) => format!("version {}, mzxid {}", stat.version, stat.modified),
        Ok(_) => "True".to_owned(),
        Err(ErrorCode::RolledBack) => "RolledBackError".to_owned(),
        Err(ErrorCode::RuntimeInconsistency) => "RuntimeInconsistency".to_owned(),
        Err(code) => format!("{code:?}Error"),
    }
}

/// The text for a request that failed.
pub(super) fn error(print: &Print, code: ErrorCode, path: &str) -> String {
    let known = match code {
        _ if matches!(print, Print::Synced) => return "Sync has failed. rc=-4".to_owned(),
        ErrorCode::NoNode => "Node does not exist: ",
        ErrorCode::NodeExists => "Node already exists: ",
        ErrorCode::NotEmpty => "Node not empty: ",
        ErrorCode::BadVersion => "version No is not valid : ",
        ErrorCode::NoChildrenForEphemerals => "Ephemerals cannot have children: ",
        ErrorCode::BadArguments => "Arguments are not valid : ",
        ErrorCode::NoAuth => "Insufficient permission : ",
        ErrorCode::ReconfigDisabled => return "KeeperErrorCode = Reconfig is disabled".to_owned(),
        ErrorCode::SessionExpired => "KeeperErrorCode = Session expired for ",
        ErrorCode::NoWatcher => "KeeperErrorCode = No such watcher for ",
        ErrorCode::Unimplemented
        | ErrorCode::ConnectionLoss
        | ErrorCode::RequestTimeout
        | ErrorCode::RolledBack
        | ErrorCode::RuntimeInconsistency => {
            return format!("KeeperErrorCode = {code:?} for {path}");
        }
    };
    format!("{known}{path}")
}

/// What a failed request says about its effect.
pub(super) fn outcome(code: ErrorCode, was_sent: bool) -> Outcome {
    let is_unknown = matches!(code, ErrorCode::ConnectionLoss | ErrorCode::RequestTimeout);
    if is_unknown && was_sent {
        Outcome::Unknown
    } else {
        Outcome::Refused
    }
}

/// An event as the program prints it.
pub(super) fn event(state: &str, kind: &str, path: &str) -> String {
    format!("\nWATCHER::\n\nWatchedEvent state:{state} type:{kind} path:{path}")
}

/// The name of what a watch reports.
pub(super) fn event_name(event: WatchEvent) -> &'static str {
    match event {
        WatchEvent::NodeCreated => "NodeCreated",
        WatchEvent::NodeDeleted => "NodeDeleted",
        WatchEvent::NodeDataChanged => "NodeDataChanged",
        WatchEvent::NodeChildrenChanged => "NodeChildrenChanged",
    }
}

//! The words in which links, files and hashed traces store the actions that their formats have no name for.
//!
//! These formats store such an action as a command line, like that of a client program: an order to the paper's Raft as
//! `raftctl stand 2 n1,n3`, for example. The words never change, and nothing but those formats uses them.

mod order;
mod row;
mod values;

use glassraft_base::NodeId;
use glassraft_base::etcd_api::AuthenticateRequest;
use glassraft_world::{
    Action, CallKind, ClientMove, Dial, DurationRange, MoveReason, NewCluster, TimeoutRange,
};

use values::number;

/// The first word of the actions that take effect at the nodes.
const ORDER: &str = "raftctl";

/// The command line that stands for an action, or `None` if the formats have a name for it. It is stored with [`Action::node`].
#[must_use]
pub fn write(action: &Action) -> Option<Vec<String>> {
    let to_nodes = |line: String| {
        Vec::from_iter(
            [ORDER]
                .into_iter()
                .chain(line.split(' '))
                .map(str::to_owned),
        )
    };
    Some(match action {
        Action::Order { order, .. } => to_nodes(order::write(order)),
        Action::Reseed { number } => to_nodes(format!("reseed {number}")),
        Action::NewCluster { cluster, .. } => match cluster {
            NewCluster::Forced { commit } => to_nodes(format!("force-new-cluster {commit}")),
            NewCluster::Empty { members, token } => {
                let names = members.iter().map(NodeId::to_string).collect();
                [
                    to_nodes("new-cluster".to_owned()),
                    vec![token.clone()],
                    names,
                ]
                .concat()
            }
        },
        Action::TimeoutRange(TimeoutRange { node, range }) => {
            let scope = if node.is_some() { "one" } else { "all" };
            to_nodes(match range {
                Some(DurationRange { min_us, max_us }) => {
                    format!("timeout-range {scope} {min_us} {max_us}")
                }
                None => format!("timeout-range {scope}"),
            })
        }
        Action::Dial(dial) => write_dial(dial),
        Action::Memo { key, value } => {
            let mut words = vec!["memo".to_owned(), key.clone()];
            words.extend(value.clone());
            words
        }
        _ => return None,
    })
}

/// The action that a stored command line stands for. Any line that [`write()`] has not made starts a client program.
#[must_use]
pub fn read(node: NodeId, words: Vec<String>) -> Action {
    let borrowed = Vec::from_iter(words.iter().map(String::as_str));
    read_known(node, &borrowed).unwrap_or(Action::StartProgram { node, words })
}

fn read_known(node: NodeId, words: &[&str]) -> Option<Action> {
    Some(match *words {
        [ORDER, "reseed", number] => Action::Reseed {
            number: number.parse().ok()?,
        },
        [ORDER, "force-new-cluster", commit] => Action::NewCluster {
            node,
            cluster: NewCluster::Forced {
                commit: number(commit)?,
            },
        },
        [ORDER, "new-cluster", token, ref members @ ..] => Action::NewCluster {
            node,
            cluster: NewCluster::Empty {
                members: read_nodes(members.iter().copied())?,
                token: token.to_owned(),
            },
        },
        [
            ORDER,
            "timeout-range",
            scope @ ("one" | "all"),
            ref ends @ ..,
        ] => Action::TimeoutRange(TimeoutRange {
            node: (scope == "one").then_some(node),
            range: match *ends {
                [] => None,
                [min, max] => Some(DurationRange {
                    min_us: number(min)?,
                    max_us: number(max)?,
                }),
                _ => return None,
            },
        }),
        [ORDER, ref rest @ ..] => Action::Order {
            node,
            order: order::read(rest)?,
        },
        ["dial", ref rest @ ..] => Action::Dial(read_dial(rest)?),
        ["memo", key, ref value @ ..] if value.len() <= 1 => Action::Memo {
            key: key.to_owned(),
            value: value.first().copied().map(str::to_owned),
        },
        _ => return None,
    })
}

fn read_nodes<'a>(names: impl Iterator<Item = &'a str>) -> Option<Vec<NodeId>> {
    names.map(NodeId::parse).collect()
}

fn write_dial(dial: &Dial) -> Vec<String> {
    let mut words = vec![
        "dial".to_owned(),
        values::list(&dial.endpoints),
        dial.keepalive_time_us.to_string(),
        dial.keepalive_timeout_us.to_string(),
    ];
    if let Some(login) = &dial.login {
        words.extend([login.name.clone(), login.password.clone()]);
    }
    words
}

fn read_dial(words: &[&str]) -> Option<Dial> {
    let [endpoints, time, timeout, ref credentials @ ..] = *words else {
        return None;
    };
    let login = match *credentials {
        [] => None,
        [name, password] => Some(AuthenticateRequest {
            name: name.to_owned(),
            password: password.to_owned(),
        }),
        _ => return None,
    };
    Some(Dial {
        endpoints: read_nodes(endpoints.split(','))?,
        keepalive_time_us: number(time)?,
        keepalive_timeout_us: number(timeout)?,
        login,
    })
}

/// A client's move as the line that traces and their exports show the client printing, such as `watch-moved-from-n1:unreachable`.
#[must_use]
pub fn write_move(ClientMove { call, from, reason }: ClientMove) -> String {
    let call = match call {
        CallKind::Request => "request",
        CallKind::Watch => "watch",
        CallKind::KeepAlive => "keep-alive",
    };
    let reason = match reason {
        MoveReason::Unreachable => "unreachable",
        MoveReason::Learner => "learner",
        MoveReason::Failed => "failed",
    };
    format!("{call}-moved-from-{from}:{reason}")
}

//! `member`: changes the members of the cluster, by the names of nodes.
//!
//! etcd knows members by their IDs. So `member remove n3` first asks for the member list, and
//! sends the change with the ID that it finds there. As in etcd, the list can be stale.

use crate::context::{CommandContext, Process};
use crate::notation::short_seconds;
use glassraft_base::etcd_api::{
    self, Error, MemberAddRequest, MemberInfo, MemberListRequest, MemberPromoteRequest,
    MemberRemoveRequest, MemberUpdateRequest, Request, Response,
};
use glassraft_base::stdio::{CommandOutput, OutputLine};
use glassraft_base::{Micros, NodeId, RequestId};
use glassraft_etcd::member::HEALTH_INTERVAL_US;
use glassraft_run::Run;
use glassraft_world::Action;

use super::arguments::{Arguments, LabError};
use super::command::{LabCommand, LabResult, MemberChange, MembershipCommand};

/// The timeout of a request in µs: etcdctl's default for `--command-timeout`.
const TIMEOUT_US: Micros = 5_000_000;

/// `member add NODE [--learner] | remove NODE | promote NODE | update NODE URL,URL | list`, each
/// with `[on NODE]`. The node need not exist: it may be new, or removed.
pub(crate) fn member(args: &mut Arguments<'_>) -> LabResult {
    let command = if args.take("add") {
        let is_first = args.take("--learner");
        let node = member_node(args)?;
        let is_learner = args.take("--learner") || is_first;
        MembershipCommand::Add { node, is_learner }
    } else if args.take("remove") {
        MembershipCommand::Change(member_node(args)?, MemberChange::Remove)
    } else if args.take("promote") {
        MembershipCommand::Change(member_node(args)?, MemberChange::Promote)
    } else if args.take("update") {
        let node = member_node(args)?;
        let expected = "a list of peer URLs, such as http://n6:2380,http://10.0.0.6:2380";
        // etcd validates the URLs.
        let peer_urls = args.parse(expected, |word| {
            let urls = word.split(',').map(str::to_owned);
            word.contains("://").then(|| urls.collect())
        })?;
        MembershipCommand::Change(node, MemberChange::Update { peer_urls })
    } else if args.take("list") {
        MembershipCommand::List
    } else {
        let expected = "a membership command (add, remove, promote, update or list)";
        return Err(args.expected(expected));
    };
    let on = if args.take("on") {
        Some(args.node()?)
    } else {
        None
    };
    args.end()?;
    Ok(LabCommand::Members { command, on })
}

fn member_node(args: &mut Arguments<'_>) -> Result<NodeId, LabError> {
    args.parse("a node, such as n6", NodeId::parse)
}

/// A membership command that waits for a response.
#[derive(Debug)]
pub(crate) struct MemberProcess {
    command: MembershipCommand,
    /// The node that receives the requests.
    on: NodeId,
    request: RequestId,
    /// Whether `request` asks for the list in which the member to change is found.
    finds_member: bool,
}

impl MemberProcess {
    /// Sends the first request.
    pub(crate) fn start(
        run: &mut Run,
        on: NodeId,
        command: MembershipCommand,
    ) -> Result<Self, CommandOutput> {
        let request = match &command {
            MembershipCommand::Add { node, is_learner } => Request::MemberAdd(MemberAddRequest {
                peer_urls: vec![peer_url(*node)],
                is_learner: *is_learner,
            }),
            MembershipCommand::Change(..) | MembershipCommand::List => {
                Request::MemberList(MemberListRequest::default())
            }
        };
        Ok(Self {
            finds_member: matches!(command, MembershipCommand::Change(..)),
            command,
            on,
            request: send(run, on, request)?,
        })
    }

    /// Describes a successful response.
    fn describe(&self, response: &Response) -> String {
        match (&self.command, response) {
            (MembershipCommand::Add { node, is_learner }, Response::MemberAdd(added)) => {
                let id = added.member.as_ref().map_or(0, |member| member.id);
                let kind = if *is_learner { "learner" } else { "voter" };
                format!("{node} is a {kind} now, member {id:x}; `join {node}' starts it")
            }
            (MembershipCommand::Change(node, change), _) => match change {
                MemberChange::Remove => format!("{node} is removed"),
                MemberChange::Promote => format!("{node} is a voter now"),
                MemberChange::Update { peer_urls } => {
                    format!("{node} has the address {} now", peer_urls.join(","))
                }
            },
            _ => response.members().iter().map(list_line).collect(),
        }
    }
}

impl Process for MemberProcess {
    fn poll(
        &mut self,
        context: &mut CommandContext<'_>,
        _: &mut Vec<OutputLine>,
    ) -> Option<CommandOutput> {
        let result = context.run.take_result(self.request)?;
        let response = match &*result {
            Ok(response) => response,
            Err(Error::Unhealthy) => {
                let reason = unhealthy_reason(context.run, self.on);
                return Some(failure(format!("{}\n{reason}", Error::Unhealthy)));
            }
            Err(error) => return Some(failure(error)),
        };
        if std::mem::take(&mut self.finds_member)
            && let MembershipCommand::Change(node, change) = &self.command
        {
            let Some(member) = find_member(response.members(), *node) else {
                return Some(failure(format!(
                    "{} does not know {node} as a member",
                    self.on
                )));
            };
            return match send(context.run, self.on, change_request(change, member.id)) {
                Ok(id) => {
                    self.request = id;
                    None
                }
                Err(output) => Some(output),
            };
        }
        Some(CommandOutput::success(&self.describe(response)))
    }
}

/// Finds a node in the member list by its name. A member that has never started has no name, so
/// its peer URL counts. That of a started member is ignored, because it can be changed.
fn find_member(members: &[MemberInfo], node: NodeId) -> Option<&MemberInfo> {
    let name = node.to_string();
    let url = peer_url(node);
    let by_name = members.iter().find(|member| member.name == name);
    by_name.or_else(|| {
        let mut unstarted = members.iter().filter(|member| member.name.is_empty());
        unstarted.find(|member| member.peer_urls.contains(&url))
    })
}

/// Why etcd refuses to change the members of a cluster that it calls unhealthy, and when it will
/// accept the change.
pub(crate) fn unhealthy_reason(run: &Run, on: NodeId) -> String {
    let frame = run.frame();
    let voters = frame
        .node(on)
        .map(|node| &node.configuration.voters[..])
        .unwrap_or_default();
    let mut connected = Vec::new();
    let mut missing = Vec::new();
    for voter in voters.iter().filter(|voter| **voter != on) {
        match run.connected_since(on, *voter) {
            Some(since) => connected.push(since),
            None => missing.push(*voter),
        }
    }
    connected.sort();
    // This many connected peers, together with this node, are a majority even after one more voter has joined.
    let needed = voters.len().div_ceil(2);
    let Some(since) = connected.get(needed.saturating_sub(1)) else {
        // A member at the address of no node cannot start.
        return match missing.iter().find(|voter| frame.node(**voter).is_some()) {
            Some(voter) => {
                format!("{on} is not connected to {voter}. Restart {voter} or heal the network.")
            }
            None => "Too many members have never started. Remove one of them.".to_owned(),
        };
    };
    let healthy_at = (since + HEALTH_INTERVAL_US).next_multiple_of(100_000);
    format!(
        "First, {} of {} voters have to be connected for {}. Try again at {} of the run.",
        needed + 1,
        voters.len(),
        short_seconds(HEALTH_INTERVAL_US),
        short_seconds(healthy_at + 100_000)
    )
}

fn change_request(change: &MemberChange, id: u64) -> Request {
    match change {
        MemberChange::Remove => Request::MemberRemove(MemberRemoveRequest { id }),
        MemberChange::Promote => Request::MemberPromote(MemberPromoteRequest { id }),
        MemberChange::Update { peer_urls } => Request::MemberUpdate(MemberUpdateRequest {
            id,
            peer_urls: peer_urls.clone(),
        }),
    }
}

fn list_line(member: &MemberInfo) -> String {
    let kind = if member.is_learner {
        "learner"
    } else {
        "voter"
    };
    let name = match member.name.as_str() {
        "" => "(not started)",
        name => name,
    };
    let urls = member.peer_urls.join(",");
    format!("{:016x}  {kind:7}  {name}  {urls}\n", member.id)
}

fn peer_url(node: NodeId) -> String {
    etcd_api::peer_url(node.number().into())
}

fn send(run: &mut Run, node: NodeId, request: Request) -> Result<RequestId, CommandOutput> {
    let sent = run.act(Action::Request {
        node,
        request,
        timeout_us: TIMEOUT_US,
    });
    sent.map_err(failure)?
        .ok_or_else(|| failure("the request was not assigned a number"))
}

fn failure(error: impl std::fmt::Display) -> CommandOutput {
    CommandOutput::failure(format!("member: {error}"), 1)
}

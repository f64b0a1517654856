//! Members (`member_command.go`).

use std::ops::ControlFlow::{self, Break, Continue};

use crate::etcdctl::client::{Client, ClientEvent};
use crate::etcdctl::command_line::{ParsedCommand, bad_args};
use crate::etcdctl::exit::{BAD_FEATURE, ERROR};
use crate::etcdctl::go::strconv::{parse_hex, quote};
use crate::etcdctl::print::ResponseText;
use crate::etcdctl::program::{Program, ProgramResult, SingleRequest};
use crate::machines::{Address, Machines, NamedMember, presented};
use glassraft_base::NodeId;
use glassraft_base::etcd_api::{
    Error, MemberAddRequest, MemberInfo, MemberListRequest, MemberPromoteRequest,
    MemberRemoveRequest, MemberUpdateRequest, Request, Response, node_of_peer_url, parse_urls,
    peer_url,
};
use glassraft_base::stdio::CommandOutput;

pub(crate) fn list(command: &ParsedCommand<'_>) -> ProgramResult {
    let linearizable = match command.flags.get("consistency").unwrap_or("l") {
        "l" => true,
        "s" => false,
        // Like the real etcdctl, the message quotes the value of another flag instead of the invalid one.
        _ => {
            let message = "Error: unknown consistency flag \"l\"";
            return Err(CommandOutput::failure(message, BAD_FEATURE));
        }
    };
    SingleRequest::new(Request::MemberList(MemberListRequest { linearizable })).boxed()
}

fn member_id(command: &ParsedCommand<'_>) -> Result<u64, CommandOutput> {
    let id = command.only_argument("member ID is not provided")?;
    parse_hex(id).map_err(|why| bad_args(format!("bad member ID arg ({why}), expecting ID in Hex")))
}

fn peer_urls(command: &ParsedCommand<'_>) -> Result<Vec<String>, CommandOutput> {
    match command.flags.text("peer-urls") {
        "" => Err(bad_args("member peer urls not provided")),
        urls => Ok(urls.split(',').map(str::to_owned).collect()),
    }
}

pub(crate) fn remove(command: &ParsedCommand<'_>) -> ProgramResult {
    let id = member_id(command)?;
    SingleRequest::new(Request::MemberRemove(MemberRemoveRequest { id }))
        .print_as(ResponseText::Member(id, "removed from"))
        .boxed()
}

pub(crate) fn promote(command: &ParsedCommand<'_>) -> ProgramResult {
    let id = member_id(command)?;
    SingleRequest::new(Request::MemberPromote(MemberPromoteRequest { id }))
        .print_as(ResponseText::Member(id, "promoted in"))
        .boxed()
}

pub(crate) fn update(command: &ParsedCommand<'_>) -> ProgramResult {
    let id = member_id(command)?;
    let peer_urls = peer_urls(command)?;
    Ok(Box::new(Update(MemberUpdateRequest { id, peer_urls })))
}

/// `member update`: the new addresses also stand for the member's node.
#[derive(Debug)]
struct Update(MemberUpdateRequest);

impl Program for Update {
    fn next(&mut self, event: ClientEvent, client: &mut Client<'_>) -> ControlFlow<i32> {
        let Self(request) = self;
        let asked = client.connected_node();
        let mut machines = Machines::of(&mut client.context);
        let members = machines.members_at(asked);
        let own = members
            .iter()
            .find(|(_, member)| member.id == request.id)
            .map(|(node, _)| *node);
        // The members themselves know only the addresses of the form `http://n2:2380`.
        let foreign = request
            .peer_urls
            .iter()
            .filter(|url| node_of_peer_url(url).is_none());
        let mut addresses = foreign.filter_map(|url| Some((url, Address::of_peer(url)?)));
        let ClientEvent::Response(result, _) = event else {
            let mut owners = addresses
                .filter(|(_, it)| !it.is_default())
                .filter_map(|(_, it)| machines.node_at(&it));
            return match owners.find(|owner| own.is_some_and(|node| node != *owner)) {
                Some(owner) if members.iter().any(|(node, _)| *node == owner) => {
                    client.fail(Error::PeerUrlExists, ERROR)
                }
                Some(owner) => client.fail(
                    format_args!(
                        "this address stands for {owner}, and keeps its node in the simulation"
                    ),
                    ERROR,
                ),
                None => client.send(Request::MemberUpdate(request.clone())),
            };
        };
        if result.is_ok()
            && let Some(node) = own
        {
            machines.show_peer_urls(node, &peer_url(node.raft_id()));
            let given = addresses.try_for_each(|(url, address)| machines.give(url, &address, node));
            let notes = given.and_then(|()| machines.finish());
            print_notes(notes, client)?;
        }
        let response = client.response(&result)?;
        client.print_response(response, &ResponseText::Member(request.id, "updated in"))?;
        Break(0)
    }
}

fn print_notes(notes: Result<CommandOutput, String>, client: &mut Client<'_>) -> ControlFlow<i32> {
    match notes {
        Ok(output) => client.state.printed.extend(output.lines),
        Err(error) => return client.fail(error, ERROR),
    }
    Continue(())
}

pub(crate) fn add(command: &ParsedCommand<'_>) -> ProgramResult {
    let name = match command.arguments() {
        [] => return Err(bad_args("member name not provided")),
        [name] => name.clone(),
        words => {
            let urls = words
                .iter()
                .filter(|word| word.to_lowercase().starts_with("http"));
            let hints: String = urls
                .map(|url| format!(", did you mean --peer-urls={url}"))
                .collect();
            return Err(bad_args(format!("too many arguments{hints}")));
        }
    };
    Ok(Box::new(Add {
        name,
        request: MemberAddRequest {
            peer_urls: peer_urls(command)?,
            is_learner: command.flags.is_set("learner"),
        },
        node: None,
        added: MemberInfo::default(),
    }))
}

/// `member add`: adds the member, and prints the environment to start it with.
#[derive(Debug)]
struct Add {
    name: String,
    request: MemberAddRequest,
    /// The node that the new member will run on, once the request is sent.
    node: Option<NodeId>,
    /// The new member, once added.
    added: MemberInfo,
}

impl Program for Add {
    fn next(&mut self, event: ClientEvent, client: &mut Client<'_>) -> ControlFlow<i32> {
        let result = match event {
            ClientEvent::Started => {
                // The client validates the URLs before it sends them.
                let urls = &self.request.peer_urls;
                if let Err(error) = parse_urls(urls) {
                    return client.fail(error, ERROR);
                }
                return self.send(client);
            }
            ClientEvent::Response(result, _) => result,
            _ => return Continue(()),
        };
        let response = client.response(&result)?;
        match response {
            Response::MemberAdd(added) => {
                self.added = added.member.clone().unwrap_or_default();
                let notes = self.name_node(Machines::of(&mut client.context));
                print_notes(notes, client)?;
                let text = ResponseText::Member(
                    self.added.id,
                    if self.added.is_learner {
                        "added as learner to"
                    } else {
                        "added to"
                    },
                );
                client.print_response(response, &text)?;
                let voters = added.members.iter().filter(|member| !member.is_learner);
                if client.printer().is_simple() && !self.added.is_learner && voters.count() == 2 {
                    // Until the second voter starts, there is no majority that could answer another request.
                    client.print(
                        &self.environment(presented(client.context.run, response).members()),
                    );
                    Break(0)
                } else if client.printer().is_simple() {
                    client.send(Request::MemberList(MemberListRequest {
                        linearizable: true,
                    }))
                } else {
                    Break(0)
                }
            }
            _ => {
                client.print(&self.environment(presented(client.context.run, response).members()));
                Break(0)
            }
        }
    }
}

impl Add {
    /// Asks for a member at the address under which the simulated network knows its node.
    fn send(&mut self, client: &mut Client<'_>) -> ControlFlow<i32> {
        let asked = client.connected_node();
        let machines = Machines::of(&mut client.context);
        let members: Vec<NodeId> = machines
            .members_at(asked)
            .iter()
            .map(|(node, _)| *node)
            .collect();
        let member = NamedMember {
            name: self.name.clone(),
            urls: self.request.peer_urls.join(","),
        };
        let node = match machines.newcomer(&member, &members) {
            Ok(node) => *self.node.insert(node),
            Err(error) => return client.fail(error, ERROR),
        };
        let peer_urls = vec![peer_url(node.raft_id())];
        client.send(Request::MemberAdd(MemberAddRequest {
            peer_urls,
            ..self.request
        }))
    }

    fn name_node(&self, mut machines: Machines<'_>) -> Result<CommandOutput, String> {
        if let Some(node) = self.node {
            let urls = self.request.peer_urls.join(",");
            machines.give_peer_urls(&urls, node)?;
            machines.show_peer_urls(node, &urls);
            machines.give_name(&self.name, node);
        }
        machines.finish()
    }

    /// The environment variables for the new member.
    fn environment(&self, members: &[MemberInfo]) -> String {
        let cluster: Vec<String> = members
            .iter()
            .flat_map(|member| {
                let name = if member.id == self.added.id {
                    &self.name
                } else {
                    &member.name
                };
                let urls = member.peer_urls.iter();
                urls.map(move |url| format!("{name}={url}"))
            })
            .collect();
        let variables = [
            ("NAME", self.name.as_str()),
            ("INITIAL_CLUSTER", &cluster.join(",")),
            (
                "INITIAL_ADVERTISE_PEER_URLS",
                &self.request.peer_urls.join(","),
            ),
            ("INITIAL_CLUSTER_STATE", "existing"),
        ];
        let lines =
            variables.map(|(name, value)| format!("ETCD_{name}={}\n", quote(value.as_bytes())));
        format!("\n{}", lines.concat())
    }
}

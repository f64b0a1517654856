//! Members (`member_command.go`).

use std::ops::ControlFlow::{self, Break, Continue};

use crate::etcdctl::client::{Client, ClientEvent};
use crate::etcdctl::command_line::{ParsedCommand, bad_args};
use crate::etcdctl::exit::{BAD_FEATURE, ERROR};
use crate::etcdctl::go::strconv::{parse_hex, quote};
use crate::etcdctl::print::ResponseText;
use crate::etcdctl::program::{Program, ProgramResult, SingleRequest};
use glassraft_base::etcd_api::{
    MemberAddRequest, MemberInfo, MemberListRequest, MemberPromoteRequest, MemberRemoveRequest,
    MemberUpdateRequest, Request, Response, parse_urls,
};
use glassraft_base::stdio::CommandOutput;

pub(crate) fn list(command: &ParsedCommand<'_>) -> ProgramResult {
    let linearizable = match command.flags.get("consistency").unwrap_or("l") {
        "l" => true,
        "s" => false,
        // etcdctl names the value of another flag.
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
    SingleRequest::new(Request::MemberUpdate(MemberUpdateRequest { id, peer_urls }))
        .print_as(ResponseText::Member(id, "updated in"))
        .boxed()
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
        added: MemberInfo::default(),
    }))
}

/// `member add`: adds the member, and prints the environment to start it with.
#[derive(Debug)]
struct Add {
    name: String,
    request: MemberAddRequest,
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
                return client.send(Request::MemberAdd(self.request.clone()));
            }
            ClientEvent::Response(result, _) => result,
            _ => return Continue(()),
        };
        let response = client.response(&result)?;
        match response {
            Response::MemberAdd(added) => {
                self.added = added.member.clone().unwrap_or_default();
                let text = ResponseText::Member(
                    self.added.id,
                    if self.added.is_learner {
                        "added as learner to"
                    } else {
                        "added to"
                    },
                );
                client.print_response(response, &text)?;
                if client.printer().is_simple() {
                    client.send(Request::MemberList(MemberListRequest {
                        linearizable: true,
                    }))
                } else {
                    Break(0)
                }
            }
            _ => {
                client.print(&self.environment(response.members()));
                Break(0)
            }
        }
    }
}

impl Add {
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
                &self.added.peer_urls.join(","),
            ),
            ("INITIAL_CLUSTER_STATE", "existing"),
        ];
        let lines =
            variables.map(|(name, value)| format!("ETCD_{name}={}\n", quote(value.as_bytes())));
        format!("\n{}", lines.concat())
    }
}

//! Leases (`lease_command.go`).

use std::ops::ControlFlow::{self, Break, Continue};

use crate::etcdctl::client::{Client, ClientEvent};
use crate::etcdctl::command_line::{ParsedCommand, bad_args};
use crate::etcdctl::exit::BAD_CONNECTION;
use crate::etcdctl::go::strconv::parse_int;
use crate::etcdctl::print::ResponseText;
use crate::etcdctl::program::{LateError, Program, ProgramResult, SingleRequest};
use glassraft_base::etcd_api::{
    Error, LeaseGrantRequest, LeaseKeepAliveRequest, LeaseLeasesRequest, LeaseRevokeRequest,
    LeaseTimeToLiveRequest, Request, Response, StreamRequest, StreamResponse,
};
use glassraft_base::stdio::CommandOutput;

fn lease_id(text: &str) -> Result<i64, CommandOutput> {
    parse_int(text, 16)
        .map_err(|why| bad_args(format!("bad lease ID arg ({why}), expecting ID in Hex")))
}

pub(crate) fn grant(command: &ParsedCommand<'_>) -> ProgramResult {
    let ttl = command.only_argument("lease grant command needs TTL argument")?;
    let ttl = parse_int(ttl, 10).map_err(|why| bad_args(format!("bad TTL ({why})")))?;
    let request = Request::LeaseGrant(LeaseGrantRequest { ttl, id: 0 });
    SingleRequest::new(request)
        .failing_to("grant lease")
        .boxed()
}

pub(crate) fn revoke(command: &ParsedCommand<'_>) -> ProgramResult {
    let id = lease_id(command.only_argument("lease revoke command needs 1 argument")?)?;
    SingleRequest::new(Request::LeaseRevoke(LeaseRevokeRequest { id }))
        .failing_to("revoke lease")
        .print_text(format!("lease {id:016x} revoked"))
        .boxed()
}

pub(crate) fn time_to_live(command: &ParsedCommand<'_>) -> ProgramResult {
    let id = command.only_argument("lease timetolive command needs lease ID as argument")?;
    let id = match lease_id(id) {
        Ok(id) => id,
        Err(output) => return Ok(Box::new(LateError(output))),
    };
    let keys = command.flags.is_set("keys");
    let request = Request::LeaseTimeToLive(LeaseTimeToLiveRequest { id, keys });
    SingleRequest::new(request)
        .without_timeout()
        .exit_on_failure(BAD_CONNECTION)
        .print_as(if keys {
            ResponseText::LeaseWithKeys
        } else {
            ResponseText::Response
        })
        .boxed()
}

pub(crate) fn list() -> ProgramResult {
    SingleRequest::new(Request::LeaseLeases(LeaseLeasesRequest {}))
        .without_timeout()
        .exit_on_failure(BAD_CONNECTION)
        .boxed()
}

pub(crate) fn keep_alive(command: &ParsedCommand<'_>) -> ProgramResult {
    let id = command.only_argument("lease keep-alive command needs lease ID as argument")?;
    Ok(Box::new(KeepAlive {
        id: lease_id(id)?,
        once: command.flags.is_set("once"),
    }))
}

/// `lease keep-alive`: renews a lease once, or until it expires.
#[derive(Debug)]
struct KeepAlive {
    id: i64,
    once: bool,
}

impl KeepAlive {
    fn expired(&self, client: &mut Client<'_>) -> ControlFlow<i32> {
        if self.once {
            return client.fail(Error::LeaseNotFound, BAD_CONNECTION);
        }
        client.print(&format!("lease {:016x} expired or revoked.", self.id));
        Break(0)
    }
}

impl Program for KeepAlive {
    fn next(&mut self, event: ClientEvent, client: &mut Client<'_>) -> ControlFlow<i32> {
        let request = LeaseKeepAliveRequest { id: self.id };
        match event {
            ClientEvent::Started if self.once => {
                client.disable_timeout();
                client.send(Request::LeaseKeepAlive(request))
            }
            ClientEvent::Started => {
                client.open_stream(StreamRequest::LeaseKeepAlive(request))?;
                Continue(())
            }
            ClientEvent::Response(result, _) => match &*result {
                Ok(Response::LeaseKeepAlive(lease)) if lease.ttl <= 0 => self.expired(client),
                Ok(response) => {
                    client.print_response(response, &ResponseText::Response)?;
                    Break(0)
                }
                Err(error) => client.fail(error, BAD_CONNECTION),
            },
            ClientEvent::StreamResponse(_, response) => match &*response {
                StreamResponse::LeaseKeepAlive(lease) if lease.ttl > 0 => {
                    let renewed = Response::LeaseKeepAlive(lease.clone());
                    client.print_response(&renewed, &ResponseText::Response)
                }
                _ => self.expired(client),
            },
            ClientEvent::StreamClosed(..) => self.expired(client),
            _ => Continue(()),
        }
    }
}

//! Alarms, the transfer of leadership, and the version (`alarm_command.go`,
//! `move_leader_command.go`, `version_command.go`).

use std::collections::VecDeque;
use std::ops::ControlFlow::{self, Break, Continue};

use crate::etcdctl::client::{Client, ClientEvent};
use crate::etcdctl::command_line::{ParsedCommand, bad_args};
use crate::etcdctl::commands::Tool;
use crate::etcdctl::exit::BAD_ARGS;
use crate::etcdctl::go::strconv::parse_hex;
use crate::etcdctl::print::ResponseText;
use crate::etcdctl::program::{Program, ProgramResult, SingleRequest};
use glassraft_base::NodeId;
use glassraft_base::etcd_api::{
    AlarmAction, AlarmMember, AlarmRequest, AlarmResponse, MoveLeaderRequest, Request, Response,
    StatusRequest, VERSION,
};
use glassraft_base::stdio::CommandOutput;

pub(crate) fn version(tool: Tool) -> ProgramResult {
    let (api, _) = VERSION.rsplit_once('.').unwrap_or((VERSION, ""));
    let name = tool.name();
    Err(CommandOutput::success(&format!(
        "{name} version: {VERSION}\nAPI version: {api}"
    )))
}

pub(crate) fn alarm_list(command: &ParsedCommand<'_>) -> ProgramResult {
    command.no_arguments("alarm list command accepts no arguments")?;
    SingleRequest::new(Request::Alarm(AlarmRequest::default())).boxed()
}

pub(crate) fn alarm_disarm(command: &ParsedCommand<'_>) -> ProgramResult {
    command.no_arguments("alarm disarm command accepts no arguments")?;
    Ok(Box::new(Disarm {
        alarms: None,
        disarmed: AlarmResponse::default(),
    }))
}

/// `alarm disarm`: lists the alarms and disarms each (`client/v3/maintenance.go`, `AlarmDisarm`).
#[derive(Debug)]
struct Disarm {
    /// The alarms that are left, once listed.
    alarms: Option<VecDeque<AlarmMember>>,
    disarmed: AlarmResponse,
}

impl Program for Disarm {
    fn next(&mut self, event: ClientEvent, client: &mut Client<'_>) -> ControlFlow<i32> {
        let ClientEvent::Response(result, _) = event else {
            return client.send(Request::Alarm(AlarmRequest::default()));
        };
        let Response::Alarm(response) = client.response(&result)? else {
            return Continue(());
        };
        let alarms = response.alarms.iter().cloned();
        let left = match &mut self.alarms {
            Some(left) => {
                self.disarmed.alarms.extend(alarms);
                left
            }
            None => self.alarms.insert(alarms.collect()),
        };
        if let Some(AlarmMember { member_id, alarm }) = left.pop_front() {
            return client.send(Request::Alarm(AlarmRequest {
                action: AlarmAction::Deactivate as i32,
                member_id,
                alarm,
            }));
        }
        let disarmed = Response::Alarm(std::mem::take(&mut self.disarmed));
        client.print_response(&disarmed, &ResponseText::Response)?;
        Break(0)
    }
}

pub(crate) fn move_leader(command: &ParsedCommand<'_>) -> ProgramResult {
    let target = command.only_argument("move-leader command needs 1 argument")?;
    Ok(Box::new(MoveLeader {
        target_id: parse_hex(target).map_err(bad_args)?,
        endpoints: VecDeque::new(),
        leader_id: 0,
    }))
}

/// `move-leader`: finds the leader among the endpoints, and makes it transfer its leadership.
#[derive(Debug)]
struct MoveLeader {
    target_id: u64,
    /// The endpoints that are left. The first one is asked now.
    endpoints: VecDeque<NodeId>,
    leader_id: u64,
}

impl MoveLeader {
    fn ask_next(&self, client: &mut Client<'_>) -> ControlFlow<i32> {
        match self.endpoints.front() {
            Some(node) => {
                client.connect_and_send(*node, Request::Status(StatusRequest {}))?;
                Continue(())
            }
            None => {
                let message = format!("no leader endpoint given at [{}]", client.endpoint_list());
                client.fail(message, BAD_ARGS)
            }
        }
    }
}

impl Program for MoveLeader {
    fn next(&mut self, event: ClientEvent, client: &mut Client<'_>) -> ControlFlow<i32> {
        if let ClientEvent::LoginFailed(error, _) = &event {
            return self.login_failed(error, client);
        }
        let ClientEvent::Response(result, sent) = event else {
            let endpoints = client.endpoints().iter();
            self.endpoints = endpoints.map(|endpoint| endpoint.node).collect();
            return self.ask_next(client);
        };
        match client.response(&result)? {
            Response::Status(status) => {
                let id = status.header.as_ref().map_or(0, |header| header.member_id);
                if id != status.leader {
                    self.endpoints.pop_front();
                    return self.ask_next(client);
                }
                self.leader_id = id;
                let target_id = self.target_id;
                let request = MoveLeaderRequest { target_id };
                client.send_to(sent.node, Request::MoveLeader(request))?;
                Continue(())
            }
            response => {
                let from = self.leader_id;
                let to = self.target_id;
                let text = format!("Leadership transferred from {from:x} to {to:x}");
                client.print_response(response, &ResponseText::Text(text))?;
                Break(0)
            }
        }
    }
}

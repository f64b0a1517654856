//! Calls that the agent of a node answers itself.

use crate::address;
use crate::call::{Call, CallId};
use crate::effects::Effects;
use crate::http::{AgentCall, Request, Response, Target, target, to_json};
use crate::message::Liveness;
use glassraft_base::NodeId;

use super::state::{Caller, Server};

/// An agent, as `/v1/agent/members` shows it.
#[derive(serde::Serialize)]
#[serde(rename_all = "PascalCase")]
struct Member {
    name: String,
    addr: String,
    port: u16,
    status: u8,
}

impl Server {
    /// Handles a request of a client.
    pub(crate) fn request(&mut self, client: CallId, request: &Request, effects: &mut Effects<'_>) {
        match target(request, self.node, self.behaviour) {
            Ok(Target::Servers(call)) => self.call(Caller::Client(client), call, effects),
            Ok(Target::Agent(call)) => self.call_agent(client, call, effects),
            Err(problem) => effects.respond(client, problem),
        }
        if self.raft_resumes_at_ms.is_none() {
            self.settle(effects);
        }
    }

    fn call_agent(&mut self, client: CallId, call: AgentCall, effects: &mut Effects<'_>) {
        let now_ms = effects.now_ms;
        let unknown = |what: &str, id: &str| {
            let problem = format!(
                "Unknown {what} ID {id:?}. Ensure that the {what} ID is passed, not the {what} name."
            );
            Response::new(404, problem)
        };
        let changed = match call {
            AgentCall::Register(definition) => Ok(self.agent.register(&definition, now_ms)),
            AgentCall::Deregister(id) => {
                if self.agent.deregister(&id, now_ms) {
                    Ok(id)
                } else {
                    Err(unknown("service", &id))
                }
            }
            AgentCall::Update {
                check,
                status,
                note,
            } => {
                let service = self.agent.update(&check, status, &note, now_ms);
                service.ok_or_else(|| unknown("check", &check))
            }
            AgentCall::Services => Err(Response::ok(to_json(self.agent.services()))),
            AgentCall::Members => Err(Response::ok(to_json(&self.members()))),
            AgentCall::Peers => {
                let peers = Vec::from_iter(self.configurations.servers().map(address::rpc));
                Err(Response::ok(to_json(&peers)))
            }
            AgentCall::Leader => {
                let leader = self.reported.leader.map(address::rpc);
                Err(Response::ok(to_json(&leader.unwrap_or_default())))
            }
        };
        match changed {
            Ok(service) => self.write_service(service, Some(client), effects),
            Err(response) => effects.respond(client, response),
        }
    }

    fn members(&self) -> Vec<Member> {
        let member = |node: NodeId| Member {
            name: node.to_string(),
            addr: address::ip(node),
            port: 8301,
            // The numbers of Serf: a suspected agent is alive.
            status: match self.membership.liveness(node) {
                _ if self.has_left(node) => 3,
                Liveness::Alive | Liveness::Suspect => 1,
                Liveness::Failed => 4,
            },
        };
        NodeId::first(self.nodes).map(member).collect()
    }

    /// Writes to the catalog those of the agent's services whose newest state it lacks.
    pub(super) fn sync_agent(&mut self, effects: &mut Effects<'_>) {
        for service in self.agent.tick(effects.now_ms, &self.state.catalog) {
            self.write_service(service, None, effects);
        }
    }

    fn write_service(
        &mut self,
        service: String,
        client: Option<CallId>,
        effects: &mut Effects<'_>,
    ) {
        let command = self.agent.command(&service, self.node_entry(self.node));
        let caller = Caller::Agent {
            service,
            command: Box::new(command.clone()),
            client,
        };
        self.call(caller, Call::Write(command), effects);
    }
}

//! `redis-server`.

use crate::Redis;
use crate::address::Process;
use glassraft_base::{NodeId, RequestId};
use glassraft_world::{ProgramEvent, World};

use super::state::ToNode;

/// `redis-server`: starts the server of a node again after `SHUTDOWN`.
pub(super) fn start_server(world: &mut World<Redis>, id: RequestId, node: NodeId) {
    let member = &world.members[node.index()];
    let has_sentinel = member.runs(Process::Sentinel);
    if !has_sentinel || member.runs(Process::Server) {
        let problem = if has_sentinel {
            "Address already in use"
        } else {
            "the node is down"
        };
        let address = Process::Server.address(node);
        let error =
            format!("Warning: Could not create server TCP listening socket {address}: {problem}");
        world.environment.fail_program(id, node, error);
        return;
    }
    world.send_input(node, ToNode::StartServer);
    world
        .environment
        .emit_program(id, node, ProgramEvent::Ended(0));
}

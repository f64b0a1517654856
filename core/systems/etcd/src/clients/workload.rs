//! The requests of the workload, whose clients know all nodes and ask them in turn.

use super::connection::Endpoints;
use super::pending_requests::Caller;
use super::requests::start_request;
use crate::Etcd;
use glassraft_base::NodeId;
use glassraft_base::etcd_api::{PutRequest, RangeRequest, Request};
use glassraft_world::{Operation, ScheduledEvent, World};

/// Sends the next request of a workload client, which has finished thinking.
pub(crate) fn send_workload_request(world: &mut World<Etcd>, client: u32) {
    let environment = &mut world.environment;
    if environment.clients.requests.is_full() {
        if let Some(think_us) = environment.workload.draw_think_time(client) {
            environment.schedule_after(think_us, ScheduledEvent::Think(client));
        }
        return;
    }
    let Some(next) = environment.workload.next_operation(client) else {
        return;
    };
    let Operation {
        timeout_us,
        cause,
        sequence,
        ..
    } = next;
    let request = request_of(next);
    environment.cause = Some(cause);
    let index = sequence % world.members.len() as u64;
    let index = u8::try_from(index).expect("there are at most 15 nodes");
    let first = NodeId::new(index + 1).expect("numbers start at 1");
    let caller = Caller {
        endpoints: Endpoints::All,
        ..Caller::default()
    };
    start_request(world, first, request, timeout_us, Some(client), caller);
}

fn request_of(operation: Operation) -> Request {
    let key = operation.key.into();
    match operation.value {
        Some(value) => Request::Put(PutRequest {
            key,
            value: value.into(),
            ..PutRequest::default()
        }),
        None => Request::Range(RangeRequest {
            key,
            serializable: operation.is_serializable,
            ..RangeRequest::default()
        }),
    }
}

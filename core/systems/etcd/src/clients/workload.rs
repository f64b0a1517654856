//! The choice of the node for requests of the workload.
//!
//! A client of the workload sends its requests to the running nodes in turn, like the balancer
//! of etcd's client (gRPC's `round_robin`). When it repeats a request, it takes the next one. A paused process keeps
//! its connections, so its clients wait for it. Requests of the user stay at the node that the user chose.

use super::requests::{next_serving_node, start_request};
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
    let node = next_serving_node(world, first).unwrap_or(first);
    start_request(world, node, request, timeout_us, Some(client));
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

//! The clients of the workload. Each runs `consul kv` at the running servers in turn.

use crate::base::{NodeId, RequestId};
use crate::systems::consul::node::Consul;
use crate::world::{Node as _, Operation, Outcome, ScheduledEvent, World};

use super::state::ClientTimer;

impl World<Consul> {
    pub(in crate::systems::consul) fn on_client_timer(&mut self, timer: ClientTimer) {
        match timer {
            ClientTimer::Continue(id) => self.continue_program(id),
            ClientTimer::Deadline(id) => self.give_up(id),
        }
    }

    /// Begins the next command of a client, which has finished thinking.
    pub(in crate::systems::consul) fn start_operation(&mut self, client: u32) {
        let next = self.environment.workload.next_operation(client);
        let Some(next) = next else {
            return;
        };
        let Operation {
            key,
            value,
            is_serializable,
            timeout_us,
            cause,
            sequence,
            ..
        } = next;
        self.environment.cause = Some(cause);
        // Keys of Consul do not begin with a slash.
        let path = key.trim_start_matches('/').to_owned();
        let mut words = vec!["consul".to_owned(), "kv".to_owned()];
        words.push(if value.is_some() { "put" } else { "get" }.to_owned());
        words.extend(is_serializable.then(|| "-stale".to_owned()));
        words.push(path);
        words.extend(value);
        let node = self.server_in_turn(sequence);
        let id = self.environment.programs.next_id();
        self.launch(id, node, &words, Some(client));
        let deadline = ScheduledEvent::Client(ClientTimer::Deadline(id));
        self.environment.schedule_after(timeout_us, deadline);
    }

    /// The running server whose turn it is, or any if none runs.
    fn server_in_turn(&self, sequence: u64) -> NodeId {
        let nodes = u8::try_from(self.members.len()).unwrap_or(u8::MAX);
        let running: Vec<NodeId> = NodeId::first(nodes)
            .filter(|node| self.members[node.index()].is_running())
            .collect();
        let turn = sequence % running.len().max(1) as u64;
        let turn = usize::try_from(turn).unwrap_or(0);
        let first = NodeId::new(1).expect("numbers start at 1");
        running.get(turn).copied().unwrap_or(first)
    }

    /// Ends a command that takes too long.
    fn give_up(&mut self, id: RequestId) {
        let text = "Error: timed out".to_owned();
        self.environment.print(id, text, Some(Outcome::Unknown));
        self.environment.end_program(id, 124);
    }
}

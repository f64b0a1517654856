//! The raft crate without the simulation, as a baseline.

use std::collections::VecDeque;

use raft::eraftpb::Message;
use raft::storage::MemStorage;
use raft::{Config, RawNode, StateRole};

use super::{PROPOSALS_PER_TICK, Throughput, VALUE_BYTES, key};

/// Measures the raft crate in a plain loop that delivers every message immediately and ignores
/// committed entries.
pub fn raft_crate(nodes: u8, ticks: u64, now_ms: &impl Fn() -> f64) -> Throughput {
    let mut cluster = Cluster::new(nodes);
    let leader = cluster.elect();
    let value = vec![b'v'; VALUE_BYTES];
    let start = now_ms();
    let messages_before = cluster.messages;
    for _ in 0..ticks {
        for node in &mut cluster.nodes {
            node.tick();
        }
        cluster.drain();
        for proposal in 0..PROPOSALS_PER_TICK {
            let data = [key(proposal).as_bytes(), &value].concat();
            cluster.nodes[leader]
                .propose(Vec::new(), data)
                .expect("the leader accepts proposals");
            cluster.drain();
        }
    }
    Throughput {
        events: 0,
        messages: cluster.messages - messages_before,
        seconds: (now_ms() - start) / 1e3,
    }
}

struct Cluster {
    nodes: Vec<RawNode<MemStorage>>,
    queue: VecDeque<Message>,
    messages: u64,
}

impl Cluster {
    fn new(size: u8) -> Self {
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        let voters: Vec<u64> = (1..=u64::from(size)).collect();
        let nodes = voters.iter().map(|&id| {
            let config = Config {
                id,
                election_tick: 10,
                heartbeat_tick: 1,
                max_size_per_msg: 1024 * 1024,
                max_inflight_msgs: 512,
                check_quorum: true,
                ..Config::default()
            };
            let storage = MemStorage::new_with_conf_state((voters.clone(), vec![]));
            RawNode::new(&config, storage, &logger).expect("a valid configuration")
        });
        Self {
            nodes: nodes.collect(),
            queue: VecDeque::new(),
            messages: 0,
        }
    }

    fn elect(&mut self) -> usize {
        self.nodes[0].campaign().expect("a follower can campaign");
        self.drain();
        assert_eq!(self.nodes[0].raft.state, StateRole::Leader);
        0
    }

    fn drain(&mut self) {
        for index in 0..self.nodes.len() {
            self.handle_ready(index);
        }
        while let Some(message) = self.queue.pop_front() {
            let index = usize::try_from(message.to - 1).expect("a small number");
            // The world ignores messages that the crate refuses, too.
            let _refused = self.nodes[index].step(message);
            self.handle_ready(index);
        }
    }

    fn handle_ready(&mut self, index: usize) {
        let node = &mut self.nodes[index];
        while node.has_ready() {
            let mut ready = node.ready();
            self.messages += ready.messages().len() as u64;
            self.queue.extend(ready.take_messages());
            if let Some(hard_state) = ready.hs() {
                node.store().wl().set_hardstate(hard_state.clone());
            }
            if !ready.entries().is_empty() {
                let entries = ready.entries();
                node.store().wl().append(entries).expect("entries in order");
            }
            self.messages += ready.persisted_messages().len() as u64;
            self.queue.extend(ready.take_persisted_messages());
            let mut light = node.advance(ready);
            self.messages += light.messages().len() as u64;
            self.queue.extend(light.take_messages());
            node.advance_apply();
        }
    }
}

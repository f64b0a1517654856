//! Constructed histories for the safety checks.

use std::rc::Rc;
use std::sync::Arc;

use glassraft_base::etcd_api::{
    Changes, DeleteRangeRequest, InternalRaftRequest, KeyValue, Operation, Request, Version,
};
use glassraft_base::{Configuration, HaltReason, NodeId, Role};
use glassraft_catalog::Catalog;
use glassraft_run::check::RunObserver;
use glassraft_tests::{n, put};
use glassraft_world::promises::{Promise, Verdict};
use glassraft_world::raft_log::{Entries, LogEntry};
use glassraft_world::{
    Action, DurableState, Event, EventId, EventKind, MessageKind, NodeEvent, Packet, RestoredState,
};
use prost::Message as _;

/// A sequence of events, and the checker that observes them.
#[derive(Clone, Default)]
pub(crate) struct History {
    pub(crate) checks: RunObserver,
    /// The number of events.
    pub(crate) events: u64,
}

fn packet(kind: MessageKind, from: u8, to: u8, term: u32) -> Packet {
    Packet {
        kind,
        from: n(from),
        to: n(to),
        reject: false,
        term,
        index: 0,
        log_term: 0,
        commit: 0,
        entries: 0,
        label: 0,
    }
}

impl History {
    pub(crate) fn record(&mut self, kind: EventKind) -> EventId {
        let id = EventId(self.events);
        self.events += 1;
        self.checks.observe(id, &Event::new(id.0, None, kind));
        id
    }

    pub(crate) fn node_event(&mut self, node: u8, node_event: NodeEvent) -> EventId {
        let node = n(node);
        self.record(EventKind::Node {
            node,
            event: node_event,
        })
    }

    pub(crate) fn acts(&mut self, action: Action) -> EventId {
        self.record(EventKind::Acted {
            node: action.node(),
            action: Rc::new(action),
        })
    }

    /// Sends a message without entries.
    pub(crate) fn sends(&mut self, kind: MessageKind, from: u8, to: u8, term: u32) -> EventId {
        self.record(EventKind::Sent {
            packet: packet(kind, from, to, term),
            arrives_at: 0,
            slot: 0,
        })
    }

    /// Delivers a heartbeat between two nodes.
    pub(crate) fn delivers(&mut self, from: u8, to: u8) -> EventId {
        let sent = self.sends(MessageKind::Heartbeat, from, to, 0);
        let packet = packet(MessageKind::Heartbeat, from, to, 0);
        self.record(EventKind::Delivered {
            sent,
            packet,
            slot: 0,
        })
    }

    pub(crate) fn becomes(&mut self, node: u8, role: Role, term: u64) -> EventId {
        let leader = (role == Role::Leader).then(|| n(node));
        self.node_event(node, NodeEvent::Became { role, term, leader })
    }

    pub(crate) fn leads(&mut self, node: u8, term: u64) -> EventId {
        self.becomes(node, Role::Leader, term)
    }

    pub(crate) fn follows(&mut self, node: u8, term: u64) -> EventId {
        self.becomes(node, Role::Follower, term)
    }

    pub(crate) fn appends(&mut self, node: u8, entries: &[&LogEntry]) -> EventId {
        let entries = entries.iter().map(|entry| (*entry).clone()).collect();
        self.node_event(node, NodeEvent::Appended { entries })
    }

    pub(crate) fn commits(&mut self, node: u8, index: u64) -> EventId {
        self.node_event(node, NodeEvent::Committed { index })
    }

    pub(crate) fn applies(&mut self, node: u8, index: u64, changes: &[Version]) -> EventId {
        let changes = changes.iter().cloned().map(Arc::new).collect::<Changes>();
        self.node_event(node, NodeEvent::Applied { index, changes })
    }

    /// Crashes a node. Its disk then has only these entries from index `from` on.
    pub(crate) fn crashes(
        &mut self,
        node: u8,
        term: u64,
        from: u64,
        restored: &[&LogEntry],
    ) -> EventId {
        let restored: Entries = restored.iter().map(|entry| (*entry).clone()).collect();
        let durable_state = DurableState {
            first: 1,
            snapshot: 0,
            database: None,
            term,
            vote: None,
            commit: 0,
            from,
            restored,
        };
        self.node_event(node, NodeEvent::Crashed(Box::new(durable_state)))
    }

    pub(crate) fn starts(&mut self, node: u8, term: u64) -> EventId {
        let vote = None;
        let commit = 0;
        self.node_event(node, NodeEvent::Started { term, vote, commit })
    }

    pub(crate) fn halts(&mut self, node: u8) -> EventId {
        let reason = HaltReason::Removed;
        self.node_event(node, NodeEvent::Halted { reason })
    }

    pub(crate) fn restores(
        &mut self,
        node: u8,
        index: u64,
        term: u64,
        catalog: &Catalog,
    ) -> EventId {
        let configuration = Configuration::default();
        self.node_event(
            node,
            NodeEvent::Restored(Rc::new(RestoredState {
                index,
                term,
                revision: catalog.revision(),
                versions: catalog.versions(),
                configuration,
            })),
        )
    }

    /// Asserts that only this property is violated, first by this event.
    #[track_caller]
    pub(crate) fn assert_only_violation(&self, property: Promise, event: EventId) -> &str {
        for (other, verdict) in self.checks.verdicts() {
            assert!(other == property || verdict.is_held(), "{verdict:?}");
        }
        self.assert_violation(property, event)
    }

    /// Asserts that this property is violated, first by this event.
    #[track_caller]
    pub(crate) fn assert_violation(&self, property: Promise, event: EventId) -> &str {
        let Verdict::Violated { at, evidence, .. } = self.checks.verdict(property) else {
            panic!("{} holds", property.name());
        };
        assert_eq!(*at, event, "{evidence}");
        evidence
    }

    #[track_caller]
    pub(crate) fn assert_no_violation(&self) {
        for (property, verdict) in self.checks.verdicts() {
            assert!(verdict.is_held(), "{}: {verdict:?}", property.name());
        }
    }
}

/// A log entry that puts a key with an empty value.
pub(crate) fn entry(index: u64, term: u64, key: &str) -> LogEntry {
    let put = Operation::of(put(key, "")).expect("a put is a write");
    let write = InternalRaftRequest::new(index, put);
    LogEntry::normal(index, term, write.encode_to_vec().into())
}

/// The change that the first put of a key makes.
pub(crate) fn change(revision: i64, key: &str, value: &str) -> Version {
    let kv = KeyValue {
        key: key.to_owned().into(),
        value: value.to_owned().into(),
        create_revision: revision,
        mod_revision: revision,
        version: 1,
        lease: 0,
    };
    let sub = 0;
    let deleted = false;
    Version { kv, sub, deleted }
}

/// A catalog after some puts. An empty value deletes the key.
pub(crate) fn catalog(puts: &[(&str, &str)]) -> Catalog {
    let mut catalog = Catalog::new();
    for (key, value) in puts {
        let mut txn = catalog.write();
        match put(key, value) {
            Request::Put(put) if !value.is_empty() => drop(txn.put(&put)),
            _ => drop(txn.delete_range(&DeleteRangeRequest {
                key: (*key).to_owned().into(),
                ..DeleteRangeRequest::default()
            })),
        }
        let _changes = txn.end();
    }
    catalog
}

pub(crate) fn node(number: u8) -> NodeId {
    n(number)
}

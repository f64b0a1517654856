//! The lines of JSON that programs write and read
//! (`github.com/jepsen-io/maelstrom/blob/main/doc/protocol.md`).

use std::rc::Rc;

use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::{Value, json};

use glassraft_base::{NodeId, RequestId};
use glassraft_world::{MessageKind, Packet, SystemKind, Topology};

/// The types of messages that have a name in the view. Others are called "message".
pub(super) const TYPES: &[&str] = &[
    "message",
    "request_vote",
    "request_vote_res",
    "append_entries",
    "append_entries_res",
    "heartbeat",
    "heartbeat_res",
    "install_snapshot",
    "install_snapshot_res",
    "read",
    "read_ok",
    "write",
    "write_ok",
    "cas",
    "cas_ok",
    "broadcast",
    "broadcast_ok",
    "gossip",
    "gossip_ok",
    "replicate",
    "replicate_ok",
    "merge",
    "prepare",
    "promise",
    "accept",
    "accepted",
    "error",
];

/// Who a message is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Receiver {
    Node(NodeId),
    Client(RequestId),
}

impl Receiver {
    /// Reads a name such as `n2` or `c5`.
    pub(super) fn parse(name: &str) -> Option<Self> {
        let (kind, number) = name.split_at_checked(1)?;
        let receiver = match kind {
            "n" => Self::Node(NodeId::new(number.parse().ok()?)?),
            "c" => Self::Client(RequestId(number.parse().ok()?)),
            _ => return None,
        };
        (receiver.name() == name).then_some(receiver)
    }

    pub(super) fn name(self) -> String {
        match self {
            Self::Node(node) => node.to_string(),
            Self::Client(client) => format!("c{}", client.0),
        }
    }
}

/// What a line has to say.
#[derive(Debug, Deserialize)]
#[serde(expecting = "an object with dest and body")]
pub(super) struct Envelope {
    pub(super) dest: String,
    pub(super) body: Body,
}

impl Envelope {
    /// Reads a message to a node whose body has no type, or is no object. Maelstrom passes on any.
    pub(super) fn with_any_body(line: &str) -> Option<Self> {
        #[derive(Deserialize)]
        struct Any {
            dest: String,
            #[serde(rename = "body")]
            _body: IgnoredAny,
        }
        let Any { dest, .. } = serde_json::from_str(line).ok()?;
        let body = Body::default();
        (!dest.starts_with('c')).then_some(Self { dest, body })
    }
}

/// The fields that all bodies have. The others are the program's own.
#[derive(Debug, Default, Deserialize)]
pub(super) struct Body {
    #[serde(rename = "type")]
    pub(super) kind: String,
    pub(super) in_reply_to: Option<u64>,
    #[serde(flatten)]
    pub(super) fields: serde_json::Map<String, Value>,
}

/// A message between two nodes: the line as its sender has printed it.
#[derive(Clone, Debug, Default)]
pub(crate) struct Message {
    pub(super) line: Option<Rc<str>>,
    /// The index of the message's type in [`TYPES`].
    pub(super) kind: u8,
    pub(super) is_reply: bool,
}

impl Message {
    pub(super) fn new(line: &str, body: &Body) -> Self {
        let known = TYPES.iter().position(|known| *known == body.kind);
        Self {
            line: Some(line.into()),
            kind: known
                .and_then(|index| u8::try_from(index).ok())
                .unwrap_or(0),
            is_reply: body.in_reply_to.is_some() || body.kind.ends_with("_res"),
        }
    }
}

impl glassraft_world::Message for Message {
    fn packet(&self, from: NodeId, to: NodeId) -> Packet {
        Packet {
            kind: if self.is_reply {
                MessageKind::ReadIndexResponse
            } else {
                MessageKind::ReadIndex
            },
            from,
            to,
            reject: false,
            term: 0,
            index: 0,
            log_term: 0,
            commit: 0,
            entries: 0,
            label: SystemKind::Maelstrom.message_label(self.kind),
        }
    }

    fn size(&self) -> u64 {
        self.line.as_ref().map_or(0, |line| line.len() as u64 + 1)
    }
}

/// The first message to a node.
pub(super) fn init(node: NodeId, nodes: u8, number: u64) -> String {
    let all: Vec<String> = NodeId::first(nodes)
        .map(|member| member.to_string())
        .collect();
    let body =
        json!({"type": "init", "msg_id": number, "node_id": node.to_string(), "node_ids": all});
    json!({"src": "c0", "dest": node.to_string(), "body": body}).to_string()
}

/// The neighbours of all nodes, to which they pass broadcasts on.
pub(super) fn topology(node: NodeId, (nodes, shape): (u8, Topology), number: u64) -> String {
    let all: Vec<NodeId> = NodeId::first(nodes).collect();
    let neighbours = |of: NodeId| -> Vec<String> {
        let others = all.iter().filter(|other| shape.links(of, **other, nodes));
        others.map(ToString::to_string).collect()
    };
    let topology: serde_json::Map<String, Value> = all
        .iter()
        .map(|of| (of.to_string(), neighbours(*of).into()))
        .collect();
    let body = json!({"type": "topology", "msg_id": number, "topology": topology});
    json!({"src": "c0", "dest": node.to_string(), "body": body}).to_string()
}

/// A request of a client to a node.
pub(super) fn request(client: RequestId, node: NodeId, mut body: Value, number: u64) -> String {
    body["msg_id"] = number.into();
    let client = Receiver::Client(client).name();
    json!({"src": client, "dest": node.to_string(), "body": body}).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_those_that_were_given() {
        let node = NodeId::new(2).map(Receiver::Node);
        assert_eq!(Receiver::parse("n2"), node);
        assert_eq!(
            Receiver::parse("c12"),
            Some(Receiver::Client(RequestId(12)))
        );
        for other in ["", "n", "n0", "n02", "lin-kv", "é1", "c-1"] {
            assert_eq!(Receiver::parse(other), None, "{other}");
        }
    }

    #[test]
    fn every_type_has_a_label() {
        assert!(TYPES.len() <= 30);
        let names: std::collections::BTreeSet<_> = TYPES.iter().collect();
        assert_eq!(names.len(), TYPES.len());
    }
}

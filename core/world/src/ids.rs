use serde::{Deserialize, Serialize};

use glassraft_base::NodeId;
use glassraft_base::json::number64;

/// The number of an event, from 0 over the whole run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct EventId(#[serde(with = "number64")] pub u64);

/// The slot that a message occupies while it is in flight. Slots are reused.
pub type Slot = u32;

/// One direction of a connection: its sender, its receiver and its number
/// ([`Message::connection`](crate::Message)).
pub(crate) type Connection = (NodeId, NodeId, u32);

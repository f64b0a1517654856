//! What a lecturer is asked in place of the sentence above the view.

use glassraft_base::NodeId;
use serde::{Deserialize, Serialize};

/// A question that the app asks the user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Prompt {
    /// Which request does the client send?
    Request,
    /// Which question of the class is tried?
    WhatIf,
    /// Which message is this node handed?
    Hand(NodeId),
}

/// What the user has put into the client's form. The form proposes the rest. The browser stores this with its field names, so they
/// must not change.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Draft {
    pub key: Option<String>,
    pub value: Option<String>,
    pub node: Option<NodeId>,
}

impl Draft {
    pub fn has_text(&self) -> bool {
        self.key.is_some() || self.value.is_some()
    }
}

/// A write of the user's client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientWrite {
    pub key: String,
    pub value: String,
    /// The node that gets the request; `None` for whichever leads when it is sent.
    pub node: Option<NodeId>,
}

/// Why a draft cannot be sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DraftError {
    /// No node runs.
    NoNode,
    /// The key is empty.
    NoKey,
    /// The system's client would read this character as something else.
    Character(char),
    /// The paths of ZooKeeper begin with a slash.
    NeedsSlash,
    /// The keys of Consul must not begin with a slash.
    HasSlash,
}

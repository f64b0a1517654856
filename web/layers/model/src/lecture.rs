//! What a lecturer is asked in place of the sentence above the view.

use glassraft_base::NodeId;

/// A question of the page to the user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Prompt {
    /// Which value is written to which key?
    Write(Draft),
    /// Which question of the class is tried?
    WhatIf,
    /// Which message is this node handed?
    Hand(NodeId),
}

/// A key and a value as they are typed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Draft {
    pub key: String,
    pub value: String,
}

/// Why a draft cannot be written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DraftError {
    NoValue,
    NoKey,
    /// No node runs.
    NoNode,
    /// The system's client would read this character as something else.
    Character(char),
    /// The paths of ZooKeeper begin with a slash.
    NeedsSlash,
    /// The keys of Consul do not.
    HasSlash,
}

//! The types that a system brings to the world.
//!
//! # Adding a system
//! The world knows about events, but not about any particular server. It calls nodes through the traits `Parts`, `Message`, `System`,
//! `ProgramHandler` and `Node` (here, and in `simulation.rs` and `nodes/host.rs`), and everything above it
//! reads events. A new system begins as a copy of the crate `core/systems/redis/`:
//!
//! 1. Write its servers as state machines: a message, a client's command, a timer or a finished disk write goes in,
//!    effects come out. The system's `node.rs` calls them for the world, and carries out the effects. Shared helpers,
//!    such as the clock, are in `core/world/src/nodes/state.rs`.
//! 2. Write its client programs in `clients/`, as a `ProgramHandler`. The world starts, pauses and ends them, and
//!    reports what the user types and what they print. The console and links need nothing else.
//! 3. Report roles, log entries and contents as the shared `NodeEvent`s. `NodeContents::facts` says what tables
//!    show. Give each entry its `Effect` and its client, and each output its `Meaning`, so that nothing above has to read their texts.
//! 4. Check its properties in `promises.rs`, and add them to `Promise`.
//! 5. Add it to `SystemKind`, to `core/run/src/systems.rs`, to the facade, to the profiles in `Cargo.toml`, to
//!    `tests/structure/manifests.rs`, and to the numbers
//!    in links (`core/share/src/wire/settings.rs`).
//! 6. Add its texts: `web/texts/en/systems.ftl` has what differs between the systems, and
//!    `web/layers/words/src/cluster/systems.rs` chooses from it.
//! 7. Record the real one, and compare: `tests/native/systems/redis/` and `tests/native/systems/zookeeper/` repeat sessions line
//!    by line, and failovers in the recorded order.
//!
//! The nodes of etcd's alternatives talk over TCP (`KEEPS_CONNECTIONS`): a cut or lossy link delays their messages
//! and never reorders them.
//!
//! A lesson can play on several systems, each in a run of its own. `web/src/ui/learn/side_by_side/` shows them side by side.

use std::fmt::Debug;

use glassraft_base::{Micros, NodeId};

use super::{Packet, RaftMessage};

/// The types of a system.
pub trait Parts: Sized + 'static {
    /// The program on a node, whether it runs or not.
    type Node: 'static;
    /// A message between two nodes.
    type Message: Message;
    /// What the clients of all nodes have in common.
    type Clients: Debug;
    /// A running client program.
    type Program: Debug;
    /// What a client program hears on its connection.
    type Heard: Debug;
    /// What all nodes share, so that the cluster holds one copy of equal data.
    type Pool: Debug + Default;
    /// What a client sends to its node. It waits while the node is paused.
    type ClientMessage: Debug;
    /// What a client does at a later time.
    type Timer: Copy + Debug;

    /// Whether the nodes talk over TCP connections, so that only a full link loses a message for good.
    const KEEPS_CONNECTIONS: bool = false;

    /// Whether a user can give disks and links a duration of 0, as exercises do.
    const CAN_BE_INSTANT: bool = false;

    /// The longest pause before such a connection sends a lost message again (Linux: `TCP_RTO_MAX`).
    /// Programs that soon replace a silent connection wait less.
    const MAX_RESEND_PAUSE_US: Micros = 120_000_000;
}

/// A message between two nodes. Messages may be large: the world swaps their content in and out
/// of boxes that it uses again.
pub trait Message: Clone + Default + Debug {
    /// The summary for events.
    fn packet(&self, from: NodeId, to: NodeId) -> Packet;

    /// The summary with the fields that it lacks; `None` if there are none.
    fn in_full(&self, _packet: Packet) -> Option<RaftMessage> {
        None
    }

    /// The size on the network, in bytes.
    fn size(&self) -> u64;

    /// The connection that carries the message. A connection that has lost a message holds back its
    /// later ones, and no others.
    fn connection(&self) -> u32 {
        0
    }

    /// Whether the system relies on TCP to deliver this message at most once. Of its copies, only the first to arrive
    /// reaches the receiver's program.
    fn is_delivered_once(&self) -> bool {
        false
    }

    /// The message which tells the receiver that this message's connection is closed, because a full link has dropped a part
    /// of it. `None` if the receiver can do without any of that connection's messages.
    fn closing(&self) -> Option<Self> {
        None
    }

    /// What the machine of a program that does not run answers.
    fn refusal(&self) -> Option<Self> {
        None
    }
}

/// What a command of a client program does with keys, for the checks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum KeyAccess {
    /// The command reads the value of a key.
    Read(String),
    /// The command gives a key a value.
    Write(String, String),
    /// The command gives a key a value if the key has another value: key, old value, new value.
    Replace(String, String, String),
    /// The command adds a text to the end of a key's value, and returns the result.
    Append(String, String),
    /// The command deletes a key, and does not tell whether there was one.
    Delete(String),
    /// The command changes a key in a way that the checks do not follow. `None` if it can be any key.
    OtherWrite(Option<String>),
}

/// What a command does with keys; `None` if it reads no value and changes none.
pub(crate) type ParseOperation = fn(&[String]) -> Option<KeyAccess>;

/// Splits a typed line into words. The error is what the program prints.
pub(crate) type SplitLine = fn(&str) -> Result<Vec<String>, String>;

/// What is known of a system without running it.
#[derive(Debug)]
pub struct SystemInfo {
    /// The names of the system's client programs. The console runs a line without a known command with the first.
    pub programs: &'static [&'static str],
    /// How the first program splits a line, if it reads lines. Then the console keeps a session of it at each
    /// node. Otherwise each line starts the program, with the words of the line.
    pub split_line: Option<SplitLine>,
    /// What `help` says about the system's client programs, with examples.
    pub help: &'static str,
    /// What a command does, for the checks.
    pub operation: ParseOperation,
    /// The names of the system's messages ([`Packet::label`]).
    pub messages: &'static [&'static str],
}

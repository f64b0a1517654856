//! How a program is started, and what is heard of it.

use std::path::PathBuf;
use std::sync::Arc;

use glassraft_base::NodeId;
use glassraft_maelstrom::line::MessageLine;

/// What a process has done.
#[derive(Debug)]
pub(crate) enum Said {
    Line {
        text: String,
        is_error: bool,
    },
    /// The process has ended, with this explanation.
    Ended(String),
}

/// What was heard of the process of a node.
#[derive(Debug)]
pub(crate) struct Heard {
    pub(super) node: NodeId,
    pub(super) process: u64,
    pub(super) said: Said,
}

impl Heard {
    /// The type of the message, if this is one to the sender of `init`, or is meant to be.
    pub(super) fn answer_to_init(&self) -> Option<String> {
        let Said::Line {
            text,
            is_error: false,
        } = &self.said
        else {
            return None;
        };
        let MessageLine { dest, body, .. } = MessageLine::parse(text)?;
        (dest.as_deref() == Some("c0") || body.kind == "init_ok").then_some(body.kind)
    }
}

/// Gets what processes do, in threads of their own. Returns whether it wants to hear more.
pub(crate) type Listener = Arc<dyn Fn(Heard) -> bool + Send + Sync>;

/// How the program of each node is started.
#[derive(Clone, Debug)]
pub(crate) struct ProgramCommand {
    /// The command line, for a shell.
    pub(crate) line: String,
    /// The working directory; `None` for that of this process.
    pub(crate) folder: Option<PathBuf>,
    /// Whether the programs know their nodes as n0, n1 ….
    pub(crate) counts_from_zero: bool,
}

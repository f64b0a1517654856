//! How a program is started, and what is heard of it.

use std::path::PathBuf;
use std::sync::Arc;

use glassraft_core::base::NodeId;

/// What a process has done.
#[derive(Debug)]
pub(crate) enum Said {
    Line {
        text: String,
        is_error: bool,
    },
    /// It has ended, with this explanation.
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
    /// Whether this is the answer to `init`.
    pub(super) fn is_start(&self) -> bool {
        match &self.said {
            Said::Line { text, is_error } => !is_error && text.contains("init_ok"),
            Said::Ended(_) => false,
        }
    }
}

/// Gets what processes do, in threads of their own. Returns whether it wants to hear more.
pub(crate) type Listener = Arc<dyn Fn(Heard) -> bool + Send + Sync>;

/// What the programs run as.
#[derive(Clone, Debug)]
pub(crate) struct ProgramCommand {
    /// The command line, for a shell.
    pub(crate) line: String,
    /// The working directory; `None` for that of this process.
    pub(crate) folder: Option<PathBuf>,
    /// Whether the programs know their nodes as n0, n1 ….
    pub(crate) counts_from_zero: bool,
}

//! How a program is started, and what is heard of it.

use std::path::PathBuf;
use std::sync::Arc;
use std::{env, io};

use glassraft_base::NodeId;
use glassraft_maelstrom::line::MessageLine;

use super::command_line::from_anywhere;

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
    /// The command line, for a shell in any folder.
    pub(crate) line: String,
    /// Where Java and Python look for classes and modules, which they would otherwise expect in their empty working directory.
    pub(crate) home: PathBuf,
    /// Whether the programs know their nodes as n0, n1 ….
    pub(crate) counts_from_zero: bool,
}

impl ProgramCommand {
    /// A command line that the user has typed in the current directory.
    ///
    /// # Errors
    /// The current directory does not exist or cannot be read.
    pub(crate) fn typed(line: &str) -> io::Result<Self> {
        Ok(Self {
            line: from_anywhere(line)?,
            home: env::current_dir()?,
            counts_from_zero: false,
        })
    }
}

//! What users do with a client program, and what it prints.

use std::rc::Rc;

use glassraft_base::NodeId;
use serde::{Deserialize, Serialize};

use super::client_move::ClientMove;

/// What is done to a client program.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ProgramAction {
    /// The user types a line, which has been split into words.
    Line(Vec<String>),
    /// The user presses Ctrl-C.
    Interrupt,
    /// The process pauses. Its connections stay open.
    Pause,
    /// The paused process continues.
    Resume,
    /// The process is killed, and cannot close its session first.
    Kill,
}

impl ProgramAction {
    /// Pauses the process, or lets it continue.
    #[must_use]
    pub fn pause(pause: bool) -> Self {
        if pause { Self::Pause } else { Self::Resume }
    }
}

/// An event of a client program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProgramEvent {
    /// The program started with these words, its name among them.
    Started(Rc<[String]>),
    /// The program waits for a line, and shows this.
    Prompted(Rc<str>),
    /// The program read a line.
    Typed(Rc<[String]>),
    /// The program printed a text.
    Printed(Rc<Output>),
    /// A client of etcd moved its request or stream to another endpoint.
    Moved(ClientMove),
    /// The process was paused.
    Paused,
    /// The process continued.
    Resumed,
    /// The process ended with this exit status.
    Ended(i32),
}

/// What a client program printed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Output {
    /// The text, without the last line end.
    pub text: String,
    /// Of the response to a command: what it says about the command's effect. `None` for anything else,
    /// such as a message that was published.
    pub outcome: Option<Outcome>,
    /// What the text tells, so that nothing has to read it. Neither traces nor hashes contain this.
    pub meaning: Meaning,
}

/// What the output of a client program tells.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Meaning {
    /// The command has found this value, or else no such key.
    Found(Option<String>),
    /// The command has found these keys, with their values.
    Listed(Vec<(String, String)>),
    /// The command has returned this number, such as how many keys it has deleted.
    Number(i64),
    /// The transaction has run, but one of its commands has failed.
    PartialFailure,
    /// The program or its server does not know the command.
    UnknownCommand,
    /// The simulation lacks what the real server would have done.
    Unsimulated,
    /// A student's program does not support this type of request, or cannot read it.
    UnsupportedRequest,
    /// The reply of a student's program lacks what the request has asked for.
    MalformedReply,
    /// The command has succeeded, and has nothing else to say.
    Confirmation,
    /// Redis has put the command off until the end of its transaction.
    Queued,
    /// A server has answered, but cannot tell whether the command takes effect.
    Doubt,
    /// The client is told to ask this node.
    Redirection(NodeId),
    /// The client has had no response, and sends its command again.
    Retry,
    /// Anything else, which is only for the user to read.
    Other,
}

impl Output {
    /// The response to a command.
    #[must_use]
    pub fn response(text: impl Into<String>, outcome: Outcome) -> Self {
        Self {
            outcome: Some(outcome),
            ..Self::remark(text)
        }
    }

    /// The refusal of a command that is not known.
    #[must_use]
    pub fn unknown_command(text: impl Into<String>) -> Self {
        Self::response(text, Outcome::Refused).with_meaning(Meaning::UnknownCommand)
    }

    /// An output that does not end a command.
    #[must_use]
    pub fn remark(text: impl Into<String>) -> Self {
        Self {
            text: text.into(),
            outcome: None,
            meaning: Meaning::Other,
        }
    }

    /// The same output, with what it tells.
    #[must_use]
    pub fn with_meaning(self, meaning: Meaning) -> Self {
        Self { meaning, ..self }
    }

    /// Whether the output ends a command that was not, or perhaps not, executed.
    #[must_use]
    pub fn is_failure(&self) -> bool {
        self.outcome.is_some_and(Outcome::is_failure)
    }

    /// The value that the command has found.
    #[must_use]
    pub fn value(&self) -> Option<&str> {
        match &self.meaning {
            Meaning::Found(value) => value.as_deref(),
            _ => None,
        }
    }

    /// The node that the client is told to ask.
    #[must_use]
    pub fn redirection(&self) -> Option<NodeId> {
        match self.meaning {
            Meaning::Redirection(node) => Some(node),
            _ => None,
        }
    }
}

/// What the response to a command says about its effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The command was executed.
    Done,
    /// The command was refused, and has no effect.
    Refused,
    /// The command may have been executed, or may still be.
    Unknown,
}

impl Outcome {
    /// Whether the command was not, or perhaps not, executed.
    #[must_use]
    pub fn is_failure(self) -> bool {
        self != Self::Done
    }

    /// The name in the trace.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Done => "done",
            Self::Refused => "refused",
            Self::Unknown => "unknown",
        }
    }
}

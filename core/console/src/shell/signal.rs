//! Signals, as `kill` and `timeout` send them.

/// A signal to a running command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Signal {
    /// SIGINT, as Ctrl-C sends it.
    Interrupt,
    /// SIGTERM.
    Terminate,
    /// SIGKILL. The command cannot clean up.
    Kill,
    /// SIGSTOP. The process pauses.
    Stop,
    /// SIGCONT. The paused process continues.
    Continue,
}

impl Signal {
    /// Finds a signal by its name or number.
    pub(crate) fn named(name: &str) -> Option<Self> {
        match name.strip_prefix("SIG").unwrap_or(name) {
            "INT" | "2" => Some(Self::Interrupt),
            "TERM" | "15" => Some(Self::Terminate),
            "KILL" | "9" => Some(Self::Kill),
            "STOP" | "19" => Some(Self::Stop),
            "CONT" | "18" => Some(Self::Continue),
            _ => None,
        }
    }

    /// The exit status of a command that the signal ended: 128 plus the number of the signal.
    pub(crate) fn exit_status(self) -> i32 {
        128 + match self {
            Self::Interrupt => 2,
            Self::Terminate => 15,
            Self::Kill => 9,
            Self::Stop => 19,
            Self::Continue => 18,
        }
    }
}

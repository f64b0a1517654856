//! What *Undo* takes back.

use glassraft_base::etcd_api::Request;
use glassraft_world::orders::Order;
use glassraft_world::{Action, LinkChange, ProgramAction};

/// The kind of thing that the user has done with one click or line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Undoable {
    Crash,
    Restart,
    Pause,
    Write,
    Read,
    Delete,
    Request,
    Partition,
    Cut,
    Heal,
    Message,
    Election,
    Setting,
    Members,
    Question,
    Other,
}

impl Undoable {
    pub fn of(action: &Action) -> Self {
        match action {
            Action::WithToken { action, .. } | Action::External { action, .. } => Self::of(action),
            Action::Crash { .. } => Self::Crash,
            Action::Restart { .. } => Self::Restart,
            Action::Pause { .. } => Self::Pause,
            Action::Partition { .. } => Self::Partition,
            Action::Link {
                change: LinkChange::Cut(true),
                ..
            } => Self::Cut,
            Action::Heal
            | Action::Link {
                change: LinkChange::Cut(false),
                ..
            } => Self::Heal,
            Action::Message { .. } => Self::Message,
            Action::Campaign { .. } => Self::Election,
            Action::Link { .. }
            | Action::Disk { .. }
            | Action::Clock { .. }
            | Action::ElectionTimeout { .. }
            | Action::TimeoutRange(_)
            | Action::Options { .. }
            | Action::Workload { .. } => Self::Setting,
            Action::Join { .. } | Action::Reconfigure { .. } => Self::Members,
            Action::Request { request, .. } => match request {
                Request::Put(_) => Self::Write,
                Request::Range(_) => Self::Read,
                Request::DeleteRange(_) => Self::Delete,
                _ => Self::Request,
            },
            Action::Order { order, .. } => match order {
                Order::Set(_) | Order::Timeouts(_) => Self::Setting,
                Order::AddMember(_) | Order::RemoveMember(_) | Order::Reconfigure(_) => {
                    Self::Members
                }
                Order::Stand { .. } => Self::Election,
                _ => Self::Other,
            },
            Action::Dial(_) => Self::Request,
            Action::StartProgram { words, .. }
            | Action::Program {
                input: ProgramAction::Line(words),
                ..
            } => Self::of_client(words),
            _ => Self::Other,
        }
    }

    fn of_client(words: &[String]) -> Self {
        let verb = words
            .iter()
            .find(|word| !["consul", "kv", "redis-cli"].contains(&word.as_str()));
        match verb.map(|word| word.to_lowercase()).as_deref() {
            Some("put" | "set" | "create" | "append") => Self::Write,
            Some("get") => Self::Read,
            Some("del" | "delete") => Self::Delete,
            _ => Self::Request,
        }
    }

    /// The name of the variant that stands for this action in the texts.
    pub fn name(self) -> &'static str {
        match self {
            Self::Crash => "crash",
            Self::Restart => "restart",
            Self::Pause => "pause",
            Self::Write => "write",
            Self::Read => "read",
            Self::Delete => "delete",
            Self::Request => "request",
            Self::Partition => "partition",
            Self::Cut => "cut",
            Self::Heal => "heal",
            Self::Message => "message",
            Self::Election => "election",
            Self::Setting => "setting",
            Self::Members => "members",
            Self::Question => "question",
            Self::Other => "other",
        }
    }
}

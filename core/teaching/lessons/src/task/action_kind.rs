//! What a student may do in a task.

use std::collections::BTreeSet;

use glassraft_base::etcd_api::{Request, StreamRequest};
use glassraft_run::systems;
use glassraft_world::orders::{Order, Setting};
use glassraft_world::{Action, DiskChange, LinkChange, ProgramAction, Setup, SystemKind};

/// A kind of action that a task can allow or forbid. Reading, writing, and undoing a fault are always allowed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum ActionKind {
    Kill,
    Pause,
    Cut,
    Link,
    Message,
    Disk,
    Clock,
    Campaign,
    Transfer,
    Lease,
    Clients,
    Member,
    Set,
    Break,
    Wipe,
    Restore,
    Story,
    Hand,
}

/// Each kind of action with its name, and whether a task allows it without saying so. The others would change what a task is about.
const ACTION_KINDS: [(&str, ActionKind, bool); 18] = [
    ("kill", ActionKind::Kill, true),
    ("pause", ActionKind::Pause, true),
    ("cut", ActionKind::Cut, true),
    ("link", ActionKind::Link, true),
    ("message", ActionKind::Message, true),
    ("disk", ActionKind::Disk, true),
    ("clock", ActionKind::Clock, true),
    ("campaign", ActionKind::Campaign, true),
    ("transfer", ActionKind::Transfer, true),
    ("lease", ActionKind::Lease, true),
    ("clients", ActionKind::Clients, false),
    ("member", ActionKind::Member, false),
    ("set", ActionKind::Set, false),
    ("break", ActionKind::Break, false),
    ("wipe", ActionKind::Wipe, false),
    ("restore", ActionKind::Restore, false),
    ("story", ActionKind::Story, false),
    ("hand", ActionKind::Hand, false),
];

/// The kinds of actions that a task allows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Allowed(BTreeSet<ActionKind>);

impl Default for Allowed {
    fn default() -> Self {
        let usual = ACTION_KINDS.iter().filter(|(.., is_usual)| *is_usual);
        Self(usual.map(|(_, means, _)| *means).collect())
    }
}

impl Allowed {
    /// Allows or forbids what a list names.
    pub(super) fn change(&mut self, names: &str, is_allowed: bool) -> Result<(), String> {
        for name in names.split([' ', ',']).filter(|name| !name.is_empty()) {
            let Some((_, means, _)) = ACTION_KINDS.iter().find(|(known, ..)| *known == name) else {
                let all = ACTION_KINDS.map(|(known, ..)| known).join(", ");
                return Err(format!(
                    "`{name}' is not a kind of action; the kinds are {all}"
                ));
            };
            if is_allowed {
                self.0.insert(*means);
            } else {
                self.0.remove(means);
            }
        }
        Ok(())
    }

    pub(super) fn has_named(&self, name: &str) -> bool {
        ACTION_KINDS
            .iter()
            .any(|(known, means, _)| *known == name && self.0.contains(means))
    }

    /// Whether an action is allowed in a run with this setup.
    pub(super) fn has(&self, action: &Action, setup: &Setup) -> bool {
        let means = match action {
            // Picking among futures would replace understanding with luck.
            Action::Reseed { .. } => return false,
            Action::Order { order, .. } if means_of_order(order).is_none() => return false,
            _ => means_of(action, setup),
        };
        means.is_none_or(|needed| self.0.contains(&needed))
    }
}

/// The kind of an order; `None` if no task allows it, as with a table, which could put the nodes into any state.
fn means_of_order(order: &Order) -> Option<ActionKind> {
    Some(match order {
        Order::Set(Setting::Break(_) | Setting::Keep(_)) => ActionKind::Break,
        Order::Set(_) => ActionKind::Set,
        Order::Hand { .. } => ActionKind::Hand,
        Order::Stand { .. }
        | Order::Propose { .. }
        | Order::Replicate { .. }
        | Order::Snapshot(_) => ActionKind::Story,
        Order::Members(_)
        | Order::Reconfigure(_)
        | Order::AddMember(_)
        | Order::RemoveMember(_) => ActionKind::Member,
        Order::CrashInSnapshot => ActionKind::Kill,
        Order::Timeouts(_) => ActionKind::Campaign,
        Order::Hold { .. } => ActionKind::Message,
        Order::Load(_) | Order::ProposeRival | Order::Defer(_) => return None,
    })
}

fn means_of(action: &Action, setup: &Setup) -> Option<ActionKind> {
    Some(match action {
        Action::WithToken { action: inner, .. } | Action::External { action: inner, .. } => {
            return means_of(inner, setup);
        }
        Action::Request { request, .. } => return means_of_request(request),
        Action::StartProgram { words, .. }
        | Action::Program {
            input: ProgramAction::Line(words),
            ..
        } => {
            return if setup.system == SystemKind::Redis {
                means_of_command(words)
            } else {
                None
            };
        }
        Action::Crash { .. } => ActionKind::Kill,
        Action::Pause { .. }
        | Action::Program {
            input: ProgramAction::Pause,
            ..
        } => ActionKind::Pause,
        Action::Partition { .. } => ActionKind::Cut,
        Action::Link { change, .. } => match change {
            LinkChange::Cut(is_cut) => return is_cut.then_some(ActionKind::Cut),
            _ => ActionKind::Link,
        },
        Action::Message { .. } => ActionKind::Message,
        Action::Disk { change, .. } if *change == DiskChange::Lies(true) => ActionKind::Break,
        Action::Disk { .. } => ActionKind::Disk,
        Action::Clock { .. } => ActionKind::Clock,
        Action::Campaign { .. } | Action::ElectionTimeout { .. } | Action::TimeoutRange(_) => {
            ActionKind::Campaign
        }
        Action::TransferLeader { .. } => ActionKind::Transfer,
        Action::OpenStream { request, .. } | Action::SendOnStream { request, .. } => {
            return matches!(request, StreamRequest::LeaseKeepAlive(_))
                .then_some(ActionKind::Lease);
        }
        Action::Workload { .. } => ActionKind::Clients,
        Action::Join { .. } | Action::Reconfigure { .. } => ActionKind::Member,
        Action::Options { options, .. }
            if options.all_broken_rules() == setup.options.all_broken_rules() =>
        {
            ActionKind::Set
        }
        Action::Options { .. } | Action::Output { .. } => ActionKind::Break,
        Action::Wipe { .. } => ActionKind::Wipe,
        Action::Restore { .. } | Action::NewCluster { .. } => ActionKind::Restore,
        Action::Order { order, .. } => return means_of_order(order),
        Action::Restart { .. }
        | Action::Resume { .. }
        | Action::Heal
        | Action::CancelRequest { .. }
        | Action::CloseStream { .. }
        | Action::Reseed { .. }
        | Action::Dial(_)
        | Action::Memo { .. }
        | Action::Program { .. } => return None,
    })
}

fn means_of_request(request: &Request) -> Option<ActionKind> {
    match request {
        Request::MoveLeader(_) => Some(ActionKind::Transfer),
        Request::LeaseGrant(_) | Request::LeaseKeepAlive(_) | Request::LeaseRevoke(_) => {
            Some(ActionKind::Lease)
        }
        Request::MemberList(_) => None,
        other => other.is_about_members().then_some(ActionKind::Member),
    }
}

/// The kind of action that a client's command amounts to. Clients of Redis can stop a server, and change its role and its settings.
fn means_of_command(words: &[String]) -> Option<ActionKind> {
    // What follows a read or a write is data, as in `SET config failover`. After a flag, a word may be its value.
    let is_access = |index: &usize| {
        let (before, rest) = words.split_at(*index);
        let has_subcommands =
            |word: &String| ["config", "sentinel"].contains(&&*word.to_lowercase());
        (systems::info(SystemKind::Redis).operation)(rest).is_some()
            && !before.last().is_some_and(|word| word.starts_with('-'))
            && !before.iter().any(has_subcommands)
    };
    let command = &words[..(0..words.len()).find(is_access).unwrap_or(words.len())];
    let has = |names: &[&str]| {
        let is_named = |word: &String| names.iter().any(|name| word.eq_ignore_ascii_case(name));
        command.iter().any(is_named)
    };
    if has(&["shutdown"]) {
        return Some(ActionKind::Kill);
    }
    let changes_settings =
        has(&["config", "sentinel"]) && has(&["set", "monitor", "remove", "reset"]);
    (changes_settings || has(&["replicaof", "slaveof", "failover"])).then_some(ActionKind::Set)
}

//! What a student may do in a task.

use glassraft_base::etcd_api::{Request, StreamRequest};
use glassraft_collections::SortedSet;
use glassraft_raft::{Order, Setting};
use glassraft_run::systems;
use glassraft_world::{
    Action, DiskChange, LinkChange, NewCluster, ProgramAction, Reseed, Setup, SystemKind,
    TimeoutRange,
};

/// A kind of action that a task can allow or forbid. Reading, writing, and undoing a fault are always allowed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Means {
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

/// Each with its name, and whether a task allows it without saying so. The others would change what a task is about.
const MEANS: [(&str, Means, bool); 18] = [
    ("kill", Means::Kill, true),
    ("pause", Means::Pause, true),
    ("cut", Means::Cut, true),
    ("link", Means::Link, true),
    ("message", Means::Message, true),
    ("disk", Means::Disk, true),
    ("clock", Means::Clock, true),
    ("campaign", Means::Campaign, true),
    ("transfer", Means::Transfer, true),
    ("lease", Means::Lease, true),
    ("clients", Means::Clients, false),
    ("member", Means::Member, false),
    ("set", Means::Set, false),
    ("break", Means::Break, false),
    ("wipe", Means::Wipe, false),
    ("restore", Means::Restore, false),
    ("story", Means::Story, false),
    ("hand", Means::Hand, false),
];

/// The kinds of actions that a task allows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Allowed(SortedSet<Means>);

impl Default for Allowed {
    fn default() -> Self {
        let usual = MEANS.iter().filter(|(.., is_usual)| *is_usual);
        Self(usual.map(|(_, means, _)| *means).collect())
    }
}

impl Allowed {
    /// Allows or forbids what a list names.
    pub(super) fn change(&mut self, names: &str, is_allowed: bool) -> Result<(), String> {
        for name in names.split([' ', ',']).filter(|name| !name.is_empty()) {
            let Some((_, means, _)) = MEANS.iter().find(|(known, ..)| *known == name) else {
                let all = MEANS.map(|(known, ..)| known).join(", ");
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
        MEANS
            .iter()
            .any(|(known, means, _)| *known == name && self.0.contains(means))
    }

    /// Whether an action is allowed in a run with this setup.
    pub(super) fn has(&self, action: &Action, setup: &Setup) -> bool {
        let means = match Order::of(action) {
            None if TimeoutRange::of(action).is_some() => Some(Means::Campaign),
            None if NewCluster::of(action).is_some() => Some(Means::Restore),
            // Picking among futures would replace understanding with luck.
            None if Reseed::of(action).is_some() => return false,
            None => means_of(action, setup),
            Some(Order::Set(Setting::Break(_) | Setting::Keep(_))) => Some(Means::Break),
            Some(Order::Set(_)) => Some(Means::Set),
            Some(Order::Hand { .. }) => Some(Means::Hand),
            Some(
                Order::Stand { .. }
                | Order::Propose { .. }
                | Order::Replicate { .. }
                | Order::Snapshot(_),
            ) => Some(Means::Story),
            Some(
                Order::Members(_)
                | Order::Reconfigure(_)
                | Order::AddMember(_)
                | Order::RemoveMember(_),
            ) => Some(Means::Member),
            Some(Order::CrashInSnapshot) => Some(Means::Kill),
            Some(Order::Timeouts(_)) => Some(Means::Campaign),
            Some(Order::Hold { .. }) => Some(Means::Message),
            // A table could put the nodes into any state.
            Some(_) => return false,
        };
        means.is_none_or(|needed| self.0.contains(&needed))
    }
}

fn means_of(action: &Action, setup: &Setup) -> Option<Means> {
    Some(match action {
        Action::WithToken { action: inner, .. } | Action::External { action: inner, .. } => {
            return means_of(inner, setup);
        }
        Action::Request { request, .. } => return means_of_request(request),
        Action::StartProgram { words, .. }
        | Action::Program {
            input: ProgramAction::Line(words),
            ..
        } => return means_of_command(words).filter(|_| setup.system_kind() == SystemKind::Redis),
        Action::Crash { .. } => Means::Kill,
        Action::Pause { .. }
        | Action::Program {
            input: ProgramAction::Pause,
            ..
        } => Means::Pause,
        Action::Partition { .. } => Means::Cut,
        Action::Link { change, .. } => match change {
            LinkChange::Cut(is_cut) => return is_cut.then_some(Means::Cut),
            _ => Means::Link,
        },
        Action::Message { .. } => Means::Message,
        Action::Disk { change, .. } if *change == DiskChange::Lies(true) => Means::Break,
        Action::Disk { .. } => Means::Disk,
        Action::Clock { .. } => Means::Clock,
        Action::Campaign { .. } | Action::ElectionTimeout { .. } => Means::Campaign,
        Action::TransferLeader { .. } => Means::Transfer,
        Action::OpenStream { request, .. } | Action::SendOnStream { request, .. } => {
            return matches!(request, StreamRequest::LeaseKeepAlive(_)).then_some(Means::Lease);
        }
        Action::Workload { .. } => Means::Clients,
        Action::Join { .. } | Action::Reconfigure { .. } => Means::Member,
        Action::Options { options, .. }
            if options.all_broken_rules() == setup.options.all_broken_rules() =>
        {
            Means::Set
        }
        Action::Options { .. } | Action::Output { .. } => Means::Break,
        Action::Wipe { .. } => Means::Wipe,
        Action::Restore { .. } => Means::Restore,
        Action::Restart { .. }
        | Action::Resume { .. }
        | Action::Heal
        | Action::CancelRequest { .. }
        | Action::CloseStream { .. }
        | Action::Program { .. } => return None,
    })
}

fn means_of_request(request: &Request) -> Option<Means> {
    match request {
        Request::MoveLeader(_) => Some(Means::Transfer),
        Request::LeaseGrant(_) | Request::LeaseKeepAlive(_) | Request::LeaseRevoke(_) => {
            Some(Means::Lease)
        }
        Request::MemberList(_) => None,
        other => other.is_about_members().then_some(Means::Member),
    }
}

/// Clients of Redis can stop a server, and change its role and its settings.
fn means_of_command(words: &[String]) -> Option<Means> {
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
        return Some(Means::Kill);
    }
    let changes_settings =
        has(&["config", "sentinel"]) && has(&["set", "monitor", "remove", "reset"]);
    (changes_settings || has(&["replicaof", "slaveof", "failover"])).then_some(Means::Set)
}

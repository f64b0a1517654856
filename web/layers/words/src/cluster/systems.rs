//! What differs between the systems, and sentences about the others than etcd. Both voices use them.

use glassraft_base::{NodeId, Role, TimerKind};
use glassraft_explanation::narration::Caption;
pub use glassraft_lessons::questions::{first_key, write_line};
use glassraft_world::{
    Action, CallKind, ClientMove, DiskChange, EventKind, MoveReason, NodeEvent, Outcome,
    ProgramEvent, SystemKind,
};

use crate::cluster::captions::servers;
use crate::shared::key_labels::key_checksum;
use crate::shared::names::{named, typed};
use crate::shared::user_text::shortened;
use crate::texts::{Phrase, Piece, clients, consul, list, paper, phrase, systems};

/// The longest line of a log or of a client program in a sentence.
const MAX_CHARS: usize = 160;

/// The maximum length of what a client hears. Consul answers with long JSON.
const MAX_OUTPUT_CHARS: usize = 64;

/// The name of a system in its menu. “Raft” alone would not tell it from etcd, which runs Raft too.
pub fn name(system: SystemKind) -> &'static str {
    match system {
        SystemKind::Raft => paper::name(),
        _ => system.name(),
    }
}

/// How a system keeps copies, in its menu.
pub fn about(system: SystemKind) -> &'static str {
    match system {
        SystemKind::Etcd => systems::about_raft(),
        SystemKind::Consul => consul::about(),
        SystemKind::Raft => paper::about(),
        SystemKind::Redis => systems::about_sentinel(),
        SystemKind::ZooKeeper => systems::about_zab(),
        SystemKind::Maelstrom => systems::about_program(),
    }
}

/// How a system replicates, in a word.
pub fn kind(system: SystemKind) -> &'static str {
    match system {
        SystemKind::Etcd | SystemKind::Consul | SystemKind::Raft => systems::raft(),
        SystemKind::Redis => systems::sentinel(),
        SystemKind::ZooKeeper => systems::zab(),
        SystemKind::Maelstrom => systems::its_own(),
    }
}

/// What the signs in the table of logs mean.
pub fn log_note(system: SystemKind) -> &'static str {
    match system {
        SystemKind::ZooKeeper => systems::log_signs_zookeeper(),
        SystemKind::Redis => systems::log_signs_redis(),
        SystemKind::Etcd | SystemKind::Consul | SystemKind::Maelstrom | SystemKind::Raft => "",
    }
}

/// What the user is invited to click on a first visit.
pub fn first_click(system: SystemKind, is_touched: bool) -> &'static str {
    match (system, is_touched) {
        (SystemKind::Redis, true) => systems::tap_primary(),
        (SystemKind::Redis, false) => systems::click_primary(),
        (_, true) => systems::tap_leader(),
        (_, false) => systems::click_leader(),
    }
}

/// A first command for the console.
pub fn example(system: SystemKind) -> &'static str {
    match system {
        SystemKind::Etcd => "etcdctl put /shelf/7 solaris",
        SystemKind::Redis => "SET shelf solaris",
        SystemKind::ZooKeeper => "create /shelf solaris",
        SystemKind::Consul => "consul kv put shelf solaris",
        SystemKind::Raft => "put shelf solaris",
        SystemKind::Maelstrom => "write 1 3",
    }
}

/// Some commands for an empty console.
pub fn examples(system: SystemKind) -> &'static str {
    match system {
        SystemKind::Etcd => {
            "etcdctl put /shelf/4 dune  ·  etcdctl watch --prefix / &  ·  etcdctl lease grant 30  ·  kill leader  ·  help  ·  etcdctl help"
        }
        SystemKind::Redis => {
            "SET shelf dune  ·  WAIT 1 1000  ·  SUBSCRIBE news &  ·  INFO replication  ·  kill leader  ·  help"
        }
        SystemKind::ZooKeeper => {
            "create /shelf dune  ·  get -w /shelf  ·  create -e -s /lock- me  ·  kill leader  ·  help"
        }
        SystemKind::Consul => {
            "consul kv put shelf dune  ·  consul lock door sleep 60 &  ·  consul members  ·  kill leader  ·  help"
        }
        SystemKind::Raft => {
            "put shelf dune  ·  get shelf  ·  stand n2  ·  set no-op on  ·  show --logs  ·  kill leader  ·  help"
        }
        SystemKind::Maelstrom => "echo hello  ·  write 1 3  ·  read 1  ·  kill n1  ·  help",
    }
}

/// What differs from etcd in the sentences about nodes. Redis elects by its sentinels, and the others count
/// in other numbers.
pub(crate) fn sentence(system: SystemKind, caption: &Caption) -> Option<Phrase> {
    Some(match caption {
        Caption::ClusterStarted { nodes } => match (system, nodes) {
            (SystemKind::Maelstrom, _) => systems::program_started(*nodes),
            (_, 1) => systems::one_started().into(),
            _ => phrase!(systems::Started, nodes = *nodes, system),
        },
        Caption::Quiet(situation) => servers::quiet(system, situation),
        Caption::StartedElection { node, term, .. } => {
            phrase!(systems::StartedElection, node = *node, term = *term, system)
        }
        Caption::Voted {
            node, candidate, ..
        } => phrase!(systems::Voted, node = *node, candidate = *candidate, system),
        Caption::Elected { node, term } => match (system, term) {
            (SystemKind::Redis, 0) => systems::first_primary(*node),
            (SystemKind::Redis, _) => phrase!(systems::Promoted, node = *node, term = *term),
            _ => phrase!(systems::Elected, node = *node, term = *term, system),
        },
        Caption::SteppedDown { node, .. } if system != SystemKind::Consul => {
            phrase!(systems::SteppedDown, node = *node, system)
        }
        Caption::MembershipChanged {
            node,
            configuration,
        } if system == SystemKind::Consul => {
            let nodes = list(configuration.voters.iter().copied());
            phrase!(consul::Voters, node = *node, nodes)
        }
        Caption::Crashed {
            node, led: true, ..
        } => phrase!(systems::LeaderCrashed, node = *node, system),
        Caption::Crashed { node, .. } => systems::crashed(*node),
        Caption::Restarted { node, .. } => systems::restarted(*node),
        Caption::TruncatedLog { node, subject } => phrase!(
            systems::Truncated,
            node = *node,
            entry = named(subject),
            system
        ),
        // The names of etcd's messages, such as AppendEntries, would be wrong here.
        Caption::MessageLost { .. } => return super::programs::program::sentence(caption),
        Caption::Routine(EventKind::Node { node, event }) => {
            return routine(system, *node, event);
        }
        _ if system == SystemKind::Redis => return redis(caption),
        _ => return None,
    })
}

/// An event that happens all the time.
fn routine(system: SystemKind, node: NodeId, event: &NodeEvent) -> Option<Phrase> {
    Some(match event {
        NodeEvent::Started { .. } => systems::starts(node),
        NodeEvent::TimedOut(TimerKind::Election) => phrase!(systems::TimedOut, node, system),
        NodeEvent::Became {
            role: Role::Follower,
            leader,
            term,
        } => match leader {
            Some(leader) => phrase!(
                systems::Follows,
                node,
                leader = *leader,
                term = *term,
                system
            ),
            None => phrase!(systems::HasNoLeader, node, term = *term, system),
        },
        NodeEvent::Voted { candidate, term } => phrase!(
            systems::VotedInTerm,
            node,
            candidate = *candidate,
            term = *term,
            system
        ),
        NodeEvent::Synced { through } if system == SystemKind::Redis => {
            phrase!(systems::HasCommand, node, index = *through)
        }
        NodeEvent::Committed { index } if system == SystemKind::Redis => {
            phrase!(systems::HasExecuted, node, index = *index)
        }
        _ => return None,
    })
}

/// What only Redis does: it executes commands before it copies them.
fn redis(caption: &Caption) -> Option<Phrase> {
    Some(match caption {
        Caption::Proposed { node, subject, .. } => {
            phrase!(systems::Executes, node = *node, command = typed(subject))
        }
        Caption::Committed { node, subject, .. } => {
            phrase!(systems::Executed, node = *node, command = typed(subject))
        }
        Caption::Persisted {
            node,
            subject,
            copies,
            ..
        } => phrase!(
            systems::Copied,
            node = *node,
            command = typed(subject),
            copies = copies.count,
            of = copies.of
        ),
        Caption::Acted { action } => match **action {
            Action::Disk {
                node,
                change: DiskChange::Full(true),
            } => systems::disk_full(node),
            _ => return None,
        },
        _ => return None,
    })
}

/// A line that the program on a node has written to its log.
pub(crate) fn logged(node: NodeId, line: &str) -> Phrase {
    phrase!(systems::Logged, node, line = code(line, MAX_CHARS))
}

/// Why a client of etcd has left its node, and what it does at the next.
fn client_move(node: NodeId, ClientMove { call, from, reason }: ClientMove) -> Phrase {
    let cause = match reason {
        MoveReason::Unreachable => clients::left_unreachable(from),
        MoveReason::Learner => clients::left_learner(from),
        MoveReason::Failed => clients::left_after_error(from),
    };
    cause.then(match call {
        CallKind::Request => clients::moves_request(node),
        CallKind::Watch => clients::moves_watch(node),
        CallKind::KeepAlive => clients::moves_lease(node),
    })
}

/// An event of a client program.
pub(crate) fn program(node: NodeId, event: &ProgramEvent) -> Phrase {
    match event {
        ProgramEvent::Started(words) => {
            phrase!(systems::ClientStarts, node, command = command(words))
        }
        ProgramEvent::Prompted(_) => systems::client_prompts(node),
        ProgramEvent::Typed(words) => phrase!(systems::ClientAsks, node, command = command(words)),
        ProgramEvent::Printed(output) if output.text.is_empty() => systems::client_done(node),
        ProgramEvent::Printed(output) if output.outcome == Some(Outcome::Unknown) => {
            systems::client_cannot_tell(node)
        }
        ProgramEvent::Printed(output) => {
            let lines: Vec<&str> = output.text.trim_end().lines().collect();
            phrase!(
                systems::ClientHears,
                node,
                output = code(&lines.join(" · "), MAX_OUTPUT_CHARS)
            )
        }
        ProgramEvent::Moved(moved) => client_move(node, *moved),
        ProgramEvent::Paused => systems::client_pauses(node),
        ProgramEvent::Resumed => systems::client_continues(node),
        ProgramEvent::Ended(_) => systems::client_ends(node),
    }
}

/// A client's command. Any of its words may be a key, so it gets a checksum if it is shortened.
fn command(words: &[String]) -> Piece {
    let line = words.join(" ");
    let mut shown = shortened(line.as_bytes(), MAX_CHARS);
    if shown != line && shown.contains('…') {
        shown += &key_checksum(line.as_bytes());
    }
    Piece::Code(shown)
}

fn code(text: &str, max_chars: usize) -> Piece {
    Piece::Code(shortened(text.as_bytes(), max_chars))
}

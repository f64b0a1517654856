//! Checks the user's orders and carries them out.
//!
//! The raft crate trusts its disk and its peers, and panics on much that no correct node would write or send. An order
//! can come from a forged link, so everything that would lead to such a panic is refused here.

use raft::eraftpb::Entry;

use glassraft_base::{NodeId, TimerKind};
use glassraft_world::{ActionError, Node as _, NodeEvent, World, ensure, ensure_valid};

use crate::changes::changes_timer;
use crate::name::PaperRaft;
use crate::order::{LoadedNode, Order, Request};
use crate::replication::Occasion;
use crate::rpc::{Body, Rpc};
use crate::server::Server;
use crate::settings::Setting;
use crate::store::Proposal;

/// The highest term or index in an order. The refusals below repeat these limits in words.
const MAX_NUMBER: u64 = 1_000_000;
/// The maximum number of entries in a loaded log, and in one message or proposal.
const MAX_LOADED_ENTRIES: usize = 256;
const MAX_NEW_ENTRIES: u64 = 64;
/// The maximum number of timeouts in one [`Order::Stand`].
const MAX_TIMEOUTS: u64 = 1_000;
/// The maximum number of copies in one [`Order::Hold`].
const MAX_COPIES: u64 = 64;
/// The highest value of [`Setting::MaxEntries`].
const MAX_ENTRY_LIMIT: u32 = 1_000;

type Checked = Result<(), ActionError>;

/// The server on a node that runs and is not paused.
pub(crate) fn active(world: &World<PaperRaft>, node: NodeId) -> Result<&Server, ActionError> {
    let server = world.active_member(node)?.server.as_ref();
    server.ok_or(ActionError::Down(node))
}

fn check_leader(world: &World<PaperRaft>, node: NodeId) -> Checked {
    let leads = active(world, node)?.is_leader();
    ensure(leads, ActionError::NotLeader(node))
}

/// A leader has no election timer.
pub(crate) fn check_candidate(world: &World<PaperRaft>, node: NodeId) -> Checked {
    let leads = active(world, node)?.is_leader();
    let allowed = "a follower or a candidate";
    ensure_valid(!leads, "a node that starts an election", allowed)
}

fn check_peer(world: &World<PaperRaft>, node: NodeId, peer: NodeId) -> Checked {
    world.member(peer)?;
    ensure(peer != node, ActionError::LinkToItself(node))
}

pub(crate) fn check(world: &World<PaperRaft>, node: NodeId, order: &Order) -> Checked {
    world.member(node)?;
    match order {
        Order::Load(rows) => check_load(world, rows),
        Order::Set(Setting::MaxEntries(Some(count))) => ensure_valid(
            (1..=MAX_ENTRY_LIMIT).contains(count),
            "the limit of entries in a message",
            "1 to 1000",
        ),
        Order::Set(_) => Ok(()),
        Order::Hand { from, request } => {
            check_peer(world, node, *from)?;
            check_request(active(world, node)?, request)?;
            world.check_room_for_message()
        }
        Order::Stand { term, asks } => {
            check_candidate(world, node)?;
            let own = active(world, node)?.raft.term();
            ensure_valid(
                (own + 1..=own + MAX_TIMEOUTS).contains(term),
                "the term of an election",
                "higher than the node's current term, by at most 1000",
            )?;
            let mut peers = asks.iter();
            peers.try_for_each(|peer| check_peer(world, node, *peer))
        }
        Order::Propose { count } => {
            check_leader(world, node)?;
            let is_allowed = (1..=MAX_NEW_ENTRIES).contains(count);
            ensure_valid(is_allowed, "the number of entries", "1 to 64")
        }
        Order::ProposeRival => check_leader(world, node),
        Order::Hold { to, copies } => {
            check_peer(world, node, *to)?;
            let is_allowed = (1..=MAX_COPIES).contains(copies);
            ensure_valid(is_allowed, "the number of copies", "1 to 64")
        }
        Order::Replicate { to, through, .. } => {
            check_leader(world, node)?;
            check_peer(world, node, *to)?;
            ensure_valid(
                *through <= Some(active(world, node)?.raft.last_index()),
                "the last index to send",
                "within the leader's log",
            )
        }
    }
}

fn check_load(world: &World<PaperRaft>, rows: &[LoadedNode]) -> Checked {
    let nodes = || NodeId::first(world.setup.nodes);
    let is_new = |node| active(world, node).is_ok_and(|server| server.raft.term() == 0);
    ensure_valid(
        world.environment.now == 0 && nodes().all(is_new),
        "a table",
        "loaded before anything else happens",
    )?;
    ensure_valid(
        rows.len() == world.members.len(),
        "the number of logs in a table",
        "the number of nodes",
    )?;
    for (node, row) in nodes().zip(rows) {
        let last = row.log.len() as u64;
        let is_short = row.log.len() <= MAX_LOADED_ENTRIES;
        ensure_valid(is_short, "the length of a log", "at most 256")?;
        check_terms(1, &row.log, row.term)?;
        ensure_valid(row.term <= MAX_NUMBER, "a term", "at most 1000000")?;
        ensure_valid(row.commit <= last, "commitIndex", "within the node's log")?;
        world.member(row.vote.unwrap_or(node))?;
        let Some(next_index) = &row.next_index else {
            continue;
        };
        ensure_valid(
            row.term > 0 && row.vote == Some(node) && !row.is_down,
            "a leader",
            "up, and have its own vote in a term above 0",
        )?;
        let is_within_log = next_index.iter().all(|next| (1..=last + 1).contains(next));
        ensure_valid(
            next_index.len() == rows.len() && is_within_log,
            "the nextIndex of each node",
            "from 1 to the index after the leader's last entry",
        )?;
    }
    Ok(())
}

/// Checks that the terms of entries never fall, and lie between two others.
fn check_terms(least: u64, terms: &[u64], most: u64) -> Checked {
    let is_rising = terms.is_sorted() && terms.iter().all(|term| *term >= least);
    let allowed = "at least 1, and at least that of the entry before it";
    ensure_valid(is_rising, "the term of an entry", allowed)?;
    let is_past = terms.iter().all(|term| *term <= most);
    let highest = "at most the current term of the node that has it";
    ensure_valid(is_past, "the term of an entry", highest)
}

fn check_request(receiver: &Server, request: &Request) -> Checked {
    let (term, index, log_term, commit) = match *request {
        Request::AppendEntries {
            term,
            prev_log_index,
            prev_log_term,
            leader_commit,
            ..
        } => (term, prev_log_index, prev_log_term, leader_commit),
        Request::RequestVote {
            term,
            last_log_index,
            last_log_term,
        } => (term, last_log_index, last_log_term, 0),
    };
    ensure_valid(term > 0, "the term of a request", "at least 1")?;
    let is_small = term.max(index).max(log_term).max(commit) <= MAX_NUMBER;
    ensure_valid(is_small, "a term or an index", "at most 1000000")?;
    // To the raft crate, a missing entry has the term 0, and so would match.
    ensure_valid(
        (index == 0) == (log_term == 0),
        "the term at an index",
        "0 for index 0, and at least 1 for any other",
    )?;
    let Request::AppendEntries { entries, .. } = request else {
        return Ok(());
    };
    let is_short = entries.len() as u64 <= MAX_NEW_ENTRIES;
    ensure_valid(is_short, "the number of entries", "at most 64")?;
    check_terms(log_term.max(1), entries, term)?;
    ensure_valid(
        !receiver.is_leader() || receiver.raft.term() != term,
        "the term of an AppendEntries to a leader",
        "different from that leader's term, because a term has only one leader",
    )
}

/// Carries out an order that has passed [`check`].
pub(crate) fn execute(world: &mut World<PaperRaft>, node: NodeId, order: Order) {
    match order {
        Order::Load(rows) => load(world, &rows),
        Order::Set(setting) => set(world, setting),
        Order::Hand { from, request } => {
            let mut rpc = rpc_of(world, &request);
            world.hand_over(from, node, &mut rpc);
        }
        Order::Stand { term, asks } => stand(world, node, term, &asks),
        Order::Propose { count } => {
            let (member, mut host) = world.member_and_host(node);
            member.step(&mut host, |server, host| server.append_made_up(count, host));
        }
        Order::ProposeRival => {
            let (member, mut host) = world.member_and_host(node);
            member.step(&mut host, Server::append_rival);
        }
        Order::Hold { to, copies } => {
            if let Some(machine) = world.members[node.index()].machine_mut() {
                machine.copies_to_hold.insert(to, copies);
            }
        }
        Order::Replicate { to, through, once } => {
            let (member, mut host) = world.member_and_host(node);
            member.step(&mut host, |server, host| {
                let through = through.unwrap_or(server.raft.last_index());
                server.replicate(to, Occasion::Ordered { through, once }, host);
            });
        }
    }
}

fn load(world: &mut World<PaperRaft>, rows: &[LoadedNode]) {
    let nodes: Vec<NodeId> = NodeId::first(world.setup.nodes).collect();
    for (&node, row) in nodes.iter().zip(rows) {
        let (member, mut host) = world.member_and_host(node);
        member.load(row, &mut host);
        if !member.is_running() {
            world.disconnect_node(node);
        }
    }
    for &node in &nodes {
        let (member, mut host) = world.member_and_host(node);
        if let Some(server) = &mut member.server {
            server.replicate_to_all(Occasion::Elected, &mut host);
        }
    }
    // No node has decided any of this, so these events form no Raft step. Empty steps record the leaders' progress.
    world.environment.begin_step(None);
    for &node in &nodes {
        let (member, mut host) = world.member_and_host(node);
        member.step(&mut host, |_, _| {});
    }
}

fn set(world: &mut World<PaperRaft>, setting: Setting) {
    for node in NodeId::first(world.setup.nodes) {
        let (member, mut host) = world.member_and_host(node);
        let Some(machine) = member.machine_mut() else {
            continue;
        };
        let (before, after) = (machine.settings, machine.settings.with(setting));
        machine.settings = after;
        let starts_timer = after.timers() && !before.timers() || changes_timer(before, after);
        if let Some(server) = member.server.as_mut().filter(|_| starts_timer) {
            server.reset_timer(&mut host);
        }
    }
}

fn stand(world: &mut World<PaperRaft>, node: NodeId, term: u64, asks: &[NodeId]) {
    let first = active(world, node).map_or(term, |server| server.raft.term() + 1);
    let (member, mut host) = world.member_and_host(node);
    for next in first..=term {
        member.step(&mut host, |server, host| {
            if next > first {
                host.emit(NodeEvent::TimedOut(TimerKind::Election));
            }
            server.stand(|peer| next == term && asks.contains(&peer), host);
        });
    }
}

fn rpc_of(world: &World<PaperRaft>, request: &Request) -> Rpc {
    match *request {
        Request::RequestVote {
            term,
            last_log_index,
            last_log_term,
        } => Rpc {
            term,
            body: Body::RequestVote {
                last_log_index,
                last_log_term,
            },
        },
        Request::AppendEntries {
            term,
            prev_log_index,
            prev_log_term,
            ref entries,
            leader_commit,
        } => {
            let terms = (prev_log_index + 1..).zip(entries);
            let made = terms.map(|(index, of_entry)| entry_at(world, index, *of_entry));
            let body = Body::AppendEntries {
                prev_log_index,
                prev_log_term,
                entries: made.collect(),
                leader_commit,
            };
            Rpc { term, body }
        }
    }
}

/// A hand-made entry. If a node has one with this index and term, Log Matching demands the same command.
fn entry_at(world: &World<PaperRaft>, index: u64, term: u64) -> Entry {
    let logs = world.members.iter().filter_map(|member| member.log());
    let mut entries = logs.filter_map(|log| log.entry(index));
    let data = match entries.find(|entry| entry.term() == term) {
        Some(known) => known.data().clone(),
        None => Proposal::made_up(index, term).encode().into(),
    };
    Entry {
        index,
        term,
        data,
        ..Entry::default()
    }
}

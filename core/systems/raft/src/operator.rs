//! Checks the user's orders and carries them out.
//!
//! The raft crate trusts its disk and its peers, and panics on much that no correct node would write or send. An order
//! can come from a forged link, so everything that would lead to such a panic is refused here.

use std::ops::RangeInclusive;
use std::rc::Rc;

use glassraft_base::{Change, Micros, NodeId, Role, TimerKind};
use glassraft_world::orders::{LoadedNode, Order, Request, Setting};
use glassraft_world::{
    ActionError, DurationRange, Node as _, NodeEvent, World, ensure, ensure_valid,
};

use crate::changes::changes_timer;
use crate::configuration::{is_joint, of_members};
use crate::hand_made::rpc_of;
use crate::membership::MemberChange;
use crate::name::PaperRaft;
use crate::replication::Occasion;
use crate::server::Server;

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
/// The maximum number of timeouts in one [`Order::Timeouts`].
const MAX_GIVEN_TIMEOUTS: usize = 8;
/// The durations that a user can give to a timer.
const TIMER_US: RangeInclusive<Micros> = 1_000..=3_600_000_000;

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

/// Checks that a node can start an election. A leader has no election timer, and neither has a node outside the cluster.
pub(crate) fn check_candidate(world: &World<PaperRaft>, node: NodeId) -> Checked {
    let leads = active(world, node)?.is_leader();
    let allowed = "a follower or a candidate";
    let what = "a node that starts an election";
    ensure_valid(!leads, what, allowed)?;
    ensure_valid(
        active(world, node)?.may_stand(),
        what,
        "a member of its own latest configuration, unless its removal is not yet committed",
    )
}

fn check_members(world: &World<PaperRaft>, members: &[NodeId]) -> Checked {
    for (at, member) in members.iter().enumerate() {
        world.member(*member)?;
        ensure_valid(
            !members[..at].contains(member),
            "a member",
            "named only once",
        )?;
    }
    ensure_valid(!members.is_empty(), "the number of members", "at least 1")
}

fn check_change(world: &World<PaperRaft>, node: NodeId, change: &MemberChange) -> Checked {
    match change {
        MemberChange::Joint(members) => check_members(world, members)?,
        MemberChange::Add(member) | MemberChange::Remove(member) => {
            check_members(world, &[*member])?;
        }
    }
    active(world, node)?.next_configuration(change).map(drop)
}

/// Whether all nodes run, and none has seen an election.
fn is_untouched(world: &World<PaperRaft>) -> bool {
    let is_new = |server: &Server| server.raft.term() == 0 && server.raft.last_index() == 0;
    NodeId::first(world.setup.nodes).all(|node| active(world, node).is_ok_and(is_new))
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
        Order::Set(Setting::SnapshotEntries(Some(count))) => ensure_valid(
            *count > 0,
            "the number of entries between two snapshots",
            "at least 1",
        ),
        Order::Set(Setting::Heartbeat(Some(span_us))) => ensure_valid(
            TIMER_US.contains(&Micros::from(*span_us)),
            "the heartbeat interval",
            "1 ms to 1 h",
        ),
        Order::Set(_) | Order::CrashInSnapshot | Order::Defer(_) => Ok(()),
        Order::Members(members) => {
            ensure_valid(
                is_untouched(world),
                "the initial configuration",
                "set before the first election, while all nodes are up",
            )?;
            check_members(world, members)
        }
        Order::Reconfigure(members) => {
            check_change(world, node, &MemberChange::Joint(members.clone()))
        }
        Order::AddMember(member) => check_change(world, node, &MemberChange::Add(*member)),
        Order::RemoveMember(member) => check_change(world, node, &MemberChange::Remove(*member)),
        Order::Snapshot(through) => {
            let server = active(world, node)?;
            server.check_snapshot(through.unwrap_or(server.last_to_include()))
        }
        Order::Timeouts(spans) => {
            ensure_valid(
                spans.len() <= MAX_GIVEN_TIMEOUTS,
                "the number of a node's timeouts",
                "at most 8",
            )?;
            let is_allowed = spans.iter().all(|span_us| TIMER_US.contains(span_us));
            ensure_valid(is_allowed, "an election timeout", "1 ms to 1 h")
        }
        Order::Hand { from, request } => {
            check_peer(world, node, *from)?;
            check_request(active(world, node)?, request)?;
            world.check_room_for_message(*from, node)
        }
        Order::Stand { term, asks } => {
            check_candidate(world, node)?;
            let raft = &active(world, node)?.raft;
            let least = raft.term() + u64::from(raft.role() != Role::Candidate);
            ensure_valid(
                (least..=raft.term() + MAX_TIMEOUTS).contains(term),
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
    ensure_valid(
        world.environment.now == 0 && is_untouched(world),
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
        ensure_valid(
            row.members == rows[0].members,
            "the initial configuration",
            "the same on all nodes",
        )?;
        check_configurations(world, row)?;
        ensure_valid(
            (row.snapshot..=row.commit).contains(&row.last_applied()),
            "lastApplied",
            "from the end of the node's snapshot to its commitIndex",
        )?;
        if let Some(votes) = &row.votes {
            ensure_valid(
                row.term > 0 && row.vote == Some(node) && row.next_index.is_none(),
                "a candidate",
                "no leader, and have its own vote in a term above 0",
            )?;
            votes
                .iter()
                .try_for_each(|voter| check_peer(world, node, *voter))?;
        }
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
        let mut pairs = row.match_index.iter().flatten().zip(next_index);
        ensure_valid(
            pairs.all(|(matched, next)| matched < next),
            "the matchIndex of each node",
            "below its nextIndex",
        )?;
    }
    Ok(())
}

fn check_configurations(world: &World<PaperRaft>, row: &LoadedNode) -> Checked {
    if let Some(members) = &row.members {
        check_members(world, members)?;
    }
    for (index, configuration) in &row.configurations {
        let is_in_log = (1..=row.log.len() as u64).contains(index);
        ensure_valid(is_in_log, "a configuration entry", "within the node's log")?;
        check_members(world, &configuration.voters)?;
        if is_joint(configuration) {
            check_members(world, &configuration.outgoing)?;
        }
    }
    Ok(())
}

/// Checks that the terms of entries never decrease, and lie from `least` to `most`.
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
        Request::InstallSnapshot {
            term,
            last_included_index,
            last_included_term,
        } => (term, last_included_index, last_included_term, 0),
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
    let what = match request {
        Request::RequestVote { .. } => return Ok(()),
        Request::AppendEntries { entries, .. } => {
            let is_short = entries.len() as u64 <= MAX_NEW_ENTRIES;
            ensure_valid(is_short, "the number of entries", "at most 64")?;
            check_terms(log_term.max(1), entries, term)?;
            "the term of an AppendEntries to a leader"
        }
        Request::InstallSnapshot { .. } => {
            ensure_valid(index > 0, "lastIncludedIndex", "at least 1")?;
            ensure_valid(
                log_term <= term,
                "lastIncludedTerm",
                "at most the term of the request",
            )?;
            "the term of an InstallSnapshot to a leader"
        }
    };
    ensure_valid(
        !receiver.is_leader() || receiver.raft.term() != term,
        what,
        "different from that leader's term, because a term has only one leader",
    )
}

/// Carries out an order that has passed [`check`].
pub(crate) fn execute(world: &mut World<PaperRaft>, node: NodeId, order: Order) {
    match order {
        Order::Load(rows) => load(world, &rows),
        Order::Set(setting) => set(world, setting),
        Order::Members(members) => {
            let configuration = Rc::new(of_members(members));
            for each in NodeId::first(world.setup.nodes) {
                let (member, mut host) = world.member_and_host(each);
                if let Some(server) = &mut member.server {
                    server.begin_with(&configuration, &mut host);
                }
            }
        }
        Order::Reconfigure(members) => change_members(world, node, &MemberChange::Joint(members)),
        Order::AddMember(member) => change_members(world, node, &MemberChange::Add(member)),
        Order::RemoveMember(member) => change_members(world, node, &MemberChange::Remove(member)),
        Order::Snapshot(through) => {
            let (member, mut host) = world.member_and_host(node);
            member.step(&mut host, |server, host| {
                server.take_snapshot(through.unwrap_or(server.last_to_include()), host);
            });
        }
        Order::CrashInSnapshot => {
            if let Some(machine) = world.members[node.index()].machine_mut() {
                machine.crashes_in_snapshot = true;
            }
        }
        Order::Defer(deferral) => {
            if let Some(machine) = world.members[node.index()].machine_mut() {
                machine.deferred.add(deferral);
            }
        }
        Order::Timeouts(spans) => set_timeouts(world, node, spans, None),
        Order::Hand { from, request } => {
            let mut rpc = rpc_of(world, node, &request);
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

fn change_members(world: &mut World<PaperRaft>, node: NodeId, change: &MemberChange) {
    let (member, mut host) = world.member_and_host(node);
    member.step(&mut host, |server, host| {
        server.change_members(change, host);
    });
}

/// Gives a node exact timeouts, a range to draw them from, or neither.
pub(crate) fn set_timeouts(
    world: &mut World<PaperRaft>,
    node: NodeId,
    spans: Vec<Micros>,
    range: Option<DurationRange>,
) {
    // Whoever gives exact timeouts expects exact latencies, too.
    world
        .environment
        .network
        .links
        .allow_simultaneous_arrivals();
    let Some(machine) = world.members[node.index()].machine_mut() else {
        return;
    };
    machine.timeouts = spans;
    let is_other_range = std::mem::replace(&mut machine.timeout_range, range) != range;
    share_minimum_timeout(world);
    let (member, mut host) = world.member_and_host(node);
    let Some(server) = &mut member.server else {
        return;
    };
    if is_other_range {
        server.timer.timeout = None;
        server
            .replication
            .set_timeout(server.machine.least_timeout_ticks());
    }
    if !server.is_leader() {
        server.reset_timer(&mut host);
    }
}

fn share_minimum_timeout(world: &mut World<PaperRaft>) {
    if !world.setup.behaviour.has(Change::SharedMinimumTimeout) {
        return;
    }
    let timeouts = world.members.iter().filter_map(|member| {
        let machine = member.machine()?;
        (member.is_running() || !machine.timeouts.is_empty()).then(|| machine.least_timeout_us())
    });
    let least_us = timeouts.min();
    for member in &mut world.members {
        if let Some(machine) = member.machine_mut() {
            machine.shared_minimum_us = least_us;
        }
    }
}

fn load(world: &mut World<PaperRaft>, rows: &[LoadedNode]) {
    let nodes: Vec<NodeId> = NodeId::first(world.setup.nodes).collect();
    for (&node, row) in nodes.iter().zip(rows) {
        let (member, mut host) = world.member_and_host(node);
        member.load(row, &mut host);
        if let Some(machine) = member.machine_mut() {
            machine.row = Some(row.clone());
        }
        if !member.is_running() {
            world.disconnect_node(node);
        }
    }
    for &node in &nodes {
        let (member, mut host) = world.member_and_host(node);
        if let Some(server) = &mut member.server {
            server.replicate_to_all(Occasion::Elected, &mut host);
            if server.raft.role() == Role::Candidate && server.machine.settings.sending() {
                server.ask_again(|_| true, &mut host);
            }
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
        let before = machine.settings;
        let after = machine.settings.with(setting);
        machine.settings = after;
        let starts_timer = after.timers() && !before.timers() || changes_timer(before, after);
        let Some(server) = &mut member.server else {
            continue;
        };
        let could_stand = server
            .reported_members
            .as_ref()
            .is_some_and(|(_, could)| *could);
        server.raft.broken = after.broken();
        server.raft.use_latest_configuration();
        server.report_configuration(&mut host);
        if starts_timer
            || server.may_stand() && !could_stand
            || server.is_leader() && before.heartbeat_us() != after.heartbeat_us()
        {
            server.reset_timer(&mut host);
        } else if server.is_leader() {
            // The heartbeat timer's deadline may have passed while the leader was not allowed to send.
            server.report_timer(&mut host);
        }
    }
}

fn stand(world: &mut World<PaperRaft>, node: NodeId, term: u64, asks: &[NodeId]) {
    let first = active(world, node).map_or(term, |server| server.raft.term() + 1);
    let (member, mut host) = world.member_and_host(node);
    if first > term {
        member.step(&mut host, |server, host| {
            server.ask_again(|peer| asks.contains(&peer), host);
        });
    }
    for next in first..=term {
        member.step(&mut host, |server, host| {
            if next > first {
                host.emit(NodeEvent::TimedOut(TimerKind::Election));
            }
            server.stand(|peer| next == term && asks.contains(&peer), host);
        });
    }
}

//! Checks that clients with several endpoints keep their watches and locks when all nodes but a working majority crash.
//!
//! That a watch loses and repeats no event, and that no lease is revoked early, are safety properties, which every run is held to.
//! This is the other half: the clients have to carry on.

use std::collections::BTreeSet;

use crate::{Frame, NodeState, Run, StreamFrame};
use glassraft_base::etcd_api::{KeyRange, PutRequest, Request};
use glassraft_base::{Micros, NodeId, RequestId};
use glassraft_world::{Action, ProgramAction};

use super::faults::signal_clients;
use super::requests::ask;

/// A key that all watches of a soak cover.
const WATCHED_KEY: &str = "/k/failover";

/// How long the clients may take. A lease is judged only if it has that much time left, and is due for renewal by then.
const MAX_WAIT_US: Micros = 20_000_000;

/// How long a client may need to find its next node and to have its lease renewed.
const RENEWAL_US: Micros = 5_000_000;

/// How often the clients and the cluster are looked at.
const STEP_US: Micros = 100_000;

/// What a client has to achieve after the crashes.
enum Duty {
    /// All watchers of the key receive its next change.
    SeeWrite,
    /// The client renews this lease, which it would otherwise drop at `deadline_at`. A lock lasts as long as its lease.
    Renew { lease: i64, deadline_at: Micros },
}

/// Crashes the nodes outside the `majority`, and describes a client that fails to carry on. Nobody is blamed if the majority itself changes
/// meanwhile, for example because a removal was still under way.
pub(super) fn stranded_client(run: &mut Run, majority: &[NodeId]) -> Option<String> {
    let streams = streams_with_endpoint_in(run, majority);
    if streams.is_empty() {
        return None;
    }
    for resume in signal_clients(run.frame(), &ProgramAction::Resume) {
        let _has_ended = run.act(resume);
    }
    let (leader, term) = steady_leader(run.frame(), majority)?;
    let end = run.now() + MAX_WAIT_US;
    let mut duties: Vec<(RequestId, Duty)> = streams
        .into_iter()
        .filter_map(|id| Some((id, duty(run.frame(), id, leader, end)?)))
        .collect();
    let nodes: Vec<NodeId> = run.frame().nodes.iter().map(|own| own.node).collect();
    for node in nodes.into_iter().filter(|node| !majority.contains(node)) {
        let _is_down = run.act(Action::Crash { node });
    }
    let put = PutRequest {
        key: WATCHED_KEY.into(),
        ..PutRequest::default()
    };
    run.act(ask(leader, Request::Put(put))).ok()?;
    while !duties.is_empty() && run.now() < end {
        run.advance(run.now() + STEP_US);
        if steady_leader(run.frame(), majority) != Some((leader, term)) {
            return None;
        }
        duties.retain(|(id, duty)| !is_done(run.frame(), *id, duty, leader));
    }
    let (id, duty) = duties.first()?;
    let failure = match duty {
        Duty::SeeWrite
            if majority
                .iter()
                .any(|node| written_at(run.frame(), *node).is_none()) =>
        {
            return None;
        }
        Duty::SeeWrite => "missed a write".to_owned(),
        Duty::Renew { lease, .. } => format!("did not renew lease {lease:x}"),
    };
    Some(format!(
        "the client of stream {} {failure}, although one of its endpoints was in a working majority",
        id.0
    ))
}

/// The open streams whose clients know one of these nodes.
fn streams_with_endpoint_in(run: &Run, nodes: &[NodeId]) -> BTreeSet<RequestId> {
    let mut streams = BTreeSet::new();
    for (index, recorded) in run.recording().actions.iter().enumerate() {
        if let Action::Dial(dial) = &recorded.action
            && dial.endpoints.iter().any(|node| nodes.contains(node))
            && let Some((_, receipt)) = run.action(index + 1)
        {
            streams.extend(
                receipt
                    .started
                    .filter(|id| run.frame().streams.contains_key(id)),
            );
        }
    }
    streams
}

/// The leader and its term, if it is one of these nodes, and all of them follow it as voters that serve clients.
fn steady_leader(frame: &Frame, nodes: &[NodeId]) -> Option<(NodeId, u64)> {
    let leader = frame.leader().filter(|own| nodes.contains(&own.node))?;
    let is_steady = nodes
        .iter()
        .filter_map(|node| frame.node(*node))
        .all(|own| {
            matches!(own.state, NodeState::Up(_))
                && !own.is_starting
                && own.leader == Some(leader.node)
                && own.configuration.is_voter(own.node)
        });
    is_steady.then_some((leader.node, leader.term))
}

/// What a stream's client can be expected to do by the time `end`. One that is already disconnected may be in a long backoff.
fn duty(frame: &Frame, id: RequestId, leader: NodeId, end: Micros) -> Option<Duty> {
    let stream = frame
        .streams
        .get(&id)
        .filter(|own| !own.is_broken && own.responses_received > 0)?;
    let Some(kept) = stream.leases.iter().next() else {
        return Some(Duty::SeeWrite);
    };
    let (_, timer) = frame
        .node(leader)?
        .lease_timers
        .iter()
        .find(|(lease, _)| *lease == kept.lease)?;
    let has_time = kept.deadline_at.min(timer.expires_at) > end && kept.next_at + RENEWAL_US < end;
    has_time.then_some(Duty::Renew {
        lease: kept.lease,
        deadline_at: kept.deadline_at,
    })
}

fn is_done(frame: &Frame, id: RequestId, duty: &Duty, leader: NodeId) -> bool {
    let Some(stream) = frame.streams.get(&id) else {
        return false;
    };
    match *duty {
        Duty::SeeWrite => {
            written_at(frame, leader).is_some_and(|revision| has_seen(stream, revision))
        }
        Duty::Renew { lease, deadline_at } => stream
            .leases
            .iter()
            .any(|kept| kept.lease == lease && kept.deadline_at > deadline_at),
    }
}

/// The revision of the write to the watched key, if a node has applied it.
fn written_at(frame: &Frame, node: NodeId) -> Option<i64> {
    Some(
        frame
            .node(node)?
            .keyspace
            .get(WATCHED_KEY.as_bytes())?
            .kv
            .mod_revision,
    )
}

/// Whether the stream's watchers of the key have come to a revision. One whose revision was compacted has been cancelled.
fn has_seen(stream: &StreamFrame, revision: i64) -> bool {
    stream.watchers.iter().all(|watcher| {
        let keys = KeyRange::new(&watcher.create.key, &watcher.create.range_end);
        let is_concerned =
            keys.contains(WATCHED_KEY.as_bytes()) && watcher.create.filters.is_empty();
        !is_concerned || watcher.seen_revision() >= revision
    })
}

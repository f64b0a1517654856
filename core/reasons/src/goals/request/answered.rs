//! Why a client got its answer, or got none.

use bytes::Bytes;
use glassraft_base::etcd_api::{Error, lock_name};
use glassraft_run::Told;
use glassraft_world::{EventId, EventKind, NodeEvent, SystemKind};

use super::waiting;
use crate::analysis::Analysis;
use crate::answer::{Aside, Claim, NodeReason, Part, Status};
use crate::call::{Call, End, Kind, Reply};
use crate::forecast::Goal;
use crate::goals::{entry, sentinel};
use crate::handover::handover_at;
use crate::history::changes_faults;
use crate::question::Moment;
use crate::reason::{ErrorCause, Reason, RedisReason, Unknown};

pub(super) fn answer(moment: Moment<'_>, call: &Call, end: &End) -> (Claim, Analysis) {
    let claim = match &end.reply {
        Reply::Ok if let Some(found) = sentinel::of_lost_write(moment, call) => return found,
        Reply::Ok => Claim::GotOk,
        Reply::Value(value) => Claim::GotValue(value.clone()),
        Reply::PastValue(value, revision) => {
            let found = Analysis::new(Status::Reached, Reason::PastRevision(*revision));
            return (
                Claim::GotValue(value.clone()),
                found.caused_by(Some(end.event)),
            );
        }
        Reply::Predecessor(key) if let Some(name) = queue_of(moment, key) => {
            return (
                Claim::Waits,
                Analysis::new(Status::Obstructed, Reason::Queued(name)),
            );
        }
        Reply::Predecessor(_) | Reply::ComparisonFailed | Reply::Response => Claim::GotResponse,
        Reply::Error(error) => {
            let found = Analysis::new(
                Status::Failed,
                not_serving(moment, call, end)
                    .or_else(|| cause_in_etcd(moment, call, end))
                    .unwrap_or_else(|| Reason::Error(error.clone())),
            );
            return (Claim::GotError, found.caused_by(Some(end.event)));
        }
        Reply::Missing => return (Claim::GotNoAnswer, unanswered(moment, call, end)),
    };
    (
        claim,
        succeeded(moment, call, end).caused_by(Some(end.event)),
    )
}

/// The cause of the error with which etcd has answered a request.
fn cause_in_etcd(moment: Moment<'_>, call: &Call, end: &End) -> Option<Reason> {
    let EventKind::Responded { result, .. } = &moment.trace.get(end.event)?.kind else {
        return None;
    };
    Some(Reason::Refused(match result.as_ref().as_ref().err()? {
        Error::ProposalDropped => {
            return Some(Reason::Handover(
                call.node,
                handover_at(moment, call.node, end.event)?,
            ));
        }
        Error::FutureRevision => ErrorCause::FutureRevision,
        Error::Compacted => ErrorCause::CompactedRevision,
        Error::NoSpace => ErrorCause::NoSpace,
        Error::LeaseNotFound => ErrorCause::NoLease,
        Error::EmptyKey => ErrorCause::EmptyKey,
        Error::PermissionDenied => ErrorCause::NoPermission,
        Error::Unhealthy | Error::NotEnoughStarted => ErrorCause::EndangeredQuorum,
        _ => return None,
    }))
}

/// Finds that the server of ZooKeeper to which a plain command went was running without a leader when the command failed.
fn not_serving(moment: Moment<'_>, call: &Call, end: &End) -> Option<Reason> {
    if moment.system() != SystemKind::ZooKeeper || call.kind == Kind::Other {
        return None;
    }
    let mut earlier = moment
        .reports()
        .rev()
        .filter(|(id, node, _)| *id < end.event && *node == call.node);
    let is_looking = earlier.find_map(|(.., report)| match report {
        NodeEvent::Became { leader, .. } => Some(leader.is_none()),
        NodeEvent::Crashed(_) => Some(false),
        _ => None,
    })?;
    is_looking.then_some(Reason::NotServing(call.node))
}

/// The name of the lock that a key belongs to, if the key and a later one are still in its queue.
fn queue_of(moment: Moment<'_>, key: &[u8]) -> Option<Bytes> {
    let keys = &moment.frame.newest_catalog()?.keyspace;
    let created = keys.get(key)?.kv.create_revision;
    let name = lock_name(key)?;
    let mut queue = keys
        .values()
        .filter(|it| lock_name(&it.kv.key) == Some(name));
    queue
        .any(|it| it.kv.create_revision > created)
        .then(|| Bytes::copy_from_slice(name))
}

fn succeeded(moment: Moment<'_>, call: &Call, end: &End) -> Analysis {
    let reached = |reason| Analysis::new(Status::Reached, reason);
    let answered = [NodeReason::new(call.node, Part::Answered)];
    match (&call.kind, call.entry(moment)) {
        (Kind::Local, _) => reached(Reason::LocalRead(call.node))
            .with_aside(newer_value(moment, call))
            .with_nodes(answered),
        (Kind::ConfirmedRead, _) => reached(Reason::ConfirmedRead),
        (Kind::Logged(_), _) if moment.system() == SystemKind::Redis => {
            reached(Reason::Redis(RedisReason::Asynchronous)).with_nodes(answered)
        }
        (Kind::Logged(_), Some(own)) if own.is_committed(moment) => {
            let reason = match end.reply {
                Reply::ComparisonFailed => Reason::ComparisonFailed(own.index),
                _ => Reason::EntryApplied(own.index),
            };
            let found = entry::analyse(moment, own);
            Analysis {
                reason,
                aside: found.aside.filter(|_| call.is_write()),
                ..found
            }
        }
        // A disk may have been wiped since.
        (Kind::Logged(_), Some(own))
            if end.reply != Reply::ComparisonFailed
                && moment.frame.committed_term(own.index) == Some(own.term) =>
        {
            reached(Reason::EntryApplied(own.index))
        }
        _ => Analysis::unknown(Unknown::NotRecorded),
    }
}

/// Finds that a read has returned a value which another node had already replaced.
fn newer_value(moment: Moment<'_>, call: &Call) -> Option<Aside> {
    let mut exchanges = moment.frame.exchanges().iter();
    match exchanges
        .rfind(|exchange| exchange.asked_in == call.start())?
        .told
    {
        Told::Value { newer: Some(_), .. } => Some(Aside::Stale),
        _ => None,
    }
}

/// A request whose client has given up. What is in its way now was so then, too, unless the user has changed the faults since.
fn unanswered(moment: Moment<'_>, call: &Call, end: &End) -> Analysis {
    let has_changed = moment.since(end.event).any(|(_, event)| {
        matches!(&event.kind, EventKind::Acted { action, .. } if changes_faults(action))
    });
    let present = waiting::analyse(moment, call);
    let found = if !has_changed && present.status <= Status::Failed {
        present
    } else {
        Analysis::new(
            Status::Failed,
            late_commit(moment, call, end).unwrap_or(Reason::GaveUp),
        )
    };
    let write = call.entry(moment).filter(|_| call.is_write());
    let is_committed = write.is_some_and(|own| own.is_committed(moment));
    let is_lost = write.is_some() && call.is_lost(moment);
    let undecided = write.filter(|own| entry::analyse(moment, *own).is_open());
    Analysis {
        status: Status::Failed,
        aside: is_committed
            .then_some(Aside::WriteCommitted)
            .or(is_lost.then_some(Aside::WriteLost)),
        entries: write.map(|own| own.copies(moment)).unwrap_or_default(),
        goal: undecided.map(Goal::Commit),
        cause: Some(EventId(end.event.0.saturating_sub(1))),
        ..found
    }
}

/// Finds that the entry of a request was committed after its client had given up.
fn late_commit(moment: Moment<'_>, call: &Call, end: &End) -> Option<Reason> {
    let own = call.entry(moment).filter(|it| it.is_committed(moment))?;
    let (commit, ..) = entry::first_commit(moment, own)?;
    (commit > end.event).then_some(Reason::CommittedTooLate(own.index))
}

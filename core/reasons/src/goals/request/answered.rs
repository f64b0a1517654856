//! Why a client got its answer, or got none.

use glassraft_run::Told;
use glassraft_world::{EventId, EventKind, SystemKind};

use super::call::{Call, End, Kind, Reply};
use super::waiting;
use crate::analysis::Analysis;
use crate::answer::{Claim, NodeReason, Outlook, Part, Status};
use crate::goals::entry;
use crate::history::changes_faults;
use crate::question::Moment;
use crate::reason::{Reason, Unknown};

pub(super) fn answer(moment: Moment<'_>, call: &Call, end: &End) -> (Claim, Analysis) {
    let claim = match &end.reply {
        Reply::Ok => Claim::GotOk,
        Reply::Value(value) => Claim::GotValue(value.clone()),
        Reply::ComparisonFailed | Reply::Response => Claim::GotResponse,
        Reply::Error(error) => {
            let found = Analysis::new(Status::Impossible, Reason::Error(call.node, error.clone()));
            return (Claim::GotError, found.caused_by(Some(end.event)));
        }
        Reply::Missing => return (Claim::GotNoAnswer, unanswered(moment, call, end)),
    };
    (
        claim,
        succeeded(moment, call, end).caused_by(Some(end.event)),
    )
}

fn succeeded(moment: Moment<'_>, call: &Call, end: &End) -> Analysis {
    let reached = |reason| Analysis::new(Status::Reached, reason);
    let answered = [NodeReason::new(call.node, Part::Answered)];
    match (&call.kind, call.entry(moment)) {
        (Kind::Local, _) => reached(Reason::LocalRead(call.node))
            .then(newer_value(moment, call))
            .with_nodes(answered),
        (Kind::ConfirmedRead, _) => reached(Reason::ConfirmedRead),
        (Kind::Logged(_), _) if moment.system() == SystemKind::Redis => {
            reached(Reason::Asynchronous).with_nodes(answered)
        }
        (Kind::Logged(_), Some(own)) if own.is_committed(moment) => {
            let reason = match end.reply {
                Reply::ComparisonFailed => Reason::ComparisonFailed(own.index),
                _ => Reason::EntryApplied(own.index),
            };
            let found = entry::analyse(moment, own);
            let outlook = if call.is_write() {
                found.outlook.clone()
            } else {
                None
            };
            Analysis {
                reason,
                outlook,
                ..found
            }
        }
        _ => Analysis::unknown(Unknown::NotRecorded),
    }
}

/// Finds that a read has returned a value which another node had already replaced.
fn newer_value(moment: Moment<'_>, call: &Call) -> Option<Outlook> {
    let mut exchanges = moment.frame.exchanges().iter();
    match exchanges.rfind(|exchange| exchange.client == call.id)?.told {
        Told::Value { newer: Some(_), .. } => Some(Outlook::Stale),
        _ => None,
    }
}

/// A request whose client has given up. What is in its way now was so then, too, unless the user has changed the faults since.
fn unanswered(moment: Moment<'_>, call: &Call, end: &End) -> Analysis {
    let has_changed = moment.since(end.event).any(|(_, event)| {
        matches!(&event.kind, EventKind::Acted { action, .. } if changes_faults(action))
    });
    let present = waiting::analyse(moment, call);
    let found = if !has_changed && present.status <= Status::Impossible {
        present
    } else {
        Analysis::new(
            Status::Impossible,
            late_commit(moment, call, end).unwrap_or(Reason::GaveUp),
        )
    };
    let write = call.entry(moment).map(|own| entry::analyse(moment, own));
    let fate = match write.as_ref().map(|own| own.status) {
        _ if !call.is_write() => None,
        Some(Status::Reached) => Some(Outlook::WriteCommitted),
        // A client of the paper's Raft may have a further attempt waiting at a paused node.
        Some(Status::Impossible) if moment.system() != SystemKind::Raft => Some(Outlook::WriteLost),
        Some(Status::Blocked | Status::Hindered | Status::UnderWay) => {
            Some(Outlook::WriteUndecided)
        }
        _ => None,
    };
    Analysis {
        status: Status::Impossible,
        outlook: fate,
        repairs: Vec::new(),
        entries: write.map(|own| own.entries).unwrap_or_default(),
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

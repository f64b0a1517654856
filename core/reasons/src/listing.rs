//! The questions that are worth asking at a moment.

use std::cmp::Reverse;

use bytes::Bytes;
use glassraft_base::NodeId;
use glassraft_run::NodeFrame;
use glassraft_world::raft_log::{LogEntry, Subject};
use glassraft_world::{EventId, EventKind, SystemKind};

use crate::answer::{Answer, Claim, Status};
use crate::call::Call;
use crate::goals::{about_survival, recently_deleted, why};
use crate::leadership::working;
use crate::question::{Moment, Question};

/// The maximum number of [`questions`].
pub const MAX_QUESTIONS: usize = 8;

/// How many of the latest requests are considered.
const MAX_REQUESTS: usize = 8;

/// The questions of a moment with their answers, those about something that is stuck first. Questions without an answer are left out,
/// except the one about the leader.
#[must_use]
pub fn questions(moment: Moment<'_>) -> Vec<Answer> {
    let request = latest_request(moment, None).map(Question::Request);
    let deleted = recently_deleted(moment).map(|entry| Question::Entry {
        index: entry.index,
        term: Some(entry.term),
    });
    let mut asked = Vec::from_iter(about_survival(moment));
    asked.extend(about_value(moment));
    asked.extend(about_entries(moment));
    asked.push(Question::Leader);
    asked.extend(deleted);
    // The request comes first among its equals if it is the last thing that the user has done.
    let place = if moment.frame.current_exchange().is_some() {
        0
    } else {
        asked.len()
    };
    asked.splice(place..place, request);
    let mut answers = Vec::from_iter(asked.iter().filter_map(|it| why(moment, it).ok()));
    answers.extend(about_votes(moment));
    answers
        .retain(|answer| answer.status != Status::Unknown || answer.question == Question::Leader);
    // Without a leader, everything else is stuck for that reason.
    answers.sort_by_key(|answer| {
        let is_root = answer.question == Question::Leader && answer.status < Status::Reached;
        (answer.status, !is_root)
    });
    answers.truncate(MAX_QUESTIONS);
    answers
}

/// The event in which the latest request was sent that waits at a node, or at any node, or else the latest that has ended there. Those of
/// simulated clients count only if the user has sent none.
#[must_use]
pub fn latest_request(moment: Moment<'_>, node: Option<NodeId>) -> Option<EventId> {
    let frame = moment.frame;
    let users = frame
        .exchanges()
        .iter()
        .rev()
        .map(|exchange| exchange.asked_in)
        .filter(|sent_in| moment.recalls(*sent_in));
    let others = moment
        .recent()
        .rev()
        .filter_map(|(id, event)| match &event.kind {
            EventKind::Requested {
                request,
                is_external,
                ..
            } => (!frame.is_background_request(request, *is_external)).then_some(id),
            _ => Call::begun_by(event).map(|_| id),
        });
    let preferred = if frame.workload.clients > 0 {
        MAX_REQUESTS
    } else {
        0
    };
    let ids = users.take(preferred).chain(others).take(MAX_REQUESTS);
    let calls = ids.filter_map(|id| Some((id, Call::find(moment, id)?)));
    let here = calls.filter(|(_, call)| node.is_none_or(|wanted| call.node() == wanted));
    here.min_by_key(|(_, call)| !call.is_waiting())
        .map(|(id, _)| id)
}

/// The event in which the request with a number was sent, if it is still recorded. A request to etcd has its number in the trace.
/// A client program can send many commands, so those of the other systems are counted from 1.
#[must_use]
pub fn numbered_request(moment: Moment<'_>, number: u64) -> Option<EventId> {
    let mut requests = moment
        .since(EventId(moment.trace.dropped()))
        .rev()
        .filter_map(|(sent_in, event)| Some((sent_in, Call::begun_by(event)?)));
    let found = if moment.system() == SystemKind::Etcd {
        requests.find(|(_, request)| request.0 == number)
    } else {
        let later = moment.frame.commands_typed.checked_sub(number)?;
        requests.nth(usize::try_from(later).ok()?)
    };
    found.map(|(sent_in, _)| sent_in)
}

/// The most up-to-date log.
fn newest_log(moment: Moment<'_>) -> Option<&NodeFrame> {
    moment.nodes().max_by_key(|own| moment.end_of_log(own))
}

/// The last entry of the most up-to-date log, and of one log that disagrees with it.
fn about_entries(moment: Moment<'_>) -> Vec<Question> {
    let Some(newest) = newest_log(moment) else {
        return Vec::new();
    };
    let last_of = |own: &'_ NodeFrame| own.entry(own.last_index()).cloned();
    let is_foreign = |entry: &LogEntry| {
        entry.index() >= newest.first_index && newest.entry(entry.index()) != Some(entry)
    };
    let rival = moment.nodes().filter_map(last_of).find(is_foreign);
    let inherited = newest
        .newest_entries()
        .find(|entry| entry.term() < moment.end_of_log(newest).0);
    let inherited = inherited.filter(|entry| moment.frame.committed_term(entry.index()).is_none());
    let entries = inherited
        .cloned()
        .into_iter()
        .chain(last_of(newest))
        .chain(rival);
    Vec::from_iter(entries.map(|entry| Question::Entry {
        index: entry.index(),
        term: Some(entry.term()),
    }))
}

/// The key that was written last, at a node that is behind if there is one.
fn about_value(moment: Moment<'_>) -> Option<Question> {
    let newest = moment.frame.newest_catalog()?;
    let applied = newest
        .newest_entries()
        .filter(|it| it.index() <= newest.applied_index());
    let mut subjects = applied
        .map(Subject::of_entry)
        .filter(|it| !it.is_routine_of_kubernetes());
    let key = subjects.find_map(|subject| subject.written_key().map(Bytes::copy_from_slice))?;
    let stale = moment
        .nodes()
        .filter(|own| own.has_catalog() && own.held(&key) != newest.held(&key));
    // It is no surprise that a node which is down is behind.
    let node = stale
        .max_by_key(|own| (own.role().is_some(), Reverse(own.applied_index())))
        .map_or(newest.node, |own| own.node);
    Some(Question::Value { key, node })
}

/// A candidate that cannot win although there is a leader, or else a node that has refused its vote in the latest election.
fn about_votes(moment: Moment<'_>) -> Option<Answer> {
    let has_leader = working(moment).is_some();
    let undecided = moment
        .running()
        .filter(|own| own.vote.is_none() || own.leader.is_none());
    let mut answers = undecided.filter_map(|own| why(moment, &Question::Vote(own.node)).ok());
    answers.find(|answer| match answer.claim {
        Claim::NotElected(_) => has_leader && answer.status == Status::Obstructed,
        Claim::Refused { .. } => true,
        _ => false,
    })
}

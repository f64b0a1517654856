//! Sentences about what clients ask for and hear.

use glassraft_base::NodeId;
use glassraft_base::etcd_api::Error;
use glassraft_explanation::narration::{Caption, Subject};

use crate::cluster::kubernetes;
use crate::shared::names::{entry, key, lease_id, typed, value};
use crate::texts::{Phrase, Piece, Voice, clients, phrase};

pub(crate) fn sentence(voice: Voice, caption: &Caption) -> Phrase {
    match caption {
        Caption::Requested {
            node,
            subject,
            down,
        } => requested(voice, *node, subject, *down),
        Caption::Responded {
            node,
            read: Some(read),
            ..
        } => match &read.value {
            Some(found) => phrase!(clients::Finds, voice, node, value = value(found)),
            None => clients::finds_nothing(voice, *node),
        },
        Caption::Responded {
            node, succeeded, ..
        } => match succeeded {
            None => clients::hears(voice, *node),
            Some(true) => clients::hears_success(voice, *node),
            Some(false) => clients::hears_failure(voice, *node),
        },
        Caption::ListedMembers { node } => clients::hears_members(*node),
        Caption::RequestFailed {
            node,
            error,
            unknown,
        } => failed(*node, error, *unknown),
        Caption::LeaseExpired { node, lease } => {
            phrase!(clients::LeaseExpired, voice, lease = lease_id(*lease), node)
        }
        Caption::StartedKeepAlive { node, lease } => {
            phrase!(clients::KeepsAlive, voice, lease = lease_id(*lease), node)
        }
        Caption::StartedWatch {
            node,
            key: watched,
            from,
        } => match from {
            0 => phrase!(clients::Watches, voice, key = key(watched), node),
            _ => phrase!(
                clients::WatchesFrom,
                voice,
                key = key(watched),
                node,
                revision = from
            ),
        },
        Caption::ReceivedWatchEvents {
            node,
            changes,
            revision,
        } => phrase!(clients::SeesChanges, voice, node, revision, changes),
        Caption::StreamBroke { node } => clients::stream_broke(voice, *node),
        Caption::StreamEnded { node, error } => {
            phrase!(clients::StreamEnded, voice, node, error = error.to_string())
        }
        _ => Phrase::default(),
    }
}

fn requested(voice: Voice, node: NodeId, subject: &Subject, down: bool) -> Phrase {
    match (subject, subject.value()) {
        (Subject::Object(object), _) if voice == Voice::Technical => {
            kubernetes::requested(node, object, down)
        }
        (Subject::Object(object), _) => phrase!(
            clients::Writes,
            voice,
            node,
            value = Piece::Strong(object.head.name.clone()),
            down
        ),
        (_, Some(written)) => phrase!(clients::Writes, voice, node, value = value(written), down),
        (Subject::Range(of), _) => phrase!(clients::Reads, voice, key = key(of), node, down),
        (Subject::Delete(of), _) => phrase!(clients::Deletes, voice, node, key = key(of), down),
        _ => phrase!(
            clients::Asks,
            voice,
            node,
            command = typed(subject),
            entry = entry(voice, subject),
            down
        ),
    }
}

fn failed(node: NodeId, error: &Error, is_unknown: bool) -> Phrase {
    let message = Piece::Code(error.message());
    match error {
        Error::DeadlineExceeded if !is_unknown => clients::no_answer(node),
        _ if !is_unknown => phrase!(clients::Failed, node, error = message),
        Error::Timeout | Error::TimeoutDueToLeaderFail | Error::TimeoutDueToConnectionLost => {
            phrase!(clients::NodeGivesUp, node, error = message)
        }
        _ => clients::gives_up(node),
    }
}

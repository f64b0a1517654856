//! Sentences about the way of an entry, from the leader's log to all catalogs.

use glassraft_base::NodeId;
use glassraft_explanation::narration::{Caption, Subject};

use crate::cluster::kubernetes;
use crate::shared::names::entry;
use crate::texts::{Phrase, Voice, list, log, phrase};

pub(crate) fn sentence(voice: Voice, caption: &Caption) -> Phrase {
    match *caption {
        Caption::Proposed {
            node,
            ref subject,
            is_alone,
        } => match subject {
            _ if is_alone => phrase!(log::AddedAlone, voice, node, entry = entry(voice, subject)),
            &Subject::Empty(term) => phrase!(log::BeganTerm, voice, node, term),
            _ => phrase!(log::Added, voice, node, entry = entry(voice, subject)),
        },
        Caption::Persisted {
            node,
            ref subject,
            copies,
            is_counted,
            unaware,
        } => {
            let entry = entry(voice, subject);
            match unaware {
                Some(leader) => phrase!(
                    log::StoredByMajority,
                    voice,
                    copies = copies.count,
                    voters = copies.of,
                    entry,
                    leader
                ),
                None if is_counted => phrase!(
                    log::StoredBy,
                    voice,
                    node,
                    entry,
                    copies = copies.count,
                    voters = copies.of
                ),
                None => phrase!(log::Stored, voice, node, entry),
            }
        }
        Caption::TruncatedLog { node, ref subject } => {
            phrase!(log::Truncated, voice, node, entry = entry(voice, subject))
        }
        Caption::Committed {
            node,
            ref subject,
            with,
            ref by,
        } => committed(voice, node, subject, with, by),
        Caption::Applied {
            node,
            ref subject,
            hears,
        } => match subject {
            Subject::Object(object) if voice == Voice::Technical => {
                kubernetes::applied(node, object)
            }
            _ if hears => phrase!(
                log::HeardAndApplied,
                voice,
                node,
                entry = entry(voice, subject)
            ),
            _ => phrase!(log::Applied, voice, node, entry = entry(voice, subject)),
        },
        Caption::Conflict { node, ref object } => kubernetes::conflict(node, object),
        Caption::CaughtUp { node } => log::caught_up(voice, node),
        Caption::CompactedLog { node, first, .. } => {
            phrase!(log::Compacted, voice, node, first)
        }
        Caption::RestoredSnapshot {
            node,
            own,
            is_needed,
            ..
        } => match (own, is_needed) {
            (true, _) => log::restored_own_snapshot(voice, node),
            (false, false) => log::received_snapshot(voice, node),
            (false, true) => log::needed_snapshot(voice, node),
        },
        _ => Phrase::default(),
    }
}

fn committed(
    voice: Voice,
    node: NodeId,
    subject: &Subject,
    with: Option<u64>,
    by: &[NodeId],
) -> Phrase {
    let entry = entry(voice, subject);
    let nodes = || list(by.iter().copied());
    match (with, by.len()) {
        (None, 0) => phrase!(log::Committed, voice, entry, node),
        (None, copies) => phrase!(log::CommittedBy, voice, entry, nodes = nodes(), copies),
        (Some(term), 0) => phrase!(log::CommittedWith, voice, term, entry),
        (Some(term), copies) => phrase!(
            log::CommittedWithBy,
            voice,
            term,
            entry,
            nodes = nodes(),
            copies
        ),
    }
}

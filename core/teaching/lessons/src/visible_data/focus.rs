//! The entry and the key that a caption is about.

use std::rc::Rc;

use glassraft_explanation::narration::{Caption, Subject};
use glassraft_explanation::outcome::{Finding, Outcome};
use glassraft_explanation::stop::{Highlight, Meter, ReadStep, Stop};
use glassraft_run::Frame;
use glassraft_world::MessageKind;
use glassraft_world::raft_log::LogEntry;

use super::difference::first_conflict;

/// What the picture has to show beside a caption.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CaptionFocus {
    /// The index of the entry.
    pub index: Option<u64>,
    /// The key that is read or written.
    pub key: Option<Rc<[u8]>>,
}

impl CaptionFocus {
    /// The focus of an outcome: the first write or read that it names.
    #[must_use]
    pub fn of_outcome(outcome: &Outcome, frame: &Frame) -> Self {
        let named = outcome.findings.iter().find_map(|finding| match finding {
            Finding::Writes { subjects, .. } | Finding::Acknowledged(subjects, _) => {
                let subject = subjects.last()?;
                let entries = frame.nodes.iter().filter_map(|node| {
                    node.newest_entries()
                        .find(|entry| Subject::of_entry(entry) == *subject)
                });
                Some(Self {
                    index: if subjects.len() == 1 {
                        entries.map(LogEntry::index).max()
                    } else {
                        None
                    },
                    key: subject.written_key().map(Rc::from),
                })
            }
            Finding::Read { result, .. } => Some(Self {
                index: None,
                key: Some(Rc::from(&result.key[..])),
            }),
            _ => None,
        });
        named.unwrap_or_default()
    }

    /// The focus of a stop's own caption, or of the narrator's `sentence` about one of its events.
    #[must_use]
    pub fn of(stop: &Stop, sentence: Option<&Caption>) -> Self {
        let highlights = || stop.highlights.iter();
        let entry = match sentence {
            Some(told) => narrated(stop, told),
            None => counted(stop).or_else(|| highlights().find_map(|told| highlighted(stop, told))),
        };
        let read = highlights().find_map(|told| match told {
            Highlight::Found(result) => Some(Rc::from(&result.key[..])),
            _ => None,
        });
        Self {
            index: entry.map(LogEntry::index).or_else(|| {
                if sentence.is_none() {
                    rejected(stop)
                } else {
                    None
                }
            }),
            key: read.or_else(|| Subject::of_entry(entry?).written_key().map(Rc::from)),
        }
    }
}

/// The index at which a follower's log does not match, when it says so and when its leader learns of it.
fn rejected(stop: &Stop) -> Option<u64> {
    let step = stop.step.as_ref()?;
    if stop.highlights[0] != Highlight::Decision {
        return None;
    }
    let received = step.received()?.packet;
    let reply = match received.kind {
        MessageKind::Append => step.reply()?.packet,
        MessageKind::AppendResponse => received,
        _ => return None,
    };
    let is_mismatch = reply.reject && u64::from(received.term) == stop.is.term;
    Some(received.index.into()).filter(|index| is_mismatch && *index > 0)
}

fn counted(stop: &Stop) -> Option<&LogEntry> {
    match &stop.meter {
        Some(Meter::Entry(entry)) => Some(entry),
        _ => None,
    }
}

fn highlighted<'a>(stop: &'a Stop, told: &Highlight) -> Option<&'a LogEntry> {
    match told {
        Highlight::Narrated(sentence, _) => narrated(stop, sentence),
        Highlight::NoOp | Highlight::Placeholder | Highlight::Read(ReadStep::Logged) => {
            stop.is.entry(stop.is.last_index())
        }
        Highlight::Pending(subject, _)
        | Highlight::CatalogFellBack(subject)
        | Highlight::Abandoned(subject) => entry_with(stop, subject),
        _ => None,
    }
}

fn narrated<'a>(stop: &'a Stop, caption: &Caption) -> Option<&'a LogEntry> {
    match caption {
        Caption::TruncatedLog { subject, .. } => {
            let first = first_conflict(&stop.was, &stop.is).unwrap_or(stop.is.last_index() + 1);
            let mut deleted = (first..).map_while(|index| stop.was.entry(index));
            deleted.find(|entry| Subject::of_entry(entry) == *subject)
        }
        Caption::Proposed { subject, .. }
        | Caption::Persisted { subject, .. }
        | Caption::Committed { subject, .. }
        | Caption::Applied { subject, .. } => entry_with(stop, subject),
        _ => None,
    }
}

/// The entry for a command. If the command is in a log twice, this is the entry that the stop counts, or else the newer one.
fn entry_with<'a>(stop: &'a Stop, subject: &Subject) -> Option<&'a LogEntry> {
    let mut entries = counted(stop).into_iter().chain(stop.is.newest_entries());
    entries.find(|entry| Subject::of_entry(entry) == *subject)
}

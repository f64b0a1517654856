//! Why a student's program has broken a promise.

use std::collections::BTreeSet;

use glassraft_base::NodeId;
use glassraft_base::etcd_api::{Request, RequestUnion, TargetUnion};
use glassraft_run::check::{Client, ClientOperation, Explanation, Heard, LostWrite, Moment, What};
use glassraft_world::promises::Promise;

use crate::cluster::promises;
use crate::shared::key_labels::key_label;
use crate::shared::names::{code, value};
use crate::shared::user_text::{beginning, readable};
use crate::texts::{Phrase, Piece, list, phrase, violation};

/// The longest entry, key or value.
const MAX_CHARS: usize = 24;

/// In how many runs the same faults have broken a promise, and the steps of the shortest one.
pub fn repeated(broken: u32, runs: u32, steps: &[&str], left_out: bool) -> Phrase {
    let mut text = phrase!(violation::Repeated, broken, runs);
    if broken > 0 && !steps.is_empty() {
        text = text.then(violation::shortest(steps.join("; ")));
    }
    if left_out {
        text = text.then(violation::left_out());
    }
    text
}

pub fn not_repeated(reason: &str) -> Phrase {
    match reason.trim() {
        "" => violation::no_answer().into(),
        reason => violation::not_possible(reason),
    }
}

/// What the clients have seen, as the sentence above the view.
pub fn headline(lost: &LostWrite) -> Phrase {
    let reader = client(lost.reader);
    let writer = client(lost.writer);
    let written = value(&lost.written);
    match &lost.read {
        Some(read) => phrase!(
            violation::ReadOther,
            writer,
            written,
            reader,
            read = value(read)
        ),
        None => phrase!(violation::ReadNothing, writer, written, reader),
    }
}

/// The title of the moments.
pub fn title(of: &Explanation) -> Phrase {
    match &of.lost {
        Some(lost) if lost.is_kept => phrase!(
            violation::WhyMissed,
            reader = client(lost.reader),
            written = value(&lost.written)
        ),
        Some(lost) => violation::how_lost(value(&lost.written)),
        None if of.promise == Promise::Linearizability => violation::no_order().into(),
        None => violation::broken(promises::statement(of.promise)),
    }
}

/// What happened in a moment; `None` if its event has a sentence of its own.
pub fn moment(what: &What) -> Option<Phrase> {
    Some(match what {
        What::Copied { entry, nodes, of } => phrase!(
            violation::Copied,
            entry = named(entry),
            nodes = list(nodes.iter().copied()),
            copies = nodes.len(),
            of
        ),
        What::Confirmed(writer) => violation::confirmed(client(*writer)),
        What::Dropped { node, entry, after } => {
            let entry = named(entry);
            match after {
                Some(Heard::Start) => phrase!(violation::StartedWithout, node, entry),
                Some(Heard::Message { kind, from }) => {
                    let message = code(kind);
                    phrase!(violation::DroppedAfter, node, message, from, entry)
                }
                None => phrase!(violation::Dropped, node, entry),
            }
        }
        What::Led { leaders, without } => led(leaders, without.as_deref().map(named)),
        What::Read {
            client: by,
            value: read,
        } => {
            let client = client(*by);
            let node = by.node;
            match read {
                Some(read) => phrase!(violation::Reads, client, value = value(read), node),
                None => phrase!(violation::FindsNothing, client, node),
            }
        }
        What::Operation(by, operation) => phrase!(
            violation::Asks,
            client = client(*by),
            request = Piece::Code(request(operation))
        ),
        What::Committed { node, entries } => phrase!(violation::Commits, node, entries),
        What::Broke(evidence) => violation::evidence(evidence),
        What::Event => return None,
    })
}

/// The button that goes to the moment that matters most.
pub fn go_to(decisive: Option<&Moment>) -> Phrase {
    match decisive.map(|moment| &moment.what) {
        Some(What::Dropped { node, .. }) => violation::go_to_drop(*node),
        Some(What::Led { leaders, .. }) => match leaders.last() {
            Some((newest, _)) => violation::go_to_leader(*newest),
            None => violation::go_to_break().into(),
        },
        Some(_) => violation::go_to_break().into(),
        None => violation::go_to_first().into(),
    }
}

/// The name of a client, as its messages give it.
fn client(client: Client) -> Piece {
    Piece::Strong(match client.id {
        Some(id) => format!("c{}", id.0),
        None => violation::client_of(client.node).text(),
    })
}

fn named(entry: &str) -> Piece {
    Piece::Strong(readable(entry.as_bytes(), MAX_CHARS))
}

/// Who leads in which terms, and the entry that the newest leader lacks.
fn led(leaders: &[(NodeId, u64)], without: Option<Piece>) -> Phrase {
    let terms: BTreeSet<u64> = leaders.iter().map(|(_, term)| *term).collect();
    match (leaders, without) {
        ([], _) => Phrase::default(),
        ([(node, term)], None) => phrase!(violation::Leads, node, term),
        ([(node, term)], Some(entry)) => phrase!(violation::LeadsWithout, node, term, entry),
        ([(_, term), ..], without) if terms.len() == 1 => {
            let nodes = list(leaders.iter().map(|(node, _)| *node));
            match without {
                None => phrase!(violation::Lead, nodes, term),
                Some(entry) => phrase!(violation::LeadWithout, nodes, term, entry),
            }
        }
        ([(node, term), others @ ..], without) => {
            let count = others.len();
            let others = list(
                others
                    .iter()
                    .map(|(other, of)| phrase!(violation::OtherLeader, node = other, term = of)),
            );
            match without {
                None => phrase!(violation::LeadApart, node, term, others, count),
                Some(entry) => phrase!(
                    violation::LeadApartWithout,
                    node,
                    term,
                    others,
                    entry,
                    count
                ),
            }
        }
    }
}

/// A request and its response, as in the console.
pub(crate) fn request(operation: &ClientOperation) -> String {
    let text = |bytes: &[u8]| beginning(bytes, MAX_CHARS);
    match &*operation.request {
        Request::Put(put) => format!(
            "write {} {}",
            key_label(&put.key, MAX_CHARS),
            text(&put.value)
        ),
        Request::Range(range) => {
            let found = operation
                .kvs()
                .and_then(|kvs| kvs.first())
                .map_or(violation::no_value().to_owned(), |kv| text(&kv.value));
            format!("read {} → {found}", key_label(&range.key, MAX_CHARS))
        }
        Request::Txn(txn) => {
            let compared = txn.compare.first();
            let from = compared.and_then(|compare| match &compare.target_union {
                Some(TargetUnion::Value(value)) => Some(text(value)),
                _ => None,
            });
            let to = txn.success.first().and_then(|first| match &first.request {
                Some(RequestUnion::Put(put)) => Some(text(&put.value)),
                _ => None,
            });
            let key = compared.map(|compare| key_label(&compare.key, MAX_CHARS));
            let words = [Some("cas".to_owned()), key, from, to];
            words.into_iter().flatten().collect::<Vec<_>>().join(" ")
        }
        _ => String::new(),
    }
}

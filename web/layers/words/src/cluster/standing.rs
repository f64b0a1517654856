//! The words of *Where things stand*.

use glassraft_base::NodeId;
use glassraft_explanation::narration::Tally;
use glassraft_explanation::outcome::{Catalogs, Leader, RequestFate, RequestRow, Standing};
use glassraft_run::{Asked, Exchange, Told};
use glassraft_world::SystemKind;

use crate::cluster::captions::keyed_writes;
use crate::shared::known_keys::KnownKeys;
use crate::shared::user_text::beginning;
use crate::texts::{Phrase, list, phrase, standing, told, views};

/// The length of a key's label, which leaves room for the value and the answer.
pub const MAX_KEY_CHARS: usize = 16;

/// The maximum number of characters shown of a value.
const MAX_VALUE_CHARS: usize = 24;

/// Says who leads, and whether the catalogs agree. `nodes` is the size of the cluster.
pub fn cluster(system: SystemKind, nodes: usize, state: &Standing) -> Phrase {
    let mut sentences = Vec::new();
    match &state.leader {
        Leader::Working {
            node,
            term,
            unreached,
            non_members,
        } => {
            sentences.push(leader(system, nodes, *node, *term, unreached, non_members));
            if !non_members.is_empty() {
                sentences.push(phrase!(
                    standing::NonMembers,
                    count = non_members.len(),
                    nodes = list(non_members.iter().copied())
                ));
            }
        }
        Leader::Missing => sentences.push(standing::no_leader(system)),
        Leader::Blocked(reason) => sentences.push(told(reason).into()),
        Leader::Unknown if state.claimants.is_empty() => {
            sentences.push(standing::no_leader(system));
        }
        Leader::Unknown => {}
    }
    sentences.extend(
        state
            .claimants
            .iter()
            .map(|node| phrase!(standing::Claims, system, node)),
    );
    sentences.extend(
        state
            .catalogs
            .iter()
            .map(|compared| catalogs(nodes, compared)),
    );
    sentences
        .into_iter()
        .reduce(Phrase::then)
        .unwrap_or_default()
}

fn leader(
    system: SystemKind,
    nodes: usize,
    node: NodeId,
    term: u64,
    unreached: &[NodeId],
    non_members: &[NodeId],
) -> Phrase {
    if nodes - non_members.len() == 1 {
        phrase!(standing::LeadsAlone, system, node, term)
    } else if unreached.is_empty() && non_members.is_empty() {
        phrase!(standing::ReachesAll, system, node, term)
    } else if unreached.is_empty() {
        phrase!(standing::ReachesMembers, node, term)
    } else {
        phrase!(
            standing::ReachesSome,
            system,
            node,
            term,
            nodes = list(unreached.iter().copied())
        )
    }
}

fn catalogs(all: usize, compared: &Catalogs) -> Phrase {
    match compared {
        Catalogs::Identical(nodes) if nodes.len() == all && all > 2 => standing::all_identical(all),
        Catalogs::Identical(nodes) => standing::identical(list(nodes.iter().copied())),
        Catalogs::Differ { nodes, newest } => phrase!(
            standing::Differ,
            count = nodes.len(),
            nodes = list(nodes.iter().copied()),
            newest
        ),
    }
}

/// What a client has asked of which node.
pub fn request(exchange: &Exchange, known: &KnownKeys) -> Phrase {
    let key = known.label(&exchange.key, MAX_KEY_CHARS);
    let node = exchange.node;
    match &exchange.asked {
        Asked::Write(written) => {
            let write = keyed_writes::in_full(&key, &value(written));
            phrase!(standing::Write, write, node)
        }
        Asked::Read => phrase!(standing::Read, key, node),
        Asked::Delete => phrase!(standing::Deletion, key, node),
    }
}

/// What has become of a request; `None` if its answer says all that is known.
pub fn fate(system: SystemKind, row: &RequestRow) -> Option<Phrase> {
    match &row.exchange.told {
        Told::Refused(error) if row.exchange.asked == Asked::Read => {
            return Some(error.clone().into());
        }
        Told::Refused(error) => return Some(standing::no_effect(error.clone())),
        Told::Value {
            newer: Some((node, _)),
            ..
        } => return Some(standing::stale(*node)),
        _ => {}
    }
    Some(match row.fate? {
        RequestFate::Undecided => standing::undecided().into(),
        RequestFate::Committed => standing::committed().into(),
        RequestFate::Copied(Tally { count, of }) => phrase!(standing::Copied, count, of),
        RequestFate::Replaced => standing::replaced(system),
        RequestFate::Deleted => standing::deleted(system),
        RequestFate::Lost => standing::lost().into(),
    })
}

/// What a client was told, in a word or two.
pub fn answer(exchange: &Exchange) -> String {
    let is_error = exchange
        .failure
        .as_ref()
        .is_some_and(|failure| failure.is_servers_doubt);
    match &exchange.told {
        Told::Waiting => standing::waiting().to_owned(),
        Told::Ok => "OK".to_owned(),
        Told::Value {
            value: Some(read), ..
        } => value(read),
        Told::Value { value: None, .. } => views::no_such_key().to_owned(),
        Told::Refused(_) => standing::error().to_owned(),
        Told::NoAnswer if is_error => standing::error().to_owned(),
        Told::NoAnswer => standing::no_answer().to_owned(),
    }
}

fn value(bytes: &[u8]) -> String {
    if bytes.is_empty() {
        views::empty().to_owned()
    } else {
        beginning(bytes, MAX_VALUE_CHARS)
    }
}

//! The keys of automatic writes, which never replace what a user has written or bring back what a user has deleted.

use std::collections::BTreeMap;

use glassraft_base::etcd_api::Request;
use glassraft_run::Run;
use glassraft_world::{Action, ProgramAction, SystemKind};

use crate::fresh_values::is_automatic;

/// The number of the shelf that holds the first book of a new run.
const FIRST_SHELF: u32 = 4;

/// How many shelves are filled before their books are replaced, so that a class sees both.
const SHELVES: usize = 3;

/// The key of a shelf, in the system's style.
fn shelf(system: SystemKind, number: u32) -> String {
    match system {
        SystemKind::Etcd => format!("/shelf/{number}"),
        SystemKind::Redis => format!("shelf:{number}"),
        SystemKind::ZooKeeper => format!("/shelf-{number}"),
        _ => format!("shelf/{number}"),
    }
}

/// What the clients of a run have done with a key.
#[derive(Clone, Copy, PartialEq)]
enum Use {
    /// Clients have only put books under the key, most recently in the action with this number.
    Automatic(usize),
    Own,
}

/// The shelves that automatic writes may use, without end, each with the number of the action that last wrote it.
fn free_shelves(run: &Run) -> impl Iterator<Item = (String, Option<usize>)> {
    let mut uses = BTreeMap::new();
    for (number, recorded) in run.recording().actions.iter().enumerate() {
        if let Some((key, value)) = change_of(&recorded.action) {
            let is_free = value.is_some_and(is_automatic) && uses.get(key) != Some(&Use::Own);
            uses.insert(
                key,
                if is_free {
                    Use::Automatic(number)
                } else {
                    Use::Own
                },
            );
        }
    }
    let all = (FIRST_SHELF..).map(|number| shelf(run.setup().system, number));
    all.filter_map(move |key| {
        // A transaction or a backup can have filled a shelf, too.
        let held = Vec::from_iter(
            run.frame()
                .nodes
                .iter()
                .filter_map(|node| node.held(key.as_bytes())),
        );
        match uses.get(key.as_bytes()) {
            None if held.is_empty() => Some((key, None)),
            Some(Use::Automatic(number)) if held.iter().all(|value| is_automatic(value)) => {
                Some((key, Some(*number)))
            }
            _ => None,
        }
    })
}

/// The first shelf that a user has left alone.
#[must_use]
pub fn first_shelf(run: &Run) -> String {
    free_shelves(run).next().unwrap_or_default().0
}

/// The key for the next automatic write: an empty shelf until three are filled, and from then on the shelf whose book is
/// oldest. Keys for which `is_typed` holds are skipped.
#[must_use]
pub fn next_shelf(run: &Run, is_typed: impl Fn(&str) -> bool) -> String {
    let shelves = free_shelves(run)
        .filter(|(key, _)| !is_typed(key))
        .take(SHELVES);
    shelves
        .min_by_key(|(_, written)| *written)
        .unwrap_or_default()
        .0
}

/// The key that an action writes, with its value, or that it deletes.
fn change_of(action: &Action) -> Option<(&[u8], Option<&[u8]>)> {
    match action {
        Action::WithToken { action, .. } | Action::External { action, .. } => change_of(action),
        Action::Request {
            request: Request::Put(put),
            ..
        } => Some((&put.key, Some(&put.value))),
        Action::Request {
            request: Request::DeleteRange(delete),
            ..
        } => Some((&delete.key, None)),
        Action::StartProgram { words, .. }
        | Action::Program {
            input: ProgramAction::Line(words),
            ..
        } => {
            let changes = |word: &str| {
                ["put", "set", "create", "del", "delete"]
                    .iter()
                    .any(|verb| word.eq_ignore_ascii_case(verb))
            };
            let mut operands = words
                .iter()
                .skip_while(|word| !changes(word))
                .skip(1)
                .filter(|word| *word != "--")
                .map(String::as_bytes);
            Some((operands.next()?, operands.next()))
        }
        _ => None,
    }
}

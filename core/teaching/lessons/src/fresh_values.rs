//! The values of automatic writes.
//!
//! If two writes had the same value, a lost one would seem to survive in the other. Logs and catalogs forget what was
//! overwritten or compacted, and do not have a request that is still on its way, so the run's actions decide what is used.

use std::collections::BTreeSet;

use glassraft_base::etcd_api::{Request, RequestUnion, TxnRequest};
use glassraft_run::Run;
use glassraft_world::{Action, ProgramAction};

/// Short titles with different initials, which stay distinct when a narrow cell cuts them short.
const BOOKS: [&str; 12] = [
    "dune", "emma", "solaris", "walden", "ubik", "kim", "heidi", "faust", "momo", "iliad", "nana",
    "bambi",
];

/// The variants of a task rotate this many of the first books.
const ROTATED: usize = 4;

/// The values that no client of this run has tried to write, without end: the titles of books, and then *dune2*,
/// *emma2* and so on.
pub fn fresh_values(run: &Run) -> impl Iterator<Item = String> + use<> {
    let actions = run.recording().actions.iter();
    let asked = actions.flat_map(|recorded| values_of(&recorded.action));
    // A task that begins with one book asks for the next.
    let mut books = BOOKS;
    let place = |value: &[u8]| {
        BOOKS[..ROTATED]
            .iter()
            .position(|book| book.as_bytes() == value)
    };
    books[..ROTATED].rotate_left(asked.clone().find_map(place).unwrap_or(0));
    // A cluster that was restored from a backup has values that no action has written.
    let nodes = run.frame().nodes.iter();
    let stored = nodes.flat_map(|node| node.keyspace.iter().map(|(_, held)| &held.kv.value[..]));
    let used: BTreeSet<Vec<u8>> = asked
        .chain(stored)
        .filter(|value| BOOKS.iter().any(|book| value.starts_with(book.as_bytes())))
        .map(<[u8]>::to_vec)
        .collect();
    let sequels = (2..u64::MAX).flat_map(|number| BOOKS.map(|book| format!("{book}{number}")));
    let all = books.into_iter().map(str::to_owned).chain(sequels);
    all.filter(move |value| !used.contains(value.as_bytes()))
}

/// Whether an automatic write could have this value.
pub(crate) fn is_automatic(value: &[u8]) -> bool {
    let mut numbers = BOOKS
        .iter()
        .filter_map(|book| value.strip_prefix(book.as_bytes()));
    numbers.any(|number| number.iter().all(u8::is_ascii_digit))
}

/// What an action may write. Each client program has its own syntax, so all of its words count.
fn values_of(action: &Action) -> Vec<&[u8]> {
    match action {
        Action::WithToken { action, .. } | Action::External { action, .. } => values_of(action),
        Action::Request { request, .. } => match request {
            Request::Put(put) => vec![&put.value[..]],
            Request::Txn(txn) => values_in(txn),
            _ => Vec::new(),
        },
        Action::StartProgram { words, .. }
        | Action::Program {
            input: ProgramAction::Line(words),
            ..
        } => words.iter().map(String::as_bytes).collect(),
        _ => Vec::new(),
    }
}

fn values_in(txn: &TxnRequest) -> Vec<&[u8]> {
    let operations = txn.success.iter().chain(&txn.failure);
    operations
        .flat_map(|operation| match &operation.request {
            Some(RequestUnion::Put(put)) => vec![&put.value[..]],
            Some(RequestUnion::Txn(nested)) => values_in(nested),
            _ => Vec::new(),
        })
        .collect()
}

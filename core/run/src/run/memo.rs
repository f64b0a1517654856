//! What a console remembers about a run, by [`Action::Memo`](glassraft_world::Action::Memo).

use std::collections::BTreeMap;
use std::rc::Rc;

use glassraft_world::{ActionError, ensure_valid};

/// The maximum number of memos in a run.
const MAX_MEMOS: usize = 1_000;

/// The values of a run's memos by their keys.
pub type Memos = BTreeMap<String, Rc<str>>;

/// Checks whether there is room for a memo with this key.
pub(super) fn check(memos: &Memos, key: &str) -> Result<(), ActionError> {
    let fits = memos.len() < MAX_MEMOS || memos.contains_key(key);
    ensure_valid(
        fits,
        "the number of addresses, names and directories",
        "at most 1000",
    )
}

/// Sets a memo, or deletes it if there is no value.
pub(super) fn set(
    memos: &mut Memos,
    key: String,
    value: Option<String>,
) -> Result<(), ActionError> {
    check(memos, &key)?;
    match value {
        Some(text) => memos.insert(key, text.into()),
        None => memos.remove(&key),
    };
    Ok(())
}

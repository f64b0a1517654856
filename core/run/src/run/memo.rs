//! What a console remembers about a run, such as the node that an address stands for.
//!
//! A memo is recorded as an action, so links, branches and undo keep it in step with the cluster. It never reaches the
//! world and has no event, so it changes no trace.

use std::collections::BTreeMap;
use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_world::{Action, ActionError, ensure_valid};

/// The first word of the [`Action::StartProgram`] that records a memo.
const NAME: &str = "memo";

/// The maximum number of memos in a run.
const MAX_MEMOS: usize = 1_000;

/// The values of a run's memos by their keys.
pub type Memos = BTreeMap<String, Rc<str>>;

/// A change of one memo.
#[derive(Clone, Copy, Debug)]
pub struct Memo<'a> {
    /// What the memo is about. Only the console interprets it.
    pub key: &'a str,
    /// The new value; `None` deletes the memo.
    pub value: Option<&'a str>,
}

impl<'a> Memo<'a> {
    /// The action that records the change.
    #[must_use]
    pub fn action(self) -> Action {
        let words = [NAME, self.key].into_iter().chain(self.value);
        Action::StartProgram {
            node: const { NodeId::new(1).expect("numbers start at 1") },
            words: words.map(str::to_owned).collect(),
        }
    }

    /// The change of a memo that an action records, if any.
    #[must_use]
    pub fn of(action: &'a Action) -> Option<Self> {
        let Action::StartProgram { words, .. } = action else {
            return None;
        };
        match &words[..] {
            [name, key, value @ ..] if name == NAME && value.len() <= 1 => Some(Self {
                key,
                value: value.first().map(String::as_str),
            }),
            _ => None,
        }
    }

    pub(super) fn check(self, memos: &Memos) -> Result<(), ActionError> {
        let fits = memos.len() < MAX_MEMOS || memos.contains_key(self.key);
        ensure_valid(
            fits,
            "the number of addresses, names and directories",
            "at most 1000",
        )
    }

    pub(super) fn apply(self, memos: &mut Memos) -> Result<(), ActionError> {
        self.check(memos)?;
        match self.value {
            Some(value) => memos.insert(self.key.to_owned(), value.into()),
            None => memos.remove(self.key),
        };
        Ok(())
    }
}

//! A command that is being executed, as its function sees it.

use bytes::Bytes;

use crate::data::{self, WrongType};
use crate::effects::Effects;
use crate::reply::Reply;
use crate::server::state::Server;
use glassraft_base::RequestId;

/// A command that is being executed.
pub(in crate::server) struct Call<'a> {
    pub(in crate::server) server: &'a mut Server,
    pub(in crate::server) session: RequestId,
    /// The name and the arguments.
    pub(in crate::server) arguments: &'a [Bytes],
    pub(in crate::server) now_ms: u64,
    pub(in crate::server) effects: &'a mut Effects,
    /// Whether the reply may come later, which it may not inside a transaction.
    pub(in crate::server) may_wait: bool,
}

/// What a command answers; `None` if it waits for something. The error is a reply, too.
pub(super) type CommandResult = Result<Option<Reply>, Reply>;

impl Call<'_> {
    /// The name of the command in lower case.
    pub(super) fn name(&self) -> String {
        let name = self.arguments.first().map_or(&[][..], |name| name);
        String::from_utf8_lossy(name).to_lowercase()
    }

    /// Records that the command has changed the data, in the words that replicas repeat.
    pub(super) fn changed(&mut self, words: impl IntoIterator<Item = Bytes>) {
        let words: Vec<Bytes> = words.into_iter().collect();
        if self.server.is_replica() {
            self.server.report_write(&words, None, self.effects);
        } else {
            self.server.record(words, Some(self.session), self.effects);
        }
    }

    /// Like [`Self::changed`], in the words of the client.
    pub(super) fn changed_as_typed(&mut self) {
        self.changed(self.arguments.to_vec());
    }

    pub(super) fn notify(&mut self, event: &str, key: &Bytes) {
        self.server.notify(event, key, self.effects);
    }

    /// Records the command as typed, and publishes what it has done to a collection, which is deleted with its
    /// last element.
    pub(super) fn edited(&mut self, event: &str, key: &Bytes) {
        self.changed_as_typed();
        self.notify_edited(event, key);
    }

    /// Publishes what was done to a collection.
    pub(super) fn notify_edited(&mut self, event: &str, key: &Bytes) {
        self.notify(event, key);
        if self.server.data.stored(key, self.now_ms).is_none() {
            self.notify("del", key);
        }
    }

    /// An argument that is a number.
    pub(super) fn integer(&self, place: usize) -> Result<i64, Reply> {
        let text = &self.arguments[place];
        data::parse(text).ok_or_else(not_an_integer)
    }

    /// An argument that may have decimals.
    pub(super) fn float(&self, place: usize) -> Result<f64, Reply> {
        let number = data::parse_float(&self.arguments[place]);
        number.ok_or_else(|| Reply::error("value is not a valid float"))
    }

    /// An argument that says how many elements are wanted; `None` if it is not there.
    pub(super) fn count(&self, place: usize) -> Result<Option<usize>, Reply> {
        let Some(text) = self.arguments.get(place) else {
            return Ok(None);
        };
        let count = data::parse(text).and_then(|count| usize::try_from(count).ok());
        let problem = || Reply::error("value is out of range, must be positive");
        count.map(Some).ok_or_else(problem)
    }

    /// Whether an argument is this word, in upper or lower case.
    pub(super) fn is(&self, place: usize, word: &str) -> bool {
        let argument = self.arguments.get(place);
        argument.is_some_and(|argument| argument.eq_ignore_ascii_case(word.as_bytes()))
    }
}

impl From<WrongType> for Reply {
    fn from(WrongType: WrongType) -> Self {
        let text = "WRONGTYPE Operation against a key holding the wrong kind of value";
        Self::Error(text.to_owned())
    }
}

/// The reply to options that a command does not have.
pub(super) fn syntax_error() -> Reply {
    Reply::error("syntax error")
}

pub(super) fn not_an_integer() -> Reply {
    Reply::error("value is not an integer or out of range")
}

/// The reply to a command with too few or too many arguments. The name of a subcommand has the form `config|get`.
pub(super) fn wrong_arity(name: &str) -> Reply {
    Reply::error(format!("wrong number of arguments for '{name}' command"))
}

/// The reply to an unknown subcommand.
pub(super) fn unknown_subcommand(call: &Call<'_>) -> Reply {
    let name = call.name().to_uppercase();
    let action = &call.arguments[1];
    let action = String::from_utf8_lossy(action);
    Reply::error(format!("unknown subcommand '{action}'. Try {name} HELP."))
}

/// A list of strings.
pub(super) fn bulks<'a>(items: impl IntoIterator<Item = &'a Bytes>) -> Reply {
    let items = items.into_iter();
    Reply::Array(items.map(|item| Reply::Bulk(item.clone())).collect())
}

/// A word of a command.
pub(super) fn word(text: impl AsRef<str>) -> Bytes {
    Bytes::copy_from_slice(text.as_ref().as_bytes())
}

/// A reply that comes at once.
pub(super) fn now(reply: Reply) -> CommandResult {
    Ok(Some(reply))
}

//! `SCAN` and its relatives. They reply with everything at once, and with the cursor of a finished scan.

use bytes::Bytes;

use crate::data::{parse, score_text};
use crate::reply::Reply;
use crate::server::session;

use super::call::{Call, CommandResult, bulks, now, syntax_error, word};
use super::sets::listed;

/// The options behind the cursor.
#[derive(Default)]
struct Options {
    pattern: Option<Bytes>,
    /// The type of the wanted keys.
    kind: Option<String>,
}

impl Options {
    fn parse(call: &Call<'_>, cursor: usize) -> Result<Self, Reply> {
        let number = parse(&call.arguments[cursor]).filter(|number| *number >= 0);
        number.ok_or_else(|| Reply::error("invalid cursor"))?;
        let mut options = Self::default();
        for place in (cursor + 1..call.arguments.len()).step_by(2) {
            let Some(value) = call.arguments.get(place + 1) else {
                return Err(syntax_error());
            };
            if call.is(place, "MATCH") {
                options.pattern = Some(value.clone());
            } else if call.is(place, "TYPE") && cursor == 1 {
                options.kind = Some(String::from_utf8_lossy(value).to_lowercase());
            } else if !call.is(place, "COUNT") || call.integer(place + 1)? < 1 {
                return Err(syntax_error());
            }
        }
        Ok(options)
    }

    fn wants(&self, name: &[u8]) -> bool {
        let pattern = self.pattern.as_ref();
        pattern.is_none_or(|pattern| session::matches(pattern, name))
    }
}

fn finished<'a>(found: impl IntoIterator<Item = &'a Bytes>) -> CommandResult {
    now(Reply::Array(vec![Reply::text("0"), bulks(found)]))
}

pub(super) fn scan(call: &mut Call<'_>) -> CommandResult {
    let options = Options::parse(call, 1)?;
    let keys = call
        .server
        .data
        .all_stored(call.now_ms)
        .filter(|(key, entry)| {
            let kind = options.kind.as_ref();
            options.wants(key) && kind.is_none_or(|kind| kind == entry.value.kind())
        });
    finished(keys.map(|(key, _)| key))
}

pub(super) fn hscan(call: &mut Call<'_>) -> CommandResult {
    let options = Options::parse(call, 2)?;
    let fields = call.server.data.hash(&call.arguments[1], call.now_ms)?;
    let wanted = fields.iter().filter(|(name, _)| options.wants(name));
    finished(wanted.flat_map(|(name, value)| [name, value]))
}

pub(super) fn sscan(call: &mut Call<'_>) -> CommandResult {
    let options = Options::parse(call, 2)?;
    let members = call.server.data.members(&call.arguments[1], call.now_ms)?;
    let mut members = listed(&members);
    members.retain(|member| options.wants(member));
    finished(&members)
}

pub(super) fn zscan(call: &mut Call<'_>) -> CommandResult {
    let options = Options::parse(call, 2)?;
    let members = call.server.data.scores(&call.arguments[1], call.now_ms)?;
    let wanted = members.iter().filter(|(member, _)| options.wants(member));
    let words = wanted.flat_map(|(member, score)| [member.clone(), word(score_text(*score))]);
    finished(&words.collect::<Vec<_>>())
}

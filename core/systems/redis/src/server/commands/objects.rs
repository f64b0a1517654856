//! `OBJECT`: how Redis would keep a value in memory.

use bytes::Bytes;

use crate::data::{Data, parse};
use crate::reply::Reply;

use super::call::{Call, CommandResult, now, unknown_subcommand, wrong_arity};

/// The longest string that is kept together with its header.
const MAX_EMBEDDED_BYTES: usize = 44;

/// The limits up to which a collection is one compact block.
const MAX_COMPACT: usize = 128;
const MAX_COMPACT_BYTES: usize = 64;

/// The maximum size of a set of numbers that is stored as a sorted array.
const MAX_NUMBERS: usize = 512;

/// All small numbers share one object each, whose references are not counted.
const SHARED_NUMBERS: std::ops::Range<i64> = 0..10_000;

pub(super) fn object(call: &mut Call<'_>) -> CommandResult {
    let action = String::from_utf8_lossy(&call.arguments[1]).to_lowercase();
    if !["encoding", "refcount", "idletime", "freq"].contains(&&*action) {
        return Err(unknown_subcommand(call));
    }
    let [_, _, key] = call.arguments else {
        return Err(wrong_arity(&format!("object|{action}")));
    };
    let Some(entry) = call.server.data.stored(key, call.now_ms) else {
        return now(Reply::Nil);
    };
    match &*action {
        "encoding" => now(Reply::text(encoding(&entry.value))),
        "refcount" => now(Reply::Integer(match &entry.value {
            Data::String(text) if is_shared(text) => i32::MAX.into(),
            _ => 1,
        })),
        _ => Err(Reply::error(format!(
            "the simulation has no OBJECT {}",
            action.to_uppercase()
        ))),
    }
}

fn is_shared(text: &[u8]) -> bool {
    parse(text).is_some_and(|number| SHARED_NUMBERS.contains(&number))
}

fn encoding(value: &Data) -> &'static str {
    let is_short = |item: &Bytes| item.len() <= MAX_COMPACT_BYTES;
    match value {
        Data::String(text) if parse(text).is_some() => "int",
        Data::String(text) if text.len() <= MAX_EMBEDDED_BYTES => "embstr",
        Data::String(_) => "raw",
        Data::List(_) => "quicklist",
        Data::Hash(fields) => {
            let mut words = fields.iter().flat_map(|(name, text)| [name, text]);
            if fields.len() <= MAX_COMPACT && words.all(is_short) {
                "listpack"
            } else {
                "hashtable"
            }
        }
        Data::Set(members) => {
            let mut numbers = members.names().map(|member| parse(member));
            if members.len() <= MAX_NUMBERS && numbers.all(|number| number.is_some()) {
                "intset"
            } else {
                "hashtable"
            }
        }
        Data::SortedSet(members) => {
            let mut names = members.names();
            if members.len() <= MAX_COMPACT && names.all(is_short) {
                "listpack"
            } else {
                "skiplist"
            }
        }
    }
}

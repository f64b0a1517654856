//! Reads values of EDN, and refuses those that are nested too deeply.

use anyhow::ensure;
use clojure_reader::edn::{self, Edn};
use clojure_reader::error::Error;

/// The maximum depth of nested collections and tags.
const MAX_DEPTH: usize = 100;

/// Reads the first value of a text, and returns it with the rest. The inner error means that the text is not EDN.
///
/// # Errors
/// The value is nested too deeply. The parser takes quadratic time for nested maps, so brackets are counted beforehand.
/// Tags nest without brackets, and copying or printing too many of them would exhaust the stack.
pub(super) fn read_value(text: &str) -> anyhow::Result<Result<(Edn<'_>, &str), Error>> {
    let too_deep = || format!("a value is nested more than {MAX_DEPTH} levels deep");
    ensure!(!opens_too_many_brackets(text), too_deep());
    let read = edn::read(text);
    ensure!(
        !read
            .as_ref()
            .is_ok_and(|(value, _)| is_deeper(value, MAX_DEPTH)),
        too_deep()
    );
    Ok(read)
}

/// Whether the first collection of a text nests too many brackets. Those in strings, characters and comments do not count.
fn opens_too_many_brackets(text: &str) -> bool {
    let mut bytes = text.bytes();
    let mut depth = 0;
    let mut is_in_string = false;
    while let Some(byte) = bytes.next() {
        match byte {
            b'\\' => _ = bytes.next(),
            b'"' => is_in_string = !is_in_string,
            _ if is_in_string => {}
            b';' => _ = bytes.find(|next| *next == b'\n'),
            b'[' | b'(' | b'{' if depth == MAX_DEPTH => return true,
            b'[' | b'(' | b'{' => depth += 1,
            b']' | b')' | b'}' if depth <= 1 => break,
            b']' | b')' | b'}' => depth -= 1,
            _ => {}
        }
    }
    false
}

fn is_deeper(value: &Edn<'_>, levels: usize) -> bool {
    let exceeds = |inner: &Edn<'_>| levels == 0 || is_deeper(inner, levels - 1);
    match value {
        Edn::Vector(items) | Edn::List(items) => items.iter().any(exceeds),
        Edn::Set(items) => items.iter().any(exceeds),
        Edn::Map(fields) => fields.keys().chain(fields.values()).any(exceeds),
        Edn::Tagged(_, inner) => exceeds(inner),
        _ => false,
    }
}

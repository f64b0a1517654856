//! Values as bytes, in the format of postcard (<https://postcard.jamesmunns.com/wire-format>).

use serde::{Deserialize, Serialize};

/// Appends a value to bytes.
pub(super) fn put(bytes: &mut Vec<u8>, value: &impl Serialize) {
    let value = postcard::to_vec(value).expect("all lengths are known");
    bytes.extend(value);
}

/// Takes a value from the front; `None` if the bytes are not one.
pub(super) fn take<'a, T: Deserialize<'a>>(rest: &mut &'a [u8]) -> Option<T> {
    let (value, left) = postcard::take_from_bytes(rest).ok()?;
    *rest = left;
    Some(value)
}

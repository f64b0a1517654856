//! Tells a trace from the other files that the app opens.

use miniz_oxide::inflate::decompress_to_vec_with_limit;
use serde_json::Value;

/// How much of a compressed file is unpacked to find its first line.
const MAX_START_BYTES: usize = 4_096;

/// Whether a file that begins with these bytes is compressed with gzip.
#[must_use]
pub fn is_gzip(start: &[u8]) -> bool {
    start.starts_with(b"\x1f\x8b")
}

/// Whether a file that begins with these bytes is meant to be a trace, plain or compressed.
///
/// [`glassraft_diagnosis::is_trace`] would bring the checker's parser into the first load, whereas this needs only
/// libraries that the app already has.
#[must_use]
pub fn is_trace(start: &[u8]) -> bool {
    let unpacked = unpacked_start(start);
    let text = String::from_utf8_lossy(unpacked.as_deref().unwrap_or(start));
    let mut lines = text.trim_start_matches('\u{feff}').trim_start().lines();
    let first = serde_json::from_str::<Value>(lines.next().unwrap_or_default());
    first.is_ok_and(|event| event["ev"].is_string())
}

/// The beginning of the content, if the file's header has no optional field other than the name (RFC 1952).
fn unpacked_start(start: &[u8]) -> Option<Vec<u8>> {
    const NAMED: u8 = 8;
    let body = start.get(10..)?;
    if !is_gzip(start) {
        return None;
    }
    let deflated = if start[3] & NAMED == 0 {
        body
    } else {
        body.splitn(2, |byte| *byte == 0).nth(1)?
    };
    Some(decompress_to_vec_with_limit(deflated, MAX_START_BYTES).unwrap_or_else(|cut| cut.output))
}

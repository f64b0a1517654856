//! Decodes text whose encoding is not declared.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8};

/// The encoding with a label such as `gbk`.
pub(crate) fn named(label: &str) -> Result<&'static Encoding, String> {
    Encoding::for_label_no_replacement(label.as_bytes()).ok_or_else(|| {
        format!("`{label}' is not a known encoding; try utf-8, windows-1252, gbk or shift_jis")
    })
}

/// The text, and the name of its encoding if that was guessed.
///
/// A chosen encoding does not apply to Unicode, because a folder can hold files of both kinds.
pub(crate) fn decode(
    bytes: &[u8],
    chosen: Option<&'static Encoding>,
) -> (String, Option<&'static str>) {
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    let guess = detector.guess(None, Utf8Detection::Allow);
    let legacy = chosen.filter(|_| guess != UTF_8);
    // A byte-order mark overrides the encoding.
    let (text, used, _) = legacy.unwrap_or(guess).decode(bytes);
    let is_guessed = chosen.is_none() && used == guess && used != UTF_8;
    (text.into_owned(), is_guessed.then(|| used.name()))
}

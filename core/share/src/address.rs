//! Addresses as they come out of chats, wikis and mail.

use percent_encoding::percent_decode_str;

/// The beginning of the parameter that holds a table of logs.
pub(super) const LOGS: &str = "logs=";

/// How often a link can have been encoded: by a platform, and again by a mail filter.
const MAX_ENCODINGS: usize = 2;

/// A text without what chats, mail filters and editors add to a link within it.
pub fn unescaped(text: &str) -> String {
    // Editors add the last three of these, so that a long word can be broken.
    const ENTITIES: [(&str, &str); 10] = [
        ("&amp;", "&"),
        ("&#38;", "&"),
        ("&#038;", "&"),
        ("&#x26;", "&"),
        ("&gt;", ">"),
        ("&quot;", "\""),
        ("&#61;", "="),
        ("<wbr>", ""),
        ("\u{200b}", ""),
        ("\u{ad}", ""),
    ];
    let mut plain = text.to_owned();
    for _ in 0..MAX_ENCODINGS {
        plain = percent_decode_str(&plain).decode_utf8_lossy().into_owned();
    }
    for (entity, sign) in ENTITIES.repeat(MAX_ENCODINGS) {
        plain = plain.replace(entity, sign);
    }
    plain
}

/// The parameters in the fragment of an address, without the end of a sentence that follows it.
pub(super) fn parameters(address: &str) -> Vec<String> {
    let plain = unescaped(address);
    let fragment = plain.rsplit('#').next().unwrap_or_default();
    // No link ends with any other sign, except that a table can end with an unknown log or a bracket.
    let last = fragment.rsplit('&').next().unwrap_or_default();
    let signs = if last.starts_with(LOGS) {
        "-_=?]|"
    } else {
        "-_="
    };
    let is_added = |sign: char| !sign.is_alphanumeric() && !signs.contains(sign);
    let mut kept = fragment.trim_end_matches(is_added);
    // A bracket that the table has opened is its own, too.
    while last.starts_with(LOGS)
        && fragment[kept.len()..].starts_with([')', '}'])
        && kept.matches(['(', '{']).count() > kept.matches([')', '}']).count()
    {
        kept = &fragment[..=kept.len()];
    }
    let all = kept.split('&');
    all.map(str::to_owned).collect()
}

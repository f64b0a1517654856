//! Finds links in a text: bare, in addresses, in HTML, or inside the address of a mail filter.

use std::ops::Range;

use glassraft_lessons::task::TaskSource;
use glassraft_share::Start;
use glassraft_share::link::{self, LinkError};

/// The parameters that make a fragment a link, in the order in which a link has them.
pub(super) const KEYS: [&str; 5] = ["hand-in=", "assignment=", "task=", "run=", "modified-raft="];

/// The parameters that can follow.
const DETAILS: [&str; 4] = ["system=", "nodes=", "seed=", "at="];

/// What JSON and Markdown make of the characters of a link.
const ESCAPES: [(&str, &str); 3] = [("\\u0026", "&"), ("\\u003d", "="), ("\\", "")];

/// The maximum number of links of one student. Later ones are left out.
const MAX_LINKS: usize = 200;

/// What people put between a name and a link.
const SEPARATORS: &str = ",;:|-–—→：，、";

/// The fragments of the links in a text.
pub(super) fn find(text: &str) -> Vec<String> {
    if !text.contains(['=', '%', '&']) {
        return Vec::new();
    }
    let unescape = |plain: String, (escape, sign): &(&str, &str)| plain.replace(escape, sign);
    let plain = ESCAPES.iter().fold(link::unescaped(text), unescape);
    let words =
        plain.split(|sign: char| !sign.is_ascii_alphanumeric() && !"-_.=&#?".contains(sign));
    let parts = words.flat_map(|word| word.split('#').enumerate());
    distinct(parts.filter_map(|(index, part)| fragment(part, index > 0)))
}

/// Leaves out each link that is only the beginning of another, because platforms shorten the text of a long address.
pub(super) fn distinct(found: impl IntoIterator<Item = String>) -> Vec<String> {
    let mut links: Vec<String> = Vec::new();
    for link in found {
        if links.len() < MAX_LINKS && !links.iter().any(|known| known.starts_with(&link)) {
            links.retain(|known| !link.starts_with(known));
            links.push(link);
        }
    }
    links
}

/// The known parameters in their usual order. Unless they follow a `#`, a value must show that they are not just prose.
fn fragment(word: &str, follows_hash: bool) -> Option<String> {
    if !word.contains('=') {
        return None;
    }
    let parameter = |key: &&str| {
        let whole = word.split(['&', '?']).find(|it| it.starts_with(key))?;
        // A value has at most one dot, so a second one belongs to the sentence or to an ellipsis.
        let end = whole
            .match_indices('.')
            .nth(1)
            .map_or(whole.len(), |(at, _)| at);
        Some(whole[..end].trim_end_matches('.'))
    };
    let mut known: Vec<&str> = KEYS.iter().filter_map(parameter).collect();
    let is_link = known
        .iter()
        .any(|it| follows_hash || is_packed(it) || is_intact(it));
    known.extend(DETAILS.iter().filter_map(parameter));
    is_link.then(|| known.join("&"))
}

/// Whether a parameter has a version number, followed by at least a checksum.
fn is_packed(parameter: &str) -> bool {
    const CHECKSUM_CHARS: usize = 6;
    let parts = parameter
        .split_once('=')
        .and_then(|(_, value)| value.split_once('.'));
    parts.is_some_and(|(version, rest)| {
        version.parse::<u8>().is_ok() && rest.len() >= CHECKSUM_CHARS
    })
}

/// Whether a parameter names a built-in task or has the right checksum.
pub(super) fn is_intact(parameter: &str) -> bool {
    match parameter.split_once('=') {
        Some(("run" | "modified-raft", _)) => {
            matches!(
                link::decode(parameter, Start::default()),
                Ok(_) | Err(LinkError::Content(_))
            )
        }
        Some(("task", name)) if !name.contains('.') => TaskSource::built_in(name).is_some(),
        Some((_, packed)) => link::decode_text(packed).is_ok(),
        None => false,
    }
}

/// Whether a link contains a student's work, unlike the one that the teacher hands out.
pub(super) fn has_work(link: &str) -> bool {
    !link
        .split('&')
        .all(|it| it.starts_with("task=") || it.starts_with("assignment="))
}

/// The stretches of a text that consist of the characters of an address.
pub(super) fn words(text: &str) -> Vec<Range<usize>> {
    let mut found: Vec<Range<usize>> = Vec::new();
    for (at, byte) in text.bytes().enumerate() {
        let is_inside = byte.is_ascii_alphanumeric()
            || b"-_.=&#?%/:+~\\".contains(&byte)
            || byte == b';' && text[..at].ends_with("&amp");
        match found.last_mut() {
            _ if !is_inside => {}
            Some(last) if last.end == at => last.end += 1,
            _ => found.push(at..at + 1),
        }
    }
    found
}

/// The text before the first address, and the text after the last, without the brackets around them.
pub(super) fn around(text: &str) -> (&str, &str) {
    let is_address = |word: &str| word.contains("://") || !find(word).is_empty();
    let mut addresses = words(text)
        .into_iter()
        .filter(|it| is_address(&text[it.clone()]));
    let Some(first) = addresses.next() else {
        return (text, "");
    };
    let end = addresses.next_back().map_or(first.end, |last| last.end);
    // A colon can join a name to the address, as in `Ada:https://…`.
    let word = &text[first.clone()];
    let head = word.split("://").next().unwrap_or(word);
    let start = first.start + head.rfind(':').map_or(0, |colon| colon + 1);
    let before = text[..start].trim_end_matches(['<', '(', '[', '"', '`', '（']);
    let after = text[end..].trim_start_matches(['>', ')', ']', '"', '`', '）', '.', '。', '…']);
    (before.trim(), after.trim())
}

/// The name that stands before the addresses in a text, or otherwise after them.
pub(super) fn name_beside(text: &str) -> &str {
    let is_separator = |sign: char| sign.is_whitespace() || SEPARATORS.contains(sign);
    let (before, after) = around(text);
    match before.trim_end_matches(is_separator) {
        "" => after.trim_matches(is_separator),
        name => name,
    }
}

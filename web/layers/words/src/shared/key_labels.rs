//! Labels that tell keys apart, however much they are shortened.
//!
//! A key is shown whole if it fits. Otherwise its label has a part of it and a checksum of all of it, as in `…/profile~k3x9`.
//! That needs no knowledge of the other keys, so it costs the same in a catalog of any size. The pictures, in which room is
//! scarcest, do without checksums where they can (`known_keys.rs`).

use std::fmt::Write as _;

use glassraft_base::etcd_api::lock_name;
use glassraft_base::{cut, shorten};
use glassraft_world::raft_log::{Command, Effect};

use crate::shared::user_text::{last_chars, readable};

const CHECKSUM_DIGITS: u32 = 4;

/// The length of the ellipsis, the tilde and the checksum.
const OVERHEAD_CHARS: usize = CHECKSUM_DIGITS as usize + 2;

/// The length up to which a checksum would save too little room.
pub(super) const CHECKSUM_LABEL_CHARS: usize = OVERHEAD_CHARS + 2;

/// A prime below 36⁴, chosen so that keys which differ only within five adjacent decimal digits never have the same checksum.
pub(super) const MODULUS: u64 = 1_679_599;

/// How the app's own keys begin in each system, with an abbreviation. No other key gets that in a log, so `…/4` needs no checksum.
const SHELVES: [(&str, &str); 4] = [
    ("/shelf/", "…/"),
    ("shelf:", "…:"),
    ("/shelf-", "…-"),
    ("shelf/", "…f/"),
];

/// A key in about `max_chars` characters.
pub fn key_label(key: &[u8], max_chars: usize) -> String {
    if key.len() > max_chars
        && let Some(label) = shelf_label(key)
    {
        return label;
    }
    let room = max_chars.max(CHECKSUM_LABEL_CHARS);
    let whole = excerpt(key, room);
    // A key with an ellipsis of its own gets a checksum too, or it could pass for the label of another.
    if whole.contains('…') {
        excerpt(key, room - OVERHEAD_CHARS) + &key_checksum(key)
    } else {
        whole
    }
}

/// The command of another system than etcd. Its key gets up to `max_chars`, and the further arguments get what remains.
pub(crate) fn command_label(command: &Command, max_chars: usize) -> String {
    let Some(key) = command.key() else {
        return readable(command.verb().as_bytes(), max_chars);
    };
    let rest = command.after_key();
    let start = format!(
        "{} {}",
        command.verb(),
        key_label(key.as_bytes(), max_chars)
    );
    let room = max_chars
        .saturating_sub(start.chars().count())
        .max(CHECKSUM_LABEL_CHARS);
    let label = start + &readable(shorten(rest, room).as_bytes(), room + 1);
    // Unless they are a value, the lost arguments may be further keys.
    let has_value = matches!(command.effect(), Effect::Write | Effect::MadeUpWrite { .. });
    if !has_value && cut(rest, room).is_some() {
        label + &key_checksum(rest.as_bytes())
    } else {
        label
    }
}

/// The checksum with which the label of a shortened key ends, such as `~k3x9`.
pub fn key_checksum(key: &[u8]) -> String {
    suffix(checksum(key))
}

pub(super) fn checksum(key: &[u8]) -> u64 {
    key.chunks(4).fold(1, |sum, chunk| {
        chunk
            .iter()
            .fold(sum, |number, byte| (number << 8) | u64::from(*byte))
            % MODULUS
    })
}

pub(super) fn suffix(checksum: u64) -> String {
    let digit = |place| char::from_digit((checksum / 36_u64.pow(place) % 36) as u32, 36);
    std::iter::once('~')
        .chain((0..CHECKSUM_DIGITS).filter_map(digit))
        .collect()
}

pub(super) fn shelf_label(key: &[u8]) -> Option<String> {
    let (start, abbreviation) = SHELVES
        .iter()
        .find(|(start, _)| key.starts_with(start.as_bytes()))?;
    let number = &key[start.len()..];
    let is_short_number = number.len() <= 3 && number.iter().all(u8::is_ascii_digit);
    is_short_number.then(|| format!("{abbreviation}{}", number.escape_ascii()))
}

/// So many characters of a key, with an ellipsis for the others. Keys usually differ at their ends, so it keeps the end,
/// unless that is a long number such as the lease of a lock, which says less than the name before it.
pub(super) fn excerpt(key: &[u8], chars: usize) -> String {
    if last_chars(key, chars).len() == key.len() {
        return escaped(key);
    }
    match lock_name(key) {
        Some(name) if name.len() <= chars => {
            format!(
                "{}…{}",
                escaped(name),
                escaped(last_chars(key, chars - name.len()))
            )
        }
        _ => format!("…{}", escaped(last_chars(key, chars))),
    }
}

/// Like [`readable`], but also escapes backslashes and the spaces that a browser would not show.
pub(super) fn escaped(key: &[u8]) -> String {
    let parts = key
        .split(|byte| *byte == b'\\')
        .map(|part| readable(part, usize::MAX));
    let text = Vec::from_iter(parts).join(r"\\");
    let mut shown = String::new();
    for (at, sign) in text.char_indices() {
        let separates_words = sign == ' ' && at > 0 && at + 1 < text.len() && !shown.ends_with(' ');
        if sign.is_whitespace() && !separates_words {
            let _ = write!(shown, "{}", sign.escape_unicode());
        } else {
            shown.push(sign);
        }
    }
    shown
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn only_a_shortened_key_has_a_checksum() {
        assert_eq!(key_label(b"/shelf/4", 8), "/shelf/4");
        assert_eq!(key_label(b"/shelf/4", 4), "…/4");
        assert_eq!(key_label("書架書架".as_bytes(), 4), "書架書架");
        for (key, start) in [
            ("/users/ada/profile", "…rofile"),
            ("/door/694d77aa9e38260f", "/door…f"),
        ] {
            assert_eq!(
                key_label(key.as_bytes(), 12),
                start.to_owned() + &key_checksum(key.as_bytes())
            );
        }
    }

    #[test]
    fn numbered_keys_never_share_a_checksum() {
        let sums =
            (0..100_000).map(|number| checksum(format!("/users/{number:05}/name").as_bytes()));
        assert_eq!(BTreeSet::from_iter(sums).len(), 100_000);
    }

    #[test]
    fn a_key_cannot_pass_for_another_that_is_escaped_or_shortened() {
        let label = key_label(b"/users/ada/profile", 4);
        let pairs: [[&[u8]; 2]; 6] = [
            [b"a\n", br"a\n"],
            [b"\xff", br"\xff"],
            [b"a", b"a "],
            [b"a b", b"a  b"],
            [b"/shelf/4", "…/4".as_bytes()],
            [b"/users/ada/profile", label.as_bytes()],
        ];
        for pair in pairs {
            let [one, other] = pair.map(|key| key_label(key, 4));
            assert!(one.split_whitespace().ne(other.split_whitespace()), "{one}");
        }
    }
}

//! What the checks read of an element.

use glassraft_base::NodeId;
use scraper::{ElementRef, Selector};

use crate::words::key_checksum;

/// The elements inside of another.
pub(in crate::claims) fn inside<'a>(
    element: ElementRef<'a>,
    selector: &str,
) -> Vec<ElementRef<'a>> {
    let selector = Selector::parse(selector).expect("the selector is valid");
    element.select(&selector).collect()
}

pub(in crate::claims) fn has(element: ElementRef<'_>, selector: &str) -> bool {
    !inside(element, selector).is_empty()
}

pub(in crate::claims) fn has_class(element: ElementRef<'_>, class: &str) -> bool {
    element.value().classes().any(|own| own == class)
}

pub(in crate::claims) fn text(element: ElementRef<'_>) -> String {
    element.text().collect::<String>().trim().to_owned()
}

/// The texts of the elements inside of another.
pub(in crate::claims) fn texts(element: ElementRef<'_>, selector: &str) -> Vec<String> {
    inside(element, selector).into_iter().map(text).collect()
}

pub(in crate::claims) fn attribute<'a>(element: ElementRef<'a>, name: &str) -> &'a str {
    element.value().attr(name).unwrap_or_default()
}

/// The node in an attribute: `node-3`, `n3` or `3`.
pub(in crate::claims) fn node_in(element: ElementRef<'_>, name: &str) -> Option<NodeId> {
    let value = attribute(element, name);
    let digits = value.trim_start_matches(|letter: char| !letter.is_ascii_digit());
    NodeId::new(digits.parse().ok()?)
}

/// Whether a text is a value, or a part of it with an ellipsis for the rest and perhaps its checksum.
pub(in crate::claims) fn is_part_of(text: &str, value: &[u8]) -> bool {
    let text = text.strip_suffix(&key_checksum(value)).unwrap_or(text);
    let value = String::from_utf8_lossy(value);
    match text.split_once('…') {
        None => text == value,
        Some(("", rest)) if let Some(middle) = rest.strip_suffix('…') => value.contains(middle),
        Some((start, end)) => value.starts_with(start) && value.ends_with(end),
    }
}

/// The value in a text such as `x←5`, or all of a text without a key. `None` if it names another key.
pub(in crate::claims) fn after_key<'a>(text: &'a str, key: Option<&[u8]>) -> Option<&'a str> {
    match text.split_once('←') {
        Some(("", number)) => Some(number),
        Some((named, value)) => is_part_of(named, key?).then_some(value),
        None => Some(text),
    }
}

/// Fails unless a condition holds.
pub(in crate::claims) fn ensure(
    holds: bool,
    otherwise: impl FnOnce() -> String,
) -> Result<(), String> {
    if holds { Ok(()) } else { Err(otherwise()) }
}

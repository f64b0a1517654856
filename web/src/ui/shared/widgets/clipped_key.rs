//! A key in a place whose width only the browser knows.

use yew::prelude::*;

use crate::words::key_checksum;

/// The length of a key that has room in every column.
const MAX_UNCLIPPED_BYTES: usize = 8;

/// Renders a text that names a key. If the browser clips the text, the key's checksum appears at its end.
pub(crate) fn clipped_key(text: &str, key: &[u8]) -> Html {
    if key.len() <= MAX_UNCLIPPED_BYTES {
        return text.into();
    }
    html! { <span class="clipped-key"><span>{ text }</span><span data-checksum={key_checksum(key)} aria-hidden="true" /></span> }
}

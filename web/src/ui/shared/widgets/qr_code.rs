//! A text as a QR code, which the phones of a class read from the projector.

use glassraft_component::component;
use qrcodegen::{QrCode as Code, QrCodeEcc, QrSegment, Version};
use yew::prelude::*;

use crate::texts;

/// The size of the largest code: 117 modules a side, for 1 273 characters. On a projector, a phone
/// cannot tell smaller modules apart.
const MAX_VERSION: u8 = 25;

/// The empty space around a code that readers need, in modules.
const MARGIN: i32 = 4;

#[derive(PartialEq, Properties)]
pub(crate) struct QrCodeProps {
    pub(crate) text: String,
    /// What the code stands for.
    pub(crate) label: &'static str,
}

#[component]
pub(crate) fn QrCode(props: &QrCodeProps) -> Html {
    let code = use_memo(props.text.clone(), |text| encode(text));
    let Some(code) = &*code else {
        return html! { <p data-testid="qr-code-too-long">{ texts::share::qr_code_too_long() }</p> };
    };
    let side = code.size() + 2 * MARGIN;
    // Readers expect dark modules on a light ground, so the theme changes nothing.
    html! {
        <svg class="qr-code" data-testid="qr-code" viewBox={format!("0 0 {side} {side}")}
            shape-rendering="crispEdges" role="img" aria-label={props.label}>
            <rect width="100%" height="100%" fill="#ffffff" />
            <path d={modules(code)} fill="#000000" />
        </svg>
    }
}

/// Whether a text is short enough for a code.
pub(crate) fn fits_qr_code(text: &str) -> bool {
    encode(text).is_some()
}

/// The QR code of a text; `None` if the text is too long.
fn encode(text: &str) -> Option<Code> {
    let segments = QrSegment::make_segments(text);
    let smallest = Version::new(1);
    let largest = Version::new(MAX_VERSION);
    Code::encode_segments_advanced(&segments, QrCodeEcc::Low, smallest, largest, None, true).ok()
}

/// The dark modules as a path of squares.
fn modules(code: &Code) -> String {
    let places = (0..code.size()).flat_map(|y| (0..code.size()).map(move |x| (x, y)));
    let dark = places.filter(|(x, y)| code.get_module(*x, *y));
    dark.map(|(x, y)| format!("M{} {}h1v1h-1z", x + MARGIN, y + MARGIN))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_has_the_documented_room() {
        assert!(encode(&"a".repeat(1_273)).is_some());
        assert!(encode(&"a".repeat(1_274)).is_none());
    }
}

//! The icons, which come from [Lucide](https://lucide.dev) and take the colour of the text around them.

use icondata_core::Icon;
use yew::prelude::*;

/// An icon in a line of text. Screen readers skip it, so its control needs a name of its own.
pub(crate) fn icon(icon: Icon) -> Html {
    svg(icon, r#"class="icon""#)
}

/// An icon around a point of a drawing.
pub(crate) fn drawn_icon(icon: Icon, (x, y): (f64, f64), size: f64) -> Html {
    let left = x - size / 2.0;
    let top = y - size / 2.0;
    let place = format!(r#"x="{left:.1}" y="{top:.1}" width="{size:.1}" height="{size:.1}""#);
    svg(icon, &format!(r#"class="drawn-icon" {place}"#))
}

fn svg(icon: Icon, attributes: &str) -> Html {
    let view_box = icon.view_box.unwrap_or_default();
    // The markup is a constant of the library, and contains nothing that a user has typed.
    let markup = format!(
        r#"<svg {attributes} viewBox="{view_box}" aria-hidden="true">{}</svg>"#,
        icon.data
    );
    Html::from_html_unchecked(markup.into())
}

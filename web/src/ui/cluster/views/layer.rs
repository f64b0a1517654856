//! Keeps what moves apart from the rest of a picture, so that the browser need not paint the cards again for every message.

use yew::prelude::*;

use crate::browser::Size;
use crate::ui::shared::widgets::px;

/// A transparent drawing that lies over the view's own, and has the same coordinates. It must be a child of the `.picture`.
pub(super) fn layer(size: Size, class: Classes, content: Html) -> Html {
    let Size { width, height } = size;
    html! {
        <svg class={classes!("layer", class)} width={px(width)} height={px(height)} viewBox={format!("0 0 {} {}", px(width), px(height))}
            role="none">{ content }</svg>
    }
}

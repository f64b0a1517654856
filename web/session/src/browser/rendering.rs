//! What every component does with its content, so that Yew always finds the nodes that it has drawn.

use yew::prelude::*;

use super::page_translation;

/// Prepares the content of a component that Yew is about to draw. The attribute of `glassraft-component` calls this.
///
/// Yew 0.23 inserts a node in front of the first node of its next sibling. If that sibling is a component without any node, Yew
/// takes the node that followed the component *before* the present render (yewstack/yew, issue 4092). If that one has been
/// removed in the meantime, Yew panics, and if another has been put in front of it, the nodes end up in the wrong order. Every
/// component therefore begins with an empty text, which has no effect on the layout or on selectors.
pub fn hand_to_yew(content: Html) -> Html {
    page_translation::begin_drawing();
    Html::from_iter([Html::from(""), content])
}

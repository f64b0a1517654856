//! Components that are drawn once, to be read as text.

use gloo::utils::document;
use js_sys::Promise;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Element, XmlSerializer};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
struct DetachedProps {
    content: Html,
    on_drawn: Callback<()>,
}

#[component]
fn Detached(props: &DetachedProps) -> Html {
    let on_drawn = props.on_drawn.clone();
    use_effect_with((), move |()| on_drawn.emit(()));
    props.content.clone()
}

/// The XML of an element. Its components are new, so nothing in it depends on what was drawn before.
pub async fn xml(content: Html) -> Result<String, JsValue> {
    let root = document().create_element("div")?;
    let mut app = None;
    let drawn = Promise::new(&mut |resolve, _| {
        let on_drawn = Callback::from(move |()| drop(resolve.call0(&JsValue::NULL)));
        let content = content.clone();
        let props = DetachedProps { content, on_drawn };
        app = Some(yew::Renderer::<Detached>::with_root_and_props(root.clone(), props).render());
    });
    JsFuture::from(drawn).await?;
    let element = root.first_element_child().ok_or(JsValue::NULL)?;
    let text = XmlSerializer::new()?.serialize_to_string(&element);
    if let Some(app) = app {
        app.destroy();
    }
    text
}

/// Draws into a new element inside of `parent`, and removes it after `read`. The page takes no event and no timer
/// meanwhile. `None` if Yew does not draw at once, because it has put off other work.
pub async fn draw_at_once<T>(
    parent: &Element,
    content: Html,
    read: impl FnOnce() -> Option<T>,
) -> Option<T> {
    let root = document().create_element("div").ok()?;
    parent.append_child(&root).ok()?;
    let props = DetachedProps {
        content,
        on_drawn: Callback::noop(),
    };
    let app = yew::Renderer::<Detached>::with_root_and_props(root.clone(), props).render();
    // Yew draws all components in one microtask, which comes before this one. Their effects may come later.
    let _never_fails = JsFuture::from(Promise::resolve(&JsValue::NULL)).await;
    let result = root.first_element_child().and_then(|_| read());
    app.destroy();
    root.remove();
    result
}

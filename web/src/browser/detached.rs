//! Components as text, drawn outside of the page.

use gloo::utils::document;
use js_sys::{Function, Promise};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;
use web_sys::XmlSerializer;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
struct DetachedProps {
    content: Html,
    on_drawn: Function,
}

#[component]
fn Detached(props: &DetachedProps) -> Html {
    let on_drawn = props.on_drawn.clone();
    use_effect_with((), move |()| drop(on_drawn.call0(&JsValue::NULL)));
    props.content.clone()
}

/// The XML of an element. Its components are new, so nothing in it depends on what was drawn before.
pub(crate) async fn xml(content: Html) -> Result<String, JsValue> {
    let root = document().create_element("div")?;
    let mut app = None;
    let drawn = Promise::new(&mut |on_drawn, _| {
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

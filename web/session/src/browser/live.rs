//! The connection to `glassraft`, if that process serves the app: to its cluster, or to the phones of a class.

use gloo::events::EventListener;
use gloo::utils::{document, window};
use js_sys::JSON;
use serde::Serialize;
use serde::de::DeserializeOwned;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, MessageEvent, RequestInit, Response, Url, WebSocket};

use super::environment::{fragment, has_mark, store_in_tab, stored_in_tab, with_own_language};

/// The key of the token in the storage of the tab, so that it survives a reload.
const TOKEN_KEY: &str = "glassraft.token";

/// Whether the app is served by a process that runs a cluster.
pub fn is_served_live() -> bool {
    has_mark("meta[name=\"glassraft-live\"]")
}

/// Whether the process that serves the app shows a run that has ended, which users cannot change.
pub fn is_saved_run() -> bool {
    has_mark("meta[name=\"glassraft-live\"][data-saved]")
}

/// Whether the process that serves the app shows its cluster or run only to holders of the token.
pub fn needs_token() -> bool {
    has_mark("meta[name=\"glassraft-live\"][data-private]")
}

/// The command line of the program that runs on the nodes of that cluster, if it is a student's.
pub fn live_program() -> Option<String> {
    let mark = document().query_selector("meta[name=\"glassraft-live\"]");
    let program = mark.ok()??.get_attribute("content")?;
    (program != "live").then_some(program)
}

/// Whether the app is served by a process that lets phones vote.
pub(crate) fn is_served_for_class() -> bool {
    has_mark("meta[name=\"glassraft-class\"]")
}

/// The token with which the user may act on the cluster, or see a private one. It is removed from the address, so that
/// a copied address does not contain it.
pub fn live_token() -> Option<String> {
    let location = window().location();
    let query = location.search().unwrap_or_default();
    if let Some(token) = query.strip_prefix("?token=") {
        store_in_tab(TOKEN_KEY, token);
        if let (Ok(history), Ok(path)) = (window().history(), location.pathname()) {
            let address = format!("{path}{}", with_own_language(&fragment()));
            let _refused = history.replace_state_with_url(&JsValue::NULL, "", Some(&address));
        }
    }
    stored_in_tab(TOKEN_KEY)
}

/// An open connection to the process.
#[derive(Clone, Debug)]
pub struct Connection(WebSocket);

impl Connection {
    /// Sends a value as JSON. A closed connection ignores it.
    pub fn send(&self, message: &impl Serialize) {
        let text = serde_wasm_bindgen::to_value(message)
            .ok()
            .and_then(|value| JSON::stringify(&value).ok());
        if let Some(text) = text {
            let _closed = self.0.send_with_str(&String::from(text));
        }
    }
}

/// Connects to a path of the process for as long as the page is open. `on_text` gets each message.
pub(crate) fn connect(
    path: &str,
    on_text: impl Fn(String) + 'static,
    on_close: impl Fn() + 'static,
) -> Option<Connection> {
    // Only an invalid address fails.
    let socket = address_of(path)
        .and_then(|address| WebSocket::new(&address))
        .ok()?;
    let on_message = EventListener::new(&socket, "message", move |event| {
        let message = event.dyn_ref::<MessageEvent>().map(MessageEvent::data);
        if let Some(text) = message.and_then(|message| message.as_string()) {
            on_text(text);
        }
    });
    on_message.forget();
    EventListener::new(&socket, "close", move |_| on_close()).forget();
    Some(Connection(socket))
}

/// The address of the connection. Older browsers take no relative one.
fn address_of(path: &str) -> Result<String, JsValue> {
    let address = Url::new_with_base(path, &window().location().href()?)?;
    address.set_protocol(&address.protocol().replace("http", "ws"));
    Ok(address.href())
}

/// Sends a request to the process. Returns the answer, or why it was refused; an empty text if there is no answer.
pub async fn post_live(
    path: &str,
    token: &str,
    content_type: &str,
    body: &str,
) -> Result<String, String> {
    let request = async {
        let options = RequestInit::new();
        options.set_method("POST");
        options.set_body(&body.into());
        let headers = js_sys::Object::new();
        for (name, value) in [
            ("authorization", format!("Bearer {token}")),
            ("content-type", content_type.to_owned()),
        ] {
            js_sys::Reflect::set(&headers, &name.into(), &value.into())?;
        }
        options.set_headers(&headers);
        let fetched = window().fetch_with_str_and_init(path, &options);
        let response: Response = JsFuture::from(fetched).await?.dyn_into()?;
        let text = JsFuture::from(response.text()?).await?;
        Ok::<_, JsValue>((response.ok(), text.as_string().unwrap_or_default()))
    };
    match request.await {
        Ok((true, answer)) => Ok(answer),
        Ok((false, reason)) => Err(reason),
        Err(_) => Err(String::new()),
    }
}

/// Reads a text from the process; `None` if it does not answer.
pub async fn get_live(path: &str) -> Option<String> {
    text_of(&get_live_file(path).await?).await
}

/// Reads a response from the process as a blob, which takes up none of the app's memory.
pub(crate) async fn get_live_file(path: &str) -> Option<Blob> {
    let fetched = JsFuture::from(window().fetch_with_str(path)).await;
    let response: Response = fetched.ok()?.dyn_into().ok()?;
    let file = JsFuture::from(response.blob().ok()?).await.ok()?;
    if !response.ok() {
        return None;
    }
    file.dyn_into().ok()
}

/// The text of a file that the process has served.
pub(crate) async fn text_of(file: &Blob) -> Option<String> {
    JsFuture::from(file.text()).await.ok()?.as_string()
}

/// Reads a value from JSON.
pub fn from_json<T: DeserializeOwned>(text: &str) -> Option<T> {
    serde_wasm_bindgen::from_value(JSON::parse(text).ok()?).ok()
}

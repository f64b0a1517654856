//! A browser window, controlled by WebDriver commands.

use crate::temporary::temporary_path;
use anyhow::{Context, Result, bail};
use base64::Engine as _;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::time::Duration;

/// The timeout of a command. The slowest one starts the browser.
const COMMAND_LIMIT: Duration = Duration::from_secs(60);

/// The key of an element's reference in WebDriver's JSON.
pub(crate) const ELEMENT: &str = "element-6066-11e4-a52e-4f735466cecf";

/// A message of the browser's console.
#[derive(Clone, Debug)]
pub struct LogEntry {
    /// `SEVERE` for errors and for resources that could not be loaded.
    pub level: String,
    /// The text, with its source location.
    pub message: String,
}

/// A headless window. It closes when this is dropped.
pub struct Session {
    agent: ureq::Agent,
    url: String,
    /// The origins of the pages that were loaded, under which they may have stored something.
    origins: Mutex<BTreeSet<String>>,
    downloads: PathBuf,
}

impl Session {
    /// Opens a window with these capabilities, through the ChromeDriver at this URL.
    pub fn open(driver: &str, capabilities: &Value) -> Result<Self> {
        let mut session = Self {
            agent: agent(),
            url: format!("{driver}/session"),
            origins: Mutex::default(),
            downloads: temporary_path("downloads"),
        };
        let response = session
            .post(
                "",
                &json!({ "capabilities": { "alwaysMatch": capabilities } }),
            )
            .context("the browser did not start")?;
        let id = response["sessionId"]
            .as_str()
            .context("the session has no ID")?;
        session.url = format!("{}/{id}", session.url);
        if capabilities["browserName"] == "chrome" {
            session.direct_downloads()?;
        }
        Ok(session)
    }

    /// Makes Chromium save files in [`Self::downloads`] for as long as the present tab exists. A full browser would save them in the
    /// user's own folder, and the headless shell ignores the preference for another one.
    fn direct_downloads(&self) -> Result<()> {
        let behaviour = json!({ "behavior": "allow", "downloadPath": self.downloads });
        self.developer_tools("Browser.setDownloadBehavior", &behaviour)
            .map(drop)
    }

    /// The folder in which the browser saves files. It is removed when the window is closed or passed on.
    pub fn downloads(&self) -> &Path {
        &self.downloads
    }

    fn remove_downloads(&self) {
        // The folder exists only if something was saved.
        let _ = fs::remove_dir_all(&self.downloads);
    }

    /// Loads a page, and returns after its `load` event.
    ///
    /// An empty page is loaded first, because a new fragment alone would not load the page again.
    pub fn go(&self, url: &str) -> Result<()> {
        let origin = Vec::from_iter(url.split(['/', '?', '#']).take(3)).join("/");
        self.origins
            .lock()
            .expect("nothing panics with it")
            .insert(origin);
        self.post("/url", &json!({ "url": "about:blank" }))?;
        self.post("/url", &json!({ "url": url }))?;
        Ok(())
    }

    /// Reloads the current page.
    pub fn reload(&self) -> Result<()> {
        self.post("/refresh", &json!({})).map(drop)
    }

    /// Goes `back` or `forward` in the window's history.
    pub fn travel(&self, direction: &str) -> Result<()> {
        self.post(&format!("/{direction}"), &json!({})).map(drop)
    }

    /// Runs the body of an async function in the page, and returns its result.
    pub fn run(&self, body: &str, args: &[Value]) -> Result<Value> {
        let script = format!("return (async function () {{ {body} }}).apply(null, arguments)");
        self.post("/execute/sync", &json!({ "script": script, "args": args }))
    }

    /// Evaluates an expression in the page.
    pub fn eval(&self, expression: &str) -> Result<Value> {
        self.run(&format!("return ({expression})"), &[])
    }

    /// Types into the element that matches a CSS selector.
    pub fn type_into(&self, selector: &str, text: &str) -> Result<()> {
        let element = self.find(selector)?;
        self.post(
            &format!("/element/{element}/value"),
            &json!({ "text": text }),
        )
        .with_context(|| format!("typing into {selector}"))
        .map(drop)
    }

    /// Runs a command of the browser's developer tools.
    pub fn developer_tools(&self, command: &str, params: &Value) -> Result<Value> {
        self.post(
            "/goog/cdp/execute",
            &json!({ "cmd": command, "params": params }),
        )
        .with_context(|| command.to_owned())
    }

    /// Opens another window with the same profile, and switches to it. Returns the handle of the
    /// previous window.
    pub fn open_window(&self) -> Result<String> {
        let before = self.window()?;
        let opened = self.post("/window/new", &json!({ "type": "tab" }))?;
        self.switch(opened["handle"].as_str().context("a new window")?)?;
        Ok(before)
    }

    /// Replaces all windows by an empty one, and forgets what their pages have stored and logged. It fails if that is not
    /// possible, as after a page from a file.
    pub(crate) fn reset(&mut self) -> Result<()> {
        let origins = std::mem::take(self.origins.get_mut().expect("nothing panics with it"));
        if let Some(other) = origins.iter().find(|origin| !origin.starts_with("http:")) {
            bail!("the storage of {other} cannot be cleared");
        }
        let used = self.windows()?;
        self.open_window()?;
        let empty = self.window()?;
        for window in used {
            self.switch(&window)?;
            value_of(self.agent.delete(format!("{}/window", self.url)).call()?)?;
        }
        self.switch(&empty)?;
        // A new tab leaves the focus in the address bar, whereas a new browser gives it to this page.
        self.post("/url", &json!({ "url": "data:," }))?;
        self.developer_tools("Page.bringToFront", &json!({}))?;
        if self.eval("document.hasFocus()")? == false {
            bail!("the new tab has not got the focus");
        }
        for origin in origins {
            let stored = json!({ "origin": origin, "storageTypes": "all" });
            self.developer_tools("Storage.clearDataForOrigin", &stored)?;
        }
        self.developer_tools("Network.clearBrowserCache", &json!({}))?;
        self.remove_downloads();
        self.direct_downloads()?;
        self.take_log().map(drop)
    }

    /// The handles of all open windows.
    pub fn windows(&self) -> Result<Vec<String>> {
        Ok(serde_json::from_value(self.get("/window/handles")?)?)
    }

    /// The handle of the window that gets the commands.
    pub fn window(&self) -> Result<String> {
        Ok(serde_json::from_value(self.get("/window")?)?)
    }

    /// Lets another window get the commands.
    pub fn switch(&self, window: &str) -> Result<()> {
        self.post("/window", &json!({ "handle": window })).map(drop)
    }

    /// Crashes the page's process, as the system does when memory runs out, and switches to a new
    /// window with the same profile.
    pub fn crash_into_new_window(&self) -> Result<()> {
        let crashed = self.open_window()?;
        let next = self.get("/window")?;
        self.switch(&crashed)?;
        // There is no response, because the process that would send it crashed.
        let response = self.developer_tools("Page.crash", &json!({}));
        if response.is_ok() {
            bail!("the page did not crash");
        }
        self.switch(next.as_str().context("a window")?)
    }

    /// The console messages since the last call.
    pub fn take_log(&self) -> Result<Vec<LogEntry>> {
        let response = self.post("/se/log", &json!({ "type": "browser" }))?;
        let entry = |entry: &Value| LogEntry {
            level: entry["level"].as_str().unwrap_or_default().to_owned(),
            message: entry["message"].as_str().unwrap_or_default().to_owned(),
        };
        Ok(response
            .as_array()
            .context("a log")?
            .iter()
            .map(entry)
            .collect())
    }

    /// The events of the developer tools' timeline since the window was opened, in the trace event
    /// format. They are recorded only by [`crate::Browser::open_traced`], and returned only once.
    pub fn take_trace(&self) -> Result<Vec<Value>> {
        let response = self.post("/se/log", &json!({ "type": "performance" }))?;
        let event = |entry: &Value| {
            let message: Value = serde_json::from_str(entry["message"].as_str()?).ok()?;
            let is_trace = message["message"]["method"] == "Tracing.dataCollected";
            is_trace.then(|| message["message"]["params"].clone())
        };
        Ok(response
            .as_array()
            .context("a log")?
            .iter()
            .filter_map(event)
            .collect())
    }

    /// Saves a screenshot of the viewport as PNG.
    pub fn screenshot(&self, file: &Path) -> Result<()> {
        let response = self.get("/screenshot")?;
        let image = response.as_str().context("a picture")?;
        let image = base64::engine::general_purpose::STANDARD.decode(image)?;
        if let Some(folder) = file.parent() {
            fs::create_dir_all(folder)?;
        }
        fs::write(file, image).with_context(|| format!("writing {}", file.display()))
    }

    pub(crate) fn find(&self, selector: &str) -> Result<String> {
        let response = self
            .post(
                "/element",
                &json!({ "using": "css selector", "value": selector }),
            )
            .with_context(|| format!("finding {selector}"))?;
        Ok(response[ELEMENT].as_str().context("an element")?.to_owned())
    }

    fn get(&self, command: &str) -> Result<Value> {
        value_of(self.agent.get(format!("{}{command}", self.url)).call()?)
    }

    pub(crate) fn post(&self, command: &str, body: &Value) -> Result<Value> {
        value_of(
            self.agent
                .post(format!("{}{command}", self.url))
                .send_json(body)?,
        )
    }
}

impl Drop for Session {
    fn drop(&mut self) {
        // Without this, the browser would outlive its driver. The request fails only if the browser
        // has exited already.
        let _ = self.agent.delete(&self.url).call();
        self.remove_downloads();
    }
}

/// An HTTP client for ChromeDriver.
pub(crate) fn agent() -> ureq::Agent {
    ureq::Agent::config_builder()
        .timeout_global(Some(COMMAND_LIMIT))
        .http_status_as_error(false)
        // Proxies from the environment are not for the loopback interface.
        .proxy(None)
        .build()
        .into()
}

/// The value of a response, or its error.
fn value_of(mut response: ureq::http::Response<ureq::Body>) -> Result<Value> {
    // A screenshot can exceed ureq's default limit of 10 MB.
    let text = response
        .body_mut()
        .with_config()
        .limit(64 << 20)
        .read_to_string()?;
    let mut body: Value = serde_json::from_str(&text).context("the response is not JSON")?;
    let value = body["value"].take();
    if response.status().is_success() {
        return Ok(value);
    }
    bail!(
        "{}: {}",
        value["error"].as_str().unwrap_or("error"),
        value["message"].as_str().unwrap_or(&text)
    )
}

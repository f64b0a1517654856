//! The browser and its driver: where they are, and how they are started.

use anyhow::{Context, Result};
use serde_json::{Value, json};
use std::env;
use std::path::{Path, PathBuf};

/// The flags that keep the browser headless, usable as root in a container, and off the network.
const FLAGS: [&str; 11] = [
    "--headless=new",
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--disable-dev-shm-usage",
    "--no-first-run",
    // The page follows the language of the browser.
    "--accept-lang=en-US",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    // Even without a screen, the browser prepares web pages for the suggestions of its address bar, and a process for
    // the next tab. They cost more than the rest of its start. A browser ignores the features that it does not know.
    "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,SpareRendererForSitePerProcess",
];

/// With reduced motion, a step shows its end at once.
const REDUCED_MOTION: &str = "--force-prefers-reduced-motion";

/// Without this flag, the browser starts a process for each page, and compiles the app again in each. Only the headless
/// shell works with it, and a page that crashes then takes the whole browser down.
const ONE_PROCESS: &str = "--single-process";

/// Keeps V8 from saving optimised code for later visits. In one process, it would save the app once for every page that has ever
/// loaded it, which takes a tenth of a second each, and the next page could not start until it had finished.
const NO_CODE_CACHE: &str =
    "--js-flags=--wasm-caching-threshold=2000000000 --wasm-caching-hard-threshold=2000000000";

/// The names of the browser on the search path.
const CHROMES: [&str; 4] = [
    "chromium",
    "chromium-browser",
    "google-chrome",
    "google-chrome-stable",
];

/// Where macOS installs applications.
const MAC_CHROMES: [&str; 2] = [
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    "/Applications/Chromium.app/Contents/MacOS/Chromium",
];

/// Debian's Chromium, and the same version without tabs and bars.
const DEBIAN_CHROMIUM: &str = "/usr/bin/chromium";
const DEBIAN_SHELL: &str = "/usr/lib/chromium/chromium-headless-shell";

/// The two programs that a browser test needs.
#[derive(Clone, Debug)]
pub struct Programs {
    /// Chromium or Chrome.
    pub chrome: PathBuf,
    /// The ChromeDriver of the same version.
    pub chromedriver: PathBuf,
}

impl Programs {
    /// Finds both. The variables `CHROME` and `CHROMEDRIVER` take precedence over the search path.
    pub fn find() -> Result<Self> {
        Ok(Self {
            chrome: Self::find_chrome()
                .context("no Chromium or Chrome: `cargo xtask setup --tests`")?,
            chromedriver: Self::find_chromedriver()
                .context("no ChromeDriver: `cargo xtask setup --tests`")?,
        })
    }

    /// Takes Chromium's headless shell if that is installed beside it and `CHROME` names no browser. It has the same
    /// engine, and opens pages much faster, because it can run them all in one process.
    #[must_use]
    pub fn without_interface(mut self) -> Self {
        let is_default =
            env::var_os("CHROME").is_none() && self.chrome == Path::new(DEBIAN_CHROMIUM);
        if is_default && Path::new(DEBIAN_SHELL).is_file() {
            self.chrome = DEBIAN_SHELL.into();
        }
        self
    }

    /// Chromium or Chrome, if there is one.
    pub fn find_chrome() -> Option<PathBuf> {
        from_variable("CHROME")
            .or_else(|| CHROMES.iter().find_map(|name| on_path(name)))
            .or_else(|| MAC_CHROMES.iter().map(PathBuf::from).find(|p| p.is_file()))
    }

    /// ChromeDriver, if there is one.
    pub fn find_chromedriver() -> Option<PathBuf> {
        from_variable("CHROMEDRIVER").or_else(|| on_path("chromedriver"))
    }
}

/// The WebDriver capabilities of a headless window that records its console. ChromeDriver gives
/// each session a new, empty profile.
pub fn capabilities(chrome: &Path) -> Value {
    let mut flags = [&FLAGS[..], &[REDUCED_MOTION]].concat();
    if chrome == Path::new(DEBIAN_SHELL) {
        flags.extend([ONE_PROCESS, NO_CODE_CACHE]);
    }
    with_flags(chrome, &flags)
}

fn with_flags(chrome: &Path, flags: &[&str]) -> Value {
    json!({
        "browserName": "chrome",
        "goog:chromeOptions": { "args": flags, "binary": chrome },
        "goog:loggingPrefs": { "browser": "ALL" },
        // Without this, a page's "leave?" dialog would block a test.
        "unhandledPromptBehavior": "accept",
    })
}

/// Like [`capabilities`], with all motion and the timeline of the developer tools.
pub(crate) fn capabilities_with_trace(chrome: &Path) -> Value {
    let mut capabilities = with_flags(chrome, &FLAGS);
    capabilities["goog:loggingPrefs"]["performance"] = json!("ALL");
    capabilities["goog:chromeOptions"]["perfLoggingPrefs"] = json!({
        "enableNetwork": false,
        "enablePage": false,
        "traceCategories": "devtools.timeline,v8,v8.execute",
    });
    capabilities
}

fn from_variable(variable: &str) -> Option<PathBuf> {
    env::var_os(variable)
        .map(PathBuf::from)
        .filter(|path| path.is_file())
}

fn on_path(name: &str) -> Option<PathBuf> {
    let file = format!("{name}{}", env::consts::EXE_SUFFIX);
    env::split_paths(&env::var_os("PATH")?)
        .map(|folder| folder.join(&file))
        .find(|path| path.is_file())
}

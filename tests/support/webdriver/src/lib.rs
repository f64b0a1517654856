//! A real browser for tests, screenshots and benchmarks.
//!
//! [`Browser`] combines the parts: a [`Driver`] (a ChromeDriver process on a free port), a
//! [`Server`] (the built page below a sub-path, as on any static host) and a [`Session`] (a
//! headless browser window).
//!
//! The WebDriver client is our own, because it is small: the protocol is JSON over HTTP, and nine
//! commands are used. Blocking calls need no async runtime, so the crate compiles in seconds.

mod chrome;
mod driver;
mod firefox;
mod server;
mod session;
mod temporary;
mod view;
mod waiting;
mod webkit;

use anyhow::Result;
use serde_json::Value;
use std::env;
use std::path::Path;
use std::sync::Mutex;

pub use chrome::{Programs, capabilities};
pub use driver::Driver;
pub use firefox::Firefox;
pub use server::Server;
pub use session::{LogEntry, Session};
pub use view::{VIEWS, View};
pub use webkit::WebKit;

/// The sub-path of the page. It is not the root, to test that the page works anywhere.
pub const MOUNT: &str = "/some/where/";

/// The variable with the URL of a ChromeDriver whose browsers the tests may share. The program that sets it calls
/// [`Driver::shut_down`] afterwards, because no test knows that it is the last.
pub const SHARED_DRIVER: &str = "GLASSRAFT_CHROMEDRIVER_URL";

/// The shared browsers that no test is using. There are at most as many as tests run at once.
static IDLE: Mutex<Vec<Session>> = Mutex::new(Vec::new());

/// A browser window, and a server for its page. The fields are dropped in order: the window closes
/// before its driver stops.
pub struct Browser {
    /// The window.
    pub session: Session,
    /// `None` if the browser is shared.
    driver: Option<Driver>,
    server: Option<Server>,
}

impl Browser {
    /// Opens a window, and serves `folder`. No page is loaded yet.
    pub fn open(programs: &Programs, folder: &Path) -> Result<Self> {
        Self::start(programs, &capabilities(&programs.chrome), Some(folder))
    }

    /// Like [`Self::open`], with the timeline of the developer tools for [`Session::take_trace`].
    pub fn open_traced(programs: &Programs, folder: &Path) -> Result<Self> {
        let capabilities = chrome::capabilities_with_trace(&programs.chrome);
        Self::start(programs, &capabilities, Some(folder))
    }

    /// Opens a window for pages of other servers.
    pub fn open_bare(programs: &Programs) -> Result<Self> {
        Self::start(programs, &capabilities(&programs.chrome), None)
    }

    /// Opens a window in a browser that an earlier test has [released](Self::release), because starting one costs more than
    /// most tests do. It serves `folder`, if there is one. Without [`SHARED_DRIVER`], the browser is a new one.
    pub fn open_shared(programs: &Programs, folder: Option<&Path>) -> Result<Self> {
        let wanted = capabilities(&programs.chrome);
        let Ok(driver) = env::var(SHARED_DRIVER) else {
            return Self::start(programs, &wanted, folder);
        };
        let idle = IDLE.lock().expect("nothing panics with it").pop();
        Ok(Self {
            session: idle.map_or_else(|| Session::open(&driver, &wanted), Ok)?,
            driver: None,
            server: serve(folder)?,
        })
    }

    /// Leaves a shared browser to the next test if it can be made as good as new, and closes it otherwise.
    pub fn release(mut self) {
        if self.driver.is_none() && self.session.reset().is_ok() {
            IDLE.lock()
                .expect("nothing panics with it")
                .push(self.session);
        }
    }

    fn start(programs: &Programs, capabilities: &Value, folder: Option<&Path>) -> Result<Self> {
        let server = serve(folder)?;
        let driver = Driver::start(&programs.chromedriver)?;
        let session = Session::open(&driver.url(), capabilities)?;
        Ok(Self {
            session,
            driver: Some(driver),
            server,
        })
    }

    /// The URL of the served page, followed by `fragment` ("" or "#…").
    ///
    /// # Panics
    /// The window was opened without a server.
    pub fn url(&self, fragment: &str) -> String {
        let server = self.server.as_ref().expect("opened with a folder to serve");
        format!("{}{fragment}", server.url())
    }

    /// Reaches the server by a name that ends in `.localhost`, which browsers resolve to the loopback address themselves.
    pub fn use_host(&mut self, name: &str) {
        if let Some(server) = &mut self.server {
            server.use_host(name);
        }
    }

    /// Stops the server, as if the network was down.
    pub fn stop_server(&self) {
        if let Some(server) = &self.server {
            server.stop();
        }
    }
}

fn serve(folder: Option<&Path>) -> Result<Option<Server>> {
    folder
        .map(|served| Server::start(served, MOUNT))
        .transpose()
}

//! Safari's engine on Linux. It has no headless mode, so it draws on a virtual screen.

use crate::driver::stop;
use crate::session::{ELEMENT, Session};
use crate::temporary::temporary_path;
use anyhow::{Context, Result, ensure};
use serde_json::json;
use std::io::{BufRead as _, BufReader};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};
use std::{fs, thread};

/// How long the driver may take to open its port.
const START_LIMIT: Duration = Duration::from_secs(30);

/// A browser window. The fields are dropped in order, so it closes before its driver and its screen.
pub struct WebKit {
    /// The window, which has no developer tools and no log.
    pub session: Session,
    _host: Host,
}

struct Host {
    processes: Vec<Child>,
    home: PathBuf,
}

impl Drop for Host {
    fn drop(&mut self) {
        self.processes.iter_mut().rev().for_each(stop);
        // A folder that cannot be removed stays in the temporary one.
        let _ = fs::remove_dir_all(&self.home);
    }
}

impl Host {
    fn start(&mut self, command: &mut Command) -> Result<&mut Child> {
        let started = command.stdin(Stdio::null()).stderr(Stdio::null()).spawn();
        self.processes
            .push(started.with_context(|| format!("cannot start {command:?}"))?);
        self.processes.last_mut().context("it was just added")
    }
}

impl WebKit {
    /// Opens an empty window of 1440×900 pixels.
    pub fn open() -> Result<Self> {
        let home = temporary_path("webkit");
        fs::create_dir_all(&home)?;
        let mut host = Host {
            processes: Vec::new(),
            home: home.clone(),
        };
        let options = "-displayfd 1 -screen 0 1600x1100x24 -nolisten tcp".split(' ');
        let screen = host.start(Command::new("Xvfb").args(options).stdout(Stdio::piped()))?;
        let mut display = ":".to_owned();
        BufReader::new(screen.stdout.as_mut().context("it is piped")?).read_line(&mut display)?;
        let address = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?.local_addr()?;
        host.start(
            Command::new("WebKitWebDriver")
                .args(["--host=127.0.0.1", &format!("--port={}", address.port())])
                .env("DISPLAY", display.trim())
                .env("HOME", home)
                .env("WEBKIT_DISABLE_DMABUF_RENDERER", "1"),
        )?;
        let since = Instant::now();
        while TcpStream::connect(address).is_err() {
            ensure!(
                since.elapsed() < START_LIMIT,
                "WebKitWebDriver has opened no port"
            );
            thread::yield_now();
        }
        let session = Session::open(&format!("http://{address}"), &json!({}))?;
        session.post("/window/rect", &json!({ "width": 1440, "height": 900 }))?;
        Ok(Self {
            session,
            _host: host,
        })
    }

    /// Presses the mouse on one element, and releases it on another.
    pub fn drag(&self, from: &str, to: &str) -> Result<()> {
        let moved = |selector| -> Result<_> {
            let origin = json!({ ELEMENT: self.session.find(selector)? });
            Ok(json!({ "type": "pointerMove", "origin": origin, "x": 0, "y": 0 }))
        };
        let button = |action| json!({ "type": action, "button": 0 });
        let actions = [
            moved(from)?,
            button("pointerDown"),
            moved(to)?,
            button("pointerUp"),
        ];
        let mouse = json!({ "type": "pointer", "id": "mouse", "actions": actions });
        self.session
            .post("/actions", &json!({ "actions": [mouse] }))
            .map(drop)
    }
}

//! `cargo xtask serve`: serves the page on this machine, and builds it again when a source changes.

use crate::page::{self, Purpose};
use crate::setup::{Tool, set_up};
use crate::ui::{Stopwatch, fail, say};
use anyhow::{Context, Result};
use glassraft_sources::last_change;
use glassraft_webdriver::Server;
use lexopt::{Arg, Parser, ValueExt as _};
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::thread;
use std::time::Duration;

/// The time between two looks at the sources.
const LOOK_INTERVAL: Duration = Duration::from_millis(500);

pub(crate) fn chore(mut args: Parser) -> Result<()> {
    let mut port: u16 = 8080;
    let mut open = false;
    while let Some(arg) = args.next()? {
        match arg {
            Arg::Long("port") => port = args.value()?.parse()?,
            Arg::Long("open") => open = true,
            other => return Err(other.unexpected().into()),
        }
    }
    let time = Stopwatch::start();
    let address = SocketAddr::from((Ipv4Addr::LOCALHOST, port));
    // Checked now, before the minutes of a first build.
    let listener = TcpListener::bind(address)
        .with_context(|| format!("cannot listen on port {port} (choose another with --port)"))?;
    drop(listener);
    set_up(&[Tool::WasmTarget])?;
    say("building the app (the first build takes a few minutes)");
    let mut built = last_change(&crate::root())?;
    page::build(Purpose::Serve)?;
    let server = Server::start_at(address, &Purpose::Serve.folder(), "/")?;
    say(format_args!(
        "the app is ready ({}): {}",
        time.read(),
        server.url()
    ));
    say("the app is rebuilt whenever a source file changes; press Ctrl-C to stop");
    if open {
        open::that_detached(server.url()).context("cannot open a browser")?;
    }
    loop {
        thread::sleep(LOOK_INTERVAL);
        // An editor can replace a file while it is looked at.
        let Ok(changed) = last_change(&crate::root()) else {
            continue;
        };
        if changed > built {
            built = changed;
            match page::build(Purpose::Serve) {
                Ok(()) => say("reload the app in your browser to see the changes"),
                Err(error) => fail(&error),
            }
        }
    }
}

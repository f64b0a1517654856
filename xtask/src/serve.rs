//! `cargo xtask serve`: does what `cargo run` does, and builds the app again when a source changes.

use crate::page;
use crate::ui::{fail, say};
use anyhow::Result;
use glassraft_launcher::{Purpose, launch};
use glassraft_sources::last_change;
use lexopt::{Arg, Parser, ValueExt as _};
use std::thread;
use std::time::Duration;

/// The time between two looks at the sources.
const LOOK_INTERVAL: Duration = Duration::from_millis(500);

pub(crate) fn chore(mut args: Parser) -> Result<()> {
    let mut port = None;
    let mut opens = false;
    while let Some(arg) = args.next()? {
        match arg {
            Arg::Long("port") => port = Some(args.value()?.parse()?),
            Arg::Long("open") => opens = true,
            other => return Err(other.unexpected().into()),
        }
    }
    let mut built = last_change(&crate::root())?;
    let _server = launch(&page::app(Purpose::Develop), port, opens, |step| say(step))?;
    say("the app is rebuilt whenever a source file changes");
    loop {
        thread::sleep(LOOK_INTERVAL);
        // An editor can replace a file while it is looked at.
        let Ok(changed) = last_change(&crate::root()) else {
            continue;
        };
        if changed > built {
            built = changed;
            match page::build_if_stale(Purpose::Develop) {
                Ok(_) => say("reload the app in your browser to see the changes"),
                Err(error) => fail(&error),
            }
        }
    }
}

//! Serves the app and opens it in the browser, building it first if necessary.

use std::io;
use std::process::{Command, ExitStatus};
use std::sync::Arc;

use anyhow::Result;
use glassraft_hosting::{Folder, Server, local};

use crate::app::App;
use crate::observer::Observer;
use crate::progress::Progress;
use crate::{cargo_output, waiting_page};

/// Serves the app, and prints its address once it is ready. If it has to be built first, the browser shows the progress.
pub fn launch(app: &App, port: Option<u16>, opens_browser: bool, tell: fn(&str)) -> Result<Server> {
    let listener = local::listen(port)?;
    let url = local::url(listener.local_addr()?, port);
    let needs_build = !app.is_current();
    let progress = Arc::new(Progress::default());
    let server = {
        let progress = Arc::clone(&progress);
        let folder = Folder::new(app.folder());
        Server::start(listener, move |request| {
            waiting_page::answer(request, &progress).unwrap_or_else(|| folder.answer(request))
        })?
    };
    if needs_build {
        tell(&format!("you can follow the build at {url}"));
        let has_browser = opens_browser && local::open_browser(&url);
        if let Err(error) = app.update(&PageAndTerminal {
            progress: &progress,
            print: tell,
        }) {
            progress.fail(&format!("{error:#}"));
            progress.wait_for_pages(has_browser);
            return Err(error);
        }
    }
    progress.succeed();
    println!("{}", local::announcement(&url));
    if opens_browser && !needs_build {
        local::open_browser(&url);
    }
    Ok(server)
}

/// Shows a build both on the waiting page and in the terminal.
struct PageAndTerminal<'a> {
    progress: &'a Progress,
    print: fn(&str),
}

impl Observer for PageAndTerminal<'_> {
    fn tell(&self, step: &str) {
        self.progress.begin_step(step);
        (self.print)(step);
    }

    fn run(&self, program: &mut Command) -> io::Result<ExitStatus> {
        cargo_output::follow(program, |line| self.progress.record(&line))
    }
}

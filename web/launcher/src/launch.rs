//! Serves the app and opens it in the browser, building it first if necessary.

use std::io;
use std::process::{Command, ExitStatus};
use std::sync::Arc;

use anyhow::Result;
use glassraft_hosting::files::LATER;
use glassraft_hosting::{Folder, Request, Response, Server, local};

use crate::app::App;
use crate::observer::Observer;
use crate::progress::Progress;
use crate::purpose::Purpose;
use crate::{cargo_output, waiting_page};

/// Serves the app, and prints its address once its first screen is ready. If it has to be built first, the browser shows the progress.
/// Returns when the whole app has been built.
pub fn launch(app: &App, port: Option<u16>, opens_browser: bool, tell: fn(&str)) -> Result<Server> {
    let listener = local::listen(port)?;
    let url = local::url(listener.local_addr()?, port);
    let needs_build = !app.is_current();
    let progress = Arc::new(Progress::default());
    let server = {
        let progress = Arc::clone(&progress);
        let folder = Folder::new(app.folder());
        Server::start(listener, move |request| {
            waiting_page::answer(request, &progress)
                .unwrap_or_else(|| answer(request, &folder, &progress))
        })?
    };
    if needs_build {
        tell(&format!("you can follow the build at {url}"));
        let has_browser = opens_browser && local::open_browser(&url);
        if let Err(error) = app.update(&PageAndTerminal {
            progress: &progress,
            print: tell,
            url: &url,
            opens_early: app.purpose == Purpose::Run,
        }) {
            progress.fail(&format!("{error:#}"));
            progress.wait_for_pages(has_browser);
            return Err(error);
        }
    }
    progress.complete();
    announce(&progress, &url);
    if opens_browser && !needs_build {
        local::open_browser(&url);
    }
    Ok(server)
}

/// Lets the browser open the app, and prints its address, unless that has been done.
fn announce(progress: &Progress, url: &str) {
    if !progress.is_ready() {
        progress.succeed();
        println!("{}", local::announcement(url));
    }
}

/// Answers with a file of the app. A request for one that is still being made waits for it.
fn answer(request: &Request, folder: &Folder, progress: &Progress) -> Response {
    if !folder.has(request) {
        progress.wait_for_the_rest();
    }
    let announced = request.path.trim_start_matches('/').strip_prefix(LATER);
    match announced.and_then(|name| folder.hashed_name(name)) {
        Some(name) => Response::redirect(format!("/{name}")),
        None => folder.answer(request),
    }
}

/// Shows a build both on the waiting page and in the terminal.
struct PageAndTerminal<'a> {
    progress: &'a Progress,
    print: fn(&str),
    url: &'a str,
    opens_early: bool,
}

impl Observer for PageAndTerminal<'_> {
    fn tell(&self, step: &str) {
        self.progress.begin_step(step);
        (self.print)(step);
    }

    fn run(&self, program: &mut Command) -> io::Result<ExitStatus> {
        cargo_output::follow(program, |line| self.progress.record(&line))
    }

    fn awaits_first_screen(&self) -> bool {
        self.opens_early
    }

    fn open_first_screen(&self) {
        announce(self.progress, self.url);
    }
}

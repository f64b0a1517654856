//! Records the still pictures.

use super::screens::{FUNCTIONS, SCREENS};
use super::server::Server;
use crate::run::check;
use crate::setup::Tools;
use crate::ui::say;
use anyhow::{Result, ensure};
use glassraft_webdriver::{Browser, VIEWS, View};
use serde_json::json;
use std::fs;
use std::path::Path;
use std::process::Command;

/// The maximum size of a picture, which every installation contains.
const MAX_BYTES: u64 = 100_000;

const SCREEN: View = View {
    height: 800,
    ..VIEWS[2]
};

/// The window for a figure, which has about the size of the frame that replaces it in the manual.
const FIGURE: View = View {
    width: 800,
    height: 480,
    ..VIEWS[2]
};

/// A script that hides the buttons, which would be of no use in a figure that stands still.
const WITHOUT_BUTTONS: &str = "for (const it of document.querySelectorAll('.embedded-row, .picture-switch')) it.hidden = true";

pub(super) struct Still {
    name: String,
    fragment: String,
    steps: &'static str,
    view: View,
}

/// The screens of the app, and the figures whose links `docs/raft.md` defines.
pub(super) fn all() -> Result<Vec<Still>> {
    let screens = SCREENS.iter().map(|&(name, fragment, steps)| Still {
        name: name.to_owned(),
        fragment: fragment.to_owned(),
        steps,
        view: SCREEN,
    });
    let introduction = fs::read_to_string(crate::root().join("docs/raft.md"))?;
    let figures = introduction.lines().filter_map(|line| {
        let (name, link) = line.strip_prefix('[')?.split_once("]: ")?;
        Some(Still {
            name: name.to_owned(),
            fragment: link[link.find('#')?..].to_owned(),
            steps: WITHOUT_BUTTONS,
            view: FIGURE,
        })
    });
    Ok(figures.chain(screens).collect())
}

impl Still {
    pub(super) fn name(&self) -> &str {
        &self.name
    }

    pub(super) fn server(&self) -> Option<Server> {
        Server::of_picture(self.name())
    }

    pub(super) fn record(&self, browser: &Browser, tools: &Tools) -> Result<()> {
        match self.server() {
            Some(server) => server.run(&browser.session, tools, |app| {
                self.record_at(browser, &format!("{app}{}", self.fragment))
            }),
            None => self.record_at(browser, &browser.url(&self.fragment)),
        }
    }

    fn record_at(&self, browser: &Browser, url: &str) -> Result<()> {
        let session = &browser.session;
        session.set_view(self.view)?;
        session.go(url)?;
        let trace = fs::read_to_string(crate::root().join("cli/tests/longest-log.jsonl"))?;
        let example = example_above(self.name())?;
        let script = format!("{FUNCTIONS} {}; await play(12)", self.steps);
        session.run(&script, &[json!(trace), json!(example)])?;
        let screenshot = crate::target().join("still.png");
        session.screenshot(&screenshot)?;
        let file = crate::root().join(format!("docs/pictures/{}.png", self.name));
        reduce_colours(&screenshot, &file)?;
        let bytes = fs::metadata(&file)?.len();
        say(format_args!("saved {} ({bytes} bytes)", file.display()));
        ensure!(bytes <= MAX_BYTES, "the picture exceeds {MAX_BYTES} bytes");
        Ok(())
    }
}

/// Reduces a screenshot to 256 colours, with which it is less than half as large.
fn reduce_colours(screenshot: &Path, file: &Path) -> Result<()> {
    let filter = "split[a][b];[a]palettegen=reserve_transparent=0[p];[b][p]paletteuse=dither=none";
    let mut ffmpeg = Command::new("ffmpeg");
    ffmpeg.args(["-v", "error", "-y", "-i"]).arg(screenshot);
    check(ffmpeg.args(["-vf", filter, "-pred", "none"]).arg(file))
}

/// The lines of the console block that stands directly above a picture in the manual.
fn example_above(name: &str) -> Result<Option<String>> {
    let docs = crate::root().join("docs");
    for chapter in glassraft_manual::chapters(&fs::read_to_string(docs.join("SUMMARY.md"))?) {
        let page = fs::read_to_string(docs.join(chapter.file))?;
        if let Some((above, _)) = page.split_once(&format!("(pictures/{name}.png)")) {
            let block = above
                .rsplit_once("```console\n")
                .and_then(|(_, rest)| rest.split_once("\n```"));
            return Ok(block.map(|(lines, _)| lines.to_owned()));
        }
    }
    Ok(None)
}

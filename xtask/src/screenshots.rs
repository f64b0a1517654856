//! `cargo xtask screenshots`: pictures of the app at each size and theme.

use crate::page;
use crate::setup::{Tool, set_up};
use crate::ui::{Stopwatch, say};
use anyhow::{Context, Result, bail};
use glassraft_launcher::Purpose;
use glassraft_webdriver::{Browser, Session, VIEWS, View};
use lexopt::{Arg, Parser, ValueExt as _};
use std::fs;
use std::path::PathBuf;
use std::time::Duration;

/// The longest wait for a leader. An election takes a few seconds at normal speed.
pub(crate) const LEADER_LIMIT: Duration = Duration::from_secs(30);

/// JavaScript that is true when the app shows a leader, or has played several systems.
pub(crate) const HAS_LEADER: &str = "\
    document.querySelector('[data-testid=\"side-by-side\"][data-done=\"true\"]') !== null || \
    document.querySelector('[data-testid=\"app\"][data-ready=\"true\"]') !== null && \
    document.querySelector('[data-testid^=\"node-\"][data-role=\"leader\"]') !== null";

/// JavaScript helpers for `--script`.
const PRELUDE: &str = "\
    const waitFor = (condition, ms = 10000) => new Promise((resolve, reject) => { \
        const start = performance.now(); \
        const look = () => { \
            const value = condition(); \
            if (value) resolve(value); \
            else if (performance.now() - start > ms) reject(new Error(`timed out: ${condition}`)); \
            else requestAnimationFrame(look); \
        }; \
        look(); \
    });\n";

#[derive(Debug)]
struct Options {
    out: PathBuf,
    only: String,
    hash: String,
    script: Option<String>,
    url: Option<String>,
}

pub(crate) fn chore(args: Parser) -> Result<()> {
    let options = parse(args)?;
    let views: Vec<View> = VIEWS
        .into_iter()
        .filter(|view| view.name.contains(&options.only))
        .collect();
    if views.is_empty() {
        bail!(
            "no view's name contains {:?}: {}",
            options.only,
            VIEWS.map(|view| view.name).join(", ")
        );
    }
    let tools = set_up(&[Tool::WasmTarget, Tool::Chromium])?;
    let browser = if options.url.is_some() {
        Browser::open_bare(tools.programs()?)?
    } else {
        Browser::open(tools.programs()?, &page::build_if_stale(Purpose::Run)?)?
    };
    let url = match &options.url {
        Some(url) => format!("{url}{}", options.hash),
        None => browser.url(&options.hash),
    };
    for view in views {
        let time = Stopwatch::start();
        let file = options.out.join(format!("{}.png", view.name));
        let shot = take(&browser.session, view, &url, &options);
        // Saved even if the wait failed: the picture helps to find out why.
        browser.session.screenshot(&file)?;
        for entry in browser.session.take_log()? {
            say(format_args!(
                "  browser console: {}: {}",
                entry.level, entry.message
            ));
        }
        shot.with_context(|| {
            format!(
                "{} shows the app at the time of the failure",
                file.display()
            )
        })?;
        say(format_args!("{} ({})", file.display(), time.read()));
    }
    Ok(())
}

fn take(session: &Session, view: View, url: &str, options: &Options) -> Result<()> {
    session.set_view(view)?;
    session.go(url)?;
    session.wait_for("a leader", LEADER_LIMIT, HAS_LEADER)?;
    if let Some(script) = &options.script {
        session
            .run(&format!("{PRELUDE}{script}"), &[])
            .context("the script failed")?;
    }
    // After two frames, the browser has drawn the changes of the script.
    session.run(
        "await new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))",
        &[],
    )?;
    Ok(())
}

fn parse(mut args: Parser) -> Result<Options> {
    let mut options = Options {
        out: crate::root().join("target").join("screenshots"),
        only: String::new(),
        hash: String::new(),
        script: None,
        url: None,
    };
    while let Some(arg) = args.next()? {
        match arg {
            Arg::Long("out") => options.out = args.value()?.into(),
            Arg::Long("only") => options.only = args.value()?.string()?,
            Arg::Long("hash") => options.hash = args.value()?.string()?,
            Arg::Long("url") => options.url = Some(args.value()?.string()?),
            Arg::Long("script") => {
                let file = PathBuf::from(args.value()?);
                let script = fs::read_to_string(&file)
                    .with_context(|| format!("cannot read {}", file.display()))?;
                options.script = Some(script);
            }
            other => return Err(other.unexpected().into()),
        }
    }
    Ok(options)
}

//! The frames per second of nine busy nodes, and the cost of an idle tab, beside those of another build.
//!
//! The browser records no trace here, because that would itself cost frames. The builds take turns, so that a slow minute of the
//! machine affects both.

use super::frames::{FRAMES, LEADER_LIMIT, pass_frames};
use super::views::prepare;
use crate::page;
use crate::screenshots::HAS_LEADER;
use crate::setup::Tools;
use crate::ui::say;
use anyhow::{Context, Result};
use glassraft_webdriver::{Browser, Session, VIEWS};
use serde_json::json;

const ROUNDS: usize = 3;

/// How long an idle tab is watched, in ms. It asks for no frames of its own meanwhile.
const IDLE_MS: u32 = 5_000;

/// What one visit has measured.
struct Round {
    frames_per_second: f64,
    /// The processor time of the main thread for one of those frames, in ms.
    frame_ms: f64,
    /// The part of the time in which the main thread of an idle tab works, in per cent.
    idle_share: f64,
}

/// Measures the built app, and the one at `other` if there is one.
pub(super) fn measure(tools: &Tools, other: Option<&str>) -> Result<()> {
    let browser = Browser::open(tools.programs()?, &page::dist())?;
    let session = &browser.session;
    session.set_size(VIEWS[0])?;
    let motion =
        json!({ "features": [{ "name": "prefers-reduced-motion", "value": "no-preference" }] });
    session.developer_tools("Emulation.setEmulatedMedia", &motion)?;
    let mut builds = vec![(browser.url(""), Vec::new())];
    builds.extend(other.map(|url| (url.to_owned(), Vec::new())));
    for round in 1..=ROUNDS {
        for (url, rounds) in &mut builds {
            say(format_args!("round {round} of {ROUNDS} at {url}"));
            rounds.push(visit(session, url)?);
        }
    }
    for (url, rounds) in &builds {
        say(format_args!(
            "{url}, the median and the range of {ROUNDS} rounds"
        ));
        let print = |what: &str, figure: fn(&Round) -> f64| {
            let mut all: Vec<f64> = rounds.iter().map(figure).collect();
            all.sort_by(f64::total_cmp);
            println!(
                "  {:>6.1} ({:.1} to {:.1}) {what}",
                all[ROUNDS / 2],
                all[0],
                all[ROUNDS - 1]
            );
        };
        print(
            "frames per second with nine nodes and two clients",
            |round| round.frames_per_second,
        );
        print("ms of the main thread for each of them", |round| {
            round.frame_ms
        });
        print("% of the main thread with five idle nodes", |round| {
            round.idle_share
        });
    }
    Ok(())
}

fn visit(session: &Session, url: &str) -> Result<Round> {
    open(session, &format!("{url}#nodes=5&seed=7"))?;
    // The first election has been told by then.
    pass_frames(session)?;
    let before = busy_seconds(session)?;
    session.run(
        "await new Promise(done => setTimeout(done, arguments[0]))",
        &[json!(IDLE_MS)],
    )?;
    let idle_share = (busy_seconds(session)? - before) * 100_000.0 / f64::from(IDLE_MS);

    open(session, &format!("{url}#nodes=9&seed=7"))?;
    prepare(session, &[])?;
    let prepared = busy_seconds(session)?;
    let seconds = pass_frames(session)?;
    Ok(Round {
        frames_per_second: f64::from(FRAMES) / seconds,
        frame_ms: (busy_seconds(session)? - prepared) * 1_000.0 / f64::from(FRAMES),
        idle_share,
    })
}

/// Loads the app as a first visitor would, who has no open console and no saved run.
fn open(session: &Session, url: &str) -> Result<()> {
    let origin = session.eval("location.origin")?;
    session.go("about:blank")?;
    if origin != "null" {
        session.developer_tools(
            "Storage.clearDataForOrigin",
            &json!({ "origin": origin, "storageTypes": "local_storage,indexeddb" }),
        )?;
    }
    session.go(url)?;
    session.wait_for("a leader", LEADER_LIMIT, HAS_LEADER)?;
    count_busy_time(session)
}

/// Lets the browser count what [`busy_seconds`] reads.
pub(super) fn count_busy_time(session: &Session) -> Result<()> {
    session
        .developer_tools(
            "Performance.enable",
            &json!({ "timeDomain": "threadTicks" }),
        )
        .map(drop)
}

/// The processor time that the page's main thread has used.
pub(super) fn busy_seconds(session: &Session) -> Result<f64> {
    let report = session.developer_tools("Performance.getMetrics", &json!({}))?;
    let mut metrics = report["metrics"].as_array().into_iter().flatten();
    metrics
        .find(|metric| metric["name"] == "TaskDuration")
        .and_then(|metric| metric["value"].as_f64())
        .context("the duration of tasks")
}

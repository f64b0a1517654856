//! What playing costs in the app of `cargo run`, beside another build.
//!
//! The browser records no trace here, because that would itself cost frames. The builds take turns, so that a slow minute of the
//! machine affects both.

use std::time::{Duration, Instant};

use anyhow::{Context, Result};
use glassraft_launcher::Purpose;
use glassraft_webdriver::{Browser, Session, View};
use serde_json::json;

use super::processes::browser_seconds;
use super::views::prepare;
use crate::page;
use crate::screenshots::HAS_LEADER;
use crate::setup::Tools;
use crate::ui::say;

const ROUNDS: usize = 3;

/// How long the app plays before it is measured, in ms. The first election has been told by then.
const WARM_UP_MS: u32 = 5_000;

/// How long a cluster at rest or under load is watched, and how long one that tells a write or a failover, in ms.
const WATCHED_MS: u32 = 5_000;
const STORY_MS: u32 = 12_000;

/// How many times slower the processor becomes, to stand for a phone or an old computer.
const SLOW: u32 = 4;

/// The longest wait for a link to a late moment.
const OPENING_LIMIT: Duration = Duration::from_secs(600);

const LAPTOP: View = View {
    name: "laptop",
    width: 1440,
    height: 900,
    dark: false,
};
const PHONE: View = View {
    name: "phone",
    width: 390,
    height: 664,
    dark: false,
};

/// Clicks an element unless there is none, and returns the times between the frames that follow.
const WATCH_FRAMES: &str = "const [selector, durationMs] = arguments;
    const times = [performance.now()];
    if (selector) setTimeout(() => document.querySelector(selector).dispatchEvent(new MouseEvent('click', { bubbles: true })), 100);
    while (times.at(-1) - times[0] < durationMs) {
        await new Promise(requestAnimationFrame);
        times.push(performance.now());
    }
    return times.slice(1).map((time, index) => time - times[index]);";

/// What happens while the app is measured.
#[derive(Clone, Copy)]
enum Activity {
    /// The run plays, and the benchmark asks for no frames of its own.
    Resting,
    Paused,
    /// Two simulated clients keep writing.
    Clients,
    /// The user clicks the element with this selector.
    Click(&'static str),
    /// The link leads to a late moment, and only the wait is measured.
    Opening,
}

const WRITE: Activity = Activity::Click("[data-testid=try-put]");
const FAILOVER: Activity = Activity::Click("[data-role=leader]");

struct Case {
    name: &'static str,
    fragment: &'static str,
    activity: Activity,
    slowdown: u32,
    window: View,
}

impl Case {
    const fn new(name: &'static str, fragment: &'static str, activity: Activity) -> Self {
        Self {
            name,
            fragment,
            activity,
            slowdown: 1,
            window: LAPTOP,
        }
    }

    const fn slow(self) -> Self {
        Self {
            slowdown: SLOW,
            ..self
        }
    }
}

const FIVE: &str = "nodes=5&seed=7";
const NINE: &str = "nodes=9&seed=7";

const CASES: [Case; 8] = [
    Case::new("five idle nodes", FIVE, Activity::Resting),
    Case::new("the same, paused", FIVE, Activity::Paused),
    Case::new("nine nodes and two clients", NINE, Activity::Clients),
    Case::new(
        "fifteen nodes and two clients",
        "nodes=15&seed=7",
        Activity::Clients,
    ),
    Case::new("nine nodes and two clients", NINE, Activity::Clients).slow(),
    Case::new("a write", FIVE, WRITE).slow(),
    Case::new("a failover", FIVE, FAILOVER).slow(),
    Case::new(
        "a link to the third hour of a run",
        "nodes=5&seed=7&at=1.7200000000",
        Activity::Opening,
    ),
];

/// The other views, systems and layouts, which are measured once.
const OTHER_CASES: [Case; 10] = [
    Case::new("a write in Logs", "nodes=5&seed=7&picture=logs", WRITE).slow(),
    Case::new(
        "a write in Sequence",
        "nodes=5&seed=7&picture=sequence",
        WRITE,
    )
    .slow(),
    Case::new(
        "a failover in Roles",
        "nodes=5&seed=7&picture=roles",
        FAILOVER,
    )
    .slow(),
    Case::new("a write in the paper's Raft", "system=raft&seed=7", WRITE).slow(),
    Case::new("a write in Redis", "system=redis&seed=7", WRITE).slow(),
    Case::new("a write in ZooKeeper", "system=zookeeper&seed=7", WRITE).slow(),
    Case::new("a write in Consul", "system=consul&seed=7", WRITE).slow(),
    Case::new(
        "a step of a lesson",
        "scene=the-leader-dies&pause=1",
        Activity::Click("[data-testid=lesson-next]"),
    )
    .slow(),
    Case::new(
        "a failover in Present",
        "nodes=5&seed=7&view=present",
        FAILOVER,
    )
    .slow(),
    Case {
        window: PHONE,
        ..Case::new("a failover on a phone", FIVE, FAILOVER).slow()
    },
];

/// A measured value with its unit.
type Figure = (f64, &'static str);

/// Measures the app of this clone, and the one at `other` if there is one.
pub(super) fn measure(tools: &Tools, other: Option<&str>) -> Result<()> {
    let browser = Browser::open(tools.programs()?, &page::build_if_stale(Purpose::Run)?)?;
    let session = &browser.session;
    let motion =
        json!({ "features": [{ "name": "prefers-reduced-motion", "value": "no-preference" }] });
    session.developer_tools("Emulation.setEmulatedMedia", &motion)?;
    let own = browser.url("");
    let builds = Vec::from_iter([Some(own.as_str()), other].into_iter().flatten());
    for case in &CASES {
        compare(session, case, &builds, ROUNDS)?;
    }
    for case in &OTHER_CASES {
        compare(session, case, &builds, 1)?;
    }
    Ok(())
}

/// Prints the median of each figure for each build.
fn compare(session: &Session, case: &Case, builds: &[&str], rounds: usize) -> Result<()> {
    match case.slowdown {
        1 => say(case.name),
        times => say(format_args!("{}, {times} times slower", case.name)),
    }
    let mut results = vec![Vec::new(); builds.len()];
    for _ in 0..rounds {
        for (url, visits) in builds.iter().zip(&mut results) {
            visits.push(visit(session, url, case)?);
        }
    }
    for (url, visits) in builds.iter().zip(results) {
        let medians = visits[0].iter().enumerate().map(|(place, (_, unit))| {
            let mut all = Vec::from_iter(visits.iter().map(|figures| figures[place].0));
            all.sort_by(f64::total_cmp);
            format!("{:.1} {unit}", all[rounds / 2])
        });
        println!("  {url}: {}", Vec::from_iter(medians).join(", "));
    }
    Ok(())
}

fn visit(session: &Session, url: &str, case: &Case) -> Result<Vec<Figure>> {
    slow_down(session, 1)?;
    session.set_size(case.window)?;
    let opening_seconds = open(session, &format!("{url}#{}", case.fragment))?;
    match case.activity {
        Activity::Opening => return Ok(vec![(opening_seconds, "s")]),
        Activity::Clients => prepare(session, &[])?,
        Activity::Paused => session.click("[data-testid=play]")?,
        Activity::Resting | Activity::Click(_) => {}
    }
    pass(session, WARM_UP_MS)?;
    slow_down(session, case.slowdown)?;
    match case.activity {
        Activity::Clients => watch_frames(session, None, WATCHED_MS),
        Activity::Click(selector) => watch_frames(session, Some(selector), STORY_MS),
        _ => watch_processors(session),
    }
}

fn watch_processors(session: &Session) -> Result<Vec<Figure>> {
    let thread_before = busy_seconds(session)?;
    let all_before = browser_seconds();
    pass(session, WATCHED_MS)?;
    let percent = |seconds: f64| seconds * 100_000.0 / f64::from(WATCHED_MS);
    let mut figures = vec![(
        percent(busy_seconds(session)? - thread_before),
        "% of a core for the main thread",
    )];
    if let Some((before, after)) = all_before.zip(browser_seconds()) {
        figures.push((
            percent(after - before),
            "% for all of the browser's processes",
        ));
    }
    Ok(figures)
}

fn watch_frames(session: &Session, clicked: Option<&str>, duration_ms: u32) -> Result<Vec<Figure>> {
    let before = busy_seconds(session)?;
    let gaps_ms: Vec<f64> =
        serde_json::from_value(session.run(WATCH_FRAMES, &[json!(clicked), json!(duration_ms)])?)?;
    let frames = gaps_ms.len() as f64;
    Ok(vec![
        (
            frames * 1_000.0 / gaps_ms.iter().sum::<f64>(),
            "frames a second",
        ),
        (
            (busy_seconds(session)? - before) * 1_000.0 / frames,
            "ms of the main thread for each",
        ),
        (
            gaps_ms.iter().copied().fold(0.0, f64::max),
            "ms for the longest",
        ),
    ])
}

fn pass(session: &Session, duration_ms: u32) -> Result<()> {
    let script = "await new Promise(done => setTimeout(done, arguments[0]))";
    session.run(script, &[json!(duration_ms)]).map(drop)
}

fn slow_down(session: &Session, times: u32) -> Result<()> {
    session
        .developer_tools("Emulation.setCPUThrottlingRate", &json!({ "rate": times }))
        .map(drop)
}

/// Loads the app as a first visitor would, who has no open console and no saved run. Returns the seconds until it shows a leader.
fn open(session: &Session, url: &str) -> Result<f64> {
    let origin = session.eval("location.origin")?;
    session.go("about:blank")?;
    if origin != "null" {
        session.developer_tools(
            "Storage.clearDataForOrigin",
            &json!({ "origin": origin, "storageTypes": "local_storage,indexeddb" }),
        )?;
    }
    let start = Instant::now();
    session.go(url)?;
    session.wait_for("a leader", OPENING_LIMIT, HAS_LEADER)?;
    let seconds = start.elapsed().as_secs_f64();
    count_busy_time(session)?;
    Ok(seconds)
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

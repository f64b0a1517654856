//! How long a first visit takes on a slow connection, from a host that compresses its files.

use crate::page;
use crate::setup::Tools;
use crate::ui::say;
use anyhow::Result;
use glassraft_launcher::Purpose;
use glassraft_webdriver::{Browser, MOUNT, Server, VIEWS};
use serde_json::json;
use std::time::Duration;

const MEGABITS_PER_SECOND: u32 = 10;
const LATENCY_MS: u32 = 40;
const VISITS: usize = 5;

/// Notes when the real cluster appears.
const WATCH: &str = "new MutationObserver(() => {
    if (document.querySelector('[data-testid=node-1]')) window.clusterMs ??= performance.now();
}).observe(document, { childList: true, subtree: true })";

const TIMES: &str = "window.clusterMs && [performance.getEntriesByName('first-contentful-paint')[0].startTime, clusterMs]";

pub(super) fn measure(tools: &Tools) -> Result<()> {
    page::build_if_stale(Purpose::Publish)?;
    say(format_args!(
        "{VISITS} first visits at {MEGABITS_PER_SECOND} Mbit/s, with a latency of {LATENCY_MS} ms"
    ));
    let server = Server::start_with_gzip(&page::dist(), MOUNT)?;
    let visits = (0..VISITS)
        .map(|_| visit(tools, server.url()))
        .collect::<Result<Vec<_>>>()?;
    for (index, what) in ["first picture", "running cluster"].iter().enumerate() {
        let mut times: Vec<f64> = visits.iter().map(|both| both[index]).collect();
        times.sort_by(f64::total_cmp);
        let least = times[0];
        let median = times[VISITS / 2];
        let most = times[VISITS - 1];
        println!("  {what}: {median:.0} ms (median; {least:.0} to {most:.0})");
    }
    Ok(())
}

/// The times of the first picture and of the running cluster in a new browser, in ms.
fn visit(tools: &Tools, url: &str) -> Result<[f64; 2]> {
    let browser = Browser::open_bare(tools.programs()?)?;
    let session = &browser.session;
    session.set_view(VIEWS[0])?;
    // The first page of a new browser would also pay for the browser's own start.
    session.go(&format!("{url}offline.js"))?;
    let bytes = MEGABITS_PER_SECOND * 125_000;
    let network = json!({ "offline": false, "latency": LATENCY_MS, "downloadThroughput": bytes, "uploadThroughput": bytes });
    session.developer_tools("Network.enable", &json!({}))?;
    session.developer_tools("Network.emulateNetworkConditions", &network)?;
    session.developer_tools(
        "Page.addScriptToEvaluateOnNewDocument",
        &json!({ "source": WATCH }),
    )?;
    session.go(url)?;
    let times = session.wait_for("the cluster", Duration::from_secs(90), TIMES)?;
    Ok(serde_json::from_value(times)?)
}

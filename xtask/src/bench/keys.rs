//! What a frame of the Cluster view costs with 20 000 keys, compared with 20.
//!
//! Both runs have equally long logs, two writing clients, and a crashed node that lacks every key. The cost is a mean,
//! because a median would miss the few frames in which the catalogs change.

use super::busy::{busy_seconds, count_busy_time};
use super::frames::{FRAMES, LEADER_LIMIT, pass_frames};
use super::views::prepare;
use crate::page;
use crate::screenshots::HAS_LEADER;
use crate::setup::Tools;
use crate::ui::say;
use anyhow::Result;
use glassraft_launcher::Purpose;
use glassraft_webdriver::{Browser, VIEWS};

const TRANSACTIONS: usize = 200;
const PUTS_IN_TRANSACTION: usize = 100;
const TRANSACTIONS_AT_ONCE: usize = 10;

/// Moves the catalogs by one row in each frame, down and up again.
const SCROLL: &str = "const scroll = step => {
        document.querySelector('.catalog-scroller').scrollTop = 28 * Math.abs(step % 12 - 6);
        requestAnimationFrame(() => scroll(step + 1));
    };
    scroll(0)";

/// Each state, with the script that leads to it from the one before.
const STATES: [(&str, &str); 4] = [
    (
        "as usual",
        "document.querySelector('[data-testid=drawer-toggle]').click()",
    ),
    (
        "enlarged",
        "document.querySelector('[data-testid=enlarge]').click()",
    ),
    (
        "with only differences",
        "document.querySelector('[data-testid=only-differences]').click()",
    ),
    ("while scrolling", SCROLL),
];

/// Measures the app at an address, or else the published one.
pub(super) fn measure(tools: &Tools, url: Option<&str>) -> Result<()> {
    if url.is_none() {
        page::build_if_stale(Purpose::Publish)?;
    }
    let few = costs(tools, url, 20)?;
    let many = costs(tools, url, TRANSACTIONS * PUTS_IN_TRANSACTION)?;
    for (place, (name, _)) in STATES.iter().enumerate() {
        println!(
            "  {:>6.2} times the cost of 20 keys, {name}",
            many[place] / few[place]
        );
    }
    Ok(())
}

fn costs(tools: &Tools, url: Option<&str>, keys: usize) -> Result<Vec<f64>> {
    let browser = Browser::open(tools.programs()?, &page::dist())?;
    let session = &browser.session;
    session.set_size(VIEWS[0])?;
    session.go(&url.map_or_else(|| browser.url("#nodes=5&seed=7"), str::to_owned))?;
    session.wait_for("a leader", LEADER_LIMIT, HAS_LEADER)?;
    let transactions = Vec::from_iter((0..TRANSACTIONS).map(|number| {
        let shelves = (number * PUTS_IN_TRANSACTION..).take(PUTS_IN_TRANSACTION.min(keys));
        let puts =
            Vec::from_iter(shelves.map(|shelf| format!("put /shelf/{:05} dune", shelf % keys)));
        format!(
            "etcdctl txn >/dev/null <<EOF &\n\n{}\n\n\nEOF",
            puts.join("\n")
        )
    }));
    let mut lines = vec!["kill n5".to_owned()];
    // A paused run moves on only for `run`.
    for some in transactions.chunks(TRANSACTIONS_AT_ONCE) {
        lines.extend_from_slice(some);
        lines.push("run 1s".to_owned());
    }
    prepare(session, &Vec::from_iter(lines.iter().map(String::as_str)))?;
    count_busy_time(session)?;
    let cost = |(name, script)| {
        session.run(script, &[])?;
        let before = busy_seconds(session)?;
        pass_frames(session)?;
        let ms = (busy_seconds(session)? - before) * 1_000.0 / f64::from(FRAMES);
        let heading =
            session.eval("document.querySelector('.catalog-footer .summary').textContent")?;
        say(format_args!("{ms:.2} ms per frame {name}, at {heading}"));
        Ok(ms)
    };
    STATES.into_iter().map(cost).collect()
}

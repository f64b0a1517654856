//! Waits for a condition in a page. A page with a `testClock` (`tests/browser/harness/`) lets its time pass meanwhile.

use crate::Session;
use anyhow::{Context as _, Result, bail, ensure};
use serde_json::{Value, json};
use std::time::{Duration, Instant};

/// The interval at which a page without a test clock checks its condition.
const CHECK_INTERVAL_MS: u32 = 25;

/// How long the page checks a condition by itself before it answers. A command costs the browser and its driver far more
/// than a check does.
const POLL_IN_PAGE_MS: u32 = 1_000;

/// How many frames of a test's own clock a wait is given, however long the machine needs for them.
const MAX_FRAMES: u64 = 5_000;

/// The limit for an element to become clickable.
const CLICK_LIMIT: Duration = Duration::from_secs(30);

impl Session {
    /// Waits until an expression in the page is neither null nor false, and returns its value. `what` describes the condition
    /// in the error. The real time in `limit` counts only once the page's frames have stopped or are used up.
    pub fn wait_for(&self, what: &str, limit: Duration, expression: &str) -> Result<Value> {
        let mut deadline = Instant::now() + limit;
        let mut frames = 0;
        loop {
            // An answer can be long on its way, so only a check that began after the deadline may fail the wait.
            let is_last = Instant::now() > deadline;
            let (value, passed) = self.poll(expression)?;
            if !value.is_null() && value != false {
                return Ok(value);
            }
            frames += passed;
            if passed > 0 && frames < MAX_FRAMES {
                deadline = Instant::now() + limit;
            } else {
                ensure!(
                    !is_last,
                    "timed out after {frames} frames and {limit:?}: {what}"
                );
            }
        }
    }

    /// Clicks the element that matches a CSS selector, once it exists, stands still and is not covered.
    pub fn click(&self, selector: &str) -> Result<()> {
        self.wait_until_clickable(selector)?;
        let element = self.find(selector)?;
        self.post(&format!("/element/{element}/click"), &json!({}))
            .with_context(|| format!("clicking {selector}"))
            .map(drop)
    }

    fn wait_until_clickable(&self, selector: &str) -> Result<()> {
        let obstacle = format!(
            "await ({})({})",
            include_str!("obstacle.js"),
            json!(selector)
        );
        self.wait_for(selector, CLICK_LIMIT, &format!("!{obstacle}"))
            .with_context(|| format!("cannot click: {}", self.eval(&obstacle).unwrap_or_default()))
            .map(drop)
    }

    /// Checks a condition for a while. Returns its last value, and how many frames of the test's clock have passed.
    fn poll(&self, expression: &str) -> Result<(Value, u64)> {
        let script = format!(
            "const check = async () => ({expression});
            let polled;
            const isMet = async () => {{
                polled = await check().then(value => ({{ value }}), error => ({{ thrown: String(error) }}));
                return polled.thrown || (polled.value ?? false) !== false;
            }};
            if (window.testClock) {{
                const framesBefore = testClock.frames;
                await testClock.until(isMet, {POLL_IN_PAGE_MS});
                return {{ ...polled, frames: testClock.frames - framesBefore || 0 }};
            }}
            for (let polledMs = 0; !await isMet() && polledMs < {POLL_IN_PAGE_MS}; polledMs += {CHECK_INTERVAL_MS}) {{
                await new Promise(next => setTimeout(next, {CHECK_INTERVAL_MS}));
            }}
            return polled;"
        );
        // A navigation interrupts the script. Any other failure happens again.
        let Ok(mut polled) = self.run(&script, &[]) else {
            return Ok((self.eval(expression)?, 0));
        };
        if let Some(error) = polled["thrown"].as_str() {
            bail!("javascript error: {error}");
        }
        Ok((
            polled["value"].take(),
            polled["frames"].as_u64().unwrap_or(0),
        ))
    }
}

//! The time that the app takes per animation frame, at normal speed.
//!
//! The times come from the browser's trace, so the app needs no code for it, and microtasks
//! count too, in which Yew renders. A frame lasts from one callback to the next.

use crate::screenshots::HAS_LEADER;
use crate::ui::say;
use anyhow::{Context, Result, ensure};
use glassraft_webdriver::Session;
use serde_json::{Value, json};
use std::time::Duration;

/// The longest wait for a leader.
pub(super) const LEADER_LIMIT: Duration = Duration::from_secs(30);

/// The number of frames to measure.
pub(super) const FRAMES: u32 = 300;

/// The event that starts a frame: its first callback.
const FRAME: &str = "FireAnimationFrame";

/// The events that are script. Nested ones are part of the outermost.
const SCRIPT: [&str; 6] = [
    FRAME,
    "FunctionCall",
    "EvaluateScript",
    "EventDispatch",
    "RunMicrotasks",
    "TimerFire",
];

/// The events of style, layout and paint.
const DRAWING: [&str; 5] = [
    "UpdateLayoutTree",
    "Layout",
    "PrePaint",
    "Paint",
    "Layerize",
];

/// An event of the browser's trace, with its times in microseconds.
#[derive(Clone, Debug, PartialEq)]
struct Span {
    name: String,
    /// The process and its thread.
    thread: (u64, u64),
    start: f64,
    length: f64,
}

/// The times of one frame, in milliseconds.
#[derive(Debug, PartialEq)]
struct Frame {
    script: f64,
    drawing: f64,
}

/// Measures the frames of the app at an address, and prints the figures.
pub(crate) fn measure(session: &Session, url: &str) -> Result<()> {
    say(format_args!("{url} in the browser, over {FRAMES} frames"));
    session.go(url)?;
    session.wait_for("a leader", LEADER_LIMIT, HAS_LEADER)?;
    next_frames(session).map(drop)
}

/// Measures the next frames, prints their times, and returns the median of script and drawing together, in ms. A
/// browser gives its trace only once.
pub(super) fn next_frames(session: &Session) -> Result<f64> {
    pass_frames(session)?;
    let mut frames = frames(&spans(&session.take_trace()?));
    frames.drain(..frames.len().saturating_sub(FRAMES as usize));
    ensure!(
        frames.len() >= 10,
        "the browser's trace has only {} frames",
        frames.len()
    );
    print("script", frames.iter().map(|frame| frame.script));
    print(
        "style, layout and paint",
        frames.iter().map(|frame| frame.drawing),
    );
    let mut totals: Vec<f64> = frames
        .iter()
        .map(|frame| frame.script + frame.drawing)
        .collect();
    totals.sort_by(f64::total_cmp);
    Ok(totals[totals.len() / 2])
}

/// Waits for the frames and returns the seconds that they took.
pub(super) fn pass_frames(session: &Session) -> Result<f64> {
    let script = "let frames = arguments[0];
        const start = performance.now();
        await new Promise(done => {
            const frame = () => frames-- > 0 ? requestAnimationFrame(frame) : done();
            frame();
        });
        return (performance.now() - start) / 1000;";
    session
        .run(script, &[json!(FRAMES)])?
        .as_f64()
        .context("the script did not return a duration")
}

fn print(what: &str, values: impl Iterator<Item = f64>) {
    let mut values: Vec<f64> = values.collect();
    values.sort_by(f64::total_cmp);
    let at = |percent: usize| values[(values.len() - 1) * percent / 100];
    println!(
        "  {:>6.2} ms per frame (median), {:.2} at the 99th percentile: {what}",
        at(50),
        at(99)
    );
}

fn spans(trace: &[Value]) -> Vec<Span> {
    let read = |event: &Value| {
        Some(Span {
            name: event["name"].as_str()?.to_owned(),
            thread: (event["pid"].as_u64()?, event["tid"].as_u64()?),
            start: event["ts"].as_f64()?,
            length: event["dur"].as_f64()?,
        })
    };
    trace.iter().filter_map(read).collect()
}

/// The complete frames of a trace, on the thread that runs the app.
fn frames(spans: &[Span]) -> Vec<Frame> {
    let Some(thread) = spans
        .iter()
        .find(|span| span.name == FRAME)
        .map(|span| span.thread)
    else {
        return Vec::new();
    };
    let mut here: Vec<_> = spans.iter().filter(|span| span.thread == thread).collect();
    // Of two events with the same start, the longer one contains the other.
    here.sort_by(|one, other| {
        one.start
            .total_cmp(&other.start)
            .then(other.length.total_cmp(&one.length))
    });
    let mut starts = Vec::new();
    for span in here.iter().filter(|span| span.name == FRAME) {
        // One frame can run several callbacks in a row.
        if starts.last().is_none_or(|last| span.start > last + 4_000.0) {
            starts.push(span.start);
        }
    }
    let sum = |names: &[&str], from: f64, to: f64| {
        let mut end = 0.0;
        let mut total = 0.0;
        for span in here.iter().filter(|span| (from..to).contains(&span.start)) {
            if names.contains(&span.name.as_str()) && span.start >= end {
                end = span.start + span.length;
                total += span.length;
            }
        }
        total / 1000.0
    };
    let frame = |pair: &[f64]| Frame {
        script: sum(&SCRIPT, pair[0], pair[1]),
        drawing: sum(&DRAWING, pair[0], pair[1]),
    };
    starts.windows(2).map(frame).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nested_script_counts_once_and_other_threads_not() {
        let span = |name: &str, tid, start, length| Span {
            name: name.to_owned(),
            thread: (7, tid),
            start,
            length,
        };
        let spans = [
            span(FRAME, 1, 0.0, 2_000.0),
            span("FunctionCall", 1, 100.0, 1_000.0),
            span("RunMicrotasks", 1, 2_000.0, 500.0),
            span("FunctionCall", 2, 2_100.0, 9_000.0),
            span("Paint", 1, 3_000.0, 250.0),
            span(FRAME, 1, 16_000.0, 1_000.0),
        ];
        assert_eq!(
            frames(&spans),
            [Frame {
                script: 2.5,
                drawing: 0.25
            }]
        );
    }
}

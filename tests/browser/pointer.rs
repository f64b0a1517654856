//! Clicks, double clicks and drags at a point of the window, whatever is there by then.

use std::fmt;

use anyhow::Result;
use serde::Deserialize;
use serde_json::json;

use crate::page::Page;

/// The time of the first gesture, in seconds since 1970. Its value has no meaning.
const FIRST_GESTURE_S: f64 = 2e9;

/// The time between two gestures, which is too long for a double tap, and between two events of one gesture, in seconds.
const BETWEEN_GESTURES_S: f64 = 2.0;
const BETWEEN_EVENTS_S: f64 = 0.06;

/// A point of the window, in CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize)]
pub(crate) struct Point {
    pub(crate) x: f64,
    pub(crate) y: f64,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Pointer {
    Mouse,
    Finger,
}

#[derive(Clone, Copy)]
enum Stage {
    Hover,
    Down,
    Move,
    Up,
}

/// The events of one gesture. They carry their own times, so that the speed of the machine cannot make two taps a double tap.
struct Gesture<'a> {
    page: &'a Page,
    pointer: Pointer,
    time_s: f64,
}

impl Pointer {
    /// Clicks so many times in a row. `gesture` counts the gestures of the test.
    pub(crate) fn click(self, page: &Page, at: Point, clicks: u8, gesture: usize) -> Result<()> {
        let mut events = Gesture::new(page, self, gesture);
        events.send(Stage::Hover, at, 0)?;
        for count in 1..=clicks {
            if count > 1 {
                // The app redraws between the clicks of a person.
                page.two_frames()?;
            }
            events.send(Stage::Down, at, count)?;
            events.send(Stage::Up, at, count)?;
        }
        Ok(())
    }

    /// Drags from one point to another. `gesture` counts the gestures of the test.
    pub(crate) fn drag(self, page: &Page, from: Point, to: Point, gesture: usize) -> Result<()> {
        let halfway = Point {
            x: from.x.midpoint(to.x),
            y: from.y.midpoint(to.y),
        };
        let mut events = Gesture::new(page, self, gesture);
        events.send(Stage::Hover, from, 0)?;
        events.send(Stage::Down, from, 1)?;
        events.send(Stage::Move, halfway, 1)?;
        events.send(Stage::Move, to, 1)?;
        // The finger rests before it is lifted, or the page would go on scrolling in real time.
        events.time_s += BETWEEN_GESTURES_S / 4.0;
        events.send(Stage::Up, to, 1)
    }
}

impl<'a> Gesture<'a> {
    fn new(page: &'a Page, pointer: Pointer, number: usize) -> Self {
        Self {
            page,
            pointer,
            time_s: FIRST_GESTURE_S + number as f64 * BETWEEN_GESTURES_S,
        }
    }

    fn send(&mut self, stage: Stage, at: Point, clicks: u8) -> Result<()> {
        self.time_s += BETWEEN_EVENTS_S;
        let mouse = |kind: &str, button: &str| {
            let event = json!({ "type": kind, "x": at.x, "y": at.y, "button": button, "clickCount": clicks });
            ("Input.dispatchMouseEvent", event)
        };
        let finger = |kind: &str| {
            let event = json!({ "type": kind, "touchPoints": [{ "x": at.x, "y": at.y }] });
            ("Input.dispatchTouchEvent", event)
        };
        let (command, mut event) = match (self.pointer, stage) {
            (Pointer::Mouse, Stage::Hover) => mouse("mouseMoved", "none"),
            (Pointer::Mouse, Stage::Down) => mouse("mousePressed", "left"),
            (Pointer::Mouse, Stage::Move) => mouse("mouseMoved", "left"),
            (Pointer::Mouse, Stage::Up) => mouse("mouseReleased", "left"),
            (Pointer::Finger, Stage::Hover) => return Ok(()),
            (Pointer::Finger, Stage::Down) => finger("touchStart"),
            (Pointer::Finger, Stage::Move) => finger("touchMove"),
            (Pointer::Finger, Stage::Up) => finger("touchEnd"),
        };
        event["timestamp"] = json!(self.time_s);
        self.page
            .session()
            .developer_tools(command, &event)
            .map(drop)
    }
}

impl fmt::Display for Point {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "({}, {})", self.x, self.y)
    }
}

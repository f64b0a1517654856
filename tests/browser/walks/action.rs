//! The actions of a walk, and how the browser performs them.

use std::fmt;

use anyhow::{Context as _, Result};
use glassraft_webdriver::View;
use serde::Deserialize;
use serde_json::json;

use crate::keyboard::press;
use crate::page::Page;
use crate::pointer::{Point, Pointer};

/// The maximum number of fields that one action fills in.
const MAX_FILLED_FIELDS: usize = 8;

/// Something on the page that `walk.pick` in `page.js` has found.
#[derive(Clone, Debug, PartialEq, Deserialize)]
pub(super) struct Target {
    pub(super) name: String,
    pub(super) kind: TargetKind,
    pub(super) at: Point,
}

#[derive(Clone, Copy, Debug, PartialEq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum TargetKind {
    Field,
    List,
    Other,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Action {
    Click(Pointer, Target),
    DoubleClick(Pointer, Target),
    Drag(Pointer, Target, Point),
    /// Clicks a field, types into it, and presses a key.
    Type(Pointer, Target, &'static str, &'static str),
    /// Types one of these texts after the other into each field that is shown, and presses Enter in the last.
    FillIn([&'static str; 3]),
    /// Chooses the option of a list whose place is this number, counted round and round.
    Choose(Target, u32),
    Press(&'static str),
    Scroll(Point, i32),
    /// Lets so many frames pass.
    Wait(u32),
    Resize(u32, u32),
    Back,
    Forward,
    Reload,
    /// Closes the browser, and opens the app's plain address.
    Restart,
    /// Presses Escape until nothing is open.
    CloseAll,
}

impl Action {
    /// Performs the action with this number in its walk.
    pub(super) fn perform(&self, page: &Page, number: usize) -> Result<()> {
        let session = page.session();
        match self {
            Self::Click(pointer, target) => pointer.click(page, target.at, 1, number),
            Self::DoubleClick(pointer, target) => pointer.click(page, target.at, 2, number),
            Self::Drag(pointer, target, to) => pointer.drag(page, target.at, *to, number),
            Self::Type(pointer, target, text, key) => {
                pointer.click(page, target.at, 1, number)?;
                session.developer_tools("Input.insertText", &json!({ "text": text }))?;
                press(page, key)
            }
            Self::FillIn(texts) => fill_in(page, texts),
            Self::Choose(target, place) => {
                let arguments = [json!(target.at.x), json!(target.at.y), json!(place)];
                session
                    .run("walk.choose(...arguments)", &arguments)
                    .map(drop)
            }
            Self::Press(key) => press(page, key),
            Self::Scroll(at, distance) => {
                let wheel = json!({ "type": "mouseWheel", "x": at.x, "y": at.y, "deltaX": 0, "deltaY": distance });
                session
                    .developer_tools("Input.dispatchMouseEvent", &wheel)
                    .map(drop)
            }
            &Self::Resize(width, height) => session.set_size(View {
                name: "resized",
                width,
                height,
                dark: false,
            }),
            Self::Back => travel(page, "Back"),
            Self::Forward => travel(page, "Forward"),
            Self::Reload => keeping_the_work(page, || {
                session.reload()?;
                page.wait_until_shown()
            }),
            Self::Restart => keeping_the_work(page, || page.restart_at_own_speed()),
            Self::Wait(_) | Self::CloseAll => Ok(()),
        }
    }

    /// How many frames pass before the next action. After most, there is time for only one, so the next action interrupts.
    pub(super) fn frames(&self) -> u32 {
        match self {
            Self::Wait(frames) => *frames,
            _ => 1,
        }
    }
}

fn fill_in(page: &Page, texts: &[&str]) -> Result<()> {
    let session = page.session();
    for (place, text) in (0..MAX_FILLED_FIELDS).zip(texts.iter().cycle()) {
        if session.run("return walk.selectField(arguments[0])", &[json!(place)])? == false {
            break;
        }
        session.developer_tools("Input.insertText", &json!({ "text": text }))?;
    }
    press(page, "Enter")
}

/// Loads the page again, and checks that it shows the work that it showed before.
fn keeping_the_work(page: &Page, load: impl FnOnce() -> Result<()>) -> Result<()> {
    let work = page.session().eval("await walk.settledWork()")?;
    load()?;
    if work.is_null() {
        return Ok(());
    }
    let waited = page.wait_for("the same work", &format!("walk.work() === {work}"));
    let found = page.session().eval("walk.work()")?;
    waited
        .map(drop)
        .with_context(|| format!("expected {work}\nfound    {found}"))
}

/// Goes back or forward in the history, unless that would leave the app.
fn travel(page: &Page, direction: &str) -> Result<()> {
    if page
        .session()
        .eval(&format!("navigation.canGo{direction}"))?
        == true
    {
        page.session().travel(&direction.to_lowercase())?;
        page.wait_until_shown()?;
    }
    Ok(())
}

impl fmt::Display for Target {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{} at {}", self.name, self.at)
    }
}

impl fmt::Display for Action {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Click(_, target) => write!(out, "click {target}"),
            Self::DoubleClick(_, target) => write!(out, "double-click {target}"),
            Self::Drag(_, target, to) => write!(out, "drag {target} to {to}"),
            Self::Type(_, target, text, key) => {
                write!(out, "type {text:?} and {key} into {target}")
            }
            Self::FillIn(texts) => write!(out, "fill in the fields with {texts:?}"),
            Self::Choose(target, place) => write!(out, "choose option {place} of {target}"),
            Self::Press(key) => write!(out, "press {key:?}"),
            Self::Scroll(at, distance) => write!(out, "scroll by {distance} at {at}"),
            Self::Wait(frames) => write!(out, "wait for {frames} frames"),
            Self::Resize(width, height) => write!(out, "resize to {width}×{height}"),
            Self::Back => write!(out, "go back"),
            Self::Forward => write!(out, "go forward"),
            Self::Reload => write!(out, "reload"),
            Self::Restart => write!(out, "restart the browser"),
            Self::CloseAll => write!(out, "press Escape until nothing is open"),
        }
    }
}

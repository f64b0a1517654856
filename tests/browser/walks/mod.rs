//! Random walks, which use the app as a restless person would.
//!
//! The other tests each follow one rehearsed path. A walk knows nothing of the app's features: it picks among whatever is visible and
//! enabled, so a new control is covered from the start. After each action, the browser's console must be free of errors and the app
//! must still respond. Now and then, and at its end, the walk checks that Escape closes whatever is open.
//!
//! It also reloads the page and restarts the browser, after which the lesson, quiz, question or task must be as it was left.
//!
//! A walk owns its page's clock, so its seed gives the same actions as long as the app stays the same.

mod action;
mod choice;
mod visits;

use std::env;
use std::ops::Range;

use anyhow::{Context as _, Result, bail, ensure};
use glassraft_webdriver::View;
use serde::Deserialize;
use serde_json::json;

use crate::keyboard::press;
use crate::page::{Page, with_empty_window};

use action::Action;
use choice::{Chooser, Opened};

/// The variable that replaces the usual walks by long ones with these seeds, such as `100..120`.
const SEEDS: &str = "GLASSRAFT_WALKS";

/// The number of actions in a usual walk and in a long one. A short walk is the beginning of the long one with the same seed.
const USUAL_ACTIONS: usize = 50;
const LONG_ACTIONS: usize = 250;

/// Where the walks begin: in each destination, in the presenter mode, and with each system.
const STARTS: [&str; 9] = [
    "",
    "#learn",
    "#exam",
    "#teach",
    "#view=present",
    "#system=raft",
    "#system=redis",
    "#system=zookeeper",
    "#system=consul",
];

const LAPTOP: View = View {
    name: "laptop",
    width: 1366,
    height: 650,
    dark: false,
};

const PHONE: View = View {
    name: "phone",
    width: 390,
    height: 664,
    dark: false,
};

/// How often Escape may have to be pressed, since menus, dialogs and answers can lie on top of each other.
const MAX_ESCAPES: usize = 8;

#[test]
fn a_random_walk_on_a_laptop_finds_no_fault() -> Result<()> {
    walk_with_each_seed(LAPTOP)
}

#[test]
fn a_random_walk_on_a_phone_finds_no_fault() -> Result<()> {
    walk_with_each_seed(PHONE)
}

/// Takes all walks even if one fails, because a long series would otherwise have to be repeated for each fault.
fn walk_with_each_seed(device: View) -> Result<()> {
    let (seeds, length) = seeds_and_length()?;
    let mut failed = Vec::new();
    for seed in seeds {
        let mut taken = Vec::new();
        let result = with_empty_window(&format!("walk-{}-{seed}", device.name), |page| {
            walk(page, device, seed, length, &mut taken)
        });
        if let Err(error) = result {
            println!("the walk with the seed {seed} on a {}:", device.name);
            for (number, action) in (1..).zip(&taken) {
                println!("{number:4}. {action}");
            }
            println!("failed: {error:#}");
            let next = seed + 1;
            println!("repeat it: {SEEDS}={seed}..{next} cargo xtask test browser -- walks::\n");
            failed.push(seed);
        }
    }
    ensure!(failed.is_empty(), "the seeds {failed:?} failed");
    Ok(())
}

/// Usually, there is one walk from each start.
fn seeds_and_length() -> Result<(Range<usize>, usize)> {
    if let Ok(given) = env::var(SEEDS) {
        let range = given
            .split_once("..")
            .and_then(|(first, end)| Some(first.parse().ok()?..end.parse().ok()?))
            .with_context(|| format!("{SEEDS} must be a range such as 100..120"))?;
        return Ok((range, LONG_ACTIONS));
    }
    let first = usize::try_from(glassraft_sample::seed())?;
    let length = glassraft_sample::sample_size(USUAL_ACTIONS, LONG_ACTIONS);
    Ok((first..first + STARTS.len(), length))
}

fn walk(
    page: &Page,
    device: View,
    seed: usize,
    length: usize,
    taken: &mut Vec<Action>,
) -> Result<()> {
    let has_touch = device.width < LAPTOP.width;
    let touch = json!({ "enabled": has_touch });
    // Most tests run with reduced motion, so half of the walks have all of it.
    let motion = ["no-preference", "reduce"][seed % 2];
    let media = json!({ "features": [{ "name": "prefers-reduced-motion", "value": motion }] });
    let session = page.session();
    session.set_size(device)?;
    session.developer_tools("Emulation.setTouchEmulationEnabled", &touch)?;
    session.developer_tools("Emulation.setEmulatedMedia", &media)?;
    page.before_each_page(include_str!("page.js"))?;
    page.open(STARTS[seed % STARTS.len()])?;
    // At the speed of most tests, no phase would wait for its caption.
    page.set_pace(2 + seed % 3)?;

    let mut chooser = Chooser::new(seed, device, has_touch);
    let mut opened = Opened::Nothing;
    let mut open = Vec::new();
    for number in 1..=length {
        let action = chooser.next(page, opened)?;
        taken.push(action.clone());
        action.perform(page, number)?;
        let mut state = look(page, action.frames())?;
        if !state.has_drawn {
            check_response(page)?;
        }
        if action == Action::CloseAll {
            close_all(page)?;
            state.open.clear();
        }
        let has_opened = state.open.iter().any(|name| !open.contains(name));
        opened = match (has_opened, state.has_fields) {
            (false, _) => Opened::Nothing,
            (true, false) => Opened::WithoutFields,
            (true, true) => Opened::WithFields,
        };
        open = state.open;
    }
    taken.push(Action::CloseAll);
    close_all(page)?;
    check_response(page)
}

/// What `walk.look` in `page.js` reports.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct PageState {
    /// Whether the app has changed the page since the last look.
    has_drawn: bool,
    /// The dialogs, menus, forms and answers that are open.
    open: Vec<String>,
    /// Whether any field can be typed into.
    has_fields: bool,
}

/// Lets some frames pass, and fails if the browser's console has an error.
fn look(page: &Page, frames: u32) -> Result<PageState> {
    let state = page
        .session()
        .run("return walk.look(arguments[0])", &[json!(frames)]);
    page.check_browser_console()?;
    Ok(serde_json::from_value(state?)?)
}

/// If an action has changed nothing, that may be right, or the app may be dead. The search tells, because it opens on every screen.
fn check_response(page: &Page) -> Result<()> {
    const SEARCH: &str = "search-dialog";
    let has_search =
        || Ok::<_, anyhow::Error>(look(page, 1)?.open.iter().any(|name| name == SEARCH));
    // While a `select` shows its list, the browser keeps all keys from the page.
    if page
        .session()
        .eval("!!document.querySelector('select:open')")?
        == true
    {
        press(page, "Escape")?;
    }
    if !has_search()? {
        press(page, "Control+k")?;
        ensure!(has_search()?, "the app does not respond to Ctrl-K");
    }
    press(page, "Escape")?;
    ensure!(!has_search()?, "Escape does not close the search");
    Ok(())
}

fn close_all(page: &Page) -> Result<()> {
    let mut open = Vec::new();
    for _ in 0..MAX_ESCAPES {
        open = look(page, 1)?.open;
        if open.is_empty() {
            return Ok(());
        }
        press(page, "Escape")?;
    }
    bail!("Escape does not close {open:?}")
}

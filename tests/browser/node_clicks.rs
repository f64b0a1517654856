//! What a click does on each part of a node, on a hint and on the idle client. Each click goes to a point of the window, as a user's does.

use std::cell::Cell;

use anyhow::{Context as _, Result, ensure};
use glassraft_webdriver::View;
use serde_json::json;

use crate::keyboard::{press, wait_for_focus};
use crate::lessons::wait_for_pause;
use crate::page::{Page, with_page};
use crate::pause;
use crate::pointer::{Point, Pointer};
use crate::share::{KEEP_OUTPUT, save_picture};
use crate::viewports::{resize, room};

const START: &str = "#nodes=5&seed=7";

const LAPTOP: View = room("laptop", 1440, 900);
const PHONE: View = room("phone", 390, 664);

/// Whether the tip of the hint lies on the edge of its bubble, clear of the corners, and points at a head.
const IS_TIP_ATTACHED: &str = "(() => {
    const [tip, bubble] = ['path', 'rect'].map(part => document.querySelector(`.node-hint ${part}`)?.getBoundingClientRect());
    if (!tip) return false;
    const x = tip.x + tip.width / 2;
    const y = tip.y + tip.height / 2;
    const head = document.querySelector('.card-head.leader .head-fill, .without-roles .head-fill').getBoundingClientRect();
    const isOnEdge = Math.min(Math.abs(y - bubble.top), Math.abs(y - bubble.bottom)) < 1;
    return isOnEdge && bubble.left < tip.left && tip.right < bubble.right && head.left < x && x < head.right;
})()";

/// A user's mouse or finger on a page.
struct Hand<'a> {
    page: &'a Page,
    pointer: Pointer,
    gestures: Cell<usize>,
}

impl<'a> Hand<'a> {
    fn new(page: &'a Page, pointer: Pointer) -> Self {
        Self {
            page,
            pointer,
            gestures: Cell::new(0),
        }
    }

    /// The middle of an element, once it stands still.
    fn middle(&self, selector: &str) -> Result<Point> {
        let middle = format!(
            "await (async () => {{
                const box = () => document.querySelector({selector:?})?.getBoundingClientRect();
                const before = JSON.stringify(box());
                await testClock.paint();
                const now = box();
                return now?.width > 0 && JSON.stringify(now) === before && {{ x: now.x + now.width / 2, y: now.y + now.height / 2 }};
            }})()"
        );
        let found = self.page.wait_for(selector, &middle)?;
        Ok(serde_json::from_value(found)?)
    }

    fn click(&self, selector: &str) -> Result<()> {
        let gesture = self.gestures.replace(self.gestures.get() + 1);
        let at = self.middle(selector)?;
        self.pointer.click(self.page, at, 1, gesture)
    }

    fn send_mouse(&self, selector: &str, kind: &str, button: &str) -> Result<()> {
        let Point { x, y } = self.middle(selector)?;
        let event = json!({ "type": kind, "x": x, "y": y, "button": button, "clickCount": 1 });
        let session = self.page.session();
        session.developer_tools("Input.dispatchMouseEvent", &event)?;
        Ok(())
    }

    fn hover(&self, selector: &str) -> Result<()> {
        self.send_mouse(selector, "mouseMoved", "none")
    }

    fn right_click(&self, selector: &str) -> Result<()> {
        self.send_mouse(selector, "mousePressed", "right")?;
        self.send_mouse(selector, "mouseReleased", "right")
    }

    /// Checks that a click on each part of n1 crashes or restarts it, and opens no menu.
    fn toggle_by(&self, parts: &[&str]) -> Result<()> {
        for part in parts {
            let was_crashed = self.page.attribute("node-1", "data-role")? == "crashed";
            self.click(part)?;
            let toggled = self.page.wait_until_crashed(1, !was_crashed);
            toggled.context(part.to_string())?;
            ensure!(self.page.count("menu")? == 0, "{part}");
        }
        Ok(())
    }
}

fn close_menu_of_running_node(page: &Page, node: u64) -> Result<()> {
    page.wait_for_text("menu", &format!("Node n{node}"))?;
    ensure!(page.attribute(&format!("node-{node}"), "data-role")? != "crashed");
    press(page, "Escape")?;
    page.wait_for("no menu", "!document.querySelector('[data-testid=menu]')")?;
    Ok(())
}

#[test]
fn the_word_leader_crashes_the_leader_and_so_does_the_rest_of_its_head() -> Result<()> {
    for (shown, view, pointer) in [
        ("", LAPTOP, Pointer::Mouse),
        ("", PHONE, Pointer::Finger),
        ("&view=present", LAPTOP, Pointer::Mouse),
        ("&view=embed", LAPTOP, Pointer::Mouse),
    ] {
        with_page("head-clicks", &format!("{START}{shown}"), |page| {
            ensure!(page.leader_after(0)?.id == 1);
            resize(page, view)?;
            Hand::new(page, pointer).toggle_by(&[
                "[data-testid=head-1].leader .of-role",
                "[data-testid=head-1] .of-term",
                "[data-testid=head-1] .name",
                "[data-testid=head-1] .head-fill",
            ])
        })
        .with_context(|| format!("{}{shown}", view.name))?;
    }
    Ok(())
}

#[test]
fn each_view_crashes_a_node_by_its_words_and_selects_it_by_its_dots_or_a_right_click() -> Result<()>
{
    let term = "[data-head='1'] .of-term";
    // In the Roles view, the box of crashed nodes has no room for their terms.
    for (picture, second) in [
        ("cluster", term),
        ("logs", term),
        ("sequence", term),
        ("roles", "[data-head='1'] .name"),
    ] {
        let parts = ["[data-head='1'] .of-role", second];
        let address = format!("{START}&view=present&picture={picture}");
        with_page("view-clicks", &address, |page| {
            page.wait_for_attribute("node-1", "data-role", "leader")?;
            resize(page, LAPTOP)?;
            let hand = Hand::new(page, Pointer::Mouse);
            hand.click("[data-testid=more-1]")?;
            close_menu_of_running_node(page, 1)?;
            hand.right_click(parts[0])?;
            close_menu_of_running_node(page, 1)?;
            hand.toggle_by(&parts)
        })
        .context(picture)?;
    }
    Ok(())
}

#[test]
fn no_message_takes_a_tap_on_the_dots_in_logs() -> Result<()> {
    let among_heartbeats = "#nodes=5&seed=9&at=196.1992693&picture=logs";
    with_page("logs-dots", among_heartbeats, |page| {
        page.leader_after(0)?;
        resize(page, PHONE)?;
        let hand = Hand::new(page, Pointer::Finger);
        for node in 1..=5 {
            hand.click(&format!("[data-testid=more-{node}]"))?;
            close_menu_of_running_node(page, node)?;
        }
        Ok(())
    })
}

#[test]
fn a_finger_finds_the_dots_of_narrow_cards() -> Result<()> {
    with_page("narrow-dots", "", |page| {
        let hand = Hand::new(page, Pointer::Finger);
        for nodes in [3, 5, 7, 11] {
            page.open(&format!("#nodes={nodes}&seed=7"))?;
            page.leader_after(0)?;
            resize(page, PHONE)?;
            let side = "(({ width, height }) => Math.min(width, height))(
                document.querySelector('[data-testid=more-2]').getBoundingClientRect())";
            let side_px = page.session().eval(side)?.as_f64().context("a size")?;
            ensure!(side_px > 23.9, "{side_px} px with {nodes} nodes");
            hand.click("[data-testid=more-2]")?;
            close_menu_of_running_node(page, 2)?;
        }
        Ok(())
    })
}

#[test]
fn the_cue_stands_above_the_card_and_leaves_after_the_click() -> Result<()> {
    with_page("click-cue", START, |page| {
        page.leader_after(0)?;
        pause(page)?;
        let hand = Hand::new(page, Pointer::Mouse);
        let role = "[data-testid=head-2] .of-role";
        hand.hover(role)?;
        page.wait_for_text("click-cue", "Click to crash it")?;
        let is_clear = format!(
            "document.querySelector('[data-testid=click-cue] rect').getBoundingClientRect().bottom
                <= document.querySelector('[data-testid=head-2]').getBoundingClientRect().top
            && document.querySelector({role:?}).getBoundingClientRect().width > 0"
        );
        ensure!(page.session().eval(&is_clear)? == true);

        hand.click(role)?;
        page.wait_for_text("head-2", "crashed")?;
        hand.hover("[data-testid=head-2] .of-term")?;
        page.two_frames()?;
        ensure!(page.count("click-cue")? == 0);
        hand.hover("[data-testid=sentence]")?;
        hand.hover(role)?;
        page.wait_for_text("click-cue", "Click to restart it")
    })
}

#[test]
fn a_click_on_the_hint_crashes_the_leader() -> Result<()> {
    for (view, pointer) in [(LAPTOP, Pointer::Mouse), (PHONE, Pointer::Finger)] {
        with_page("hint-click", START, |page| {
            page.leader_after(0)?;
            resize(page, view)?;
            Hand::new(page, pointer).toggle_by(&["[data-testid=first-click] rect"])
        })
        .context(view.name)?;
    }
    Ok(())
}

#[test]
fn a_hint_keeps_its_tip_in_clusters_and_windows_of_every_size() -> Result<()> {
    with_page("hint-tip", "", |page| {
        for nodes in [1, 2, 3, 5, 15] {
            page.open(&format!("#nodes={nodes}&seed=7"))?;
            page.leader_after(0)?;
            for view in [room("wide", 1920, 1080), LAPTOP, PHONE] {
                resize(page, view)?;
                let what = format!("the tip with {nodes} nodes, {}", view.name);
                page.wait_for(&what, IS_TIP_ATTACHED)?;
            }
        }
        page.open("#scene=one-value-then-five-copies&pause=1")?;
        wait_for_pause(page, 1)?;
        page.click("answer-1")?;
        for view in [LAPTOP, PHONE] {
            resize(page, view)?;
            page.wait_for("the tip of the invitation", IS_TIP_ATTACHED)?;
        }
        Ok(())
    })
}

#[test]
fn any_node_accepts_the_invitation_to_cut_the_power() -> Result<()> {
    with_page(
        "invited-power",
        "#scene=a-write-becomes-durable&pause=4",
        |page| {
            wait_for_pause(page, 4)?;
            if page.count("answer-1")? > 0 {
                page.click("answer-1")?;
            }
            page.wait_for_text("invitation", "Cut the power")?;
            Hand::new(page, Pointer::Mouse).click("[data-testid=head-4] .of-role")?;
            wait_for_pause(page, 5)?;
            page.wait_for_attribute("lesson", "data-left", "false")
        },
    )
}

#[test]
fn an_invitation_stays_in_sight_while_its_node_is_pointed_at_and_takes_a_tap_on_the_role()
-> Result<()> {
    with_page(
        "invited-role",
        "#scene=parts-of-a-cluster&pause=1",
        |page| {
            wait_for_pause(page, 1)?;
            let role = "[data-testid=head-1] .of-role";
            Hand::new(page, Pointer::Mouse).hover(role)?;
            // A card would open after nine frames.
            page.session().run("await testClock.pass(20)", &[])?;
            ensure!(page.count("mark-card")? == 0 && page.count("click-cue")? == 0);

            resize(page, PHONE)?;
            Hand::new(page, Pointer::Finger).click(role)?;
            wait_for_pause(page, 2)
        },
    )
}

#[test]
fn an_exported_picture_has_no_hint_and_no_dots() -> Result<()> {
    with_page("export-hint", "#nodes=3&seed=7", |page| {
        page.session().run(KEEP_OUTPUT, &[])?;
        page.wait_for_text("first-click", "Click the leader")?;
        pause(page)?;
        let session = page.session();
        let dots = session.eval(
            "document.querySelector('[data-testid=more-1] circle').parentElement.childElementCount",
        )?;
        ensure!(dots == 3);
        page.click("share")?;
        page.click("share-picture")?;
        save_picture(page, "save-svg")?;
        let file = "new DOMParser().parseFromString(await window.saved.text(), 'image/svg+xml').documentElement";
        let text = session.eval(&format!("{file}.textContent"))?.to_string();
        ensure!(
            text.contains("follower") && !text.contains("Click"),
            "{text}"
        );
        // The client is drawn in the layer above the cards.
        ensure!(text.contains("client"), "{text}");
        let rows_of_dots = format!("{file}.querySelectorAll('circle + circle + circle').length");
        ensure!(session.eval(&rows_of_dots)? == 0);
        Ok(())
    })
}

#[test]
fn a_click_on_the_idle_client_opens_its_form() -> Result<()> {
    for (shown, view, pointer) in [
        ("", LAPTOP, Pointer::Mouse),
        ("&view=present", LAPTOP, Pointer::Mouse),
        ("", PHONE, Pointer::Finger),
    ] {
        with_page("idle-client", &format!("{START}{shown}"), |page| {
            page.leader_after(0)?;
            resize(page, view)?;
            Hand::new(page, pointer).click("[data-testid=idle-client]")?;
            wait_for_focus(page, "own-value")?;
            ensure!(page.count("mark-card")? == 0);
            Ok(())
        })
        .with_context(|| format!("{}{shown}", view.name))?;
    }
    Ok(())
}

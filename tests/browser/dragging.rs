//! Partitions that are made by dragging nodes, or from their menus.

use anyhow::{Result, ensure};
use serde_json::json;

use crate::cluster::SIDES;
use crate::keyboard::{press, press_until};
use crate::page::{Page, with_page};
use crate::{pause, wait_until_playing};

const START: &str = "#nodes=5&seed=7";

/// The names of the events with which a pointer goes down, moves and is released.
type Pointer = [&'static str; 3];

const MOUSE: Pointer = ["mousePressed", "mouseMoved", "mouseReleased"];
const FINGER: Pointer = ["touchStart", "touchMove", "touchEnd"];

/// A place that is far from all nodes.
const AWAY: &str = "[data-column='3'] .card-paper";

fn node(number: u8) -> String {
    format!("[data-testid='node-{number}'] .body")
}

/// Sends an event of a pointer to the middle of an element, where a user would see it.
pub(crate) fn point(page: &Page, event: &str, selector: &str) -> Result<()> {
    // If an earlier event has resized a drawing, the app learns of that only when the browser paints.
    let script = "await testClock.paint();
        const box = document.querySelector(arguments[0]).getBoundingClientRect();
        return { x: box.x + box.width / 2, y: box.y + box.height / 2 };";
    let at = page.session().run(script, &[json!(selector)])?;
    let (command, details) = if MOUSE.contains(&event) {
        (
            "Input.dispatchMouseEvent",
            json!({ "type": event, "x": at["x"], "y": at["y"], "button": "left", "clickCount": 1 }),
        )
    } else {
        (
            "Input.dispatchTouchEvent",
            json!({ "type": event, "touchPoints": [at] }),
        )
    };
    page.session().developer_tools(command, &details).map(drop)
}

fn tap(page: &Page, selector: &str) -> Result<()> {
    point(page, FINGER[0], selector)?;
    point(page, FINGER[2], selector)
}

/// Drags a node to an element, and waits until the page says what a drop will do.
fn drag(page: &Page, pointer: Pointer, dragged: u8, to: &str, hint: &str) -> Result<()> {
    point(page, pointer[0], &node(dragged))?;
    point(page, pointer[1], to)?;
    let is_said =
        format!("document.querySelector('[data-testid=drop]')?.textContent.includes('{hint}')");
    page.wait_for(hint, &is_said).map(drop)
}

/// Waits for these sides, and checks that no node has crashed.
fn expect_sides(page: &Page, sides: &str) -> Result<()> {
    page.two_frames()?;
    page.wait_for(sides, &format!("{SIDES} === '{sides}'"))?;
    let left = page
        .session()
        .eval("document.querySelectorAll('.picture .body.crashed, [data-testid=drop]').length")?;
    ensure!(left == 0, "a node has crashed, or the drag has not ended");
    Ok(())
}

#[test]
fn a_node_lands_where_it_is_dropped_and_the_sides_stay() -> Result<()> {
    with_page("dropping", START, |page| {
        page.leader_after(0)?;
        pause(page)?;
        let moves = [
            (
                2,
                ".names .title".to_owned(),
                "cut n2 off",
                "2 false,1345 true",
            ),
            (
                1,
                "[data-column='5'] .card-paper".to_owned(),
                "cut n1 off",
                "2 false,345 true,1 false",
            ),
            (1, node(4), "same side", "2 false,1345 true"),
        ];
        for (dragged, to, hint, sides) in moves {
            drag(page, MOUSE, dragged, &to, hint)?;
            point(page, MOUSE[2], &to)?;
            expect_sides(page, sides)?;
        }
        Ok(())
    })
}

/// Two nodes form a side and come back, by mouse and by touch, on the page and on the projector.
#[test]
fn dragging_nodes_partitions_and_heals_the_network() -> Result<()> {
    for (pointer, is_presenting) in [(MOUSE, false), (FINGER, false), (MOUSE, true)] {
        with_page("dragging", START, |page| {
            page.leader_after(0)?;
            pause(page)?;
            if is_presenting {
                page.click("present")?;
                page.wait_for(
                    "the projector",
                    "!!document.querySelector('.presenting .card-paper')",
                )?;
                page.two_frames()?;
            }
            let moves = [
                (4, AWAY.to_owned(), "cut n4 off", "1235 true,4 false"),
                (2, node(4), "same side as n4", "135 true,24 false"),
                (4, node(3), "n1, n3 and n5", "1345 true,2 false"),
                (2, node(5), "heal", ""),
            ];
            for (dragged, to, hint, sides) in moves {
                drag(page, pointer, dragged, &to, hint)?;
                point(page, pointer[2], &to)?;
                expect_sides(page, sides)?;
            }
            Ok(())
        })?;
    }
    Ok(())
}

#[test]
fn a_dragged_node_has_no_cue_once_the_pointer_has_left() -> Result<()> {
    with_page("drag-hint", START, |page| {
        page.leader_after(0)?;
        pause(page)?;
        drag(page, MOUSE, 2, AWAY, "cut n2 off")?;
        point(page, MOUSE[2], AWAY)?;
        point(page, MOUSE[1], AWAY)?;
        press(page, "ArrowRight")?;
        page.two_frames()?;
        ensure!(page.count("click-cue")? == 0);
        Ok(())
    })
}

/// A touch screen leaves the pointer where a finger has lifted, so the node stays hovered.
#[test]
fn a_tapped_node_shows_its_state_instead_of_what_a_click_does() -> Result<()> {
    with_page("tap-hint", START, |page| {
        page.session().developer_tools(
            "Emulation.setTouchEmulationEnabled",
            &json!({ "enabled": true }),
        )?;
        page.leader_after(0)?;
        tap(page, "[data-testid=play]")?;
        wait_until_playing(page, false)?;
        tap(page, &node(2))?;
        page.wait_until_crashed(2, true)?;
        // Chromium keeps the hover of a tap only sometimes, but always hovers what is below a resting pointer.
        point(page, MOUSE[1], &node(2))?;
        page.session().run("await testClock.paint()", &[])?;
        page.wait_for(
            "the hovered node",
            "!!document.querySelector('[data-testid=node-2]:hover')",
        )?;
        ensure!(page.count("click-cue")? == 0);
        Ok(())
    })
}

/// Esc cancels a drag wherever it ends, and so does a return to the node. The next click crashes it as usual.
#[test]
fn a_cancelled_drag_changes_nothing() -> Result<()> {
    with_page("drag-cancelled", START, |page| {
        page.leader_after(0)?;
        pause(page)?;
        let role = "[data-testid=head-2] .of-role".to_owned();
        for (escapes, end) in [
            (true, AWAY.to_owned()),
            (true, node(2)),
            (true, role),
            (false, node(2)),
        ] {
            drag(page, MOUSE, 2, AWAY, "cut n2 off")?;
            if escapes {
                press(page, "Escape")?;
            }
            point(page, MOUSE[1], &end)?;
            point(page, MOUSE[2], &end)?;
            expect_sides(page, "")?;
        }
        page.click("node-2")?;
        page.wait_for(
            "a crash",
            "!!document.querySelector('.picture .body.crashed')",
        )
        .map(drop)
    })
}

/// A task that forbids cuts says so, instead of counting the drop against the student.
#[test]
fn a_task_can_forbid_dragging() -> Result<()> {
    with_page(
        "drag-forbidden",
        "#task=a-term-without-a-leader&picture=cluster",
        |page| {
            page.wait_for("the task", "!!document.querySelector('[data-testid=task]') && !!document.querySelector('.picture .card-paper')")?;
            drag(page, MOUSE, 2, AWAY, "does not allow")?;
            point(page, MOUSE[2], AWAY)?;
            expect_sides(page, "")
        },
    )
}

/// The menu of a node does the same from the keyboard.
#[test]
fn the_keyboard_moves_nodes_between_sides() -> Result<()> {
    with_page("sides-by-keys", START, |page| {
        page.leader_after(0)?;
        pause(page)?;
        let focus = |name: String| {
            page.session().eval(&format!(
                "document.querySelector('[data-testid={name}]').focus()"
            ))
        };
        let moves = [
            (4, "isolate", "1235 true,4 false"),
            (2, "join-4", "135 true,24 false"),
            (4, "join-1", "1345 true,2 false"),
            (2, "reconnect", ""),
        ];
        for (moved, item, sides) in moves {
            focus(format!("node-{moved}"))?;
            press(page, "Shift+Enter")?;
            press_until(page, "ArrowDown", &format!("menu-{item}"))?;
            press(page, "Enter")?;
            expect_sides(page, sides)?;
        }
        Ok(())
    })
}

/// Moving a node leaves a cut between two other nodes as it is.
#[test]
fn a_drag_changes_only_the_links_of_its_node() -> Result<()> {
    with_page("drag-keeps-cuts", START, |page| {
        page.leader_after(0)?;
        pause(page)?;
        page.command(1, "partition n1 n2 n4 n5 | n1 n3 n4 n5")?;
        page.two_frames()?;
        drag(page, MOUSE, 4, AWAY, "cut n4 off")?;
        point(page, MOUSE[2], AWAY)?;
        expect_sides(page, "1235 true,4 false")?;
        page.wait_for(
            "the cut of n2 and n3",
            "!!document.querySelector('[data-testid=link-2-3].cut')",
        )
        .map(drop)
    })
}

//! Scrolling on a phone. A scripted click scrolls by itself, so these tests move a finger.

use anyhow::{Result, ensure};
use glassraft_webdriver::View;
use serde_json::json;

use crate::page::{Page, with_page};
use crate::pointer::{Point, Pointer};

const PHONE: View = View {
    name: "390x664",
    width: 390,
    height: 664,
    dark: false,
};

/// How far a finger moves, in CSS pixels.
const SWIPE_PX: f64 = 120.0;

fn with_phone(test: &str, fragment: &str, body: impl FnOnce(&Page) -> Result<()>) -> Result<()> {
    with_page(test, fragment, |page| {
        let touch = json!({ "enabled": true });
        page.session()
            .developer_tools("Emulation.setTouchEmulationEnabled", &touch)?;
        page.session().set_view(PHONE)?;
        page.two_frames()?;
        body(page)
    })
}

fn middle_of(page: &Page, name: &str) -> Result<Point> {
    page.attribute(name, "data-testid")?;
    let script = "await testClock.paint();
        const box = document.querySelector(`[data-testid=${arguments[0]}]`).getBoundingClientRect();
        return { x: box.x + box.width / 2, y: box.y + box.height / 2 };";
    let middle = page.session().run(script, &[json!(name)])?;
    Ok(serde_json::from_value(middle)?)
}

#[test]
fn a_swipe_on_the_text_of_a_task_scrolls_the_page_both_ways() -> Result<()> {
    with_phone("swipe-task", "#task=two-crashes", |page| {
        for (gesture, (down_px, condition)) in [
            (-SWIPE_PX, "scrollY > 50"),
            (2.0 * SWIPE_PX, "scrollY === 0"),
        ]
        .into_iter()
        .enumerate()
        {
            let from = middle_of(page, "task-heading")?;
            let to = Point {
                y: from.y + down_px,
                ..from
            };
            Pointer::Finger.drag(page, from, to, gesture)?;
            page.wait_for("the page to scroll", condition)?;
        }
        Ok(())
    })
}

#[test]
fn a_form_that_opens_out_of_sight_is_brought_into_view() -> Result<()> {
    with_phone("swipe-form", "#task=two-crashes", |page| {
        page.attribute("task", "data-solved")?;
        let scroll_and_open = "const button = document.querySelector('[data-testid=open-form]');
            button.scrollIntoView({ block: 'start' });
            button.click()";
        page.session().run(scroll_and_open, &[])?;
        let in_sight =
            "document.querySelector('[data-testid=own-key]')?.getBoundingClientRect().top >= 0";
        page.wait_for("the key's field", in_sight).map(drop)
    })
}

/// `overscroll-behavior` swallows a swipe even where there is nothing to scroll, which is right only for what covers the page.
#[test]
fn nothing_within_the_page_keeps_a_swipe_to_itself() -> Result<()> {
    let traps = "[...document.querySelectorAll('main *')]
        .filter(it => getComputedStyle(it).overscrollBehaviorY !== 'auto' && !it.closest('dialog, .menu-sheet'))
        .map(it => it.className)";
    with_phone("swipe-traps", "#nodes=3&seed=7", |page| {
        page.leader_after(0)?;
        page.command(1, "help")?;
        // While the console has the focus, the picture stays above it and covers the tabs.
        page.session().run("document.activeElement.blur()", &[])?;
        for tab in ["tab-lab", "tab-tables", "tab-events"] {
            page.show_tab(tab)?;
            let found = page.session().eval(traps)?;
            ensure!(found == json!([]), "{tab}: {found}");
        }
        Ok(())
    })
}

#[test]
fn an_answer_gives_a_swipe_nothing_to_scroll_sideways() -> Result<()> {
    with_phone("swipe-answer", "#lang=de&nodes=3&seed=7", |page| {
        page.leader_after(0)?;
        page.session().click(".why-button")?;
        page.session().click("dialog .why-list button")?;
        page.attribute("close-answer", "class")?;
        let width = page
            .session()
            .eval("document.documentElement.scrollWidth")?;
        ensure!(width == PHONE.width, "the page is {width} px wide");
        Ok(())
    })
}

#[test]
fn the_console_button_shows_a_console_that_is_out_of_sight_before_it_closes_it() -> Result<()> {
    with_phone("swipe-console", "#task=two-crashes", |page| {
        page.open_console()?;
        page.session().run("scrollTo(0, 0)", &[])?;
        Pointer::Finger.click(page, middle_of(page, "drawer-toggle")?, 1, 0)?;
        page.wait_for("the console", "scrollY > 0")?;
        page.wait_for_attribute("drawer-toggle", "aria-expanded", "true")?;
        Pointer::Finger.click(page, middle_of(page, "drawer-toggle")?, 1, 1)?;
        page.wait_for_attribute("drawer-toggle", "aria-expanded", "false")
    })
}

//! How much the app shows at once, how far away the rest is, and that nothing happens unasked.

use anyhow::{Context as _, Result, ensure};
use glassraft_webdriver::VIEWS;

use crate::keyboard::{press, retype};
use crate::lessons::wait_for_pause;
use crate::page::{Page, with_page};
use crate::pause;
use crate::viewports::{PHONE, resize};

/// Whether an element is drawn. What only a screen reader gets is clipped away.
const IS_SEEN: &str = "const isClipped = element => !!element && (getComputedStyle(element).clipPath === 'inset(50%)' || isClipped(element.parentElement));
    const isSeen = element => element.checkVisibility({ opacityProperty: true, visibilityProperty: true })
        && element.getBoundingClientRect().width > 0 && !isClipped(element);";

/// The controls, including nodes, disabled buttons and whatever else the Tab key reaches, but no passing messages and no wires.
const CONTROLS: &str = "return [...document.querySelectorAll('button, a[href], input, select, textarea, summary, [role=button], [tabindex=\"0\"]')]
    .filter(element => isSeen(element) && !element.matches('[data-testid^=message-]:not([tabindex=\"0\"]), .link-place'))
    .map(element => element.dataset.testid ?? element.textContent)";

fn ensure_at_most(page: &Page, limit: usize, script: &str) -> Result<()> {
    let result = page.session().run(&format!("{IS_SEEN} {script}"), &[])?;
    let count = result.as_array().context("a list")?.len();
    ensure!((limit / 2..=limit).contains(&count), "{count}: {result}");
    Ok(())
}

#[test]
fn the_first_screen_has_at_most_27_controls_besides_the_nodes_the_keys_the_wires_and_the_form()
-> Result<()> {
    with_page("first-screen", "", |page| {
        page.leader_after(0)?;
        for view in VIEWS {
            resize(page, view)?;
            let form = if page.count("ask")? > 0 { 7 } else { 0 };
            let in_picture = page.nodes()?.len() + usize::try_from(page.count("key-history")?)?;
            ensure_at_most(page, 27 + form + in_picture, CONTROLS).context(view.name)?;
        }
        Ok(())
    })
}

#[test]
fn the_first_step_of_the_first_lesson_has_at_most_10_controls() -> Result<()> {
    with_page("first-step", "", |page| {
        page.click("start-here")?;
        wait_for_pause(page, 1)?;
        for view in VIEWS {
            resize(page, view)?;
            ensure_at_most(page, 10, CONTROLS).context(view.name)?;
        }
        Ok(())
    })
}

#[test]
fn a_phone_shows_the_way_in_without_scrolling() -> Result<()> {
    with_page("phone-way-in", "", |page| {
        resize(page, PHONE)?;
        let are_free = "['start-here', 'to-learn', 'step-write', 'play'].every(name => {
            const button = document.querySelector(`[data-testid=${name}]`), { x, top, bottom } = button.getBoundingClientRect();
            return [top + 2, bottom - 2].every(y => button.contains(document.elementFromPoint(x + 12, y)));
        })";
        page.wait_for("the buttons in sight", are_free).map(drop)
    })
}

#[test]
fn no_action_unpauses_the_run() -> Result<()> {
    with_page("stays-paused", "", |page| {
        let ensure_paused = |action: &str| {
            page.two_frames()?;
            ensure!(
                page.attribute("play", "data-playing")? == "false",
                "{action} plays"
            );
            Ok(())
        };
        page.leader_after(0)?;
        pause(page)?;
        for name in "try-put step-write more-questions what-if-crash-after-ok undo redo undo drawer-toggle tab-lab split-minority try-heal node-1 restart catalog-2 drawer-toggle own-value".split(' ') { page.click(name)?; ensure_paused(name)?; }
        retype(page, "pizza")?;
        press(page, "Enter")?;
        ensure_paused("a custom write")?;
        for key in ["w", "e", "c", "p", "l", "2"] {
            page.open("#scene=the-leader-dies&pause=6&view=present")?;
            page.wait_for("the pause", "!!document.querySelector('main[data-pause]')")?;
            press(page, key)?;
            press(page, "x")?;
            ensure_paused(key)?;
        }
        Ok(())
    })
}

#[test]
fn the_drawer_is_remembered_also_for_a_merged_tab_and_an_unknown_one_is_ignored() -> Result<()> {
    with_page("drawer", "#nodes=3&seed=7", |page| {
        page.show_tab("tab-events")?;
        page.reload()?;
        page.wait_for_attribute("tab-events", "aria-pressed", "true")?;
        for (merged, tab) in [("tab-streams", "tab-tables"), ("tab-time", "tab-events")] {
            page.session().run(
                &format!("localStorage['glassraft.drawer'] = '{merged}'"),
                &[],
            )?;
            page.reload()?;
            page.wait_for_attribute(tab, "aria-pressed", "true")?;
        }
        page.close_drawer()?;
        page.session()
            .run("localStorage['glassraft.tab'] = 'tab-rules'", &[])?;
        page.reload()?;
        page.wait_for_attribute("drawer-toggle", "aria-expanded", "false")
    })
}

/// At most two clicks from the first screen, and the controls that a third one can then use.
const INVENTORY: [(&str, &str); 25] = [
    (
        "",
        "present picture-logs picture-sequence enlarge try-put step-write step-back play step timeline start-here",
    ),
    (
        "run-menu",
        "system-etcd system-raft system-redis system-zookeeper system-consul nodes add-node seed new-run restart",
    ),
    ("app-menu", "language theme voice sessions help"),
    (
        "share",
        "copy-link show-qr-code copy-frame share-picture share-film share-handout share-file share-more",
    ),
    (
        "time-menu",
        "step-by-change step-by-event step-by-message step-by-role step-by-commit step-by-request speed full-speed show-messages",
    ),
    ("picture-logs", "edit-logs"),
    ("picture-sequence", "save-sequence"),
    ("more-questions", "what-if-add-node"),
    ("more-questions more-faults", "timing-spread timing-loss"),
    ("more-1", "menu"),
    ("step-write", "explain"),
    ("drawer-toggle", "console-node console-input console-help"),
    (
        "drawer-toggle tab-lab",
        "split-minority heal timing-minimum all-options-pre-vote address-of put-file",
    ),
    ("drawer-toggle tab-tables", "promise watches"),
    (
        "drawer-toggle tab-events",
        "event-list event-detail to-start go-to until branches",
    ),
    (
        "to-learn",
        "continue lesson-an-election save-progress load-progress",
    ),
    ("to-learn topic-elections", "task-a-new-leader"),
    ("to-learn topic-systems", "lesson-ok-then-a-crash"),
    ("to-exam", "open-practice"),
    ("to-exam all-changes", "change-forget-vote"),
    (
        "to-exam open-table",
        "table-grid table-examples random-table table-variants start-table table-answers storyboard cover-answers ask-class print-table",
    ),
    (
        "to-teach",
        "lecture-raft-in-15-minutes open-lesson check-homework",
    ),
    ("start-here", "answer-1"),
    (
        "start-here app-menu",
        "leave-lesson share present lesson-tools",
    ),
    ("run-menu system-raft", "try-hand"),
];

#[test]
fn every_function_is_at_most_three_clicks_away() -> Result<()> {
    with_page("three-clicks", "", |page| {
        let mut missing = Vec::new();
        for (clicks, controls) in INVENTORY {
            ensure!(clicks.split_whitespace().count() <= 2);
            page.session().run("localStorage.clear()", &[])?;
            page.open("#nodes=5&seed=7&at=1.4000000")?;
            page.leader_after(0)?;
            for name in clicks.split_whitespace() {
                // Unlike `Page::click`, this opens no menu by itself.
                page.session().click(&format!("[data-testid={name}]"))?;
                page.wait_for(
                    "the end of any preparation",
                    "!document.querySelector('[data-testid=cancel], [data-arrived=false]')",
                )?;
                page.two_frames()?;
            }
            for name in controls.split(' ') {
                let script = format!(
                    "{IS_SEEN} return [...document.querySelectorAll('[data-testid={name}]')].some(isSeen)"
                );
                if page.session().run(&script, &[])? == false {
                    missing.push((clicks, name));
                }
            }
        }
        ensure!(missing.is_empty(), "{missing:?}");
        Ok(())
    })
}

//! One part of the app neither hides nor discards what the user has in another.

use anyhow::{Result, ensure};
use glassraft_webdriver::{VIEWS, View};

use crate::keyboard::{press, wait_for_focus};
use crate::languages::{languages, wait_for_language};
use crate::page::{WINDOW, with_page};
use crate::viewports::{LOW, PHONE, resize};

const OLD_PROJECTOR: View = View {
    name: "1024x768",
    width: 1024,
    height: 768,
    dark: false,
};

#[test]
fn the_own_run_waits_behind_lessons() -> Result<()> {
    with_page("set-aside", "#nodes=3&seed=7", |page| {
        page.leader_after(0)?;
        page.click("node-2")?;
        page.open_lesson("basics", "an-election")?;
        page.wait_for_attribute("app", "data-lesson", "true")?;
        page.click("leave-lesson")?;
        page.attribute("learn", "data-testid")?;
        page.go_to("cluster")?;
        page.wait_until_crashed(2, true)?;

        page.open_lesson("basics", "an-election")?;
        page.wait_for_attribute("app", "data-lesson", "true")?;
        page.click("leave-lesson")?;
        page.open_lesson("elections", "a-split-vote")?;
        page.wait_for_attribute("app", "data-lesson", "true")?;
        ensure!(page.count("notice")? == 0);
        page.click("present")?;
        press(page, "z")?;
        page.wait_for_attribute("app", "data-lesson", "false")?;
        page.wait_until_crashed(2, true)?;
        ensure!(page.nodes()?.len() == 3);
        Ok(())
    })
}

#[test]
fn the_prompt_and_the_filters_outlast_a_change_of_language() -> Result<()> {
    with_page("language-keeps", "#nodes=3&seed=7", |page| {
        page.show_tab("tab-events")?;
        let session = page.session();
        session.click("[data-testid=filter-node] option:nth-child(3)")?;
        page.choose("console-node", 3)?;
        session.type_into("[data-testid=console-input]", "etcdctl get")?;
        session.run(
            "glassraftLanguages.choose('de'); dispatchEvent(new Event('hashchange'))",
            &[],
        )?;
        page.wait_for_text("filter-node", "Knoten")?;
        let values = "['filter-node', 'console-node', 'console-input']
            .map(name => document.querySelector(`[data-testid=${name}]`)?.value).join()";
        page.wait_for(
            "the same choices",
            &format!("{values} === 'n2,3,etcdctl get'"),
        )
        .map(drop)
    })
}

#[test]
fn the_console_leaves_the_buttons_of_a_task_free() -> Result<()> {
    with_page("task-console", "#task=a-new-leader", |page| {
        page.command(1, "help")?;
        let are_free = "['start-again', 'show-hint', 'console-input'].every(name => {
            const it = document.querySelector(`[data-testid=${name}]`), { x, y, width, height } = it.getBoundingClientRect();
            return [0.1, 0.9].every(part => it.contains(document.elementFromPoint(x + width * part, y + height * part)));
        })";
        for view in [VIEWS[0], WINDOW, OLD_PROJECTOR, LOW[0], LOW[3], PHONE] {
            resize(page, view)?;
            wait_for_focus(page, "console-input")?;
            ensure!(page.session().eval(are_free)? == true, "{}", view.name);
        }
        page.click("show-hint")?;
        page.wait_for_text("hint", "Hint")
    })
}

#[test]
fn sweep_the_line_below_the_picture_fits_an_old_projector_in_every_language() -> Result<()> {
    with_page("old-projector", "#nodes=5&seed=7", |page| {
        let fits = "(line => line && line.scrollWidth <= line.clientWidth && [...line.children].every(it => it.offsetHeight <= 44))
            (document.querySelector('[data-testid=try-put]')?.parentElement)";
        for tag in languages(page)? {
            let choose = format!(
                "glassraftLanguages.choose('{tag}'); dispatchEvent(new Event('hashchange'))"
            );
            page.session().run(&choose, &[])?;
            wait_for_language(page, &tag)?;
            for width in [1024, 1152, 1280] {
                resize(
                    page,
                    View {
                        width,
                        ..OLD_PROJECTOR
                    },
                )?;
                page.wait_for(&format!("{tag} in {width} px"), fits)?;
            }
        }
        Ok(())
    })
}

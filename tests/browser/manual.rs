//! The manual beside the app.

use anyhow::{Result, ensure};

use crate::live::with_program;
use crate::page::{Page, dist, with_kept_page, with_page_at};
use crate::share::IS_KEPT;

/// Whether the first figure changes while the page draws five frames.
const MOVES: &str = "await (async figure => {
    let changes = false;
    const observer = new MutationObserver(() => changes = true);
    observer.observe(figure.document, { subtree: true, attributes: true, childList: true });
    await testClock.pass(5);
    observer.disconnect();
    return changes;
})(frames[0])";

/// Goes from the app to an address within its manual.
fn open_manual(page: &Page, address: &str) -> Result<()> {
    let url = page
        .session()
        .eval(&format!("new URL('manual/{address}', location).href"))?;
    page.session().go(url.as_str().unwrap_or_default())
}

#[test]
fn the_program_serves_the_introduction_whose_figures_run_only_in_view() -> Result<()> {
    with_program(&[], |url| {
        with_page_at(url, "manual", |page| {
            open_manual(page, "raft.html#electing-a-leader")?;
            let play = "frames[0]?.document.querySelector('[data-testid=play]')";
            page.wait_for("the figure", &format!("!!{play}"))?;
            ensure!(page.session().eval("frames.length")? == 1);
            page.session().run(&format!("{play}.click()"), &[])?;
            page.wait_for("the figure to run", MOVES)?;
            page.session().run("scrollTo(0, 1e6)", &[])?;
            page.wait_for("the figure to stop", &format!("!({MOVES})"))?;
            let back = "frames[0].frameElement.scrollIntoView()";
            page.session().run(back, &[])?;
            page.wait_for("the figure to go on", MOVES)?;
            for index in 1..5 {
                let stage = format!("document.querySelectorAll('.stage')[{index}]");
                page.session()
                    .run(&format!("{stage}.scrollIntoView()"), &[])?;
                page.wait_for("the next figure", &format!("!!{stage}.querySelector('iframe')?.contentDocument.querySelector('[data-testid=play]')"))?;
            }
            let downloads = "[window, ...Array.from(frames)].flatMap(it => it.performance.getEntriesByType('resource'))
                .filter(it => it.name.endsWith('.wasm')).length";
            ensure!(page.session().eval(downloads)? == 1);
            Ok(())
        })
    })
}

#[test]
fn an_old_address_leads_to_its_new_page_even_without_a_network() -> Result<()> {
    with_kept_page(&dist(), "manual-offline", "#learn", |page| {
        page.wait_for("the page to be kept", IS_KEPT)?;
        page.stop_server();
        open_manual(page, "embedding.html#good-to-know")?;
        page.wait_for("the new page", "location.href.includes('installing.html#')")?;
        page.wait_for_text("manual-text", "view=embed")?;
        page.check_accessibility()?;
        // The browser reports each request that the host has refused.
        page.session().take_log().map(drop)
    })
}

#[test]
fn the_search_of_the_manual_hides_the_app_and_leads_back_to_the_manual() -> Result<()> {
    let search = |page: &Page| {
        let submit = "const input = document.querySelector('[data-testid=manual-search]');
            input.value = 'saving your progress';
            input.form.requestSubmit();";
        page.wait_for(
            "the search box",
            "!!document.querySelector('form')?.onsubmit",
        )?;
        page.session().run(submit, &[])?;
        page.wait_for_text("search-status", "result")?;
        page.wait_for_attribute("search-dialog", "class", "search alone")
    };
    with_program(&[], |url| {
        with_page_at(url, "manual-search", |page| {
            open_manual(page, "limits.html")?;
            search(page)?;
            page.click("search-close")?;
            page.wait_for("the same page", "location.pathname.endsWith('limits.html')")?;
            search(page)?;
            page.click("search-selected")?;
            page.wait_for("the result", "location.hash === '#saving-your-progress'")?;
            ensure!(page.session().windows()?.len() == 1);
            Ok(())
        })
    })
}

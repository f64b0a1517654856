//! The brief movements with which the picture follows an entry.

use anyhow::{Result, ensure};
use serde_json::json;

use crate::page::{Page, with_page};

const START: &str = "#nodes=3&seed=7";

/// Defines `noteSlides`, which sorts the copies of entries and values in the picture by whether they move, and counts them.
const NOTE_SLIDES: &str = "window.slides = { moving: new Set(), still: new Set() };
    window.noteSlides = () => {
        for (const copy of document.querySelectorAll('.picture .arriving')) {
            const { animationName, animationDuration } = getComputedStyle(copy);
            const moves = animationName !== 'none' && parseFloat(animationDuration) > 0;
            const name = `${copy.closest('.value') ? 'value' : 'entry'} ${copy.closest('[data-column]').dataset.column}`;
            slides[moves ? 'moving' : 'still'].add(name);
        }
        return slides.moving.size + slides.still.size;
    };";

/// Waits for so many arrivals in different logs and catalogs, and checks which of them have moved.
fn expect_slides(page: &Page, motion: &str, arrivals: usize, moving: &str) -> Result<()> {
    let media = json!({ "features": [{ "name": "prefers-reduced-motion", "value": motion }] });
    page.session()
        .developer_tools("Emulation.setEmulatedMedia", &media)?;
    page.session().run(NOTE_SLIDES, &[])?;
    page.wait_for("the arrivals", &format!("noteSlides() >= {arrivals}"))?;
    let moved = page.session().eval("[...slides.moving].sort().join()")?;
    ensure!(moved == moving, "{moved}");
    Ok(())
}

#[test]
fn an_entry_slides_into_each_log_and_its_value_into_each_catalog_unless_motion_is_reduced()
-> Result<()> {
    let all = "entry 1,entry 2,entry 3,value 1,value 2,value 3";
    for (motion, moving) in [("no-preference", all), ("reduce", "")] {
        with_page("slides", START, |page| {
            page.leader_after(0)?;
            page.click("try-put")?;
            expect_slides(page, motion, 6, moving)
        })?;
    }
    Ok(())
}

#[test]
fn nothing_slides_while_clients_keep_writing() -> Result<()> {
    with_page("hurried", START, |page| {
        page.leader_after(0)?;
        page.command(1, "clients 2 keys 4 reads 0% think 200ms..400ms")?;
        expect_slides(page, "no-preference", 3, "")
    })
}

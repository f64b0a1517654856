//! No form and no question takes away the room of the picture.

use anyhow::{Result, ensure};
use glassraft_webdriver::{VIEWS, View};

use crate::page::{Page, with_page};

fn check_small_windows(page: &Page) -> Result<()> {
    for (width, height) in [(667, 375), (568, 320), (320, 568), (1024, 540), (844, 390)] {
        page.session().set_size(View {
            width,
            height,
            ..VIEWS[0]
        })?;
        page.two_frames()?;
        let room = page
            .session()
            .eval("document.querySelector('[data-testid=picture]').clientHeight")?;
        ensure!(room.as_u64() >= Some(130), "{room} px at {width}×{height}");
    }
    Ok(())
}

#[test]
fn sweep_the_picture_keeps_its_room_in_small_windows() -> Result<()> {
    with_page(
        "squeezed",
        "#system=raft&nodes=3&seed=7&picture=sequence",
        |page| {
            page.click("try-hand")?;
            check_small_windows(page)?;
            page.click("hand-close")?;
            for question in [
                "#lesson=read-only-queries&pause=1",
                "#lecture=the-raft-paper-in-90-minutes&part=8&pause=1",
            ] {
                page.open(question)?;
                page.wait_for(
                    "the question",
                    "document.querySelector('[data-testid=answer-1]') !== null",
                )?;
                check_small_windows(page)?;
            }
            Ok(())
        },
    )
}

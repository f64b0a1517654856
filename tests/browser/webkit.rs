//! The main path in Safari's engine.

use anyhow::{Context as _, Result, ensure};
use glassraft_webdriver::{MOUNT, Server, Session, WebKit};

use crate::cluster::SIDES;
use crate::page::{LIMIT, dist, with_page};
use crate::share::KEEP_OUTPUT;
use crate::video::{IN_A_WRITE, difference, pictures, saved};

fn wait(session: &Session, condition: &str) -> Result<()> {
    let waited = session.wait_for(condition, LIMIT, condition);
    waited.map(drop).with_context(|| {
        let state = "return [document.querySelector('[data-testid=sentence]')?.textContent, \
            document.querySelector('[data-testid=play]')?.ariaLabel]";
        format!("the caption and the button: {:?}", session.run(state, &[]))
    })
}

fn click(session: &Session, name: &str) -> Result<()> {
    let selector = format!("[data-testid={name}]:not(:disabled)");
    wait(
        session,
        &format!("!document.getElementById('start') && !!document.querySelector('{selector}')"),
    )?;
    session.click(&selector)
}

fn read(session: &Session, name: &str, words: &str) -> Result<()> {
    wait(
        session,
        &format!("document.querySelector('[data-testid={name}]')?.textContent.includes('{words}')"),
    )
}

#[test]
fn a_write_a_failover_and_a_partition_give_a_link_that_chromium_opens_too() -> Result<()> {
    let server = Server::start(&dist(), MOUNT)?;
    let browser = WebKit::open()?;
    let session = &browser.session;
    session.go(&format!("{}#nodes=5&seed=7", server.url()))?;
    wait(
        session,
        "document.querySelector('[data-testid=node-1][data-role=leader] .body')?.getBoundingClientRect().width > 30",
    )?;
    click(session, "step-write")?;
    click(session, "step")?;
    read(session, "sentence", "own disk")?;
    click(session, "skip-to-outcome")?;
    read(session, "sentence", "is committed, because")?;

    let leader = "[data-testid=node-1] .body";
    browser.drag(leader, leader)?;
    click(session, "play")?;
    read(session, "sentence", "election timeout")?;
    read(session, "sentence", "survived")?;
    click(session, "play")?;

    browser.drag("[data-testid=node-2] .body", ".names .title")?;
    let is_divided = format!("{SIDES}.includes('2 false')");
    wait(session, &is_divided)?;
    click(session, "skip-to-outcome")?;
    read(session, "sentence", "Only the side with n3, n4 and n5")?;

    session.run(
        "navigator.clipboard.writeText = async text => { window.copied = text; }",
        &[],
    )?;
    click(session, "share")?;
    click(session, "copy-link")?;
    let copied = session.wait_for("the link", LIMIT, "window.copied")?;
    let link = copied.as_str().context("it is a text")?;
    let check = |opened: &Session| {
        wait(opened, &is_divided)
            .and_then(|()| read(opened, "sentence", "Only the side with n3, n4 and n5"))
    };
    session.go(link)?;
    check(session)?;
    with_page(
        "from-webkit",
        link.trim_start_matches(server.url()),
        |page| check(page.session()),
    )
}

#[test]
fn a_lesson_goes_on_and_becomes_a_video() -> Result<()> {
    let server = Server::start(&dist(), MOUNT)?;
    let browser = WebKit::open()?;
    let session = &browser.session;
    session.go(&format!(
        "{}#lesson=what-a-node-knows&pause=1",
        server.url()
    ))?;
    read(session, "app", "This is all that")?;
    click(session, "lesson-next")?;
    read(session, "app", "We start again")?;

    session.go(&format!("{}{IN_A_WRITE}", server.url()))?;
    session.run(KEEP_OUTPUT, &[])?;
    for button in [
        "app-menu",
        "share",
        "share-film",
        "film-width-960",
        "film-as-mp4",
        "save-film",
    ] {
        click(session, button)?;
    }
    // Without a GPU, this browser renders only a few frames a second.
    for tenths in 1..10 {
        wait(
            session,
            &format!(
                "document.querySelector('[data-testid=film-saving] progress')?.position >= 0.{tenths}"
            ),
        )?;
    }
    let shown = pictures("webkit.mp4", &saved(session)?)?;
    ensure!(
        difference(&shown[0], &shown[shown.len() - 1]) > 500,
        "the video does not move"
    );
    Ok(())
}

//! `glassraft.html`, the page in one file: opened from the disk, without a server.

use std::path::Path;

use anyhow::{Context as _, Result, ensure};
use glassraft_webdriver::Firefox;

use crate::live::with_program;
use crate::page::{LIMIT, dist, with_page_at};

/// The address of the file.
pub(crate) fn address(fragment: &str) -> Result<String> {
    let file = dist().join("glassraft.html").canonicalize()?;
    let path = file.to_str().context("a path in UTF-8")?;
    ensure!(Path::new(path).is_absolute());
    Ok(format!("file://{path}{fragment}"))
}

#[test]
fn the_page_opens_from_a_file() -> Result<()> {
    with_page_at(&address("#nodes=3&seed=7")?, "one-file", |page| {
        let leader = page.leader_after(0)?;
        ensure!(page.nodes()?.len() == 3, "the link names three nodes");
        let put = page.command(leader.id, "etcdctl put /shelf/4 dune")?;
        ensure!(put.exit == 0, "{put:?}");
        let revision = page.wait_for_key("/shelf/4", &[1, 2, 3], 0)?;

        // It is saved, and its links open.
        page.reload()?;
        ensure!(page.wait_for_key("/shelf/4", &[1, 2, 3], 0)? == revision);
        page.go(&address("#scene=the-leader-dies")?)?;
        page.wait_for(
            "the lesson",
            "document.querySelector('[data-testid=\"lesson\"]') !== null",
        )?;

        // A copied link begins with the path of the file.
        page.click("share")?;
        let note = page.text("link-note")?.unwrap_or_default();
        ensure!(note.contains("this computer"), "the note says: {note}");
        Ok(())
    })
}

#[test]
fn the_program_offers_the_file_too() -> Result<()> {
    with_program(&[], |url| {
        let file = format!("{url}glassraft.html#nodes=3&seed=7");
        with_page_at(&file, "one-file-served", |page| {
            page.leader_after(0)?;
            let outside = "document.querySelectorAll('[src^=\".\"], [href^=\"./\"], [name=glassraft-manual]').length";
            ensure!(page.session().eval(outside)? == 0);
            Ok(())
        })
    })
}

#[test]
fn firefox_opens_the_file_too() -> Result<()> {
    let program = Firefox::find().context("no Firefox: `cargo xtask setup --tests`")?;
    let mut firefox = Firefox::open(&program)?;
    firefox.go(&address("#nodes=3&seed=7")?)?;
    let leader =
        "document.querySelector('[data-testid^=\"node-\"][data-role=\"leader\"]') !== null";
    firefox.wait_for("a leader", LIMIT, leader)?;
    let nodes = "document.querySelectorAll('[data-testid^=\"node-\"][data-role]').length === 3";
    firefox.wait_for("three nodes", LIMIT, nodes).map(drop)
}

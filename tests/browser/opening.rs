//! What `glassraft open` and old addresses show.

use std::path::Path;

use anyhow::{Context as _, Result, ensure};
use glassraft_tests::{Lab, n, put};

use crate::live::with_program;
use crate::page::{Page, with_page, with_page_at};

/// Writes a backup for the time of a test.
fn with_backup(name: &str, test: impl FnOnce(&str) -> Result<()>) -> Result<()> {
    let mut lab = Lab::with_leader(1, 7);
    for (key, value) in [
        ("/shelf/4", "dune"),
        ("/shelf/4", "emma"),
        ("/desk/lamp", "on"),
    ] {
        lab.succeed(n(1), put(key, value));
    }
    let file = std::env::temp_dir().join(format!("{name}-{}.db", std::process::id()));
    std::fs::write(
        &file,
        lab.run
            .view(n(1))
            .and_then(|view| view.catalog)
            .context("it runs")?
            .to_file(),
    )?;
    let result = test(file.to_str().context("the name is text")?);
    let _left_behind = std::fs::remove_file(&file);
    result
}

fn check_backup(page: &Page) -> Result<()> {
    page.wait_for_text("inspected-title", "contains 2 keys at revision 4")?;
    page.wait_for_text("backup-keys", "/desk/lamp")?;
    page.check_accessibility()?;
    page.click("backup-group")?;
    page.wait_for(
        "only the largest folder",
        "!document.querySelector('[data-testid=\"backup-keys\"]').textContent.includes('lamp')",
    )?;
    page.session()
        .type_into("[data-testid=\"backup-search\"]", "lamp")?;
    page.wait_for_text("backup-keys", "No matching keys")?;
    page.click("back-to-stage")?;
    page.wait_for_key("/shelf/4", &[1, 2, 3], 0)?;
    let leader = page.leader_after(0)?;
    let old = page.command(leader.id, "etcdctl get /shelf/4 --rev 2")?;
    ensure!(old.text.contains("dune"), "{old:?}");
    // Its values stay out of the history of the browser.
    ensure!(page.session().eval("location.hash.includes('run=')")? == false);
    page.click("show-backup")?;
    page.wait_for_text("backup-keys", "/shelf/4")
}

#[test]
fn a_backup_is_listed_and_starts_a_cluster() -> Result<()> {
    with_backup("served", |file| {
        with_program(&["open", file], |url| {
            with_page_at(url, "backup", |page| {
                check_backup(page)?;
                page.reload()?;
                page.wait_for_text("backup-keys", "/shelf/4")
            })
        })
    })
}

#[test]
fn the_page_reads_a_backup_by_itself() -> Result<()> {
    with_backup("chosen", |file| {
        with_page("chosen-backup", "#nodes=3&seed=7", |page| {
            page.go_to("teach")?;
            page.session()
                .type_into("[data-testid=\"lesson-file\"]", file)?;
            check_backup(page)
        })
    })
}

#[test]
fn a_session_opens_with_all_its_branches() -> Result<()> {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("../native/share/corpus/session.json");
    let branches = std::fs::read_to_string(&file)?
        .matches("\"departure\"")
        .count();
    ensure!(branches > 1);
    with_program(
        &["open", file.to_str().context("the name is text")?],
        |url| {
            with_page_at(url, "opened-session", |page| {
                page.click_in_tool("tab-events", "branches")?;
                let rows = "document.querySelectorAll('[data-testid=\"branch-row\"]').length";
                page.wait_for("all branches", &format!("{rows} === {branches}"))
                    .map(drop)
            })
        },
    )
}

#[test]
fn an_address_keeps_its_lesson_its_moment_and_its_view() -> Result<()> {
    for fragment in [
        "scene=a-slow-follower&pause=2&view=present",
        "nodes=3&seed=7&at=40.1500000&view=embed",
    ] {
        let address = format!("(http://127.0.0.1/#{}).", fragment.replace('&', "&amp;"));
        with_program(&["open", &address], |url| {
            ensure!(url.ends_with(&format!("/#{fragment}")), "{url}");
            Ok(())
        })?;
    }
    Ok(())
}

#[test]
fn a_markdown_file_with_only_a_link_opens_that_link() -> Result<()> {
    let fragment = "#scene=a-slow-follower&pause=2&view=present";
    let file = std::env::temp_dir().join(format!("link-{}.md", std::process::id()));
    std::fs::write(&file, format!("http://127.0.0.1/{fragment}\n"))?;
    let name = file.to_str().context("the name is text")?;
    let result = with_program(&["open", name], |url| {
        ensure!(url.ends_with(fragment), "{url}");
        Ok(())
    });
    let _left_behind = std::fs::remove_file(&file);
    result
}

#[test]
fn an_old_address_out_of_a_chat_opens_its_run() -> Result<()> {
    with_program(&[], |url| {
        with_page_at(
            &format!("{url}systems/#system=redis&amp;nodes=3&amp;seed=12)."),
            "old-address",
            |page| {
                page.wait_for_attribute("app", "data-seed", "12")?;
                page.wait_for_text("run-menu", "Redis")
            },
        )
    })
}

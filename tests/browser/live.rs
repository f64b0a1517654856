//! Pages that the program `glassraft` serves.

use std::io::{BufRead as _, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context as _, Result, ensure};
use glassraft_share::run_log::{self, Mark};
use glassraft_share::{Scenario, scenario};
use glassraft_tests::live_process::LiveProcess;
use glassraft_tests::real_etcd::{RealEtcd, free_members};
use glassraft_tests::{Lab, put};

use crate::page::{Page, with_empty_window, with_page_at, with_real_time_at};
use crate::{pause, wait_until_event};

/// Starts a cluster of three nodes.
fn start() -> Result<LiveProcess> {
    start_with(&["--nodes", "3"])
}

fn start_with(options: &[&str]) -> Result<LiveProcess> {
    let program = program()?;
    LiveProcess::start(&program, options).with_context(|| program.display().to_string())
}

/// The program as `cargo xtask test browser' has built it.
pub(crate) fn program() -> Result<PathBuf> {
    let target = Path::new(env!("CARGO_TARGET_TMPDIR")).parent();
    Ok(target
        .context("cargo's target folder")?
        .join("debug/glassraft"))
}

/// Starts the program for a while, and passes on the address of its page.
pub(crate) fn with_program(options: &[&str], test: impl FnOnce(&str) -> Result<()>) -> Result<()> {
    let mut command = Command::new(program()?);
    command.args(options);
    with_server(command, test)
}

/// Starts a server that takes the program's options for a while, and passes on the address of its page.
pub(crate) fn with_server(
    mut server: Command,
    test: impl FnOnce(&str) -> Result<()>,
) -> Result<()> {
    let mut process = server
        .args(["--port", "0", "--no-open"])
        .stdout(Stdio::piped())
        .spawn()?;
    let output = process.stdout.take().context("the output is piped")?;
    let shown = || {
        let mut lines = BufReader::new(output).lines().map_while(Result::ok);
        let url = lines.find_map(|line| Some(line.strip_prefix("Glassraft is at ")?.to_owned()));
        test(&url.context("no address")?)
    };
    let result = shown();
    // Both fail only if the process has exited already.
    let _ = process.kill();
    let _ = process.wait();
    result
}

/// A failed test can leave a run that is too large for a page to read as a file.
#[test]
fn a_large_saved_run_is_shown() -> Result<()> {
    let mut lab = Lab::with_leader(3, 7);
    let leader = lab.leader();
    let large = "x".repeat(1_400_000);
    for number in 0..13 {
        lab.succeed(leader, put(&format!("/large/{number}"), &large));
    }
    lab.succeed(leader, put("/shelf/4", "dune"));
    lab.crash(leader);
    let scenario = Scenario {
        title: None,
        description: None,
        recording: lab.run.recording().clone(),
    };
    let mut text = String::new();
    scenario::write(&mut text, &scenario)?;
    ensure!(text.len() > scenario::MAX_FILE_BYTES);
    let file = std::env::temp_dir().join(format!("glassraft-large-{}.json", std::process::id()));
    std::fs::write(&file, text)?;
    let name = file.to_str().context("the name is text")?;
    let leader = u64::from(leader.number());
    let result = with_program(&["open", name], |url| {
        with_page_at(url, "saved", |page| {
            page.wait_until_crashed(leader, true)?;
            page.wait_for_key("/shelf/4", &[1 + leader % 3], 0)?;
            page.wait_for_text("cluster", "Saved run")?;
            // A user can try something else from there on.
            page.click(&format!("node-{leader}"))?;
            page.wait_until_crashed(leader, false)
        })
    });
    let _left_behind = std::fs::remove_file(&file);
    result
}

#[test]
fn a_page_that_joins_late_shows_the_present_roles_and_catalogs_while_it_replays() -> Result<()> {
    let mut lab = Lab::with_leader(3, 7);
    let leader = lab.leader();
    lab.succeed(leader, put("/shelf/4", "dune"));
    let recording = lab.run.recording();
    let mut lines = vec![run_log::first_line(&recording.setup, recording.seed)];
    lines.extend(recording.actions.iter().map(run_log::action_line));
    lines.push(run_log::mark_line(&Mark {
        until: 3_600_000_000,
        checkpoint: None,
    }));
    let file = std::env::temp_dir().join(format!("glassraft-late-{}.jsonl", std::process::id()));
    std::fs::write(&file, lines.join("\n") + "\n")?;
    let live = start_with(&["--record", file.to_str().context("the name is text")?])?;
    let result = with_empty_window("late-join", |page| {
        page.session().go(&live.watch)?;
        for part in ["leader", "/shelf/4", "dune"] {
            page.wait_for_text("overview", part)?;
        }
        ensure!(page.count("picture")? == 0);
        page.check_accessibility()?;
        page.wait_for_key("/shelf/4", &[1, 2, 3], 0)?;
        ensure!(page.count("overview")? == 0);
        Ok(())
    });
    let _left_behind = std::fs::remove_file(&file);
    result
}

/// Waits until the page has compared its run with that of the cluster once more.
fn wait_until_confirmed(page: &Page) -> Result<()> {
    let confirmed = "Number(document.querySelector('[data-testid=\"cluster\"]').dataset.confirmed)";
    let last = page.session().eval(confirmed)?;
    page.wait_for("a checkpoint", &format!("{confirmed} > {last}"))
        .map(drop)
}

#[test]
fn every_page_shows_the_same_cluster() -> Result<()> {
    let live = start()?;
    with_real_time_at(&live.act, "live", |page| {
        let address = page.session().eval("location.href")?;
        ensure!(
            address.as_str().is_some_and(|url| !url.contains("token")),
            "the address still has the token: {address}"
        );
        let leader = page.leader_after(0)?;
        let put = page.command(leader.id, "etcdctl put /shelf/4 dune")?;
        ensure!(put.exit == 0 && put.text.contains("OK"), "put: {put:?}");
        page.wait_for_key("/shelf/4", &[1, 2, 3], 0)?;
        page.click(&format!("node-{}", leader.id))?;
        page.wait_until_crashed(leader.id, true)?;
        let second = page.leader_after(leader.term)?;

        // Another browser opens the page later, without the token.
        with_real_time_at(&live.watch, "live-watch", |other| {
            other.wait_until_crashed(leader.id, true)?;
            other.wait_for_key("/shelf/4", &[second.id], 0)?;
            other.open_console()?;
            let commands = other.text("console-output")?.unwrap_or_default();
            // An empty console suggests the same line, but not its answer.
            ensure!(!commands.contains("OK"), "the console: {commands}");
            wait_until_confirmed(other)?;
            // What it does stays in the page.
            other.click(&format!("node-{}", second.id))?;
            other.wait_until_crashed(second.id, true)?;
            let notice = other.text("notice")?.unwrap_or_default();
            ensure!(notice.contains("only watch"), "the notice: {notice:?}");
            other.click("back-to-branch")?;
            other.wait_until_crashed(second.id, false)?;
            wait_until_confirmed(other)
        })?;
        wait_until_confirmed(page)?;
        ensure!(page.node(second.id)?.role == "leader");
        Ok(())
    })
}

#[test]
fn the_cluster_continues_while_a_page_is_paused() -> Result<()> {
    let live = start()?;
    with_real_time_at(&live.watch, "live-paused", |page| {
        page.leader_after(0)?;
        pause(page)?;
        let event = page.event()?;
        page.step_by("event")?;
        page.click("step-back")?;
        wait_until_event(page, &format!("=== {}", event - 1))?;
        wait_until_confirmed(page)?;
        ensure!(page.event()? == event - 1, "the shown moment has changed");
        page.to_live()?;
        wait_until_event(page, &format!("> {}", event + 20))?;
        wait_until_confirmed(page)
    })
}

#[test]
fn the_page_shows_a_real_cluster() -> Result<()> {
    let mut etcd = RealEtcd::start_with(free_members(3)?, &["--auto-tls"])?;
    let live = start_with(&[
        "--attach",
        &etcd.urls.join(","),
        "--insecure-skip-tls-verify",
    ])?;
    with_real_time_at(&live.act, "attached", |page| {
        let leader = page.leader_after(0)?;
        let put = page.command(leader.id, "etcdctl put /shelf/4 dune")?;
        ensure!(put.exit == 0 && put.text.contains("OK"), "put: {put:?}");
        page.wait_for_key("/shelf/4", &[1, 2, 3], 0)?;
        page.wait_for_text("members", "2 GiB")?;
        page.wait_for_text("vitals", "0entries behind")?;
        page.wait_for_text("sentence", "has been leader for")?;
        page.check_accessibility()?;
        with_real_time_at(
            live.act.split('?').next().unwrap_or_default(),
            "attached-stranger",
            |stranger| {
                stranger.wait_for_text("notice", "lacks the token")?;
                ensure!(stranger.count("members")? == 0);
                // The browser reports the refused connection as an error.
                stranger.session().take_log().map(drop)
            },
        )?;
        // It offers nothing that a real cluster cannot do.
        let offered = "document.querySelectorAll('[data-testid=\"play\"], [role=\"tab\"]').length";
        ensure!(page.session().eval(offered)? == 0);

        etcd.kill(usize::try_from(leader.id - 1)?)?;
        page.wait_until_crashed(leader.id, true)?;
        page.leader_after(leader.term)?;
        page.wait_for_text("sentence", &format!("n{} has not responded for", leader.id))
    })
}

//! Tests of the built page in a real browser, below a sub-path of a static host.
//!
//! The tests wait for conditions of the page, and never for a fixed time. Each has its own window and storage.
//! They need a built page and a browser: `cargo xtask test browser`. A test whose name begins with `sweep_` repeats a check
//! over lessons, languages or window sizes, and runs only with `--full` or when it is asked for by name.

mod accessibility;
mod asking;
mod assignments;
#[cfg(unix)]
mod building;
mod calm;
mod changes;
mod class;
mod cluster;
mod console;
mod dialogs;
mod double_clicks;
mod downloads;
mod dragging;
mod etcd;
mod exams;
mod experiments;
mod explore;
mod failures;
mod first_minutes;
mod focus;
mod hand_ins;
mod handout;
mod harness;
mod holding;
mod keyboard;
mod kubernetes;
mod lab;
mod lab_trace;
mod languages;
mod learn;
mod lecture;
mod legend;
mod legibility;
mod lessons;
mod limits;
mod live;
mod loading;
mod logs;
mod manual;
mod moments;
mod movements;
mod navigation;
mod node_clicks;
mod one_file;
mod opening;
mod outcomes;
mod own_writes;
mod page;
mod page_translation;
mod paper_raft;
mod perspectives;
mod pointer;
mod practice;
mod program;
mod remote;
mod restarts;
mod resting;
mod rows;
mod rules;
mod search;
mod selection;
mod sequence;
mod serving;
mod sessions;
mod settings;
mod share;
mod speaker;
mod squeezed;
mod stepping;
mod swiping;
mod systems;
mod tasks;
mod teach;
mod time;
mod undisturbed;
mod video;
mod viewports;
mod walks;
#[cfg(target_os = "linux")]
mod webkit;
mod what_happens;
mod what_if;
mod why;
mod wires;

use anyhow::{Context as _, Result, ensure};
use glassraft_run::Run;
use glassraft_webdriver::VIEWS;
use glassraft_world::Setup;
use page::{EVENT, FASTEST, Page, screenshots, with_page, with_real_time};

/// If this variable is set, the screenshots of all views are saved.
const KEEP_SCREENSHOTS: &str = "GLASSRAFT_SCREENSHOTS";

/// This test of the main path keeps real time, so that the browser's own frames and timers are tested, too.
#[test]
fn a_leader_crash_loses_no_committed_write() -> Result<()> {
    with_real_time("killed", "#nodes=5&seed=7", |page| {
        let all = [1, 2, 3, 4, 5];
        let first = page.leader_after(0)?;

        let put = page.command(first.id, "etcdctl put /shelf/4 dune")?;
        ensure!(put.exit == 0 && put.text.contains("OK"), "put: {put:?}");
        let revision = page.wait_for_key("/shelf/4", &all, 0)?;

        page.click(&format!("node-{}", first.id))?;
        page.wait_until_crashed(first.id, true)?;
        let second = page.leader_after(first.term)?;
        ensure!(
            second.id != first.id,
            "the crashed node is still the leader: {second:?}"
        );

        let others: Vec<u64> = all.into_iter().filter(|id| *id != first.id).collect();
        let reader = others
            .iter()
            .copied()
            .find(|id| *id != second.id)
            .context("a follower")?;
        let get = page.command(reader, "etcdctl get /shelf/4")?;
        ensure!(get.exit == 0 && get.text.contains("dune"), "get: {get:?}");

        // An entry that the crashed node lacks.
        let overwrite = page.command(reader, "etcdctl put /shelf/4 emma")?;
        ensure!(overwrite.exit == 0, "put at a follower: {overwrite:?}");
        let revision = page.wait_for_key("/shelf/4", &others, revision)?;
        let commit = page.node(second.id)?.commit;

        page.click(&format!("node-{}", first.id))?;
        page.wait_until_crashed(first.id, false)?;
        ensure!(page.wait_for_key("/shelf/4", &all, revision - 1)? == revision);
        page.wait_for(
            "the restarted node to apply every committed entry",
            &format!("Number(document.querySelector('[data-testid=\"node-{}\"]').dataset.applied) >= {commit}", first.id),
        )?;
        Ok(())
    })
}

#[test]
fn keys_can_be_put_read_and_deleted() -> Result<()> {
    with_page("commands", "", |page| {
        page.leader_after(0)?;
        for (node, line, said) in [
            (1, "etcdctl put /shelf/4 dune", "OK"),
            (2, "etcdctl put /shelf/5 'war and peace'", "OK"),
            (3, "etcdctl get /shelf/4", "dune"),
            (4, "etcdctl get --prefix /", "war and peace"),
            (5, "etcdctl del /shelf/4", "1"),
        ] {
            let entry = page.command(node, line)?;
            ensure!(
                entry.exit == 0 && entry.text.contains(said),
                "{line}: {entry:?}"
            );
        }
        let gone = page.command(1, "etcdctl get /shelf/4")?;
        ensure!(
            gone.exit == 0 && !gone.text.contains("dune"),
            "deleted: {gone:?}"
        );
        Ok(())
    })
}

#[test]
fn a_paused_run_does_not_advance_and_a_step_by_event_is_one_event() -> Result<()> {
    with_page("paused", "", |page| {
        page.leader_after(0)?;
        pause(page)?;
        page.step_by("event")?;
        let event = page.event()?;
        page.two_frames()?;
        ensure!(
            page.event()? == event,
            "the run advanced while it was paused"
        );

        page.click("step")?;
        wait_until_event(page, &format!("=== {}", event + 1))?;
        page.two_frames()?;
        ensure!(
            page.event()? == event + 1,
            "a step advanced by more than one event"
        );

        page.click("play")?;
        wait_until_playing(page, true)?;
        wait_until_event(page, &format!("> {}", event + 10))
    })
}

#[test]
fn the_run_advances_at_every_speed() -> Result<()> {
    with_page("speeds", "", |page| {
        page.leader_after(0)?;
        for pace in [1, FASTEST, 2] {
            page.set_pace(pace)?;
            page.two_frames()?;
            let event = page.event()?;
            wait_until_event(page, &format!("> {}", event + 5))?;
        }
        page.click_in_menu("time-menu", "full-speed")?;
        let event = page.event()?;
        wait_until_event(page, &format!("> {}", event + 500))
    })
}

#[test]
fn a_link_reproduces_its_run() -> Result<()> {
    with_page("link", "#nodes=5&seed=7", |page| {
        let first = start_of_run(page)?;
        ensure!(first.0 == "7", "the run has the seed {}", first.0);
        page.open("#nodes=5&seed=7")?;
        ensure!(
            start_of_run(page)? == first,
            "the same link gave a different run"
        );

        let mut has_other_leader = false;
        for seed in ["8", "9", "10"] {
            page.open(&format!("#nodes=5&seed={seed}"))?;
            let (shown, leader) = start_of_run(page)?;
            ensure!(shown == seed, "the link with the seed {seed} gave {shown}");
            has_other_leader |= leader != first.1;
        }
        ensure!(has_other_leader, "different seeds gave the same run");
        Ok(())
    })
}

#[test]
fn a_reload_reproduces_the_run() -> Result<()> {
    with_page("reload", "", |page| {
        let first = start_of_run(page)?;
        let link = page.wait_for("a link", "location.hash.length > 1 && location.href")?;
        ensure!(
            link.as_str().is_some_and(|link| link.contains("#run=")),
            "no run in the link: {link}"
        );
        page.reload()?;
        ensure!(
            start_of_run(page)? == first,
            "the reload gave a different run"
        );
        Ok(())
    })
}

#[test]
fn a_new_run_is_a_clean_start() -> Result<()> {
    with_page("clean-start", "#nodes=3&seed=7", |page| {
        let leader = page.leader_after(0)?;
        page.click(&format!("node-{}", leader.id))?;
        page.wait_until_crashed(leader.id, true)?;
        page.click("new-run")?;
        page.wait_until_crashed(leader.id, false)?;
        page.leader_after(0).map(drop)
    })
}

#[test]
fn sweep_every_cluster_size_elects_a_leader() -> Result<()> {
    with_page("nodes", "", |page| {
        for count in [3, 7, 9, 5] {
            page.choose_in_menu("run-menu", "nodes", &count.to_string())?;
            let nodes = "document.querySelectorAll('[data-testid^=\"node-\"][data-role]')";
            page.wait_for(
                &format!("{count} nodes"),
                &format!("{nodes}.length === {count}"),
            )?;
            page.leader_after(0)?;
        }
        Ok(())
    })
}

#[test]
fn an_invalid_link_gives_a_notice_and_a_working_page() -> Result<()> {
    with_page("nonsense", "", |page| {
        for fragment in [
            "#nodes=banana",
            "#nodes=-1&seed=7",
            "#seed=99999999999999999999999",
            "#%E0%A4%A&&==",
        ] {
            page.open(fragment)?;
            let notice = page
                .wait_for(
                    "a notice",
                    "document.querySelector('[data-testid=\"notice\"]')?.textContent || null",
                )
                .with_context(|| fragment.to_owned())?;
            ensure!(
                notice.as_str().is_some_and(|text| !text.trim().is_empty()),
                "{fragment}: the notice is empty"
            );
            page.leader_after(0).with_context(|| fragment.to_owned())?;
        }
        Ok(())
    })
}

#[test]
fn an_invalid_command_gives_an_error_and_the_next_one_works() -> Result<()> {
    with_page("wrong", "", |page| {
        page.leader_after(0)?;
        for line in [
            "frobnicate",
            "etcdctl frobnicate",
            "etcdctl put \"a b",
            "etcdctl get",
            "etcdctl put /only-a-key",
        ] {
            let entry = page.command(1, line)?;
            let said = entry.text.replace(line, "");
            ensure!(
                entry.exit != 0 && !said.trim().is_empty(),
                "{line}: {entry:?}"
            );
        }
        let entry = page.paste_command(1, "'etcdctl put ' + 'k'.repeat(10 << 20) + ' v'")?;
        ensure!(
            entry.exit != 0 && entry.text.len() < 100_000,
            "a key of 10 MB: exit {}",
            entry.exit
        );

        let next = page.command(1, "etcdctl put /works yes")?;
        ensure!(next.exit == 0, "the next command: {next:?}");
        Ok(())
    })
}

#[test]
fn sweep_the_page_fits_every_window_size() -> Result<()> {
    with_page("views", "", |page| {
        for view in VIEWS {
            page.session().set_view(view)?;
            page.open("#nodes=5&seed=7")?;
            page.leader_after(0)?;
            page.two_frames()?;
            if std::env::var_os(KEEP_SCREENSHOTS).is_some() {
                page.session()
                    .screenshot(&screenshots().join(format!("{}.png", view.name)))?;
            }
            let width = page
                .session()
                .eval("document.documentElement.scrollWidth")?;
            ensure!(
                width.as_u64() <= Some(u64::from(view.width)),
                "{}: the page is {width} pixels wide",
                view.name
            );
        }
        Ok(())
    })
}

/// What identifies the start of a run: its seed, and its first leader with the term.
fn start_of_run(page: &Page) -> Result<(String, impl PartialEq + use<>)> {
    let leader = page.leader_after(0)?;
    Ok((
        page.attribute("app", "data-seed")?,
        (leader.id, leader.term),
    ))
}

/// The number of events at the beginning of a run, when its nodes have started.
fn first_events(seed: u64) -> u64 {
    let run = Run::new(Setup::default(), seed).expect("the setup is valid");
    run.trace().len()
}

/// Pauses the run.
fn pause(page: &Page) -> Result<()> {
    page.click("play")?;
    wait_until_playing(page, false)?;
    page.two_frames()
}

fn wait_until_playing(page: &Page, playing: bool) -> Result<()> {
    let button = "document.querySelector('[data-testid=\"play\"]')";
    page.wait_for(
        &format!("playing: {playing}"),
        &format!("{button}.dataset.playing === '{playing}'"),
    )
    .map(drop)
}

fn wait_until_event(page: &Page, relation: &str) -> Result<()> {
    let what = format!("the number of events to be {relation}");
    page.wait_for(&what, &format!("Number({EVENT}) {relation}"))
        .map(drop)
}

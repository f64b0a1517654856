//! What `index.html` shows while the program loads.

use anyhow::{Context as _, Result, ensure};
use glassraft_webdriver::{MOUNT, Server, VIEWS};
use serde_json::json;

use crate::page::{Page, WINDOW, dist, with_page};
use crate::viewports::PHONE;

/// Holds the module back after its first megabytes until `release` is called. `passed` counts its bytes.
const HOLD: &str = "{
    const [load, released] = [fetch, new Promise(done => { window.release = done; })];
    window.passed = 0;
    const transform = async (part, stream) => {
        if (passed > 2e6) { window.isHeld = true; await released; }
        passed += part.length;
        stream.enqueue(part);
    };
    window.fetch = async (...request) => {
        const response = await load(...request);
        return response.url.endsWith('.wasm') ? new Response(response.body.pipeThrough(new TransformStream({ transform })), response) : response;
    };
}";

/// The centre, width and height of each matching element.
fn boxes(page: &Page, selector: &str) -> Result<Vec<[f64; 4]>> {
    let script =
        "return [...document.querySelectorAll(arguments[0])].map(it => it.getBoundingClientRect())
        .map(({ x, y, width, height }) => [x + width / 2, y + height / 2, width, height])";
    Ok(serde_json::from_value(
        page.session().run(script, &[json!(selector)])?,
    )?)
}

fn open_held(page: &Page, url: &str) -> Result<()> {
    page.session().go(url)?;
    page.wait_for("a part of the module", "window.isHeld")
        .map(drop)
}

fn release(page: &Page) -> Result<()> {
    page.session().run("release()", &[])?;
    let has_started =
        "!document.getElementById('start') && !!document.querySelector('[data-testid=node-1]')";
    page.wait_for("the app", has_started).map(drop)
}

/// If this fails after a change of the Cluster view's layout, adjust the lengths in `web/style/start.css`.
#[test]
fn the_sketch_stands_where_the_cluster_appears() -> Result<()> {
    let server = Server::start(&dist(), MOUNT)?;
    with_page("loading-sketch", "#seed=7", |page| {
        page.before_each_page(HOLD)?;
        let motion =
            json!({ "features": [{ "name": "prefers-reduced-motion", "value": "no-preference" }] });
        page.session()
            .developer_tools("Emulation.setEmulatedMedia", &motion)?;
        page.session().run("localStorage.clear()", &[])?;
        for view in [VIEWS[0], WINDOW, PHONE] {
            page.session().set_size(view)?;
            open_held(page, server.url())?;
            let frames = ".head, .views, .picture, .playback";
            let sketched_frames = boxes(page, frames)?;
            let sketched = boxes(page, "#start-nodes b")?;
            release(page)?;
            let real_frames = boxes(page, frames)?;
            let mut lengths = sketched_frames
                .iter()
                .flatten()
                .zip(real_frames.iter().flatten());
            ensure!(
                lengths.all(|(before, after)| (before - after).abs() <= 1.0),
                "{}: {sketched_frames:?} became {real_frames:?}",
                view.name
            );
            // The leader has another shape, and the others move by less than half their radius.
            for node in page.nodes()?.iter().filter(|it| it.role != "leader") {
                let before = sketched[usize::try_from(node.id)? - 1];
                let shapes = boxes(page, &format!("[data-testid=node-{}] .body", node.id))?;
                let after = shapes.first().context("the shape of a node")?;
                let is_near = before
                    .iter()
                    .zip(after)
                    .all(|(one, other)| (one - other).abs() < after[2] / 4.0);
                ensure!(is_near, "{}: {before:?} became {after:?}", view.name);
            }
        }
        Ok(())
    })
}

#[test]
fn other_addresses_get_only_the_bar_which_is_right_although_the_host_compresses() -> Result<()> {
    let server = Server::start_with_gzip(&dist(), MOUNT)?;
    with_page("loading-progress", "#seed=7", |page| {
        page.before_each_page(HOLD)?;
        for fragment in ["#scene=an-election", "#seed=7&view=present", "#nodes=3"] {
            open_held(page, &format!("{}{fragment}", server.url()))?;
            ensure!(boxes(page, "#start-nodes")? == [[0.0; 4]], "{fragment}");
            ensure!(boxes(page, "#start-progress")?[0][2] > 100.0, "{fragment}");
        }
        let bar = "document.getElementById('start-progress')";
        page.wait_for(
            "the bytes so far",
            &format!("{bar}.value === passed && {bar}.position < 1"),
        )?;
        let total = page.session().eval(&format!("{bar}.max"))?;
        release(page)?;
        ensure!(page.session().eval("passed")? == total);
        Ok(())
    })
}

#[test]
fn a_browser_that_is_too_old_says_so() -> Result<()> {
    with_page("too-old", "", |page| {
        page.before_each_page("CSS.supports = () => false")?;
        page.session().reload()?;
        page.wait_for(
            "the sentence",
            "document.querySelector('[role=alert]')?.textContent.includes('too old')",
        )
        .map(drop)
    })
}

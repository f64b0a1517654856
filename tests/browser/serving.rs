//! The two servers on the user's machine: that of `cargo run`, and the program `glassraft`.

use std::process::Command;

use anyhow::{Result, ensure};
use serde_json::json;

use crate::live::{program, with_program, with_server};
use crate::page::{Page, with_page_at};

/// Of the app's module: the bytes that were transferred, and those of the file.
fn module_bytes(page: &Page) -> Result<[u64; 2]> {
    let sizes =
        "performance.getEntriesByType('resource').filter(file => file.name.endsWith('.wasm'))
        .map(file => [file.transferSize, file.decodedBodySize])[0]";
    Ok(serde_json::from_value(page.wait_for("the module", sizes)?)?)
}

fn shows_a_failover_and_sends_the_app_once(url: &str, test: &str) -> Result<()> {
    with_page_at(&format!("{url}#nodes=3&seed=7"), test, |page| {
        let leader = page.leader_after(0)?;
        page.click(&format!("node-{}", leader.id))?;
        page.wait_until_crashed(leader.id, true)?;
        ensure!(page.leader_after(leader.term)?.id != leader.id);

        let [sent, whole] = module_bytes(page)?;
        ensure!(sent > 0 && sent < whole / 2, "{sent} of {whole} bytes");
        page.go(&format!("{url}#lesson=an-election&view=embed"))?;
        let [again, _] = module_bytes(page)?;
        ensure!(again == 0, "a second visit took {again} bytes");

        // Other programs use the same address, so the app must not keep itself there.
        let script = "document.querySelector('script[data-js]').dataset.js[0]";
        ensure!(page.session().eval(script)? == "/");
        let manual = "return (await fetch(arguments[0])).headers.get('content-type')";
        let kind = page.session().run(manual, &[json!("manual")])?;
        ensure!(kind == "text/html; charset=utf-8", "the manual is {kind}");
        Ok(())
    })
}

#[test]
fn cargo_run_shows_a_failover_and_sends_the_app_once() -> Result<()> {
    let launcher = Command::new(program()?.with_file_name("glassraft-launcher"));
    with_server(launcher, |url| {
        shows_a_failover_and_sends_the_app_once(url, "cargo-run")
    })
}

#[test]
fn the_program_shows_a_failover_and_sends_the_app_once() -> Result<()> {
    with_program(&[], |url| {
        shows_a_failover_and_sends_the_app_once(url, "program")
    })
}

//! Handouts, printed to PDF and read by Poppler.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context as _, Result, ensure};
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use glassraft_sample::sample;
use serde_json::json;

use crate::keyboard::press;
use crate::languages::{languages, wait_for_language};
use crate::lessons::wait_for_pause;
use crate::page::{Page, with_page};
use crate::rules::{LESSON, MISMATCH};
use crate::video::{keep, output};

/// Names, with width and height in inches.
const PAPERS: [(&str, f64, f64); 2] = [("a4", 8.27, 11.69), ("letter", 8.5, 11.0)];

/// Opens *Handout*, and gives it a public address. Returns the address in its code.
fn open_handout(page: &Page) -> Result<String> {
    page.click("share")?;
    page.click("share-handout")?;
    page.wait_for_attribute("handout", "data-ready", "true")?;
    ensure!(page.count("qr-code")? == 0, "no phone can open this page");
    let input = "[data-testid=\"public-address\"]";
    page.session().type_into(input, "example.org/raft/")?;
    page.wait_for(
        "the whole address",
        "document.querySelector('[data-testid=\"handout-link\"]')?.dataset.address.includes('raft/#')",
    )?;
    page.attribute("handout-link", "data-address")
}

/// Prints on each paper, and checks that one sheet has these words, and no colour.
fn check_sheets(page: &Page, name: &str, words: &[&str]) -> Result<()> {
    let dialog = page.text("share")?.context("the name of the dialog")?;
    for (paper, width, height) in PAPERS {
        let file = print(page, &format!("{name}-{paper}.pdf"), width, height)?;
        let text = String::from_utf8(output(Command::new("pdftotext").arg(&file).arg("-"))?)?;
        let sheets = text.matches('\u{c}').count();
        ensure!(sheets == 1, "{paper}: {sheets} sheets");
        let line = text.split_whitespace().collect::<Vec<_>>().join(" ");
        for word in words {
            ensure!(line.contains(word), "{paper} lacks {word}: {line}");
        }
        ensure!(!line.contains(&dialog), "the dialog is printed");
        ensure!(is_grey(&file)?, "{paper} has colours");
    }
    Ok(())
}

pub(crate) fn print(page: &Page, name: &str, width: f64, height: f64) -> Result<PathBuf> {
    let paper = json!({ "paperWidth": width, "paperHeight": height });
    let printed = page.session().developer_tools("Page.printToPDF", &paper)?;
    let content = printed["data"].as_str().context("a file")?;
    keep(name, &BASE64_STANDARD.decode(content)?)
}

fn is_grey(file: &Path) -> Result<bool> {
    let pictures = output(Command::new("pdftoppm").args(["-r", "40"]).arg(file))?;
    // Each page is three lines of header, followed by its pixels. The pages are equally large.
    let lines = pictures.split_inclusive(|byte| *byte == b'\n').take(3);
    let header = lines.collect::<Vec<_>>().concat();
    let starts = pictures.windows(header.len()).filter(|it| *it == header);
    let pages = pictures.chunks(pictures.len() / starts.count());
    let mut pixels = pages.flat_map(|page| page[header.len()..].as_chunks().0);
    Ok(pixels.all(|[red, green, blue]| red == green && green == blue))
}

#[test]
fn a_lesson_is_one_sheet_whose_code_opens_its_question() -> Result<()> {
    with_page(
        "handout-lesson",
        "#scene=minority-cannot-write&pause=1",
        |page| {
            wait_for_pause(page, 1)?;
            let dark = json!({ "features": [{ "name": "prefers-color-scheme", "value": "dark" }] });
            page.session()
                .developer_tools("Emulation.setEmulatedMedia", &dark)?;
            let address = open_handout(page)?;
            ensure!(address == "https://example.org/raft/#scene=minority-cannot-write&pause=3");
            page.check_accessibility()?;
            page.wait_for_text("handout", "Two of five are not a quorum")?;
            // Each question precedes the steps that answer it.
            let order = page.session().eval(
                "[...document.querySelectorAll('.printed .pictures > li')]
                    .map(it => it.dataset.testid.replace('handout-', '') + it.querySelector('h4 b').textContent).join(' ')",
            )?;
            ensure!(
                order == "step1 step2 step3 question3 step4 step5 question5",
                "{order}"
            );
            let words = [
                "The majority moves on",
                "A different value on each side",
                "only a side with a majority",
            ];
            check_sheets(page, "lesson", &words)
        },
    )
}

#[test]
fn a_write_is_one_sheet_whose_code_opens_its_first_step() -> Result<()> {
    with_page("handout-write", "#nodes=5&seed=7", |page| {
        let leader = page.leader_after(0)?;
        page.command(leader.id, "etcdctl put /lunch pizza")?;
        let address = open_handout(page)?;
        check_sheets(
            page,
            "write",
            &["How pizza is replicated", "All five catalogs"],
        )?;
        page.open(&address[address.find('#').context("a run")?..])?;
        page.wait_for_text("sentence", "appends pizza to its log")
    })
}

#[test]
fn the_handout_of_a_failover_shows_the_crash_and_the_election() -> Result<()> {
    with_page("handout-failover", "#nodes=3&seed=7", |page| {
        let old = page.leader_after(0)?;
        page.command(old.id, "etcdctl put /lunch pizza")?;
        page.command(old.id, "kill leader")?;
        page.leader_after(old.term)?;
        open_handout(page)?;
        check_sheets(
            page,
            "failover",
            &["An election", "has crashed", "wins a majority"],
        )
    })
}

#[test]
fn sweep_a_lesson_is_one_sheet_in_every_language() -> Result<()> {
    with_page("handout-languages", "", |page| {
        for tag in sample(2, languages(page)?) {
            page.session().run("localStorage.clear()", &[])?;
            page.open(&format!("#scene=minority-cannot-write&pause=1&lang={tag}"))?;
            wait_for_language(page, &tag)?;
            wait_for_pause(page, 1)?;
            let address = open_handout(page)?;
            ensure!(!address.contains("lang"), "{address}");
            check_sheets(page, &format!("lesson-{tag}"), &["example.org"])?;
            press(page, "Escape")?;
        }
        Ok(())
    })
}

/// The sheet asks about the first rejection, so it states the rule only for the second.
#[test]
fn a_handout_states_the_rules_that_it_does_not_ask_about() -> Result<()> {
    with_page("handout-rules", &format!("{LESSON}&pause=1"), |page| {
        wait_for_pause(page, 1)?;
        open_handout(page)?;
        let sheet = page.text("handout")?.unwrap_or_default();
        ensure!(sheet.contains("log[4].term 3 ≠ prevLogTerm 2"), "{sheet}");
        ensure!(!sheet.contains(MISMATCH), "{sheet}");
        let steps = "[...document.querySelectorAll('.printed [data-testid=handout-step]')]";
        let ruled = page.session().eval(&format!(
            "{steps}.map(it => it.querySelector('.decided') !== null)"
        ))?;
        ensure!(
            ruled[1] == false && ruled[2] == true && ruled[4] == false,
            "{ruled}"
        );
        ensure!(is_grey(&print(
            page,
            "rules.pdf",
            PAPERS[0].1,
            PAPERS[0].2
        )?)?);
        Ok(())
    })
}

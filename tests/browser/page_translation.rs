//! The app while the browser translates it, which `page_translation.js` imitates.

use anyhow::{Result, ensure};
use serde_json::json;

use crate::keyboard::press;
use crate::page::{Page, with_page};
use crate::pause;

/// All text of the page, without the marks of the translation.
const TEXT: &str = r"document.getElementById('app').textContent.replaceAll('\u2060', '')";

const STEPS: usize = 12;

/// Crashes the leader, steps through the election, asks a question, and writes. Returns the page's text after each action.
fn texts_of_a_failover(page: &Page, style: Option<&str>) -> Result<Vec<String>> {
    page.session()
        .run(include_str!("page_translation.js"), &[])?;
    let leader = page.leader_after(0)?;
    pause(page)?;
    let crash = leader.id.to_string();
    let keys = [
        &[crash.as_str()][..],
        &["Shift+ArrowRight"; STEPS],
        &[
            "y",
            "1",
            "Escape",
            ">",
            "?",
            "Escape",
            ",",
            "ArrowLeft",
            "Control+z",
        ],
    ];
    let mut texts = Vec::new();
    for key in keys.concat() {
        if let Some(style) = style {
            page.session()
                .run("translate(arguments[0])", &[json!(style)])?;
        }
        press(page, key)?;
        page.two_frames()?;
        texts.push(page.session().eval(TEXT)?.to_string());
    }
    Ok(texts)
}

#[test]
fn a_translated_page_says_what_the_original_says_after_each_action() -> Result<()> {
    const RUN: &str = "#nodes=5&seed=7";
    let mut originals = Vec::new();
    with_page("translation", RUN, |page| {
        originals = texts_of_a_failover(page, None)?;
        Ok(())
    })?;
    ensure!(
        originals.windows(2).all(|pair| pair[0] != pair[1]),
        "an action changes no text"
    );
    for style in ["replace", "overwrite", "rebuild"] {
        with_page("translation", RUN, |page| {
            let texts = texts_of_a_failover(page, Some(style))?;
            for (number, (text, original)) in texts.iter().zip(&originals).enumerate() {
                ensure!(
                    text == original,
                    "{style}, action {number}:\n{text}\nis not\n{original}"
                );
            }
            // The last action has not concerned the header, so that keeps its translation.
            ensure!(
                page.text("to-learn")?.as_deref() == Some("Learn\u{2060}"),
                "{style}"
            );
            Ok(())
        })?;
    }
    Ok(())
}

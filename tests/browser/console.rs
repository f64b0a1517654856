//! The height of the console.

use anyhow::{Result, ensure};
use serde_json::json;

use crate::keyboard::press;
use crate::page::{Page, with_page};

/// The lines of the output that are visible, each with its text.
const VISIBLE: &str = r#"(() => {
    const output = document.querySelector('[data-testid="console-output"]');
    const room = output.getBoundingClientRect();
    const isInside = line => {
        const place = line.getBoundingClientRect();
        return place.top >= room.top && place.bottom <= room.bottom;
    };
    return [...output.querySelectorAll('.command > div')].filter(isInside).map(line => line.textContent).join('\n');
})()"#;

fn wait_for_visible(page: &Page, parts: &[&str]) -> Result<()> {
    for part in parts {
        let condition = format!("{VISIBLE}.includes('{part}')");
        page.wait_for(&format!("{part} to be visible"), &condition)?;
    }
    Ok(())
}

#[test]
fn the_console_grows_with_its_output_and_shrinks_again() -> Result<()> {
    with_page("console-height", "#nodes=5&seed=7", |page| {
        page.leader_after(0)?;
        page.command(1, "etcdctl put /shelf/4 dune")?;
        wait_for_visible(page, &["put /shelf/4 dune", "OK"])?;
        page.command(2, "etcdctl get /shelf/4")?;
        wait_for_visible(page, &["put /shelf/4 dune", "OK", "get /shelf/4"])?;

        page.command(1, "help")?;
        wait_for_visible(page, &["n1$ help"])?;
        let covers =
            "document.querySelector('[data-testid=\"console-output\"]').getBoundingClientRect().top
            < document.querySelector('.headline').getBoundingClientRect().bottom";
        ensure!(
            page.session().eval(covers)? == false,
            "the console covers the headline"
        );

        page.session().run("document.activeElement.blur()", &[])?;
        page.wait_for(
            "a console of two lines",
            &format!("{VISIBLE}.split('\\n').length <= 2"),
        )
        .map(drop)
    })
}

/// A text from a document runs line by line, as in a terminal.
#[test]
fn a_pasted_text_keeps_its_lines() -> Result<()> {
    with_page("paste", "#nodes=3&seed=7", |page| {
        page.leader_after(0)?;
        press(page, "/")?;
        let text = "etcdctl put /shelf/4 dune\n\netcdctl put /shelf/4 emma\netcdctl get /shelf/4";
        page.session()
            .developer_tools("Input.insertText", &json!({ "text": text }))?;
        press(page, "Enter")?;
        let output = "[...document.querySelectorAll('[data-testid=\"console-entry\"]')].map(it => it.lastElementChild.textContent).join()";
        page.wait_for("three results", &format!("{output} === 'OK,OK,emma'"))
            .map(drop)
    })
}

//! Opening the files of a class, with the module that the app loads for them.

use anyhow::{Result, ensure};
use serde_json::json;

use crate::one_file;
use crate::page::{Page, with_page, with_page_at};

const IS_LOADED: &str =
    "performance.getEntriesByType('resource').some(it => it.name.includes('/documents'))";

/// A table in Windows-1252, and one student's own file.
const FILES: [(&str, &[u8]); 2] = [
    (
        "class.csv",
        b"Name;Alias;Link\r\nL\xe9a C\x9cur;Lion;#task=two-crashes\r\n",
    ),
    ("Bo Miller.txt", b"#task=two-crashes"),
];

fn open_dialog(page: &Page) -> Result<()> {
    page.go_to("teach")?;
    page.click("check-homework")?;
    page.wait_for_attribute("homework-dialog", "data-open", "true")
}

fn drop_files(page: &Page) -> Result<()> {
    let script = "const dataTransfer = new DataTransfer();
        for (const [name, bytes] of arguments[0]) dataTransfer.items.add(new File([new Uint8Array(bytes)], name));
        const event = new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true });
        document.querySelector('[data-testid=\"homework-dialog\"]').dispatchEvent(event);";
    page.session().run(script, &[json!(FILES)]).map(drop)
}

#[test]
fn dropped_files_are_read_and_a_guess_can_be_corrected() -> Result<()> {
    with_page("hand-ins", "", |page| {
        open_dialog(page)?;
        ensure!(
            page.session().eval(IS_LOADED)? == false,
            "the module was loaded before it was needed"
        );
        drop_files(page)?;
        page.wait_for_text("marks", "Léa Cœur")?;
        page.wait_for_text("marks", "Bo Miller")?;
        page.wait_for_text("roster-notes", "windows-1252")?;
        page.click("roster-corrections")?;
        page.click("name-columns")?;
        page.session().eval(
            "(document.execCommand('insertText', false, 'B'), document.activeElement.blur(), true)",
        )?;
        page.wait_for_text("roster-notes", "B (Alias)")?;
        page.wait_for_text("marks", "Lion")?;
        page.check_accessibility()
    })
}

#[test]
fn marks_outlast_their_dialog_and_its_screen_but_are_never_stored() -> Result<()> {
    with_page("hand-ins-kept", "", |page| {
        open_dialog(page)?;
        drop_files(page)?;
        page.wait_for_text("marks", "Bo Miller")?;
        crate::keyboard::press(page, "Escape")?;
        page.wait_for_attribute("homework-dialog", "data-open", "false")?;
        page.go_to("learn")?;
        open_dialog(page)?;
        page.wait_for_text("marks", "Bo Miller")?;
        page.wait_for_text("roster-notes", "windows-1252")?;
        let stored = page
            .session()
            .eval("JSON.stringify([localStorage, sessionStorage, history.state])")?;
        ensure!(!stored.to_string().contains("Miller"), "{stored}");
        page.reload()?;
        open_dialog(page)?;
        ensure!(page.count("marks")? == 0);
        Ok(())
    })
}

#[test]
fn a_failed_download_of_the_module_is_explained_and_can_be_repeated() -> Result<()> {
    with_page("hand-ins-offline", "", |page| {
        open_dialog(page)?;
        page.session().run(
            "window.online = fetch; window.fetch = () => Promise.reject(new TypeError('offline'));",
            &[],
        )?;
        drop_files(page)?;
        page.wait_for_text("homework-problem", "could not be loaded")?;
        page.session().run("window.fetch = online;", &[])?;
        page.click("homework-check")?;
        page.wait_for_text("marks", "Léa Cœur")
    })
}

#[test]
fn the_app_in_one_file_includes_the_module() -> Result<()> {
    with_page_at(&one_file::address("")?, "hand-ins-one-file", |page| {
        open_dialog(page)?;
        drop_files(page)?;
        page.wait_for_text("marks", "Léa Cœur")
    })
}

//! Sessions: they survive reloads and crashes of the tab, and can be named and saved as files.

use std::path::Path;

use anyhow::{Context as _, Result, ensure};
use serde_json::json;

use crate::page::{Page, with_isolated_page, with_page};
use crate::{pause, wait_until_event, wait_until_playing};

/// Opens the page's database. The scripts that follow can use `cards`, `texts` and `asked`.
const IN_DATABASE: &str = "
    const database = await new Promise((done, failed) => {
        const request = indexedDB.open('glassraft');
        request.onsuccess = () => done(request.result);
        request.onerror = () => failed(request.error);
    });
    const asked = request => new Promise((done, failed) => {
        request.onsuccess = () => done(request.result);
        request.onerror = () => failed(request.error);
    });
    const stores = database.transaction(['cards', 'texts'], 'readwrite');
    const [cards, texts] = [stores.objectStore('cards'), stores.objectStore('texts')];
    try {";
const CLOSE: &str = "} finally { database.close(); }";

/// Runs a script with access to the saved sessions.
pub(crate) fn in_database(page: &Page, body: &str) -> Result<serde_json::Value> {
    let script = format!("{IN_DATABASE} {body} {CLOSE}");
    page.session().run(&script, &[])
}

/// Waits until the paused session is saved with the current event.
pub(crate) fn wait_until_saved(page: &Page) -> Result<()> {
    let event = page.event()?;
    let condition = format!(
        "await (async () => {{ {IN_DATABASE}
            const all = await asked(texts.getAll());
            return all.some(text => {{
                try {{ return JSON.parse(text).shown?.[0] === {event}; }} catch {{ return false; }}
            }}) || null;
        {CLOSE} }})()"
    );
    page.wait_for("the session to be saved", &condition)
        .map(drop)
}

/// The names of the branches, and the index of the selected one.
const BRANCHES: &str = "(() => {
    const select = document.querySelector('[data-testid=\"branch\"]');
    return JSON.stringify([[...(select?.options ?? [])].map(option => option.textContent.trim()),
        select?.selectedIndex ?? 0]);
})()";

/// The state that a restored session must have.
#[derive(Debug, PartialEq)]
pub(crate) struct PageState {
    event: u64,
    node_states: String,
    branches: String,
}

pub(crate) fn page_state(page: &Page) -> Result<PageState> {
    page.two_frames()?;
    Ok(PageState {
        event: page.event()?,
        node_states: page.node_states()?,
        branches: page.session().eval(BRANCHES)?.to_string(),
    })
}

/// Creates a second branch, and pauses at one of its past events.
pub(crate) fn create_fork(page: &Page) -> Result<PageState> {
    let leader = page.leader_after(0)?;
    let put = page.command(leader.id, "etcdctl put /shelf/4 dune")?;
    ensure!(put.exit == 0, "{put:?}");
    page.wait_for_key("/shelf/4", &[1, 2, 3, 4, 5], 0)?;
    pause(page)?;
    page.step_by("event")?;
    let event = page.event()?;
    for back in 1..=5 {
        page.click("step-back")?;
        wait_until_event(page, &format!("=== {}", event - back))?;
    }
    page.click(&format!("node-{}", leader.id))?;
    page.wait_until_crashed(leader.id, true)?;
    page.wait_for(
        "two branches",
        "document.querySelectorAll('[data-testid=\"branch\"] option').length === 2",
    )?;
    // These steps only prepare the state, so the page need not be painted after each.
    let repeat = "for (let step = 0; step < arguments[1]; step++) document.querySelector(`[data-testid=${arguments[0]}]`).click()";
    for (button, steps) in [("step", 20), ("step-back", 7)] {
        let before = page.event()?;
        page.session().run(repeat, &[button.into(), steps.into()])?;
        wait_until_event(page, &format!("!== {before}"))?;
    }
    page_state(page)
}

pub(crate) fn check_page_state(page: &Page, expected: &PageState) -> Result<()> {
    wait_until_event(page, &format!("=== {}", expected.event))?;
    let found = page_state(page)?;
    ensure!(found == *expected, "expected {expected:?}, found {found:?}");
    Ok(())
}

fn open_sessions(page: &Page) -> Result<()> {
    page.click_in_menu("app-menu", "sessions")?;
    page.wait_for(
        "the dialog",
        "document.querySelector('[data-testid=\"sessions-dialog\"]').open",
    )
    .map(drop)
}

/// Waits until the dialog shows a message that contains this text.
fn wait_for_message(page: &Page, message: &str) -> Result<()> {
    page.wait_for(
        message,
        &format!(
            "document.querySelector('[data-testid=\"session-told\"]')?.textContent.includes({})",
            json!(message)
        ),
    )
    .map(drop)
}

fn wait_for_names(page: &Page, names: &[&str]) -> Result<()> {
    let names = json!(names).to_string();
    page.wait_for(
        &format!("the sessions {names}"),
        &format!(
            "JSON.stringify([...document.querySelectorAll('[data-testid=\"kept-session\"]')]
                .map(row => row.dataset.name).filter(name => name !== '')) === {}",
            json!(names)
        ),
    )
    .map(drop)
}

/// Clicks a button of the session with this name.
fn click_in_session(page: &Page, name: &str, button: &str) -> Result<()> {
    page.session().click(&format!(
        "[data-testid=\"kept-session\"][data-name=\"{name}\"] [data-testid=\"{button}\"]"
    ))
}

fn save_as(page: &Page, name: &str) -> Result<()> {
    let field = "[data-testid=\"session-name\"]";
    page.session().run(
        "document.querySelector(arguments[0]).value = ''",
        &[json!(field)],
    )?;
    page.session().type_into(field, name)?;
    page.click("session-save")
}

#[test]
fn a_reload_restores_the_branches_and_the_shown_event() -> Result<()> {
    with_page("session-reload", "#nodes=5&seed=7", |page| {
        let before = create_fork(page)?;
        page.reload()?;
        check_page_state(page, &before)?;
        wait_until_playing(page, false)?;
        ensure!(page.text("notice")?.is_none(), "a reload gives no notice");
        // The other branch is restored, too.
        page.session()
            .click("[data-testid=\"branch\"] option:first-child")?;
        page.wait_for_key("/shelf/4", &[1, 2, 3, 4, 5], 0).map(drop)
    })
}

#[test]
fn a_crash_of_the_tab_restores_the_session() -> Result<()> {
    with_isolated_page("session-crash", "#nodes=5&seed=7", |page| {
        let before = create_fork(page)?;
        wait_until_saved(page)?;
        page.crash()?;
        page.open("")?;
        let notice = page.text("notice")?.context("no notice")?;
        ensure!(notice.contains("has been restored"), "{notice}");
        check_page_state(page, &before)?;
        wait_until_playing(page, false)?;

        // A new run can be started instead, and the old session is still available.
        page.click("new-session")?;
        page.wait_for(
            "one branch",
            &format!("JSON.parse({BRANCHES})[0].length === 0"),
        )?;
        wait_until_playing(page, true)?;
        open_sessions(page)?;
        page.session().click(
            "[data-testid=\"kept-session\"][data-name=\"\"] [data-testid=\"session-open\"]",
        )?;
        check_page_state(page, &before)
    })
}

#[test]
fn a_link_opens_its_own_run_and_not_the_last_session() -> Result<()> {
    with_page("session-link", "#nodes=5&seed=7", |page| {
        let before = create_fork(page)?;
        wait_until_saved(page)?;
        page.open("#nodes=3&seed=8")?;
        page.leader_after(0)?;
        ensure!(
            page.nodes()?.len() == 3,
            "the page shows a different run than the link's"
        );
        // Two tabs must not write to the same session, so the second tab starts without a link.
        page.second_window()?;
        page.open("")?;
        ensure!(
            page.text("notice")?
                .is_some_and(|text| text.contains("has been restored"))
        );
        check_page_state(page, &before)
    })
}

#[test]
fn a_named_session_can_be_saved_opened_renamed_and_deleted() -> Result<()> {
    with_page("session-named", "#nodes=5&seed=7", |page| {
        let before = create_fork(page)?;
        open_sessions(page)?;
        save_as(page, "lecture")?;
        wait_for_message(page, "Saved as “lecture”")?;
        wait_for_names(page, &["lecture"])?;
        save_as(page, "lecture")?;
        wait_for_message(page, "already")?;
        page.click("session-replace")?;
        wait_for_message(page, "Saved as “lecture”")?;
        wait_for_names(page, &["lecture"])?;
        press_escape(page)?;

        page.click_in_menu("run-menu", "new-run")?;
        page.leader_after(0)?;
        open_sessions(page)?;
        click_in_session(page, "lecture", "session-open")?;
        check_page_state(page, &before)?;

        open_sessions(page)?;
        click_in_session(page, "lecture", "session-rename")?;
        let field = "[data-testid=\"session-new-name\"]";
        page.session().type_into(field, " 4\u{E007}")?;
        wait_for_names(page, &["lecture 4"])?;
        click_in_session(page, "lecture 4", "session-delete")?;
        wait_for_names(page, &[])?;
        page.click("session-undo")?;
        wait_for_names(page, &["lecture 4"])?;
        click_in_session(page, "lecture 4", "session-open")?;
        check_page_state(page, &before)
    })
}

/// The text of the file that a click downloads.
fn downloaded(page: &Page, click: impl FnOnce() -> Result<()>) -> Result<String> {
    page.session().run(
        "const make = URL.createObjectURL;
        window.exported = null;
        URL.createObjectURL = blob => { window.exported = blob.text(); return make.call(URL, blob); };",
        &[],
    )?;
    click()?;
    let exported = page.wait_for("a file", "await window.exported")?;
    Ok(exported.as_str().context("a text")?.to_owned())
}

/// Saves what is shown under a name, and returns the text of its file.
pub(crate) fn exported_session(page: &Page, name: &str) -> Result<String> {
    open_sessions(page)?;
    save_as(page, name)?;
    page.wait_for(
        "the session",
        &format!("!!document.querySelector('[data-name=\"{name}\"]')"),
    )?;
    let text = downloaded(page, || click_in_session(page, name, "session-export"))?;
    press_escape(page)?;
    Ok(text)
}

pub(crate) fn open_file(page: &Page, path: &Path) -> Result<()> {
    open_sessions(page)?;
    page.session().type_into(
        "dialog[open] [data-testid=file]",
        &path.display().to_string(),
    )
}

fn open_text(page: &Page, text: &str) -> Result<tempfile::NamedTempFile> {
    let file = tempfile::NamedTempFile::new()?;
    std::fs::write(&file, text)?;
    open_file(page, file.path())?;
    Ok(file)
}

#[test]
fn share_and_sessions_write_the_same_file_with_all_branches_and_the_moment() -> Result<()> {
    with_page("session-file", "#nodes=5&seed=7", |page| {
        let before = create_fork(page)?;
        let exported = exported_session(page, "lecture")?;
        page.click("share")?;
        page.click("share-file")?;
        let saved = downloaded(page, || page.click("save-file"))?;
        ensure!(
            saved == exported.replacen("\"lecture\"", "\"\"", 1),
            "{saved}\n{exported}"
        );
        page.open("#nodes=3&seed=1")?;
        let _file = open_text(page, &saved)?;
        check_page_state(page, &before)
    })
}

#[test]
fn a_file_that_cannot_be_opened_has_its_cause_named_and_leaves_the_run_alone() -> Result<()> {
    with_page("session-bad-file", "#nodes=5&seed=7", |page| {
        let before = create_fork(page)?;
        let text = exported_session(page, "lecture")?;
        for (content, cause) in [
            (&text[..text.len() / 2], "This file is incomplete"),
            ("{\"a\": 1}", "holds no run"),
            (
                &text.replacen("\"active\": 2", "\"active\": 7", 1),
                "branch",
            ),
        ] {
            let _file = open_text(page, content)?;
            page.wait_for_text("sessions-dialog", cause)?;
            press_escape(page)?;
            check_page_state(page, &before)?;
        }
        Ok(())
    })
}

#[test]
fn a_double_click_saves_one_session() -> Result<()> {
    with_page("session-twice", "#nodes=3&seed=7", |page| {
        open_sessions(page)?;
        page.session()
            .type_into("[data-testid=session-name]", "once")?;
        page.session().run(
            "[1, 2].forEach(() => document.querySelector('[data-testid=session-save]').click())",
            &[],
        )?;
        wait_for_names(page, &["once"])?;
        save_as(page, "other")?;
        wait_for_names(page, &["other", "once"])
    })
}

#[test]
fn a_damaged_session_is_reported_and_others_still_work() -> Result<()> {
    with_page("session-damaged", "#nodes=5&seed=7", |page| {
        let before = create_fork(page)?;
        open_sessions(page)?;
        for name in ["first", "second"] {
            save_as(page, name)?;
            wait_for_message(page, name)?;
        }
        press_escape(page)?;
        in_database(
            page,
            "const all = await asked(cards.getAll());
            const first = all.find(card => card.name === 'first');
            await asked(texts.put('{\"glassraft_session\": 1, \"name', first.id));
            await asked(cards.put({ some: 'thing' }, 'odd'));",
        )?;
        open_sessions(page)?;
        page.wait_for(
            "the number of damaged sessions",
            "document.querySelector('[data-testid=\"sessions-damaged\"]')?.textContent.includes('damaged')",
        )?;
        wait_for_names(page, &["second", "first"])?;
        click_in_session(page, "first", "session-open")?;
        wait_for_message(page, "damaged")?;
        check_page_state(page, &before)?;
        click_in_session(page, "second", "session-open")?;
        check_page_state(page, &before)?;
        let left = in_database(page, "return await asked(cards.get('odd'));")?;
        ensure!(left["some"] == "thing", "{left}");

        // If the tab's own session is damaged, the page uses the URL.
        page.click("step")?;
        wait_until_saved(page)?;
        page.session().run(
            &format!(
                "window.addEventListener('pagehide', event => event.stopImmediatePropagation(), true);
                {IN_DATABASE}
                const all = await asked(cards.getAll());
                for (const card of all.filter(card => card.name === null)) {{
                    await asked(texts.put('no session', card.id));
                }} {CLOSE}"
            ),
            &[],
        )?;
        page.reload()?;
        let notice = page.text("notice")?.context("no notice")?;
        ensure!(notice.contains("could not be restored"), "{notice}");
        let nodes = page.nodes()?;
        ensure!(nodes.len() == 5, "{nodes:?}");
        Ok(())
    })
}

/// Safari closes the database of tabs in the background.
#[test]
fn a_session_is_saved_after_the_browser_has_closed_the_database() -> Result<()> {
    with_page("session-closed", "#nodes=3&seed=7", |page| {
        page.leader_after(0)?;
        pause(page)?;
        // On a busy machine the election is over by now, and a step to the next change would find none.
        page.step_by("event")?;
        wait_until_saved(page)?;
        page.session().run(
            "const begin = IDBDatabase.prototype.transaction;
            IDBDatabase.prototype.transaction = function (...what) {
                IDBDatabase.prototype.transaction = begin;
                this.close();
                window.isClosed = true;
                return this.transaction(...what);
            };",
            &[],
        )?;
        page.click("step")?;
        page.wait_for("a save", "window.isClosed")?;
        wait_until_saved(page)?;
        ensure!(page.text("notice")?.is_none());
        page.click("step")?;
        wait_until_saved(page)
    })
}

#[test]
fn the_page_works_without_a_database() -> Result<()> {
    with_page("session-private", "#nodes=3&seed=6", |page| {
        page.before_each_page("Object.defineProperty(window, 'indexedDB', { value: undefined });")?;
        page.open("#nodes=3&seed=7")?;
        page.leader_after(0)?;
        ensure!(page.text("notice")?.is_none());
        page.click_in_menu("app-menu", "sessions")?;
        page.wait_for(
            "the reason",
            "document.querySelector('[data-testid=\"sessions-problem\"]')?.textContent.includes('private')",
        )?;
        save_as(page, "lecture")?;
        wait_for_message(page, "private")?;
        press_escape(page)?;
        let put = page.command(1, "etcdctl put /shelf/4 dune")?;
        ensure!(put.exit == 0, "{put:?}");
        Ok(())
    })
}

fn press_escape(page: &Page) -> Result<()> {
    page.session()
        .type_into("[data-testid=\"session-name\"]", "\u{E00C}")?;
    page.wait_for(
        "no dialog",
        "!document.querySelector('[data-testid=\"sessions-dialog\"]').open",
    )
    .map(drop)
}

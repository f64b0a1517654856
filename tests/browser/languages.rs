//! The page in other languages than English.

use std::sync::LazyLock;

use anyhow::{Context as _, Result, ensure};
use glassraft_languages::Language;
use glassraft_webdriver::Session;
use serde_json::json;

use crate::keyboard::{press, wait_for_focus};
use crate::lessons::wait_for_pause;
use crate::one_file;
use crate::page::{Page, dist, with_kept_page, with_page, with_page_at};
use crate::share::IS_KEPT;

/// The names of the files of languages that the page has loaded.
const LOADED: &str = "performance.getEntriesByType('resource').flatMap(it => it.name.match(/texts-(.*)-\\w+\\.json/)?.[1] ?? []).join()";

/// The tags of all languages of the page.
pub(crate) fn languages(page: &Page) -> Result<Vec<String>> {
    let tags = "[...document.querySelectorAll('meta[name=glassraft-language]')].map(it => it.lang)";
    Ok(serde_json::from_value(page.session().eval(tags)?)?)
}

pub(crate) fn wait_for_language(page: &Page, tag: &str) -> Result<()> {
    let is_shown = format!("document.documentElement.lang === '{tag}'");
    page.wait_for(tag, &is_shown).map(drop)
}

/// Sets the languages of the browser, as in its settings.
pub(crate) fn prefer(session: &Session, tags: &str) -> Result<()> {
    let params = json!({ "userAgent": "Chrome", "acceptLanguage": tags });
    let command = "Emulation.setUserAgentOverride";
    session.developer_tools(command, &params).map(drop)
}

/// All translations, which take seconds to read.
pub(crate) static LANGUAGES: LazyLock<Vec<Language>> =
    LazyLock::new(|| glassraft_languages::all().expect("the translations can be read"));

fn language(tag: &str) -> Result<&'static Language> {
    LANGUAGES
        .iter()
        .find(|it| it.tag == tag)
        .context("the language")
}

/// A message of the page.
pub(crate) fn message(tag: &str, file: &str, id: &str) -> Result<String> {
    let text = language(tag)?.plain_messages(file).remove(id);
    text.with_context(|| format!("{tag}/{file}.ftl lacks {id}"))
}

/// The translation of the text in a PO file that begins so, without its marks.
pub(crate) fn translated(tag: &str, file: &str, start: &str) -> Result<String> {
    let mut texts = language(tag)?.po_files.get(file).into_iter().flatten();
    let found = texts.find(|(english, _)| english.starts_with(start));
    let (_, own) = found.with_context(|| {
        format!(
            "{} lacks {start}",
            glassraft_languages::po_section(tag, file)
        )
    })?;
    Ok(own.replace(['*', '`'], ""))
}

fn wait_for_words(page: &Page, name: &str, words: &str) -> Result<()> {
    let text = format!("document.querySelector('[data-testid={name}]')?.textContent");
    let has_them = format!("{text}?.includes({})", json!(words));
    page.wait_for(words, &has_them).map(drop)
}

#[test]
fn the_page_follows_the_browser_and_loads_only_that_language() -> Result<()> {
    with_page("language-browser", "#seed=7", |page| {
        ensure!(page.session().eval(LOADED)? == "");
        for (wishes, tag) in [
            ("it,pt-PT,de", "pt-BR"),
            ("zh-CN", "zh-Hans"),
            ("de-AT", "de"),
        ] {
            prefer(page.session(), wishes)?;
            page.reload()?;
            wait_for_words(page, "share", &message(tag, "header", "share")?)?;
            wait_for_language(page, tag)?;
            ensure!(page.session().eval(LOADED)? == tag);
        }
        page.check_accessibility()?;
        prefer(page.session(), "it")?;
        page.reload()?;
        wait_for_words(page, "share", "Share")
    })
}

#[test]
fn a_language_in_the_address_stays_there_and_out_of_links() -> Result<()> {
    with_page("language-address", "#nodes=3&lang=fr&seed=7", |page| {
        wait_for_language(page, "fr")?;
        let leader = page.leader_after(0)?.id;
        ensure!(page.nodes()?.len() == 3);
        let put = page.command(leader, "etcdctl put /shelf/4 dune")?;
        ensure!(put.exit == 0 && put.text.contains("OK"), "{put:?}");
        page.wait_for("the run", "/^#run=.*&lang=fr$/.test(location.hash)")?;
        page.reload()?;
        wait_for_language(page, "fr")?;
        page.wait_for_key("/shelf/4", &[1, 2, 3], 0)?;

        let copy = "navigator.clipboard.writeText = async text => { window.copied = text }";
        page.session().run(copy, &[])?;
        page.click("share")?;
        page.click("copy-link")?;
        let copied = page.wait_for("the link", "window.copied ?? null")?;
        let link = copied.as_str().context("a text")?;
        ensure!(link.contains("#run=") && !link.contains("lang"), "{link}");
        page.session().go("about:blank")?;
        page.go(link)?;
        wait_for_words(page, "share", "Share")?;
        page.wait_for_key("/shelf/4", &[1, 2, 3], 0).map(drop)
    })
}

#[test]
fn a_choice_changes_the_texts_of_a_lesson_and_nothing_else() -> Result<()> {
    let file = "scenes/the-leader-dies";
    let address = "#scene=the-leader-dies&pause=2&lang=es";
    with_page("language-choice", address, |page| {
        wait_for_pause(page, 2)?;
        wait_for_words(
            page,
            "question",
            &translated("es", file, "A timeout, once")?,
        )?;
        let event = page.event()?;
        let states = page.node_states()?;
        press(page, "?")?;
        page.session()
            .click("[data-testid=help-language] option[value=ja]")?;
        wait_for_words(
            page,
            "question",
            &translated("ja", file, "A timeout, once")?,
        )?;
        wait_for_words(page, "translations", "CONTRIBUTING.md")?;
        wait_for_focus(page, "help-language")?;
        ensure!((page.event()?, page.node_states()?) == (event, states));
        let all_texts = "document.querySelector('main').textContent";
        let shown = page.session().eval(all_texts)?;

        // The choice holds at the next visit, and no text has been left in Spanish.
        page.reload()?;
        wait_for_pause(page, 2)?;
        wait_for_language(page, "ja")?;
        page.wait_for("the same texts", &format!("{all_texts} === {shown}"))?;
        page.click("leave-lesson")?;
        page.choose_in_menu("app-menu", "language", "en")?;
        wait_for_words(page, "to-learn", "Learn")
    })
}

#[test]
fn a_task_keeps_its_hints_in_another_language() -> Result<()> {
    let file = "tasks/three-are-enough";
    with_page("language-task", "#task=three-are-enough&lang=de", |page| {
        page.click("show-hint")?;
        page.attribute("hint", "class")?;
        let other = "location.hash = location.hash.replace('lang=de', 'lang=zh-Hans')";
        page.session().run(other, &[])?;
        wait_for_words(
            page,
            "task",
            &translated("zh-Hans", file, "Three are enough")?,
        )?;
        ensure!(page.count("hint")? == 1);
        let nodes = translated("zh-Hans", "core", "all {count} nodes")?;
        wait_for_words(page, "goal-1", &nodes.replace("{count}", "5"))
    })
}

#[test]
fn a_language_that_was_used_is_there_without_a_network() -> Result<()> {
    with_kept_page(&dist(), "language-offline", "#seed=7&lang=de", |page| {
        page.wait_for("the page to be kept", IS_KEPT)?;
        let kept = "(await (await caches.open((await caches.keys())[0])).keys()).filter(it => it.url.includes('texts-'))";
        page.wait_for("only German to be kept", &format!("{kept}.length === 1"))?;
        page.stop_server();
        page.reload()?;
        wait_for_words(page, "share", &message("de", "header", "share")?)?;

        page.choose_in_menu("app-menu", "language", "fr")?;
        wait_for_words(
            page,
            "notice",
            &message("de", "notice", "language-missing")?,
        )?;
        page.wait_for(
            "the menu",
            "document.querySelector('[data-testid=language]').value === 'de'",
        )?;
        // The browser reports that the host did not answer.
        page.session().take_log().map(drop)
    })
}

#[test]
fn the_page_in_one_file_has_all_languages() -> Result<()> {
    with_page_at(&one_file::address("#lang=ja")?, "language-file", |page| {
        wait_for_language(page, "ja")?;
        let all = languages(page)?;
        ensure!(all.len() == LANGUAGES.len(), "{all:?}");
        for tag in all {
            page.choose_in_menu("app-menu", "language", &tag)?;
            wait_for_language(page, &tag)?;
            wait_for_words(page, "present", &message(&tag, "header", "present")?)?;
        }
        Ok(())
    })
}

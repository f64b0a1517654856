//! In every language, no text of a screen or a dialog is cut, covered or too small.

use anyhow::{Context as _, Result, ensure};
use glassraft_webdriver::View;
use serde_json::json;

use super::{MIN_FONT_PX, with_walked_page};
use crate::languages::{languages, wait_for_language};
use crate::viewports::room;

const AT_REST: &str = "#nodes=5&seed=7&at=493.2850000";
const TRACE: &str = include_str!("../../../cli/tests/longest-log.jsonl");
const ASSIGNMENT: &str = include_str!("../../../docs/assignments/quorums.md");

/// Each screen's address, the text of a file that is dropped there, and the elements that are then clicked in turn.
const SCREENS: &[(&str, Option<&str>, &[&str])] = &[
    ("#learn", None, &[]),
    ("#lesson=the-leader-dies&pause=2", None, &[]),
    ("#lesson=which-system", None, &[]),
    ("#experiment=failover", None, &[]),
    ("#trace", None, &[]),
    ("#trace", Some(TRACE), &[]),
    ("#exam", None, &[]),
    ("#logs=124+12+12+1+13", None, &[]),
    ("#changes", None, &[]),
    ("#change=vote-for-longest-log", None, &[]),
    ("#timing=timeouts+160+190+240;+delay+15", None, &[]),
    ("#explore&break=forget-vote", None, &[]),
    ("#practice=vote1-48213", None, &[]),
    ("#teach", None, &[]),
    ("#teach", None, &["check-homework"]),
    ("#teach", Some(ASSIGNMENT), &[]),
    ("#search=split+brain", None, &[]),
    (AT_REST, None, &["share"]),
    (AT_REST, None, &["share", "share-film"]),
    (AT_REST, None, &["share", "share-more"]),
    (AT_REST, None, &["app-menu", "sessions"]),
    (AT_REST, None, &["app-menu", "help"]),
    (AT_REST, None, &["more-questions"]),
    (AT_REST, None, &["drawer-toggle", "tab-tables"]),
    (AT_REST, None, &["tab-events"]),
    (AT_REST, None, &["tab-lab"]),
    ("#task=two-crashes", None, &[]),
];

fn check_screens(window: View) -> Result<()> {
    with_walked_page(&format!("screens-{}", window.name), |page| {
        page.session().set_size(window)?;
        let mut found = Vec::new();
        for language in languages(page)? {
            let choose = "localStorage.clear(); glassraftLanguages.choose(arguments[0])";
            page.session().run(choose, &[json!(language)])?;
            page.open("#nodes=3&seed=1")?;
            wait_for_language(page, &language)?;
            for (address, file, clicks) in SCREENS {
                let screen = format!("{language} {address} {clicks:?}");
                let arguments = [
                    json!(address),
                    json!(file),
                    json!(clicks),
                    json!(MIN_FONT_PX),
                ];
                let faults = page
                    .session()
                    .run("return legibility.measureScreen(...arguments)", &arguments)
                    .with_context(|| screen.clone())?;
                wait_for_language(page, &language)?;
                let faults: Vec<String> = serde_json::from_value(faults)?;
                found.extend(faults.iter().map(|fault| format!("{screen}: {fault}")));
            }
        }
        ensure!(found.is_empty(), "{}", found.join("\n"));
        Ok(())
    })
}

#[test]
fn sweep_every_screen_can_be_read_on_a_laptop_in_every_language() -> Result<()> {
    check_screens(room("1366x650", 1366, 650))
}

#[test]
fn sweep_every_screen_can_be_read_on_a_phone_in_every_language() -> Result<()> {
    check_screens(room("390x664", 390, 664))
}

#[test]
fn a_text_that_is_cut_is_found() -> Result<()> {
    with_walked_page("screens-cut", |page| {
        let faults = || -> Result<Vec<String>> {
            let script = "return legibility.measureScreen('#teach', null, [], arguments[0])";
            let found = page.session().run(script, &[json!(MIN_FONT_PX)])?;
            Ok(serde_json::from_value(found)?)
        };
        let before = faults()?;
        ensure!(before.is_empty(), "{before:#?}");
        let narrow = ".hub-headline h2 { width: 2em; overflow: hidden; white-space: nowrap }";
        super::plant(page, narrow)?;
        let planted = faults()?;
        ensure!(
            matches!(&planted[..], [fault] if fault.ends_with("is cut")),
            "{planted:#?}"
        );
        Ok(())
    })
}

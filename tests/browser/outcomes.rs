//! The outcome of an action: in play, by one click, for a screen reader, and in Present.

use anyhow::{Context as _, Result, ensure};
use glassraft_world::Setup;

use crate::keyboard::press;
use crate::moments::open_after;
use crate::page::with_page;
use crate::pause;

#[test]
fn a_screen_reader_hears_the_timeout_and_the_outcome_but_no_heartbeat() -> Result<()> {
    with_page("outcome-played", "", |page| {
        open_after(page, Setup::default(), "until leader; run 101ms", "")?;
        page.click("step-write")?;
        page.click("skip-to-outcome")?;
        page.wait_for_outcome("is committed")?;
        page.set_pace(2)?;
        let status = "document.querySelector('.headline [role=status]')";
        page.wait_for(
            "the listener",
            &format!(
                "(window.heard = '', new MutationObserver(() => heard += {status}.textContent)
            .observe({status}, {{ childList: true, characterData: true, subtree: true }}), true)"
            ),
        )?;
        page.click("node-1")?;
        page.click("play")?;
        for words in [
            "heartbeats have stopped",
            "election timeout",
            "becomes the leader",
            "survived",
        ] {
            page.wait_for(words, &format!("heard.includes('{words}')"))?;
        }
        page.wait_for_outcome("now leads")?;
        page.wait_for(
            "hidden heartbeats",
            "!!document.querySelector('.of-heartbeat[aria-hidden]')
            && !document.querySelector('.routine:not([aria-hidden])')",
        )
        .map(drop)
    })
}

#[test]
fn in_present_the_mouse_chooses_a_size_adds_a_node_and_skips_to_the_outcome() -> Result<()> {
    with_page(
        "outcome-presented",
        "#nodes=5&seed=7&view=present",
        |page| {
            for button in ["key-i", "size-4", "key-i", "what-if-add-node", "key->"] {
                page.click(button)?;
            }
            page.wait_for_text("sentence", "a quorum is now three of five")?;
            page.click("key-ArrowLeft")?;
            page.wait_for(
                "the last step",
                "!document.querySelector('.sentence').textContent.includes('a quorum is now')",
            )?;
            press(page, ">")?;
            page.wait_for_text("sentence", "a quorum is now").map(drop)
        },
    )
}

#[test]
fn the_panel_lists_a_deletion_and_the_node_that_missed_it_does_not_light_up() -> Result<()> {
    with_page("standing", "", |page| {
        let lines = "until leader; etcdctl put x 1; run 50ms; kill n3; run 10ms";
        open_after(page, Setup::default(), lines, "")?;
        page.click("to-standing")?;
        page.wait_for_text("standing-cluster", "but cannot reach n3")?;
        page.wait_for_text("catalogs", "not yet")?;
        crate::asking::ask_about(page, 1, "x")?;
        page.click("ask-delete")?;
        page.click("skip-to-outcome")?;
        page.wait_for_text(
            "standing-requests",
            "x = 1 via n1 committed, then deleted OK",
        )?;
        page.wait_for_text("standing-requests", "deletion of x")?;
        page.wait_for(
            "no highlight",
            "!document.querySelector('[data-column=\"3\"] .value.last')",
        )?;
        page.check_accessibility()
    })
}

#[test]
fn a_link_to_an_outcome_opens_with_it() -> Result<()> {
    with_page("outcome-shared", "#nodes=5&seed=7", |page| {
        page.leader_after(0)?;
        page.session().run(
            "navigator.clipboard.writeText = async text => { window.copied = text; }",
            &[],
        )?;
        for button in ["step-write", "skip-to-outcome", "share", "copy-link"] {
            page.click(button)?;
        }
        let link = page.wait_for("the link", "window.copied")?;
        page.session().go(link.as_str().context("it is a text")?)?;
        page.wait_for_text("sentence", "is committed, because")
    })
}

#[test]
fn in_present_the_mouse_compares_two_crashes_and_removes_a_member() -> Result<()> {
    with_page("two-endings", "#nodes=5&seed=7&view=present", |page| {
        press(page, ">")?;
        page.click("node-1")?;
        press(page, ">")?;
        page.wait_for_text("sentence", "now leads")?;
        page.click("undo")?;
        page.wait_for_attribute("node-1", "data-role", "leader")?;
        page.click("node-3")?;
        press(page, ">")?;
        page.wait_for_text("sentence", "n1 still leads")?;
        page.wait_for_text("other-ending", "now leads")?;
        page.click("other-ending")?;
        page.wait_for_text("sentence", "now leads")?;
        page.wait_for_text("other-ending", "n3 has crashed. n1 still leads")?;
        page.click("more-1")?;
        page.click("menu-member-false")?;
        press(page, ">")?;
        page.wait_for_text("sentence", "a quorum is now three of four")
            .map(drop)
    })
}

#[test]
fn a_slide_remote_reveals_and_covers_the_answers_about_a_table() -> Result<()> {
    with_page(
        "remote-reveals",
        "#logs=567+58+58&answers=covered&view=present",
        |page| {
            for (key, count) in [("ArrowRight", 1), ("PageDown", 2), ("PageUp", 1)] {
                press(page, key)?;
                page.wait_for(
                    key,
                    &format!(
                        "document.querySelectorAll('.answer-card .verdict').length === {count}"
                    ),
                )?;
            }
            Ok(())
        },
    )
}

#[test]
fn one_click_asks_the_same_question_of_another_system() -> Result<()> {
    with_page("outcome-elsewhere", "#system=zookeeper&seed=7", |page| {
        page.click("offer-crash-mid-write")?;
        page.click("skip-to-outcome")?;
        page.wait_for_outcome("is committed")?;
        page.click("ask-redis")?;
        page.wait_for_text("sentence", "primary")?;
        page.click("skip-to-outcome")?;
        page.wait_for_outcome("is lost, although Redis had told")?;
        page.wait_for_text("client", "OK")?;
        page.click("ask-etcd")?;
        page.click("skip-to-outcome")?;
        page.wait_for_outcome("is committed").map(drop)
    })
}

#[test]
fn a_caption_that_replaces_another_keeps_the_space_between_its_sentences() -> Result<()> {
    const CAPTION: &str = "document.querySelector('[data-testid=sentence]')";
    for system in ["raft", "consul"] {
        with_page(
            "caption-spaces",
            &format!("#system={system}&seed=5"),
            |page| {
                page.leader_after(0)?;
                pause(page)?;
                for key in "1>2>1>3>2>1>3>1>".chars() {
                    press(page, &key.to_string())?;
                    page.two_frames()?;
                    let drawn = page.session().eval(&format!("{CAPTION}.innerText"))?;
                    let written = page.session().eval(&format!("{CAPTION}.textContent"))?;
                    ensure!(drawn == written, "{drawn} is not {written}");
                }
                Ok(())
            },
        )?;
    }
    Ok(())
}

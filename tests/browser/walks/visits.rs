//! Random visits to the other destinations, after which the user's own run has to be as it was left, and during which whatever is saved
//! or shared has to open as what was on the screen.

use std::path::Path;

use anyhow::{Context as _, Result, ensure};
use rand::seq::SliceRandom as _;
use rand::{Rng as _, SeedableRng as _};
use rand_pcg::Pcg64;
use serde_json::{Value, json};

use crate::keyboard::press;
use crate::page::{Page, with_page};
use crate::sessions::{create_fork, exported_session, open_file, wait_until_saved};

const OWN_RUN: &str = "#nodes=5&seed=7";

/// The screens that a visit leads to, each with a button that opens a run from there, if it has one.
const SCREENS: [(&str, Option<&str>); 10] = [
    ("#scene=parts-of-a-cluster&pause=1", None),
    ("#scene=an-election&pause=3", None),
    ("#scene=the-leader-dies&pause=6", None),
    ("#task=two-crashes", None),
    ("#logs=124+12+12+1+13", Some("start-table")),
    ("#logs=112+11+13&answers=covered", None),
    ("#change=forget-vote", Some("play-change")),
    ("#practice=win1-1240191653", None),
    ("#timing=timeouts+160+190+240;+delay+15", None),
    ("#lecture=raft-in-15-minutes", None),
];

/// Keys that act on a cluster, move through it, answer a question, or leave something.
const KEYS: [&str; 8] = [
    "1",
    "2",
    "3",
    "ArrowRight",
    "ArrowRight",
    "ArrowLeft",
    " ",
    "Escape",
];

/// What tells one screen from another. A lesson that the user has left is at no pause. The button that applies a changed rule is left
/// out, because its label describes the run that waits behind the screen, which is no part of a link.
const SHOWN: &str = "(() => {
    const named = name => document.querySelector(`[data-testid=${name}]`);
    return JSON.stringify({
        title: document.querySelector('.head .subtitle strong')?.textContent,
        event: named('event')?.dataset.event,
        nodes: [...document.querySelectorAll('[data-testid^=node-][data-role]')].map(node => Object.entries(node.dataset).sort()),
        lesson: named('lesson') && [named('lesson').dataset.pause, named('lesson').dataset.left],
        slide: document.querySelector('main[data-part]')?.dataset.part,
        page: named('event') ? null : document.querySelector('main')?.innerText.replace(named('switch-change')?.innerText ?? '', ''),
    });
})()";

const BRANCHES: &str = "[...document.querySelectorAll('[data-testid=branch] option')].map(it => [it.textContent, it.selected])";

#[test]
fn after_any_visits_the_own_run_is_as_it_was_left() -> Result<()> {
    with_each_seed("visits", |page, random| {
        create_fork(page)?;
        wait_until_saved(page)?;
        let (shown, branches) = (page.session().eval(SHOWN)?, page.session().eval(BRANCHES)?);
        for _ in 0..2 {
            for _ in 0..random.gen_range(1..4) {
                visit(page, random, &KEYS)?;
                match random.gen_range(0..4) {
                    0 => {
                        println!("reload");
                        page.reload()?;
                    }
                    1 => {
                        println!("restart");
                        page.restart()?;
                    }
                    _ => {}
                }
            }
            leave_presenter_mode(page)?;
            page.go_to("cluster")?;
            wait_until_shown(page, &shown)?;
            ensure!(
                page.session().eval(BRANCHES)? == branches,
                "the run has other branches"
            );
        }
        Ok(())
    })
}

#[test]
fn whatever_is_saved_or_shared_opens_as_what_was_on_the_screen() -> Result<()> {
    with_each_seed("saving", |page, random| {
        let mut kept = Vec::new();
        for number in 0..3 {
            visit(page, random, &KEYS[..6])?;
            leave_presenter_mode(page)?;
            come_to_rest(page)?;
            let shown = shown_to_a_recipient(page)?;
            let link = shared_link(page)?;
            let file = tempfile::NamedTempFile::new()?;
            std::fs::write(&file, exported_session(page, &format!("visit {number}"))?)?;
            kept.push((shown, link, file));
        }
        for (shown, link, file) in &kept {
            check_link(page, link, shown).with_context(|| link.clone())?;
            check_file(page, file.path(), shown).with_context(|| format!("the file of {link}"))?;
        }
        Ok(())
    })
}

fn with_each_seed(name: &str, walk: impl Fn(&Page, &mut Pcg64) -> Result<()>) -> Result<()> {
    let first = u64::from(glassraft_sample::seed());
    let walks = glassraft_sample::sample_size(3, 30) as u64;
    (first..first + walks).try_for_each(|seed| {
        println!("the walk with the seed {seed}:");
        with_page(&format!("{name}-{seed}"), OWN_RUN, |page| {
            walk(page, &mut Pcg64::seed_from_u64(seed))
        })
        .with_context(|| {
            format!("repeat it: cargo xtask test browser --seed {seed} -- walks::visits")
        })
    })
}

/// Follows a link to another screen, and presses some of these keys there. No key reaches the own run.
fn visit(page: &Page, random: &mut Pcg64, keys: &[&str]) -> Result<()> {
    let (address, opener) = *SCREENS.choose(random).expect("there are screens");
    println!("go to {address}");
    page.session()
        .run("location.hash = arguments[0]", &[json!(address)])?;
    let is_elsewhere = "document.querySelector('[data-testid=to-cluster]')?.ariaCurrent !== 'page'";
    page.wait_for("another screen", is_elsewhere)?;
    page.two_frames()?;
    if let Some(button) = opener.filter(|_| random.gen_ratio(1, 2)) {
        println!("click {button}");
        page.click(button)?;
    }
    for _ in 0..random.gen_range(0..5) {
        page.two_frames()?;
        if page.session().eval(is_elsewhere)? == false {
            break;
        }
        let key = keys.choose(random).expect("there are keys");
        println!("press {key:?}");
        press(page, key)?;
    }
    page.two_frames()
}

fn leave_presenter_mode(page: &Page) -> Result<()> {
    if page.count("stop-presenting")? > 0 {
        press(page, "x")?;
    }
    page.attribute("app-menu", "data-testid").map(drop)
}

/// Lets a lesson arrive at its pause, and pauses any other run.
fn come_to_rest(page: &Page) -> Result<()> {
    let lesson = "document.querySelector('[data-testid=lesson]')?.dataset";
    page.wait_for(
        "the lesson's pause",
        &format!("{lesson}?.arrived !== 'false' || {lesson}.left === 'true'"),
    )?;
    page.session().run(
        "document.querySelector('[data-testid=play][data-playing=true]')?.click()",
        &[],
    )?;
    page.two_frames()
}

/// What the link or the file of this screen has to show. An example has the way back to its table or rule only in this tab, so elsewhere
/// it opens as the user's own run, which has no title.
fn shown_to_a_recipient(page: &Page) -> Result<Value> {
    let is_example = page.count("leave-example")? > 0;
    page.session().run(
        &format!(
            "const shown = JSON.parse({SHOWN});
            if (arguments[0]) delete shown.title;
            return JSON.stringify(shown)"
        ),
        &[json!(is_example)],
    )
}

/// The fragment of the link that *Share* copies.
fn shared_link(page: &Page) -> Result<String> {
    page.session().run(
        "window.copied = null; navigator.clipboard.writeText = async text => window.copied = text",
        &[],
    )?;
    page.click("share")?;
    page.click("copy-link")?;
    let link = page.wait_for("the link", "window.copied")?;
    press(page, "Escape")?;
    let (_, fragment) = link
        .as_str()
        .and_then(|it| it.split_once('#'))
        .context("the link has no fragment")?;
    Ok(format!("#{fragment}"))
}

fn check_link(page: &Page, link: &str, shown: &Value) -> Result<()> {
    page.open(link)?;
    leave_presenter_mode(page)?;
    wait_until_shown(page, shown)
}

fn check_file(page: &Page, file: &Path, shown: &Value) -> Result<()> {
    page.open("#nodes=1&seed=1")?;
    open_file(page, file)?;
    page.wait_for("another screen", "!location.hash.includes('nodes=1')")?;
    leave_presenter_mode(page)?;
    wait_until_shown(page, shown)
}

fn wait_until_shown(page: &Page, expected: &Value) -> Result<()> {
    let waited = page.wait_for("the same screen", &format!("{SHOWN} === {expected}"));
    let found = page.session().eval(SHOWN)?;
    waited
        .map(drop)
        .with_context(|| format!("expected {expected}\nfound    {found}"))
}

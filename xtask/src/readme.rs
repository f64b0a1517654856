//! `cargo xtask readme`: the pictures of the README and the manual, recorded from the real app.

mod screens;
mod server;
mod stills;

use crate::page;
use crate::run::{cargo, check};
use crate::setup::{Tool, inter, set_up};
use crate::ui::say;
use anyhow::{Context as _, Result, bail, ensure};
use glassraft_launcher::Purpose;
use glassraft_webdriver::{Browser, Session, VIEWS, View};
use lexopt::{Arg, Parser, ValueExt as _};
use serde_json::json;
use server::Server;
use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

/// The name of the animation, and its maximum size.
const ANIMATION: &str = "failover";
const MAX_BYTES: u64 = 1_300_000;

/// The time between two frames in ms, and the maximum number of frames.
const FRAME_MS: usize = 100;
const MAX_FRAMES: usize = 400;

/// The number of frames from one press of the remote to the next.
const FRAMES_PER_PRESS: usize = 20;

const LIMIT: Duration = Duration::from_secs(90);

/// Stops the app's clock and its CSS animations. From then on only `tick` lets time pass, so that the animation is smooth
/// however long a screenshot takes.
const CLOCK: &str = "{
    const [drawn, waiting] = [requestAnimationFrame.bind(window), new Map()];
    let [now, last] = [0, 0];
    performance.now = () => now;
    window.requestAnimationFrame = draw => { waiting.set(++last, draw); return last; };
    window.cancelAnimationFrame = id => waiting.delete(id);
    window.tick = async ms => {
        now += ms;
        for (const [id, draw] of [...waiting]) if (waiting.delete(id)) draw(now);
        await new Promise(drawn);
        for (const animation of document.getAnimations()) {
            const time = animation.playState === 'paused' ? animation.currentTime + ms : 0;
            animation.pause();
            animation.currentTime = time;
            if (time >= animation.effect.getComputedTiming().endTime) animation.finish();
        }
    };
}";

pub(crate) fn chore(mut args: Parser) -> Result<()> {
    let mut builds = true;
    let mut names = Vec::new();
    while let Some(arg) = args.next()? {
        match arg {
            Arg::Long("no-build") => builds = false,
            Arg::Value(name) => names.push(name.string()?),
            other => return Err(other.unexpected().into()),
        }
    }
    let stills = stills::all()?;
    let known = Vec::from_iter(stills.iter().map(stills::Still::name).chain([ANIMATION]));
    for name in &names {
        ensure!(
            known.contains(&name.as_str()),
            "there is no picture `{name}'; choose from {}",
            known.join(", ")
        );
    }
    let is_wanted = |name: &str| names.is_empty() || names.iter().any(|it| it == name);
    let wanted = Vec::from_iter(stills.iter().filter(|it| is_wanted(it.name())));
    let servers = Vec::from_iter(wanted.iter().filter_map(|it| it.server()));
    let mut needed = vec![Tool::WasmTarget, Tool::Chromium, Tool::Readers];
    needed.extend(servers.contains(&Server::Etcd).then_some(Tool::Etcd));
    let tools = set_up(&needed)?;
    if builds {
        page::build_if_stale(Purpose::Run)?;
    }
    if builds && !servers.is_empty() {
        check(cargo().args(["build", "--locked", "--package", "glassraft"]))?;
    }
    let browser = Browser::open(tools.programs()?, &page::app(Purpose::Run).folder())?;
    use_inter(&browser.session)?;
    before_each_page(&browser.session, CLOCK)?;
    // No picture may depend on those before it.
    before_each_page(
        &browser.session,
        "localStorage.clear(); sessionStorage.clear()",
    )?;
    for still in wanted {
        still
            .record(&browser, &tools)
            .with_context(|| format!("recording {}", still.name()))?;
    }
    if is_wanted(ANIMATION) {
        record_animation(&browser)?;
    }
    Ok(())
}

fn record_animation(browser: &Browser) -> Result<()> {
    let file = crate::root().join(format!("docs/pictures/{ANIMATION}.gif"));
    let frames = crate::target().join("readme-frames");
    if frames.exists() {
        fs::remove_dir_all(&frames)?;
    }
    prepare_cluster(browser)?;
    record_presses(&browser.session, &frames)?;
    encode(&frames, &file)?;
    let bytes = fs::metadata(&file)?.len();
    say(format_args!("saved {} ({bytes} bytes)", file.display()));
    ensure!(
        bytes <= MAX_BYTES,
        "the animation exceeds {MAX_BYTES} bytes"
    );
    Ok(())
}

fn before_each_page(session: &Session, source: &str) -> Result<()> {
    let command = "Page.addScriptToEvaluateOnNewDocument";
    session
        .developer_tools(command, &json!({ "source": source }))
        .map(drop)
}

fn use_inter(session: &Session) -> Result<()> {
    let folder = inter::find_or_install()?;
    for (name, weight) in [("Regular", 400), ("Bold", 700)] {
        let file = folder.join(format!("Inter-{name}.otf"));
        let bytes = fs::read(&file).with_context(|| format!("cannot read {}", file.display()))?;
        let face =
            format!("new FontFace('Inter', new Uint8Array({bytes:?}), {{ weight: {weight} }})");
        before_each_page(session, &format!("document.fonts.add({face})"))?;
    }
    let choose = "document.adoptedStyleSheets = [new CSSStyleSheet()];
        document.adoptedStyleSheets[0].replaceSync(':root { --sans: Inter, sans-serif }')";
    before_each_page(session, choose)
}

/// Presents a quiet cluster with two books in its catalogs.
fn prepare_cluster(browser: &Browser) -> Result<()> {
    let session = &browser.session;
    session.set_view(VIEWS[2])?;
    // With this seed, only one node campaigns after the crash.
    session.go(&browser.url("#nodes=5&seed=3"))?;
    let input = "[data-testid=console-input]";
    session.wait_for(
        "the console",
        LIMIT,
        &format!("!!document.querySelector('{input}')"),
    )?;
    press(session, &["+", "+", "/"])?;
    for (before, line) in [
        "until leader",
        "etcdctl put /shelf/4 dune",
        "etcdctl put /shelf/5 emma",
        "sleep 2",
    ]
    .iter()
    .enumerate()
    {
        // The last character is WebDriver's Enter key.
        session.type_into(input, &format!("{line}\u{E007}"))?;
        let finish = "while (document.querySelectorAll('[data-testid=console-entry]').length <= arguments[0]) await tick(100)";
        session.run(finish, &[json!(before)])?;
    }
    session.click("[data-testid=present]")?;
    // After a jump in time, the caption describes the whole cluster rather than the last write.
    press(session, &["-", "-", "Home", "End", " "])?;
    session.set_size(View {
        width: 1_280,
        height: 720,
        ..VIEWS[2]
    })?;
    let motion =
        json!({ "features": [{ "name": "prefers-reduced-motion", "value": "no-preference" }] });
    session.developer_tools("Emulation.setEmulatedMedia", &motion)?;
    let have_faded = "document.querySelector('.key-line.faded') !== null";
    session.wait_for("the keys to fade", LIMIT, have_faded)?;
    let settle = "for (let frame = 0; frame < 40; frame++) await tick(100)";
    session.run(settle, &[]).map(drop)
}

fn press(session: &Session, keys: &[&str]) -> Result<()> {
    let script = "for (const key of arguments[0]) {
        document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
    }";
    session.run(script, &[json!(keys)]).map(drop)
}

/// Saves the frames of a lecturer who steps through a write, and then through a failover up to its outcome.
fn record_presses(session: &Session, folder: &Path) -> Result<()> {
    let mut caption = String::new();
    for frame in 0..MAX_FRAMES {
        if frame.is_multiple_of(FRAMES_PER_PRESS) {
            let key = match frame {
                0 => "e",
                _ if caption.contains("survived") => return Ok(()),
                _ if caption.contains("identical") => "l",
                _ => "ArrowRight",
            };
            press(session, &[key])?;
        }
        let shown = session.eval(&format!(
            "await tick({FRAME_MS}), document.querySelector('.sentence').textContent"
        ))?;
        caption = serde_json::from_value(shown)?;
        session.screenshot(&folder.join(format!("{frame:03}.png")))?;
    }
    bail!("the failover has not come to its outcome")
}

fn encode(frames: &Path, file: &Path) -> Result<()> {
    let mut ffmpeg = Command::new("ffmpeg");
    ffmpeg.args([
        "-v",
        "error",
        "-y",
        "-framerate",
        &format!("1000/{FRAME_MS}"),
    ]);
    ffmpeg.arg("-i").arg(frames.join("%03d.png"));
    // Dithering would speckle the flat areas, and make the file much larger.
    ffmpeg.args([
        "-vf",
        "split[a][b];[a]palettegen[p];[b][p]paletteuse=dither=none",
    ]);
    check(ffmpeg.args(["-final_delay", "300"]).arg(file))
}

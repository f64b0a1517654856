//! Everything that users take along: pictures, a QR code, a frame in another page, and the page itself without a
//! network.

use anyhow::{Context as _, Result, ensure};
use glassraft_webdriver::VIEWS;
use serde_json::Value;
use std::fs;
use std::io::{BufRead as _, BufReader, Write as _};
use std::net::TcpListener;
use std::path::Path;

use crate::page::{Page, dist, with_kept_page, with_page};
use crate::{pause, wait_until_event, wait_until_playing};

/// Keeps the files that the page saves in `window.saved`, and what it copies in `window.copied`.
pub(crate) const KEEP_OUTPUT: &str = "
    const make = URL.createObjectURL;
    URL.createObjectURL = blob => { window.saved = blob; return make.call(URL, blob); };
    Object.defineProperty(navigator, 'clipboard', {
        value: { writeText: async text => { window.copied = text; } },
    });";

/// Draws the saved picture as another program would, without the page's style rules. Returns its
/// width, its height and the number of its colours.
const DRAW: &str = "
    const reader = new FileReader();
    await new Promise(done => { reader.onload = done; reader.readAsDataURL(window.saved); });
    const image = new Image();
    image.src = reader.result;
    await image.decode();
    const canvas = new OffscreenCanvas(image.naturalWidth, image.naturalHeight);
    const context = canvas.getContext('2d');
    context.drawImage(image, 0, 0);
    const { data } = context.getImageData(0, 0, canvas.width, canvas.height);
    return [canvas.width, canvas.height, new Set(new Uint32Array(data.buffer)).size];";

/// Whether the browser keeps the page. It does so after the first visit.
pub(crate) const IS_KEPT: &str =
    "(await navigator.serviceWorker.ready).active.state === 'activated'";

fn open_share(page: &Page) -> Result<()> {
    page.click("share")
}

fn eval_text(page: &Page, expression: &str) -> Result<String> {
    let value = page.session().eval(expression)?;
    let text = value
        .as_str()
        .with_context(|| format!("no text: {value}"))?;
    Ok(text.to_owned())
}

/// Clicks a button that saves a picture. Returns its width, height and number of colours.
pub(crate) fn save_picture(page: &Page, button: &str) -> Result<[u64; 3]> {
    page.session().run("window.saved = null", &[])?;
    page.click(button)?;
    page.wait_for("a file", "window.saved?.type ?? null")?;
    let drawn = page.session().run(DRAW, &[])?;
    let number = |value: &Value| value.as_u64().context("a number");
    Ok([number(&drawn[0])?, number(&drawn[1])?, number(&drawn[2])?])
}

/// A file has none of the page's style rules, so it must not need them.
#[test]
fn the_view_is_saved_as_pictures() -> Result<()> {
    with_page("pictures", "#nodes=5&seed=7", |page| {
        page.session().run(KEEP_OUTPUT, &[])?;
        page.leader_after(0)?;
        pause(page)?;
        open_share(page)?;
        page.click("share-picture")?;

        let [width, height, colours] = save_picture(page, "save-svg")?;
        ensure!(colours > 20, "the SVG picture has {colours} colours");
        let file = "new DOMParser().parseFromString(await window.saved.text(), 'image/svg+xml')";
        let title = eval_text(
            page,
            &format!("{file}.querySelector('svg > title').textContent"),
        )?;
        ensure!(Some(&title) == page.text("sentence")?.as_ref(), "{title}");
        let moment = eval_text(
            page,
            &format!("{file}.querySelector('svg > desc').textContent"),
        )?;
        ensure!(moment.contains(" s, after "), "{moment}");
        let styled = format!("{file}.querySelectorAll('[class], [style], style').length");
        ensure!(
            page.session().eval(&styled)? == 0,
            "the file needs style rules"
        );

        let png = save_picture(page, "save-png")?;
        let scale = 1_920_u64.div_ceil(width);
        ensure!(
            png[..2] == [scale * width, scale * height],
            "{png:?}: {width} × {height}"
        );
        ensure!(png[2] > 20, "the PNG picture has {} colours", png[2]);
        Ok(())
    })
}

#[test]
fn the_link_is_shown_as_a_large_qr_code() -> Result<()> {
    with_page("qr-code", "#nodes=5&seed=7", |page| {
        page.leader_after(0)?;
        open_share(page)?;
        page.click("show-qr-code")?;
        let part = "document.querySelector('[data-testid=\"qr-code\"]')?.getBoundingClientRect()\
            .height / innerHeight";
        page.wait_for("a code that fills the window", &format!("{part} > 0.75"))
            .map(drop)
    })
}

/// The copied code holds the moment. The frame shows only the view, and leads to the whole page.
#[test]
fn a_moment_can_be_embedded() -> Result<()> {
    with_page("embedded", "#nodes=5&seed=7", |page| {
        page.session().run(KEEP_OUTPUT, &[])?;
        page.leader_after(0)?;
        pause(page)?;
        // Other steps follow.
        for _ in 0..3 {
            let shown = page.event()?;
            page.click("step-back")?;
            wait_until_event(page, &format!("< {shown}"))?;
        }
        let copied = page.event()?;
        open_share(page)?;
        page.click("copy-frame")?;
        page.wait_for("the code", "window.copied ?? null")?;
        let frame = "new DOMParser().parseFromString(window.copied, 'text/html')\
            .querySelector('iframe')";
        let fragment = eval_text(page, &format!("new URL({frame}.src).hash"))?;

        page.open(&fragment)?;
        wait_until_event(page, &format!("=== {copied}"))?;
        let others =
            "document.querySelectorAll('.head, .panel, [data-testid=\"console-input\"]').length";
        ensure!(page.session().eval(others)? == 0, "not only the view");
        page.click("next")?;
        wait_until_event(page, &format!("> {copied}"))?;
        let shown = page.event()?;
        let end = eval_text(page, "location.hash.split('&').pop()")?;
        ensure!(end == "view=embed", "the address ends with {end}");

        let link = "document.querySelector('[data-testid=\"open-full\"]')";
        let whole = eval_text(page, &format!("new URL({link}.href).hash"))?;
        page.open(&whole)?;
        wait_until_event(page, &format!("=== {shown}"))?;
        wait_until_playing(page, false)?;
        ensure!(page.session().eval(others)? == 3, "only the view");
        Ok(())
    })
}

#[test]
fn an_embedded_lesson_has_its_text() -> Result<()> {
    let fragment = "#scene=the-leader-dies&pause=2&view=embed";
    with_page("embedded-lesson", fragment, |page| {
        let is_at = |pause: u64| {
            let lesson = "document.querySelector('[data-testid=\"lesson\"]')?.dataset";
            let condition =
                format!("{lesson}?.pause === '{pause}' && {lesson}?.arrived === 'true'");
            page.wait_for(&format!("pause {pause}"), &condition)
        };
        is_at(2)?;
        // Course notes have narrow columns.
        for view in VIEWS {
            page.session().set_view(view)?;
            page.wait_for(
                &format!("the view at {}", view.name),
                "document.querySelector('.picture svg')?.getBoundingClientRect().width > innerWidth / 2.2",
            )?;
        }
        page.click("back")?;
        is_at(1)?;
        page.click("next")?;
        is_at(2).map(drop)
    })
}

#[test]
fn the_page_opens_without_a_network_after_one_visit() -> Result<()> {
    with_kept_page(&dist(), "offline", "#nodes=5&seed=7", |page| {
        let first = page.leader_after(0)?;
        page.wait_for("the page to be kept", IS_KEPT)?;
        page.stop_server();
        page.open("#nodes=5&seed=7")?;
        ensure!(page.leader_after(0)?.id == first.id);
        page.reload()?;
        page.leader_after(0)?;
        // The browser reports that the host did not answer.
        page.session().take_log().map(drop)
    })
}

/// The host first reports an error, and then breaks off its answer without closing the connection.
#[test]
fn the_kept_page_opens_if_the_host_fails_or_stalls() -> Result<()> {
    with_kept_page(&dist(), "stalled", "#nodes=5&seed=7", |page| {
        page.wait_for("the page to be kept", IS_KEPT)?;
        let address = page.wait_for("the address", "`127.0.0.1:${location.port}`")?;
        page.stop_server();
        let host = TcpListener::bind(address.as_str().context("an address")?)?;
        let answering = std::thread::spawn(move || {
            let for_page = host.incoming().flatten().filter(|stream| {
                let first = BufReader::new(stream).lines().next();
                matches!(first, Some(Ok(line)) if line.contains("/ HTTP"))
            });
            let answers = [("503 Service Unavailable", 0), ("200 OK", 100)];
            Vec::from_iter(answers.into_iter().zip(for_page).map(
                |((status, length), mut stream)| {
                    write!(
                        stream,
                        "HTTP/1.1 {status}\r\nContent-Length: {length}\r\nConnection: close\r\n\r\n"
                    )
                    .map(|()| stream)
                },
            ))
        });
        for _ in 0..2 {
            page.reload()?;
            page.leader_after(0)?;
        }
        ensure!(answering.is_finished(), "the host was not asked twice");
        page.session().take_log().map(drop)
    })
}

/// Serves a copy of the page, and changes the copy: the next visit shows the new version.
#[test]
fn a_new_version_replaces_the_one_that_is_kept() -> Result<()> {
    let folder = std::env::temp_dir().join(format!("glassraft-version-{}", std::process::id()));
    fs::create_dir_all(&folder)?;
    for file in fs::read_dir(dist())? {
        let file = file?;
        if file.file_type()?.is_file() {
            fs::copy(file.path(), folder.join(file.file_name()))?;
        }
    }
    let result = with_kept_page(&folder, "version", "#nodes=5&seed=7", |page| {
        page.wait_for("the page to be kept", IS_KEPT)?;
        let (old, new) = rename_icon(&folder)?;
        page.reload()?;
        let kept = "(await Promise.all((await caches.keys()).map(async name =>
            (await (await caches.open(name)).keys()).map(({ url }) => url.split('/').pop())))).flat()";
        page.wait_for(
            "the files of the new version",
            &format!("{kept}.includes('{new}') && !{kept}.includes('{old}')"),
        )?;
        Ok(())
    });
    fs::remove_dir_all(&folder)?;
    result
}

/// The next project that is previewed on this port must not meet our service worker.
#[test]
fn a_preview_on_this_machine_removes_the_service_worker_of_an_earlier_release() -> Result<()> {
    with_page("preview", "#nodes=3&seed=7", |page| {
        let has_none = "!await navigator.serviceWorker.getRegistration()";
        page.leader_after(0)?;
        ensure!(page.session().eval(has_none)? == true);
        page.session()
            .run("await navigator.serviceWorker.register('offline.js')", &[])?;
        page.wait_for("the earlier worker", IS_KEPT)?;
        page.reload()?;
        page.wait_for("the worker to be removed", has_none)
            .map(drop)
    })
}

/// Gives the icon the name that another content would have. Returns the old and the new name.
fn rename_icon(folder: &Path) -> Result<(String, String)> {
    let page = folder.join("index.html");
    let html = fs::read_to_string(&page)?;
    let start = html.find("icon-").context("an icon with a hash")?;
    let old = html[start..]
        .split('"')
        .next()
        .context("a name")?
        .to_owned();
    let new = "icon-0123456789abcdef.svg".to_owned();
    fs::rename(folder.join(&old), folder.join(&new))?;
    fs::write(&page, html.replace(&old, &new))?;
    Ok((old, new))
}

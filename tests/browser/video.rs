//! Videos, as ffmpeg reads them.

use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context as _, Result, ensure};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use glassraft_webdriver::Session;

use crate::lessons::wait_for_pause;
use crate::page::{LIMIT, Page, screenshots, with_real_time};
use crate::rules::{LESSON, MISMATCH};
use crate::share::KEEP_OUTPUT;

/// A lesson that waits in the middle of a write.
pub(crate) const IN_A_WRITE: &str = "#scene=a-write-becomes-durable&pause=2&picture=cluster";

/// Opens *Video*, with small pictures.
fn open_video(page: &Page) -> Result<()> {
    page.session().run(KEEP_OUTPUT, &[])?;
    page.click("share")?;
    page.click("share-film")?;
    page.attribute("film-saving", "data-state")?;
    page.click("film-width-960")
}

/// Saves the video, which may not be drawn yet, and returns its content.
fn save(page: &Page) -> Result<Vec<u8>> {
    page.session().run("window.saved = null", &[])?;
    page.click("save-film")?;
    saved(page.session())
}

/// Waits for the file that the page saves, and returns its content.
pub(crate) fn saved(session: &Session) -> Result<Vec<u8>> {
    // The time for a whole video depends on the machine, so the limit applies to each tenth of its pictures.
    let drawn = "document.querySelector('[data-testid=film-saving] progress')?.position";
    for tenths in 1..10 {
        let has_advanced = format!("!!window.saved || {drawn} >= {tenths} / 10");
        session.wait_for("more pictures", LIMIT, &has_advanced)?;
    }
    session.wait_for("the file", LIMIT, "window.saved?.size ?? null")?;
    // ChromeDriver would take seconds to pass on an array with a number for each byte.
    let encoded = session.eval(
        "await new Promise(done => {
            const reader = new FileReader();
            reader.onload = () => done(reader.result.split(',').pop());
            reader.readAsDataURL(window.saved);
        })",
    )?;
    Ok(STANDARD.decode(encoded.as_str().context("the file")?)?)
}

/// Writes a file beside the screenshots, where it can be looked at after a failure.
pub(crate) fn keep(name: &str, content: &[u8]) -> Result<PathBuf> {
    std::fs::create_dir_all(screenshots())?;
    let file = screenshots().join(name);
    std::fs::write(&file, content)?;
    Ok(file)
}

/// What a program prints. It must not complain.
pub(crate) fn output(command: &mut Command) -> Result<Vec<u8>> {
    let ended = command
        .output()
        .context("`cargo xtask setup --tests` installs it")?;
    let complaint = String::from_utf8_lossy(&ended.stderr);
    ensure!(
        ended.status.success() && complaint.is_empty(),
        "{command:?}: {complaint}"
    );
    Ok(ended.stdout)
}

/// The brightness of each pixel of a small copy, for two pictures a second.
pub(crate) fn pictures(name: &str, content: &[u8]) -> Result<Vec<Vec<u8>>> {
    let mut ffmpeg = Command::new("ffmpeg");
    ffmpeg.args(["-v", "error", "-i"]).arg(keep(name, content)?);
    ffmpeg.args([
        "-vf",
        "fps=2,scale=240:135",
        "-f",
        "rawvideo",
        "-pix_fmt",
        "gray",
        "-",
    ]);
    let pixels = output(&mut ffmpeg)?;
    Ok(pixels.chunks(240 * 135).map(<[u8]>::to_vec).collect())
}

/// The number of pixels in which two pictures differ clearly.
pub(crate) fn difference(one: &[u8], other: &[u8]) -> usize {
    let pairs = one.iter().zip(other);
    pairs.filter(|(a, b)| a.abs_diff(**b) > 32).count()
}

#[test]
fn all_formats_hold_the_same_video_of_the_told_length() -> Result<()> {
    with_real_time("video", IN_A_WRITE, |page| {
        wait_for_pause(page, 2)?;
        open_video(page)?;
        let gif = save(page)?;
        ensure!(gif.len() < 1_000_000, "the GIF has {} bytes", gif.len());
        let told = page.text("film-of-write")?.unwrap_or_default();
        let seconds: usize = told.trim_matches(|c: char| !c.is_ascii_digit()).parse()?;
        let shown = pictures("video.gif", &gif)?;
        ensure!(
            shown.len().abs_diff(2 * seconds) <= 2,
            "{} pictures: {told}",
            shown.len()
        );
        let first = &shown[0];
        let last = &shown[shown.len() - 1];
        ensure!(difference(first, last) > 500, "the video does not move");

        for format in ["mp4", "webm"] {
            page.click(&format!("film-as-{format}"))?;
            let video = pictures(&format!("video.{format}"), &save(page)?)?;
            ensure!(
                video.len().abs_diff(shown.len()) <= 1,
                "{format}: {} pictures",
                video.len()
            );
            let ends = [(first, &video[0]), (last, &video[video.len() - 1])];
            let differences = ends.map(|(of_gif, of_video)| difference(of_gif, of_video));
            ensure!(
                differences.iter().all(|pixels| *pixels < 20),
                "{format}: {differences:?}"
            );
        }

        page.click("film-as-zip")?;
        let archive = save(page)?;
        let files = archive
            .windows(4)
            .filter(|bytes| *bytes == b"\x89PNG")
            .count();
        ensure!(
            files as u64 == page.count("film-step")? && files > 3,
            "{files} pictures"
        );
        page.check_accessibility()?;

        // The run has gone on, and comes back to the same moment.
        page.open("#scene=a-write-becomes-durable&pause=3&picture=cluster")?;
        wait_for_pause(page, 3)?;
        page.click("lesson-back")?;
        wait_for_pause(page, 2)?;
        open_video(page)?;
        ensure!(save(page)? == gif, "the same moment gives another video");
        Ok(())
    })
}

#[test]
fn a_long_video_can_be_cancelled_and_its_steps_looked_at() -> Result<()> {
    with_real_time(
        "video-cancelled",
        "#scene=minority-cannot-write&pause=1",
        |page| {
            wait_for_pause(page, 1)?;
            page.session().run("delete window.VideoEncoder", &[])?;
            open_video(page)?;
            ensure!(page.count("film-as-mp4")? + page.count("film-as-webm")? == 0);
            page.click("film-of-lesson")?;
            page.wait_for_text("film", "A leader in the minority")?;
            page.click("cancel-film")?;
            page.wait_for_attribute("film-saving", "data-state", "cancelled")?;

            page.click("film-as-zip")?;
            page.wait_for_attribute("film-saving", "data-state", "ready")?;
            page.session()
                .click(".video-preview li:nth-child(4) button")?;
            let text = "document.querySelector('[data-testid=\"film-preview\"] img').alt";
            page.wait_for(
                "the question",
                &format!("{text}.startsWith('What will the client get?')"),
            )?;
            page.session()
                .click(".video-preview li:nth-child(5) button")?;
            page.wait_for(
                "the answer",
                &format!("{text}.startsWith('✓ A timeout, once')"),
            )?;
            // The page is where it was.
            wait_for_pause(page, 1)
        },
    )
}

#[test]
fn a_video_of_the_logs_view_states_the_rule_after_the_question() -> Result<()> {
    with_real_time("video-rules", &format!("{LESSON}&pause=1"), |page| {
        wait_for_pause(page, 1)?;
        open_video(page)?;
        page.click("film-as-zip")?;
        page.click("film-of-lesson")?;
        page.wait_for(
            "the steps",
            "document.querySelectorAll('[data-testid=\"film-step\"] img').length == 12",
        )?;
        let step = |number: usize| {
            let image =
                format!("document.querySelector('.video-preview li:nth-child({number}) img')");
            let file = page
                .session()
                .eval(&format!("decodeURIComponent({image}.src)"))?;
            anyhow::Ok(file.as_str().unwrap_or_default().to_owned())
        };
        let question = step(3)?;
        let answer = step(4)?;
        ensure!(question.contains("class=\"logs-view") && !question.contains("class=\"decided"));
        ensure!(answer.contains("class=\"decided") && answer.contains(MISMATCH));
        Ok(())
    })
}

//! The page that `cargo run` shows during the build. The launcher is real, and a script stands in for cargo.

use std::fs;
use std::io::{BufRead as _, BufReader};
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use anyhow::{Context as _, Result, ensure};

use crate::live::program;
use crate::page::{Page, with_page};

/// A build that has stopped part of the way through.
struct HeldBuild {
    launcher: Child,
    gate: PathBuf,
}

impl HeldBuild {
    /// Starts to build a clone with one source, and waits until the page shows the progress.
    fn open(page: &Page, source: &str) -> Result<Self> {
        let clone = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("building {source}"));
        let _absent = fs::remove_dir_all(&clone);
        for folder in ["bin", "core", "standard-library", "target/debug"] {
            fs::create_dir_all(clone.join(folder))?;
        }
        fs::write(clone.join("core/source"), source)?;
        let stand_in = concat!(
            env!("CARGO_MANIFEST_DIR"),
            "/../../web/launcher/tests/stand-in.sh"
        );
        for name in ["cargo", "nice", "rustc"] {
            symlink(stand_in, clone.join("bin").join(name))?;
        }
        let gate = clone.join("gate");
        let file = clone.join("target/debug/launcher");
        ensure!(Command::new("mkfifo").arg(&gate).status()?.success());
        fs::hard_link(program()?.with_file_name("glassraft-launcher"), &file)?;
        let launcher = Command::new(file)
            .args(["--port=0", "--no-open"])
            .env_clear()
            .env("CLONE", &clone)
            .env("CARGO_MANIFEST_DIR", clone.join("web/launcher"))
            .env("PATH", clone.join("bin"))
            .stdout(Stdio::null())
            .stderr(Stdio::piped())
            .spawn()?;
        let mut build = Self { launcher, gate };
        let mut line = String::new();
        BufReader::new(build.launcher.stderr.as_mut().context("a pipe")?).read_line(&mut line)?;
        let url = line.split_whitespace().last().context("an address")?;
        page.session().go(&format!("{url}#nodes=3"))?;
        page.wait_for_text("build-count", "12 of 345")?;
        Ok(build)
    }

    fn release(&self) -> Result<()> {
        Ok(fs::write(&self.gate, "")?)
    }
}

impl Drop for HeldBuild {
    fn drop(&mut self) {
        // Both fail only if the process has exited already.
        let _ = self.launcher.kill();
        let _ = self.launcher.wait();
    }
}

#[test]
fn the_waiting_page_turns_into_the_app_at_the_same_address() -> Result<()> {
    with_page("building", "", |page| {
        let build = HeldBuild::open(page, "sound")?;
        page.wait_for("the film", "document.images[0].naturalWidth > 0")?;
        page.check_accessibility()?;
        build.release()?;
        page.wait_for("the app", "!!document.querySelector('[data-wasm]')")?;
        ensure!(page.session().eval("location.hash")? == "#nodes=3");
        // The browser reports the status 503.
        page.session().take_log().map(drop)
    })
}

#[test]
fn the_reason_for_a_failed_build_stays_after_the_launcher_has_exited() -> Result<()> {
    with_page("building-failed", "", |page| {
        let mut build = HeldBuild::open(page, "broken")?;
        build.release()?;
        page.wait_for_text("build-step", "could not be compiled")?;
        ensure!(build.launcher.wait()?.code() == Some(1));
        // The page looks for the server again within these frames.
        page.session().run("await testClock.pass(30)", &[])?;
        ensure!(page.text("build-errors")?.as_deref() == Some("error: the compiler's message\n"));
        page.check_accessibility()?;
        // The browser reports the status 503, and that the server is gone.
        page.session().take_log().map(drop)
    })
}

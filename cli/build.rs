//! Puts the app into the program, and the words for the phones of a class.
//!
//! A release has the app inside, so that `cargo install` needs nothing but Rust. It takes the one in the folder
//! `GLASSRAFT_PAGE`, or one that this clone has built from the same sources, or else builds it now. A debug build reads the
//! app of `cargo run` when it runs, and so compiles quickly.

use std::collections::BTreeMap;
use std::env;
use std::fmt::Write as _;
use std::fs;
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Context as _, Result, anyhow};
use glassraft_hosting::{gzip, one_file};
use glassraft_launcher::{App, Purpose};

fn main() -> ExitCode {
    let Err(error) = embed() else {
        return ExitCode::SUCCESS;
    };
    println!("cargo::error={}", format!("{error:#}").replace('\n', " "));
    ExitCode::FAILURE
}

fn embed() -> Result<()> {
    let package = PathBuf::from(env::var("CARGO_MANIFEST_DIR")?);
    let root = package.parent().context("this package is in no clone")?;
    let output = PathBuf::from(env::var("OUT_DIR")?);
    // `OUT_DIR` ends in `PROFILE/build/PACKAGE/HASH/out`. Cargo has locked only the folder of that profile.
    let target = output.ancestors().nth(5).context("OUT_DIR is too short")?;
    let app = App {
        root: root.to_owned(),
        target: target.to_owned(),
        purpose: Purpose::Run,
        bundler: None,
    };
    println!("cargo::rerun-if-env-changed=GLASSRAFT_PAGE");
    let code = if env::var("PROFILE")? == "release" {
        for source in glassraft_sources::SOURCES {
            println!("cargo::rerun-if-changed={}", root.join(source).display());
        }
        format!("Files::Inside({})", contents(&page(&app)?, &output)?)
    } else {
        println!("cargo::rerun-if-changed=build.rs");
        format!("Files::Folder({:?})", app.folder())
    };
    fs::write(output.join("page.rs"), code)?;
    fs::write(output.join("manual.rs"), manual(&root.join("docs"))?)?;
    fs::write(output.join("search.rs"), corpora(&output)?)?;
    fs::write(output.join("phone.json"), phone_words()?)?;
    Ok(())
}

/// The Markdown of the manual's pages, as a list in Rust.
fn manual(docs: &Path) -> Result<String> {
    let summary = docs.join("SUMMARY.md");
    println!("cargo::rerun-if-changed={}", summary.display());
    let mut pages = String::from("&[\n");
    for chapter in glassraft_manual::chapters(&fs::read_to_string(summary)?) {
        let file = &chapter.file;
        let title = &chapter.title;
        let path = docs.join(&chapter.file);
        writeln!(pages, "({file:?}, {title:?}, include_str!({path:?})),")?;
    }
    Ok(pages + "]")
}

/// Writes the texts of the search into a folder, and returns them as a list in Rust.
fn corpora(output: &Path) -> Result<String> {
    for input in glassraft_corpus::inputs() {
        println!("cargo::rerun-if-changed={}", input.display());
    }
    let mut list = String::from("&[\n");
    for (tag, json) in glassraft_corpus::files()? {
        let path = output.join(format!("search-{tag}.json"));
        fs::write(&path, json)?;
        writeln!(list, "({tag:?}, include_str!({path:?})),")?;
    }
    Ok(list + "]")
}

/// The messages of `phone.ftl` by language, as JSON.
fn phone_words() -> Result<String> {
    let mut words = BTreeMap::new();
    for language in glassraft_languages::all()? {
        words.insert(language.tag.clone(), language.plain_messages("phone"));
    }
    let folder = glassraft_languages::folder();
    println!("cargo::rerun-if-changed={}", folder.display());
    // The messages are embedded in a script, which `</script>` would end.
    Ok(serde_json::to_string(&words)?.replace('<', "\\u003c"))
}

/// Writes compressed copies of the app's files into a folder, and returns them as a list in Rust. The program can make
/// the app in one file from the others.
fn contents(page: &Path, output: &Path) -> Result<String> {
    let mut files = String::from("&[\n");
    let mut folders = vec![String::new()];
    while let Some(folder) = folders.pop() {
        let copies = output.join("page").join(&folder);
        fs::create_dir_all(&copies)?;
        for entry in fs::read_dir(page.join(&folder)).with_context(|| page.display().to_string())? {
            let file_name = entry?.file_name();
            let name = format!("{folder}{}", file_name.to_string_lossy());
            if page.join(&name).is_dir() {
                folders.push(name + "/");
            } else if name != one_file::NAME {
                let copy = copies.join(file_name);
                fs::write(&copy, gzip::compress(&fs::read(page.join(&name))?))?;
                writeln!(files, "({name:?}, include_bytes!({copy:?})),")?;
            }
        }
    }
    files.push(']');
    Ok(files)
}

/// The folder of an app that was built from these sources.
fn page(app: &App) -> Result<PathBuf> {
    if let Some(given) = env::var_os("GLASSRAFT_PAGE").filter(|given| !given.is_empty()) {
        return prebuilt_page(&app.root, Path::new(&given));
    }
    let published = App {
        purpose: Purpose::Publish,
        ..app.clone()
    };
    // Trunk writes that folder, too, but without the app in one file, and perhaps for another address.
    if published.is_current() && published.folder().join(one_file::NAME).is_file() {
        return Ok(published.folder());
    }
    app.update(&tell)?;
    Ok(app.folder())
}

fn prebuilt_page(root: &Path, given: &Path) -> Result<PathBuf> {
    // This script runs in `cli/`, whereas people type a relative path in the root of the clone.
    let page = if given.join("index.html").is_file() {
        given.to_owned()
    } else {
        root.join(given)
    };
    glassraft_sources::verify(root, &page).map_err(|error| {
        anyhow!(
            "cannot use GLASSRAFT_PAGE={}: {error}. Name a folder that `cargo xtask build` has made from the same \
             sources, or unset the variable to build the app now.",
            given.display()
        )
    })?;
    println!("cargo::rerun-if-changed={}", page.display());
    Ok(page)
}

/// Tells the user at the terminal what is happening. Cargo shows what a script prints only if it fails.
fn tell(what: &str) {
    if let Ok(mut terminal) = fs::OpenOptions::new().write(true).open("/dev/tty") {
        let _unread = writeln!(terminal, "\rglassraft: {what}");
    }
}

//! Makes the app's folder from its compiled module and the files that `index.html` names.
//!
//! `index.html` and `Trunk.toml` describe the app for [trunk](https://trunk-rs.github.io/trunk), too, so `trunk serve`
//! makes an app that works alike. This program knows only what they use, and compiles in a fifth of trunk's time.

mod bindings;
mod description;
mod documents;
mod files;
mod languages;
mod later;
mod manual;
mod order;
mod search;
mod styles;

use std::env;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, bail, ensure};
use glassraft_hosting::one_file;
use glassraft_sources::Fingerprint;

use description::{Asset, Kind};
use files::rename_by_content;

const USAGE: &str = "\
usage: glassraft-bundler MODULE FOLDER [--quick | --first-screen]
       glassraft-bundler --after-trunk

MODULE is the page as cargo has compiled it, and the module of web/documents lies beside it. FOLDER is made
anew, and works below any path of a host. It also gets glassraft.html, the whole page in one file.

  --quick   leaves the functions of the module unsorted, which saves time and makes the download larger
  --first-screen
            does the same, and leaves out the manual, the search, the module of web/documents and the single file
  --after-trunk
            adds the manual, the search, the languages and the module of web/documents to the page that trunk is making
";

/// The option of [`USAGE`] that was given.
#[derive(Clone, Copy, PartialEq)]
enum Mode {
    Plain,
    Quick,
    FirstScreen,
}

fn main() -> Result<()> {
    let args: Vec<String> = env::args().skip(1).collect();
    let words: Vec<&str> = args.iter().map(String::as_str).collect();
    match words.as_slice() {
        ["--after-trunk"] => after_trunk(),
        [module, folder] => bundle(Path::new(module), Path::new(folder), Mode::Plain),
        [module, folder, "--quick"] => bundle(Path::new(module), Path::new(folder), Mode::Quick),
        [module, folder, "--first-screen"] => {
            bundle(Path::new(module), Path::new(folder), Mode::FirstScreen)
        }
        _ => bail!("{USAGE}"),
    }
}

/// The hook of `Trunk.toml`.
fn after_trunk() -> Result<()> {
    let staging = env::var("TRUNK_STAGING_DIR").context("TRUNK_STAGING_DIR")?;
    let folder = Path::new(&staging);
    let base = env::var("TRUNK_PUBLIC_URL")?;
    let page = folder.join("index.html");
    let html = languages::add(&fs::read_to_string(&page)?, &base, folder)?;
    let is_published = env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "release");
    let module = documents::compile(&root(), if is_published { "web" } else { "serve" })?;
    let searchable = search::add(&html, &base, folder)?;
    let app = documents::add(&searchable, &base, folder, &module)?;
    fs::write(page, manual::add(&app, &root(), folder)?)?;
    Ok(Fingerprint::of(&root())?.stamp(folder)?)
}

/// The root of this clone.
fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// Makes the folder. It gets its name when it is complete, so that a server never finds half an app.
fn bundle(module: &Path, folder: &Path, mode: Mode) -> Result<()> {
    let partial = folder.with_extension("partial");
    remove(&partial)?;
    fs::create_dir_all(&partial).with_context(|| format!("creating {}", partial.display()))?;
    let root = root();
    let read = |name: &str| {
        let file = root.join(name);
        fs::read_to_string(&file).with_context(|| format!("reading {}", file.display()))
    };
    let base = "./";
    let program = Program::make(module, &partial, mode)?;
    let script = description::script(&read("Trunk.toml")?, base, &program.js, &program.wasm)?;
    // A host that compresses the module tells only the compressed size, which the progress bar cannot use.
    let bytes = fs::metadata(partial.join(&program.wasm))?.len();
    let size = format!(r#"<meta name="glassraft-bytes" content="{bytes}" />"#);
    let mut sheets = String::new();
    let filled = description::fill(&read("index.html")?, &(size + &script), |asset| {
        if asset.kind == Kind::Style {
            sheets += &read(asset.file)?;
            return Ok(String::new());
        }
        place(&root, &partial, base, asset)
    })?;
    let english = styles::add(&filled, &sheets, base, &partial)?;
    let translated = languages::add(&english, base, &partial)?;
    if mode == Mode::FirstScreen {
        fs::write(
            partial.join("index.html"),
            later::announce(&translated, base)?,
        )?;
    } else {
        add_the_rest(&translated, base, module, &partial)?;
    }
    remove(folder)?;
    fs::rename(&partial, folder).with_context(|| format!("creating {}", folder.display()))
}

/// Writes the page, and everything that its first screen does not need.
fn add_the_rest(html: &str, base: &str, module: &Path, folder: &Path) -> Result<()> {
    let second_module = module.with_file_name(format!("{}.wasm", documents::CRATE));
    let searchable = search::add(html, base, folder)?;
    let app = documents::add(&searchable, base, folder, &second_module)?;
    fs::write(
        folder.join("index.html"),
        manual::add(&app, &root(), folder)?,
    )?;
    let whole = one_file::make(|name| fs::read(folder.join(name)).ok())?;
    Ok(fs::write(folder.join(one_file::NAME), whole)?)
}

fn remove(folder: &Path) -> Result<()> {
    if folder.exists() {
        fs::remove_dir_all(folder).with_context(|| format!("removing {}", folder.display()))?;
    }
    Ok(())
}

/// The names of the two files that are the program.
struct Program {
    js: String,
    wasm: String,
}

impl Program {
    /// Writes both files into the folder.
    fn make(module: &Path, folder: &Path, mode: Mode) -> Result<Self> {
        bindings::generate(module, "glassraft", folder)?;
        // The app keeps its files for use without a network, but only knows those that its HTML names.
        ensure!(
            !folder.join("snippets").exists(),
            "a dependency brings JavaScript files of its own: let offline.js keep them, too"
        );
        if mode == Mode::Plain {
            let file = folder.join("glassraft_bg.wasm");
            fs::write(&file, order::sort_functions(&fs::read(&file)?)?)?;
        }
        Ok(Self {
            js: rename_by_content(folder, "glassraft.js")?,
            wasm: rename_by_content(folder, "glassraft_bg.wasm")?,
        })
    }
}

/// Copies a file of the app. Returns the element that names it in the page, if it needs one.
fn place(root: &Path, folder: &Path, base: &str, asset: &Asset<'_>) -> Result<String> {
    let source = root.join(asset.file);
    let name = source
        .file_name()
        .and_then(|name| name.to_str())
        .with_context(|| format!("{} has no name", source.display()))?;
    let target = folder.join(asset.folder.unwrap_or_default());
    fs::create_dir_all(&target)?;
    fs::copy(&source, target.join(name))
        .with_context(|| format!("copying {}", source.display()))?;
    if asset.kind != Kind::Icon {
        return Ok(String::new());
    }
    let hashed = rename_by_content(folder, name)?;
    Ok(format!(r#"<link rel="icon" href="{base}{hashed}" />"#))
}

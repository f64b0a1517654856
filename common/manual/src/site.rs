//! All files of the manual.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::io::{Error, Result};
use std::path::Path;

use crate::article::{Article, escape};
use crate::layout::Page;
use crate::links::{Links, is_picture};
use crate::outline::{Chapter, chapters, headings};
use crate::redirects::{moved_pages, redirects};
use crate::{check, forwarding};

const SUMMARY: &str = "docs/SUMMARY.md";

/// The page that has all chapters.
const WHOLE: &str = "print.html";

/// The rendered manual.
pub struct Manual {
    /// The contents of the manual's files, by their addresses.
    pub(crate) files: BTreeMap<String, Vec<u8>>,
}

impl Manual {
    /// Renders the manual of the repository at `root`. Links to other files than its pages lead to the address
    /// `repository`, or else to pages that show these files.
    pub fn render(root: &Path, repository: Option<&str>) -> Result<Self> {
        let chapters = chapters(&read(root, SUMMARY)?);
        let pages = pages(root, &chapters)?;
        let mut links = Links {
            needed: pages.clone(),
            pages,
            repository,
        };
        let mut files = BTreeMap::new();
        for moved in moved_pages() {
            let page = forwarding::page(root, moved, &chapters, &mut links);
            files.insert(moved.old.address(), page.into_bytes());
        }
        while let Some(source) = links.needed.pop_first() {
            let address = links.address(&source);
            // A wrong link does not stop the app from being built. `broken_links` reports it.
            let is_there = !source.starts_with(['/', '\\'])
                && !source.starts_with("..")
                && root.join(&source).is_file();
            if is_there && !files.contains_key(&address) {
                files.insert(address, file(root, &source, &chapters, &mut links)?);
            }
        }
        let styles = read(root, "web/style/scales.css")? + &read(root, "common/manual/manual.css")?;
        for (address, text) in [
            (WHOLE, whole(root, &chapters, &mut links)?),
            ("manual.css", styles),
            ("manual.js", read(root, "common/manual/manual.js")?),
            ("icon.svg", read(root, "web/static/icon.svg")?),
        ] {
            files.insert(address.to_owned(), text.into_bytes());
        }
        files.insert("files.txt".to_owned(), list(&files).into_bytes());
        Ok(Self { files })
    }

    /// Replaces `manual/` in the folder of an app.
    pub fn write(&self, app: &Path) -> Result<()> {
        let folder = app.join("manual");
        if folder.exists() {
            fs::remove_dir_all(&folder)?;
        }
        for (address, content) in &self.files {
            let path = folder.join(address);
            fs::create_dir_all(path.parent().unwrap_or(&folder))?;
            fs::write(path, content)?;
        }
        Ok(())
    }

    /// The links, released addresses and redirects that lead to a missing page or heading, and the links to old addresses.
    pub fn broken_links(&self) -> Vec<String> {
        let mut broken = check::broken_links(&self.files, include_str!("../released.txt"));
        let table = Vec::from_iter(redirects());
        broken.extend(check::broken_redirects(&self.files, &table));
        broken.extend(check::outdated_links(&self.files, &table));
        broken.retain(|link| !link.starts_with(WHOLE));
        broken
    }
}

fn read(root: &Path, path: &str) -> Result<String> {
    fs::read_to_string(root.join(path))
        .map_err(|error| Error::new(error.kind(), format!("cannot read {path}: {error}")))
}

/// The chapters, and the other Markdown files beside them, which a test then finds missing from the summary.
fn pages(root: &Path, chapters: &[Chapter]) -> Result<BTreeSet<String>> {
    let mut pages = BTreeSet::from_iter(chapters.iter().map(|it| format!("docs/{}", it.file)));
    for entry in glassraft_sources::entries(&root.join("docs"))? {
        let path = format!("docs/{}", entry.file_name().unwrap_or_default().display());
        if path.ends_with(".md") && path != SUMMARY {
            pages.insert(path);
        }
    }
    Ok(pages)
}

/// What the manual has for a file of the repository.
fn file(root: &Path, source: &str, chapters: &[Chapter], links: &mut Links<'_>) -> Result<Vec<u8>> {
    if is_picture(source) {
        return fs::read(root.join(source));
    }
    let mut text = read(root, source)?;
    let page = &links.address(source);
    if source.starts_with("docs/exercises/") {
        text = with_heading(&text).unwrap_or(text);
    }
    // Any other file with front matter, such as a lesson, is linked as an example of its format.
    let (headings, body) = if source.ends_with(".md") && !text.starts_with("---") {
        let article = Article { root, source, page };
        let moved = forwarding::sections(
            root,
            source.strip_prefix("docs/").unwrap_or_default(),
            links,
        );
        (headings(&text), article.render(&text, links) + &moved)
    } else {
        let name = escape(source);
        let code = escape(&text);
        let listing =
            format!(r#"<h1>{name}</h1><pre data-file="{name}"><code>{code}</code></pre>"#);
        (Vec::new(), listing)
    };
    let shown = Page {
        address: page,
        title: headings.first().map_or(source, |it| &it.title),
        headings: &headings,
        body: &body,
    };
    Ok(shown.render(chapters).into_bytes())
}

/// An exercise with its title in the place of its front matter.
fn with_heading(exercise: &str) -> Option<String> {
    let (front, rest) = exercise.split_once("\n---\n")?;
    let title = front
        .lines()
        .find_map(|line| line.strip_prefix("title: "))?;
    Some(format!("# {title}\n{rest}"))
}

fn whole(root: &Path, chapters: &[Chapter], links: &mut Links<'_>) -> Result<String> {
    let mut body = String::new();
    for chapter in chapters {
        let source = &format!("docs/{}", chapter.file);
        let page = WHOLE;
        body += &Article { root, source, page }.render(&read(root, source)?, links);
    }
    let shown = Page {
        address: WHOLE,
        title: "The whole manual",
        headings: &[],
        body: &body,
    };
    Ok(shown.render(chapters))
}

/// The version of the manual and then its files, one on each line, for `web/static/offline.js`.
fn list(files: &BTreeMap<String, Vec<u8>>) -> String {
    let mut hasher = DefaultHasher::new();
    files.hash(&mut hasher);
    let version = format!("{:016x}", hasher.finish());
    files.keys().fold(version, |text, name| text + "\n" + name)
}

//! Where a link of a Markdown file leads in the manual.

use std::collections::BTreeSet;

use crate::outline::address;

/// The address of the app on the reader's machine. In the manual it stands for the app that serves the manual.
const LOCAL_APP: &str = "http://127.0.0.1:8080/#";

/// The app, as seen from the manual's folder.
pub(crate) const APP: &str = "../index.html";

/// The chapter on the format of lessons. Its links show the Markdown of a lesson, and do not play it.
const FORMAT_OF_LESSONS: &str = "docs/scenes/README.md";

/// The folders whose files the app can open, each with the word for them in an address.
const OPENED_BY_THE_APP: [(&str, &str); 3] = [
    ("docs/lectures/", "lecture"),
    ("docs/scenes/", "lesson"),
    ("docs/tasks/", "task"),
];

/// The words with which an address of the app begins, if it needs a value and if it does not.
const WITH_VALUE: &str = "action assignment change experiment lang lecture lesson logs nodes practice search \
    seed system task timing what-if";
const WITHOUT_VALUE: &str = "changes exam explore learn practice teach trace";

/// What links can lead to. All paths start at the root of the repository.
pub(crate) struct Links<'a> {
    /// The Markdown files that are pages of the manual.
    pub(crate) pages: BTreeSet<String>,
    /// The address of the repository's files. Without one, the manual includes each file that it links to.
    pub(crate) repository: Option<&'a str>,
    /// The files that links have led to, and that the manual must therefore have.
    pub(crate) needed: BTreeSet<String>,
}

impl Links<'_> {
    /// The address of a file within the manual.
    pub(crate) fn address(&self, path: &str) -> String {
        match path.strip_prefix("docs/") {
            Some(page) if self.pages.contains(path) => address(page),
            Some(picture) if is_picture(path) => picture.to_owned(),
            _ if is_picture(path) => format!("source/{path}"),
            // Some hosts hide a name that begins with a dot, or try to run one that contains `.py`.
            _ => format!("source/{}.html", path.replace('.', "-")),
        }
    }

    /// The target of a link in `source`, for the web page at the address `page`.
    pub(crate) fn target(&mut self, source: &str, page: &str, written: &str) -> String {
        let top = to_top(page);
        if let Some(fragment) = written.strip_prefix(LOCAL_APP) {
            return format!("{top}{APP}#{fragment}");
        }
        let (file, anchor) = written.split_at(written.find('#').unwrap_or(written.len()));
        if file.contains(':') || file.is_empty() && self.address(source) == page {
            return written.to_owned();
        }
        let path = resolve(source, file);
        if !self.pages.contains(&path) && !is_picture(&path) {
            let opened = OPENED_BY_THE_APP.iter().find_map(|(folder, word)| {
                Some((word, path.strip_prefix(folder)?.strip_suffix(".md")?))
            });
            if source != FORMAT_OF_LESSONS
                && let Some((word, name)) = opened
            {
                return format!("{top}{APP}#{word}={name}");
            }
            if let Some(repository) = self.repository {
                return format!("{}/{path}{anchor}", repository.trim_end_matches('/'));
            }
        }
        let target = format!("{top}{}{anchor}", self.address(&path));
        self.needed.insert(path);
        target
    }
}

pub(crate) fn is_picture(file: &str) -> bool {
    matches!(file.rsplit('.').next(), Some("png" | "gif" | "svg"))
}

/// Whether a piece of code is a whole address of the app, such as `#nodes=3`, rather than a pattern such as `#task=NAME`.
pub(crate) fn is_app_address(code: &str) -> bool {
    let Some(fragment) = code.strip_prefix('#') else {
        return false;
    };
    let first = fragment.split('&').next().unwrap_or_default();
    let (word, known) = first
        .split_once('=')
        .map_or((first, WITHOUT_VALUE), |(word, _)| (word, WITH_VALUE));
    let is_placeholder = |value: &str| value.chars().next().is_none_or(char::is_uppercase);
    known.split(' ').any(|it| it == word)
        && !fragment.contains(['…', ' ', '<'])
        && !fragment.split('=').any(is_placeholder)
}

/// The way from a page to the manual's folder.
pub(crate) fn to_top(page: &str) -> String {
    "../".repeat(page.matches('/').count())
}

/// The path to which a relative link in a file leads.
pub(crate) fn resolve(from: &str, link: &str) -> String {
    if link.is_empty() {
        return from.to_owned();
    }
    let mut parts: Vec<&str> = from.split('/').collect();
    parts.pop();
    for part in link.split('/') {
        match part {
            ".." if parts.last().is_some_and(|last| *last != "..") => drop(parts.pop()),
            "." => {}
            _ => parts.push(part),
        }
    }
    parts.join("/")
}

//! Where the links of a chapter lead in the book.

/// The chapter on the format of lessons. Its links show the Markdown of a lesson, and do not play it.
const FORMAT_OF_LESSONS: &str = "scenes/README.md";

/// The folders of `docs/` whose files the app can open, each with the word for them in an address.
const OPENED_BY_THE_APP: [(&str, &str); 3] = [
    ("docs/lectures/", "lecture"),
    ("docs/scenes/", "lesson"),
    ("docs/tasks/", "task"),
];

pub(super) fn is_picture(file: &str) -> bool {
    matches!(file.rsplit('.').next(), Some("png" | "gif"))
}

/// What a link can lead to.
#[derive(Debug)]
pub(super) struct Links<'a> {
    /// Their paths within `docs/`.
    chapters: Vec<&'a str>,
    repository: &'a str,
}

impl<'a> Links<'a> {
    pub(super) fn new(summary: &'a str, repository: &'a str) -> Self {
        let targets = summary.split("](").skip(1);
        Self {
            chapters: targets.filter_map(|rest| rest.split(')').next()).collect(),
            repository: repository.trim_end_matches('/'),
        }
    }

    pub(super) fn chapters(&self) -> &[&'a str] {
        &self.chapters
    }

    /// The text of a chapter with the targets that its links have in the book.
    pub(super) fn adapt(&self, chapter: &str, text: &str) -> String {
        let mut is_code = false;
        let line = |line: &str| {
            is_code ^= line.trim_start().starts_with("```");
            let mut parts = line.split("](");
            let first = parts.next().unwrap_or_default().to_owned();
            parts.fold(first, |before, part| match part.split_once(')') {
                Some((target, rest)) if !is_code => {
                    format!("{before}]({}){rest}", self.target(chapter, target))
                }
                _ => format!("{before}]({part}"),
            })
        };
        text.split_inclusive('\n').map(line).collect()
    }

    fn target(&self, chapter: &str, target: &str) -> String {
        let (file, anchor) = target.split_at(target.find('#').unwrap_or(target.len()));
        if file.is_empty() || file.contains(':') {
            return target.to_owned();
        }
        let path = resolve(&format!("docs/{chapter}"), file);
        let in_docs = path.strip_prefix("docs/");
        if in_docs.is_some_and(|it| self.chapters.contains(&it) || is_picture(it)) {
            // mdBook makes a README the index of its folder, but leaves the links to it as they are.
            return target.replace("README.md", "index.md");
        }
        let opened = OPENED_BY_THE_APP.iter().find_map(|(folder, word)| {
            Some((word, path.strip_prefix(folder)?.strip_suffix(".md")?))
        });
        match opened {
            Some((word, name)) if chapter != FORMAT_OF_LESSONS => {
                let app = "../".repeat(chapter.split('/').count());
                format!("{app}index.html#{word}={name}")
            }
            _ => format!("{}/{path}{anchor}", self.repository),
        }
    }
}

/// The path to which a relative link in a file leads.
pub(super) fn resolve(from: &str, link: &str) -> String {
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_leads_to_a_chapter_to_the_app_or_to_the_repository() {
        let summary = "- [A](a.md)\n- [Tasks](tasks/README.md)\n- [Lessons](scenes/README.md)";
        let links = Links::new(summary, "https://host/files/");
        for (chapter, written, adapted) in [
            ("a.md", "#here", "#here"),
            ("a.md", "https://other/b.md", "https://other/b.md"),
            ("a.md", "shot.png", "shot.png"),
            ("a.md", "tasks/README.md#goals", "tasks/index.md#goals"),
            ("a.md", "scenes/vote.md", "../index.html#lesson=vote"),
            (
                "a.md",
                "../CONTRIBUTING.md#tests",
                "https://host/files/CONTRIBUTING.md#tests",
            ),
            ("tasks/README.md", "../a.md", "../a.md"),
            ("tasks/README.md", "crash.md", "../../index.html#task=crash"),
            (
                "scenes/README.md",
                "vote.md",
                "https://host/files/docs/scenes/vote.md",
            ),
        ] {
            let text = |target| format!("See [this]({target}).\n```\nlist[0](b.md)\n```\n");
            assert_eq!(links.adapt(chapter, &text(written)), text(adapted));
        }
    }
}

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use crate::article::Article;
use crate::check::{broken_links, broken_redirects, outdated_links};
use crate::links::{Links, is_app_address};
use crate::outline::headings;
use crate::redirects::{Place, Redirect};
use crate::site::Manual;

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

fn links(repository: Option<&str>) -> Links<'_> {
    let pages = ["docs/a.md", "docs/tasks/README.md", "docs/scenes/README.md"];
    Links {
        pages: pages.map(str::to_owned).into(),
        repository,
        needed: BTreeSet::new(),
    }
}

#[test]
fn every_link_and_released_address_leads_somewhere_without_the_repository() {
    let manual = Manual::render(&root(), None).unwrap();
    assert_eq!(manual.broken_links(), [""; 0]);
    for (address, content) in &manual.files {
        let text = str::from_utf8(content).unwrap_or_default();
        assert!(!text.contains("href=\"file:"), "{address}");
        assert!(!text.contains(env!("CARGO_MANIFEST_DIR")), "{address}");
        let is_page = address.ends_with(".html") && !address.starts_with("source/");
        if is_page && address != "print.html" {
            let is_listed = text.contains("aria-current=\"page\"");
            let is_moved = text.contains("data-moved=\"true\"");
            assert_ne!(
                is_listed, is_moved,
                "list {address} either in SUMMARY.md or in redirects.txt"
            );
        }
    }
}

#[test]
fn a_link_leads_to_a_chapter_to_the_app_or_to_a_source_file() {
    let target = |repository, chapter: &str, written| {
        let mut known = links(repository);
        let source = format!("docs/{chapter}");
        known.target(&source, &known.address(&source), written)
    };
    for (chapter, written, adapted) in [
        ("a.md", "#here", "#here"),
        ("a.md", "https://other/b.md", "https://other/b.md"),
        ("a.md", "pictures/shot.png", "pictures/shot.png"),
        ("a.md", "tasks/README.md#goals", "tasks/index.html#goals"),
        ("a.md", "scenes/vote.md", "../index.html#lesson=vote"),
        ("a.md", "http://127.0.0.1:8080/#exam", "../index.html#exam"),
        ("a.md", "../NOTES.md#tests", "source/NOTES-md.html#tests"),
        ("tasks/README.md", "../a.md", "../a.html"),
        ("tasks/README.md", "crash.md", "../../index.html#task=crash"),
        (
            "scenes/README.md",
            "vote.md",
            "../source/docs/scenes/vote-md.html",
        ),
    ] {
        assert_eq!(target(None, chapter, written), adapted);
    }
    assert_eq!(
        target(Some("https://host/files/"), "a.md", "../NOTES.md#tests"),
        "https://host/files/NOTES.md#tests"
    );
}

#[test]
fn only_a_whole_address_opens_the_app() {
    for whole in ["#learn", "#logs=12+1", "#explore&terms=2", "#lang=pt-BR"] {
        assert!(is_app_address(whole), "{whole}");
    }
    for other in [
        "#",
        "#task=NAME",
        "#search=",
        "#logs=1…",
        "#task",
        "#[test]",
        "# nodes: 5",
        "learn",
    ] {
        assert!(!is_app_address(other), "{other}");
    }
}

#[test]
fn anchors_leave_out_markup_and_number_repeated_headings() {
    let text = "# What if …\n## The `run` *loop*<a id=\"old\"></a>\n```\n# code\n```\n## Raft's §5.4\n## The run loop";
    let anchors = Vec::from_iter(headings(text).into_iter().map(|it| it.anchor));
    assert_eq!(
        anchors,
        ["what-if-", "the-run-loop", "rafts-54", "the-run-loop-1"]
    );
}

#[test]
fn comments_are_dropped_but_code_is_left_as_it_is() {
    let article = Article {
        root: &root(),
        source: "docs/a.md",
        page: "a.html",
    };
    let text = "<!-- hidden -->\n[`#exam`](#b) `#exam` `<!-- x[0](b.md) -->`";
    assert_eq!(
        article.render(text, &mut links(None)).trim(),
        "<p><a href=\"#b\"><code>#exam</code></a> <a href=\"../index.html#exam\"><code>#exam</code></a> \
         <code>&lt;!-- x[0](b.md) --&gt;</code></p>"
    );
}

#[test]
fn a_picture_links_to_the_run_with_its_name() {
    let article = Article {
        root: &root(),
        source: "docs/a.md",
        page: "a.html",
    };
    let text = "![A](pictures/a.png)\n\n[a]: http://127.0.0.1:8080/#seed=1&view=embed";
    assert_eq!(
        article.render(text, &mut links(None)).trim(),
        "<p><a href=\"../index.html#seed=1&amp;view=embed\"><img src=\"pictures/a.png\" alt=\"A\" /></a></p>"
    );
}

#[test]
fn a_missing_page_and_a_missing_heading_are_found() {
    let targets = [
        "../b.html#yes",
        "../b.html#no",
        "c.html",
        "../../index.html#task=t",
        "https://host/",
    ];
    let linking = targets.map(|link| format!("<a href=\"{link}\">")).concat();
    let pages = [("sub/a.html", &*linking), ("b.html", "<h2 id=\"yes\">")];
    let files = pages.map(|(path, html)| (path.into(), html.into()));
    assert_eq!(
        broken_links(&files.into(), "b.html yes old"),
        [
            "sub/a.html: ../b.html#no",
            "sub/a.html: c.html",
            "released.txt: b.html#old"
        ]
    );
}

#[test]
fn a_wrong_redirect_and_a_link_to_an_old_address_are_found() {
    let html = r##"<h2 id="new"><a id="old"></a><a id="astray"></a></h2>
        <h2 id="taken"><a id="taken"></a></h2><a href="#new"></a><a href="#old"></a>"##;
    let files = [("a.html".to_owned(), html.into())].into();
    let file = "a.md";
    let table = [
        ("old", "new"),
        ("astray", "missing"),
        ("unwritten", "new"),
        ("taken", "new"),
    ]
    .map(|(old, new)| Redirect {
        old: Place { file, anchor: old },
        new: Place { file, anchor: new },
    });
    assert_eq!(
        broken_redirects(&files, &table),
        ["astray", "unwritten", "taken"].map(|old| format!("redirects.txt: a.html#{old}"))
    );
    assert_eq!(
        outdated_links(&files, &table),
        ["a.html: #old (see redirects.txt)"]
    );
}

/// Otherwise `cargo run` would keep an outdated manual after such a file has changed.
#[test]
fn every_file_that_the_manual_shows_is_a_source_of_the_app() {
    let manual = Manual::render(&root(), None).unwrap();
    let sources = glassraft_sources::SOURCES.map(|source| source.replace('.', "-"));
    let shown = Vec::from_iter(
        manual
            .files
            .keys()
            .filter_map(|address| address.strip_prefix("source/")),
    );
    assert!(shown.contains(&"CONTRIBUTING-md.html"), "{shown:?}");
    for file in shown {
        assert!(
            sources.iter().any(|source| file.starts_with(source)),
            "add the source of {file} to `SOURCES`"
        );
    }
}

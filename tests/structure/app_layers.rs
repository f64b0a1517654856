//! The app's layers in `web/layers/`.
//!
//! The compiler does not report an unused item that a crate exports, so these rules look for such items by name.

use std::collections::{BTreeMap, BTreeSet};

use super::sources::Sources;

/// The libraries that reach the browser.
const BROWSER: [&str; 6] = ["gloo", "idb", "js-sys", "wasm-bindgen", "web-sys", "yew"];

/// The files of messages that only other messages, the phones' script and the search's index use.
const WITHOUT_CODE: [&str; 3] = ["shared", "phone", "search_actions"];

/// Complaints about layers that depend on the browser.
pub(crate) fn browser_dependencies(sources: &Sources) -> Vec<String> {
    let is_manifest = |file: &str| file.starts_with("web/layers/") && file.ends_with("Cargo.toml");
    let manifests = sources.iter().filter(|(file, _)| is_manifest(file));
    manifests
        .flat_map(|(file, text)| text.lines().map(move |line| (file, line)))
        .filter(|(_, line)| BROWSER.iter().any(|name| line.starts_with(name)))
        .map(|(file, line)| format!("{file} must not have {line}"))
        .collect()
}

/// Complaints about files of the session's `cluster/` that name a part of another destination. They learn of lessons and tasks through
/// `Guidance` alone, whereas their tests may set up either.
pub(crate) fn uses_of_other_destinations(sources: &Sources) -> Vec<String> {
    const OTHERS: [&str; 5] = ["learn", "exam", "teach", "coursework", "scripted"];
    app(sources)
        .filter(|(file, _)| {
            file.starts_with("web/session/src/session/cluster/") && !file.ends_with("tests.rs")
        })
        .filter_map(|(file, text)| Some((file, names(text).find(|name| OTHERS.contains(name))?)))
        .map(|(file, name)| format!("{file} must not use {name}"))
        .collect()
}

/// Complaints about files that declare a component by Yew's own means. Only the attribute of `web/component/` keeps it from freezing the app.
pub(crate) fn plain_components(sources: &Sources) -> Vec<String> {
    const OF_YEW: [&str; 3] = ["function_component", "yew::component", "Component for "];
    const OWN: &str = "use glassraft_component::component;";
    app(sources)
        .filter(|(file, _)| file.starts_with("web/src/"))
        .filter(|(_, text)| {
            OF_YEW.iter().any(|way| text.contains(way))
                || text.contains("#[component") && !text.contains(OWN)
        })
        .map(|(file, _)| format!("{file}: declare components with #[component], after `{OWN}`"))
        .collect()
}

/// Complaints about English messages that no file of the app names together with their module.
pub(crate) fn unused_messages(sources: &Sources) -> Vec<String> {
    // The message `got-vote` is either the function `got_vote` or the struct `GotVote`.
    let plain = |name: &str| name.replace(['-', '_'], "").to_lowercase();
    let users: Vec<BTreeSet<String>> = app(sources)
        .map(|(_, text)| names(text).map(plain).collect())
        .collect();
    let mut complaints = Vec::new();
    for (file, text) in sources.iter() {
        let stem = file
            .strip_prefix("web/texts/en/")
            .and_then(|name| name.strip_suffix(".ftl"));
        let Some(module) = stem.filter(|name| !name.contains('/') && !WITHOUT_CODE.contains(name))
        else {
            continue;
        };
        let messages = text
            .lines()
            .filter(|line| line.starts_with(char::is_alphabetic));
        for (id, _) in messages.filter_map(|line| line.split_once(" =")) {
            let wanted = [module, id].map(plain);
            if !users
                .iter()
                .any(|user| wanted.iter().all(|name| user.contains(name)))
            {
                complaints.push(format!("{file}: {id} is not used"));
            }
        }
    }
    complaints
}

/// Complaints about public functions of a layer whose name occurs nowhere else in the app. To import or export a function is not
/// to use it.
pub(crate) fn unused_functions(sources: &Sources) -> Vec<String> {
    let mut counts = BTreeMap::<&str, usize>::new();
    for name in app(sources)
        .flat_map(|(_, text)| lines_without_imports(text))
        .flat_map(names)
    {
        *counts.entry(name).or_default() += 1;
    }
    app(sources)
        .filter(|(file, _)| file.starts_with("web/layers/"))
        .flat_map(|(file, text)| text.split("pub fn ").skip(1).map(move |rest| (file, rest)))
        .filter_map(|(file, rest)| Some((file, names(rest).next()?)))
        .filter(|(_, name)| counts.get(name) == Some(&1))
        .map(|(file, name)| format!("{file}: {name} is not used"))
        .collect()
}

/// The lines of a source text, except for its `use` declarations. One that renames an item stays, because the item is then used by
/// another name.
fn lines_without_imports(text: &str) -> impl Iterator<Item = &str> {
    let mut is_in_import = false;
    text.lines().filter(move |line| {
        let mut words = line
            .split_whitespace()
            .skip_while(|word| word.starts_with("pub"));
        let is_import = is_in_import || words.next() == Some("use");
        is_in_import = is_import && !line.ends_with(';');
        !is_import || line.contains(" as ")
    })
}

fn app(sources: &Sources) -> impl Iterator<Item = (&str, &str)> {
    sources
        .rust()
        .filter(|(file, _)| file.starts_with("web/") || file.starts_with("common/"))
}

/// The names in a source text, outside its lines of comments.
fn names(text: &str) -> impl Iterator<Item = &str> {
    text.lines()
        .filter(|line| !line.trim_start().starts_with("//"))
        .flat_map(|line| line.split(|letter: char| !letter.is_alphanumeric() && letter != '_'))
        .filter(|name| !name.is_empty())
}

#[test]
fn each_rule_finds_its_violation() {
    let sources = Sources::made_up(&[
        (
            "web/layers/a/Cargo.toml",
            "serde.workspace = true\nyew.workspace = true",
        ),
        (
            "web/layers/a/src/lib.rs",
            "pub fn used() { votes::GotVote }\npub fn idle() {}",
        ),
        (
            "web/src/lib.rs",
            "// idle\npub use a::{\n    idle,\n};\npub(crate) use a::idle;\nfn f() { used(); logs::lost() }",
        ),
        (
            "web/session/src/session/cluster/a.rs",
            "self.coursework.arrive()",
        ),
        ("web/src/a.rs", "use yew::prelude::*;\n#[component]"),
        (
            "web/src/b.rs",
            "use glassraft_component::component;\n#[component]",
        ),
        ("web/texts/en/votes.ftl", "got-vote = Yes\nlost =\n    No"),
    ]);
    assert_eq!(
        browser_dependencies(&sources),
        ["web/layers/a/Cargo.toml must not have yew.workspace = true"]
    );
    assert_eq!(
        uses_of_other_destinations(&sources),
        ["web/session/src/session/cluster/a.rs must not use coursework"]
    );
    assert_eq!(
        plain_components(&sources),
        [
            "web/src/a.rs: declare components with #[component], after `use glassraft_component::component;`"
        ]
    );
    assert_eq!(
        unused_messages(&sources),
        ["web/texts/en/votes.ftl: lost is not used"]
    );
    assert_eq!(
        unused_functions(&sources),
        ["web/layers/a/src/lib.rs: idle is not used"]
    );
}

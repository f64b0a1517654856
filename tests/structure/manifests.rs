//! The order of the crates in `core/`.
//!
//! The compiler holds the code of a crate to its manifest, and cargo forbids circles. Neither objects to a system that
//! depends on another one, or to an example that reaches behind the facade.

use super::sources::Sources;

/// The crates behind the facade by their folders, lowest layer first. Those of one layer do not use each other.
const LAYERS: &[&[&str]] = &[
    &["base"],
    &["world", "catalog", "logs", "diagnosis"],
    &["etcd", "redis", "zookeeper", "consul", "raft", "maelstrom"],
    &["explore", "run"],
    &["reasons"],
    &["console", "share", "explanation", "experiments"],
    &["lessons", "futures"],
    &["practice"],
    &["assignments"],
];

/// The folders whose crates use these directly, so that the facade need not export what only they want.
const INSIDERS: [&str; 4] = ["common/", "web/", "cli/", "tests/"];

/// The test that uses the facade, because it builds other people's programs.
const TEST_OF_THE_FACADE: &str = "tests/library/";

/// Complaints about manifests that name a crate of the core which is not below them.
pub(crate) fn upward_dependencies(sources: &Sources) -> Vec<String> {
    let height = |name: &str| LAYERS.iter().position(|layer| layer.contains(&name));
    let mut complaints = Vec::new();
    for (file, text) in sources.iter() {
        let Some(folder) = file.strip_suffix("/Cargo.toml") else {
            continue;
        };
        if folder == "core" || INSIDERS.iter().any(|top| file.starts_with(top)) {
            continue;
        }
        let own = folder
            .strip_prefix("core/")
            .and_then(|path| height(path.rsplit('/').next()?));
        let named = text
            .lines()
            .filter_map(|line| line.strip_prefix("glassraft-"));
        for name in named.filter_map(|rest| rest.split(['.', ' ']).next()) {
            if height(name).is_some_and(|used| own.is_none_or(|own| used >= own)) {
                complaints.push(format!("{file} must not depend on glassraft-{name}"));
            }
        }
    }
    complaints
}

/// Complaints about crates of `common/` and `core/` that depend on the app, and about the program if it does so for
/// anything but building it.
pub(crate) fn dependencies_on_the_app(sources: &Sources) -> Vec<String> {
    let names = sources["Cargo.toml"]
        .lines()
        .filter_map(|line| Some(line.split_once(" = { path = \"web/")?.0));
    let of_the_app = Vec::from_iter(names.filter(|name| *name != "glassraft-launcher"));
    let is_below = |file: &str| {
        file.ends_with("/Cargo.toml")
            && ["cli/", "common/", "core/"]
                .iter()
                .any(|top| file.starts_with(top))
    };
    let mut complaints = Vec::new();
    for (file, text) in sources.iter().filter(|(file, _)| is_below(file)) {
        let named = text
            .lines()
            .filter_map(|line| line.split(['.', ' ']).next());
        for name in named.filter(|name| of_the_app.contains(name)) {
            complaints.push(format!("{file} must not depend on {name}"));
        }
    }
    complaints
}

/// Complaints about our own code that imports the facade, and would therefore wait for every crate behind it.
pub(crate) fn uses_of_the_facade(sources: &Sources) -> Vec<String> {
    let own = sources.rust().filter(|(file, _)| {
        let starts = |folder: &&str| file.starts_with(folder);
        INSIDERS.iter().any(starts) && !starts(&TEST_OF_THE_FACADE)
    });
    own.filter(|(_, text)| text.contains(concat!("glassraft_", "core")))
        .map(|(file, _)| format!("{file} must import the crates behind glassraft-core"))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_program_may_build_the_app_but_not_use_its_layers() {
        let sources = Sources::made_up(&[
            (
                "Cargo.toml",
                "glassraft-model = { path = \"web/layers/model\" }\nglassraft-launcher = { path = \"web/launcher\" }",
            ),
            (
                "cli/Cargo.toml",
                "glassraft-launcher.workspace = true\nglassraft-model.workspace = true",
            ),
            ("web/Cargo.toml", "glassraft-model.workspace = true"),
        ]);
        assert_eq!(
            dependencies_on_the_app(&sources),
            ["cli/Cargo.toml must not depend on glassraft-model"]
        );
    }

    #[test]
    fn only_lower_crates_may_be_used() {
        for (file, line, is_allowed) in [
            (
                "core/systems/redis/Cargo.toml",
                "glassraft-world.workspace = true",
                true,
            ),
            (
                "core/Cargo.toml",
                "glassraft-lessons.workspace = true",
                true,
            ),
            (
                "core/systems/redis/Cargo.toml",
                "glassraft-etcd.workspace = true",
                false,
            ),
            (
                "core/unlisted/Cargo.toml",
                "glassraft-base.workspace = true",
                false,
            ),
            (
                "web/Cargo.toml",
                "glassraft-base = { path = \"../core/base\" }",
                true,
            ),
            ("cli/Cargo.toml", "glassraft-run.workspace = true", true),
            (
                "tests/fuzz/Cargo.toml",
                "glassraft-share.workspace = true",
                true,
            ),
            (
                "examples/Cargo.toml",
                "glassraft-base = { path = \"../core/base\" }",
                false,
            ),
        ] {
            let complaints = upward_dependencies(&Sources::made_up(&[(file, line)]));
            assert_eq!(complaints.is_empty(), is_allowed, "{file}: {line}");
        }
    }
}

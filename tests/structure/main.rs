//! Rules about the project's own files.
//!
//! - [`layers`]: a module of `web/` uses only lower layers, and no crate has a circle;
//! - [`app_layers`]: the crates in `web/layers/` need no browser, and have no unused message or function;
//! - [`manifests`]: a crate of `core/` depends only on lower ones;
//! - [`documents`]: paths in documents exist;
//! - [`features`]: a plain `cargo test` needs only Rust, and what it builds is used again;
//! - [`items`]: public items of `core/` are documented;
//! - [`style`]: no selector makes the browser restyle the picture in every frame;
//! - [`tidy`]: what no file may contain, and what `core/` may not use.
//!
//! Each rule is a function from sources to complaints. The tests beside it show that it finds
//! violations.

mod app_layers;
mod documents;
mod features;
mod items;
mod layers;
mod manifests;
mod pasting;
mod shell_blocks;
mod sources;
mod style;
mod tidy;

use sources::{Sources, root};

// Ties the compiled crate to this clone, as `.cargo/config.toml` explains.
const _: Option<&str> = option_env!("GLASSRAFT_CLONE");

#[track_caller]
fn expect_none(complaints: &[String]) {
    assert!(complaints.is_empty(), "\n{}\n", complaints.join("\n"));
}

/// The complaints of a rule about each crate in `core/`.
fn in_core(rule: fn(&Sources) -> Vec<String>) -> Vec<String> {
    Sources::of_core().values().flat_map(rule).collect()
}

#[test]
fn a_crate_of_the_core_depends_only_on_lower_ones() {
    expect_none(&manifests::upward_dependencies(&Sources::tracked()));
}

#[test]
fn only_the_app_depends_on_its_layers() {
    expect_none(&manifests::dependencies_on_the_app(&Sources::tracked()));
}

#[test]
fn only_outside_programs_use_the_facade() {
    expect_none(&manifests::uses_of_the_facade(&Sources::tracked()));
}

#[test]
fn no_crate_of_the_core_has_a_circle() {
    expect_none(&in_core(layers::circles));
}

#[test]
fn the_command_line_has_no_circle() {
    expect_none(&layers::circles(&Sources::of("cli")));
}

#[test]
fn a_layer_of_the_page_uses_only_lower_ones() {
    expect_none(&layers::upward_uses(
        &Sources::of("web/session"),
        layers::WEB,
    ));
}

#[test]
fn the_cluster_does_not_reach_into_the_other_destinations() {
    expect_none(&app_layers::uses_of_other_destinations(&Sources::tracked()));
}

#[test]
fn the_lower_layers_of_the_page_need_no_browser_and_have_nothing_unused() {
    let sources = Sources::tracked();
    expect_none(&app_layers::browser_dependencies(&sources));
    expect_none(&app_layers::unused_messages(&sources));
    expect_none(&app_layers::unused_functions(&sources));
}

#[test]
fn the_page_has_no_circle() {
    for folder in [
        "web",
        "web/bundler",
        "common/class-protocol",
        "common/documents",
        "common/hosting",
        "common/languages",
        "web/launcher",
        "web/layers/formats",
        "web/layers/model",
        "web/layers/texts",
        "web/layers/words",
        "common/manual",
        "common/search",
        "common/corpus",
        "common/sources",
        "web/session",
        "web/traces",
    ] {
        expect_none(&layers::circles(&Sources::of(folder)));
    }
}

#[test]
fn the_core_names_no_clock_thread_file_or_socket() {
    expect_none(&in_core(tidy::forbidden_in_core));
}

#[test]
fn public_items_of_the_core_are_documented() {
    // These two stand in for generated code of other projects.
    let is_own = |folder: &String| !["core/protobuf", "core/raft-proto"].contains(&folder.as_str());
    for (_, sources) in Sources::of_core()
        .iter()
        .filter(|(folder, _)| is_own(folder))
    {
        expect_none(&items::undocumented(sources));
    }
}

#[test]
fn styles_have_the_prefixes_that_browsers_need() {
    expect_none(&style::missing_prefixes(&Sources::tracked()));
}

#[test]
fn styles_have_no_shorthand_that_safari_ignores() {
    expect_none(&style::decoration_shorthands(&Sources::tracked()));
}

#[test]
fn every_component_is_declared_with_our_attribute() {
    expect_none(&app_layers::plain_components(&Sources::tracked()));
}

#[test]
fn no_selector_restyles_the_picture_in_every_frame() {
    expect_none(&style::costly_selectors(&Sources::tracked()));
}

#[test]
fn the_sources_are_tidy() {
    expect_none(&tidy::rust(&Sources::tracked()));
}

#[test]
fn the_components_have_no_long_lines() {
    expect_none(&tidy::long_lines(&Sources::of("web")));
}

#[test]
fn no_file_contains_a_path_of_one_machine() {
    expect_none(&tidy::places(&Sources::tracked()));
}

#[test]
fn the_tests_need_nothing_beside_the_repository() {
    expect_none(&tidy::neighbours(&Sources::tracked()));
}

/// Cargo would skip such a test without a word.
#[test]
fn a_library_that_is_not_tested_has_no_unit_test() {
    let sources = Sources::tracked();
    let untested = sources.iter().filter_map(|(file, text)| {
        let folder = file.strip_suffix("/Cargo.toml")?;
        let manifest: toml::Table = text.parse().expect("cargo has read it");
        let is_tested = manifest.get("lib")?.get("test")?.as_bool()?;
        (!is_tested).then(|| format!("{folder}/src/"))
    });
    let folders = Vec::from_iter(untested);
    assert!(!folders.is_empty());
    for (file, text) in sources.iter() {
        let is_skipped =
            text.contains("#[test]") && folders.iter().any(|folder| file.starts_with(folder));
        assert!(
            !is_skipped,
            "{file} has a test, so remove `test = false` from its crate's manifest"
        );
    }
}

#[test]
fn every_dependency_has_a_reason() {
    expect_none(&tidy::dependencies(&Sources::tracked()));
}

#[test]
fn paths_in_documents_exist() {
    expect_none(&documents::missing_paths(&Sources::tracked(), &root()));
}

#[test]
fn shell_blocks_can_be_pasted_at_a_prompt() {
    expect_none(&shell_blocks::unsafe_to_paste(&Sources::tracked()));
}

#[test]
fn the_examples_in_documents_are_tested() {
    expect_none(&documents::untested_examples(&root()));
}

#[test]
fn the_wheel_has_the_licences_of_the_project() {
    let read = |file: &str| std::fs::read_to_string(sources::root().join(file)).expect(file);
    for name in ["LICENSE-APACHE", "LICENSE-MIT"] {
        assert_eq!(read(&format!("cli/{name}")), read(name));
        assert!(read("cli/pyproject.toml").contains(name), "{name}");
    }
}

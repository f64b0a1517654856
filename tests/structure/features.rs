//! What a plain `cargo test` compiles, compared with the tests of the whole workspace.

use std::collections::BTreeSet;
use std::process::Command;

use serde_json::Value;

use super::sources::root;

/// How cargo compiles a package.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Compilation {
    package: String,
    features: String,
    /// Whether this use is by a macro or a build script, whose features cargo resolves separately.
    is_for_build: bool,
    /// Whether programs contain it, in which case it gets their link-time settings.
    is_linked: bool,
}

/// Cargo's plan for `cargo test` with these options.
fn unit_graph(options: &[&str]) -> Value {
    // The graph is an unstable feature. This call builds nothing, so no build script sees the variable.
    let output = Command::new(env!("CARGO"))
        .args(["test", "--locked", "-Zunstable-options", "--unit-graph"])
        .args(options)
        .env("RUSTC_BOOTSTRAP", "1")
        .current_dir(root())
        .output()
        .expect("cargo starts");
    serde_json::from_slice(&output.stdout)
        .unwrap_or_else(|_| panic!("{}", String::from_utf8_lossy(&output.stderr)))
}

/// What `cargo test` compiles with these options.
fn compilations(options: &[&str]) -> BTreeSet<Compilation> {
    let graph = unit_graph(options);
    let mut uses = BTreeSet::new();
    // The launcher's `flate2` keeps its own features, because those of the workspace would add a second compressor to the
    // first `cargo run`. The core does not depend on it.
    let is_launcher = |index: &&Value| {
        let package = index
            .as_u64()
            .and_then(|at| graph["units"].get(usize::try_from(at).ok()?));
        package.is_some_and(|unit| unit["pkg_id"].to_string().contains("#glassraft-launcher@"))
    };
    let roots = graph["roots"].as_array().expect("a graph has roots");
    for index in roots.iter().filter(|index| !is_launcher(index)) {
        visit(&graph["units"], index, false, &mut uses);
    }
    let described = |&(index, is_for_build): &(usize, bool)| Compilation {
        package: graph["units"][index]["pkg_id"].to_string(),
        features: graph["units"][index]["features"].to_string(),
        is_for_build,
        is_linked: uses.contains(&(index, false)),
    };
    let is_library =
        |(index, _): &&(usize, bool)| graph["units"][index]["target"]["kind"][0] != "custom-build";
    uses.iter().filter(is_library).map(described).collect()
}

/// Adds a unit and all its dependencies to `uses`, each with whether a macro or a build script leads to it.
fn visit(units: &Value, number: &Value, is_below_build: bool, uses: &mut BTreeSet<(usize, bool)>) {
    let index: usize = serde_json::from_value(number.clone()).expect("it is an index");
    let kind = &units[index]["target"]["kind"][0];
    let is_for_build = is_below_build || kind == "proc-macro" || kind == "custom-build";
    if uses.insert((index, is_for_build)) {
        for used in units[index]["dependencies"]
            .as_array()
            .into_iter()
            .flatten()
        {
            visit(units, &used["index"], is_for_build, uses);
        }
    }
}

#[test]
fn the_workspace_reuses_what_cargo_test_has_built() {
    let whole = compilations(&["--workspace"]);
    for plain in compilations(&[]) {
        let same = Vec::from_iter(whole.iter().filter(|other| other.package == plain.package));
        assert!(
            same.contains(&&plain),
            "`cargo test` has {plain:#?}, but the workspace {same:#?}; add the difference to tests/support/features/Cargo.toml"
        );
    }
}

#[test]
fn cargo_test_needs_no_compiler_for_protobuf_or_c() {
    let plain = compilations(&[]);
    let whole = compilations(&["--workspace"]);
    for caller in ["#prost-build@", "#cc@"] {
        let is_caller = |compiled: &Compilation| compiled.package.contains(caller);
        assert!(whole.iter().any(is_caller), "{caller} has another name");
        assert!(!plain.iter().any(is_caller), "`cargo test` builds {caller}");
    }
}

/// Otherwise a target folder that two clones share would give one of them the code of the other.
#[test]
fn every_crate_is_tied_to_its_clone_or_depends_on_one_that_is() {
    let graph = unit_graph(&["--workspace"]);
    let units = graph["units"].as_array().unwrap();
    let is_ours = |unit: &Value| unit["pkg_id"].as_str().unwrap().starts_with("path+");
    for unit in units.iter().filter(|unit| is_ours(unit)) {
        let has_own_dependency =
            unit["dependencies"].as_array().unwrap().iter().any(|used| {
                is_ours(&units[usize::try_from(used["index"].as_u64().unwrap()).unwrap()])
            });
        let file = unit["target"]["src_path"].as_str().unwrap();
        let source = std::fs::read_to_string(file).unwrap();
        assert!(
            has_own_dependency || source.contains(r#"option_env!("GLASSRAFT_CLONE")"#),
            "{file} must mention GLASSRAFT_CLONE, as .cargo/config.toml explains"
        );
    }
}
